package vcp

import (
	"context"
	"maps"
	"sync"
	"time"

	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	// roomRecheck is how often the pods are listed while rollouts wait for room, however many those are.
	roomRecheck = 30 * time.Second
	// admissionTTL outlasts the time until the cache shows that a member has been updated or evicted.
	admissionTTL = 10 * time.Second
)

// roomLedger keeps two rollouts from counting on the same room.
type roomLedger struct {
	// mu is held during a whole check.
	mu       sync.Mutex
	cluster  *capacity.Cluster
	readAt   time.Time
	admitted map[capacity.Member]admission
}

// admission is the result of a check that has passed.
type admission struct {
	pod      *capacity.Pod
	revision string
	at       time.Time
}

// admit may hold a rollout on an earlier list of the pods, but lets it go on only on a new one.
func (s planner) admit(ctx context.Context, r restart, kubeVirt *kubevirtv1.KubeVirt) (capacity.Shortage, error) {
	ledger := &s.reconciler.room
	ledger.mu.Lock()
	defer ledger.mu.Unlock()
	maps.DeleteFunc(ledger.admitted, func(_ capacity.Member, a admission) bool { return s.Now().Sub(a.at) > admissionTTL })
	revision := vmpolicy.Revision(s.desired[r.next.VM])
	if earlier, isAdmitted := ledger.admitted[r.next.Member]; isAdmitted && earlier.revision == revision {
		return capacity.Shortage{}, nil
	}
	isWaiting := s.last.State == restarting && s.Plane.Status.ObservedGeneration == s.Plane.Generation
	if isWaiting && s.At.Sub(ledger.readAt) < roomRecheck {
		if short, err := s.shortage(ctx, r, kubeVirt); short.Exists() || err != nil {
			return short, err
		}
	}
	if err := s.listPods(ctx); err != nil {
		return capacity.Shortage{}, err
	}
	short, err := s.shortage(ctx, r, kubeVirt)
	if err == nil && !short.Exists() {
		ledger.remember(admission{r.podIn(ledger.cluster), revision, s.Now()})
	}
	return short, err
}

// listPods does nothing if they have been listed since this reconcile began.
func (s planner) listPods(ctx context.Context) error {
	if !s.reconciler.room.readAt.Before(s.At) {
		return nil
	}
	started := s.Now()
	cluster, err := hosting.ReadCapacity(ctx, s.Live, s.Client)
	if err == nil {
		s.reconciler.room.cluster, s.reconciler.room.readAt = cluster, started
	}
	return err
}

// shortage judges by the last list of the pods. If something is short, it asks for a reconcile when that list expires.
func (s planner) shortage(ctx context.Context, r restart, kubeVirt *kubevirtv1.KubeVirt) (capacity.Shortage, error) {
	others, err := s.competitors(ctx, r, kubeVirt)
	if err != nil {
		return capacity.Shortage{}, err
	}
	short := s.reconciler.room.cluster.Admit([]*capacity.Pod{r.podIn(s.reconciler.room.cluster)}, others)
	if r.addsNetworkDevice && !s.reconciler.room.cluster.RequestsNetworkDevices(kubeVirt) {
		short = capacity.Shortage{Cause: capacity.NoInjector}
	}
	if short.Exists() {
		s.RequeueIn(s.reconciler.room.readAt.Add(roomRecheck).Sub(s.At))
	}
	return short, nil
}

func (l *roomLedger) remember(a admission) {
	if l.admitted == nil {
		l.admitted = map[capacity.Member]admission{}
	}
	l.admitted[a.pod.Member] = a
}

// competitors returns the pods of all other members that are about to look for a node. For a member that is stopped, it adds all
// others that are. The nodes are empty during a shutdown, but no change may use that to take what they need for their start.
func (s planner) competitors(ctx context.Context, self restart, kubeVirt *kubevirtv1.KubeVirt) (pods []*capacity.Pod, err error) {
	groups, _, err := hosting.Groups(ctx, s.Client, s.At)
	for _, g := range groups {
		for _, m := range g.Members {
			member := capacity.Member{Plane: g.Key(), VM: m.Name}
			if member == self.next.Member {
				continue
			}
			a, isAdmitted := s.reconciler.room.admitted[member]
			hasRestarted := m.Node != "" && m.VMI.Annotations[markers.Revision] == a.revision
			if isAdmitted && !hasRestarted {
				pods = append(pods, a.pod)
			} else if willLookForNode(m) || self.isStopped && isStopped(m) {
				pods = append(pods, newRestart(m, m.VM, kubeVirt).podIn(s.reconciler.room.cluster))
			}
		}
	}
	return pods, err
}

func willLookForNode(m *quorum.Member) bool {
	if m.VM == nil || m.VM.Spec.Template == nil || m.VM.DeletionTimestamp != nil {
		return false
	}
	if strategy, _ := m.VM.RunStrategy(); strategy == kubevirtv1.RunStrategyHalted {
		return false
	}
	hasNewTemplate := m.VMIUID != "" && m.VMI.Annotations[markers.Revision] != vmpolicy.Revision(m.VM)
	return hasNewTemplate || m.Phase == v1alpha1.MemberStopping || m.Phase == v1alpha1.MemberPending && m.Node == ""
}
