package eviction

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Gate admits evictions. All fields are required.
type Gate struct {
	// Client reads from a cache built with [hosting.CacheOptions]. Live bypasses it.
	Client client.Client
	Live   client.Reader
	// Namespace holds the Lease.
	Namespace string
	Now       func() time.Time
}

// Request asks for the removal of a launcher pod.
type Request struct {
	Plane client.ObjectKey
	// Pod has a VMI as its controller.
	Pod     *corev1.Pod
	Removal quorum.Removal
}

func (r Request) vmi() types.UID { return metav1.GetControllerOfNoCopy(r.Pod).UID }

// Decision is the answer to a [Request].
type Decision struct {
	Pod   *corev1.Pod
	Group *quorum.Group
	// Member is nil if the VMI no longer runs.
	Member *quorum.Member
	// Removal is a deletion also for a drain's eviction that the PDB would deny. The caller must then call [Gate.DeletePod].
	Removal quorum.Removal
	// Problem is why the removal is denied. It has no durations, so it stays the same while a drain waits.
	Problem problem.Problem
	// Blocker is the message for the drain, or "".
	Blocker string

	madeAt time.Time
}

// TakesMemberDown reports whether the removal of a running member is allowed.
func (d Decision) TakesMemberDown() bool { return d.Member != nil && !d.Problem.Exists() }

// Check decides on the cache alone, so it misses the removals and resets that were admitted a moment ago.
func (g Gate) Check(ctx context.Context, r Request) (Decision, error) {
	return g.decide(ctx, g.Client, r, nil)
}

var lostRaceRetry = wait.Backoff{Steps: 5, Duration: 10 * time.Millisecond, Jitter: 0.1}

// Admit decides on live objects and records an allowed removal. It makes eight API calls and one per disk, and repeats
// them if another removal is admitted meanwhile.
func (g Gate) Admit(ctx context.Context, r Request) (d Decision, err error) {
	err = apiretry.OnError(lostRaceRetry, isLostRace, func() (err error) {
		d, err = g.admitOnce(ctx, r)
		return err
	})
	return d, err
}

// DryRun is [Gate.Admit] that stores nothing. It tries the writes too, so that it fails when an eviction would. A lost race
// is no failure, because its decision was right a moment ago, and nothing is done with it.
func (g Gate) DryRun(ctx context.Context, r Request) (Decision, error) {
	g.Client = client.NewDryRunClient(g.Client)
	d, err := g.admitOnce(ctx, r)
	if isLostRace(err) {
		return d, nil
	}
	return d, err
}

func isLostRace(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

func (g Gate) admitOnce(ctx context.Context, r Request) (Decision, error) {
	// The Lease is read first: an admission that has expired by now shows in the objects read afterwards.
	ledger, err := g.readLedger(ctx)
	if err != nil {
		return Decision{}, err
	}
	d, err := g.decide(ctx, liveMembers{g.Client, g.Live}, r, ledger)
	if err != nil || !d.TakesMemberDown() {
		return d, err
	}
	ledger.admissions.Add(r.vmi(), d.Removal, g.Now())
	if err := g.writeLedger(ctx, ledger); err != nil {
		return d, err
	}
	// The claim comes last, because one that the Lease does not know would be taken for a reset's.
	return d, g.writeClaim(ctx, d, ledger.admissions[r.vmi()])
}

// decide reads the member's own control plane from reader, and the others on drained nodes from the cache. ledger may be nil.
func (g Gate) decide(ctx context.Context, reader client.Reader, r Request, ledger *ledger) (Decision, error) {
	objects, err := hosting.Read(ctx, reader, r.Plane)
	if err != nil {
		return Decision{}, err
	}
	now := g.Now()
	d := Decision{Pod: r.Pod, Group: quorum.Observe(objects, now), Removal: r.Removal, madeAt: now}
	// A member that has left etcd is always free to go, but its PDB does not know that.
	d.Member = d.Group.First(func(m *quorum.Member) bool {
		return m.VMIUID == r.vmi() && (m.MayVote() || m.Phase == v1alpha1.MemberLeaving)
	})
	if d.Member == nil {
		return d, nil
	}

	// A drain's first eviction can arrive before its cordon or taint is in the cache.
	var node corev1.Node
	if err := reader.Get(ctx, client.ObjectKey{Name: d.Member.Node}, &node); client.IgnoreNotFound(err) != nil {
		return Decision{}, fmt.Errorf("failed to read node: %w", err)
	}
	drains := quorum.Drains{Nodes: objects.Nodes}
	drains.Nodes[d.Member.Node] = &node
	if hostnode.IsDraining(&node) {
		// The guard's callers are not authenticated, so only the node shows that an administrator wants the pod gone.
		if d.Group.NeedsDeletion(d.Member) {
			d.Removal = quorum.Deletion
		}
		drains.Groups, err = g.othersOnDrainedNodes(ctx, r.Plane, drains.Nodes)
		if err != nil {
			return Decision{}, err
		}
	}
	if ledger != nil {
		ledger.mark(d, drains.Groups)
	}
	drains.Groups = append(drains.Groups, d.Group)

	d.Problem = drains.Check(d.Group, d.Member)
	if d.Problem.Exists() {
		d.Blocker = d.message(drains, now)
	}
	return d, nil
}

// message tells the drain also how long it has waited, and whether it waits in a circle.
func (d Decision) message(drains quorum.Drains, now time.Time) string {
	drains.Now = now
	message := drains.Check(d.Group, d.Member).String()
	if !drains.Nodes.Draining(d.Member.Node) {
		return message
	}
	if deadlock := drains.Deadlock(); deadlock != nil {
		return text.JoinMessages(message, deadlock.String())
	}
	return message
}
