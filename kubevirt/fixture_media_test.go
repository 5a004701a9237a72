package kubevirt

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// isoContent is an installer image in the format of package guest.
var isoContent = "GUEST-CONTENT live\n" + strings.Repeat("\x00", 40<<10)

// imageServer serves /a.iso and /b.iso. Tests can register further paths.
type imageServer struct {
	*httptest.Server
	*http.ServeMux
}

func startImageServer(t *testing.T) *imageServer {
	t.Helper()
	return newImageServer(t, (*httptest.Server).Start)
}

// startTLSImageServer starts a server with an untrusted certificate.
func startTLSImageServer(t *testing.T) *imageServer {
	t.Helper()
	return newImageServer(t, (*httptest.Server).StartTLS)
}

func newImageServer(t *testing.T, start func(*httptest.Server)) *imageServer {
	t.Helper()
	s := &imageServer{ServeMux: http.NewServeMux()}
	s.HandleFunc("/a.iso", serveISO)
	s.HandleFunc("/b.iso", serveISO)
	s.Server = httptest.NewUnstartedServer(s.ServeMux)
	s.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	start(s.Server)
	t.Cleanup(s.Close)
	return s
}

func serveISO(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoContent))
}

// handleDownload lets probes of path succeed and passes the importer's request to download.
func (s *imageServer) handleDownload(path string, download http.HandlerFunc) {
	s.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead || r.Header.Get("Range") != "" {
			w.Header().Set("Content-Length", strconv.Itoa(len(isoContent)))
			return
		}
		download(w, r)
	})
}

// blockDownload serves an image at path, but blocks its download until release is called.
func (s *imageServer) blockDownload(path string) (release func()) {
	open := make(chan struct{})
	s.handleDownload(path, func(w http.ResponseWriter, r *http.Request) {
		select {
		case <-open:
			serveISO(w, r)
		case <-r.Context().Done():
		}
	})
	return func() { close(open) }
}

// serveWithAuth serves an image to the user "me" with the password "s3cret".
func (s *imageServer) serveWithAuth(path string) {
	s.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		serveISO(w, r)
	})
}

// loopbackMedia allows images from the tests' own servers.
var loopbackMedia = MediaOptions{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}

func (b *Backend) virtualMedia(t *testing.T, name string, device redfish.MediaID) redfish.VirtualMedia {
	t.Helper()
	for _, d := range b.systemNamed(t, name).Describe().Media {
		if d.ID == device {
			return d
		}
	}
	return redfish.VirtualMedia{}
}

func (b *Backend) insert(t *testing.T, name, image string) redfish.TaskID {
	t.Helper()
	task, err := b.systemNamed(t, name).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: image})
	require.NoError(t, err)
	return task
}

func (b *Backend) eject(t *testing.T, name string) {
	t.Helper()
	require.NoError(t, b.systemNamed(t, name).EjectMedia(t.Context(), redfish.MediaCd, nil))
}

func hasCDState(state model.MediaState) func(m *model.Machine) bool {
	return func(m *model.Machine) bool { return m.Medium(redfish.MediaCd).Is(state) }
}

// hasVolume reports whether there is a volume for the CD.
func hasVolume(m *model.Machine) bool { return m.Volume(redfish.MediaCd) != nil }

// waitForNoVolumes waits until the cache has no media volumes.
func (b *Backend) waitForNoVolumes(t *testing.T) {
	t.Helper()
	poll.Until(t, func() bool { return len(b.store.VolumeKeys("cp1")) == 0 }, poll.Timeout, time.Millisecond)
}

// runImporter is the entry point of the importer's container in the simulator.
func runImporter(ctx context.Context, c sim.Container) (int, string) {
	job, err := importer.FromEnvironment(func(name string) (string, bool) { value, set := c.Env[name]; return value, set })
	if err == nil {
		err = importer.Run(ctx, job, importer.Options{
			Target: func() (io.WriteCloser, error) { return c.Open(c.Args[2]) }, Logger: slog.New(slog.DiscardHandler),
		})
	}
	if err != nil {
		return importer.ExitCode(err), err.Error()
	}
	return 0, ""
}

// oldCDIOptions describes a cluster whose CDI cannot skip TLS verification.
func oldCDIOptions() sim.Options {
	return sim.Options{Delays: noDelays(), CDI: "1.65", Program: runImporter}
}

// importerMedia returns options that enable the built-in importer.
func importerMedia() MediaOptions {
	options := loopbackMedia
	options.Importer.Image = "registry.example.test/kubevirt-redfish:v1"
	return options
}

func (b *Backend) insertUnverified(t *testing.T, device redfish.MediaID, medium redfish.Medium) redfish.TaskID {
	t.Helper()
	medium.Verify = new(false)
	task, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), device, medium)
	require.NoError(t, err)
	return task
}

// hasImporterPod reports whether the CD has a pod of the built-in importer.
func hasImporterPod(m *model.Machine) bool {
	return m.Volume(redfish.MediaCd) != nil && m.Volume(redfish.MediaCd).Pod != nil
}

// waitForCleanup waits until no volume, pod or Secret of the service is left.
func (b *Backend) waitForCleanup(t *testing.T) {
	t.Helper()
	b.waitForNoVolumes(t)
	managed := metav1.ListOptions{LabelSelector: "app.kubernetes.io/managed-by=kubevirt-redfish"}
	core := b.kubeClient(t).CoreV1()
	poll.Until(t, func() bool {
		pods, err := core.Pods("cp1").List(t.Context(), managed)
		require.NoError(t, err)
		pvcs, err := core.PersistentVolumeClaims("cp1").List(t.Context(), managed)
		require.NoError(t, err)
		secrets, err := core.Secrets("cp1").List(t.Context(), managed)
		require.NoError(t, err)
		return len(pods.Items)+len(pvcs.Items)+len(secrets.Items) == 0
	}, poll.Timeout, 10*time.Millisecond)
}
