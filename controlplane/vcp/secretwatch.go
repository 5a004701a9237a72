package vcp

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/metadata/metadatainformer"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// generatedSelector selects every Secret that [scope.isManaged] accepts, so it misses none whose login works.
	generatedSelector = markers.ManagedBy + "=" + markers.Product + "," + markers.Cluster
	// deniedRetry is the least time between attempts to watch without the permission, and deniedReminder that between
	// the warnings about it.
	deniedRetry    = 30 * time.Second
	deniedReminder = time.Hour
)

// secretState is what the watch knows about Secrets that were read.
type secretState int

const (
	// secretsUnwatched means that a change would go unnoticed: the watch is starting, or is denied.
	secretsUnwatched secretState = iota
	secretsUnchanged
	// secretsChanged also means deleted, or that the watch has yet to deliver the version that was read.
	secretsChanged
)

// secretWatch follows the metadata of the generated BMC Secrets. It is apart from the manager's cache, which would stop
// the guard if the permission were missing. Nothing waits for it.
//
// A controller that is limited to namespaces has one informer for each, so that a denial affects only that namespace. It
// starts when a control plane needs it, because a listed namespace need not exist.
type secretWatch struct {
	client       metadata.Interface
	perNamespace bool
	logger       *slog.Logger
	// wanted takes the informers to run, and changed delivers the Secrets whose control planes must be reconciled.
	wanted  chan *secretInformer
	changed chan event.GenericEvent

	mu sync.Mutex
	// informers is by namespace, which is "" for all.
	informers map[string]*secretInformer
}

// secretInformer runs until its first denial. Fields other than the informer are guarded by [secretWatch.mu].
type secretInformer struct {
	toolscache.SharedIndexInformer
	denial error
	// restartAt is zero until a reconcile has seen the denial.
	restartAt   time.Time
	nextWarning time.Time
}

func newSecretWatch(c metadata.Interface, namespaces hosting.Namespaces, logger *slog.Logger) *secretWatch {
	return &secretWatch{
		client: c, perNamespace: namespaces != "", logger: logger,
		wanted:    make(chan *secretInformer, len(namespaces.Names())+1), // one for each informer, so that no send blocks
		changed:   make(chan event.GenericEvent),
		informers: map[string]*secretInformer{},
	}
}

func (r *Reconciler) watchSecrets(mgr manager.Manager, b *builder.Builder) error {
	c, err := metadata.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("failed to create the client for Secrets: %w", err)
	}
	r.secrets = newSecretWatch(c, r.Namespaces, r.Logger)
	b.WatchesRawSource(source.Channel(r.secrets.changed, hosting.EnqueueGroup))
	return mgr.Add(r.secrets)
}

// Start implements [manager.Runnable]. It runs on the leader only.
func (w *secretWatch) Start(ctx context.Context) error {
	var running sync.WaitGroup
	defer running.Wait()
	for {
		select {
		case informer := <-w.wanted:
			running.Go(func() { w.run(ctx, informer) })
		case <-ctx.Done():
			return nil
		}
	}
}

// compare takes resourceVersions by name. It makes no API call and does not block.
func (w *secretWatch) compare(namespace string, versions map[string]string, now time.Time) secretState {
	if len(versions) == 0 {
		return secretsUnchanged
	}
	store := w.storeFor(namespace, now)
	if store == nil {
		return secretsUnwatched
	}
	for name, version := range versions {
		secret, exists, _ := store.GetByKey(namespace + "/" + name) // a store in memory does not fail
		if !exists || secret.(client.Object).GetResourceVersion() != version {
			return secretsChanged
		}
	}
	return secretsUnchanged
}

// storeFor returns nil unless the namespace's Secrets are being watched, and starts the watch if that is due.
func (w *secretWatch) storeFor(namespace string, now time.Time) toolscache.Store {
	if !w.perNamespace {
		namespace = metav1.NamespaceAll
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	switch informer := w.informers[namespace]; {
	case informer == nil:
		w.request(namespace, time.Time{})
	case informer.denial == nil && informer.HasSynced():
		return informer.GetStore()
	case informer.denial == nil: // it is starting
	case informer.restartAt.IsZero():
		informer.restartAt = now.Add(deniedRetry)
		if !now.Before(informer.nextWarning) {
			informer.nextWarning = now.Add(deniedReminder)
			w.logger.Warn("the members' BMC Secrets are polled instead of watched; grant list and watch on Secrets with the manifests or the chart of this release",
				"namespace", namespace, "err", informer.denial)
		}
	case !now.Before(informer.restartAt):
		w.request(namespace, informer.nextWarning)
	}
	return nil
}

// request has [secretWatch.Start] run a new informer. The caller holds mu.
func (w *secretWatch) request(namespace string, nextWarning time.Time) {
	onlyGenerated := func(o *metav1.ListOptions) { o.LabelSelector = generatedSelector }
	informer := metadatainformer.NewFilteredMetadataInformer(w.client, corev1.SchemeGroupVersion.WithResource("secrets"), namespace, 0, nil, onlyGenerated)
	w.informers[namespace] = &secretInformer{SharedIndexInformer: informer.Informer(), nextWarning: nextWarning}
	w.wanted <- w.informers[namespace]
}

// run returns after a denial. The informer retries other failures itself.
func (w *secretWatch) run(ctx context.Context, informer *secretInformer) {
	notify := func(o any) {
		if tombstone, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
			o = tombstone.Obj
		}
		select {
		case w.changed <- event.GenericEvent{Object: o.(client.Object)}:
		case <-ctx.Done():
		}
	}
	untilDenied, stop := context.WithCancel(ctx)
	defer stop()
	// These three fail only for an informer that has run.
	_ = informer.SetTransform(keepIdentity)
	_, _ = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc: notify, DeleteFunc: notify,
		UpdateFunc: func(before, _ any) { notify(before) }, // the change may be that of the label that names the control plane
	})
	_ = informer.SetWatchErrorHandlerWithContext(func(ctx context.Context, r *toolscache.Reflector, err error) {
		if !apierrors.IsForbidden(err) {
			toolscache.DefaultWatchErrorHandler(ctx, r, err)
			return
		}
		w.mu.Lock()
		defer w.mu.Unlock()
		informer.denial = err
		stop()
	})
	informer.RunWithContext(untilDenied)
	for _, secret := range informer.GetStore().List() { // their control planes must start to poll
		notify(secret)
	}
}

// keepIdentity drops the annotations above all, because the one that kubectl apply writes has the password.
func keepIdentity(object any) (any, error) {
	if o, ok := object.(*metav1.PartialObjectMetadata); ok {
		o.ObjectMeta = metav1.ObjectMeta{
			Namespace: o.Namespace, Name: o.Name, ResourceVersion: o.ResourceVersion, Labels: map[string]string{markers.Cluster: o.Labels[markers.Cluster]},
		}
	}
	return object, nil
}
