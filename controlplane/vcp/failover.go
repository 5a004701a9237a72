package vcp

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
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

// failoverRounds works out the FailoverReady condition of all control planes at once.
type failoverRounds struct {
	*managed.Env
	// reports is replaced, never changed.
	reports atomic.Pointer[map[client.ObjectKey]report]
	// changed is fired for a control plane that has another report.
	changed managed.Trigger
}

// addTo runs the rounds on the leader, and has b reconcile their results.
func (r *failoverRounds) addTo(mgr manager.Manager, b *builder.Builder) error {
	changed := make(chan struct{}, 1)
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
		WatchesRawSource(&r.changed)
	return mgr.Add(manager.RunnableFunc(func(ctx context.Context) error {
		r.run(ctx, changed)
		return nil
	}))
}

// reportOf returns the zero value until a round has seen the control plane, so that a new leader keeps the stored condition.
func (r *failoverRounds) reportOf(key client.ObjectKey) report {
	if reports := r.reports.Load(); reports != nil {
		return (*reports)[key]
	}
	return report{}
}

func (r *failoverRounds) publish(reports map[client.ObjectKey]report) {
	previous := r.reports.Swap(&reports)
	for key, current := range reports {
		if previous == nil || (*previous)[key] != current {
			r.changed.Fire(key)
		}
	}
}

func (r *failoverRounds) run(ctx context.Context, changed <-chan struct{}) {
	lastSuccess := time.Now()
	for {
		started := time.Now()
		reports, err := r.check(ctx)
		if err == nil {
			lastSuccess = started
		} else if ctx.Err() == nil {
			r.Logger.Warn("failed to check the room for a failover", "err", err)
		}
		if err == nil || time.Since(lastSuccess) >= maxFailoverAge-failoverPeriod {
			r.publish(reports)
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

// check is one round. It lists the Nodes and the pods once, and nothing if there is no control plane. If that
// fails, it returns conditions that say so, and the error.
func (r *failoverRounds) check(ctx context.Context) (map[client.ObjectKey]report, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	groups, hosts, err := hosting.Groups(ctx, r.Client, r.Now())
	inScope := slices.DeleteFunc(slices.Clone(groups), func(g *quorum.Group) bool { return !g.Managed || !r.Namespaces.Contains(g.Namespace) })
	if len(inScope) == 0 {
		return nil, err
	}
	reports := make(map[client.ObjectKey]report, len(inScope))
	cluster, err := hosting.ReadCapacity(ctx, r.Live, r.Client)
	if err != nil {
		for _, g := range inScope {
			reports[g.Key()] = isUnknown(v1alpha1.ReasonFailoverNotChecked, "the controller cannot list the nodes and pods; see its log")
		}
		return reports, err
	}
	shortages, claims := map[capacity.Member]capacity.Shortage{}, hosting.NextClaims(groups)
	for name := range hosts {
		maps.Copy(shortages, cluster.Failover([]string{name}, claims))
	}
	for _, g := range inScope {
		reports[g.Key()] = failoverReport(g, shortages, hosts)
	}
	return reports, nil
}

// failoverReport has the reason that most needs attention. Its message names neither nodes nor amounts, so that it does
// not change with every pod.
func failoverReport(g *quorum.Group, shortages map[capacity.Member]capacity.Shortage, hosts quorum.Nodes) report {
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
			stranded.Add(m.Name, describeStranded(short))
			isStranded = true
			if short.Cause == capacity.LocalDisks || !hosts.UnderMaintenanceFor(g, m) {
				worst = max(worst, short.Cause)
			}
		}
	}
	if len(running) == 0 {
		return isUnknown(v1alpha1.ReasonNoMemberRunning, "no member is on a node")
	}
	if !isStranded {
		return isTrue(v1alpha1.ReasonRoomAvailable, "each of these members could start on another node: "+strings.Join(running, ", "))
	}
	reason := failoverReason(worst)
	return isFalse(reason, strings.Join(stranded.Lines(), "; ")).warningIf(reason == v1alpha1.ReasonRoomUsedUp)
}

func describeStranded(short capacity.Shortage) string {
	if short.Cause == capacity.LocalDisks {
		return "the member's disks are on its node, so it must be replaced if that node is lost for good"
	}
	return "if the member's node is lost, " + short.String()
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
