package kubevirt

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/client-go/util/workqueue"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// reconciler queues the background work for VMs, which lifecycle.go does. The state of that work is stored on the
// objects, so any replica can continue after a crash.
type reconciler struct {
	backend *Backend
	queue   workqueue.TypedRateLimitingInterface[model.Key]
	// probeQueue holds VMs whose image URL must be probed, which can be slow.
	probeQueue workqueue.TypedRateLimitingInterface[model.Key]
	// cleanupQueue holds VMs with unused volumes, so that a deletion that hangs delays no other work.
	cleanupQueue workqueue.TypedRateLimitingInterface[model.Key]
	// logQueue holds VMs whose serial console log must be followed, for as long as it is.
	logQueue workqueue.TypedRateLimitingInterface[model.Key]
	// awaitsFirstVM is true while KubeVirt's capabilities are unknown for want of a VM to detect them on.
	awaitsFirstVM atomic.Bool
}

const reconcileTimeout = 30 * time.Second

func newReconciler(b *Backend) *reconciler {
	queue := func() workqueue.TypedRateLimitingInterface[model.Key] {
		return workqueue.NewTypedRateLimitingQueue(workqueue.NewTypedItemExponentialFailureRateLimiter[model.Key](apply.MinRetryDelay, apply.MaxRetryDelay))
	}
	return &reconciler{backend: b, queue: queue(), probeQueue: queue(), cleanupQueue: queue(), logQueue: queue()}
}

// clusterKey queues periodic cluster-wide work. A key without a name queues work for a namespace.
var clusterKey = model.Key{}

// pruneKey queues the periodic cleanup of the backoff. No VM has an empty namespace.
var pruneKey = model.Key{Name: "prune"}

// profilesKey queues the periodic read of the configured classes' StorageProfiles.
var profilesKey = model.Key{Name: "profiles"}

func (r *reconciler) onMachineChange(k model.Key, m *model.Machine) {
	if !m.HasVM() {
		return
	}
	if plan.HasWork(m) || m.NeedsExpansion() || m.IsWarmingUp() {
		r.queue.Add(k)
	}
	if r.awaitsFirstVM.CompareAndSwap(true, false) {
		r.queue.Add(model.Key{Namespace: k.Namespace})
	}
}

// enqueueNamespace queues the VMs of a namespace that has synced.
func (r *reconciler) enqueueNamespace(namespace string) {
	for _, k := range r.backend.store.Keys(namespace, func(m *model.Machine) bool { return m.VM != nil }) {
		r.onMachineChange(k, r.backend.store.Get(k))
	}
	r.queue.Add(model.Key{Namespace: namespace})
}

func (r *reconciler) enqueueAll() {
	for _, namespace := range r.backend.store.SyncedNamespaces() {
		r.enqueueNamespace(namespace)
	}
}

const (
	// reconcileWorkers keeps one slow response from blocking all VMs.
	reconcileWorkers = 4
	// probeWorkers is large because probes are cheap but can take 30 seconds.
	probeWorkers = 32
)

// run processes the queues until ctx ends.
func (r *reconciler) run(ctx context.Context) {
	stop := context.AfterFunc(ctx, func() {
		r.queue.ShutDown()
		r.probeQueue.ShutDown()
		r.cleanupQueue.ShutDown()
		r.logQueue.ShutDown()
	})
	defer stop()
	r.queue.AddAfter(clusterKey, apply.CapabilitiesTTL)
	r.queue.Add(pruneKey)
	var wg sync.WaitGroup
	for range reconcileWorkers {
		wg.Go(func() { processQueue(ctx, r.queue, r.reconcile) })
		wg.Go(func() { processQueue(ctx, r.cleanupQueue, r.cleanUp) })
	}
	for range probeWorkers {
		wg.Go(func() { processQueue(ctx, r.probeQueue, r.probeImage) })
	}
	for k, shutDown := r.logQueue.Get(); !shutDown; k, shutDown = r.logQueue.Get() {
		wg.Go(func() {
			defer r.logQueue.Done(k)
			r.backend.reboots.Follow(ctx, k)
		})
	}
	wg.Wait()
}

func processQueue(ctx context.Context, queue workqueue.TypedRateLimitingInterface[model.Key], handle func(context.Context, model.Key)) {
	for {
		k, shutDown := queue.Get()
		if shutDown {
			return
		}
		handle(ctx, k)
		queue.Done(k)
	}
}

func (r *reconciler) reconcile(ctx context.Context, k model.Key) {
	ctx, cancel := context.WithTimeout(ctx, reconcileTimeout)
	defer cancel()
	switch {
	case k == pruneKey:
		r.backend.client.Backoff.Prune()
		r.queue.AddAfter(pruneKey, time.Minute)
		return
	case k == profilesKey:
		r.refreshProfiles(ctx)
		return
	case k == clusterKey:
		r.backend.client.RefreshCapabilities(ctx)
		r.backend.media.DeleteOrphanedImporters(ctx)
		r.queue.AddAfter(clusterKey, apply.CapabilitiesTTL)
		return
	case k.Name == "":
		r.prefetchCapabilities(ctx, k)
		r.reviewLogAccess(ctx, k)
		return
	}
	if remaining := r.backend.store.CheckWarmUp(k); remaining > 0 {
		r.queue.AddAfter(k, remaining)
	}
	m := r.backend.store.Get(k)
	if !m.HasVM() || !r.backend.store.IsSynced(k.Namespace) {
		r.queue.Forget(k) // enqueueNamespace adds it again after the sync
		return
	}
	if m.ShouldFollowLog() {
		r.logQueue.Add(k)
	}
	if err := errors.Join(r.backend.advance(ctx, m), r.backend.expandSpec(ctx, m)); err != nil {
		r.requeue(r.queue, k, err)
		return
	}
	r.queue.Forget(k)
}

// requeue retries with backoff. That includes conflicts, because not every conflict is followed by a watch event.
func (r *reconciler) requeue(queue workqueue.TypedRateLimitingInterface[model.Key], k model.Key, err error) {
	if !kubeapi.IsConflict(err) {
		r.backend.Logger.Warn("failed to reconcile VirtualMachine; retrying", "namespace", k.Namespace, "system", k.EnhancedID(), "err", text.WithoutQueries(err.Error()))
	}
	queue.AddRateLimited(k)
}

// prefetchCapabilities runs the detection before a request needs it, because the warnings about reboots depend on it.
// If it fails, that request reports the error.
func (r *reconciler) prefetchCapabilities(ctx context.Context, k model.Key) {
	r.awaitsFirstVM.Store(r.backend.client.KnownCapabilities(k.Namespace) == nil) // before the list, so that no VM is missed
	for _, vmKey := range r.backend.store.Keys(k.Namespace, func(m *model.Machine) bool { return m.VM != nil && m.VM.Deleted.IsZero() }) {
		m := r.backend.store.Get(vmKey)
		if !m.HasVM() {
			continue
		}
		r.awaitsFirstVM.Store(false)
		_, err := r.backend.client.Capabilities(ctx, m)
		if err == nil {
			break
		}
		r.backend.Logger.Debug("KubeVirt capabilities are not known yet", "namespace", k.Namespace, "err", err)
		if !kubeapi.IsRBACDenied(err) {
			r.queue.AddRateLimited(k)
		}
		return
	}
	r.queue.Forget(k)
}

// reviewLogAccess keeps the permission to read logs known for as long as the namespace is served.
func (r *reconciler) reviewLogAccess(ctx context.Context, k model.Key) {
	b := r.backend
	if !b.store.IsSynced(k.Namespace) {
		return
	}
	err := b.client.ReviewLogAccess(ctx, k.Namespace)
	if err != nil {
		b.Logger.Debug("the permission to read pod logs is not known", "namespace", k.Namespace, "err", err)
	}
	if err != nil || b.permissions.IsDenied(kubeapi.ReadConsoleLogs, k.Namespace) {
		r.queue.AddAfter(k, kubeapi.DenialRetry)
	} else {
		r.queue.AddAfter(k, apply.CapabilitiesTTL)
	}
}

// refreshProfiles keeps the warning about live migration up to date, which a GET must give without an API call.
func (r *reconciler) refreshProfiles(ctx context.Context) {
	if err := r.backend.media.RefreshProfiles(ctx); err != nil {
		r.backend.Logger.Debug("the StorageProfiles are not known", "err", err)
		r.queue.AddRateLimited(profilesKey)
		return
	}
	r.queue.Forget(profilesKey)
	r.queue.AddAfter(profilesKey, apply.CapabilitiesTTL)
}

// isBackingOff reports whether a write must wait, and if so queues the VM for later.
func (r *reconciler) isBackingOff(write apply.Write) bool {
	delay := r.backend.client.Backoff.Delay(write)
	if delay > 0 {
		r.queue.AddAfter(write.Key, delay)
	}
	return delay > 0
}

func (r *reconciler) probeImage(ctx context.Context, k model.Key) {
	m := r.backend.store.Get(k)
	if !m.HasVM() {
		return
	}
	in := r.backend.lifeCycleInput(ctx, m)
	step := plan.Again(plan.MediaRule, m, in).Media
	if step == nil || step.Verb != plan.MediaProbe {
		r.queue.Add(k)
		return
	}
	if err := r.backend.media.ProbeAndImport(ctx, m, *step); err != nil {
		r.requeue(r.probeQueue, k, err)
		return
	}
	r.probeQueue.Forget(k)
	r.queue.Add(k) // the other device may have work too
}

func (r *reconciler) cleanUp(ctx context.Context, k model.Key) {
	b := r.backend
	m := b.store.Get(k)
	if !m.HasVM() || !b.store.IsSynced(k.Namespace) {
		return
	}
	in := plan.Input{MediaInput: plan.MediaInput{Now: b.Now()}, VolumesSynced: b.store.VolumesSynced(k.Namespace)}
	if plan.Again(plan.CleanupRule, m, in).Cleanup {
		b.media.CleanUp(ctx, m)
	}
}

var _ redfish.Backend = (*Backend)(nil)
