package hosting

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// Nodes reads all nodes. They are read-only, but the map is the caller's.
func Nodes(ctx context.Context, r client.Reader) (quorum.Nodes, error) {
	hosts := quorum.Nodes{}
	// A list holds a copy of each node, and every reconcile reads them all. So the cache hands them over beside an empty list.
	uncopied := hint(func(_ *indexedCache, store toolscache.Indexer) ([]any, error) {
		cached := store.List()
		hosts = make(quorum.Nodes, len(cached))
		for _, o := range cached {
			node := o.(*corev1.Node)
			hosts[node.Name] = node
		}
		return nil, nil
	})
	var nodes corev1.NodeList
	if err := r.List(ctx, &nodes, uncopied, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list nodes: %w", err)
	}
	for i := range nodes.Items {
		hosts[nodes.Items[i].Name] = &nodes.Items[i]
	}
	return hosts, nil
}

// Read returns the objects of one control plane, or none if it does not exist. Cached objects are not copied.
func Read(ctx context.Context, r client.Reader, key client.ObjectKey) (*quorum.Objects, error) {
	all, err := ReadEach(ctx, r, key)
	if err != nil {
		return nil, err
	}
	return all[0], nil
}

// ReadEach is [Read] for several control planes. It reads nodes and Leases once, and the results share their Hosts.
func ReadEach(ctx context.Context, r client.Reader, keys ...client.ObjectKey) ([]*quorum.Objects, error) {
	hosts, err := Nodes(ctx, r)
	if err != nil {
		return nil, err
	}
	all := make([]*quorum.Objects, len(keys))
	for i, key := range keys {
		if all[i], err = readPlane(ctx, r, key); err != nil {
			return nil, err
		}
	}
	leases, err := readFreshness(ctx, r)
	if err != nil {
		return nil, err
	}
	for i, key := range keys {
		all[i].Nodes = hosts
		all[i].VerdictsExpire = expiryOf(leases, key)
		all[i].OutOfScope = leases.Excludes(key.Namespace)
	}
	return all, nil
}

// readPlane reads the objects in the control plane's namespace, and their volumes.
func readPlane(ctx context.Context, r client.Reader, key client.ObjectKey) (*quorum.Objects, error) {
	o := &quorum.Objects{Namespace: key.Namespace, Name: key.Name}
	// One after the other, because this is mostly answered by a cache, for every reconcile and every eviction.
	for _, step := range listSteps(ctx, r, o, client.MatchingLabels{markers.Cluster: key.Name}) {
		if err := step(); err != nil {
			return nil, err
		}
	}
	planes := make([]v1alpha1.VirtualizedControlPlane, 1)
	switch err := r.Get(ctx, key, &planes[0], client.UnsafeDisableDeepCopy); {
	case apierrors.IsNotFound(err):
		planes = nil
	case err != nil:
		return nil, err
	default:
		o.Plane = &planes[0]
	}
	if err := addUnlabelled(ctx, r, o, planes); err != nil {
		return nil, err
	}
	if err := readPDBs(ctx, r, o); err != nil {
		return nil, err
	}
	if err := readClaims(ctx, r, o); err != nil {
		return nil, err
	}
	return o, readVolumeAffinity(ctx, r, o)
}

// listSteps returns the independent calls that fill o with the selected objects.
func listSteps(ctx context.Context, r client.Reader, o *quorum.Objects, selector client.ListOption) []func() error {
	var (
		vms  kubevirtv1.VirtualMachineList
		vmis kubevirtv1.VirtualMachineInstanceList
		pods corev1.PodList
	)
	step := func(into client.ObjectList, keep func()) func() error {
		return func() error {
			defer keep()
			return list(ctx, r, into, selector, client.InNamespace(o.Namespace))
		}
	}
	return []func() error{
		step(&vms, func() { o.VMs = vms.Items }),
		step(&vmis, func() { o.VMIs = vmis.Items }),
		step(&pods, func() { o.Launchers = pods.Items }),
	}
}

// list does not copy what cached objects point to.
func list(ctx context.Context, r client.Reader, into client.ObjectList, options ...client.ListOption) error {
	if err := r.List(ctx, into, append(options, client.UnsafeDisableDeepCopy)...); err != nil {
		return fmt.Errorf("failed to read control planes: %w", err)
	}
	return nil
}

// listPlanes finds none if the CRD is missing.
func listPlanes(ctx context.Context, r client.Reader, namespace string) ([]v1alpha1.VirtualizedControlPlane, error) {
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := r.List(ctx, &planes, client.InNamespace(namespace), client.UnsafeDisableDeepCopy); err != nil && !meta.IsNoMatchError(err) {
		return nil, fmt.Errorf("failed to read control planes: %w", err)
	}
	return planes.Items, nil
}

// Groups returns all control planes, sorted by namespace and name, and all nodes. It lists all kinds at once, and VMIs and
// pods again if one lacks the label.
// Without the CRDs it returns only unmanaged control planes.
func Groups(ctx context.Context, r client.Reader, now time.Time) ([]*quorum.Group, quorum.Nodes, error) {
	var (
		hosts   quorum.Nodes
		byKey   map[client.ObjectKey]*quorum.Objects
		volumes map[string]*corev1.PersistentVolume
		leases  HealthLeases
	)
	err := parallel.Do(
		func() (err error) { hosts, err = Nodes(ctx, r); return err },
		func() (err error) { byKey, err = readEachPlane(ctx, r, ""); return err },
		func() (err error) { volumes, err = listPinnedVolumes(ctx, r); return err },
		func() (err error) { leases, err = readFreshness(ctx, r); return err },
	)
	if err != nil {
		return nil, nil, err
	}
	var groups []*quorum.Group
	for key, o := range byKey {
		o.Nodes = hosts
		setPinnedVolumes(o, volumes)
		o.VerdictsExpire = expiryOf(leases, key)
		o.OutOfScope = leases.Excludes(key.Namespace)
		if g := quorum.Observe(o, now); len(g.Members) > 0 {
			groups = append(groups, g)
		}
	}
	return sortGroups(groups), hosts, nil
}

func sortGroups(groups []*quorum.Group) []*quorum.Group {
	slices.SortFunc(groups, func(a, b *quorum.Group) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return groups
}

// readEachPlane returns the objects of a namespace, or of all if that is empty, by control plane. They have no Hosts.
func readEachPlane(ctx context.Context, r client.Reader, namespace string) (map[client.ObjectKey]*quorum.Objects, error) {
	all := &quorum.Objects{Namespace: namespace}
	var planes []v1alpha1.VirtualizedControlPlane
	var claims listedClaims
	var pdbs policyv1.PodDisruptionBudgetList
	steps := append(listSteps(ctx, r, all, client.HasLabels{markers.Cluster}),
		func() (err error) { planes, err = listPlanes(ctx, r, namespace); return err },
		func() (err error) { claims, err = listClaims(ctx, r, namespace); return err },
		func() error { return list(ctx, r, &pdbs, client.InNamespace(namespace)) },
	)
	if err := parallel.Do(steps...); err != nil {
		return nil, err
	}
	if err := addUnlabelled(ctx, r, all, planes); err != nil {
		return nil, err
	}
	byKey := splitByPlane(all, planes)
	claims.assignTo(byKey)
	index := indexPDBs(pdbs.Items)
	for key, o := range byKey {
		o.PDBs = index.find(key, memberLabels(o))
	}
	return byKey, nil
}

// splitByPlane assigns a VMI to the control plane of its VM, and a pod to that of its VMI.
func splitByPlane(all *quorum.Objects, planes []v1alpha1.VirtualizedControlPlane) map[client.ObjectKey]*quorum.Objects {
	byKey := map[client.ObjectKey]*quorum.Objects{}
	entry := func(key client.ObjectKey) *quorum.Objects {
		if byKey[key] == nil {
			byKey[key] = &quorum.Objects{Namespace: key.Namespace, Name: key.Name}
		}
		return byKey[key]
	}
	for i := range planes {
		entry(client.ObjectKeyFromObject(&planes[i])).Plane = &planes[i]
	}
	members := membersOf(all.VMs, planes)
	for i := range all.VMs {
		o := entry(KeyOf(&all.VMs[i]))
		o.VMs = append(o.VMs, all.VMs[i])
	}
	ofVMI := map[types.UID]client.ObjectKey{}
	for i := range all.VMIs {
		vmi := &all.VMIs[i]
		ofVMI[vmi.UID] = cmp.Or(members.planeOf(vmi), KeyOf(vmi))
		o := entry(ofVMI[vmi.UID])
		o.VMIs = append(o.VMIs, *vmi)
	}
	for i := range all.Launchers {
		pod := &all.Launchers[i]
		o := entry(cmp.Or(ofVMI[controllerUID(pod)], KeyOf(pod)))
		o.Launchers = append(o.Launchers, *pod)
	}
	return byKey
}

// KeyOf returns the control plane named by an object's label.
func KeyOf(o client.Object) client.ObjectKey {
	return client.ObjectKey{Namespace: o.GetNamespace(), Name: o.GetLabels()[markers.Cluster]}
}
