package kubevirt

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Admission runs before the API server notices that a name is taken. So the replica that comes second gets a rejection
// in place of AlreadyExists, if the first one's object is the reason.
func TestImportSurvivesTheRejectionOfAnObjectThatAnotherReplicaHasCreated(t *testing.T) {
	t.Parallel()
	quota := apitest.StatusJSON(http.StatusForbidden, "Forbidden", "exceeded quota: one")
	webhook := apitest.StatusJSON(http.StatusUnprocessableEntity, "Invalid",
		`admission webhook "datavolume-validate.cdi.kubevirt.io" denied the request:  Destination PVC cp1/x already exists`)
	for name, tc := range map[string]struct {
		cdi, resource string
		status        int
		response      string
		step          plan.MediaVerb
		created       func(*model.Machine) bool
	}{
		"CDI sees the importer's PVC": {"1.65", "datavolumes", http.StatusUnprocessableEntity, webhook, plan.MediaCreate, hasImporterPod},
		"quota for DataVolumes":       {"1.66", "datavolumes", http.StatusForbidden, quota, plan.MediaCreate, hasVolume},
		"quota for PVCs":              {"1.65", "persistentvolumeclaims", http.StatusForbidden, quota, plan.MediaCreate, hasImporterPod},
		"quota for pods":              {"1.65", "pods", http.StatusForbidden, quota, plan.MediaStartImporter, hasImporterPod},
	} {
		t.Run(name, func(t *testing.T) {
			images, s := startTLSImageServer(t), startClusterWith(t, sim.Options{Delays: noDelays(), CDI: tc.cdi, Program: runImporter})
			release := images.blockDownload("/slow.iso")
			first, _ := s.startReplicaWith(t, importerMedia())
			task := first.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
			first.waitFor(t, "node-1", tc.created)

			var rejected atomic.Bool
			second, _ := s.startReplicaWith(t, importerMedia(), withResponseIf(func(r *http.Request) bool {
				matches := r.Method == http.MethodPost && strings.HasSuffix(r.URL.Path, "/"+tc.resource)
				if matches {
					rejected.Store(true)
				}
				return matches
			}, tc.status, tc.response))
			m := second.waitFor(t, "node-1", tc.created)
			require.NoError(t, second.media.Execute(t.Context(), m, plan.MediaStep{Verb: tc.step, Device: redfish.MediaCd}))
			require.True(t, rejected.Load())
			require.Equal(t, redfish.TaskRunning, second.taskState(t, task))

			release()
			first.waitFor(t, "node-1", hasCDState(model.MediaReady))
			require.Equal(t, redfish.TaskCompleted, first.taskState(t, task))
		})
	}
}

// A second import would take the disc from a guest that has started with the first.
func TestSlowInsertKeepsTheSameImageThatAnotherRequestHasImportedMeanwhile(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ hasOlderImage, isLagging bool }{
		"empty drive":              {},
		"older image at the URL":   {hasOlderImage: true},
		"DataVolume is not cached": {isLagging: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			images, s := startImageServer(t), startCluster(t)
			fast, _ := s.startReplicaWith(t, loopbackMedia)
			var slow *Backend
			if tc.isLagging {
				slow = s.startLaggingReplica(t)
			} else {
				slow, _ = s.startReplicaWith(t, loopbackMedia)
			}
			var size atomic.Int64
			var holdsNextRequest atomic.Bool
			released := make(chan struct{})
			images.HandleFunc("/x.iso", func(w http.ResponseWriter, r *http.Request) {
				if holdsNextRequest.Swap(false) {
					select {
					case <-released:
					case <-t.Context().Done():
					}
				}
				http.ServeContent(w, r, "x.iso", time.Time{}, strings.NewReader(isoContent[:size.Load()]))
			})
			image := images.URL + "/x.iso"
			if tc.hasOlderImage {
				size.Store(4096)
				fast.requireOutcome(t, fast.insert(t, "node-0", image), redfish.TaskCompleted, "")
			}

			size.Store(8192)
			holdsNextRequest.Store(true)
			system := slow.node0(t)
			var request errgroup.Group
			var slowTask redfish.TaskID
			request.Go(func() (err error) {
				slowTask, err = system.InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: image})
				return err
			})
			poll.Until(t, func() bool { return !holdsNextRequest.Load() }, poll.Timeout, time.Millisecond)
			fast.requireOutcome(t, fast.insert(t, "node-0", image), redfish.TaskCompleted, "")
			close(released)

			require.NoError(t, request.Wait())
			require.Empty(t, slowTask)
		})
	}
}
