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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

var withTray = vmpolicy.Abilities{RebootPolicy: true, EmptyTray: true}

func planeIn(namespace string) *v1alpha1.VirtualizedControlPlane {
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

func (s *replicas) machinesIn(namespace string) virtclient.VirtualMachineInterface {
	return kubevirtclient.NewForConfigOrDie(s.RESTConfig()).KubevirtV1().VirtualMachines(namespace)
}

// member makes one as the controller does, with a system on its disks.
func (s *replicas) member(t *testing.T, plane *v1alpha1.VirtualizedControlPlane, index int) *kubevirtv1.VirtualMachine {
	t.Helper()
	volumes := containerizeddataimporter.NewForConfigOrDie(s.RESTConfig()).CdiV1beta1().DataVolumes(plane.Namespace)
	for _, disk := range vmpolicy.DataVolumes(plane, index) {
		disk.Annotations = map[string]string{guest.KeyContent: "os"}
		_, err := volumes.Create(t.Context(), disk, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	vm, err := vmpolicy.Machine(plane, index, withTray)
	require.NoError(t, err)
	vm.OwnerReferences = nil // the simulator has no control planes
	vm, err = s.machinesIn(plane.Namespace).Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	return vm
}

func (b *Backend) resetMember(t *testing.T, name string, resetType redfish.ResetType) error {
	t.Helper()
	_, err := b.machineNamed(t, name).Reset(t.Context(), resetType)
	return err
}

func TestAnInstallationLeavesAMemberAsItWasMade(t *testing.T) {
	t.Parallel()
	images, s, plane := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()}), planeIn("cp1")
	created := s.member(t, plane, 0)
	want, err := vmpolicy.Machine(plane, 0, withTray)
	require.NoError(t, err)
	b, _ := s.runWith(t, fromHere)
	undrifted := func(condition func(*model.Machine) bool) kubevirtv1.VirtualMachineInstanceSpec {
		t.Helper()
		b.reaches(t, "prod-0", condition)
		have, err := s.machinesIn("cp1").Get(t.Context(), "prod-0", metav1.GetOptions{})
		require.NoError(t, err)
		require.Empty(t, vmpolicy.Drift(want, have))
		return have.Spec.Template.Spec
	}
	for _, resetType := range []redfish.ResetType{redfish.ResetOn, redfish.ResetForceRestart} {
		b.insert(t, "prod-0", images.URL+"/a.iso")
		require.Equal(t, created.Spec.Template.Spec.Domain, undrifted(holds(model.MediaReady)).Domain)
		require.NoError(t, b.machineNamed(t, "prod-0").Configure(t.Context(), modeltest.Override("Once", "Cd")))
		disks := undrifted(func(m *model.Machine) bool { return m.Override().IsArmed() }).Domain.Devices.Disks
		require.Equal(t, markers.CdDisk, disks[2].Name)
		require.Less(t, *disks[2].BootOrder, *disks[0].BootOrder)
		require.NoError(t, b.resetMember(t, "prod-0", resetType))
		require.Equal(t, created.Spec.Template.Spec.Domain, undrifted(func(m *model.Machine) bool { return !m.OwnsTerminate() }).Domain)
		b.eject(t, "prod-0")
		require.Equal(t, created.Spec.Template.Spec, undrifted(func(m *model.Machine) bool { return !hasVolume(m) }))
	}
}

func TestDisksOfMembersAreNotTakenForMedia(t *testing.T) {
	t.Parallel()
	images, s, clock := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()}), &aheadClock{}
	s.member(t, planeIn("cp1"), 0)
	s.member(t, planeIn("cp1"), 1)
	require.NoError(t, s.machinesIn("cp1").Delete(t.Context(), "prod-1", metav1.DeleteOptions{}), "its disks are retained")
	waiting := planeIn("cp1")
	waiting.Spec.RootDisk.StorageClassName = "missing" // never done, and no import that another has to wait for
	s.member(t, waiting, 2)
	options := fromHere
	options.Limit = 1
	b, stop := s.runWith(t, options, clock.set)
	require.Nil(t, b.machineNamed(t, "prod-0").Media)
	b.insert(t, "prod-0", images.URL+"/a.iso")
	b.reaches(t, "prod-0", holds(model.MediaReady))
	b.eject(t, "prod-0")
	clock.passes(b)
	b.reconciler.reconcile(t.Context(), clusterKey)
	var writes []string
	poll.Until(t, func() bool {
		writes = append(writes, s.wrote()...)
		return slices.Contains(writes, "DELETE datavolumes")
	}, time.Minute, time.Millisecond)
	stop()
	require.Subset(t, []string{"PATCH virtualmachines", "POST datavolumes", "DELETE datavolumes"}, append(writes, s.wrote()...))
	disks, err := containerizeddataimporter.NewForConfigOrDie(s.RESTConfig()).CdiV1beta1().DataVolumes("cp1").
		List(t.Context(), metav1.ListOptions{LabelSelector: markers.Member})
	require.NoError(t, err)
	require.Len(t, disks.Items, 6)
}

func TestAMemberThatAwaitsItsHostIsNotCritical(t *testing.T) {
	t.Parallel()
	s, plane, clock := simulatedWith(t, sim.Options{Delays: quick()}), planeIn("cp1"), &aheadClock{}
	plane.Spec.Start, plane.Spec.Placement.NodeSelector = true, map[string]string{"rack": "none"}
	s.member(t, plane, 0)
	b, _ := s.runWith(t, fromHere, clock.set)
	b.reaches(t, "prod-0", func(m *model.Machine) bool {
		return m.IsActive() && m.VMI.Conditions.Find("PodScheduled").HasStatus("False")
	})
	clock.passes(b)
	require.Equal(t, redfish.HealthCritical, b.machineNamed(t, "prod-0").Describe().Status.Health)
	s.mark(t, "prod-0", markers.AwaitsHost, "true")
	b.reaches(t, "prod-0", func(m *model.Machine) bool { return m.VM.AwaitsNode })
	require.Equal(t, redfish.HealthWarning, b.machineNamed(t, "prod-0").Describe().Status.Health)
}

func (s *replicas) mark(t *testing.T, name, annotation, value string) {
	t.Helper()
	patch := []byte(`{"metadata":{"annotations":{` + apitest.Quote(annotation) + `:` + apitest.Quote(value) + `}}}`)
	_, err := s.machinesIn("cp1").Patch(t.Context(), name, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

func TestTheTrayThatAMemberWasMadeWithStaysWhileKubeVirtAdmitsIt(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	s.member(t, planeIn("cp1"), 0)
	b, _ := s.runWith(t, fromHere)
	m, caps := b.machineNamed(t, "prod-0").Machine, model.Capabilities{EmptyTray: true}
	require.Equal(t, []model.DesiredDrive{{Device: redfish.MediaCd}}, m.DesiredDrives(caps))
	require.False(t, plan.HasInvalidDrive(m, caps))
	require.True(t, plan.HasInvalidDrive(m, model.Capabilities{}))
}
