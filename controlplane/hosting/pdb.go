package hosting

import (
	"context"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/sets"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// memberLabels returns every set of labels by which a PDB counts as selecting a member: those of its pods, and those that
// its next pod will have or was meant to have.
func memberLabels(o *quorum.Objects) []labels.Set {
	all := []labels.Set{vmpolicy.LauncherLabels(o.Name)}
	for i := range o.Launchers {
		all = append(all, o.Launchers[i].Labels)
	}
	for i := range o.VMs {
		all = append(all, vmpolicy.PossiblePodLabels(&o.VMs[i])...)
	}
	return all
}

// readPDBs needs the control plane's VMs and pods.
func readPDBs(ctx context.Context, r client.Reader, o *quorum.Objects) error {
	selected := memberLabels(o)
	mayConcern := hint(func(c *indexedCache, store toolscache.Indexer) ([]any, error) {
		before := c.pdbChanges.Load()
		found, err := findIn(store, bySelector, keysToLookUp(o.Namespace, store.ListIndexFuncValues(byShape), selected))
		if named, exists, _ := store.GetByKey(inNamespace(o.Namespace, o.Name)); exists && !slices.Contains(found, named) {
			found = append(found, named)
		}
		if c.pdbChanges.Load() != before { // a PDB may have moved to a key that had already been looked up
			return store.ByIndex(toolscache.NamespaceIndex, o.Namespace)
		}
		return found, err
	})
	var pdbs policyv1.PodDisruptionBudgetList
	if err := list(ctx, r, &pdbs, client.InNamespace(o.Namespace), mayConcern); err != nil {
		return err
	}
	if o.PDBs = pdbs.Items; len(o.PDBs) > 1 { // the reader may have ignored the hint
		o.PDBs = indexPDBs(o.PDBs).find(client.ObjectKey{Namespace: o.Namespace, Name: o.Name}, selected)
	}
	return nil
}

// pdbIndex is the cache's index of PDBs, for a list.
type pdbIndex struct {
	// shapes is by namespace.
	shapes     map[string][]string
	bySelector map[string][]*policyv1.PodDisruptionBudget
	byName     map[client.ObjectKey]*policyv1.PodDisruptionBudget
}

func indexPDBs(all []policyv1.PodDisruptionBudget) pdbIndex {
	index := pdbIndex{
		shapes:     map[string][]string{},
		bySelector: map[string][]*policyv1.PodDisruptionBudget{},
		byName:     map[client.ObjectKey]*policyv1.PodDisruptionBudget{},
	}
	for i := range all {
		pdb := &all[i]
		name := client.ObjectKeyFromObject(pdb)
		if index.byName[name] != nil { // the cache has found it under two keys
			continue
		}
		index.byName[name] = pdb
		required := termsOf(pdb)
		if s := string(required.shape()); !slices.Contains(index.shapes[pdb.Namespace], s) {
			index.shapes[pdb.Namespace] = append(index.shapes[pdb.Namespace], s)
		}
		for _, key := range required.indexKeys(pdb.Namespace) {
			index.bySelector[key] = append(index.bySelector[key], pdb)
		}
	}
	return index
}

// find returns the PDBs that may match one of the sets, and the one with the control plane's name. They are sorted by name.
func (index pdbIndex) find(plane client.ObjectKey, selected []labels.Set) (pdbs []policyv1.PodDisruptionBudget) {
	var found []*policyv1.PodDisruptionBudget
	if named := index.byName[plane]; named != nil {
		found = append(found, named)
	}
	for _, key := range keysToLookUp(plane.Namespace, index.shapes[plane.Namespace], selected) {
		found = append(found, index.bySelector[key]...)
	}
	slices.SortFunc(found, func(a, b *policyv1.PodDisruptionBudget) int { return strings.Compare(a.Name, b.Name) })
	for _, pdb := range slices.Compact(found) {
		pdbs = append(pdbs, *pdb)
	}
	return pdbs
}

// EnqueueForPDB enqueues the existing VirtualizedControlPlanes that a PDB selects or has selected, and the one with its name.
// reader must be a cache. The controller must also watch the control planes themselves, which covers its start.
func EnqueueForPDB(reader client.Reader) handler.EventHandler {
	type queue = workqueue.TypedRateLimitingInterface[reconcile.Request]
	enqueue := func(ctx context.Context, q queue, o client.Object, selected ...string) {
		for _, name := range append(selected, o.GetName()) {
			key := client.ObjectKey{Namespace: o.GetNamespace(), Name: name}
			if reader.Get(ctx, key, &v1alpha1.VirtualizedControlPlane{}, client.UnsafeDisableDeepCopy) == nil {
				q.Add(reconcile.Request{NamespacedName: key})
			}
		}
	}
	enqueueSelected := func(ctx context.Context, q queue, o client.Object) {
		enqueue(ctx, q, o, planesSelectedBy(ctx, reader, o.(*policyv1.PodDisruptionBudget))...)
	}
	return handler.Funcs{
		CreateFunc: func(ctx context.Context, e event.CreateEvent, q queue) {
			if !e.IsInInitialList {
				enqueueSelected(ctx, q, e.Object)
			}
		},
		UpdateFunc: func(ctx context.Context, e event.UpdateEvent, q queue) {
			old, pdb := e.ObjectOld.(*policyv1.PodDisruptionBudget), e.ObjectNew.(*policyv1.PodDisruptionBudget)
			if !onlyStatusDiffers(old, pdb) {
				enqueueSelected(ctx, q, old)
				enqueueSelected(ctx, q, pdb)
			} else if owner := metav1.GetControllerOfNoCopy(pdb); owner != nil { // only its owner reads a PDB's status
				enqueue(ctx, q, pdb, owner.Name)
			} else {
				enqueue(ctx, q, pdb)
			}
		},
		DeleteFunc: func(ctx context.Context, e event.DeleteEvent, q queue) { enqueueSelected(ctx, q, e.Object) },
	}
}

func onlyStatusDiffers(old, pdb *policyv1.PodDisruptionBudget) bool {
	updated := *old
	updated.ResourceVersion, updated.Status = pdb.ResourceVersion, pdb.Status
	return equality.Semantic.DeepEqual(&updated, pdb)
}

// planesSelectedBy is the reverse of memberLabels. It scans the namespace unless the selector names control planes. It
// ignores errors, because a cache fails only at shutdown.
func planesSelectedBy(ctx context.Context, r client.Reader, pdb *policyv1.PodDisruptionBudget) []string {
	selector, err := metav1.LabelSelectorAsSelector(pdb.Spec.Selector)
	if err != nil {
		return nil
	}
	options := []client.ListOption{client.InNamespace(pdb.Namespace), client.UnsafeDisableDeepCopy}
	planes := termsOf(pdb)[markers.Cluster]
	if planes == nil {
		planes = planeNames(ctx, r, options)
	} else {
		var keys []string
		for _, name := range planes {
			keys = append(keys, inNamespace(pdb.Namespace, name))
		}
		options = append(options, lookUp(markers.Cluster, keys...))
	}
	selected := sets.New[string]()
	for _, name := range planes {
		if selector.Matches(labels.Set(vmpolicy.LauncherLabels(name))) {
			selected.Insert(name)
		}
	}
	var vms kubevirtv1.VirtualMachineList
	_ = r.List(ctx, &vms, options...)
	for i := range vms.Items {
		if slices.ContainsFunc(vmpolicy.PossiblePodLabels(&vms.Items[i]), func(set labels.Set) bool { return selector.Matches(set) }) {
			selected.Insert(KeyOf(&vms.Items[i]).Name)
		}
	}
	var pods corev1.PodList
	_ = r.List(ctx, &pods, append(options, client.MatchingLabelsSelector{Selector: selector})...)
	for i := range pods.Items {
		plane, _ := PlaneOf(ctx, r, &pods.Items[i])
		selected.Insert(plane.Name, KeyOf(&pods.Items[i]).Name)
	}
	return selected.Delete("").UnsortedList()
}

func planeNames(ctx context.Context, r client.Reader, options []client.ListOption) (names []string) {
	var planes v1alpha1.VirtualizedControlPlaneList
	_ = r.List(ctx, &planes, options...)
	for i := range planes.Items {
		names = append(names, planes.Items[i].Name)
	}
	return names
}
