package kubevirt

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// describedAfter returns the system as a client reads it some time after noon.
func describedAfter(m *machine, d time.Duration) *redfish.System {
	return described(m, nil, func(h *handle) { h.now = noon.Add(d) })
}

func falseSinceNoon(reason, message string) *condition {
	return &condition{status: "False", reason: reason, message: message, since: noon}
}

func TestStalledImportIsReportedWithItsCause(t *testing.T) {
	unbound := falseSinceNoon("Pending", "PVC Pending")
	for name, tc := range map[string]struct {
		bound, running *condition
		cause          string
		atOnce         bool
	}{
		"quota for scratch space": {falseSinceNoon("Pending", "forbidden: exceeded quota: storage"), falseSinceNoon("Scratch space required", ""), "exceeded quota", true},
		"quota for the pod":       {unbound, falseSinceNoon("ErrExceededQuota", "exceeded quota: pods"), "exceeded quota", true},
		"unschedulable importer":  {unbound, falseSinceNoon("Unschedulable", "Importer pod cannot be scheduled"), "cannot be scheduled", false},
		"importer image":          {nil, falseSinceNoon("ImagePullFailed", ""), "ImagePullFailed", false},
		"no provisioner":          {falseSinceNoon("Pending", "waiting for a volume to be created"), nil, "waiting for a volume", false},
		"CDI does nothing":        {nil, nil, "has not started", false},
	} {
		t.Run(name, func(t *testing.T) {
			v := volumeIn("pending")
			v.created, v.bound, v.running, v.progress = noon, tc.bound, tc.running, ""
			m := withDrive(machineIn(halted, "hold"), mediumIn("importing"), v)
			require.Equal(t, tc.atOnce, describedAfter(m, 5*time.Second).Media[0].Status.Health == redfish.HealthWarning)
			system := describedAfter(m, 90*time.Second)
			for _, status := range []redfish.Status{system.Status, system.Media[0].Status} {
				require.Equal(t, redfish.HealthWarning, status.Health)
				require.Contains(t, fmt.Sprint(status.Conditions), tc.cause)
			}
			require.Len(t, system.Tasks, 2)
			for _, task := range system.Tasks {
				require.Contains(t, task.Message, tc.cause)
			}
			early, late := handle{found: found{machine: m}, now: noon}, handle{found: found{machine: m}, now: noon.Add(90 * time.Second)}
			require.NotEqual(t, early.Version(), late.Version(), "cached responses expire")
			at := atNoon
			at.now = noon.Add(at.timeout)
			require.Contains(t, mediaStep(m, at).why, tc.cause)
		})
	}
}

func TestRunningImportIsStalledOnlyWithoutProgress(t *testing.T) {
	s, now := newStore(auth.NewExposure(nil)), noon
	s.now = func() time.Time { return now }
	s.setVM(node0, withDrive(machineFor("off"), mediumIn("importing")).vm)
	healthAt := func(d time.Duration, progress string) redfish.Health {
		v := volumeIn("importing")
		// With populators the target PVC is unbound until the end.
		now, v.progress, v.bound, v.running = noon.Add(d), progress, falseSinceNoon("Pending", "PVC Pending"), &condition{status: "True", since: noon}
		s.setVolume(v.key, v)
		return describedAfter(s.get(node0), d).Media[0].Status.Health
	}
	require.Equal(t, redfish.HealthOK, healthAt(0, "1%"))
	require.Equal(t, redfish.HealthOK, healthAt(2*time.Minute, "2%"))
	require.Equal(t, redfish.HealthWarning, healthAt(3*time.Minute, "2%"))
}

func TestPermanentImporterErrorsEndTheImport(t *testing.T) {
	for message, hint := range map[string]string{
		"tls: failed to verify certificate: x509: certificate signed by unknown authority": "cert_config_map",
		"expected status code 200, got 403. Status: 403 Forbidden":                         "403",
		"the source answers 401": "401",
	} {
		v := volumeIn("404")
		v.running.message = message
		a := mediaStep(withDrive(machineFor("off"), mediumIn("importing"), v), atNoon)
		require.Equal(t, mediaGiveUp, a.do, message)
		require.Contains(t, a.why, hint)
	}
}

func TestImportThatAVMIWaitsForTimesOut(t *testing.T) {
	v := volumeIn("wait")
	v.phase, v.progress, v.bound = volumePendingPopulation, "", falseSinceNoon("Pending", "not enough free storage")
	m := withDrive(machineIn(always, "scheduling"), mediumIn("ready"), v)
	m.vmi.created, m.vmi.hardware.slots = noon, []slot{{device: redfish.MediaCd, claim: v.name}}
	require.Contains(t, fmt.Sprint(describedAfter(m, 90*time.Second).Status), "not enough free storage")
	at := atNoon
	at.now = noon.Add(at.timeout)
	require.Contains(t, mediaStep(m, at).why, "not enough free storage")
	m.vmi = nil
	require.Equal(t, mediaWait, mediaStep(m, at).do, "without a consumer there is nothing to wait for")
}

func TestLibvirtErrorIsReportedBetweenRetries(t *testing.T) {
	m := with(always, "scheduling", func(m *machine) { m.vmi.phase, m.vmi.node, m.vmi.created = "Scheduled", "host-1", noon }, onVMI("Synchronized", "False", "", "unsupported CPU mode"))
	m.vmi.conditions = nil
	m.remember()
	require.Equal(t, redfish.HealthOK, describedAfter(m, 5*time.Second).Status.Health)
	status := describedAfter(m, 90*time.Second).Status
	require.Equal(t, redfish.HealthWarning, status.Health)
	require.Contains(t, fmt.Sprint(status.Conditions), "unsupported CPU mode")
	m.vmi.phase = phaseRunning
	m.remember()
	require.Empty(t, describedAfter(m, 90*time.Second).Status.Conditions)
}

func TestDiscThatTheGuestKeepsIsReported(t *testing.T) {
	old := volumeIn("old")
	vmi := decoded[wireVMI, *vmiRecord](t, `{"metadata":{"uid":"vmi-1","resourceVersion":"9"},"spec":{"domain":{"devices":{"disks":[{"name":"kubevirt-redfish-cd","cdrom":{}}]}}},
"status":{"phase":"Running","volumeStatus":[{"name":"kubevirt-redfish-cd","phase":"Ready","persistentVolumeClaimInfo":{"claimName":"`+old.name+`"}}]}}`)
	inserted := mediumIn("ready-hot")
	inserted.Ended = noon
	for _, m := range []*machine{withDrive(machineFor("on"), mediumIn("empty"), old), withDrive(machineFor("on"), inserted, old, volumeIn("done"))} {
		m.vmi = vmi
		early, late := describedAfter(m, time.Second).Media[0].Status, describedAfter(m, 90*time.Second).Media[0].Status
		require.Equal(t, redfish.HealthOK, early.Health)
		require.Len(t, early.Conditions, 1)
		require.NotContains(t, early.Conditions[0].Message, "next start")
		require.Equal(t, redfish.HealthWarning, late.Health)
		require.Contains(t, late.Conditions[0].Message, "ejected medium")
		require.Equal(t, mediaWait, mediaStep(m, atNoon).do, "its volume is in use")
	}
}

func TestImportTimesOutWhileDataVolumesAreUnreadable(t *testing.T) {
	for _, state := range []string{"importing", "ready-hot"} {
		m := withDrive(machineIn(halted, "hold"), mediumIn(state), volumeIn("pending"))
		require.Equal(t, mediaWait, unreadableStep(m, noon, time.Hour).do)
		require.Equal(t, mediaGiveUp, unreadableStep(m, noon.Add(time.Hour), time.Hour).do, state)
	}
}
