package eviction

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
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

// Decision is the result of a request to evict a VMI.
type Decision struct {
	Group *quorum.Group
	// Member is nil if the VMI no longer runs.
	Member *quorum.Member
	// Problem is why the eviction is denied. It has no durations, so it stays the same while a drain waits.
	Problem problem.Problem
	// Blocker is the message for the drain, or "".
	Blocker string
	// Cordoned is true if the member's node is.
	Cordoned bool
}

// Check decides on the cache alone, so it misses evictions that were admitted a moment ago.
func (g Gate) Check(ctx context.Context, plane client.ObjectKey, vmi types.UID) (Decision, error) {
	return g.decide(ctx, g.Client, plane, vmi, nil)
}

var lostRaceRetry = wait.Backoff{Steps: 5, Duration: 10 * time.Millisecond, Jitter: 0.1}

// Admit decides on live objects and records an allowed eviction. It makes eight API calls and one per disk, and repeats
// them if another eviction is admitted meanwhile.
func (g Gate) Admit(ctx context.Context, plane client.ObjectKey, vmi types.UID) (d Decision, err error) {
	err = apiretry.OnError(lostRaceRetry, isLostRace, func() (err error) {
		d, err = g.admitOnce(ctx, plane, vmi)
		return err
	})
	return d, err
}

// DryRun is [Gate.Admit] that stores nothing. It tries the writes too, so that it fails when an eviction would. A lost race
// is no failure, because its decision was right a moment ago, and nothing is done with it.
func (g Gate) DryRun(ctx context.Context, plane client.ObjectKey, vmi types.UID) (Decision, error) {
	g.Client = client.NewDryRunClient(g.Client)
	d, err := g.admitOnce(ctx, plane, vmi)
	if isLostRace(err) {
		return d, nil
	}
	return d, err
}

func isLostRace(err error) bool { return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) }

func (g Gate) admitOnce(ctx context.Context, plane client.ObjectKey, vmi types.UID) (Decision, error) {
	// The Lease is read first: an admission that has expired by now shows in the objects read afterwards.
	lease, admissions, err := g.readAdmissions(ctx)
	if err != nil {
		return Decision{}, err
	}
	d, err := g.decide(ctx, liveMembers{g.Client, g.Live}, plane, vmi, admissions)
	if err != nil {
		return Decision{}, err
	}
	if takesMemberDown := d.Member != nil && !d.Problem.Exists(); !takesMemberDown {
		return d, nil
	}
	if err := g.writeClaim(ctx, d); err != nil {
		return d, err
	}
	admissions[vmi] = g.Now()
	return d, g.writeAdmissions(ctx, lease, admissions)
}

// decide reads the member's own control plane from r, and those that share cordoned nodes from the cache.
func (g Gate) decide(ctx context.Context, r client.Reader, plane client.ObjectKey, vmi types.UID, admissions quorum.Admissions) (Decision, error) {
	objects, err := hosting.Read(ctx, r, plane)
	if err != nil {
		return Decision{}, err
	}
	now := g.Now()
	d := Decision{Group: quorum.Observe(objects, now)}
	// A member that has left etcd is always free to go, but its PDB does not know that.
	d.Member = d.Group.First(func(m *quorum.Member) bool {
		return m.VMIUID == vmi && (m.MayVote() || m.Phase == v1alpha1.MemberLeaving)
	})
	if d.Member == nil {
		return d, nil
	}

	// A drain's first eviction can arrive before its cordon is in the cache.
	var node corev1.Node
	if err := r.Get(ctx, client.ObjectKey{Name: d.Member.Node}, &node); client.IgnoreNotFound(err) != nil {
		return Decision{}, fmt.Errorf("failed to read node: %w", err)
	}
	drains := quorum.Drains{Nodes: objects.Nodes}
	drains.Nodes[d.Member.Node] = &node
	d.Cordoned = drains.Nodes.Draining(d.Member.Node)
	if d.Cordoned {
		drains.Groups, err = g.othersOnCordonedNodes(ctx, plane, drains.Nodes)
		if err != nil {
			return Decision{}, err
		}
	}
	drains.Groups = append(drains.Groups, d.Group)
	admissions.Mark(drains.Groups)
	d.markClaimed(now)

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
	if !d.Cordoned {
		return message
	}
	if deadlock := drains.Deadlock(); deadlock != nil {
		return message + "; " + deadlock.String()
	}
	return message
}

// Evict takes down a member that the caller has found free to go. A denial is a TooManyRequests error.
func (g Gate) Evict(ctx context.Context, core rest.Interface, group *quorum.Group, m *quorum.Member) error {
	// Outside its namespaces, the controller may not delete pods.
	if group.OutOfScope || !group.PDBBlocks(m) {
		return hosting.Evict(ctx, core, m.Pod) // the guard admits it
	}
	// The PDB would deny an eviction. The guard does not see our deletions, so this one needs an admission of its own.
	d, err := g.Admit(ctx, client.ObjectKey{Namespace: group.Namespace, Name: group.Name}, m.VMIUID)
	if err != nil || d.Member == nil {
		return err
	}
	if d.Problem.Exists() {
		return apierrors.NewTooManyRequests(d.Blocker, 0)
	}
	return g.DeletePod(ctx, m.Pod)
}

// DeletePod does what an eviction does after the PDB check. Call it only directly after [Gate.Admit].
func (g Gate) DeletePod(ctx context.Context, pod *corev1.Pod) error {
	ctx, cancel := context.WithTimeout(ctx, quorum.AdmissionTTL/2)
	defer cancel()
	if err := g.Client.Delete(ctx, pod, client.Preconditions{UID: &pod.UID}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to delete pod %s: %w", pod.Name, err)
	}
	return nil
}
