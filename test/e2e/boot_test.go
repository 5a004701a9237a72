package e2e

import (
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// withInstaller gives a machine a blank root disk and a CD of its own with an installer that reboots when it is done.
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
	annotations := map[string]string{guest.KeyContentOf + "iso": "installer then=reboot"}
	maps.Copy(annotations, vm.Spec.Template.ObjectMeta.Annotations)
	vm.Spec.Template.ObjectMeta.Annotations = annotations
}

// booted is a machine with a product in front of it, on the simulator or on the lab.
type booted struct {
	*Product
	namespace, name string
	virt            kubevirtclient.Interface
	kube            kubernetes.Interface
	user            virtv1.VirtualMachineInstanceTemplateSpec
}

func (b *booted) id() string { return b.namespace + "." + b.name }

func (b *booted) system(t testing.TB) map[string]any {
	t.Helper()
	return b.Get(t, Admin, "/redfish/v1/Systems/"+b.id())
}

// boot is what the machine shows of its override.
func (b *booted) boot(t testing.TB) string {
	t.Helper()
	boot := b.system(t)["Boot"].(map[string]any)
	return fmt.Sprint(boot["BootSourceOverrideEnabled"], " ", boot["BootSourceOverrideTarget"], " ", boot["BootSourceOverrideMode"])
}

// conditions are the texts of Status.Conditions.
func (b *booted) conditions(t testing.TB) string {
	t.Helper()
	text, err := json.Marshal(b.system(t)["Status"].(map[string]any)["Conditions"])
	require.NoError(t, err)
	return string(text)
}

// override PATCHes Boot; names and values alternate, without the prefix BootSourceOverride.
func (b *booted) override(t testing.TB, words ...string) Answer {
	t.Helper()
	boot := map[string]any{}
	for i := 0; i < len(words); i += 2 {
		boot["BootSourceOverride"+words[i]] = words[i+1]
	}
	return b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+b.id(), map[string]any{"Boot": boot})
}

// arm is an override that is accepted, and what was accepted is shown.
func (b *booted) arm(t testing.TB, enabled, target string) {
	t.Helper()
	a := b.override(t, "Enabled", enabled, "Target", target)
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	require.Contains(t, b.boot(t), enabled+" "+target)
}

func (b *booted) reset(t testing.TB, how string) {
	t.Helper()
	a := b.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+b.id()+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": how})
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
}

func (b *booted) vm(t testing.TB) *virtv1.VirtualMachine {
	t.Helper()
	return vmOf(t, b.virt, b.namespace, b.name)
}

// orders are the boot orders of the template, as "root:1 iso:0 default:0", with the reboot policy if there is one.
func (b *booted) orders(t testing.TB) string {
	t.Helper()
	var words []string
	add := func(name string, order *uint) {
		if order == nil {
			order = new(uint)
		}
		words = append(words, fmt.Sprintf("%s:%d", name, *order))
	}
	domain := &b.vm(t).Spec.Template.Spec.Domain
	for i := range domain.Devices.Disks {
		add(domain.Devices.Disks[i].Name, domain.Devices.Disks[i].BootOrder)
	}
	for i := range domain.Devices.Interfaces {
		add(domain.Devices.Interfaces[i].Name, domain.Devices.Interfaces[i].BootOrder)
	}
	if domain.RebootPolicy != nil {
		words = append(words, string(*domain.RebootPolicy))
	}
	return strings.Join(words, " ")
}

var bootLine = regexp.MustCompile(`vmi=(\S+) boot=\d+ from=(\S+)`)

// boots are the devices that the machine's guests came from, each with whether it was a new instance.
func (b *booted) boots(t testing.TB) string {
	t.Helper()
	log, err := b.kube.CoreV1().ConfigMaps(b.namespace).Get(t.Context(), guest.Log(b.name), metav1.GetOptions{})
	if err != nil {
		return ""
	}
	var words []string
	var last string
	for _, m := range bootLine.FindAllStringSubmatch(log.Data[guest.LogField], -1) {
		word := "new:"
		if m[1] == last {
			word = "same:"
		}
		words, last = append(words, word+m[2]), m[1]
	}
	return strings.Join(words, " ")
}

// booting waits until the guests have come from these devices, and no others.
func (b *booted) booting(t *testing.T, want string) {
	t.Helper()
	eventually(t, want+" after "+b.boots(t), func() bool { return len(b.boots(t)) >= len(want) })
	require.Equal(t, want, b.boots(t))
}

// itsOwn waits until the definition is the user's again, to the letter.
func (b *booted) itsOwn(t *testing.T) {
	t.Helper()
	eventually(t, "the override is taken back: "+b.orders(t), func() bool { return b.vm(t).Annotations[markers.Boot] == "" })
	require.Equal(t, b.user, *b.vm(t).Spec.Template)
}

// installed is a machine of this kind on a simulated cluster, with a function that restarts the product.
func installed(t *testing.T, opts sim.Options, m machine) (b *booted, again func()) {
	t.Helper()
	b, cluster := installable(t, opts, m)
	again = func() {
		if b.Product != nil {
			b.Stop()
		}
		b.Product = Start(t, Config{
			Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
			Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		})
		b.learned(t)
	}
	again()
	return b, again
}

// learned waits until the product has made the calls that its start takes.
func (b *booted) learned(t *testing.T) {
	t.Helper()
	eventually(t, "the product knows what KubeVirt can do", func() bool { return strings.Contains(b.Log.String(), "what KubeVirt can do") })
	b.Quiet(t)
}

// installable is the machine without a product.
func installable(t *testing.T, opts sim.Options, m machine) (*booted, *sim.Server) {
	t.Helper()
	if change := m.change; change != nil {
		m.change = func(vm *virtv1.VirtualMachine) { withInstaller(vm); change(vm) }
	} else {
		m.change = withInstaller
	}
	vm := m.object("node")
	vm.Namespace = "cp1"
	fleet, err := sim.FleetOf(&corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1"}}, runtimeOf(vm))
	require.NoError(t, err)
	opts.Fleet, opts.Delays = fleet, &sim.Delays{}
	cluster, err := sim.Start(t.Context(), opts)
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	kube, err := kubernetes.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	b := &booted{namespace: "cp1", name: "node", virt: virtOf(t, cluster), kube: kube}
	b.user = *b.vm(t).Spec.Template
	return b, cluster
}

func runtimeOf(vm *virtv1.VirtualMachine) runtime.Object {
	vm.SetGroupVersionKind(virtv1.VirtualMachineGroupVersionKind)
	return vm
}

var bothGates = map[string]map[string]bool{
	"gates on": nil, "gates off": {"RebootPolicy": false, "DeclarativeHotplugVolumes": false},
}

// BOOT-02: an installer that reboots by itself finds the disk then, also when KubeVirt cannot end it with the reboot.
func TestOnceBootsTheInstallerOnceAndThenTheDisk(t *testing.T) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			b, _ := installed(t, sim.Options{Gates: gates}, machine{})
			installsOnce(t, b, gates == nil)
		})
	}
}

// An override whose one boot has come and gone while no product lived is not armed any more.
func TestABootThatNobodySawSpendsTheOverride(t *testing.T) {
	t.Parallel()
	b, again := installed(t, sim.Options{}, machine{knobs: map[string]string{guest.KeyContentOf + "iso": "installer after=1s then=poweroff"}})
	b.arm(t, "Once", "Cd")
	b.Stop()
	_, err := b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(t.Context(), b.name, types.MergePatchType, []byte(`{"spec":{"runStrategy":"RerunOnFailure"}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	eventually(t, "the installer has ended", func() bool { return b.boots(t) == "new:iso" && !b.vm(t).Status.Created })
	again()
	require.Contains(t, b.boot(t), "Disabled None")
	b.itsOwn(t)
	b.reset(t, "On")
	b.booting(t, "new:iso new:root")
}

// An override is one call to the cluster, and none when it is there already.
func TestOverrideIsOneCall(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{})
	for _, want := range []int64{1, 0} {
		before := b.Calls.Load()
		b.arm(t, "Once", "Cd")
		require.Equal(t, want, b.Calls.Load()-before)
	}
}

// installsOnce is the flow of an installer: override, on, reboot by itself, disk.
func installsOnce(t *testing.T, b *booted, terminates bool) {
	t.Helper()
	b.arm(t, "Once", "Cd")
	b.reset(t, "On")
	if terminates {
		b.booting(t, "new:iso new:root")
	} else {
		b.booting(t, "new:iso same:root")
	}
	eventually(t, "the override is spent: "+b.boot(t), func() bool { return strings.HasPrefix(b.boot(t), "Disabled None") })
	b.itsOwn(t)
	require.Equal(t, "null", b.conditions(t))
	b.up(t) // between two instances there is none to restart
	b.reset(t, "ForceRestart")
	want := "new:iso new:root new:root"
	if !terminates {
		want = "new:iso same:root new:root"
	}
	b.booting(t, want)
}

// An installed disk cannot be told from one that is to be installed anew: the CD comes first, and it is said that
// only a power cycle ends it.
func TestWithoutRebootPolicyAReinstallationIsEndedByAPowerCycle(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{Gates: bothGates["gates off"]}, machine{knobs: map[string]string{guest.KeyContentOf + "iso": "live"}})
	b.arm(t, "Once", "Hdd")
	b.reset(t, "On")
	eventually(t, "the machine has run", func() bool { return strings.HasPrefix(b.boot(t), "Disabled None") })
	b.arm(t, "Once", "Cd")
	require.Contains(t, b.conditions(t), "holds for the next start")
	b.reset(t, "ForceRestart")
	eventually(t, "the guest came from the CD: "+b.boots(t), func() bool { return strings.HasSuffix(b.boots(t), "new:iso") })
	b.itsOwn(t)
	eventually(t, "it is said", func() bool { return strings.Contains(b.conditions(t), "boots from Cd again") })
	require.Equal(t, "OK", b.system(t)["Status"].(map[string]any)["Health"])
}

// BOOT-03 and BOOT-06: what is set is read, what is left out stays, what cannot be is refused.
func TestOverridesReadBackAsTheyWereSet(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{})
	for _, enabled := range []string{"Once", "Continuous", "Disabled"} {
		for _, target := range []string{"Pxe", "Hdd", "Cd"} {
			b.arm(t, enabled, target)
		}
	}
	b.arm(t, "Continuous", "Pxe")
	require.Equal(t, "Continuous Pxe Legacy", b.boot(t))
	b.override(t, "Mode", "UEFI")
	require.Equal(t, "Continuous Pxe UEFI", b.boot(t), "it reads back at once")
	b.override(t, "Target", "Cd")
	require.Equal(t, "Continuous Cd UEFI", b.boot(t))
	b.override(t, "Enabled", "Once")
	require.Equal(t, "Once Cd UEFI", b.boot(t))
	b.override(t, "Mode", "UEFI")
	require.Equal(t, "Once Cd UEFI", b.boot(t))
	before := b.vm(t)
	for _, words := range [][]string{{"Target", "Floppy"}, {"Target", "cd"}, {"Enabled", "Twice"}, {"Mode", "Uefi"}} {
		require.Equal(t, http.StatusBadRequest, b.override(t, words...).Status, words)
	}
	after := b.vm(t)
	require.Equal(t, before.Spec, after.Spec)
	require.Equal(t, before.Annotations, after.Annotations)
	b.arm(t, "Disabled", "None")
	require.Empty(t, b.vm(t).Annotations[markers.Boot])
}

// BOOT-07: a machine that never had an override shows all of it, whatever its firmware and state.
func TestBootIsAlwaysThereInFull(t *testing.T) {
	t.Parallel()
	uefi := func(vm *virtv1.VirtualMachine) {
		vm.Spec.Template.Spec.Domain.Firmware = &virtv1.Firmware{Bootloader: &virtv1.Bootloader{EFI: &virtv1.EFI{SecureBoot: new(bool)}}}
	}
	for mode, change := range map[string]func(*virtv1.VirtualMachine){"UEFI": uefi, "Legacy": nil} {
		b, _ := installed(t, sim.Options{}, machine{change: change})
		for _, state := range []string{"Off", "On"} {
			if state == "On" {
				b.reset(t, "On")
				b.WaitPower(t, Admin, b.id(), "On")
			}
			boot := b.system(t)["Boot"].(map[string]any)
			require.Equal(t, "Disabled None "+mode, b.boot(t))
			require.ElementsMatch(t, []any{"None", "Pxe", "Cd", "Hdd", "UefiBootNext"}, boot["BootSourceOverrideTarget@Redfish.AllowableValues"])
			require.Contains(t, boot["BootSourceOverrideMode@Redfish.AllowableValues"], mode)
		}
	}
}

// BOOT-09: a target that the machine does not have is refused, and nothing is changed.
func TestTargetsThatTheMachineDoesNotHaveAreRefused(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{change: func(vm *virtv1.VirtualMachine) {
		spec := &vm.Spec.Template.Spec
		spec.Domain.Devices.Interfaces, spec.Networks = nil, nil
		off := false
		spec.Domain.Devices.AutoattachPodInterface = &off
		spec.Domain.Devices.Disks = spec.Domain.Devices.Disks[1:]
		spec.Volumes = spec.Volumes[1:]
		vm.Spec.DataVolumeTemplates = nil
	}})
	before := b.vm(t).ResourceVersion
	for _, target := range []string{"Pxe", "Hdd"} {
		a := b.override(t, "Target", target, "Enabled", "Once")
		require.Equal(t, http.StatusBadRequest, a.Status, a.Text)
	}
	require.Equal(t, before, b.vm(t).ResourceVersion)
	require.Equal(t, "Disabled None Legacy", b.boot(t))
}

// BOOT-10: a continuous override holds until it is disabled.
func TestContinuousHoldsUntilItIsDisabled(t *testing.T) {
	t.Parallel()
	live := map[string]string{guest.KeyContentOf + "iso": "live"}
	b, again := installed(t, sim.Options{}, machine{knobs: live})
	b.arm(t, "Continuous", "Cd")
	want := ""
	for _, how := range []string{"On", "ForceRestart", "GracefulRestart", "ForceOff", "On"} {
		b.reset(t, how)
		if how == "ForceOff" {
			b.WaitPower(t, Admin, b.id(), "Off")
			again()
			continue
		}
		want = strings.TrimSpace(want + " new:iso")
		b.booting(t, want)
		b.WaitPower(t, Admin, b.id(), "On")
		require.Contains(t, b.boot(t), "Continuous Cd")
		require.Equal(t, "root:2 iso:1 default:0 Terminate", b.orders(t))
	}
	b.arm(t, "Disabled", "None")
	b.itsOwn(t)
}

// BOOT-12 and KV-02: an override on a running machine waits for its next start, also over a restart of the service,
// and is given back whatever happens then.
func TestOverrideOfARunningMachineWaitsForItsNextStart(t *testing.T) {
	t.Parallel()
	b, again := installed(t, sim.Options{}, machine{knobs: map[string]string{guest.KeyContentOf + "iso": "live"}, strategy: virtv1.RunStrategyAlways})
	b.WaitPower(t, Admin, b.id(), "On")
	instance := vmiUID(t, b.virt, b.namespace, b.name)
	b.arm(t, "Once", "Cd")
	b.wantsRestart(t, true)
	again()
	require.Contains(t, b.boot(t), "Once Cd")
	require.Equal(t, instance, vmiUID(t, b.virt, b.namespace, b.name))
	require.Equal(t, "OK", b.system(t)["Status"].(map[string]any)["Health"])
	require.Equal(t, "root:2 iso:1 default:0 Terminate", b.orders(t))
	b.reset(t, "ForceRestart")
	b.reset(t, "ForceRestart")
	eventually(t, "it was spent", func() bool { return strings.HasPrefix(b.boot(t), "Disabled None") })
	b.itsOwn(t)
}

// A machine whose user has changed what only a restart applies is healthy, is not restarted for it, and does what it is
// asked (KV-02).
func TestRestartRequiredIsNoFault(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{strategy: virtv1.RunStrategyAlways})
	b.WaitPower(t, Admin, b.id(), "On")
	instance := vmiUID(t, b.virt, b.namespace, b.name)
	machines := b.virt.KubevirtV1().VirtualMachines(b.namespace)
	_, err := machines.Patch(t.Context(), b.name, types.MergePatchType, []byte(`{"spec":{"template":{"spec":{"hostname":"another"}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	b.wantsRestart(t, true)
	status := func() any { return b.system(t)["Status"].(map[string]any)["Health"] }
	require.Equal(t, "OK", status())
	b.inserted(t, "live")
	b.arm(t, "Once", "Cd")
	require.Equal(t, "OK", status())
	require.Equal(t, instance, vmiUID(t, b.virt, b.namespace, b.name))
	b.reset(t, "ForceRestart")
	eventually(t, "it comes from the medium", func() bool { return strings.HasSuffix(b.boots(t), "new:kubevirt-redfish-cd") })
	require.Equal(t, "OK", status())
	require.Equal(t, "another", b.vm(t).Spec.Template.Spec.Hostname)
}

// revert puts the definition back to what the user has made, as tools do that know nothing else.
func (b *booted) revert(t *testing.T) {
	t.Helper()
	text, err := json.Marshal(b.user.Spec.Domain)
	require.NoError(t, err)
	patch := fmt.Appendf(nil, `[{"op":"replace","path":"/spec/template/spec/domain","value":%s}]`, text)
	_, err = b.virt.KubevirtV1().VirtualMachines(b.namespace).Patch(t.Context(), b.name, types.JSONPatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

// wantsRestart waits until the machine shows that its definition differs from what it was started with, or no longer.
func (b *booted) wantsRestart(t *testing.T, want bool) {
	t.Helper()
	eventually(t, fmt.Sprintf("RestartRequired becomes %v", want), func() bool {
		return b.system(t)["Oem"].(map[string]any)["KubeVirt"].(map[string]any)["RestartRequired"] == want
	})
}

// A tool that puts the definition back to what it knows is not fought with; the next start through the service finds
// the override all the same.
func TestOverrideOutlivesARevertedDefinition(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{})
	b.arm(t, "Once", "Cd")
	b.revert(t)
	b.Quiet(t)
	require.Equal(t, "root:1 iso:0 default:0", b.orders(t), "nobody fights with it")
	require.Contains(t, b.boot(t), "Once Cd")
	b.reset(t, "On")
	b.booting(t, "new:iso new:root")
	b.itsOwn(t)
}

// A machine that is deleted and made anew has no override.
func TestOverrideGoesWithItsMachine(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{})
	b.arm(t, "Once", "Cd")
	vm := b.vm(t)
	machines := b.virt.KubevirtV1().VirtualMachines(b.namespace)
	require.NoError(t, machines.Delete(t.Context(), b.name, metav1.DeleteOptions{}))
	eventually(t, "the machine has gone", func() bool {
		return b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil).Status == http.StatusNotFound
	})
	require.Equal(t, http.StatusNotFound, b.override(t, "Enabled", "Once").Status)
	vm.ObjectMeta = metav1.ObjectMeta{Name: b.name}
	vm.Spec.Template, vm.Status = b.user.DeepCopy(), virtv1.VirtualMachineStatus{}
	_, err := machines.Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	eventually(t, "the new one is shown", func() bool {
		return b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil).Status == http.StatusOK
	})
	require.Contains(t, b.boot(t), "Disabled None")
}

// Whoever loses the race with somebody's edit tries again: no conflict is shown, and no edit is lost (KV-01).
func TestOverridesAndEditsOfOthersDoNotMeet(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{})
	_, stop := b.edited(t, 5*time.Millisecond)
	for range 15 {
		b.arm(t, "Once", "Cd")
		b.arm(t, "Continuous", "Pxe")
		b.arm(t, "Disabled", "None")
	}
	require.Positive(t, stop())
	require.Equal(t, "root:1 iso:0 default:0", b.orders(t))
}

// inserted gives the machine's virtual CD an image that is imported.
func (b *booted) inserted(t *testing.T, content string) {
	t.Helper()
	s := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader("GUEST-CONTENT "+content+"\n"+strings.Repeat("\x00", 64<<10)))
	}))
	t.Cleanup(s.Close)
	a := b.insert(t, b.id(), s.URL+"/a.iso")
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	b.waitCd(t, b.id(), "Enabled")
}

// BOOT-01: a medium and an override put the CD first for one boot, in front of the user's order, which is back then.
func TestInsertedMediumBootsFirstOnce(t *testing.T) {
	t.Parallel()
	b, _ := installed(t, sim.Options{}, machine{change: func(vm *virtv1.VirtualMachine) {
		second := uint(2)
		vm.Spec.Template.Spec.Domain.Devices.Interfaces[0].BootOrder = &second
	}})
	b.inserted(t, "installer then=reboot")
	require.Equal(t, "root:1 iso:0 kubevirt-redfish-cd:3 default:2", b.orders(t), "the user's numbers stay")
	b.arm(t, "Once", "Cd")
	require.Equal(t, "root:3 iso:2 kubevirt-redfish-cd:1 default:4 Terminate", b.orders(t))
	b.reset(t, "On")
	b.booting(t, "new:kubevirt-redfish-cd new:root")
	eventually(t, "the user's order is back: "+b.orders(t), func() bool {
		return b.orders(t) == "root:1 iso:0 kubevirt-redfish-cd:3 default:2"
	})
	b.eject(t, b.id())
	b.reset(t, "ForceOff")
	require.Equal(t, "root:1 iso:0 kubevirt-redfish-cd:3 default:2", b.orders(t), "the empty tray stays")
}

// BOOT-13: a medium that is merely inserted comes after the disks, also where nothing had an order.
func TestInsertedMediumDoesNotPrecedeTheDisk(t *testing.T) {
	t.Parallel()
	bare := func(vm *virtv1.VirtualMachine) { vm.Spec.Template.Spec.Domain.Devices.Disks[0].BootOrder = nil }
	b, _ := installed(t, sim.Options{}, machine{change: bare})
	b.inserted(t, "installer then=reboot")
	require.Equal(t, "root:1 iso:0 kubevirt-redfish-cd:2 default:0", b.orders(t))
	b.reset(t, "On")
	b.booting(t, "new:kubevirt-redfish-cd same:root") // the disk was blank
	for _, want := range []string{"new:kubevirt-redfish-cd same:root new:root", "new:kubevirt-redfish-cd same:root new:root new:root"} {
		b.WaitPower(t, Admin, b.id(), "On")
		b.reset(t, "ForceRestart")
		b.booting(t, want)
	}
}

// KubeVirt starts no next VMI with these run strategies, so the service does.
func TestRunStrategiesWithoutANextInstance(t *testing.T) {
	t.Parallel()
	for _, strategy := range []virtv1.VirtualMachineRunStrategy{virtv1.RunStrategyManual, virtv1.RunStrategyRerunOnFailure} {
		t.Run(string(strategy), func(t *testing.T) {
			b, _ := installed(t, sim.Options{}, machine{strategy: strategy, knobs: map[string]string{guest.KeyContentOf + "iso": "installer after=1s then=reboot"}})
			if strategy == virtv1.RunStrategyRerunOnFailure {
				b.WaitPower(t, Admin, b.id(), "On")
				b.reset(t, "ForceOff")
			}
			b.WaitPower(t, Admin, b.id(), "Off")
			b.arm(t, "Once", "Cd")
			require.Equal(t, "root:2 iso:1 default:0 Terminate", b.orders(t))
			b.reset(t, "On")
			eventually(t, "it boots the CD, then the disk", func() bool { return strings.HasSuffix(b.boots(t), "new:iso new:root") })
			b.itsOwn(t)
			require.Equal(t, strategy, *b.vm(t).Spec.RunStrategy)
		})
	}
}
