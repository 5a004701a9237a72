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

// hasty does not wait long for a source within a request.
func hasty(o *Options) { o.LookTimeout = 100 * time.Millisecond }

func TestAnInsertIsAnsweredWhileItsSourceSaysNothing(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	images.HandleFunc("/never.iso", func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	b, _ := s.runWith(t, fromHere, hasty)
	task := b.insert(t, "node-1", images.URL+"/never.iso") // or it would not return
	require.Equal(t, redfish.TaskRunning, b.taskState(t, task))
	b.eject(t, "node-1")
}

func TestRefusedSources(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	images.HandleFunc("/page.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "index.html", time.Time{}, strings.NewReader("<!DOCTYPE html>"+strings.Repeat(" ", 2048)))
	})
	small := fromHere
	small.MaxSize = 10 << 10
	for name, tc := range map[string]struct {
		image  string
		media  MediaOptions
		reason string
	}{
		"metadata":  {"http://169.254.169.254/a.iso", fromHere, "not allowed"},
		"loopback":  {images.URL + "/a.iso", MediaOptions{}, "not allowed"},
		"scheme":    {"nfs://img.example.test/a.iso", fromHere, "has to begin with"},
		"missing":   {images.URL + "/missing.iso", fromHere, "404"},
		"web page":  {images.URL + "/page.iso", fromHere, "web page"},
		"too large": {images.URL + "/a.iso", small, "larger"},
	} {
		t.Run(name, func(t *testing.T) {
			b, stop := s.runWith(t, tc.media)
			defer stop()
			_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: tc.image})
			var refusal *redfish.Refusal
			require.ErrorIs(t, err, redfish.ErrInvalid)
			require.ErrorAs(t, err, &refusal)
			require.Contains(t, refusal.Reason, tc.reason)
			require.Empty(t, s.wrote())
		})
	}
}

func TestSourcesThatTellLittleAreImported(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	images.HandleFunc("/nohead.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead {
			w.WriteHeader(http.StatusForbidden)
			return
		}
		servesISO(w, r)
	})
	images.HandleFunc("/chunked.iso", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = w.Write([]byte(isoText))
		w.(http.Flusher).Flush()
	})
	options := fromHere
	options.DefaultSize = 3 << 30
	b, _ := s.runWith(t, options)
	for path, size := range map[string]int64{"/nohead.iso": 1 << 30, "/chunked.iso": 3 << 30} {
		b.insert(t, "node-1", images.URL+path)
		v := b.reaches(t, "node-1", holds(model.MediaReady)).Volume(redfish.MediaCd)
		created, err := b.cdi(t).CdiV1beta1().DataVolumes("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
		require.NoError(t, err)
		require.Equal(t, size, created.Spec.Storage.Resources.Requests.Storage().Value(), path)
		b.eject(t, "node-1")
	}
	b.noVolumes(t)
}

// A source may be slower than a request for an insertion is answered, or be reached by the importer alone.
func TestSourcesThatAreHardToReachAreImported(t *testing.T) {
	t.Parallel()
	nowhere := func(*http.Request) (*url.URL, error) { return &url.URL{Scheme: "http", Host: "127.0.0.1:1"}, nil }
	for name, tc := range map[string]struct {
		proxy func(*http.Request) (*url.URL, error)
		size  int64
	}{
		"the first bytes come late":   {nil, 1 << 30},
		"it is not reached from here": {nowhere, 3 << 30},
	} {
		t.Run(name, func(t *testing.T) {
			images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
			accepted := make(chan struct{})
			images.HandleFunc("/late.iso", func(w http.ResponseWriter, r *http.Request) {
				select {
				case <-accepted:
					http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoText))
				case <-r.Context().Done():
				}
			})
			options := fromHere
			options.DefaultSize, options.Sources.Proxy = 3<<30, tc.proxy
			b, _ := s.runWith(t, options, hasty)
			b.insert(t, "node-1", images.URL+"/late.iso")
			close(accepted)
			v := b.reaches(t, "node-1", holds(model.MediaReady)).Volume(redfish.MediaCd)
			created, err := b.cdi(t).CdiV1beta1().DataVolumes("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, tc.size, created.Spec.Storage.Resources.Requests.Storage().Value())
		})
	}
}

// The importer takes images from their source; the process looks at the headers, at most at the first bytes.
func TestImagesDoNotPassThroughTheProcess(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	var ours, others atomic.Int64
	count := func(w http.ResponseWriter, r *http.Request) {
		to := &others
		if r.UserAgent() == "kubevirt-redfish" {
			to = &ours
		}
		http.ServeContent(tallied{w, to}, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoText))
	}
	images.HandleFunc("/counted.iso", count)
	images.HandleFunc("/nohead.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead {
			w.WriteHeader(http.StatusMethodNotAllowed)
			return
		}
		count(w, r)
	})
	b, _ := s.runWith(t, fromHere)
	for _, path := range []string{"/counted.iso", "/nohead.iso"} {
		ours.Store(0)
		others.Store(0)
		b.insert(t, "node-1", images.URL+path)
		b.reaches(t, "node-1", holds(model.MediaReady))
		require.LessOrEqual(t, ours.Load(), int64(512), path)
		require.GreaterOrEqual(t, others.Load(), int64(len(isoText)), path)
		b.eject(t, "node-1")
	}
	b.noVolumes(t)
}

// tallied counts the bytes of a body.
type tallied struct {
	http.ResponseWriter
	bytes *atomic.Int64
}

func (w tallied) Write(p []byte) (int, error) {
	w.bytes.Add(int64(len(p)))
	return w.ResponseWriter.Write(p)
}

// What failed is tried again when a client asks for the same once more.
func TestAFailedImportIsBegunAgainByTheSameURL(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	var there atomic.Bool
	images.HandleFunc("/later.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodHead && !there.Load() {
			http.NotFound(w, r)
			return
		}
		http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoText))
	})
	b, _ := s.runWith(t, fromHere)
	first := b.insert(t, "node-1", images.URL+"/later.iso")
	b.reaches(t, "node-1", holds(model.MediaFailed))
	there.Store(true)
	second := b.insert(t, "node-1", images.URL+"/later.iso")
	require.NotEmpty(t, second)
	require.NotEqual(t, first, second)
	b.reaches(t, "node-1", holds(model.MediaReady))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, second))
	b.eject(t, "node-1")
	b.noVolumes(t)
}

func TestAFailingImportIsShownAndGivenUp(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		imported http.HandlerFunc
		reason   string
		patient  bool // it is given up when its time is over
	}{
		"gone":                    {http.NotFound, "404", false},
		"the connection is reset": {func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, "is not progressing", true},
	} {
		t.Run(name, func(t *testing.T) {
			images, s, clock := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()}), &aheadClock{}
			images.seems("/failing.iso", tc.imported)
			b, _ := s.runWith(t, fromHere, clock.set)
			task := b.insert(t, "node-1", images.URL+"/failing.iso?token=s3cret")
			if tc.patient {
				b.reaches(t, "node-1", func(m *model.Machine) bool {
					v := m.Volume(redfish.MediaCd)
					return v != nil && v.Restarts >= model.MaxImporterRestarts
				})
				clock.passes(b)
			}
			b.reaches(t, "node-1", holds(model.MediaFailed))
			d := b.device(t, "node-1", redfish.MediaCd)
			require.False(t, d.Inserted)
			require.Equal(t, redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthCritical, Conditions: d.Status.Conditions}, d.Status)
			require.Contains(t, d.Status.Conditions[0].Message, tc.reason)
			require.NotContains(t, d.Status.Conditions[0].Message, "s3cret")
			require.Equal(t, redfish.TaskException, b.taskState(t, task))
			require.Equal(t, redfish.HealthWarning, b.machineNamed(t, "node-1").Describe().Status.Health)
			b.noVolumes(t)
			clock.ahead.Store(0)
			b.insert(t, "node-1", images.URL+"/a.iso") // another medium needs no eject
			b.reaches(t, "node-1", holds(model.MediaReady))
			b.eject(t, "node-1")
			b.noVolumes(t)
		})
	}
}

func TestCredentialsAreInASecretThatGoesWithTheVolume(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	images.guards("/secret.iso")
	b, _ := s.runWith(t, fromHere)
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/secret.iso", UserName: "me", Password: "s3cret"})
	require.NoError(t, err)
	m := b.reaches(t, "node-1", holds(model.MediaReady))
	require.NotContains(t, m.VM.Annotations.MediaCd, "s3cret")
	require.Equal(t, "me", b.device(t, "node-1", redfish.MediaCd).UserName)
	secrets := b.core(t).CoreV1().Secrets("cp1")
	secret, err := secrets.Get(t.Context(), m.Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, m.Volume(redfish.MediaCd).UID, string(secret.OwnerReferences[0].UID))
	b.eject(t, "node-1")
	b.noVolumes(t)
	poll.Until(t, func() bool {
		left, err := secrets.List(t.Context(), metav1.ListOptions{LabelSelector: "app.kubernetes.io/managed-by=kubevirt-redfish"})
		return err == nil && len(left.Items) == 0
	}, time.Minute, 10*time.Millisecond)
	require.NotContains(t, s.patched(), "s3cret")
}

func TestUnverifiedSourcesNeedANewCDI(t *testing.T) {
	t.Parallel()
	for release, state := range map[string]model.MediaState{"1.66": model.MediaReady, "1.65": model.MediaFailed} {
		t.Run(release, func(t *testing.T) {
			s := simulatedWith(t, sim.Options{Delays: quick(), CDI: release})
			images := servesSecurely(t)
			b, _ := s.runWith(t, fromHere)
			_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso", Verify: new(false)})
			require.NoError(t, err)
			m := b.reaches(t, "node-1", holds(state))
			require.False(t, b.device(t, "node-1", redfish.MediaCd).Verify)
			if state == model.MediaFailed {
				require.Contains(t, m.Medium(redfish.MediaCd).Message, "CDI before 1.66")
				b.noVolumes(t)
			}
		})
	}
}

// Some clients say before an insertion whether the certificate of its source is verified. It holds until they say
// otherwise, also over an eject, and for one device.
func TestADeviceIsToldWhetherToVerify(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	images := servesSecurely(t)
	b, _ := s.runWith(t, fromHere)
	verify := func(verify bool) {
		require.NoError(t, b.machineNamed(t, "node-1").VerifyMedia(t.Context(), redfish.MediaCd, verify))
		require.Equal(t, verify, b.device(t, "node-1", redfish.MediaCd).Verify)
		s.hasWritten(t, "PATCH virtualmachines")
	}
	verify(false)
	require.True(t, b.device(t, "node-1", redfish.MediaUSB).Verify)
	tasks, err := b.Tasks(modeltest.Principal("cp1"))
	require.NoError(t, err)
	require.Empty(t, tasks)

	b.insert(t, "node-1", images.URL+"/a.iso")
	require.True(t, b.reaches(t, "node-1", holds(model.MediaReady)).Medium(redfish.MediaCd).Unverified)
	b.eject(t, "node-1")
	require.False(t, b.device(t, "node-1", redfish.MediaCd).Verify)
	b.noVolumes(t)
	s.wrote()
	verify(true)
	b.insert(t, "node-1", images.URL+"/a.iso")
	require.False(t, b.machineNamed(t, "node-1").Medium(redfish.MediaCd).Unverified)
}

func TestAnImportSurvivesAConnectionThatIsReset(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	var downloads atomic.Int32
	images.HandleFunc("/once.iso", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Length", strconv.Itoa(len(isoText)))
		if r.Method == http.MethodHead {
			return
		}
		if downloads.Add(1) == 1 {
			_, _ = w.Write([]byte(isoText[:len(isoText)/2]))
			panic(http.ErrAbortHandler)
		}
		_, _ = w.Write([]byte(isoText))
	})
	b, _ := s.runWith(t, fromHere)
	task := b.insert(t, "node-1", images.URL+"/once.iso")
	b.reaches(t, "node-1", func(m *model.Machine) bool {
		require.NotEqual(t, redfish.TaskException, b.taskState(t, task))
		return holds(model.MediaReady)(m)
	})
	require.EqualValues(t, 2, downloads.Load())
}

func TestSourcesBehindACABundle(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	images := servesSecurely(t)
	options := fromHere
	options.CertConfigMap = "ca-bundle"
	b, _ := s.runWith(t, options)
	bundle := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: images.Certificate().Raw})
	_, err := b.core(t).CoreV1().ConfigMaps("cp1").Create(t.Context(), &corev1.ConfigMap{
		ObjectMeta: metav1.ObjectMeta{Name: "ca-bundle"}, Data: map[string]string{"ca.pem": string(bundle)},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	b.insert(t, "node-1", images.URL+"/a.iso")
	m := b.reaches(t, "node-1", holds(model.MediaReady))
	require.Equal(t, int64(len(isoText)), m.Medium(redfish.MediaCd).Size, "the size was asked with the bundle")
	require.True(t, b.device(t, "node-1", redfish.MediaCd).Verify)
}
