package vmpolicy_test

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

var allCapabilities = vmpolicy.Capabilities{RebootPolicy: true, EmptyTray: true, PersistentEFI: true}

// newPlane returns a defaulted control plane with the YAML spec applied.
func newPlane(t *testing.T, spec string) *v1alpha1.VirtualizedControlPlane {
	t.Helper()
	plane := read[v1alpha1.VirtualizedControlPlane](t, []byte(`{metadata: {namespace: cp1, name: prod}, spec: {replicas: 3, cpu: 8, memory: 16Gi, architecture: amd64,
  firmware: UEFI, rootDisk: {size: 120Gi}, networks: [{name: default}], terminationGracePeriodSeconds: 300,
  placement: {antiAffinity: Required, topologyKey: kubernetes.io/hostname}}}`))
	require.NoError(t, yaml.UnmarshalStrict([]byte(spec), &plane.Spec))
	return &plane
}

func buildVM(t *testing.T, spec string) *kubevirtv1.VirtualMachine {
	t.Helper()
	vm, err := vmpolicy.Machine(newPlane(t, spec), 0, allCapabilities)
	require.NoError(t, err)
	vm.UID, vm.Generation = "one", 1
	return vm
}

func applyPatch(t *testing.T, vm *kubevirtv1.VirtualMachine, drift []vmpolicy.Operation) (*kubevirtv1.VirtualMachine, error) {
	t.Helper()
	text, _ := json.Marshal(drift)
	patch, err := jsonpatch.DecodePatch(text)
	require.NoError(t, err)
	text, _ = json.Marshal(vm)
	if text, err = patch.Apply(text); err != nil {
		return nil, err
	}
	vm = &kubevirtv1.VirtualMachine{}
	return vm, json.Unmarshal(text, vm)
}

// correctDrift applies the drift patch and requires that no drift remains.
func correctDrift(t *testing.T, want, have *kubevirtv1.VirtualMachine) *kubevirtv1.VirtualMachine {
	t.Helper()
	vm, err := applyPatch(t, have, vmpolicy.Drift(want, have))
	require.NoError(t, err)
	require.Empty(t, vmpolicy.Drift(want, vm))
	return vm
}

var variants = []string{
	"{}", "{cpu: 4, dedicatedCPUs: true, memory: 1.5Gi, hugepages: 2Mi, priorityClassName: high}", "firmware: BIOS", "firmware: UEFISecureBoot",
	"dataDisks: [{name: etcd}]", "dataDisks: [{name: a}, {name: b}]", "readiness: {exec: [a, b]}", "readiness: {exec: [b], periodSeconds: 5}",
	"networks: [{name: default, networkAttachmentDefinition: a}, {name: b, binding: l2bridge}]",
	"{placement: {nodeSelector: {a/b: c}, tolerations: [{key: a}, {key: b}]}, bmc: {labels: {x: z}}}", "placement: {tolerations: [{key: b}]}",
	"template: {metadata: {labels: {commit: '12e4567'}}, spec: {domain: {devices: {rng: {}, disks: [{name: root, cache: none}]}}}}",
}

func TestGeneratedVMsPassLint(t *testing.T) {
	for _, spec := range append(variants, "replicas: 1") {
		plane, in := newPlane(t, spec), fixture(t, "cluster.yaml")
		for i := range int(plane.Spec.Replicas) {
			vm, err := vmpolicy.Machine(plane, i, allCapabilities)
			require.NoError(t, err)
			in.VMs, in.VMIs = append(in.VMs, *vm), append(in.VMIs, newVMI(t, vm, "host-"+strconv.Itoa(i)))
		}
		in.PDBs = []policyv1.PodDisruptionBudget{{ObjectMeta: plane.ObjectMeta, Spec: vmpolicy.PDBSpec(len(in.VMs), vmpolicy.LauncherLabels("prod"))}}
		report := vmpolicy.Audit(in, vmpolicy.Options{})
		require.Empty(t, report.Findings, spec)
		require.Len(t, in.VMs, report.Machines)
	}
}

// A release that changes one of these values would restart or re-identify every existing member.
func TestRevisionAndIdentityAreStable(t *testing.T) {
	vm := buildVM(t, "{}")
	domain := vm.Spec.Template.Spec.Domain
	require.Equal(t, "r0a7eb0619f05 55698b72-c298-5dea-bb7e-b5009c171569 02:51:e3:41:ed:12", vmpolicy.Revision(vm)+" "+string(domain.Firmware.UUID)+" "+domain.Devices.Interfaces[0].MacAddress)
	other, err := vmpolicy.Machine(newPlane(t, "{replicas: 5, start: true, bmc: {labels: {a: b}}, health: {stabilization: 1h}}"), 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	require.Equal(t, vmpolicy.Revision(vm), vmpolicy.Revision(other), "these fields must not cause a restart")
}

func TestDriftConvergesBetweenAnySpecs(t *testing.T) {
	for _, from := range variants {
		for _, to := range variants {
			want, have := buildVM(t, to), buildVM(t, from)
			require.Equal(t, from == to, vmpolicy.Revision(want) == vmpolicy.Revision(have))
			got := correctDrift(t, want, have)
			wantSpec, gotSpec := &want.Spec.Template.Spec, &got.Spec.Template.Spec
			require.ElementsMatch(t, wantSpec.Domain.Devices.Disks, gotSpec.Domain.Devices.Disks)
			require.ElementsMatch(t, wantSpec.Tolerations, gotSpec.Tolerations)
			gotSpec.Domain.Devices.Disks, gotSpec.Tolerations = wantSpec.Domain.Devices.Disks, wantSpec.Tolerations
			a, _ := json.Marshal(want)
			b, _ := json.Marshal(got)
			require.JSONEq(t, string(a), string(b), "from %s to %s", from, to)
		}
	}
}

func TestDriftPreservesUnmanagedFields(t *testing.T) {
	before := "{dataDisks: [{name: old}], placement: {nodeSelector: {ours: a}, tolerations: [{key: ours}]}}"
	editExternally := func(vm *kubevirtv1.VirtualMachine) *kubevirtv1.VirtualMachine {
		spec := &vm.Spec.Template.Spec
		vm.Spec.RunStrategy, vm.Labels["theirs"], vm.Annotations[markers.Boot] = new(kubevirtv1.RunStrategyAlways), "a", "{}"
		spec.Domain.RebootPolicy, spec.Domain.Firmware.Bootloader = new(kubevirtv1.RebootPolicyTerminate), &kubevirtv1.Bootloader{BIOS: &kubevirtv1.BIOS{}}
		spec.Domain.Devices.Disks[0].BootOrder, spec.Domain.Devices.Interfaces[0].BootOrder = new(uint(3)), new(uint(1))
		spec.Domain.Devices.Disks = append([]kubevirtv1.Disk{{Name: "theirs"}}, spec.Domain.Devices.Disks...)
		spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk})
		spec.Tolerations = append(spec.Tolerations, corev1.Toleration{Key: "theirs"})
		spec.NodeSelector["theirs"] = "b"
		return vm
	}
	have := editExternally(buildVM(t, before))
	require.Empty(t, vmpolicy.Drift(buildVM(t, before), have))
	after := "{cpu: 2, placement: {nodeSelector: {}}}"
	a, _ := json.Marshal(editExternally(buildVM(t, after)))
	b, _ := json.Marshal(correctDrift(t, buildVM(t, after), have))
	require.JSONEq(t, string(a), string(b))
}

// KubeVirt rejects an object that sets two fields of a union.
func TestDriftRevertsUnionFields(t *testing.T) {
	want, have := buildVM(t, "{}"), buildVM(t, "{}")
	spec := &have.Spec.Template.Spec
	spec.ReadinessProbe.Handler = kubevirtv1.Handler{TCPSocket: &corev1.TCPSocketAction{}}
	spec.Domain.Devices.Interfaces[0].InterfaceBindingMethod = kubevirtv1.InterfaceBindingMethod{Bridge: &kubevirtv1.InterfaceBridge{}}
	spec.Networks[0].NetworkSource = kubevirtv1.NetworkSource{Multus: &kubevirtv1.MultusNetwork{NetworkName: "a"}}
	a, _ := json.Marshal(want)
	b, _ := json.Marshal(correctDrift(t, want, have))
	require.JSONEq(t, string(a), string(b))
}

// After a snapshot restore or storage migration, the original volume holds stale etcd data.
func TestDriftKeepsRestoredVolume(t *testing.T) {
	have := buildVM(t, "{}")
	have.Spec.Template.Spec.Volumes[0].DataVolume.Name = "restored"
	require.Equal(t, have.Spec.Template.Spec.Volumes, correctDrift(t, buildVM(t, "cpu: 2"), have).Spec.Template.Spec.Volumes)
}

func TestDriftFailsOnConflictAndSkipsNewerFormats(t *testing.T) {
	want, have := buildVM(t, "cpu: 2"), buildVM(t, "{}")
	drift := vmpolicy.Drift(want, have)
	have.Generation++
	_, err := applyPatch(t, have, drift)
	require.ErrorIs(t, err, jsonpatch.ErrTestFailed)
	have.Annotations[markers.Applied] = `{"v": 2}`
	require.Empty(t, vmpolicy.Drift(want, have))
}

func TestOverlayAppendsDevicesAndCannotDisableProtection(t *testing.T) {
	disks := buildVM(t, "template: {spec: {domain: {devices: {disks: [{name: config}]}}}}").Spec.Template.Spec.Domain.Devices.Disks
	require.Equal(t, "root config", disks[0].Name+" "+disks[2].Name)
	for overlay, want := range map[string]string{
		"{spec: {virtualMachineState: {source: {name: state}}}}":                    "virtualMachineState",
		"{spec: {evictionStrategy: LiveMigrate}}":                                   "evictionStrategy",
		"{metadata: {labels: {vcp-cluster: other}}}":                                "vcp-cluster",
		"{spec: {readinessProbe: null}}":                                            "cannot be removed",
		"{spec: {domain: {cpus: {}}}}":                                              `unknown field "spec.domain.cpus"`,
		"{spec: {domain: {memory: {guest: '\u00a01e-99999'}}}}":                     "out of range",
		"{spec: {domain: {memory: {guest: '" + strings.Repeat("9", 999) + "Gi'}}}}": "out of range",
		"{spec: {hostname: " + strings.Repeat("a", 20_000) + "}}":                   "larger than",
		"{spec: {volumes: [{}]}}":                                                   "merge key",
		"{spec: {domain: {memory: {guest: '1e-999999999'}}}}":                       "out of range",
	} {
		_, err := vmpolicy.Machine(newPlane(t, "template: "+overlay), 0, allCapabilities)
		require.ErrorContains(t, err, want, overlay)
	}
}

func FuzzOverlayAndAppliedAnnotation(f *testing.F) {
	f.Add(`{"spec":{"volumes":[{"name":"root","$patch":"delete"},{"name":{}}]}}`, `{"v":1,"machine":{"spec":{"template":[1]}}}`)
	f.Add(`{"spec":{"tolerations":[{"key":"a"}]}}`, `{"v":1,"machine":{"metadata":{"uid":"a"},"spec":{"template":{"spec":{"volumes":[{"name":[]}]}}}},"firmware":"x"}`)
	f.Fuzz(func(t *testing.T, overlay, applied string) {
		plane, have := newPlane(t, "{}"), buildVM(t, "{}")
		plane.Spec.Template, have.Annotations[markers.Applied] = &runtime.RawExtension{Raw: []byte(overlay)}, applied
		if want, err := vmpolicy.Machine(plane, 0, allCapabilities); err == nil {
			require.Equal(t, vmpolicy.EvictionStrategy, *want.Spec.Template.Spec.EvictionStrategy)
			vmpolicy.Drift(want, have)
		}
	})
}

func TestCapabilitiesFollowVersionGatesAndStorage(t *testing.T) {
	classes := read[[]storagev1.StorageClass](t, []byte(`[{metadata: {name: a, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}]`))
	for _, c := range []struct {
		version, configuration string
		want                   vmpolicy.Capabilities
	}{
		{"v1.9.0", "", allCapabilities},
		{"v1.8.2", "vmStateStorageClass: gone", vmpolicy.Capabilities{}},
		{"v1.8.2", "developerConfiguration: {featureGates: [RebootPolicy, DeclarativeHotplugVolumes]}", allCapabilities},
		{"v1.9.0", "developerConfiguration: {featureGates: [HotplugVolumes], disabledFeatureGates: [RebootPolicy]}", vmpolicy.Capabilities{PersistentEFI: true}},
	} {
		k := read[kubevirtv1.KubeVirt](t, []byte("{status: {observedKubeVirtVersion: "+c.version+"}, spec: {configuration: {"+c.configuration+"}}}"))
		require.Equal(t, c.want, vmpolicy.CapabilitiesOf(&k, classes), c)
	}
}

func TestMemoryLimitMustCoverTheGuest(t *testing.T) {
	for _, c := range []struct {
		memory, limit string
		valid         bool
	}{
		{"4Gi", "2Gi", false},
		{"4Gi", "4095Mi", false},
		{"4Gi", "4Gi", true},
		{"3815Mi", "4G", true}, // adopt rounds spec.memory up
	} {
		template := "{spec: {domain: {resources: {limits: {memory: " + c.limit + "}}}}}"
		for _, field := range []string{"template: " + template, "members: [{name: a, template: " + template + "}]"} {
			_, err := vmpolicy.Machine(newPlane(t, "{memory: "+c.memory+", "+field+"}"), 0, allCapabilities)
			if c.valid {
				require.NoError(t, err, field)
			} else {
				require.ErrorContains(t, err, "memory limit", field)
			}
		}
	}
	buildVM(t, `{memory: 4Gi, members: [{name: a, template: {spec: {domain: {resources: {limits: {memory: 2Gi}}}}}}],
	  template: {spec: {domain: {resources: {limits: {memory: null}}}}}}`)
}
