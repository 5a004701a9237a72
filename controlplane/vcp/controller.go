package vcp

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Reconciler reconciles VirtualizedControlPlanes. All exported fields but ServerRole, BMCCertificateFile and Namespaces are required.
type Reconciler struct {
	// Client reads from a cache built with [hosting.CacheOptions]. Live bypasses it. Core sends evictions.
	Client client.Client
	Live   client.Reader
	Core   rest.Interface
	// ServerNamespace is the BMC server's namespace. BMCURL is the default for spec.bmc.url.
	ServerNamespace, BMCURL string
	Recorder                events.EventRecorder
	Logger                  *slog.Logger
	Now                     func() time.Time
	// ServerRole is a ClusterRole to bind the BMC server to in each control plane's namespace. If empty, none is bound.
	ServerRole string
	// BMCCertificateFile has the BMC server's certificate, for each control plane's status. The file need not exist.
	BMCCertificateFile string
	// Namespaces, if set, limits the control planes that it manages.
	Namespaces hosting.Namespaces

	// hashCost is the bcrypt cost of BMC passwords. Only tests set it; zero is bcrypt's default.
	hashCost      int
	cachedBinding bindingLookup
	secrets       *secretWatch
	room          roomLedger
	failover      failoverConditions
	certificate   serverCertificate
	// caches maps a client.ObjectKey to its *planeCache.
	caches sync.Map
	// propagation maps the UID of a terminating control plane to the garbage collector's finalizer that it had.
	propagation sync.Map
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
	synced map[string]string
	logins logins
	// userData holds the last check of the members' user data Secrets.
	userData userDataCheck
	// importErrors holds the last error of each DataVolume's importer, which CDI clears whenever it tries again.
	importErrors map[types.UID]string
	// lastErr is the API error to report until lastErrUntil.
	lastErr      error
	lastErrUntil time.Time
	// nextOutOfScopeEvent is when to say again that the control plane is not managed.
	nextOutOfScopeEvent time.Time
}

const (
	workers = 4
	// retryAfter applies to failures whose fix no watch reports, such as a quota or a Secret. It also caps the
	// backoff after errors.
	retryAfter = 10 * time.Second
)

// AddTo registers the reconciler. It runs on the leader only.
func (r *Reconciler) AddTo(mgr manager.Manager) error {
	if err := mgr.Add(manager.RunnableFunc(r.keepPriorityClass)); err != nil {
		return err
	}
	sameNamespace := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, o client.Object) []reconcile.Request {
		return r.requestsIn(ctx, o.GetNamespace())
	})
	all := handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []reconcile.Request { return r.requestsIn(ctx, "") })
	spec := builder.WithPredicates(predicate.GenerationChangedPredicate{})
	shrunk := predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		return len(e.ObjectNew.(*corev1.Secret).Data) < len(e.ObjectOld.(*corev1.Secret).Data)
	}}
	retries := workqueue.NewTypedItemExponentialFailureRateLimiter[reconcile.Request](time.Second, retryAfter)
	b := builder.ControllerManagedBy(mgr)
	if err := r.watchServerBindings(mgr, b); err != nil {
		return err
	}
	if err := r.watchSecrets(mgr, b); err != nil {
		return err
	}
	if err := r.watchFailover(mgr, b); err != nil {
		return err
	}
	if err := r.watchCertificate(mgr, b, all); err != nil {
		return err
	}
	return b.WithOptions(controller.Options{MaxConcurrentReconciles: workers, RateLimiter: retries}).
		For(&v1alpha1.VirtualizedControlPlane{}, builder.WithPredicates(r.notePropagation())).
		Watches(&kubevirtv1.VirtualMachine{}, hosting.EnqueueGroup).
		Watches(&kubevirtv1.VirtualMachineInstance{}, handler.EnqueueRequestsFromMapFunc(r.requestsOfOwner)).
		Watches(&corev1.Pod{}, handler.EnqueueRequestsFromMapFunc(r.requestsOfOwner)).
		Watches(&corev1.PersistentVolumeClaim{}, handler.EnqueueRequestsFromMapFunc(r.requestsOfClaim)).
		Watches(&cdiv1.DataVolume{}, hosting.EnqueueGroup).
		Watches(&policyv1.PodDisruptionBudget{}, sameNamespace).
		Watches(&corev1.Node{}, all, builder.WithPredicates(hosting.NoHeartbeats)).
		Watches(&v1alpha1.HostMaintenance{}, all, builder.WithPredicates(requestsChanged)).
		Watches(&kubevirtv1.KubeVirt{}, all, spec).
		Watches(&storagev1.StorageClass{}, all).
		Watches(&coordinationv1.Lease{}, all, builder.WithPredicates(hosting.FreshnessChanged)).
		Watches(&corev1.Secret{}, all, builder.WithPredicates(shrunk)).
		Complete(r)
}

func (r *Reconciler) requestsOfOwner(ctx context.Context, o client.Object) []reconcile.Request {
	plane, _ := hosting.PlaneOf(ctx, r.Client, o) // fails only at shutdown
	if plane.Name == "" {
		return nil
	}
	return []reconcile.Request{{NamespacedName: plane}}
}

// requestsOfClaim returns all control planes in the namespace for a claim without the label, such as an adopted one.
func (r *Reconciler) requestsOfClaim(ctx context.Context, claim client.Object) []reconcile.Request {
	if plane := hosting.KeyOf(claim); plane.Name != "" {
		return []reconcile.Request{{NamespacedName: plane}}
	}
	return r.requestsIn(ctx, claim.GetNamespace())
}

func (r *Reconciler) requestsIn(ctx context.Context, namespace string) (requests []reconcile.Request) {
	var planes v1alpha1.VirtualizedControlPlaneList
	_ = r.Client.List(ctx, &planes, client.InNamespace(namespace), client.UnsafeDisableDeepCopy) // fails only at shutdown
	for i := range planes.Items {
		requests = append(requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(&planes.Items[i])})
	}
	return requests
}

// scope holds the state of one reconcile. Its objects are shared with the cache; do not modify them.
type scope struct {
	*Reconciler
	*quorum.Objects
	*planeCache
	now     time.Time
	group   *quorum.Group
	volumes []cdiv1.DataVolume
	rollout *rollout
	// waits holds the drains and maintenances that it holds up.
	waits []maintenance.Wait
	// wrongSizes describes the claims that cannot get the size in the spec, and growingDisks those that have yet to.
	wrongSizes, growingDisks []string
	// generatedSecrets holds those that this reconcile has read or created.
	generatedSecrets []*corev1.Secret
	// requeue is 0 to wait for an event.
	requeue time.Duration
}

// Reconcile implements [reconcile.Reconciler]. An unchanged control plane costs no API calls, except to reread the
// Secrets in spec.bmc.secretNames and spec.userData, and the generated ones while it may not watch them.
func (r *Reconciler) Reconcile(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
	objects, err := hosting.Read(ctx, r.Client, request.NamespacedName)
	if err != nil {
		return reconcile.Result{}, err
	}
	if objects.Plane == nil {
		deleted := &scope{Reconciler: r, Objects: objects}
		return reconcile.Result{}, errors.Join(deleted.cleanUpDeleted(ctx), r.unbindServer(ctx, request.Namespace))
	}
	s := &scope{Reconciler: r, Objects: objects, planeCache: r.cacheFor(objects.Plane), now: r.Now()}
	s.group = quorum.Observe(objects, s.now)
	if err := s.reconcile(ctx); isConflict(err) {
		s.requeueIn(time.Second)
	} else if err != nil {
		return reconcile.Result{}, err
	}
	return reconcile.Result{RequeueAfter: s.requeue}, nil
}

func (r *Reconciler) cacheFor(plane *v1alpha1.VirtualizedControlPlane) *planeCache {
	key := client.ObjectKeyFromObject(plane)
	cached, _ := r.caches.Load(key)
	c, _ := cached.(*planeCache)
	identityNamespace := cmp.Or(plane.Annotations[markers.IdentityNamespace], plane.Namespace)
	if c == nil || c.uid != plane.UID || c.generation != plane.Generation || c.identityNamespace != identityNamespace {
		c = &planeCache{
			uid: plane.UID, generation: plane.Generation, identityNamespace: identityNamespace,
			synced: map[string]string{}, importErrors: map[types.UID]string{},
		}
		c.desired, c.invalid = desiredVMs(plane)
		r.caches.Store(key, c)
	}
	return c
}

func (s *scope) reconcile(ctx context.Context) error {
	if !s.Namespaces.Contains(s.Namespace) {
		return s.reconcileOutOfScope(ctx)
	}
	if err := cmp.Or(s.readVolumes(ctx), s.readWaits(ctx)); err != nil {
		return err
	}
	if s.Plane.DeletionTimestamp != nil {
		return s.finalize(ctx)
	}
	if !slices.Contains(s.Plane.Finalizers, markers.Finalizer) {
		return s.addFinalizer(ctx)
	}
	if until := s.group.Until(); !until.IsZero() {
		s.requeueIn(until.Sub(s.now))
	}
	// The protection comes before every step that can be slow, because a drain may run and the controller be lost at any moment.
	protectionErr := errors.Join(s.reconcilePDB(ctx), s.relabelPods(ctx))
	userDataErr := s.checkUserData(ctx) // the rollout needs the result
	s.rollout = s.newRollout()
	next, roomErr := s.nextStep(ctx)
	err := errors.Join(s.invalid, protectionErr, s.applyChanges(ctx, &next), userDataErr, roomErr, s.failedMoves())
	if !isConflict(err) { // like the status, the list must not come from stale objects
		err = errors.Join(err, s.recordUsedMembers(ctx))
	}
	return s.reportFailures(ctx, next, err)
}

// applyChanges runs every part and joins their errors. The parts are independent: a VM that cannot be created must not
// delay the revocation of a password, for example. The order decides which failure the status shows.
func (s *scope) applyChanges(ctx context.Context, next *step) error {
	// The disks are recorded before a step deletes a VM, which is evidence about them.
	err := s.recordDisks(ctx)
	if next.verb == create { // a VM gets the class only if it exists, and is created without it otherwise
		err = errors.Join(err, s.ensurePriorityClass(ctx))
	}
	return errors.Join(err, s.applyStep(ctx, next), s.reclaimHeldVMs(ctx), s.reconcileVMs(ctx), s.reconcileVolumes(ctx),
		s.bindServer(ctx, s.Namespace), // before the credentials, at which the server starts to watch the namespace
		s.reconcileCredentials(ctx), s.reconcileOwners(ctx), s.endInstallations(ctx), s.reportMembers(ctx))
}

// reportFailures updates the status, which shows only the first failure that is not a conflict, so that its message
// matches its reason. It returns all failures except those that the user must fix.
func (s *scope) reportFailures(ctx context.Context, next step, err error) error {
	if isConflict(err) {
		return err
	}
	failures := splitErrors(err)
	var shown error
	if i := slices.IndexFunc(failures, func(failure error) bool { return !isConflict(failure) }); i >= 0 {
		shown = failures[i]
	}
	if needsUser(shown) {
		s.requeueIn(retryAfter)
	} else {
		shown = s.debounceError(shown)
	}
	unexpected := errors.Join(slices.DeleteFunc(failures, needsUser)...)
	return errors.Join(s.updateStatus(ctx, next, shown), unexpected)
}

// debounceError repeats an API error for a while. The API server's wording varies between attempts, and every status
// write triggers another attempt.
func (s *scope) debounceError(failure error) error {
	if failure == nil {
		return nil
	}
	if !s.now.Before(s.lastErrUntil) {
		s.lastErr, s.lastErrUntil = failure, s.now.Add(retryAfter)
	}
	return s.lastErr
}

func (s *scope) requeueIn(after time.Duration) {
	after = max(after, time.Millisecond)
	s.requeue = min(cmp.Or(s.requeue, after), after)
}

// isManaged reports whether o was created for this control plane or a previous one of the same name.
func (s *scope) isManaged(o client.Object) bool {
	return vmpolicy.IsManaged(s.Plane, o)
}

// verifyGeneration checks with a live read that the spec is unchanged. Call it before an irreversible write.
func (s *scope) verifyGeneration(ctx context.Context) error {
	var plane v1alpha1.VirtualizedControlPlane
	if err := s.Live.Get(ctx, client.ObjectKeyFromObject(s.Plane), &plane); client.IgnoreNotFound(err) != nil {
		return err
	}
	if plane.UID != s.Plane.UID || plane.Generation != s.Plane.Generation {
		return errStale
	}
	return nil
}
