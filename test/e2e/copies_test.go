package e2e

import (
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/retry"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// copier changes a VM as snapshots, clones, backups and GitOps tools do, on the simulator or the lab.
type copier struct {
	*flowClient
	objects dynamic.Interface
	// names counts the names that have been given to objects and images.
	names int
}

func newCopier(t *testing.T, b *testVM, cluster *rest.Config) *copier {
	t.Helper()
	objects, err := dynamic.NewForConfig(cluster)
	require.NoError(t, err)
	c := &copier{flowClient: newFlowClient(t, b, false), objects: objects}
	c.publish(string(guest.Live))
	return c
}

// simulatedCopier starts a simulator with the VM, and a server. That is the program in E2E_BINARY, if it is set,
// except with -short: a subprocess, or even reading the variable, would keep Go from reusing the package's result.
func simulatedCopier(t *testing.T, opts sim.Options, m vmSpec) *copier {
	t.Helper()
	b, cluster := newTestVM(t, opts, m)
	if !testing.Short() && os.Getenv(harness.BinaryVariable) != "" {
		b.Product = serveBinary(t, cluster)
		return newCopier(t, b, cluster.RESTConfig())
	}
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	})
	return newCopier(t, b, cluster.RESTConfig())
}

// serveBinary returns a product that can only send requests.
func serveBinary(t *testing.T, cluster *sim.Server) *Product {
	t.Helper()
	const settings = `
system_id_convention: enhanced
chassis: [{name: cp1, namespace: cp1}]
authentication: {users: [{username: ` + Admin + `, password: ` + Password + `, role: Administrator, chassis: ["*"]}]}
datavolume: {sources: {networks: [127.0.0.1/32]}}`
	server := harness.Product(t).Serve(t, nil, "--config", harness.File(t, string(settings)), "--kubeconfig", simcluster.Kubeconfig(t, cluster))
	return &Product{URL: server.URL, Log: server.Log, http: server.KeepAlive(t).HTTP}
}

// portableVM returns a UEFI VM with an installed system and a PXE server. Its disk is no PVC, so any copy of its spec
// can start.
func portableVM(changes ...func(*virtv1.VirtualMachine)) vmSpec {
	m := vmWithOS()
	m.annotations[guest.KeyContentOf+"default"] = string(guest.Live)
	m.mutate = func(vm *virtv1.VirtualMachine) {
		uefiVM().mutate(vm)
		vm.Spec.DataVolumeTemplates = nil
		vm.Spec.Template.Spec.Volumes = vmSpec{}.build(vm.Name).Spec.Template.Spec.Volumes
		for _, change := range changes {
			change(vm)
		}
	}
	return m
}

var (
	snapshots   = schema.GroupVersionResource{Group: "snapshot.kubevirt.io", Version: "v1beta1", Resource: "virtualmachinesnapshots"}
	restores    = snapshots.GroupVersion().WithResource("virtualmachinerestores")
	clones      = schema.GroupVersionResource{Group: "clone.kubevirt.io", Version: "v1beta1", Resource: "virtualmachineclones"}
	dataVolumes = schema.GroupVersionResource{Group: "cdi.kubevirt.io", Version: "v1beta1", Resource: "datavolumes"}
)

func (c *copier) newName(prefix string) string {
	c.names++
	return fmt.Sprint(prefix, "-", c.names)
}

func vmReference(name string) map[string]any {
	return map[string]any{"apiGroup": "kubevirt.io", "kind": "VirtualMachine", "name": name}
}

// run creates an object of KubeVirt's storage API, waits until its status field has the value, and returns its name.
func (c *copier) run(t *testing.T, resource schema.GroupVersionResource, kind string, spec map[string]any, done string) string {
	t.Helper()
	name, client := c.newName(strings.ToLower(kind)), c.objects.Resource(resource).Namespace(c.namespace)
	object := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	object.SetGroupVersionKind(resource.GroupVersion().WithKind("VirtualMachine" + kind))
	object.SetName(name)
	_, err := client.Create(t.Context(), object, metav1.CreateOptions{})
	require.NoError(t, err)
	field, value, _ := strings.Cut(done, "=")
	harness.Eventually(t, func() bool {
		found, err := client.Get(t.Context(), name, metav1.GetOptions{})
		require.NoError(t, err)
		status, _ := found.Object["status"].(map[string]any)
		return fmt.Sprint(status[field]) == value
	}, name+" has "+done)
	harness.Eventually(t, func() bool {
		status := c.vm(t).Status
		return status.SnapshotInProgress == nil && status.RestoreInProgress == nil
	}, name+" has released the VM")
	return name
}

func (c *copier) snapshot(t *testing.T) (name string) {
	t.Helper()
	return c.run(t, snapshots, "Snapshot", map[string]any{"source": vmReference(c.name)}, "readyToUse=true")
}

// restore powers the VM off and restores it in place.
func (c *copier) restore(t *testing.T, snapshot string) {
	t.Helper()
	c.powerOff(t)
	c.run(t, restores, "Restore", map[string]any{"target": vmReference(c.name), "virtualMachineSnapshotName": snapshot}, "complete=true")
	c.waitSeen(t)
}

// clone continues with a clone of the VM.
func (c *copier) clone(t *testing.T, annotations bool) {
	t.Helper()
	target := c.newName("copy")
	spec := map[string]any{"source": vmReference(c.name), "target": vmReference(target)}
	if !annotations {
		spec["annotationFilters"] = []any{"*", "!" + markers.Prefix + "*"}
	}
	c.run(t, clones, "Clone", spec, "phase=Succeeded")
	c.name = target
	c.waitSeen(t)
}

// export returns the VM as a manifest, without what the cluster assigns.
func (c *copier) export(t *testing.T, annotations bool) *virtv1.VirtualMachine {
	t.Helper()
	vm := c.vm(t)
	manifest := &virtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Name: vm.Name, Annotations: vm.Annotations}, Spec: vm.Spec}
	maps.DeleteFunc(manifest.Annotations, func(key, _ string) bool { return !annotations || !strings.HasPrefix(key, markers.Prefix) })
	return manifest
}

// create continues with a new VM.
func (c *copier) create(t *testing.T, name string, manifest *virtv1.VirtualMachine) {
	t.Helper()
	vm := manifest.DeepCopy()
	vm.Name, c.name = name, name
	_, err := c.virt.KubevirtV1().VirtualMachines(c.namespace).Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	c.waitSeen(t)
}

// delete deletes the VM, and waits until what it alone owned is gone too.
func (c *copier) delete(t *testing.T) {
	t.Helper()
	c.powerOff(t)
	vms, uid := c.virt.KubevirtV1().VirtualMachines(c.namespace), c.vm(t).UID
	require.NoError(t, vms.Delete(t.Context(), c.name, metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool {
		_, err := vms.Get(t.Context(), c.name, metav1.GetOptions{})
		return apierrors.IsNotFound(err) && !slices.ContainsFunc(c.dataVolumes(t), func(v unstructured.Unstructured) bool { return isOwnedBy(&v, uid) })
	}, "the VM and its volumes are deleted")
}

func isOwnedBy(object metav1.Object, uid types.UID) bool {
	return slices.ContainsFunc(object.GetOwnerReferences(), func(o metav1.OwnerReference) bool { return o.UID == uid })
}

// restoreFromBackup deletes the VM and creates it again as Velero does: after the DataVolume that it names, and both
// without owners. It returns the name of that DataVolume, or "".
func (c *copier) restoreFromBackup(t *testing.T) (volume string) {
	t.Helper()
	manifest, client := c.export(t, true), c.objects.Resource(dataVolumes).Namespace(c.namespace)
	saved, err := client.Get(t.Context(), cdVolume(&manifest.Spec.Template.Spec), metav1.GetOptions{})
	owned := err == nil && isOwnedBy(saved, c.vm(t).UID)
	c.delete(t)
	if owned {
		volume = saved.GetName()
		restored := &unstructured.Unstructured{Object: map[string]any{"spec": saved.Object["spec"]}}
		restored.SetGroupVersionKind(saved.GroupVersionKind())
		restored.SetName(volume)
		restored.SetLabels(saved.GetLabels())
		restored.SetAnnotations(saved.GetAnnotations())
		harness.Eventually(t, func() bool {
			_, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).Get(t.Context(), volume, metav1.GetOptions{})
			return apierrors.IsNotFound(err)
		}, "the old PVC is deleted")
		_, err = client.Create(t.Context(), restored, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	c.create(t, c.name, manifest)
	return volume
}

// update changes the VM as another writer does.
func (c *copier) update(t *testing.T, change func(*virtv1.VirtualMachine)) {
	t.Helper()
	backoff := retry.DefaultRetry
	backoff.Steps = 100
	require.NoError(t, retry.RetryOnConflict(backoff, func() error {
		vm := c.vm(t)
		change(vm)
		_, err := c.virt.KubevirtV1().VirtualMachines(c.namespace).Update(t.Context(), vm, metav1.UpdateOptions{})
		return err
	}))
}

// startWithoutServer starts a halted VM as virtctl does.
func (c *copier) startWithoutServer(t *testing.T) {
	t.Helper()
	c.update(t, func(vm *virtv1.VirtualMachine) { vm.Spec.RunStrategy = new(virtv1.RunStrategyAlways) })
}

// waitSeen waits until the server has cached the VM's present spec, or a later one.
func (c *copier) waitSeen(t *testing.T) {
	t.Helper()
	want := c.newName("seen")
	c.update(t, func(vm *virtv1.VirtualMachine) { vm.Spec.Template.Spec.Domain.Chassis = &virtv1.Chassis{Asset: want} })
	harness.Eventually(t, func() bool {
		return c.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+c.id(), nil).Body["AssetTag"] == want
	}, "the server has seen "+c.name)
}

func (c *copier) dataVolumes(t *testing.T) []unstructured.Unstructured {
	t.Helper()
	list, err := c.objects.Resource(dataVolumes).Namespace(c.namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	return list.Items
}

// cdVolume returns the PVC in the virtual CD drive, or "".
func cdVolume(spec *virtv1.VirtualMachineInstanceSpec) string {
	for i := range spec.Volumes {
		switch v := &spec.Volumes[i]; {
		case v.Name != markers.CdDisk:
		case v.DataVolume != nil:
			return v.DataVolume.Name
		case v.PersistentVolumeClaim != nil:
			return v.PersistentVolumeClaim.ClaimName
		}
	}
	return ""
}
