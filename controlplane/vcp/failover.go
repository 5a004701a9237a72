package vcp

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	// failoverPeriod is the longest time between two rounds. No watch reports the pods that are not those of VMs.
	failoverPeriod = 2 * time.Minute
	// A change of a member or a node starts a round early, but only after a pause of at least minFailoverPause, and of
	// failoverPauseFactor times the last round's duration.
	minFailoverPause    = 5 * time.Second
	failoverPauseFactor = 20
	// maxFailoverAge is how long a result stands while rounds fail.
	maxFailoverAge = 5 * time.Minute
)

// failoverConditions holds the FailoverReady condition of each control plane. The map is replaced, never changed.
type failoverConditions struct {
	atomic.Pointer[map[client.ObjectKey]metav1.Condition]
}

// watchFailover runs the rounds on the leader.
func (r *Reconciler) watchFailover(mgr manager.Manager, b *builder.Builder) error {
	changed, results := make(chan struct{}, 1), make(chan event.TypedGenericEvent[client.ObjectKey])
	startRound := handler.EnqueueRequestsFromMapFunc(func(_ context.Context, o client.Object) []reconcile.Request {
		if pod, isPod := o.(*corev1.Pod); !isPod || hosting.KeyOf(pod).Name != "" {
			select {
			case changed <- struct{}{}:
			default:
			}
		}
		return nil
	})
	b.Watches(&v1alpha1.VirtualizedControlPlane{}, startRound, builder.WithPredicates(predicate.GenerationChangedPredicate{})).
		Watches(&corev1.Pod{}, startRound).
		Watches(&corev1.Node{}, startRound, builder.WithPredicates(hosting.NoHeartbeats)).
		WatchesRawSource(source.Channel(results, handler.TypedEnqueueRequestsFromMapFunc(func(_ context.Context, key client.ObjectKey) []reconcile.Request {
			return []reconcile.Request{{NamespacedName: key}}
		})))
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		r.runFailoverRounds(ctx, changed, func(key client.ObjectKey) {
			select {
			case results <- event.TypedGenericEvent[client.ObjectKey]{Object: key}:
			case <-ctx.Done():
			}
		})
		return nil
	}))
}

func (r *Reconciler) runFailoverRounds(ctx context.Context, changed <-chan struct{}, enqueue func(client.ObjectKey)) {
	lastSuccess := time.Now()
	for {
		started := time.Now()
		conditions, err := r.checkFailover(ctx)
		if err == nil {
			lastSuccess = started
		} else if ctx.Err() == nil {
			r.Logger.Warn("failed to check the room for a failover", "err", err)
		}
		if err == nil || time.Since(lastSuccess) >= maxFailoverAge-failoverPeriod {
			r.failover.publish(conditions, enqueue)
		}
		period := time.After(failoverPeriod)
		select {
		case <-ctx.Done():
			return
		case <-time.After(min(max(minFailoverPause, failoverPauseFactor*time.Since(started)), failoverPeriod)):
		}
		select {
		case <-ctx.Done():
			return
		case <-period:
		case <-changed:
		}
	}
}

// publish enqueues the control planes whose condition has changed.
func (f *failoverConditions) publish(conditions map[client.ObjectKey]metav1.Condition, enqueue func(client.ObjectKey)) {
	previous := f.Swap(&conditions)
	for key, c := range conditions {
		if previous == nil || (*previous)[key] != c {
			enqueue(key)
		}
	}
}

// checkFailover is one round. It lists the Nodes and the pods once, and nothing if there is no control plane. If that
// fails, it returns conditions that say so, and the error.
func (r *Reconciler) checkFailover(ctx context.Context) (map[client.ObjectKey]metav1.Condition, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	groups, hosts, err := hosting.Groups(ctx, r.Client, r.Now())
	managed := slices.DeleteFunc(slices.Clone(groups), func(g *quorum.Group) bool { return !g.Managed || !r.Namespaces.Contains(g.Namespace) })
	if len(managed) == 0 {
		return nil, err
	}
	conditions := make(map[client.ObjectKey]metav1.Condition, len(managed))
	cluster, err := hosting.ReadCapacity(ctx, r.Live, r.Client)
	if err != nil {
		for _, g := range managed {
			conditions[g.Key()] = failoverUnknown(v1alpha1.ReasonFailoverNotChecked, "the controller cannot list the nodes and pods; see its log")
		}
		return conditions, err
	}
	shortages, claims := map[capacity.Member]capacity.Shortage{}, hosting.NextClaims(groups)
	for name := range hosts {
		maps.Copy(shortages, cluster.Failover([]string{name}, claims))
	}
	for _, g := range managed {
		conditions[g.Key()] = failoverCondition(g, shortages, hosts)
	}
	return conditions, nil
}

// failoverCondition has the reason that most needs attention. Its message names neither nodes nor amounts, so that it does
// not change with every pod.
func failoverCondition(g *quorum.Group, shortages map[capacity.Member]capacity.Shortage, hosts quorum.Nodes) metav1.Condition {
	var running []string
	var stranded text.Groups
	isStranded := false
	// worst leaves out a member that is only short of a node under maintenance, so it is Fits if that explains them all.
	worst := capacity.Fits
	for _, m := range g.Members {
		short, isRunning := shortages[capacity.Member{Plane: g.Key(), VM: m.Name}]
		if isRunning {
			running = append(running, m.Name)
		}
		if short.Exists() {
			stranded.Add(m.Name, "if the member's node is lost, "+short.String())
			isStranded = true
			if short.Cause == capacity.LocalDisks || !hosts.UnderMaintenanceFor(g, m) {
				worst = max(worst, short.Cause)
			}
		}
	}
	if len(running) == 0 {
		return failoverUnknown(v1alpha1.ReasonNoMemberRunning, "no member is on a node")
	}
	if !isStranded {
		return condTrue(v1alpha1.FailoverReady, v1alpha1.ReasonRoomAvailable, "each of these members could start on another node: "+strings.Join(running, ", "))
	}
	return condFalse(v1alpha1.FailoverReady, failoverReason(worst), strings.Join(stranded.Lines(), "; "))
}

func failoverReason(worst capacity.Cause) string {
	switch worst {
	case capacity.Fits:
		return v1alpha1.ReasonNodeCordoned
	case capacity.LocalDisks:
		return v1alpha1.ReasonLocalDisks
	case capacity.NoNode:
		return v1alpha1.ReasonNoSpareNode
	default:
		return v1alpha1.ReasonRoomUsedUp
	}
}

func failoverUnknown(reason, message string) metav1.Condition {
	return metav1.Condition{Type: v1alpha1.FailoverReady, Status: metav1.ConditionUnknown, Reason: reason, Message: message}
}

// failoverReady returns nothing until a round has seen the control plane, so that a new leader keeps the stored condition.
func (s *scope) failoverReady() []metav1.Condition {
	if conditions := s.failover.Load(); conditions != nil {
		if c, isChecked := (*conditions)[s.group.Key()]; isChecked {
			return []metav1.Condition{c}
		}
	}
	return nil
}
