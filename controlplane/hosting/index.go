package hosting

import (
	"context"
	"maps"
	"slices"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// NewCache is [cache.New] with indexes, because a plain cache scans the whole namespace for a list by label. A list in one
// namespace that requires one value of [markers.Cluster] or [record.PersistentStateLabel] costs only as much as it returns,
// for VMs, VMIs, pods, claims and DataVolumes. So do the lists of [Read]. No informer starts before it is used.
func NewCache(config *rest.Config, options cache.Options) (cache.Cache, error) {
	c := &indexedCache{}
	newInformer := options.NewInformer
	if newInformer == nil {
		newInformer = toolscache.NewSharedIndexInformer
	}
	options.NewInformer = func(
		source toolscache.ListerWatcher, kind runtime.Object, resync time.Duration, indexers toolscache.Indexers,
	) toolscache.SharedIndexInformer {
		all := c.indexersOf(kind)
		maps.Copy(all, indexers)
		return newInformer(source, kind, resync, all)
	}
	var err error
	c.Cache, err = cache.New(config, options)
	return c, err
}

type indexedCache struct {
	cache.Cache
	// pdbChanges grows with every change of a PDB, while the store is locked for it.
	pdbChanges atomic.Uint64
}

// The names of the indexes. That of a label is the label's key.
const (
	byName       = "name"
	byController = "controller"
	bySelector   = "selector"
	byShape      = "shape"
	byMAC        = "mac"
)

// indexedLabels are those by which [indexedCache.List] finds objects without a hint.
var indexedLabels = []string{markers.Cluster, record.PersistentStateLabel}

func (c *indexedCache) indexersOf(kind runtime.Object) toolscache.Indexers {
	all := toolscache.Indexers{}
	switch kind.(type) {
	case *kubevirtv1.VirtualMachine:
		all[markers.Cluster] = indexBy(clustersOfVM)
		all[byMAC] = indexBy(vmpolicy.MACAddresses)
	case *kubevirtv1.VirtualMachineInstance, *cdiv1.DataVolume:
		all[markers.Cluster] = indexByLabel(markers.Cluster)
	case *corev1.Pod:
		all[markers.Cluster] = indexByLabel(markers.Cluster)
		all[byController] = indexBy(func(pod *corev1.Pod) []string { return []string{string(controllerUID(pod))} })
	case *corev1.PersistentVolumeClaim:
		all[markers.Cluster] = indexByLabel(markers.Cluster)
		all[record.PersistentStateLabel] = indexByLabel(record.PersistentStateLabel)
	case *policyv1.PodDisruptionBudget:
		all[byShape] = indexBy(func(pdb *policyv1.PodDisruptionBudget) []string { return []string{string(termsOf(pdb).shape())} })
		all[bySelector] = indexBy(func(pdb *policyv1.PodDisruptionBudget) []string {
			c.pdbChanges.Add(1)
			return termsOf(pdb).indexKeys(pdb.Namespace)
		})
	}
	return all
}

func indexBy[T client.Object](keys func(T) []string) toolscache.IndexFunc {
	return func(o any) ([]string, error) { return keys(o.(T)), nil }
}

func indexByLabel(key string) toolscache.IndexFunc {
	return indexBy(func(o client.Object) []string { return labelKeys(o.GetNamespace(), o.GetLabels(), key) })
}

// clustersOfVM includes the label that the VM's next pod will have, by which a PDB finds the VM.
func clustersOfVM(vm *kubevirtv1.VirtualMachine) []string {
	keys := labelKeys(vm.Namespace, vm.Labels, markers.Cluster)
	if vm.Spec.Template == nil {
		return keys
	}
	return append(keys, labelKeys(vm.Namespace, vm.Spec.Template.ObjectMeta.Labels, markers.Cluster)...)
}

func labelKeys(namespace string, set map[string]string, key string) []string {
	if value, found := set[key]; found {
		return []string{inNamespace(namespace, value)}
	}
	return nil
}

func inNamespace(namespace, value string) string { return namespace + "/" + value }

// hint is a list option that tells a cache from [NewCache] where to find the objects that the caller wants. All other
// readers ignore it, so the caller must still pick them from the result.
type hint func(*indexedCache, toolscache.Indexer) ([]any, error)

func (hint) ApplyToList(*client.ListOptions) {}

// lookUp returns a hint for the objects under any of the keys.
func lookUp(index string, keys ...string) hint {
	return func(_ *indexedCache, store toolscache.Indexer) ([]any, error) { return findIn(store, index, keys) }
}

// SharingMACs lets a list of VMs leave out those that have none of this one's MAC addresses.
func SharingMACs(vm *kubevirtv1.VirtualMachine) client.ListOption {
	return lookUp(byMAC, vmpolicy.MACAddresses(vm)...)
}

// findIn may return an object twice if it has several of the keys.
func findIn(store toolscache.Indexer, index string, keys []string) (all []any, err error) {
	for _, key := range keys {
		var found []any
		if index != byName {
			found, err = store.ByIndex(index, key)
		} else if o, exists, _ := store.GetByKey(key); exists { // a store in memory never fails
			found = []any{o}
		}
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	return all, nil
}

// List implements [client.Reader].
func (c *indexedCache) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	o := (&client.ListOptions{}).ApplyOptions(options)
	store, err := c.storeOf(ctx, list)
	if err != nil {
		return err
	}
	find := hintFor(store, o, options)
	if find == nil {
		return c.Cache.List(ctx, list, options...)
	}
	found, err := find(c, store)
	if err != nil {
		return err
	}
	items := make([]runtime.Object, 0, len(found))
	for _, item := range found {
		object := item.(client.Object)
		switch {
		case o.Namespace != "" && o.Namespace != object.GetNamespace():
		case o.LabelSelector != nil && !o.LabelSelector.Matches(labels.Set(object.GetLabels())):
		case ptr.Deref(o.UnsafeDisableDeepCopy, false):
			items = append(items, object)
		default:
			items = append(items, object.DeepCopyObject())
		}
	}
	return meta.SetList(list, items)
}

// hintFor returns nil if no index helps with the list. store may be nil.
func hintFor(store toolscache.Indexer, o *client.ListOptions, options []client.ListOption) hint {
	isPlain := o.FieldSelector == nil && o.Limit == 0 && o.Continue == ""
	if store == nil || !isPlain {
		return nil
	}
	if i := slices.IndexFunc(options, func(option client.ListOption) bool { _, isHint := option.(hint); return isHint }); i >= 0 {
		return options[i].(hint)
	}
	if o.LabelSelector == nil || o.Namespace == "" {
		return nil
	}
	for _, key := range indexedLabels {
		if value, isExact := o.LabelSelector.RequiresExactMatch(key); isExact && store.GetIndexers()[key] != nil {
			return lookUp(key, inNamespace(o.Namespace, value))
		}
	}
	return nil
}

// storeOf waits until the informer has synced. It returns nil for a kind without hints, and before the cache has started.
func (c *indexedCache) storeOf(ctx context.Context, list client.ObjectList) (toolscache.Indexer, error) {
	kind := indexedKindOf(list)
	if kind == nil {
		return nil, nil
	}
	informer, err := c.GetInformer(ctx, kind)
	if shared, hasStore := informer.(toolscache.SharedIndexInformer); hasStore && shared.HasSynced() {
		return shared.GetIndexer(), nil
	}
	return nil, err
}

func indexedKindOf(list client.ObjectList) client.Object {
	switch list.(type) {
	case *kubevirtv1.VirtualMachineList:
		return &kubevirtv1.VirtualMachine{}
	case *kubevirtv1.VirtualMachineInstanceList:
		return &kubevirtv1.VirtualMachineInstance{}
	case *corev1.PodList:
		return &corev1.Pod{}
	case *corev1.PersistentVolumeClaimList:
		return &corev1.PersistentVolumeClaim{}
	case *cdiv1.DataVolumeList:
		return &cdiv1.DataVolume{}
	case *policyv1.PodDisruptionBudgetList:
		return &policyv1.PodDisruptionBudget{}
	case *corev1.NodeList:
		return &corev1.Node{}
	default:
		return nil
	}
}
