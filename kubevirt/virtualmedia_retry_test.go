package kubevirt

import (
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// failImport inserts a medium into node-1, whose import must fail.
func (b *Backend) failImport(t *testing.T, device redfish.MediaID, medium redfish.Medium) {
	t.Helper()
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), device, medium)
	require.NoError(t, err)
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.Medium(device).Is(model.MediaFailed) })
}

func (b *Backend) selectCD(t *testing.T) {
	t.Helper()
	require.NoError(t, b.systemNamed(t, "node-1").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
}

// serveOnceRepaired passes the probes of path, but fails its downloads until repair is called.
func (s *imageServer) serveOnceRepaired(path string) (repair func()) {
	var repaired atomic.Bool
	s.handleDownload(path, func(w http.ResponseWriter, r *http.Request) {
		if !repaired.Load() {
			http.NotFound(w, r)
			return
		}
		serveISO(w, r)
	})
	return func() { repaired.Store(true) }
}

func runsWithCD(m *model.Machine) bool { return hasRun(m) && m.IsInGuest(redfish.MediaCd) }

func unverifiedMedia() MediaOptions {
	options := loopbackMedia
	options.Unverified = true
	return options
}

// Ironic never repeats InsertMedia, but it does repeat On.
func TestOnRetriesAFailedImportWithTheCurrentConfiguration(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia, withCDIProxyCA("user-ca-bundle"))
	b.selectCD(t)
	b.failImport(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.failImport(t, redfish.MediaUSB, redfish.Medium{Image: images.URL + "/b.iso"})

	err := b.tryReset(t, "node-1", redfish.ResetOn)
	require.ErrorIs(t, err, redfish.ErrConflict, "the importer has shown that CDI's CAs do not help")
	require.ErrorContains(t, err, "not signed by a trusted CA")

	denied := unverifiedMedia()
	denied.Sources.Policy.DenyAll = true
	b.SetMedia(denied)
	require.ErrorContains(t, b.tryReset(t, "node-1", redfish.ResetOn), "is not allowed", "the response has the current cause")

	b.SetMedia(unverifiedMedia())
	b.resetVM(t, "node-1", redfish.ResetForceOff)
	require.True(t, hasCDState(model.MediaFailed)(b.systemNamed(t, "node-1").Machine), "only a start retries")
	b.resetVM(t, "node-1", redfish.ResetOn)
	require.True(t, b.waitFor(t, "node-1", runsWithCD).IsInGuest(redfish.MediaUSB), "an installer may need its configuration drive")
}

func TestRetryKeepsTheVerificationThatAClientAskedFor(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, unverifiedMedia(), withCDIProxyCA("user-ca-bundle"))
	b.selectCD(t)
	b.failImport(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso", Verify: new(true)})
	require.ErrorContains(t, b.tryReset(t, "node-1", redfish.ResetOn), "not signed by a trusted CA")
	require.NoError(t, b.systemNamed(t, "node-1").VerifyMedia(t.Context(), redfish.MediaCd, new(false)))
	b.resetVM(t, "node-1", redfish.ResetOn)
	b.waitFor(t, "node-1", runsWithCD)
}

func TestImportWithCredentialsIsNotRetried(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	repair := images.serveOnceRepaired("/late.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.selectCD(t)
	b.failImport(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/late.iso", UserName: "me", Password: "s3cret"})
	repair()
	err := b.tryReset(t, "node-1", redfish.ResetOn)
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.ErrorContains(t, err, "password")
	require.ErrorContains(t, err, "404")
}

// A stale failure must not hold up a restart, such as that of a fence agent.
func TestStartDoesNotRetryAMediumThatItDoesNotBootFrom(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.serveOnceRepaired("/never.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.failImport(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/never.iso"})
	b.resetVM(t, "node-1", redfish.ResetOn)
	require.EqualValues(t, 1, b.waitFor(t, "node-1", hasRun).Medium(redfish.MediaCd).Insertion)
}

func TestTwoReplicasRetryAnImportOnce(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	repair := images.serveOnceRepaired("/late.iso")
	first, _ := s.startReplicaWith(t, loopbackMedia)
	second, _ := s.startReplicaWith(t, loopbackMedia)
	require.NoError(t, first.systemNamed(t, "node-1").Configure(t.Context(), httpBoot(images.URL+"/late.iso")))
	first.waitFor(t, "node-1", hasCDState(model.MediaFailed))
	repair()
	var wg sync.WaitGroup
	var errs [2]error
	for i, b := range []*Backend{first, second} {
		system := b.systemNamed(t, "node-1")
		wg.Go(func() { _, _, errs[i] = system.Reset(t.Context(), redfish.ResetOn, nil) })
	}
	wg.Wait()
	require.Equal(t, [2]error{}, errs)
	medium := first.waitFor(t, "node-1", runsWithCD).Medium(redfish.MediaCd)
	require.EqualValues(t, 2, medium.Insertion)
	require.True(t, medium.IsHTTPBootImage(), "the service still ejects it")
}

// KubeVirt would wait for the volume without end.
func TestStartImportsADeletedVolumeAgain(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/a.iso")
	volume := b.waitFor(t, "node-1", hasCDState(model.MediaReady)).Volume(redfish.MediaCd)
	require.NoError(t, b.cdiClient(t).CdiV1beta1().DataVolumes("cp1").Delete(t.Context(), volume.Name, metav1.DeleteOptions{}))
	b.waitForNoVolumes(t)
	b.resetVM(t, "node-1", redfish.ResetOn)
	require.EqualValues(t, 2, b.systemNamed(t, "node-1").Medium(redfish.MediaCd).Insertion)
	b.waitFor(t, "node-1", runsWithCD)
}

func TestStartThatBeginsToWaitDuringTheProbeFailsWithIt(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	var requests atomic.Int32
	waiting := make(chan struct{})
	images.HandleFunc("/gone.iso", func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) <= 2 { // the HEAD and the GET during InsertMedia
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		select {
		case <-waiting:
			http.NotFound(w, r)
		case <-r.Context().Done():
		}
	})
	b.selectCD(t)
	b.insert(t, "node-1", images.URL+"/gone.iso")
	poll.Until(t, func() bool { return requests.Load() > 2 }, poll.Timeout, time.Millisecond)
	b.resetVM(t, "node-1", redfish.ResetOn)
	close(waiting)

	m := b.waitFor(t, "node-1", hasCDState(model.MediaFailed))
	require.Equal(t, record.StartFailed, m.PendingStart.State)
}
