package kubevirt

import (
	"bytes"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

func serveWithLength(content []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, bytes.NewReader(content))
	}
}

func serveWithoutLength(content []byte) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.(http.Flusher).Flush()
		_, _ = w.Write(content)
	}
}

// handleApart answers the server's probes in another way than the importer's download.
func (s *imageServer) handleApart(path string, probe, download http.HandlerFunc) {
	s.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead || r.Header.Get("Range") != "" {
			probe(w, r)
		} else {
			download(w, r)
		}
	})
}

// busyAtFirst leaves the measuring to the probe in the background.
func busyAtFirst(then http.HandlerFunc) http.HandlerFunc {
	var asked atomic.Bool
	return func(w http.ResponseWriter, r *http.Request) {
		if asked.Swap(true) {
			then(w, r)
		} else {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	}
}

func TestBootImageLeavesTheGuestAloneIfTheImporterGetsAFragment(t *testing.T) {
	t.Parallel()
	disc := iso.Disc(iso.BIOS, iso.UEFI)
	for name, c := range map[string]struct {
		probe, download http.HandlerFunc
		reason          string
	}{
		"shorter length":                {serveWithLength(disc), serveWithLength(disc[:20000]), "20000 bytes"},
		"no length":                     {serveWithLength(disc), serveWithoutLength(disc[:20000]), "20000 bytes"},
		"measured in the background":    {busyAtFirst(serveWithLength(disc)), serveWithLength(disc[:len(disc)-1]), "262143 bytes"},
		"never measured":                {serveWithoutLength(disc), serveWithoutLength(disc[:100000]), "100000 of its 262144 bytes"},
		"never measured, cut too early": {serveWithoutLength(disc), serveWithoutLength(disc[:20000]), "not an ISO image"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			images := startTLSImageServer(t)
			images.handleApart("/cut.iso", c.probe, c.download)
			b, _ := startClusterWith(t, oldCDIOptions()).startReplicaWith(t, importerMedia())
			b.resetVM(t, "node-1", redfish.ResetOn)
			before := b.waitFor(t, "node-1", isSettledOn)

			medium := redfish.Medium{Image: images.URL + "/cut.iso", Verify: new(false)}
			_, _, err := b.systemNamed(t, "node-1").BootImage(t.Context(), medium, redfish.ResetForceRestart, oem.BootImageOptions{OverwriteData: true})
			require.NoError(t, err)
			m := b.waitFor(t, "node-1", func(m *model.Machine) bool {
				return m.BootAction().Is(model.ActionFailed) || m.Medium(redfish.MediaCd).Is(model.MediaReady)
			})
			require.True(t, m.BootAction().Is(model.ActionFailed))
			require.Contains(t, m.VM.Annotations.BootAction, c.reason)
			require.Equal(t, before.VMI.UID, m.VMI.UID)
		})
	}
}

func TestImportAfterTheSourceHasChangedMeasuresItAgain(t *testing.T) {
	t.Parallel()
	first := iso.Image("GUEST-CONTENT live")
	second := append(bytes.Clone(first), make([]byte, 4096)...)
	var hasChanged atomic.Bool
	probe := func(w http.ResponseWriter, r *http.Request) {
		if hasChanged.Load() {
			serveWithLength(second)(w, r)
		} else {
			serveWithLength(first)(w, r)
		}
	}
	images := startTLSImageServer(t)
	images.handleApart("/latest.iso", probe, serveWithLength(second))
	b, _ := startClusterWith(t, oldCDIOptions()).startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/latest.iso"})
	m := b.waitFor(t, "node-1", func(m *model.Machine) bool { return !m.Medium(redfish.MediaCd).Is(model.MediaImporting) })
	require.Contains(t, m.Medium(redfish.MediaCd).Message, "has changed")

	hasChanged.Store(true)
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/latest.iso"})
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
}
