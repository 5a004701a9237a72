package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/containerizeddataimporter"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

const (
	noRebootPolicy = "RebootPolicy is specified but the RebootPolicy feature gate is not enabled"
	noEmptyTray    = "DeclarativeHotplugVolumes feature gate not enabled, cannot define an empty CD-ROM disk"
)

var bothGates = map[string]bool{"RebootPolicy": true, "DeclarativeHotplugVolumes": true}

func terminatesOnReboot(s *kubevirtv1.VirtualMachineInstanceSpec) {
	policy := kubevirtv1.RebootPolicyTerminate
	s.Domain.RebootPolicy = &policy
}

func addEmptyCDROM(s *kubevirtv1.VirtualMachineInstanceSpec) {
	s.Domain.Devices.Disks = append(s.Domain.Devices.Disks, kubevirtv1.Disk{Name: "tray", DiskDevice: kubevirtv1.DiskDevice{CDRom: &kubevirtv1.CDRomTarget{Bus: "sata"}}})
}

func TestReleasesAndGatesDecideWhatIsAdmitted(t *testing.T) {
	off := map[string]bool{"RebootPolicy": false, "DeclarativeHotplugVolumes": false}
	for name, tc := range map[string]struct {
		release string
		gates   map[string]bool
		policy  string // expected error for a rebootPolicy
		dropped bool   // rebootPolicy is pruned, not rejected
		tray    string // expected error for an empty CD-ROM drive
		version string
	}{
		"newest":               {version: "v1.9.0"},
		"1.9, gates off":       {release: "1.9", gates: off, policy: noRebootPolicy, tray: noEmptyTray, version: "v1.9.0"},
		"1.8":                  {release: "1.8", policy: noRebootPolicy, tray: noEmptyTray, version: "v1.8.0"},
		"1.8, gates on":        {release: "1.8", gates: bothGates, version: "v1.8.0"},
		"1.7":                  {release: "1.7", dropped: true, tray: noEmptyTray, version: "v1.7.0"},
		"1.7, empty trays on":  {release: "1.7", gates: map[string]bool{"DeclarativeHotplugVolumes": true}, dropped: true, version: "v1.7.0"},
		"1.9, one of them off": {gates: map[string]bool{"RebootPolicy": false}, policy: noRebootPolicy, version: "v1.9.0"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := startCluster(t, sim.Options{KubeVirt: tc.release, Gates: tc.gates, Delays: noDelays()})
			createNamespace(t, c, "cp1")
			vms := c.virt.KubevirtV1().VirtualMachines("cp1")
			for _, options := range []metav1.CreateOptions{{DryRun: []string{metav1.DryRunAll}}, {}} {
				vm, err := vms.Create(t.Context(), newVM("policy", "Halted", withTemplate(terminatesOnReboot)), options)
				switch {
				case tc.policy != "":
					requireDenied(t, err, tc.policy)
				default:
					require.NoError(t, err)
					require.Equal(t, tc.dropped, vm.Spec.Template.Spec.Domain.RebootPolicy == nil)
				}
			}
			_, err := vms.Create(t.Context(), newVM("tray", "Halted", withTemplate(addEmptyCDROM)), metav1.CreateOptions{})
			if tc.tray != "" {
				requireDenied(t, err, tc.tray)
			} else {
				require.NoError(t, err)
			}
			kv, err := c.virt.KubevirtV1().KubeVirts("kubevirt").Get(t.Context(), "kubevirt", metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, tc.version, kv.Status.ObservedKubeVirtVersion)
			b, err := c.virt.KubevirtV1().RESTClient().Get().AbsPath("/apis/subresources.kubevirt.io/v1/version").DoRaw(t.Context())
			require.NoError(t, err)
			require.Contains(t, string(b), `"gitVersion":"`+tc.version+`"`)
		})
	}
}

func requireDenied(t *testing.T, err error, text string) {
	t.Helper()
	require.True(t, apierrors.IsInvalid(err), "%v", err)
	require.Equal(t, `admission webhook "virtualmachine-validator.kubevirt.io" denied the request: `+text, statusOf(err).Message)
}

func TestFeatureGateChangesAtRuntime(t *testing.T) {
	c := startCluster(t, sim.Options{Delays: noDelays()})
	createNamespace(t, c, "cp1")
	_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Create(t.Context(), newVM("m", "Halted", withTemplate(addEmptyCDROM)), metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = c.virt.KubevirtV1().KubeVirts("kubevirt").Patch(t.Context(), "kubevirt", types.MergePatchType,
		[]byte(`{"spec":{"configuration":{"developerConfiguration":{"disabledFeatureGates":["DeclarativeHotplugVolumes"]}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	_, err = c.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "m", types.MergePatchType, []byte(`{"metadata":{"labels":{"a":"b"}}}`), metav1.PatchOptions{})
	requireDenied(t, err, noEmptyTray) // every update of a VM with an empty drive is denied
}

func TestOlderCDIDropsFields(t *testing.T) {
	insecure := true
	for release, tc := range map[string]struct {
		version            string
		insecure, checksum bool
	}{
		"":     {"v1.66.0", true, true},
		"1.65": {"v1.65.0", false, true},
		"1.64": {"v1.64.0", false, false},
	} {
		t.Run("CDI "+release, func(t *testing.T) {
			t.Parallel()
			c := startCluster(t, sim.Options{CDI: release})
			cdi, err := containerizeddataimporter.NewForConfig(c.RESTConfig())
			require.NoError(t, err)
			dv := dataVolume("disk", "local")
			dv.Namespace, dv.Spec.Source.HTTP.InsecureSkipVerify, dv.Spec.Source.HTTP.Checksum = "default", &insecure, "md5:00"
			got, err := cdi.CdiV1beta1().DataVolumes("default").Create(t.Context(), dv, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
			require.NoError(t, err)
			require.Equal(t, tc.insecure, got.Spec.Source.HTTP.InsecureSkipVerify != nil)
			require.Equal(t, tc.checksum, got.Spec.Source.HTTP.Checksum != "")
			object, err := cdi.CdiV1beta1().CDIs().Get(t.Context(), "cdi", metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, tc.version, object.Status.ObservedVersion)
			require.Equal(t, cdiv1beta1.CDIConfigSpec{FeatureGates: []string{"HonorWaitForFirstConsumer"}}, *object.Spec.Config)
		})
	}
}

func TestUnknownReleasesAndGatesAreRejected(t *testing.T) {
	for want, o := range map[string]sim.Options{
		`cannot simulate KubeVirt "1.6"; supported versions: 1.10, 1.9, 1.8, 1.7`: {KubeVirt: "1.6"},
		`cannot simulate CDI "2"; supported versions: 1.66, 1.65, 1.64`:           {CDI: "2"},
		`simulated KubeVirt v1.7.0 has no feature gate "RebootPolicy"; supported gates: DeclarativeHotplugVolumes, HotplugVolumes`: {
			KubeVirt: "1.7", Gates: bothGates},
	} {
		_, err := sim.Start(t.Context(), o)
		require.EqualError(t, err, want)
	}
}
