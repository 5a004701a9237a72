package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// startLaggingReplica runs a replica whose watches deliver nothing after the initial lists.
func (s *testCluster) startLaggingReplica(t *testing.T) *Backend {
	t.Helper()
	s.SetUsers(sim.User{Name: "lagging", Token: "lagging"})
	s.Faults().Add(sim.Rule{User: "lagging", WatchLag: time.Hour})
	b, _ := s.startReplicaWith(t, loopbackMedia, func(o *Options) { o.Config = s.RESTConfigFor("lagging") })
	return b
}

func TestResetIsDecidedOnLiveState(t *testing.T) {
	t.Parallel()
	for _, strategy := range []model.RunStrategy{model.Always, model.Manual, model.RerunOnFailure} {
		t.Run(string(strategy), func(t *testing.T) {
			t.Parallel()
			s := startCluster(t)
			s.annotateVM(t, "node-0", markers.RunStrategy, string(strategy))
			current, _ := s.startReplica(t)
			current.reset(t, redfish.ResetForceOff)
			current.waitForNode0(t, isStopped)
			lagging := s.startLaggingReplica(t)

			current.reset(t, redfish.ResetOn)
			current.waitForNode0(t, isOn)
			lagging.reset(t, redfish.ResetForceOff)
			current.waitForNode0(t, isOff)

			current.reset(t, redfish.ResetOn)
			current.waitForNode0(t, isOn)
			lagging.reset(t, redfish.ResetOn) // caches the running VMI
			current.reset(t, redfish.ResetForceOff)
			current.waitForNode0(t, isOff)
			lagging.reset(t, redfish.ResetOn)
			current.waitForNode0(t, isOn)
		})
	}
}

func TestBootAndMediaChangesAreDecidedOnLiveState(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	current, _ := s.startReplicaWith(t, loopbackMedia)
	lagging, images := s.startLaggingReplica(t), startImageServer(t).URL
	insert := func(b *Backend, image string) (redfish.TaskID, error) {
		return b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images + image})
	}

	current.configure(t, redfish.Change{Enabled: new(redfish.BootContinuous), Target: new(redfish.BootHdd)})
	lagging.configure(t, redfish.Change{Enabled: new(redfish.BootDisabled)})
	current.waitForNode0(t, func(m *model.Machine) bool { return !m.Override().IsArmed() })

	task, err := insert(current, "/a.iso")
	require.NoError(t, err)
	found, err := lagging.Task(t.Context(), modeltest.Principal("cp1"), task)
	require.NoError(t, err)
	require.Equal(t, task, found.ID)

	current.waitForNode0(t, hasCDState(model.MediaReady))
	task, err = insert(lagging, "/a.iso")
	require.NoError(t, err)
	require.Empty(t, task, "the image is inserted, although its DataVolume is not cached")

	require.NoError(t, current.node0(t).EjectMedia(t.Context(), redfish.MediaCd, nil))
	_, err = insert(lagging, "/b.iso")
	require.NoError(t, err, "the device is empty")

	require.NoError(t, lagging.node0(t).EjectMedia(t.Context(), redfish.MediaCd, nil))
	_, err = insert(current, "/a.iso")
	require.NoError(t, err)
	require.NoError(t, lagging.node0(t).EjectMedia(t.Context(), redfish.MediaCd, nil))
	current.waitForNode0(t, hasCDState(model.MediaEmpty))
}

func TestChangesFailWithoutALiveRead(t *testing.T) {
	t.Parallel()
	for _, resource := range []string{"virtualmachines", "virtualmachineinstances"} {
		s := startCluster(t)
		b, _ := s.startReplica(t)
		b.waitForNode0(t, isOn)
		s.Faults().Add(sim.Rule{Verb: "list", Resource: resource, Status: http.StatusInternalServerError})
		require.ErrorIs(t, b.tryReset(t, "node-0", redfish.ResetOn), redfish.ErrUnavailable)
		require.ErrorIs(t, b.node0(t).EjectMedia(t.Context(), redfish.MediaCd, nil), redfish.ErrUnavailable)
		require.ErrorIs(t, b.node0(t).Configure(t.Context(), redfish.Change{Enabled: new(redfish.BootDisabled)}), redfish.ErrUnavailable)
		_, err := b.Task(t.Context(), modeltest.Principal("cp1"), "cp1.node-0.abc")
		require.ErrorIs(t, err, redfish.ErrUnavailable)
		_, err = b.Task(t.Context(), modeltest.Principal("other"), "cp1.node-0.abc")
		require.ErrorIs(t, err, redfish.ErrNotFound, "a hidden VM is not read")
	}
}

func TestChangeOfAVMThatIsNoLongerExposedIsRejected(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.patchExternally(t, "VirtualMachine", `[{"op":"add","path":"/metadata/labels","value":{"bmc":"yes"}}]`)
	lagging := s.startLaggingReplica(t)
	lagging.Expose(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1", Labels: map[string]string{"bmc": "yes"}}}))
	s.patchExternally(t, "VirtualMachine", `[{"op":"remove","path":"/metadata/labels/bmc"}]`)
	require.ErrorIs(t, lagging.tryReset(t, "node-0", redfish.ResetForceOff), redfish.ErrNotFound)
}

func TestProtectionSeesResetsOnOtherReplicas(t *testing.T) {
	t.Parallel()
	s, current := startProtectedMembers(t, "Refuse")
	lagging := s.startLaggingReplica(t)
	require.NoError(t, current.tryReset(t, "prod-0", redfish.ResetPause))
	require.ErrorIs(t, lagging.tryReset(t, "prod-1", redfish.ResetForceOff), redfish.ErrConflict)

	require.NoError(t, current.tryReset(t, "prod-0", redfish.ResetResume))
	current.waitFor(t, "prod-0", (*model.Machine).IsReady)
	require.NoError(t, lagging.tryReset(t, "prod-1", redfish.ResetForceOff))
}

// Another replica stores the start when an installer has rebooted. This one still has that installer in its cache.
func TestPendingStartIsNotEndedByAGuestThatOnlyTheCacheHas(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	current, stop := s.startReplica(t)
	current.patchVM(t, `{"spec":{"runStrategy":"Manual"}}`)
	installer := current.waitForNode0(t, isOn)
	s.SetUsers(sim.User{Name: "lagging", Token: "lagging"})
	deliver := s.Faults().Add(sim.Rule{User: "lagging", Resource: "virtualmachineinstances", WatchLag: time.Hour})
	lagging, _ := s.startReplicaWith(t, loopbackMedia, func(o *Options) { o.Config = s.RESTConfigFor("lagging") })
	lagging.waitForCapabilities(t) // after a conflict, the detection would refresh the cache
	current.triggerGuestAction(t, "shutdown")
	current.waitForNode0(t, isOff)
	stop()

	start := modeltest.PendingStart("a1")
	start.Since = time.Now()
	s.annotateVM(t, "node-0", markers.PowerOn, start.String())
	lagging.waitForNode0(t, func(m *model.Machine) bool {
		return !m.IsActive() || m.PendingStart != nil && !m.PendingStart.IsWaiting()
	})
	deliver()
	lagging.waitForNode0(t, func(m *model.Machine) bool { return hasRun(m) && m.VMI.UID != installer.VMI.UID })
}
