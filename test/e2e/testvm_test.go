package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// waitingInstaller writes the disk and waits. The test makes it reboot or power off, so no result depends on a timer.
const waitingInstaller = "installer after=0s then=stay"

// withInstaller adds a blank root disk and a CD with a [waitingInstaller].
func withInstaller(vm *virtv1.VirtualMachine) {
	root, spec := vm.Name+"-root", &vm.Spec.Template.Spec
	vm.Spec.DataVolumeTemplates = []virtv1.DataVolumeTemplateSpec{{
		ObjectMeta: metav1.ObjectMeta{Name: root},
		Spec: cdiv1.DataVolumeSpec{
			Source: &cdiv1.DataVolumeSource{Blank: &cdiv1.DataVolumeBlankImage{}},
			Storage: &cdiv1.StorageSpec{
				AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
				Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
			},
		},
	}}
	spec.Domain.Devices.Disks = append(spec.Domain.Devices.Disks, virtv1.Disk{
		Name: "iso", DiskDevice: virtv1.DiskDevice{CDRom: &virtv1.CDRomTarget{Bus: virtv1.DiskBusSATA}},
	})
	spec.Volumes = []virtv1.Volume{
		{Name: "root", VolumeSource: virtv1.VolumeSource{DataVolume: &virtv1.DataVolumeSource{Name: root}}},
		{Name: "iso", VolumeSource: virtv1.VolumeSource{ContainerDisk: &virtv1.ContainerDiskSource{Image: "lab.invalid/installer:1"}}},
	}
	annotations := map[string]string{guest.KeyContentOf + "iso": waitingInstaller}
	maps.Copy(annotations, vm.Spec.Template.ObjectMeta.Annotations)
	vm.Spec.Template.ObjectMeta.Annotations = annotations
}

// testVM is a VM and the server that manages it, on the simulator or the lab.
type testVM struct {
	*Product
	namespace, name string
	virt            kubevirtclient.Interface
	kube            kubernetes.Interface
	original        virtv1.VirtualMachineInstanceTemplateSpec
}

func (b *testVM) id() string { return b.namespace + "." + b.name }

func (b *testVM) system(t testing.TB) map[string]any {
	t.Helper()
	return b.Get(t, Admin, "/redfish/v1/Systems/"+b.id())
}

// overrideState returns Enabled, Target and Mode, such as "Once Cd UEFI".
func (b *testVM) overrideState(t testing.TB) string {
	t.Helper()
	boot := b.system(t)["Boot"].(map[string]any)
	return fmt.Sprint(boot["BootSourceOverrideEnabled"], " ", boot["BootSourceOverrideTarget"], " ", boot["BootSourceOverrideMode"])
}

// conditions returns Status.Conditions as JSON. It leaves out the warning about EFI boot entries, which every UEFI VM of
// these tests gets with an installer.
func (b *testVM) conditions(t testing.TB) string {
	t.Helper()
	all, _ := b.system(t)["Status"].(map[string]any)["Conditions"].([]any)
	var kept []any
	for _, condition := range all {
		if !strings.Contains(condition.(map[string]any)["Message"].(string), "EFI boot entries") {
			kept = append(kept, condition)
		}
	}
	text, err := json.Marshal(kept)
	require.NoError(t, err)
	return string(text)
}

// patchBoot takes alternating names and values. Names omit the prefix BootSourceOverride.
func (b *testVM) patchBoot(t testing.TB, parts ...string) Response {
	t.Helper()
	boot := map[string]any{}
	for i := 0; i < len(parts); i += 2 {
		boot["BootSourceOverride"+parts[i]] = parts[i+1]
	}
	return b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+b.id(), map[string]any{"Boot": boot})
}

// setOverride requires that the override is accepted and reads back.
func (b *testVM) setOverride(t testing.TB, enabled, target string) {
	t.Helper()
	a := b.patchBoot(t, "Enabled", enabled, "Target", target)
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	require.Contains(t, b.overrideState(t), enabled+" "+target)
}

func (b *testVM) reset(t testing.TB, resetType string) {
	t.Helper()
	a := b.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+b.id()+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
}

func (b *testVM) vm(t testing.TB) *virtv1.VirtualMachine {
	t.Helper()
	return readVM(t, b.virt, b.namespace, b.name)
}

// bootOrders returns the template's boot orders, such as "root:1 iso:0 default:0", followed by any reboot policy.
func (b *testVM) bootOrders(t testing.TB) string {
	t.Helper()
	var parts []string
	add := func(name string, order *uint) {
		if order == nil {
			order = new(uint)
		}
		parts = append(parts, fmt.Sprintf("%s:%d", name, *order))
	}
	domain := &b.vm(t).Spec.Template.Spec.Domain
	for i := range domain.Devices.Disks {
		add(domain.Devices.Disks[i].Name, domain.Devices.Disks[i].BootOrder)
	}
	for i := range domain.Devices.Interfaces {
		add(domain.Devices.Interfaces[i].Name, domain.Devices.Interfaces[i].BootOrder)
	}
	if domain.RebootPolicy != nil {
		parts = append(parts, string(*domain.RebootPolicy))
	}
	return strings.Join(parts, " ")
}

var bootLine = regexp.MustCompile(`vmi=(\S+) boot=\d+ from=(\S+)`)

// bootHistory returns the booted devices, each prefixed with "new:" for a new VMI or "same:" for a reboot.
func (b *testVM) bootHistory(t testing.TB) string {
	t.Helper()
	log, err := b.kube.CoreV1().ConfigMaps(b.namespace).Get(t.Context(), guest.Log(b.name), metav1.GetOptions{})
	if err != nil {
		return ""
	}
	var parts []string
	var last string
	for _, m := range bootLine.FindAllStringSubmatch(log.Data[guest.LogField], -1) {
		prefix := "new:"
		if m[1] == last {
			prefix = "same:"
		}
		parts, last = append(parts, prefix+m[2]), m[1]
	}
	return strings.Join(parts, " ")
}

func (b *testVM) waitBootHistory(t *testing.T, want string) {
	t.Helper()
	harness.Eventually(t, func() bool { return len(b.bootHistory(t)) >= len(want) }, want+" after "+b.bootHistory(t))
	require.Equal(t, want, b.bootHistory(t))
}

// waitTemplateRestored waits for the override to be cleared and requires the original template.
func (b *testVM) waitTemplateRestored(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return b.vm(t).Annotations[markers.Boot] == "" }, "the override is cleared: "+b.bootOrders(t))
	require.Equal(t, b.original, *b.vm(t).Spec.Template)
}

// serveTestVM starts a simulator with the VM, and a server that restart replaces.
func serveTestVM(t *testing.T, opts sim.Options, m vmSpec) (b *testVM, restart func()) {
	t.Helper()
	b, cluster := newTestVM(t, opts, m)
	restart = func() {
		if b.Product != nil {
			b.Stop()
		}
		b.Product = Start(t, Config{
			Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
			Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		})
		b.waitCapabilities(t)
	}
	restart()
	return b, restart
}

// waitCapabilities waits for the server's startup API requests to finish.
func (p *Product) waitCapabilities(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return strings.Contains(p.Log.String(), "detected KubeVirt capabilities") }, "KubeVirt capabilities are detected")
	p.Quiet(t)
}

// newTestVM starts a simulator with the VM, but no server.
func newTestVM(t *testing.T, opts sim.Options, m vmSpec) (*testVM, *sim.Server) {
	t.Helper()
	if change := m.mutate; change != nil {
		m.mutate = func(vm *virtv1.VirtualMachine) { withInstaller(vm); change(vm) }
	} else {
		m.mutate = withInstaller
	}
	vm := m.build("node")
	vm.Namespace = "cp1"
	fleet, err := sim.FleetOf(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1"}}, withTypeMeta(vm))
	require.NoError(t, err)
	opts.Fleet, opts.Delays = fleet, &sim.Delays{}
	cluster := simcluster.Start(t, opts)
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	b := &testVM{namespace: "cp1", name: "node", virt: simcluster.Virt(t, cluster), kube: kube}
	b.original = *b.vm(t).Spec.Template
	return b, cluster
}

func withTypeMeta(vm *virtv1.VirtualMachine) runtime.Object {
	vm.SetGroupVersionKind(virtv1.VirtualMachineGroupVersionKind)
	return vm
}

var bothGates = map[string]map[string]bool{
	"gates on": nil, "gates off": {"RebootPolicy": false, "DeclarativeHotplugVolumes": false},
}

// revertTemplate restores the original domain, as a GitOps tool would.
func (b *testVM) revertTemplate(t *testing.T) {
	t.Helper()
	_, err := b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(t.Context(), b.name, types.JSONPatchType, b.revertPatch(t), metav1.PatchOptions{})
	require.NoError(t, err)
}

func (b *testVM) revertPatch(t *testing.T) []byte {
	t.Helper()
	text, err := json.Marshal(b.original.Spec.Domain)
	require.NoError(t, err)
	return fmt.Appendf(nil, `[{"op":"replace","path":"/spec/template/spec/domain","value":%s}]`, text)
}

func (b *testVM) waitRestartRequired(t *testing.T, want bool) {
	t.Helper()
	harness.Eventually(t, func() bool {
		return b.system(t)["Oem"].(map[string]any)["KubeVirt"].(map[string]any)["RestartRequired"] == want
	}, fmt.Sprintf("RestartRequired becomes %v", want))
}

// insertImage inserts an image into the virtual CD and waits for the import.
func (b *testVM) insertImage(t *testing.T, content string) {
	t.Helper()
	s := harness.Serve(t, guestImage(content))
	a := b.insert(t, b.id(), s.URL+"/a.iso")
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	b.waitCd(t, b.id(), "Enabled")
}
