package upload

import (
	"context"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

func TestOneFileFillsSeveralVolumesAtOnce(t *testing.T) {
	f := newFixture(t)
	sent := map[string]*atomic.Int64{"a": {}, "b": {}, "c": {}}
	var uploads errgroup.Group
	for name := range sent {
		f.createVolume(name, "upload", "1Gi")
		uploads.Go(func() error { return f.client.Send(t.Context(), name, f.file, sent[name].Store) })
	}
	require.NoError(t, uploads.Wait())
	for name := range sent {
		f.requireImageIn(name)
		require.Equal(t, f.file.Size(), sent[name].Load())
	}
}

func TestFileThatChangesNeverCompletesAVolume(t *testing.T) {
	for name, change := range map[string]func(path string) error{
		"truncated": func(path string) error { return os.Truncate(path, 100<<10) },
		"extended":  func(path string) error { return os.Truncate(path, 1<<20) },
		"rewritten": func(path string) error {
			// The file system's clock may not have ticked since the file was created.
			return errors.Join(os.WriteFile(path, iso.Image("other"), 0o600), os.Chtimes(path, time.Time{}, time.Now().Add(time.Minute)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.createVolume("v", "upload", "1Gi")
			changeOnce := sync.OnceValue(func() error { return change(f.path) })
			err := f.client.Send(t.Context(), "v", f.file, func(int64) { _ = changeOnce() })
			require.NoError(t, changeOnce())
			require.ErrorIs(t, err, errChanged)
			require.Equal(t, cdiv1.UploadReady, f.phase("v"))
		})
	}
}

func TestFileThatIsReplacedIsSentAsItWasOpened(t *testing.T) {
	f := newFixture(t)
	f.createVolume("v", "upload", "1Gi")
	require.NoError(t, os.Rename(iso.File(t, "new.iso", "other"), f.path))
	require.NoError(t, f.client.Send(t.Context(), "v", f.file, nil))
	f.requireImageIn("v")
}

func TestUploadSurvivesTransientFailures(t *testing.T) {
	f := newFixture(t)
	f.createVolume("v", "upload", "1Gi")
	simulator := f.simulator()
	var attempts atomic.Int32
	f.connect(f.cluster.RESTConfig(), f.ingress(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch attempts.Add(1) {
		case 1:
			w.WriteHeader(http.StatusBadGateway)
		case 2:
			_, _ = io.CopyN(io.Discard, r.Body, 1000)
			panic(http.ErrAbortHandler)
		default: // the answer is lost
			simulator.ServeHTTP(httptest.NewRecorder(), r)
			panic(http.ErrAbortHandler)
		}
	})))
	require.NoError(t, f.client.Send(t.Context(), "v", f.file, nil))
	f.requireImageIn("v")
	require.EqualValues(t, 3, attempts.Load())
}

func TestRefusedUploadNamesTheCause(t *testing.T) {
	for name, c := range map[string]struct {
		status   int
		want     string
		attempts int32
	}{
		"no space":     {http.StatusBadRequest, "400 Bad Request: it's [2Jfull", 1},
		"a body limit": {http.StatusRequestEntityTooLarge, "raise the limit", 1},
		"a redirect":   {http.StatusTemporaryRedirect, "307", 1},
		"never ready":  {http.StatusServiceUnavailable, "503", maxAttempts},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.createVolume("v", "upload", "1Gi")
			var attempts atomic.Int32
			f.connect(f.cluster.RESTConfig(), f.ingress(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				attempts.Add(1)
				_, _ = io.Copy(io.Discard, r.Body)
				w.Header().Set("Location", uploadPath)
				http.Error(w, "it&#39;s\x1b[2Jfull", c.status)
			})))
			require.ErrorContains(t, f.client.Send(t.Context(), "v", f.file, nil), c.want)
			require.Equal(t, c.attempts, attempts.Load())
		})
	}
}

func TestUploadNeedsASuitableVolume(t *testing.T) {
	f := newFixture(t)
	f.client.pause = 0
	f.createVolume("disk", "blank", "1Gi")
	f.createVolume("small", "upload", "1Ki")
	for volume, want := range map[string]string{
		"disk":    "does not take uploads",
		"small":   "larger than the reported available storage",
		"missing": `"missing" not found`,
	} {
		require.ErrorContains(t, f.client.Send(t.Context(), volume, f.file, nil), want)
	}
}

func TestUploadEndsWithItsVolumeOrItsContext(t *testing.T) {
	f := newFixture(t)
	f.createVolume("v", "upload", "1Gi")
	api := f.client.api
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	f.connect(f.cluster.RESTConfig(), f.ingress(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		if ctx.Err() != nil {
			api.Delete().AbsPath(volumesPath, "v").Do(t.Context())
		}
		cancel()
		w.WriteHeader(http.StatusBadGateway)
	})))
	require.ErrorIs(t, f.client.Send(ctx, "v", f.file, nil), context.Canceled)
	require.ErrorContains(t, f.client.Send(t.Context(), "v", f.file, nil), "the DataVolume v has been deleted")
}
