package maintenance

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

const moveInterval = 5 * time.Second

// memberMover lets a pending member start on a node whose drain cannot finish, because it is stuck or part of a
// [quorum.Deadlock]. It does not uncordon the node, because some tools undo that. Once the drain can continue, it evicts
// that member again. It also evicts members from a node with KubeVirt's drain taint. It decides on the cache, and runs on the leader.
type memberMover struct {
	eviction.Gate
	core     rest.Interface
	recorder events.EventRecorder
	logger   *slog.Logger

	// chosen is the pod that the previous round chose. Acting only on the second choice leaves time to the scheduler.
	chosen types.UID
}

// Start implements manager.Runnable.
func (r *memberMover) Start(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, time.Minute)
		defer cancel()
		if err := r.reconcile(ctx); err != nil {
			r.logger.Warn("failed to move members for a drain", "err", err)
		}
	}, moveInterval)
	return nil
}

func (r *memberMover) reconcile(ctx context.Context) error {
	previous := r.chosen
	r.chosen = ""
	drains, err := r.readDrains(ctx)
	if err != nil {
		return err
	}
	err = r.evictLeaving(ctx, drains)
	m, event := memberToPlace(drains)
	if m == nil {
		return err
	}
	if r.chosen = m.Pod.UID; r.chosen != previous {
		return err
	}
	return errors.Join(err, r.place(ctx, m, event))
}

// readDrains leaves out the control planes, which are costly to observe, unless a node is being drained and a pod may need help.
func (r *memberMover) readDrains(ctx context.Context) (drains quorum.Drains, err error) {
	hosts, err := hosting.Nodes(ctx, r.Client)
	if err != nil || !slices.ContainsFunc(slices.Collect(maps.Values(hosts)), hostnode.IsDraining) {
		return quorum.Drains{}, err
	}
	var pods corev1.PodList
	if err := r.Client.List(ctx, &pods, client.UnsafeDisableDeepCopy); err != nil {
		return quorum.Drains{}, fmt.Errorf("failed to list pods: %w", err)
	}
	mayNeedHelp := func(pod corev1.Pod) bool {
		return pod.Spec.NodeName == "" || hostnode.IsLatecomer(&pod) || hostnode.MustEvacuate(hosts[pod.Spec.NodeName], &pod)
	}
	if !slices.ContainsFunc(pods.Items, mayNeedHelp) {
		return quorum.Drains{}, nil
	}
	drains.Groups, drains.Nodes, err = hosting.Groups(ctx, r.Client, r.Now())
	return drains, err
}

func (r *memberMover) place(ctx context.Context, m *quorum.Member, event corev1.Event) error {
	err := hosting.Change(ctx, r.Client, m.Pod, func(pod *corev1.Pod) {
		pod.Spec.Tolerations = slices.Concat(pod.Spec.Tolerations, hostnode.LatecomerTolerations())
	})
	if err != nil {
		what := "failed to let " + m.Name + " start on a node that is being drained, so put one back in service until it runs"
		return r.reportFailure(ctx, m, what, err)
	}
	event.Type = corev1.EventTypeWarning
	event.Message += ", so " + m.Name + " may start on a node that is being drained; it is evicted again when that node's drain can continue"
	hosting.RecordEvent(r.recorder, m.VMI, event)
	r.logger.Warn("blocked drain", "namespace", m.Pod.Namespace, "member", m.Name, "message", event.Message)
	return nil
}

// reportFailure returns the error, and leaves it on the member's VM for the control plane's status. The next round repeats
// a request that only had a conflict.
func (r *memberMover) reportFailure(ctx context.Context, m *quorum.Member, what string, cause error) error {
	err := fmt.Errorf("in namespace %s, %s: %w", m.Pod.Namespace, what, cause)
	if m.VM == nil || apierrors.IsConflict(cause) || hosting.FailedMoveOf(m.VM, m.Pod) != "" {
		return err
	}
	message := what + ": " + cause.Error()
	hosting.RecordEvent(r.recorder, m.VMI, corev1.Event{Type: corev1.EventTypeWarning, Reason: "MoveFailed", Message: message})
	return errors.Join(err, hosting.Annotate(ctx, r.Client, m.VM, map[string]string{hosting.FailedMoveAnnotation: hosting.EncodeFailedMove(m.Pod, message)}))
}

// memberToPlace returns a pending member that waits for a drain which cannot finish, and the start of an Event about
// that. The member is nil if there is none that can safely start.
//
// A toleration cannot name a node. So every node that the member could then get must have a drain that is blocked:
// any other may be rebooted at any time. Such a node takes the member anyway when it returns.
func memberToPlace(drains quorum.Drains) (*quorum.Member, corev1.Event) {
	deadlock := drains.Deadlock()
	inDeadlock := func(host string) bool { return slices.Contains(deadlock, host) }
	mayGoDown := func(host string) bool { return !isDrainBlocked(drains, host) }
	for _, g := range drains.Groups {
		isAwaited := g.First(func(m *quorum.Member) bool { return inDeadlock(m.Node) }) != nil
		for _, m := range g.Members {
			nodes := closedNodesFor(drains.Nodes, g, m)
			switch stuck := slices.IndexFunc(nodes, drains.IsStuck); {
			case slices.ContainsFunc(nodes, mayGoDown):
			case isAwaited && slices.ContainsFunc(nodes, inDeadlock):
				return m, corev1.Event{Reason: "DrainDeadlock", Message: "the drains of " + strings.Join(deadlock, " and ") + " wait for each other"}
			case stuck >= 0:
				return m, corev1.Event{Reason: "DrainBlocked", Message: "another control plane blocks the drain of " + nodes[stuck]}
			}
		}
	}
	return nil, corev1.Event{}
}

// closedNodesFor returns the nodes on which only a drain keeps the member from starting. There are none for a member
// that the controller has already helped, or may not help.
func closedNodesFor(hosts quorum.Nodes, g *quorum.Group, m *quorum.Member) []string {
	isWaiting := m.Unschedulable && m.Pod != nil && m.Pod.Spec.NodeName == "" && !hostnode.IsLatecomer(m.Pod)
	if !isWaiting || !g.Guarded || g.OutOfScope {
		return nil
	}
	return slices.DeleteFunc(hosts.AwaitedNodes(g, m), func(name string) bool {
		return !quorum.Nodes{name: hostnode.ForLatecomers(hosts[name])}.Spare(g, m)
	})
}

// isDrainBlocked reports whether a guarded control plane keeps a member on the node.
func isDrainBlocked(drains quorum.Drains, host string) bool {
	return slices.ContainsFunc(drains.Groups, func(g *quorum.Group) bool { return g.Guarded && g.CheckNode(host).Exists() })
}
