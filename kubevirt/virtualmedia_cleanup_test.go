package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// importAndEject leaves node-1 with an unused volume, and returns its name.
func (b *Backend) importAndEject(t *testing.T, images *imageServer) string {
	t.Helper()
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	name := b.waitFor(t, "node-1", hasCDState(model.MediaReady)).Volume(redfish.MediaCd).Name
	b.eject(t, "node-1")
	return name
}

func (b *Backend) waitForCDHealth(t *testing.T, want redfish.Health) (status redfish.Status) {
	t.Helper()
	poll.Until(t, func() bool {
		status = b.virtualMedia(t, "node-1", redfish.MediaCd).Status
		return status.Health == want
	}, poll.Timeout, time.Millisecond)
	return status
}

func TestFailedCleanupIsReportedAndDelaysNothing(t *testing.T) {
	for name, tc := range map[string]struct {
		images func(*testing.T) *imageServer
		fault  sim.Rule
		cause  string
	}{
		"protected PVC":     {startTLSImageServer, sim.Rule{Resource: "persistentvolumeclaims", Status: http.StatusUnprocessableEntity}, "rejected our request"},
		"protected pod":     {startTLSImageServer, sim.Rule{Resource: "pods", Status: http.StatusBadRequest}, "rejected our request"},
		"server error":      {startImageServer, sim.Rule{Resource: "datavolumes", Status: http.StatusInternalServerError}, "injected"},
		"permission denied": {startImageServer, sim.Rule{Resource: "datavolumes", Deny: true}, "no RBAC permission to delete datavolumes"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, next, options := startClusterWith(t, oldCDIOptions()), startImageServer(t), importerMedia()
			options.Limit = 1 // the leftover must not take the place
			b, _ := s.startReplicaWith(t, options)
			tc.fault.Verb = "delete"
			removeFault := s.Faults().Add(tc.fault)
			leftover := b.importAndEject(t, tc.images(t))

			b.insert(t, "node-1", next.URL+"/b.iso")
			require.NoError(t, b.systemNamed(t, "node-1").Configure(t.Context(), modeltest.BootOverride(redfish.BootContinuous, redfish.BootCd)))
			b.resetVM(t, "node-1", redfish.ResetOn)
			b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasRun(m) && m.IsInGuest(redfish.MediaCd) })
			message := b.waitForCDHealth(t, redfish.HealthWarning).Conditions[0].Message
			require.Contains(t, message, leftover)
			require.Contains(t, message, tc.cause)
			require.Equal(t, redfish.HealthOK, b.systemNamed(t, "node-1").Describe().Status.Health)

			removeFault()
			b.waitFor(t, "node-1", func(m *model.Machine) bool { return len(m.MediaVolumes()) == 1 && len(m.CleanupFailures) == 0 })
		})
	}
}

func TestImportTimesOutWhileACleanupHangs(t *testing.T) {
	t.Parallel()
	s, images, clock := startCluster(t), startImageServer(t), &offsetClock{}
	images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia, clock.install)
	t.Cleanup(s.Faults().Add(sim.Rule{Verb: "delete", Resource: "datavolumes", Latency: time.Hour}))
	b.importAndEject(t, images)
	task := b.insert(t, "node-1", images.URL+"/slow.iso")
	b.waitFor(t, "node-1", isImportInProgress)
	clock.expireTimeouts(b)
	b.waitFor(t, "node-1", hasCDState(model.MediaFailed))
	require.Equal(t, redfish.TaskException, b.taskState(t, task))
}

func TestImporterPVCIsDeletedOnHarvester(t *testing.T) {
	t.Parallel()
	options := oldCDIOptions()
	options.Harvester = true
	s := startClusterWith(t, options)
	b, _ := s.startReplicaWith(t, importerMedia())
	grant := s.Faults().Add(sim.Rule{Verb: "patch", Resource: "persistentvolumeclaims", Deny: true}) // as in the role of earlier releases
	b.importAndEject(t, startTLSImageServer(t))
	require.Contains(t, b.waitForCDHealth(t, redfish.HealthWarning).Conditions[0].Message, "no RBAC permission to patch persistentvolumeclaims")
	require.False(t, b.permissions.IsDenied(kubeapi.DeletePVCs, "cp1"))
	grant()
	b.waitForCleanup(t)
	b.waitForCDHealth(t, redfish.HealthOK)
}
