package compat

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// The devices from which a guest boots.
const (
	fromDisk = "root"
	fromCD   = markers.CdDisk
)

// holdOffTime is how long a client has to power on after its installer's power-off.
const holdOffTime = 45 * time.Second

// handoverCase is work that a released replica begins and a new one finishes.
type handoverCase struct {
	run func(*handover)
	// guests has the boot device of each VMI that the VM may ever have had. The last one must run.
	guests []string
	// only limits the case to one run strategy. By default it runs under Always and under Manual.
	only virtv1.VirtualMachineRunStrategy
}

var handoverCases = map[string]handoverCase{
	"On during an import": {guests: []string{fromCD}, run: func(h *handover) {
		h.insertAndBootOnce()
		h.reset("On")
		h.replaceReplica()
		h.finishDownload()
	}},
	"On during a shutdown": {guests: []string{fromDisk, fromDisk}, run: func(h *handover) {
		h.startFromDisk()
		h.reset("GracefulShutdown")
		h.reset("On")
		h.replaceReplica()
		h.tellGuest("shutdown")
	}},
	"ForceRestart during an import": {guests: []string{fromDisk, fromCD}, run: func(h *handover) {
		h.startFromDisk()
		h.insertAndBootOnce()
		h.reset("ForceRestart")
		h.replaceReplica()
		h.finishDownload()
	}},

	"hold of a running installer, and the client powers on": {only: virtv1.RunStrategyAlways, guests: []string{fromCD, fromDisk}, run: func(h *handover) {
		h.holdInstaller()
		h.replaceReplica()
		h.powerOnAfter(h.powerOffInstaller())
	}},
	"hold of an ended installer, and the client powers on": {only: virtv1.RunStrategyAlways, guests: []string{fromCD, fromDisk}, run: func(h *handover) {
		h.holdInstaller()
		off := h.powerOffInstaller()
		h.replaceReplica()
		h.powerOnAfter(off)
	}},
	"hold, and nobody powers on": {only: virtv1.RunStrategyAlways, guests: []string{fromCD, fromDisk}, run: func(h *handover) {
		h.holdInstaller()
		off := h.powerOffInstaller()
		h.replaceReplica()
		h.waitForGuest(fromDisk)
		require.GreaterOrEqual(h.T, time.Since(off), holdOffTime)
	}},

	"installer reboots after the handover": {only: virtv1.RunStrategyManual, guests: []string{fromCD, fromDisk}, run: func(h *handover) {
		h.startInstaller()
		h.replaceReplica()
		h.tellGuest("reboot")
	}},
	"installer reboots while no replica runs": {only: virtv1.RunStrategyManual, guests: []string{fromCD, fromDisk}, run: func(h *handover) {
		h.startInstaller()
		h.replica.Kill()
		h.tellGuest("reboot")
		h.until("the VMI ends", func() bool { return h.vmi().IsFinal() })
		h.replaceReplica()
	}},

	"BootImage, killed during the import": {guests: []string{fromCD}, run: func(h *handover) {
		h.bootImage("On")
		h.replaceReplica()
		h.finishDownload()
	}},
	"BootImage with ForceRestart, killed during the import": {guests: []string{fromDisk, fromCD}, run: func(h *handover) {
		h.startFromDisk()
		h.bootImage("ForceRestart")
		h.replaceReplica()
		h.finishDownload()
	}},
	"BootImage, killed once it is applied": {guests: []string{fromCD}, run: func(h *handover) {
		h.bootImage("On")
		h.killOnceApplied()
		h.replaceReplica()
	}},
	"BootImage with GracefulRestart, killed once it is applied": {guests: []string{fromDisk, fromCD}, run: func(h *handover) {
		h.startFromDisk()
		h.bootImage("GracefulRestart")
		h.killOnceApplied()
		h.replaceReplica()
		h.tellGuest("shutdown")
	}},
	"BootImage with ForceRestart, killed once it is applied": {guests: []string{fromDisk, fromCD}, run: func(h *handover) {
		// The next replica may cut the power, or leave the guest its grace period.
		h.patchVM(`{"spec": {"template": {"spec": {"terminationGracePeriodSeconds": 15}}}}`)
		h.startFromDisk()
		h.bootImage("ForceRestart")
		h.killOnceApplied()
		h.replaceReplica()
	}},
}

// An upgrade may end a released replica at any point of its work. The new one starts only after that.
func TestNewReplicaFinishesWhatTheReleaseHasBegun(t *testing.T) {
	tier.Full(t, "builds the baseline from the Git history")
	t.Parallel()
	_, released := harness.Release(t, harness.Baseline)
	for name, tc := range handoverCases {
		for _, strategy := range []virtv1.VirtualMachineRunStrategy{virtv1.RunStrategyAlways, virtv1.RunStrategyManual} {
			if tc.only != "" && tc.only != strategy {
				continue
			}
			t.Run(name+"/"+string(strategy), func(t *testing.T) {
				t.Parallel()
				h := startHandover(t, strategy, released)
				tc.run(h)
				h.requireFinished(strategy, tc.guests)
			})
		}
	}
}

func (h *handover) startFromDisk() {
	h.reset("On")
	h.waitForGuest(fromDisk)
	h.until("the system is on", func() bool { return h.powerState() == "On" })
	h.requireTasksCompleted()
}

func (h *handover) insertAndBootOnce() {
	h.request(http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", map[string]string{"Image": h.image})
	h.override("Once", "Cd")
}

// startInstaller returns once the server has ended the override that the installer's VMI consumed.
func (h *handover) startInstaller() {
	h.finishDownload()
	h.insertAndBootOnce()
	h.reset("On")
	h.waitForGuest(fromCD)
	h.until("the override ends", func() bool { return !hasOneTimeOverride(h.vm()) })
	h.requireTasksCompleted()
}

// holdInstaller selects the disk while an installer runs, as Ironic does.
func (h *handover) holdInstaller() {
	h.startInstaller()
	h.override("Continuous", "Hdd")
	require.Contains(h.T, h.vm().Annotations, holdAnnotation)
}

// powerOffInstaller returns a time before the power-off, once the replica has recorded that in the hold.
func (h *handover) powerOffInstaller() time.Time {
	before := time.Now()
	h.tellGuest("shutdown")
	h.until("the hold records the power-off", func() bool {
		return strings.Contains(h.vm().Annotations[holdAnnotation], `"off"`) || mayHaveExpired(before)
	})
	return before
}

// powerOnAfter waits for Off and sends On, as Ironic does.
func (h *handover) powerOnAfter(off time.Time) {
	state := h.powerState()
	require.True(h.T, state == "Off" || mayHaveExpired(off), "the system is %s during the hold", state)
	h.reset("On")
}

// mayHaveExpired is true on a machine so busy that the test has missed the hold.
func mayHaveExpired(off time.Time) bool { return time.Since(off) >= holdOffTime }

func (h *handover) bootImage(resetType string) {
	h.request(http.MethodPost, "/Actions/Oem/KubeVirt.BootImage", map[string]string{"Image": h.image, "ResetType": resetType})
	require.NotEmpty(h.T, h.monitors)
}

// killOnceApplied lets the import finish. The patch that arms the override is the replica's last write.
func (h *handover) killOnceApplied() {
	h.gate.closeAfter(hasOneTimeOverride)
	h.finishDownload()
	h.until("the action is applied", h.gate.isClosed)
	h.replica.Kill()
}

func hasOneTimeOverride(vm *virtv1.VirtualMachine) bool {
	return strings.Contains(vm.Annotations[markers.Boot], `"Once"`)
}

// requireFinished compares the guests last, when no record is left that could start another.
func (h *handover) requireFinished(strategy virtv1.VirtualMachineRunStrategy, guests []string) {
	requireEventually(h.T, guests, func() any { return h.guests.bootDevices() }, "the boot device of each VMI")
	h.requireTasksCompleted()
	h.until("the system is on", func() bool { return h.powerState() == "On" })
	requireEventually(h.T, &strategy, func() any { return h.vm().Spec.RunStrategy }, "the run strategy")
	h.until("the records end", func() bool {
		vm := h.vm()
		isHeld := vm.Annotations[holdAnnotation] != ""
		willStart := strings.Contains(vm.Annotations[markers.PowerOn], `"waiting"`)
		return !isHeld && !willStart && !hasOneTimeOverride(vm)
	})

	last := h.vmi()
	require.Equal(h.T, virtv1.Running, last.Status.Phase)
	require.Nil(h.T, last.DeletionTimestamp)
	require.Empty(h.T, h.vm().Status.StateChangeRequests)
	h.until("the watch shows the last VMI", func() bool { return h.guests.has(last.UID) })
	require.Equal(h.T, guests, h.guests.bootDevices())
}

// requireTasksCompleted asks the current replica for every task that a request has returned.
func (h *handover) requireTasksCompleted() {
	for _, monitor := range h.monitors {
		var response harness.Response
		h.until("the task ends", func() bool {
			response = h.replica.With(admin).Do(h.T, "GET "+monitor, nil)
			return response.Status != http.StatusAccepted
		})
		require.Contains(h.T, []int{http.StatusOK, http.StatusNoContent}, response.Status, "%s: %s", monitor, response.Text)
	}
	h.monitors = nil // a later start replaces the task of an earlier one
}
