package vcp

import (
	"context"
	"time"

	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// scope holds what the steps of one reconcile read. They return their results, and pass nothing through it.
type scope struct {
	*disks.Inventory
	*planeCache
	reconciler *Reconciler
	// last is what the previous reconcile has stored.
	last v1alpha1.RolloutStatus
}

func (r *Reconciler) newScope(ctx context.Context, observed *managed.Scope) (*scope, error) {
	inventory, err := disks.Read(ctx, observed)
	if err != nil {
		return nil, err
	}
	return &scope{Inventory: inventory, planeCache: r.cacheFor(observed.Plane), reconciler: r, last: observed.Plane.Status.LastRollout()}, nil
}

func (s *scope) provisioner() disks.Provisioner {
	return disks.Provisioner{Inventory: s.Inventory, Desired: s.desired}
}

// planeCache saves work and API calls between reconciles. It is safe to lose.
type planeCache struct {
	uid        types.UID
	generation int64
	// identityNamespace is the only input of desired that the generation does not cover.
	identityNamespace string
	// desired holds the declared VMs by name, unless invalid is set.
	desired map[string]*kubevirtv1.VirtualMachine
	invalid error
	// synced holds the resourceVersion at which each VM had no drift.
	synced     map[string]string
	identities map[types.UID]identityChanges
	// userDataChecks holds the last check of the members' user data Secrets.
	userDataChecks userDataChecks
	importErrors   disks.ImportErrors
	// lastErr is the API error to report until lastErrUntil.
	lastErr      error
	lastErrUntil time.Time
	// nextOutOfScopeEvent is when to say again that the control plane is not managed.
	nextOutOfScopeEvent time.Time
}

func (r *Reconciler) cacheFor(plane *v1alpha1.VirtualizedControlPlane) *planeCache {
	key := client.ObjectKeyFromObject(plane)
	cached, _ := r.caches.Load(key)
	c, _ := cached.(*planeCache)
	identityNamespace := vmpolicy.IdentityNamespace(plane)
	if c == nil || c.uid != plane.UID || c.generation != plane.Generation || c.identityNamespace != identityNamespace {
		c = &planeCache{
			uid: plane.UID, generation: plane.Generation, identityNamespace: identityNamespace,
			synced: map[string]string{}, identities: map[types.UID]identityChanges{}, importErrors: disks.ImportErrors{},
		}
		c.desired, c.invalid = desiredVMs(plane)
		r.caches.Store(key, c)
	}
	return c
}

// debounce repeats an API error for a while. The API server's wording varies between attempts, and every status write
// triggers another attempt.
func (s *scope) debounce(failure error) error {
	if failure == nil || managed.NeedsUser(failure) {
		return failure
	}
	if !s.At.Before(s.lastErrUntil) {
		s.lastErr, s.lastErrUntil = failure, s.At.Add(managed.RetryAfter)
	}
	s.RequeueAt(s.lastErrUntil)
	return s.lastErr
}
