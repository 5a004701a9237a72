package kubevirt

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"kubevirt.io/client-go/containerizeddataimporter"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	virtclient "kubevirt.io/client-go/kubevirt/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

var allCapabilities = vmpolicy.Capabilities{RebootPolicy: true, EmptyTray: true}

func newControlPlane(namespace string) *v1alpha1.VirtualizedControlPlane {
	return &v1alpha1.VirtualizedControlPlane{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: "prod"},
		Spec: v1alpha1.VirtualizedControlPlaneSpec{
			Replicas: 3, CPU: 2, Memory: "4Gi", Architecture: "amd64", Firmware: v1alpha1.FirmwareUEFI, TerminationGracePeriodSeconds: 300,
			RootDisk: v1alpha1.Disk{Size: "1Gi"}, DataDisks: []v1alpha1.DataDisk{{Name: "etcd", Disk: v1alpha1.Disk{Size: "1Gi"}}},
			Networks: []v1alpha1.Network{{Name: "default"}}, Placement: v1alpha1.Placement{TopologyKey: "kubernetes.io/hostname"},
			Readiness: v1alpha1.Readiness{InitialDelaySeconds: 1, PeriodSeconds: 1, SuccessThreshold: 1},
		},
	}
}

func (s *testCluster) vmClient(namespace string) virtclient.VirtualMachineInterface {
	return kubevirtclient.NewForConfigOrDie(s.RESTConfig()).KubevirtV1().VirtualMachines(namespace)
}

// createMember creates a member VM as the controller does, with an OS on its disks.
func (s *testCluster) createMember(t *testing.T, plane *v1alpha1.VirtualizedControlPlane, index int) *kubevirtv1.VirtualMachine {
	t.Helper()
	return s.createMemberWith(t, plane, index, allCapabilities)
}

func (s *testCluster) createMemberWith(t *testing.T, plane *v1alpha1.VirtualizedControlPlane, index int, caps vmpolicy.Capabilities) *kubevirtv1.VirtualMachine {
	t.Helper()
	volumes := containerizeddataimporter.NewForConfigOrDie(s.RESTConfig()).CdiV1beta1().DataVolumes(plane.Namespace)
	for _, disk := range vmpolicy.DataVolumes(plane, index) {
		disk.Annotations = map[string]string{guest.KeyContent: "os"}
		_, err := volumes.Create(t.Context(), disk, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	vm, err := vmpolicy.Machine(plane, index, caps)
	require.NoError(t, err)
	vm.OwnerReferences = nil // the simulator has no control planes
	vm, err = s.vmClient(plane.Namespace).Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	return vm
}

func TestInstallationCausesNoMemberDrift(t *testing.T) {
	t.Parallel()
	images, s, plane := startImageServer(t), startCluster(t), newControlPlane("cp1")
	created := s.createMember(t, plane, 0)
	want, err := vmpolicy.Machine(plane, 0, allCapabilities)
	require.NoError(t, err)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	requireNoDrift := func(condition func(*model.Machine) bool) kubevirtv1.VirtualMachineInstanceSpec {
		t.Helper()
		b.waitFor(t, "prod-0", condition)
		got, err := s.vmClient("cp1").Get(t.Context(), "prod-0", metav1.GetOptions{})
		require.NoError(t, err)
		require.Empty(t, vmpolicy.Drift(want, got))
		return got.Spec.Template.Spec
	}
	for _, resetType := range []redfish.ResetType{redfish.ResetOn, redfish.ResetForceRestart} {
		b.insert(t, "prod-0", images.URL+"/a.iso")
		require.Equal(t, created.Spec.Template.Spec.Domain, requireNoDrift(hasCDState(model.MediaReady)).Domain)
		require.NoError(t, b.systemNamed(t, "prod-0").Configure(t.Context(), modeltest.BootOverride("Once", "Cd")))
		disks := requireNoDrift(func(m *model.Machine) bool { return m.Override().IsArmed() }).Domain.Devices.Disks
		require.Equal(t, markers.CdDisk, disks[2].Name)
		require.Less(t, *disks[2].BootOrder, *disks[0].BootOrder)
		require.NoError(t, b.tryReset(t, "prod-0", resetType))
		installing := requireNoDrift(func(m *model.Machine) bool { return !m.OwnsTerminate() })
		require.Greater(t, *installing.Domain.Devices.Disks[2].BootOrder, *installing.Domain.Devices.Disks[0].BootOrder)
		b.eject(t, "prod-0")
		requireNoDrift(func(m *model.Machine) bool { return !hasVolume(m) })
	}
	b.resetVM(t, "prod-0", redfish.ResetForceOff)
	require.Equal(t, created.Spec.Template.Spec, requireNoDrift(hasCDLeftBootOrder))
}

func TestMemberDisksAreNotTreatedAsMedia(t *testing.T) {
	t.Parallel()
	images, s, clock := startImageServer(t), startCluster(t), &offsetClock{}
	s.createMember(t, newControlPlane("cp1"), 0)
	s.createMember(t, newControlPlane("cp1"), 1)
	require.NoError(t, s.vmClient("cp1").Delete(t.Context(), "prod-1", metav1.DeleteOptions{}), "its disks are retained")
	waiting := newControlPlane("cp1")
	waiting.Spec.RootDisk.StorageClassName = "missing" // never completes, but must not count towards the import limit
	s.createMember(t, waiting, 2)
	options := loopbackMedia
	options.Limit = 1
	b, stop := s.startReplicaWith(t, options, clock.install)
	require.Nil(t, b.systemNamed(t, "prod-0").Media)
	b.insert(t, "prod-0", images.URL+"/a.iso")
	b.waitFor(t, "prod-0", hasCDState(model.MediaReady))
	b.eject(t, "prod-0")
	clock.expireTimeouts(b)
	b.reconciler.reconcile(t.Context(), clusterKey)
	var writes []string
	poll.Until(t, func() bool {
		writes = append(writes, s.takeWrites()...)
		return slices.Contains(writes, "DELETE datavolumes")
	}, poll.Timeout, time.Millisecond)
	stop()
	require.Subset(t, []string{"PATCH virtualmachines", "POST datavolumes", "DELETE datavolumes"}, append(writes, s.takeWrites()...))
	disks, err := containerizeddataimporter.NewForConfigOrDie(s.RESTConfig()).CdiV1beta1().DataVolumes("cp1").
		List(t.Context(), metav1.ListOptions{LabelSelector: markers.Member})
	require.NoError(t, err)
	require.Len(t, disks.Items, 6)
}

func TestMemberThatAwaitsItsNodeIsNotCritical(t *testing.T) {
	t.Parallel()
	s, plane, clock := startCluster(t), newControlPlane("cp1"), &offsetClock{}
	plane.Spec.Start, plane.Spec.Placement.NodeSelector = true, map[string]string{"rack": "none"}
	s.createMember(t, plane, 0)
	b, _ := s.startReplicaWith(t, loopbackMedia, clock.install)
	b.waitFor(t, "prod-0", func(m *model.Machine) bool {
		return m.IsActive() && m.VMI.Conditions.Find("PodScheduled").HasStatus("False")
	})
	clock.expireTimeouts(b)
	require.Equal(t, redfish.HealthCritical, b.systemNamed(t, "prod-0").Describe().Status.Health)
	s.annotateVM(t, "prod-0", markers.AwaitsHost, "true")
	b.waitFor(t, "prod-0", func(m *model.Machine) bool { return m.VM.AwaitsNode })
	require.Equal(t, redfish.HealthWarning, b.systemNamed(t, "prod-0").Describe().Status.Health)
}

func (s *testCluster) annotateVM(t *testing.T, name, annotation, value string) {
	t.Helper()
	patch := []byte(`{"metadata":{"annotations":{` + apitest.QuoteJSON(annotation) + `:` + apitest.QuoteJSON(value) + `}}}`)
	_, err := s.vmClient("cp1").Patch(t.Context(), name, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

func TestMemberKeepsItsEmptyDriveWhileSupported(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.createMember(t, newControlPlane("cp1"), 0)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	m, caps := b.systemNamed(t, "prod-0").Machine, model.Capabilities{EmptyTray: true}
	require.Equal(t, []model.DesiredDrive{{Device: redfish.MediaCd, Disabled: true}}, m.DesiredDrives(caps))
	require.False(t, plan.HasInvalidDrive(m, caps))
	require.True(t, plan.HasInvalidDrive(m, model.Capabilities{}))
}
