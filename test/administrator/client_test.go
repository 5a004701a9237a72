package administrator

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/yaml"
)

// Kinds have their short names, as in scripts.
const (
	kindVCP         = "vcp"
	kindMaintenance = "hm"
	kindVM          = "vm"
	kindVMI         = "vmi"
	kindDataVolume  = "dv"
	kindClaim       = "pvc"
	kindPod         = "pod"
	kindSecret      = "secret"
	kindPDB         = "pdb"
	kindNode        = "node"
	kindNamespace   = "ns"
	kindSnapshot    = "vmsnapshot"
	kindRestore     = "vmrestore"
	kindLease       = "lease"
)

var resources = map[string]schema.GroupVersionResource{
	kindVCP:         {Group: "kubevirt-redfish.io", Version: "v1alpha1", Resource: "virtualizedcontrolplanes"},
	kindMaintenance: {Group: "kubevirt-redfish.io", Version: "v1alpha1", Resource: "hostmaintenances"},
	kindVM:          {Group: "kubevirt.io", Version: "v1", Resource: "virtualmachines"},
	kindVMI:         {Group: "kubevirt.io", Version: "v1", Resource: "virtualmachineinstances"},
	kindDataVolume:  {Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "datavolumes"},
	kindClaim:       {Version: "v1", Resource: "persistentvolumeclaims"},
	kindPod:         {Version: "v1", Resource: "pods"},
	kindSecret:      {Version: "v1", Resource: "secrets"},
	kindPDB:         {Group: "policy", Version: "v1", Resource: "poddisruptionbudgets"},
	kindNode:        {Version: "v1", Resource: "nodes"},
	kindNamespace:   {Version: "v1", Resource: "namespaces"},
	kindSnapshot:    {Group: "snapshot.kubevirt.io", Version: "v1beta1", Resource: "virtualmachinesnapshots"},
	kindRestore:     {Group: "snapshot.kubevirt.io", Version: "v1beta1", Resource: "virtualmachinerestores"},
	kindLease:       {Group: "coordination.k8s.io", Version: "v1", Resource: "leases"},
}

// The product's documented names.
const (
	productNamespace         = "kubevirt-redfish"
	controllerAccount        = "kubevirt-redfish-controller"
	evictionsLease           = "kubevirt-redfish-evictions"
	clusterLabel             = "vcp-cluster"
	overrideAnnotation       = "kubevirt-redfish.io/override"
	planeOverridesAnnotation = "kubevirt-redfish.io/control-plane-overrides"
	guardAnnotation          = "kubevirt-redfish.io/guard"
	leftEtcdAnnotation       = "kubevirt-redfish.io/left-etcd"
	bootAnnotation           = "kubevirt-redfish.io/boot"
	etcdHealthRule           = "etcd-health"
	deletionStartedCause     = "PodDeletionStarted"
)

// drainTaints are those that count as a drain, with the effect NoSchedule. otherTaint does not.
var drainTaints = []string{
	"karpenter.sh/disrupted", "karpenter.sh/disruption", "ToBeDeletedByClusterAutoscaler", "medik8s.io/drain", "kubevirt.io/drain",
}

const otherTaint = "example.com/dedicated"

// noAttachAnnotation on a claim has the lab keep its pods from starting.
const noAttachAnnotation = "lab.kubevirt-redfish.io/no-attach"

// The administrator's own annotations, which only the observer reads.
const (
	// originAnnotation on a copied claim or a restored vcp is the UID of the first object that had its content.
	originAnnotation = "administrator.test/origin"
	// appliedAnnotation marks an object that the administrator created.
	appliedAnnotation = "administrator.test/applied"
	// changeAnnotation on a node marks the time of a change in a target cluster.
	changeAnnotation = "administrator.test/change"
	// etcdStoppedAnnotation marks a VMI whose etcd has stopped.
	etcdStoppedAnnotation = "administrator.test/etcd-stopped"
)

type manifest = unstructured.Unstructured

// ref names an object. plane is empty if the kind has no namespace.
type ref struct{ kind, plane, name string }

// memberRef names the object of a member, or of a control plane, that has the same name.
func memberRef(kind, name string) ref { return ref{kind, planeOf(name), name} }

// ctx outlives the test, for its clean-up.
func (a *administrator) ctx() context.Context { return context.WithoutCancel(a.Context()) }

func (a *administrator) api(kind, plane string) dynamic.ResourceInterface {
	return a.dynamic.Resource(resources[kind]).Namespace(a.namespaces[plane])
}

// get returns nil if the object does not exist.
func (a *administrator) get(r ref) *manifest {
	o, err := a.api(r.kind, r.plane).Get(a.ctx(), r.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	require.NoError(a, err)
	return o
}

func (a *administrator) list(kind, plane string) []manifest {
	list, err := a.api(kind, plane).List(a.ctx(), metav1.ListOptions{})
	require.NoError(a, err)
	return list.Items
}

// accepted reports whether a write succeeded. Any write may be refused, or meet an object that has just come or gone.
func (a *administrator) accepted(err error) bool {
	if err != nil && !apierrors.IsNotFound(err) && !apierrors.IsAlreadyExists(err) {
		a.logf("  refused: %v", err)
	}
	return err == nil
}

func (a *administrator) create(kind, plane string, o *manifest) bool {
	o = o.DeepCopy()
	annotate(o, appliedAnnotation, "true")
	_, err := a.api(kind, plane).Create(a.ctx(), o, metav1.CreateOptions{})
	return a.accepted(err)
}

// patch merges YAML into an object.
func (a *administrator) patch(r ref, format string, args ...any) bool {
	_, err := a.api(r.kind, r.plane).Patch(a.ctx(), r.name, types.MergePatchType, a.json(format, args...), metav1.PatchOptions{})
	return a.accepted(err)
}

// remove deletes an object, and tells the observer that the consequences are not the product's.
func (a *administrator) remove(r ref, options metav1.DeleteOptions) {
	o := a.get(r)
	if o == nil {
		return
	}
	options.Preconditions = metav1.NewUIDPreconditions(string(o.GetUID()))
	if a.accepted(a.api(r.kind, r.plane).Delete(a.ctx(), r.name, options)) {
		a.history.noteDeletion(o.GetUID())
		a.saved[r] = withoutState(o)
	}
}

// reapply creates a deleted object again from the copy that [administrator.remove] saved.
func (a *administrator) reapply(r ref) {
	if o := a.saved[r]; o != nil {
		a.create(r.kind, r.plane, o)
	}
}

func (a *administrator) json(format string, args ...any) []byte {
	text := strings.ReplaceAll(fmt.Sprintf(format, args...), "\t", " ")
	raw, err := yaml.YAMLToJSON([]byte(text))
	require.NoError(a, err, text)
	return raw
}

func (a *administrator) manifest(format string, args ...any) *manifest {
	o := &manifest{}
	require.NoError(a, o.UnmarshalJSON(a.json(format, args...)))
	return o
}

// withoutState returns what a backup keeps of an object: no status, UID, owners or finalizers.
func withoutState(o *manifest) *manifest {
	kept := o.DeepCopy()
	delete(kept.Object, "status")
	delete(kept.Object, "metadata")
	kept.SetName(o.GetName())
	kept.SetLabels(o.GetLabels())
	kept.SetAnnotations(o.GetAnnotations())
	return kept
}

func annotate(o *manifest, key, value string) {
	_ = unstructured.SetNestedField(o.Object, value, "metadata", "annotations", key) // fails only if metadata is no map
}

// field returns the value at a path with dots, or the zero value.
func field[T any](o map[string]any, path string) T {
	value, _, _ := unstructured.NestedFieldNoCopy(o, strings.Split(path, ".")...)
	typed, _ := value.(T)
	return typed
}

// items returns the objects in the list at a path. They share memory with o.
func items(o map[string]any, path string) (all []map[string]any) {
	for _, item := range field[[]any](o, path) {
		if m, ok := item.(map[string]any); ok {
			all = append(all, m)
		}
	}
	return all
}

// condition returns nil if the object has none of that type.
func condition(o *manifest, kind string) map[string]any {
	for _, c := range items(o.Object, "status.conditions") {
		if c["type"] == kind {
			return c
		}
	}
	return nil
}

// revision is a resourceVersion. The lab keeps all kinds in one etcd, so revisions order all writes.
type revision uint64

func revisionOf(o interface{ GetResourceVersion() string }) revision {
	n, _ := strconv.ParseUint(o.GetResourceVersion(), 10, 64) // the lab's are numbers
	return revision(n)
}
