package credentials

import (
	"context"
	"fmt"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/metadata/metadatainformer"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// generatedSelector selects every Secret that [managed.Scope.IsManaged] accepts, so it misses none whose login works.
const generatedSelector = markers.ManagedBy + "=" + markers.Product + "," + markers.Cluster

// secretState is what the watch knows about Secrets that were read.
type secretState int

const (
	// secretsUnwatched means that a change would go unnoticed: the watch has not listed the Secrets yet.
	secretsUnwatched secretState = iota
	secretsUnchanged
	// secretsChanged also means deleted, or that the watch has yet to deliver the version that was read.
	secretsChanged
)

// SecretWatch follows the metadata of the generated BMC Secrets. It is apart from the manager's cache, because only the
// leader needs it, and the guard must not wait for it.
//
// A controller that is limited to namespaces has one informer for each, so that a denial affects only that namespace. It
// starts when a control plane needs it, because a listed namespace need not exist.
type SecretWatch struct {
	client       metadata.Interface
	perNamespace bool
	// wanted takes the informers to run, and changed is fired for the control plane of a Secret.
	wanted  chan toolscache.SharedIndexInformer
	changed managed.Trigger

	mu sync.Mutex
	// informers is by namespace, which is "" for all.
	informers map[string]toolscache.SharedIndexInformer
}

// NewSecretWatch returns a watch that has yet to be started. Until then, the reconciler polls.
func NewSecretWatch(c metadata.Interface, namespaces hosting.Namespaces) *SecretWatch {
	return &SecretWatch{
		client: c, perNamespace: namespaces != "",
		wanted:    make(chan toolscache.SharedIndexInformer, len(namespaces.Names())+1), // one for each informer, so that no send blocks
		informers: map[string]toolscache.SharedIndexInformer{},
	}
}

func (r *Reconciler) watchSecrets(mgr manager.Manager, b *builder.Builder) error {
	if r.Secrets == nil {
		c, err := metadata.NewForConfigAndClient(mgr.GetConfig(), mgr.GetHTTPClient())
		if err != nil {
			return fmt.Errorf("failed to create the client for Secrets: %w", err)
		}
		r.Secrets = NewSecretWatch(c, r.Namespaces)
	}
	b.WatchesRawSource(&r.Secrets.changed)
	return mgr.Add(r.Secrets)
}

// Start implements [manager.Runnable]. It runs on the leader only.
func (w *SecretWatch) Start(ctx context.Context) error {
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
func (w *SecretWatch) compare(namespace string, versions map[string]string) secretState {
	if len(versions) == 0 {
		return secretsUnchanged
	}
	store := w.storeFor(namespace)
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

// storeFor returns nil unless the namespace's Secrets are being watched, and starts the watch at the first call.
func (w *SecretWatch) storeFor(namespace string) toolscache.Store {
	if !w.perNamespace {
		namespace = metav1.NamespaceAll
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	informer := w.informers[namespace]
	if informer == nil {
		onlyGenerated := func(o *metav1.ListOptions) { o.LabelSelector = generatedSelector }
		secrets := corev1.SchemeGroupVersion.WithResource("secrets")
		informer = metadatainformer.NewFilteredMetadataInformer(w.client, secrets, namespace, 0, nil, onlyGenerated).Informer()
		w.informers[namespace] = informer
		w.wanted <- informer
	}
	if !informer.HasSynced() {
		return nil
	}
	return informer.GetStore()
}

// run returns when ctx ends. The informer retries failures itself.
func (w *SecretWatch) run(ctx context.Context, informer toolscache.SharedIndexInformer) {
	notify := func(o any) {
		if tombstone, ok := o.(toolscache.DeletedFinalStateUnknown); ok {
			o = tombstone.Obj
		}
		w.changed.Fire(hosting.KeyOf(o.(client.Object)))
	}
	// These two fail only for an informer that has run.
	_ = informer.SetTransform(keepIdentity)
	_, _ = informer.AddEventHandler(toolscache.ResourceEventHandlerFuncs{
		AddFunc: notify, DeleteFunc: notify,
		UpdateFunc: func(before, _ any) { notify(before) }, // the change may be that of the label that names the control plane
	})
	informer.RunWithContext(ctx)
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
