package kubevirt

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

// delayedMedia delays each request to an image server before its socket is opened. A fake clock advances only there.
func delayedMedia(delay func(*http.Request) time.Duration) MediaOptions {
	options := loopbackMedia
	options.Sources.Proxy = func(r *http.Request) (*url.URL, error) {
		select {
		case <-time.After(delay(r)):
			return nil, nil
		case <-r.Context().Done():
			return nil, r.Context().Err()
		}
	}
	return options
}

func delayOf(d time.Duration) func(*http.Request) time.Duration {
	return func(*http.Request) time.Duration { return d }
}

// volumeRecorder is an API server that has no objects, accepts every write, and keeps the created DataVolume.
type volumeRecorder struct{ created *cdiv1beta1.DataVolume }

func (a *volumeRecorder) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	w.Header().Set("Content-Type", "application/json")
	switch {
	case r.Method == http.MethodGet:
		w.WriteHeader(http.StatusNotFound)
	case strings.HasSuffix(r.URL.Path, "/datavolumes") && !r.URL.Query().Has("dryRun"):
		if err := json.NewDecoder(r.Body).Decode(&a.created); err != nil {
			return nil, err
		}
		a.created.ResourceVersion = "1"
		_ = json.NewEncoder(w).Encode(a.created)
	default:
		_, _ = io.WriteString(w, `{"metadata":{"resourceVersion":"1"}}`)
	}
	return w.Result(), nil
}

// imageRequest sends one request about an image, and returns its warnings.
type imageRequest func(ctx context.Context, s *system, image string) (warnings string, err error)

func dryRunBoot(ctx context.Context, s *system, image string) (string, error) {
	_, warnings, err := s.BootImage(ctx, redfish.Medium{Image: image}, redfish.ResetOn, oem.BootImageOptions{OverwriteData: true, DryRun: true})
	return fmt.Sprint(warnings), err
}

func bootWithLogin(ctx context.Context, s *system, image string) (string, error) {
	_, warnings, err := s.BootImage(ctx, redfish.Medium{Image: image, UserName: "me", Password: "s3cret"}, redfish.ResetOn, oem.BootImageOptions{OverwriteData: true})
	return fmt.Sprint(warnings), err
}

func insertWithLogin(ctx context.Context, s *system, image string) (string, error) {
	_, err := s.InsertMedia(ctx, redfish.MediaCd, redfish.Medium{Image: image, UserName: "me", Password: "s3cret"})
	return "", err
}

func selectHTTPBoot(ctx context.Context, s *system, image string) (string, error) {
	return "", s.Configure(ctx, httpBoot(image))
}

// outcome describes the response and the volume that the request has created, with the default timeouts.
func (request imageRequest) outcome(t *testing.T, options MediaOptions, image string) (outcome string) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		api := &volumeRecorder{}
		b := newInMemoryBackend(t, api, modeltest.Machine(model.Halted, "ended"))
		b.store.SetVolumesSynced("cp1", true)
		b.SetMedia(options)
		ctx, cancel := context.WithTimeout(t.Context(), 12*time.Second) // as for every Redfish write
		defer cancel()
		warnings, err := request(ctx, b.node0(t), image)
		require.NoError(t, ctx.Err())
		outcome = "accepted " + warnings
		if err != nil {
			outcome = "refused: " + err.Error()
		}
		if v := api.created; v != nil {
			source := v.Spec.Source.HTTP
			outcome += fmt.Sprintf("; %s from %s, login %t", v.Spec.Storage.Resources.Requests.Storage(), source.URL, source.SecretRef != "")
		}
	})
	return outcome
}

// paddedImage is followed by zeros without end.
type paddedImage []byte

func (p paddedImage) ReadAt(b []byte, offset int64) (int, error) {
	clear(b)
	copy(b, p[min(offset, int64(len(p))):])
	return len(b), nil
}

// startMirror serves sound and unsound images. Below /plain, it ignores ranges.
func startMirror(t *testing.T) *imageServer {
	t.Helper()
	s := startImageServer(t)
	sound := iso.Disc(iso.BIOS, iso.UEFI)
	s.serveBytes("/cut.iso", sound[:len(sound)/5])
	s.serveBytes("/data.iso", iso.Disc())
	s.serveBytes("/bios.iso", iso.Disc(iso.BIOS))
	s.HandleFunc("/large.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, io.NewSectionReader(paddedImage(sound), 0, 12<<30))
	})
	for _, status := range []int{http.StatusUnauthorized, http.StatusForbidden, http.StatusGatewayTimeout} {
		s.HandleFunc(fmt.Sprint("/", status), func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(status) })
	}
	s.HandleFunc("/plain/", func(w http.ResponseWriter, r *http.Request) {
		r.Header.Del("Range")
		http.StripPrefix("/plain", s.ServeMux).ServeHTTP(w, r)
	})
	return s
}

// startRedirector returns the URL of another host that redirects to the target.
func startRedirector(t *testing.T, target *imageServer) string {
	t.Helper()
	s := startImageServer(t)
	s.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, target.URL+r.URL.Path, http.StatusFound)
	})
	return s.URL
}

func TestDistantSourceGivesTheResultsOfAPromptOne(t *testing.T) {
	t.Parallel()
	mirror := startMirror(t)
	redirector := startRedirector(t, mirror)
	for name, tc := range map[string]struct {
		request    imageRequest
		path, want string
	}{
		"sound":                     {dryRunBoot, "/large.iso", `^accepted\W*$`},
		"incomplete":                {dryRunBoot, "/cut.iso", "^refused: .*incomplete"},
		"data disc":                 {dryRunBoot, "/data.iso", "^refused: .*data disc"},
		"missing":                   {dryRunBoot, "/missing.iso", "^refused: .*404"},
		"private":                   {dryRunBoot, "/401", "^refused: .*authentication"},
		"expired signature":         {dryRunBoot, "/403", "^accepted .*could not be checked.*403"},
		"server error":              {dryRunBoot, "/504", "^accepted .*could not be checked.*504"},
		"large, boot with a login":  {bootWithLogin, "/large.iso", `^accepted\W*13773Mi from ` + mirror.URL},
		"large, with a login":       {insertWithLogin, "/large.iso", `^accepted\W*13773Mi from ` + mirror.URL},
		"wrong login":               {insertWithLogin, "/401", "^refused: .*login"},
		"HTTP boot, incomplete":     {selectHTTPBoot, "/cut.iso", "^refused: .*incomplete"},
		"HTTP boot, missing":        {selectHTTPBoot, "/missing.iso", "^refused: .*404"},
		"HTTP boot, wrong firmware": {selectHTTPBoot, "/bios.iso", "^refused: .*only with BIOS"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, base := range []string{mirror.URL, mirror.URL + "/plain", redirector, redirector + "/plain"} {
				prompt := tc.request.outcome(t, loopbackMedia, base+tc.path)
				require.Regexp(t, tc.want, prompt, base)
				require.Equal(t, prompt, tc.request.outcome(t, delayedMedia(delayOf(2*time.Second)), base+tc.path), base)
			}
		})
	}
}

func TestImporterGetsNoLoginWhileARedirectMayBeUnseen(t *testing.T) {
	t.Parallel()
	mirror := startMirror(t)
	mirror.HandleFunc("/cut", func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) })
	redirected := startRedirector(t, mirror) + "/large.iso"
	const refused = "^refused: [^;]*redirects[^;]*$"
	for name, tc := range map[string]struct {
		image, network, want string
		delay                time.Duration
	}{
		"only the redirect comes in time": {image: redirected, delay: 5 * time.Second, want: mirror.URL + "/large.iso, login false$"},
		"nothing comes in time":           {image: redirected, delay: time.Hour, want: refused},
		"a gateway times out":             {image: mirror.URL + "/504", want: refused},
		"the connection is refused":       {image: "http://127.0.0.1:1/a.iso", want: refused},
		"the connection is cut":           {image: mirror.URL + "/cut", want: refused},
		"refused, with its own network":   {image: "http://127.0.0.1:1/a.iso", network: "provisioning", want: "^accepted.*login true$"},
		"on the importer's own network":   {image: mirror.URL + "/large.iso", delay: time.Hour, network: "provisioning", want: "^accepted.*login true$"},
		"reached despite that network":    {image: mirror.URL + "/504", network: "provisioning", want: refused},
	} {
		t.Run(name, func(t *testing.T) {
			options := delayedMedia(delayOf(tc.delay))
			options.Network = tc.network
			for _, request := range []imageRequest{insertWithLogin, bootWithLogin} {
				require.Regexp(t, tc.want, request.outcome(t, options, tc.image))
			}
		})
	}
}

func TestImageThatWasNotReadIsReportedAsUnchecked(t *testing.T) {
	t.Parallel()
	mirror := startMirror(t)
	mirror.serveBytes("/packed", []byte("\x1f\x8b packed"))
	mirror.HandleFunc("/chunked.iso", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(iso.Disc(iso.BIOS, iso.UEFI)) })
	for name, tc := range map[string]struct {
		image, cause string
		delay        time.Duration
	}{
		"no response":        {mirror.URL + "/large.iso", "in time", time.Hour},
		"no boot catalog":    {mirror.URL + "/large.iso", "in time", 6 * time.Second},
		"refused connection": {"http://127.0.0.1:1/a.iso", "refused", 0},
		"compressed":         {mirror.URL + "/packed", "gzip", 0},
		"no size":            {mirror.URL + "/chunked.iso", "size", 0},
	} {
		t.Run(name, func(t *testing.T) {
			outcome := imageRequest(dryRunBoot).outcome(t, delayedMedia(delayOf(tc.delay)), tc.image+"?token=s3cret")
			require.Regexp(t, "^accepted .*could not be checked.*"+tc.cause, outcome)
			require.NotContains(t, outcome, "s3cret")
		})
	}
}

// A second request to a distant source would not fit into the time of a write.
func TestSourceIsAskedOnceEvenIfTheVMChangesMeanwhile(t *testing.T) {
	t.Parallel()
	for name, request := range map[string]imageRequest{"BootImage": bootWithLogin, "HTTP boot": selectHTTPBoot} {
		t.Run(name, func(t *testing.T) {
			f := startBootFixture(t, sim.Options{})
			f.eject(t, "node-0")
			var probes atomic.Int64
			f.images.HandleFunc("/counted.iso", func(w http.ResponseWriter, r *http.Request) {
				if r.UserAgent() == "kubevirt-redfish" && probes.Add(1) == 1 {
					f.preventScheduling(t)
				}
				serveISO(w, r)
			})
			_, err := request(t.Context(), f.node0(t), f.images.URL+"/counted.iso")
			require.NoError(t, err)
			require.EqualValues(t, 1, probes.Load())
		})
	}
}

// tooSlowForInsert lets only the probe in the background succeed.
func tooSlowForInsert(r *http.Request) time.Duration {
	if deadline, _ := r.Context().Deadline(); time.Until(deadline) < 500*time.Millisecond {
		return time.Hour
	}
	return 0
}

func TestVMsShareTheImportFromADistantSource(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	options := sharedMedia()
	options.Sources = delayedMedia(tooSlowForInsert).Sources
	b, _ := startCluster(t).startReplicaWith(t, options, withShortProbeTimeout)
	for _, name := range fleetVMs {
		b.requireOutcome(t, b.insert(t, name, images.URL+"/a.iso"), redfish.TaskCompleted, "")
	}
	require.Len(t, b.volumeUserCounts(), 1)
	b.waitForUserCounts(t, 3)
}

func TestReinsertFromADistantSourceGetsTheNewImageButSparesAGuest(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	var size atomic.Int64
	images.HandleFunc("/x.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "x.iso", time.Time{}, strings.NewReader(isoContent[:size.Load()]))
	})
	f := startBootFixture(t, sim.Options{}, withShortProbeTimeout)
	f.SetMedia(delayedMedia(tooSlowForInsert))
	f.eject(t, "node-0")
	fingerprints := map[string]bool{}
	for _, n := range []int64{4096, 8192} {
		size.Store(n)
		f.insert(t, "node-0", images.URL+"/x.iso")
		fingerprints[f.waitForNode0(t, hasCDState(model.MediaReady)).Volume(redfish.MediaCd).Fingerprint] = true
	}
	require.Len(t, fingerprints, 2)

	f.powerOn(t)
	require.Empty(t, f.insert(t, "node-0", images.URL+"/x.iso"))
	task, err := f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/x.iso", Replace: true})
	require.NoError(t, err)
	require.NotEmpty(t, task)
}
