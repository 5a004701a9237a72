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

// The version is asked for until it is told, and again later; no failure takes away what is known.
func TestTheVersionOfKubeVirtIsFollowed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		type answer struct {
			status int // 0 for none
			text   string
		}
		var now atomic.Pointer[answer]
		var asked atomic.Int64
		answers := func(status int, text string) { now.Store(&answer{status, text}) }
		client, err := kubernetes.NewForConfig(&rest.Config{Host: "http://api.example.test", Transport: apitest.RoundTripper(func(r *http.Request) (*http.Response, error) {
			asked.Add(1)
			require.Equal(t, versionPath, r.URL.Path)
			a := now.Load()
			if a.status == 0 {
				return nil, errors.New("no connection")
			}
			return &http.Response{StatusCode: a.status, Header: http.Header{}, Body: io.NopCloser(strings.NewReader(a.text)), Request: r}, nil
		})})
		require.NoError(t, err)
		b := follower()
		b.Logger, b.client = slog.New(slog.DiscardHandler), &apply.Client{Clients: &kubeapi.Clients{Raw: client.RESTClient()}}
		ctx, end := context.WithCancel(t.Context())
		over := make(chan struct{})
		answers(503, "")
		go func() { b.pollVersion(ctx); close(over) }()
		after := func(pause time.Duration, asks int64, want string) {
			t.Helper()
			time.Sleep(pause)
			synctest.Wait()
			require.Equal(t, asks, asked.Swap(0))
			require.Equal(t, want, b.KubeVirtVersion())
		}
		after(0, 1, "")
		answers(200, "nonsense")
		after(versionRetry, 1, "")
		answers(0, "")
		after(versionRetry, 1, "")
		answers(200, `{"gitVersion":"v1.9.0"}`)
		after(versionRetry, 1, "v1.9.0")
		answers(403, "")
		after(versionTTL-time.Second, 0, "v1.9.0")
		after(time.Second, 1, "v1.9.0")
		answers(200, `{"gitVersion":"v1.9.1"}`)
		after(versionRetry, 1, "v1.9.1")
		end()
		<-over
	})
}

func TestOldKubeVirtGetsOneWarningThatNamesWhatDiffers(t *testing.T) {
	for version, want := range map[string][]string{
		"v1.4.1": {"rebootPolicy", "live CD", "ForceOff"}, "v1.5.3": {"rebootPolicy", "live CD"}, "v1.6.0-12-g1": {"rebootPolicy", "ForceOff"},
		"v1.6.1": {"rebootPolicy"}, "v1.7.0": nil, "v0.0.0-master": nil, "devel": nil,
	} {
		server := apitest.NewServer(t, func(*http.Request, string) (int, any) { return http.StatusOK, `{"gitVersion":"` + version + `"}` })
		var log strings.Builder
		b := backendOn(t, server.URL, nil)
		b.Logger = slog.New(slog.NewTextHandler(&log, nil))
		for range 2 {
			require.NoError(t, b.readVersion(t.Context()))
		}
		require.Equal(t, want, regexp.MustCompile(`rebootPolicy|live CD|ForceOff`).FindAllString(log.String(), -1), version)
	}
}
