package kubevirt

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

// Failed reads are retried and keep the last known version.
func TestKubeVirtVersionIsPolled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type response struct {
			status int // 0 for a connection error
			text   string
		}
		var current atomic.Pointer[response]
		var requests atomic.Int64
		respondWith := func(status int, text string) { current.Store(&response{status, text}) }
		client, err := kubernetes.NewForConfig(&rest.Config{Host: "http://api.example.test", Transport: apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			requests.Add(1)
			require.Equal(t, versionPath, r.URL.Path)
			a := current.Load()
			if a.status == 0 {
				return nil, errors.New("no connection")
			}
			return &http.Response{StatusCode: a.status, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(a.text)), Request: r}, nil
		})})
		require.NoError(t, err)
		b := newOfflineBackend()
		b.Logger, b.client = slog.New(slog.DiscardHandler), &apply.Client{Clients: &kubeapi.Clients{Raw: client.RESTClient()}}
		ctx, cancel := context.WithCancel(t.Context())
		done := make(chan struct{})
		respondWith(503, "")
		go func() { b.pollVersion(ctx); close(done) }()
		requireAfter := func(pause time.Duration, wantRequests int64, want string) {
			t.Helper()
			time.Sleep(pause)
			synctest.Wait()
			require.Equal(t, wantRequests, requests.Swap(0))
			require.Equal(t, want, b.KubeVirtVersion())
		}
		requireAfter(0, 1, "")
		respondWith(200, "nonsense")
		requireAfter(versionRetry, 1, "")
		respondWith(0, "")
		requireAfter(versionRetry, 1, "")
		respondWith(200, `{"gitVersion":"v1.9.0"}`)
		requireAfter(versionRetry, 1, "v1.9.0")
		respondWith(403, "")
		requireAfter(versionTTL-time.Second, 0, "v1.9.0")
		requireAfter(time.Second, 1, "v1.9.0")
		respondWith(200, `{"gitVersion":"v1.9.1"}`)
		requireAfter(versionRetry, 1, "v1.9.1")
		cancel()
		<-done
	})
}

func TestOldKubeVirtGetsOneWarningThatNamesWhatDiffers(t *testing.T) {
	for version, want := range map[string][]string{
		"v1.4.1": {"rebootPolicy", "live CD", "ForceOff"}, "v1.5.3": {"rebootPolicy", "live CD"}, "v1.6.0-12-g1": {"rebootPolicy", "ForceOff"},
		"v1.6.1": {"rebootPolicy"}, "v1.7.0": nil, "v0.0.0-master": nil, "devel": nil,
	} {
		server := apitest.NewServer(t, func(*http.Request, string) (int, any) { return http.StatusOK, `{"gitVersion":"` + version + `"}` })
		var log strings.Builder
		b := newUnstartedBackend(t, server.URL, nil)
		b.Logger = slog.New(slog.NewTextHandler(&log, nil))
		for range 2 {
			require.NoError(t, b.readVersion(t.Context()))
		}
		require.Equal(t, want, regexp.MustCompile(`rebootPolicy|live CD|ForceOff`).FindAllString(log.String(), -1), version)
	}
}
