// Package fleet builds many control planes in one namespace, and serves them from memory. It is for the tests and benchmarks
// of how a cost grows with their number.
package fleet

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	// Namespace holds all control planes.
	Namespace = "fleet"
	// Nodes is how many nodes they share. Their names are those of [fixture.Node].
	Nodes = 30
)

// Name returns the name of the nth control plane.
func Name(n int) string { return fmt.Sprint("cp", n) }

// Shape changes the nth of a fleet's healthy control planes.
type Shape func(n int, o *quorum.Objects)

// Healthy changes nothing.
func Healthy(int, *quorum.Objects) {}

// Shapes holds the ways in which the control planes of a fleet may differ from the ordinary ones.
var Shapes = map[string]Shape{
	"healthy": Healthy,
	"stopped": func(_ int, o *quorum.Objects) {
		o.VMIs, o.Launchers = nil, nil
		for i := range o.VMs {
			o.VMs[i].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
		}
	},
	"one member down": func(_ int, o *quorum.Objects) { o.Launchers[2].Status.Conditions = nil },
	"without VMs":     func(_ int, o *quorum.Objects) { o.VMs, o.VMIs, o.Launchers = nil, nil, nil },
	"unmanaged and labelled while running": func(_ int, o *quorum.Objects) {
		o.Plane, o.PDBs[0].OwnerReferences = nil, nil
		for i := range o.VMs {
			o.VMs[i].OwnerReferences, o.VMs[i].Status.Created = nil, true
			metav1.SetMetaDataAnnotation(&o.VMs[i].ObjectMeta, markers.Guard, "true")
			delete(o.VMIs[i].Labels, markers.Cluster)
			delete(o.Launchers[i].Labels, markers.Cluster)
		}
	},
	"PDBs with expressions on other labels": func(_ int, o *quorum.Objects) {
		for i := range o.Launchers {
			o.Launchers[i].Labels["app"], o.Launchers[i].Labels["site"] = "etcd", o.Name
		}
		o.PDBs[0].Spec.Selector = &metav1.LabelSelector{MatchExpressions: []metav1.LabelSelectorRequirement{
			{Key: "app", Operator: metav1.LabelSelectorOpIn, Values: []string{"etcd", "api"}},
			{Key: "site", Operator: metav1.LabelSelectorOpIn, Values: []string{o.Name, o.Name + "-old"}},
			{Key: "canary", Operator: metav1.LabelSelectorOpDoesNotExist},
		}}
	},
	"one PDB selects everything": func(n int, o *quorum.Objects) {
		if n == 0 {
			o.PDBs[0].Spec.Selector = &metav1.LabelSelector{}
		}
	},
}

var encodedFixture = sync.OnceValue(func() string {
	o := fixture.ControlPlane(Namespace)
	o.Nodes = nil
	encoded, err := json.Marshal(o)
	utilruntime.Must(err)
	return string(encoded)
})

// ControlPlane is [fixture.ControlPlane] with a name and addresses of its own, on three of the fleet's nodes. Its field Nodes is nil.
func ControlPlane(n int) *quorum.Objects {
	renamed := strings.NewReplacer(
		`"prod`, `"`+Name(n), "-prod-", "-"+Name(n)+"-", `"uid":"`+Namespace+`"`, `"uid":"`+Name(n)+`"`,
		"host-0", fixture.Node(3*n%Nodes).Name, "host-1", fixture.Node((3*n+1)%Nodes).Name, "host-2", fixture.Node((3*n+2)%Nodes).Name,
	).Replace(encodedFixture())
	o := &quorum.Objects{}
	utilruntime.Must(json.Unmarshal([]byte(renamed), o))
	for i := range o.VMs {
		vm := &o.VMs[i]
		own, err := vmpolicy.Machine(o.Plane, i, vmpolicy.Capabilities{EmptyTray: true}) // its identity follows from its name
		utilruntime.Must(err)
		vm.Annotations, vm.Spec, o.VMIs[i].Spec = own.Annotations, own.Spec, *own.Spec.Template.Spec.DeepCopy()
		o.VMIs[i].OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}
		o.Claims[vmpolicy.RootClaim(vm)].Labels = map[string]string{markers.Cluster: o.Name, markers.Member: vm.Name}
	}
	return o
}

// Objects returns so many control planes and their cluster, whose nodes have room for 1,000.
func Objects(planes int, shape Shape) []client.Object {
	all := []client.Object{
		&corev1.Namespace{Name: Namespace},
		&kubevirtv1.KubeVirt{Namespace: "kubevirt", Name: "kubevirt", Status: kubevirtv1.KubeVirtStatus{ObservedKubeVirtVersion: "v1.9.0"}},
		&storagev1.StorageClass{Name: "shared", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}},
	}
	for n := range Nodes {
		node := fixture.Node(n)
		node.Status.Allocatable[corev1.ResourceCPU] = resource.MustParse("1k")
		node.Status.Allocatable[corev1.ResourceMemory] = resource.MustParse("4Ti")
		all = append(all, node)
	}
	for n := range planes {
		o := ControlPlane(n)
		shape(n, o)
		if o.Plane != nil {
			all = append(all, o.Plane)
		}
		all = appendEach(appendEach(appendEach(appendEach(all, o.PDBs), o.VMs), o.VMIs), o.Launchers)
		for _, claim := range o.Claims {
			all = append(all, claim)
		}
	}
	return all
}

func appendEach[T any](all []client.Object, items []T) []client.Object {
	for i := range items {
		all = append(all, any(&items[i]).(client.Object))
	}
	return all
}
