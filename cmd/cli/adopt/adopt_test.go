package adopt

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	custom  = "testdata/custom.yaml"
	recipes = "../../../vmpolicy/testdata/"
)

// testEnv holds three running VMs, numbered from 1, with their disks.
type testEnv struct {
	Options
	vms    []*kubevirtv1.VirtualMachine
	vmis   []*kubevirtv1.VirtualMachineInstance
	others []client.Object
}

func newTestEnv(t *testing.T, file string) *testEnv {
	t.Helper()
	text, err := os.ReadFile(file)
	require.NoError(t, err)
	text, _, _ = bytes.Cut(text, []byte("\n---\n"))
	s := &testEnv{Options: Options{Selector: labels.Everything(), Out: &bytes.Buffer{}, Warn: func(string) {}}}
	for n := 1; n <= 3; n++ {
		vm := &kubevirtv1.VirtualMachine{}
		require.NoError(t, yaml.UnmarshalStrict(bytes.ReplaceAll(text, []byte("@"), []byte(strconv.Itoa(n))), vm))
		vm.UID, s.Plane = types.UID(vm.Name), client.ObjectKey{Namespace: vm.Namespace, Name: "prod"}
		if name := vm.Labels[markers.Cluster]; name != "" {
			s.Plane.Name = name
		}
		s.start(vm, n)
	}
	return s
}

func (s *testEnv) meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: s.Plane.Namespace, Name: name, UID: types.UID(name)}
}

func (s *testEnv) start(vm *kubevirtv1.VirtualMachine, n int) {
	vmi := &kubevirtv1.VirtualMachineInstance{ObjectMeta: s.meta(vm.Name), Spec: *vm.Spec.Template.Spec.DeepCopy()}
	vmi.Spec.Domain.Firmware = &kubevirtv1.Firmware{UUID: types.UID(fmt.Sprint("00000000-0000-0000-0000-00000000000", n))}
	vmi.Status = kubevirtv1.VirtualMachineInstanceStatus{
		Phase: kubevirtv1.Running, NodeName: fmt.Sprint("host-", n),
		Interfaces: []kubevirtv1.VirtualMachineInstanceNetworkInterface{{Name: vmi.Spec.Domain.Devices.Interfaces[0].Name, MAC: fmt.Sprint("0a:58:00:00:00:0", n)}},
		Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: kubevirtv1.VirtualMachineInstanceAgentConnected, Status: corev1.ConditionTrue}},
	}
	pod := &corev1.Pod{ObjectMeta: s.meta("launcher-" + vm.Name)}
	pod.Labels, pod.OwnerReferences = vm.Spec.Template.ObjectMeta.Labels, []metav1.OwnerReference{*metav1.NewControllerRef(vmi, kubevirtv1.VirtualMachineInstanceGroupVersionKind)}
	s.vms, s.vmis, s.others = append(s.vms, vm), append(s.vmis, vmi), append(s.others, pod)
	for _, name := range vmpolicy.DiskClaims(vm) {
		claim := &corev1.PersistentVolumeClaim{ObjectMeta: s.meta(name)}
		claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("100G")}
		s.others = append(s.others, claim)
	}
	for _, template := range vm.Spec.DataVolumeTemplates {
		volume := &cdiv1.DataVolume{ObjectMeta: s.meta(template.Name)}
		volume.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}
		s.others = append(s.others, volume)
	}
}

func (s *testEnv) addPDB(name string, selector map[string]string) {
	s.others = append(s.others, &policyv1.PodDisruptionBudget{ObjectMeta: s.meta(name), Spec: vmpolicy.PDBSpec(3, selector)})
}

func (s *testEnv) client() client.WithWatch {
	b := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(s.others...)
	for i := range s.vms {
		b.WithObjects(s.vms[i], s.vmis[i])
	}
	return b.Build()
}

func (s *testEnv) manifest(t *testing.T) *v1alpha1.VirtualizedControlPlane {
	t.Helper()
	require.NoError(t, WriteManifest(t.Context(), s.client(), s.Options))
	var plane v1alpha1.VirtualizedControlPlane
	require.NoError(t, yaml.UnmarshalStrict(s.Out.(*bytes.Buffer).Bytes(), &plane))
	return &plane
}

func applyDrift(t *testing.T, want, vm *kubevirtv1.VirtualMachine) *kubevirtv1.VirtualMachine {
	t.Helper()
	text, _ := json.Marshal(vmpolicy.Drift(want, vm)[2:]) // without the preconditions
	patch, err := jsonpatch.DecodePatch(text)
	require.NoError(t, err)
	text, _ = json.Marshal(vm)
	text, err = patch.Apply(text)
	require.NoError(t, err)
	vm = &kubevirtv1.VirtualMachine{}
	require.NoError(t, json.Unmarshal(text, vm))
	require.Empty(t, vmpolicy.Drift(want, vm))
	return vm
}

func TestUpdatedAndRecreatedMembersKeepIdentityAndDisks(t *testing.T) {
	for _, file := range []string{recipes + "recipe-4.22.yaml", recipes + "recipe-5.0.yaml", custom} {
		s := newTestEnv(t, file)
		plane := s.manifest(t)
		plane.Spec.CPU, plane.Spec.Memory = 12, "32Gi"
		for i, original := range s.vms {
			recreated, err := vmpolicy.Machine(plane, i, vmpolicy.Capabilities{})
			require.NoError(t, err)
			pinned, err := pinIdentity(original, s.vmis[i])
			require.NoError(t, err)
			adopted, err := vmpolicy.Adopt(recreated, pinned)
			require.NoError(t, err)
			updated := applyDrift(t, recreated, adopted)
			require.Equal(t, original.Spec.Template.Spec.Volumes, updated.Spec.Template.Spec.Volumes)
			require.Equal(t, original.Spec.Template.Spec.Domain.Devices.Disks, updated.Spec.Template.Spec.Domain.Devices.Disks)
			for _, vm := range []*kubevirtv1.VirtualMachine{updated, recreated} {
				spec, before := vmpolicy.AdoptedTemplate(vm).Spec, vmpolicy.AdoptedTemplate(pinned).Spec
				require.Equal(t, original.Name, vm.Name)
				require.Equal(t, s.vmis[i].Spec.Domain.Firmware.UUID, spec.Domain.Firmware.UUID)
				require.Equal(t, s.vmis[i].Status.Interfaces[0].MAC, spec.Domain.Devices.Interfaces[0].MacAddress)
				require.Equal(t, before.Domain.Firmware, spec.Domain.Firmware)
				require.Equal(t, before.Domain.Devices, spec.Domain.Devices)
				require.Equal(t, before.Volumes, spec.Volumes)
				require.Equal(t, before.NodeSelector, spec.NodeSelector)
				require.ElementsMatch(t, before.Networks, spec.Networks)
				require.Equal(t, vmpolicy.DiskClaims(original), vmpolicy.DiskClaims(vm))
				require.Equal(t, vmpolicy.BootMode(&original.Spec.Template.Spec), vmpolicy.BootMode(&vm.Spec.Template.Spec))

				require.Equal(t, "None 1x12x1 32Gi", fmt.Sprintf("%s %dx%dx%d %s", *spec.EvictionStrategy, spec.Domain.CPU.Sockets, spec.Domain.CPU.Cores, spec.Domain.CPU.Threads, spec.Domain.Memory.Guest))
				require.Empty(t, spec.Domain.Resources.Requests)
				require.Equal(t, kubevirtv1.Handler{GuestAgentPing: &kubevirtv1.GuestAgentPing{}}, spec.ReadinessProbe.Handler)
			}
		}
	}
}

func TestSpecFollowsTheVMs(t *testing.T) {
	s := newTestEnv(t, custom)
	for _, vmi := range s.vmis {
		vmi.Status.NodeName, vmi.Status.Conditions = "host-1", nil
	}
	plane := s.manifest(t)
	spec := plane.Spec
	require.Equal(t, "8 20Gi UEFI 100G Preferred infra 3m target false true", fmt.Sprint(spec.CPU, " ", spec.Memory, " ", spec.Firmware, " ", spec.RootDisk.Size, " ",
		spec.Placement.AntiAffinity, " ", spec.Placement.Tolerations[0].Key, " ", spec.Health.Stabilization, " ", spec.Health.Target.SecretName, " ",
		spec.BMC.Labels[exposed], " ", spec.Readiness.Disabled))

	plane.Spec.DataDisks = []v1alpha1.DataDisk{{Name: "logs"}}
	var names []string
	for _, index := range []int{0, 3, 4} {
		for _, volume := range vmpolicy.DataVolumes(plane, index) {
			names = append(names, volume.Name)
		}
	}
	require.Equal(t, []string{"os-1", "prod-1-logs", "etcd-1", "prod-4-root", "prod-4-logs", "prod-5-root", "prod-5-logs"}, names)
	plane.Spec.DataDisks[0].Name = "etcd"
	_, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
	require.ErrorContains(t, err, "spec.dataDisks")
}

func TestUnsuitableVMsAreRefusedBeforeAnyWrite(t *testing.T) {
	spec := func(s *testEnv) *vmiSpec { return &s.vms[2].Spec.Template.Spec }
	existing := func(s *testEnv, members ...v1alpha1.Member) {
		s.others = append(s.others, &v1alpha1.VirtualizedControlPlane{ObjectMeta: s.meta("prod"), Spec: v1alpha1.VirtualizedControlPlaneSpec{Replicas: 3, Members: members}})
	}
	for want, edit := range map[string]func(*testEnv){
		"2 VMs are selected": func(s *testEnv) { s.vms = s.vms[:2] },
		"not found":          func(s *testEnv) { s.Selector, s.Names = nil, []string{"typo"} },
		"listed twice":       func(s *testEnv) { s.Selector, s.Names = nil, []string{"prod-1", "prod-1", "prod-2"} },
		"adopt it too": func(s *testEnv) {
			s.Selector, s.Names, s.vms[2].Labels = nil, []string{"prod-1"}, vmpolicy.Labels("prod")
		},
		"adopt it under that name": func(s *testEnv) { s.vms[2].Labels = vmpolicy.Labels("other") },
		"controlled by Pool": func(s *testEnv) {
			s.vms[2].OwnerReferences = []metav1.OwnerReference{{Kind: "Pool", Controller: new(true)}}
		},
		"instance type":               func(s *testEnv) { s.vms[2].Spec.Instancetype = &kubevirtv1.InstancetypeMatcher{Name: "large"} },
		"the same hardware":           func(s *testEnv) { spec(s).Domain.CPU.Cores++ },
		"also uses":                   func(s *testEnv) { spec(s).Volumes[1].PersistentVolumeClaim.ClaimName = "etcd-1" },
		"is missing":                  func(s *testEnv) { spec(s).Volumes[1].PersistentVolumeClaim.ClaimName = "gone" },
		"runs with the MAC address":   func(s *testEnv) { spec(s).Domain.Devices.Interfaces[0].MacAddress = "02:00:5e:00:53:ff" },
		"runs with the firmware UUID": func(s *testEnv) { spec(s).Domain.Firmware.UUID = "other" },
		"reports no MAC address":      func(s *testEnv) { s.vmis[2].Status.Interfaces = nil },
		"does not select the VMs":     func(s *testEnv) { s.addPDB("prod", map[string]string{"a": "b"}) },
		"also protects the pod web": func(s *testEnv) {
			s.addPDB("all", nil)
			s.others = append(s.others, &corev1.Pod{ObjectMeta: s.meta("web")})
		},
		"does not list these VMs": func(s *testEnv) { existing(s, v1alpha1.Member{Name: "other"}, v1alpha1.Member{Name: "prod-3"}) },
		"the spec does not describe it": func(s *testEnv) {
			existing(s, v1alpha1.Member{Name: "prod-1"}, v1alpha1.Member{Name: "prod-2"}, v1alpha1.Member{Name: "prod-3"})
		},
	} {
		s := newTestEnv(t, custom)
		edit(s)
		require.ErrorContains(t, Run(t.Context(), failAfter(s.client(), 0), s.Options), want)
	}
}

var errInterrupted = errors.New("interrupted")

// failAfter returns a client whose patches fail after the first n.
func failAfter(c client.WithWatch, n int) client.Client {
	return interceptor.NewClient(c, interceptor.Funcs{Patch: func(ctx context.Context, c client.WithWatch, o client.Object, p client.Patch, _ ...client.PatchOption) error {
		if n--; n < 0 {
			return errInterrupted
		}
		return c.Patch(ctx, o, p)
	}})
}

func TestAdoptionResumesAndKeepsThePDBUntilItIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestEnv(t, custom)
		s.addPDB("masters", map[string]string{"role": "master"})
		c := interceptor.NewClient(s.client(), interceptor.Funcs{Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			o.SetUID("created")
			return c.Create(ctx, o, options...)
		}})
		for range 11 { // of 12 objects to prepare
			require.ErrorIs(t, Run(t.Context(), failAfter(c, 1), s.Options), errInterrupted)
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		require.ErrorContains(t, Run(ctx, c, s.Options), "is the controller running?")

		now, err := read(t.Context(), c, s.Options)
		require.NoError(t, err)
		require.Len(t, now.pdbs.Items, 1)
		for i, m := range now.members {
			want, err := now.desired(m)
			require.NoError(t, err)
			require.Equal(t, "created", m.vm.Annotations[markers.Adopt])
			require.Equal(t, vmpolicy.Revision(want), m.vmi.Annotations[markers.Revision])
			require.Equal(t, "prod", now.pods.Items[i].Labels[markers.Cluster])
			require.Empty(t, m.vm.Spec.DataVolumeTemplates)
			require.Empty(t, now.dataVolumes.Items[i].OwnerReferences)
		}
	})
}

func TestAdoptionOutlastsAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newTestEnv(t, custom)
		lists := 0
		c := interceptor.NewClient(s.client(), interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if lists++; lists%10 == 1 && lists < 30 {
				return apierrors.NewServiceUnavailable("restarting")
			}
			return c.List(ctx, list, options...)
		}})
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		require.ErrorContains(t, Run(ctx, c, s.Options), "is the controller running?")
		require.Regexp(t, "(?s)prod: retrying: restarting\n.*created the VirtualizedControlPlane", s.Out)
	})
}

func TestResourcesThatRepeatTheSizeFollowTheSpec(t *testing.T) {
	for name, c := range map[string]struct {
		before, after string
		dedicated     bool
	}{
		"memory":         {before: "{requests: {memory: 20Gi}, limits: {memory: 20Gi}}", after: "{}"},
		"only a limit":   {before: "{limits: {memory: 20Gi}}", after: "{}"},
		"larger limits":  {before: "{requests: {memory: 20Gi}, limits: {cpu: 9, memory: 40Gi}}", after: "{requests: {memory: 20Gi}, limits: {cpu: 9, memory: 40Gi}}"},
		"shared CPUs":    {before: "{requests: {memory: 20Gi}, limits: {cpu: 8}}", after: "{requests: {cpu: 8}}"},
		"dedicated CPUs": {before: "{requests: {cpu: 8, memory: 20Gi}, limits: {cpu: 8}}", after: "{}", dedicated: true},
	} {
		t.Run(name, func(t *testing.T) {
			var before, after kubevirtv1.ResourceRequirements
			require.NoError(t, yaml.UnmarshalStrict([]byte(c.before), &before))
			require.NoError(t, yaml.UnmarshalStrict([]byte(c.after), &after))
			s := newTestEnv(t, custom)
			for _, vm := range s.vms {
				vm.Spec.Template.Spec.Domain.Resources = before
				vm.Spec.Template.Spec.Domain.CPU.DedicatedCPUPlacement = c.dedicated
			}
			plane := s.manifest(t)
			plane.Spec.Memory = "32Gi"
			want, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
			require.NoError(t, err)
			pinned, err := pinIdentity(s.vms[0], s.vmis[0])
			require.NoError(t, err)
			adopted, err := vmpolicy.Adopt(want, pinned)
			require.NoError(t, err)
			got := applyDrift(t, want, adopted).Spec.Template.Spec.Domain.Resources
			require.True(t, equality.Semantic.DeepEqual(after, got), "%v", got)
		})
	}
}

func TestWarnsOfAMemberThatWouldStayOffAfterADrain(t *testing.T) {
	s := newTestEnv(t, custom)
	s.vms[1].Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure)
	s.vms[2].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
	var warnings string
	s.Warn = func(text string) { warnings += text + "\n" }
	s.manifest(t)
	require.Regexp(t, "prod-2 .*RerunOnFailure.*set spec.runStrategy to Always", warnings)
	require.NotRegexp(t, "prod-[13] .*strategy", warnings)

	s = newTestEnv(t, custom)
	s.Warn = func(text string) { warnings += text + "\n" }
	s.vms[2].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
	metav1.SetMetaDataAnnotation(&s.vms[2].ObjectMeta, "harvesterhci.io/vmRunStrategy", "RerunOnFailure")
	s.manifest(t)
	require.Regexp(t, "prod-3 .*set the annotation harvesterhci.io/vmRunStrategy to Always", warnings)
}

func TestWarnsThatDrainsWaitForAConnection(t *testing.T) {
	for secret, waits := range map[string]bool{"": true, "reader": false} {
		s := newTestEnv(t, custom)
		for i := range s.vms {
			metav1.SetMetaDataAnnotation(&s.vms[i].ObjectMeta, markers.TargetSecret, secret)
		}
		var warnings string
		s.Warn = func(text string) { warnings += text + "\n" }
		s.manifest(t)
		require.Equal(t, waits, strings.Contains(warnings, "drains and rollouts will wait"), warnings)
	}
}
