package credentials

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// workers is low, because hashing a password takes a whole core.
const workers = 4

// Reconciler keeps the members' Secrets and their hashes in step.
type Reconciler struct {
	*managed.Env
	// ServerRole is a ClusterRole to bind the BMC server to in each control plane's namespace. If empty, none is bound.
	ServerRole string
	// HashCost is the bcrypt cost of the passwords. Only tests set it; zero is bcrypt's default.
	HashCost int
	// Secrets defaults to a watch of the manager's cluster.
	Secrets *SecretWatch
	// Outcomes has a result about a deleted control plane once the reconciler creates nothing for it any more. Without a failure,
	// its logins are revoked.
	Outcomes managed.Outcomes

	cachedBinding bindingLookup
	// logins maps a client.ObjectKey to its *logins.
	logins sync.Map
	index  atomic.Pointer[hashIndex]
}

// AddTo registers the reconciler. It runs on the leader only.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	b := managed.NewController(mgr, "credentials", workers)
	if err := errors.Join(r.watchServerBindings(mgr, b), r.watchSecrets(mgr, b)); err != nil {
		return err
	}
	return b.For(&v1alpha1.VirtualizedControlPlane{}).
		Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup).
		Watches(&corev1.Secret{}, enqueueChangedEntries).
		Complete(r)
}

// scope holds the state of one reconcile. Of the objects, it has only the control plane and the VMs.
type scope struct {
	*managed.Scope
	reconciler *Reconciler
}

// Reconcile implements [reconcile.Reconciler]. An unchanged control plane costs no API calls, except to reread the Secrets in
// spec.bmc.secretNames, and the generated ones while it may not watch them.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	s, err := r.read(ctx, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	switch {
	case s.Plane == nil:
		err = errors.Join(s.cleanUpDeleted(ctx), r.unbindServer(ctx, s.Namespace))
	case !r.Namespaces.Contains(s.Namespace):
		// Nothing would notice there when a Secret is changed or deleted.
		err = s.revokeAll(ctx, r.Client)
	case s.Plane.DeletionTimestamp != nil:
		err = s.revokeAll(ctx, r.Live)
		r.Outcomes.Publish(s.Scope, err)
	case s.HasFinalizer():
		// The binding comes first, because the server starts to watch the namespace when it gets a login for it.
		err = errors.Join(r.bindServer(ctx, s.Namespace), s.publishLogins(ctx))
		r.Outcomes.Publish(s.Scope, err)
	}
	return s.Result(err)
}

func (r *Reconciler) read(ctx context.Context, key client.ObjectKey) (scope, error) {
	objects := &quorum.Objects{Namespace: key.Namespace, Name: key.Name}
	s := scope{Scope: &managed.Scope{Env: r.Env, Objects: objects, At: r.Now()}, reconciler: r}
	var plane v1alpha1.VirtualizedControlPlane
	if err := r.Client.Get(ctx, key, &plane, client.UnsafeDisableDeepCopy); err != nil {
		return s, client.IgnoreNotFound(err)
	}
	var vms kubevirtv1.VirtualMachineList
	ofPlane := client.MatchingLabels{markers.Cluster: key.Name}
	if err := r.Client.List(ctx, &vms, client.InNamespace(key.Namespace), ofPlane, client.UnsafeDisableDeepCopy); err != nil {
		return s, fmt.Errorf("failed to list VMs: %w", err)
	}
	objects.Plane, objects.VMs = &plane, vms.Items
	return s, nil
}

// cleanUpDeleted revokes the logins of a control plane whose finalizer was removed by force, whenever that has happened.
func (s scope) cleanUpDeleted(ctx context.Context) error {
	s.reconciler.Outcomes.Forget(s.Key())
	s.reconciler.logins.Delete(s.Key())
	stored, err := s.readHashes(ctx, s.Client)
	if err != nil || len(stored.revocations(s.Key())) == 0 {
		return err
	}
	// A new leader's cache may have the last one's logins before their control plane, which the watch then delivers.
	if err := s.Live.Get(ctx, s.Key(), &v1alpha1.VirtualizedControlPlane{}); !apierrors.IsNotFound(err) {
		return err
	}
	return s.revokeAll(ctx, s.Client)
}
