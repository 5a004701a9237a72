package maintenance

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/nodedrain"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// deadlockMark is a toleration that matches no taint. It tells the controller's tolerations, which end with the pod,
// from those of a VM's template.
var deadlockMark = corev1.Toleration{Key: markers.Prefix + "drain-deadlock", Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoSchedule}

func hasDeadlockMark(pod *corev1.Pod) bool {
	return slices.Contains(pod.Spec.Tolerations, deadlockMark)
}

const deadlockInterval = 5 * time.Second

// deadlockResolver ends a [quorum.Deadlock] of any tool's drains. It lets a pending member start on a cordoned node,
// because some tools undo an uncordon. It reads only the cache, and runs on the leader.
type deadlockResolver struct {
	client   client.Client
	recorder events.EventRecorder
	logger   *slog.Logger
	now      func() time.Time

	// chosen is the pod that the previous round chose. Acting only on the second choice leaves time to the scheduler.
	chosen types.UID
}

// Start implements manager.Runnable.
func (r *deadlockResolver) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		if err := r.resolve(ctx); err != nil {
			r.logger.Warn("failed to resolve a deadlock of drains", "err", err)
		}
	}, deadlockInterval)
	return nil
}

func (r *deadlockResolver) resolve(ctx context.Context) error {
	previous := r.chosen
	r.chosen = ""
	drains, err := r.readDrains(ctx)
	if err != nil {
		return err
	}
	deadlock := drains.Deadlock()
	m := memberToPlace(drains, deadlock)
	if m == nil {
		return nil
	}
	if r.chosen = m.Pod.UID; r.chosen != previous {
		return nil
	}
	return r.place(ctx, m, deadlock)
}

// readDrains leaves out the control planes, which are costly to observe, unless there are enough drains for a deadlock.
func (r *deadlockResolver) readDrains(ctx context.Context) (drains quorum.Drains, err error) {
	hosts, err := hosting.Hosts(ctx, r.client)
	if err != nil || len(closedNodes(hosts)) < 2 {
		return quorum.Drains{}, err
	}
	drains.Groups, drains.Hosts, err = hosting.Groups(ctx, r.client, r.now())
	return drains, err
}

func (r *deadlockResolver) place(ctx context.Context, m *quorum.Member, deadlock quorum.Deadlock) error {
	err := hosting.Change(ctx, r.client, m.Pod, func(pod *corev1.Pod) {
		pod.Spec.Tolerations = append(slices.Concat(pod.Spec.Tolerations, nodedrain.Tolerations()), deadlockMark)
	})
	if err != nil {
		return fmt.Errorf("failed to add tolerations to pod %s/%s: %w", m.Pod.Namespace, m.Pod.Name, err)
	}
	message := "the drains of " + strings.Join(deadlock, " and ") + " wait for each other, so " + m.Name +
		" may start on a cordoned node; a kubectl drain that is already running leaves it there, so drain that node again"
	hosting.RecordEvent(r.recorder, m.VMI, corev1.Event{Type: corev1.EventTypeWarning, Reason: "DrainDeadlock", Message: message})
	r.logger.Warn("deadlock of drains", "namespace", m.Pod.Namespace, "member", m.Name, "message", message)
	return nil
}

// memberToPlace returns a pending member that a drain of the deadlock waits for and that can safely start, or nil.
//
// A toleration cannot name a node. So every node that the member could then get must have a drain that is blocked:
// any other may be rebooted at any time. Such a node ends the deadlock anyway when it returns.
func memberToPlace(drains quorum.Drains, deadlock quorum.Deadlock) *quorum.Member {
	inDeadlock := func(host string) bool { return slices.Contains(deadlock, host) }
	mayGoDown := func(host string) bool { return !isDrainBlocked(drains, host) }
	for _, g := range drains.Groups {
		if !g.Guarded || g.OutOfScope || g.First(func(m *quorum.Member) bool { return inDeadlock(m.Host) }) == nil {
			continue
		}
		for _, m := range g.Members {
			if !m.Unschedulable || m.Pod == nil || m.Pod.Spec.NodeName != "" || hasDeadlockMark(m.Pod) {
				continue
			}
			if nodes := closedNodesFor(drains.Hosts, g, m); slices.ContainsFunc(nodes, inDeadlock) && !slices.ContainsFunc(nodes, mayGoDown) {
				return m
			}
		}
	}
	return nil
}

func closedNodes(hosts quorum.Hosts) (names []string) {
	for name, node := range hosts {
		if nodedrain.Closed(node) {
			names = append(names, name)
		}
	}
	return names
}

// closedNodesFor returns the nodes on which only a drain keeps the member from starting.
func closedNodesFor(hosts quorum.Hosts, g *quorum.Group, m *quorum.Member) []string {
	return slices.DeleteFunc(closedNodes(hosts), func(name string) bool {
		return !quorum.Hosts{name: nodedrain.Reopened(hosts[name])}.Spare(g, m)
	})
}

// isDrainBlocked reports whether the guard keeps a member on the node.
func isDrainBlocked(drains quorum.Drains, host string) bool {
	return slices.ContainsFunc(drains.Groups, func(g *quorum.Group) bool {
		return g.Guarded && slices.ContainsFunc(g.On(host), func(m *quorum.Member) bool { return drains.Blocker(g, m) != "" })
	})
}
