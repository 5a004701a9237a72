package protection

import (
	"context"
	"errors"

	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// workers is high, because each write to a VM or a claim may wait for a webhook, and a PDB must not wait behind those.
const workers = 16

// Reconciler protects the members of each VirtualizedControlPlane, also while that is paused.
type Reconciler struct {
	*managed.Env
	// Outcomes has a result about a deleted control plane once the reconciler has stopped writing for it.
	Outcomes managed.Outcomes
	// Wake asks for a reconcile.
	Wake managed.Trigger
}

// AddTo registers the reconciler. It runs on the leader only.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	return r.WatchMembers(managed.NewController(mgr, "protection", workers)).
		For(&v1alpha1.VirtualizedControlPlane{}).
		WatchesRawSource(&r.Wake).
		Complete(r)
}

// scope holds the state of one reconcile.
type scope struct{ *disks.Inventory }

// Reconcile implements [reconcile.Reconciler]. An unchanged control plane costs no API calls.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	if !r.Namespaces.Contains(request.Namespace) {
		return reconcile.Result{}, nil
	}
	s, err := r.Observe(ctx, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	switch {
	case s.Plane == nil:
		r.Outcomes.Forget(s.Key())
		if hasReports(s) { // its finalizer was removed by force, perhaps while the controller was down
			err = Release(ctx, s)
		}
	case s.Plane.DeletionTimestamp != nil:
		r.Outcomes.Publish(s, nil)
	case !s.HasFinalizer():
		err = addFinalizer(ctx, s)
	default:
		err = r.protect(ctx, s)
	}
	return s.Result(err)
}

// protect runs every part and joins their errors. The most urgent comes first, because a drain may run and the controller be
// lost at any moment. The status comes last, because the rollout acts on what that shows.
func (r *Reconciler) protect(ctx context.Context, observed *managed.Scope) error {
	inventory, err := disks.Read(ctx, observed)
	if err != nil {
		return err
	}
	s := scope{inventory}
	s.RequeueAt(s.Group.Until())
	err = errors.Join(
		s.reconcilePDB(ctx),
		s.relabelPods(ctx),
		s.endInstallations(ctx),
		s.annotateVMs(ctx),
		disks.Recorder{Inventory: inventory}.Record(ctx),
	)
	if !managed.IsConflict(err) { // like the status, the list must not come from stale objects
		err = errors.Join(err, s.recordUsedMembers(ctx))
	}
	if managed.IsConflict(err) {
		return err
	}
	r.Outcomes.Publish(observed, err)
	return errors.Join(err, s.updateStatus(ctx))
}

// Release leaves what may outlive a deleted control plane in a state that needs no upkeep. Call it once the reconciler has stopped.
func Release(ctx context.Context, s *managed.Scope) error {
	err := relaxPDB(ctx, s)
	if err == nil {
		withdrawReports(ctx, s)
	}
	return err
}
