package kubevirt

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// undoneEdits returns the messages of the Events that report them, one on each line.
func (b *Backend) undoneEdits(t *testing.T) string {
	t.Helper()
	events, err := b.kubeClient(t).CoreV1().Events("cp1").List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	var messages []string
	for _, e := range events.Items {
		if e.Reason == "RedfishEditUndone" && e.Type == corev1.EventTypeWarning {
			messages = append(messages, e.Message)
		}
	}
	return strings.Join(messages, "\n")
}

type vmiSpec = kubevirtv1.VirtualMachineInstanceSpec

// editSpec changes the template of node-0 as another writer.
func (f *bootFixture) editSpec(t *testing.T, edit func(*vmiSpec)) {
	t.Helper()
	vms := f.cluster.vmClient("cp1")
	poll.Until(t, func() bool {
		vm, err := vms.Get(t.Context(), "node-0", metav1.GetOptions{})
		require.NoError(t, err)
		edit(&vm.Spec.Template.Spec)
		vm, err = vms.Update(t.Context(), vm, metav1.UpdateOptions{})
		if err == nil {
			f.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Generation >= vm.Generation })
		}
		return err == nil
	}, poll.Timeout, time.Millisecond)
}

func mountDrivers(spec *vmiSpec) {
	source := &kubevirtv1.PersistentVolumeClaimVolumeSource{Hotpluggable: true}
	source.ClaimName = "drivers"
	spec.Volumes = append(spec.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: kubevirtv1.VolumeSource{PersistentVolumeClaim: source}})
}

// The server appends its drive and its volume.
func removeCDVolume(spec *vmiSpec) { spec.Volumes = spec.Volumes[:len(spec.Volumes)-1] }

// orderDisks gives these boot orders to the first disk and the virtual CD, and none to any other device.
func orderDisks(first, cd uint) func(*vmiSpec) {
	return func(spec *vmiSpec) {
		devices := &spec.Domain.Devices
		for i := range devices.Interfaces {
			devices.Interfaces[i].BootOrder = nil
		}
		devices.Disks[0].BootOrder = &first
		devices.Disks[len(devices.Disks)-1].BootOrder = &cd
	}
}

func TestEveryEditThatIsUndoneLeavesAnEvent(t *testing.T) {
	eject := func(t *testing.T, f *bootFixture) { f.eject(t, "node-0") }
	override := func(enabled redfish.BootOverrideEnabled, target redfish.BootSource) func(*testing.T, *bootFixture) {
		return func(t *testing.T, f *bootFixture) {
			change := modeltest.BootOverride(enabled, target)
			f.configure(t, redfish.Change{UEFI: new(false)})
			f.configure(t, change)
		}
	}
	onceCD := override(redfish.BootOnce, redfish.BootCd)
	for name, tc := range map[string]struct {
		prepare func(*testing.T, *bootFixture)
		edit    func(*vmiSpec)
		// waitsForStart is true for an edit that the server leaves until then.
		waitsForStart    bool
		event, condition string
	}{
		"disc in the empty drive": {prepare: eject, edit: mountDrivers, event: "Removed PVC drivers from the drive kubevirt-redfish-cd"},
		"disc in a running VM": {
			prepare: func(t *testing.T, f *bootFixture) { eject(t, f); f.powerOn(t) }, edit: mountDrivers, event: "add a drive with another name",
		},
		"disc in place of the image": {prepare: onceCD, edit: func(s *vmiSpec) { removeCDVolume(s); mountDrivers(s) }, event: "Removed PVC drivers"},
		"reserved drive comes first": {prepare: override(redfish.BootDisabled, redfish.BootNone), edit: orderDisks(8, 7), event: "bootOrder"},
		"image removed":              {prepare: onceCD, edit: removeCDVolume, waitsForStart: true, event: "Put the image back", condition: "is not in the VM's spec"},
		"override reverted":          {prepare: onceCD, edit: orderDisks(1, 2), waitsForStart: true, event: "bootOrder", condition: "is not in the VM's spec"},
		"rebootPolicy removed":       {prepare: onceCD, edit: func(s *vmiSpec) { s.Domain.RebootPolicy = nil }, waitsForStart: true, event: "rebootPolicy"},
		"useSerial removed": {
			prepare: onceCD, edit: func(s *vmiSpec) { s.Domain.Firmware.Bootloader.BIOS.UseSerial = nil }, waitsForStart: true, event: "useSerial",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{})
			f.createObject(t, "/api/v1/namespaces/cp1/persistentvolumeclaims", `{"apiVersion":"v1","kind":"PersistentVolumeClaim",
"metadata":{"name":"drivers"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`)
			tc.prepare(t, f)
			f.editSpec(t, tc.edit)
			if tc.waitsForStart {
				require.Contains(t, fmt.Sprint(f.node0(t).Describe().Status.Conditions), tc.condition)
				f.powerOn(t)
			}
			poll.Until(t, func() bool { return f.undoneEdits(t) != "" }, poll.Timeout, 5*time.Millisecond)
			require.Contains(t, f.undoneEdits(t), tc.event)
			require.NotContains(t, f.undoneEdits(t), "\n", "one edit has one Event")
			pvc, err := f.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "drivers", metav1.GetOptions{})
			require.NoError(t, err)
			require.Nil(t, pvc.DeletionTimestamp)
		})
	}
}

func TestServersOwnChangesAreNoUndoneEdits(t *testing.T) {
	t.Parallel()
	for _, gates := range []map[string]bool{nil, gatesOff} {
		s := startClusterWith(t, sim.Options{Gates: gates, Delays: noDelays()})
		b, stop := s.startReplicaWith(t, loopbackMedia)
		f := &bootFixture{Backend: b, cluster: s, images: startImageServer(t)}
		f.requireOutcome(t, f.boot(t, "/a.iso", redfish.ResetForceRestart), redfish.TaskCompleted, "")
		f.eject(t, "node-0")
		f.insert(t, "node-0", f.images.URL+"/b.iso")
		for _, target := range []redfish.BootSource{redfish.BootCd, redfish.BootPxe, redfish.BootHdd} {
			previous := f.waitForNode0(t, isSettledOn)
			f.configure(t, modeltest.BootOverride(redfish.BootOnce, target))
			f.reset(t, redfish.ResetForceRestart)
			f.waitForNextGuest(t, previous.VMI.UID)
		}
		stop() // it sends the queued Events
		require.Empty(t, f.undoneEdits(t))
	}
}

func TestEmptyTrayThatTheServerHasLeftInTheBootOrderIsNoUndoneEdit(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, stop := s.startReplicaWith(t, loopbackMedia)
	f := &bootFixture{Backend: b, cluster: s}
	f.bootFromCD(t, redfish.BootOnce)
	f.eject(t, "node-0")
	require.False(t, hasCDLeftBootOrder(f.waitForNode0(t, hasCDState(model.MediaEmpty))))
	f.reset(t, redfish.ResetForceOff)
	f.waitForNode0(t, hasCDLeftBootOrder)
	stop() // it sends the queued Events
	require.Empty(t, f.undoneEdits(t))
}
