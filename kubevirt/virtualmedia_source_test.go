package kubevirt

import (
	"encoding/pem"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func withShortProbeTimeout(o *Options) { o.LookTimeout = 100 * time.Millisecond }

func TestInsertReturnsWhileTheSourceHangs(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.HandleFunc("/never.iso", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	b, _ := s.startReplicaWith(t, loopbackMedia, withShortProbeTimeout)
	task := b.insert(t, "node-1", images.URL+"/never.iso")
	require.Equal(t, redfish.TaskRunning, b.taskState(t, task))
	b.eject(t, "node-1")
}

func TestInvalidSourcesAreRejected(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.HandleFunc("/page.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "index.html", time.Time{}, strings.NewReader("<!DOCTYPE html>"+strings.Repeat(" ", 2048)))
	})
	small := loopbackMedia
	small.MaxSize = 10 << 10
	for name, tc := range map[string]struct {
		image  string
		media  MediaOptions
		reason string
	}{
		"metadata":  {"http://169.254.169.254/a.iso", loopbackMedia, "not allowed"},
		"loopback":  {images.URL + "/a.iso", MediaOptions{}, "not allowed"},
		"scheme":    {"nfs://img.example.test/a.iso", loopbackMedia, "must begin with"},
		"missing":   {images.URL + "/missing.iso", loopbackMedia, "404"},
		"web page":  {images.URL + "/page.iso", loopbackMedia, "web page"},
		"too large": {images.URL + "/a.iso", small, "larger"},
	} {
		t.Run(name, func(t *testing.T) {
			b, stop := s.startReplicaWith(t, tc.media)
			defer stop()
			_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: tc.image})
			var rejection *redfish.Refusal
			require.ErrorIs(t, err, redfish.ErrInvalid)
			require.ErrorAs(t, err, &rejection)
			require.Contains(t, rejection.Reason, tc.reason)
			require.Empty(t, s.takeWrites())
		})
	}
}

func TestSourcesWithoutHEADOrLengthAreImported(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.HandleFunc("/nohead.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		serveISO(w, r)
	})
	images.HandleFunc("/chunked.iso", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(isoContent))
		w.(http.Flusher).Flush()
	})
	options := loopbackMedia
	options.DefaultSize = 3 << 30
	b, _ := s.startReplicaWith(t, options)
	for path, size := range map[string]int64{"/nohead.iso": 1 << 30, "/chunked.iso": 3 << 30} {
		b.insert(t, "node-1", images.URL+path)
		v := b.waitFor(t, "node-1", hasCDState(model.MediaReady)).Volume(redfish.MediaCd)
		created, err := b.cdiClient(t).CdiV1beta1().DataVolumes("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
		require.NoError(t, err)
		require.Equal(t, size, created.Spec.Storage.Resources.Requests.Storage().Value(), path)
		b.eject(t, "node-1")
	}
	b.waitForNoVolumes(t)
}

// A source may respond more slowly than an insert request can wait, or be reachable only from the importer.
func TestImportProceedsIfTheProbeIsSlowOrFails(t *testing.T) {
	t.Parallel()
	deadProxy := func(*http.Request) (*url.URL, error) { return &url.URL{Scheme: "http", Host: "127.0.0.1:1"}, nil }
	for name, tc := range map[string]struct {
		proxy func(*http.Request) (*url.URL, error)
		size  int64
	}{
		"slow source":                  {nil, 1 << 30},
		"unreachable from the service": {deadProxy, 3 << 30},
	} {
		t.Run(name, func(t *testing.T) {
			images, s := startImageServer(t), startCluster(t)
			accepted := make(chan struct{})
			images.HandleFunc("/late.iso", func(w http.ResponseWriter, r *http.Request) {
				select {
				case <-accepted:
					http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoContent))
				case <-r.Context().Done():
				}
			})
			options := loopbackMedia
			options.DefaultSize, options.Sources.Proxy = 3<<30, tc.proxy
			b, _ := s.startReplicaWith(t, options, withShortProbeTimeout)
			b.insert(t, "node-1", images.URL+"/late.iso")
			close(accepted)
			v := b.waitFor(t, "node-1", hasCDState(model.MediaReady)).Volume(redfish.MediaCd)
			created, err := b.cdiClient(t).CdiV1beta1().DataVolumes("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, tc.size, created.Spec.Storage.Resources.Requests.Storage().Value())
		})
	}
}

// The importer downloads the image. The service reads only the headers and at most the first bytes.
func TestImagesDoNotPassThroughTheProcess(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	var probeBytes, importerBytes atomic.Int64
	count := func(w http.ResponseWriter, r *http.Request) {
		counter := &importerBytes
		if r.UserAgent() == "kubevirt-redfish" {
			counter = &probeBytes
		}
		http.ServeContent(countingWriter{w, counter}, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoContent))
	}
	images.HandleFunc("/counted.iso", count)
	images.HandleFunc("/nohead.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead {
			w.WriteHeader(http.StatusMethodNotAllowed)
			return
		}
		count(w, r)
	})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	for _, path := range []string{"/counted.iso", "/nohead.iso"} {
		probeBytes.Store(0)
		importerBytes.Store(0)
		b.insert(t, "node-1", images.URL+path)
		b.waitFor(t, "node-1", hasCDState(model.MediaReady))
		require.LessOrEqual(t, probeBytes.Load(), int64(512), path)
		require.GreaterOrEqual(t, importerBytes.Load(), int64(len(isoContent)), path)
		b.eject(t, "node-1")
	}
	b.waitForNoVolumes(t)
}

// countingWriter counts the bytes of a response body.
type countingWriter struct {
	http.ResponseWriter
	bytes *atomic.Int64
}

func (w countingWriter) Write(p []byte) (int, error) {
	w.bytes.Add(int64(len(p)))
	return w.ResponseWriter.Write(p)
}

func TestReinsertRetriesAFailedImport(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	var available atomic.Bool
	images.HandleFunc("/later.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Range") == "" && !available.Load() {
			http.NotFound(w, r)
			return
		}
		http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoContent))
	})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	first := b.insert(t, "node-1", images.URL+"/later.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaFailed))
	available.Store(true)
	second := b.insert(t, "node-1", images.URL+"/later.iso")
	require.NotEmpty(t, second)
	require.NotEqual(t, first, second)
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, second))
	b.eject(t, "node-1")
	b.waitForNoVolumes(t)
}

func TestFailedImportIsReportedAndCleanedUp(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		download     http.HandlerFunc
		reason       string
		needsTimeout bool // the import fails only when it times out
	}{
		"not found":        {http.NotFound, "404", false},
		"connection reset": {func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, "is not progressing", true},
	} {
		t.Run(name, func(t *testing.T) {
			images, s, clock := startImageServer(t), startCluster(t), &offsetClock{}
			images.handleDownload("/failing.iso", tc.download)
			b, _ := s.startReplicaWith(t, loopbackMedia, clock.install)
			task := b.insert(t, "node-1", images.URL+"/failing.iso?token=s3cret")
			if tc.needsTimeout {
				b.waitFor(t, "node-1", func(m *model.Machine) bool {
					v := m.Volume(redfish.MediaCd)
					return v != nil && v.Restarts >= model.MaxImporterRestarts
				})
				clock.expireTimeouts(b)
			}
			b.waitFor(t, "node-1", hasCDState(model.MediaFailed))
			d := b.virtualMedia(t, "node-1", redfish.MediaCd)
			require.False(t, d.Inserted)
			require.Equal(t, redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthCritical, Conditions: d.Status.Conditions}, d.Status)
			require.Contains(t, d.Status.Conditions[0].Message, tc.reason)
			require.NotContains(t, d.Status.Conditions[0].Message, "s3cret")
			require.Equal(t, redfish.TaskException, b.taskState(t, task))
			require.Equal(t, redfish.HealthWarning, b.systemNamed(t, "node-1").Describe().Status.Health)
			b.waitForNoVolumes(t)
			clock.offset.Store(0)
			b.insert(t, "node-1", images.URL+"/a.iso") // another medium needs no eject
			b.waitFor(t, "node-1", hasCDState(model.MediaReady))
			b.eject(t, "node-1")
			b.waitForNoVolumes(t)
		})
	}
}

func TestImageCredentialsAreInASecretOwnedByTheVolume(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.serveWithAuth("/secret.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia)
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd,
		redfish.Medium{Image: images.URL + "/secret.iso", UserName: "me", Password: "s3cret"})
	require.NoError(t, err)
	m := b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.NotContains(t, m.VM.Annotations.MediaCd, "s3cret")
	require.Equal(t, "me", b.virtualMedia(t, "node-1", redfish.MediaCd).UserName)
	secrets := b.kubeClient(t).CoreV1().Secrets("cp1")
	secret, err := secrets.Get(t.Context(), m.Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, m.Volume(redfish.MediaCd).UID, string(secret.OwnerReferences[0].UID))
	b.eject(t, "node-1")
	b.waitForNoVolumes(t)
	poll.Until(t, func() bool {
		remaining, err := secrets.List(t.Context(), metav1.ListOptions{LabelSelector: "app.kubernetes.io/managed-by=kubevirt-redfish"})
		return err == nil && len(remaining.Items) == 0
	}, poll.Timeout, 10*time.Millisecond)
	require.NotContains(t, s.patchBodies(), "s3cret")
}

// If the dry run has not shown it, the reconciler finds out.
func TestUnverifiedSourcesNeedANewCDI(t *testing.T) {
	t.Parallel()
	for release, state := range map[string]model.MediaState{"1.66": model.MediaReady, "1.65": model.MediaFailed} {
		t.Run(release, func(t *testing.T) {
			s := startClusterWith(t, sim.Options{Delays: noDelays(), CDI: release})
			images := startTLSImageServer(t)
			b, _ := s.startReplicaWith(t, loopbackMedia)
			removeFault := s.Faults().Add(sim.Rule{Verb: "create", Resource: "datavolumes", Status: http.StatusInternalServerError})
			b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
			removeFault()
			m := b.waitFor(t, "node-1", hasCDState(state))
			require.False(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Verify)
			if state == model.MediaFailed {
				require.Contains(t, m.Medium(redfish.MediaCd).Message, "CDI before 1.66")
				b.waitForNoVolumes(t)
			}
		})
	}
}

// Some clients set VerifyCertificate before they insert. The setting survives an eject.
func TestVerifySettingPersistsPerDevice(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	images := startTLSImageServer(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	verify := func(verify bool) {
		require.NoError(t, b.systemNamed(t, "node-1").VerifyMedia(t.Context(), redfish.MediaCd, &verify))
		require.Equal(t, verify, b.virtualMedia(t, "node-1", redfish.MediaCd).Verify)
		s.requireWrites(t, "PATCH virtualmachines")
	}
	verify(false)
	require.True(t, b.virtualMedia(t, "node-1", redfish.MediaUSB).Verify)
	tasks, err := b.Tasks(modeltest.Principal("cp1"))
	require.NoError(t, err)
	require.Empty(t, tasks)

	b.insert(t, "node-1", images.URL+"/a.iso")
	require.True(t, b.waitFor(t, "node-1", hasCDState(model.MediaReady)).Medium(redfish.MediaCd).Unverified)
	b.eject(t, "node-1")
	require.False(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Verify)
	b.waitForNoVolumes(t)
	s.takeWrites()
	verify(true)
	_, err = b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	require.ErrorContains(t, err, "not signed by a trusted CA")
}

func TestImportSurvivesAConnectionReset(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	var downloads atomic.Int32
	images.handleDownload("/once.iso", func(w http.ResponseWriter, _ *http.Request) { // the probe must not take the reset
		w.Header().Set("Content-Length", strconv.Itoa(len(isoContent)))
		if downloads.Add(1) == 1 {
			_, _ = w.Write([]byte(isoContent[:len(isoContent)/2]))
			panic(http.ErrAbortHandler)
		}
		_, _ = w.Write([]byte(isoContent))
	})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	task := b.insert(t, "node-1", images.URL+"/once.iso")
	b.waitFor(t, "node-1", func(m *model.Machine) bool {
		require.NotEqual(t, redfish.TaskException, b.taskState(t, task))
		return hasCDState(model.MediaReady)(m)
	})
	require.EqualValues(t, 2, downloads.Load())
}

func TestCABundleIsUsedForProbeAndImport(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	images := startTLSImageServer(t)
	options := loopbackMedia
	options.CertConfigMap = "ca-bundle"
	b, _ := s.startReplicaWith(t, options)
	bundle := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: images.Certificate().Raw})
	_, err := b.kubeClient(t).CoreV1().ConfigMaps("cp1").Create(t.Context(), &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Name: "ca-bundle"}, Data: map[string]string{"ca.pem": string(bundle)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	b.insert(t, "node-1", images.URL+"/a.iso")
	m := b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.Equal(t, int64(len(isoContent)), m.Medium(redfish.MediaCd).Size, "the probe used the bundle")
	require.True(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Verify)
}

func TestChangedImageIsDetectedAfterAFailedFirstProbe(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	var requests, age atomic.Int64
	images.HandleFunc("/x.iso", func(w http.ResponseWriter, r *http.Request) {
		if requests.Add(1) == 1 {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		http.ServeContent(w, r, "x.iso", time.Unix(1_700_000_000+age.Load(), 0), strings.NewReader(isoContent))
	})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/x.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.Empty(t, b.insert(t, "node-1", images.URL+"/x.iso"))
	age.Store(60)
	require.NotEmpty(t, b.insert(t, "node-1", images.URL+"/x.iso"))
}

func TestEnablingVerificationReimportsTheImage(t *testing.T) {
	t.Parallel()
	images := startTLSImageServer(t)
	release := images.blockDownload("/slow.iso")
	medium := redfish.Medium{Image: images.URL + "/slow.iso", Verify: new(true)}
	bundle := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: images.Certificate().Raw})
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia, withCABundle(string(bundle)))
	b.insertUnverified(t, redfish.MediaCd, medium)
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.ErrorIs(t, err, redfish.ErrConflict, "the first import is still running")
	release()
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	task, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.NoError(t, err)
	require.NotEmpty(t, task)
}

func TestVolumeIsDeletedIfItsSecretCannotBeCreated(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	s.Faults().Add(sim.Rule{Verb: "create", Resource: "secrets", Status: http.StatusInternalServerError})
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd,
		redfish.Medium{Image: images.URL + "/a.iso", UserName: "me", Password: "s3cret"})
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.Contains(t, s.takeWrites(), "DELETE datavolumes")
}

// A client that writes back the resource it has read has no password to send.
func TestRepeatedInsertNeedsNoPassword(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.serveWithAuth("/guarded.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia)
	for _, password := range []string{"s3cret", ""} {
		_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd,
			redfish.Medium{Image: images.URL + "/guarded.iso", UserName: "me", Password: password})
		require.NoError(t, err)
		b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	}
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: images.URL + "/guarded.iso", UserName: "me"})
	require.ErrorContains(t, err, "Set UserName and Password", "a new import needs it")
}

func TestMissingCABundleFailsOnlyHTTPSImports(t *testing.T) {
	t.Parallel()
	options := loopbackMedia
	options.CertConfigMap = "absent"
	b, _ := startCluster(t).startReplicaWith(t, options)
	b.insert(t, "node-1", startImageServer(t).URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: startTLSImageServer(t).URL + "/a.iso"})
	require.ErrorContains(t, err, "ConfigMap absent")
}

func TestMaxSizeAppliesToCompressedImages(t *testing.T) {
	t.Parallel()
	images, options := startImageServer(t), loopbackMedia
	images.HandleFunc("/a.iso.gz", serveISO)
	options.MaxSize = 1024
	b, _ := startCluster(t).startReplicaWith(t, options)
	_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso.gz"})
	require.ErrorContains(t, err, "datavolume.max_size")
}
