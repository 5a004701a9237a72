package webui

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

func sessionsOf(t *testing.T, handler http.HandlerFunc) *sessions {
	server := httptest.NewServer(handler)
	t.Cleanup(server.Close)
	return &sessions{client: bmcclient.NewClient(bmc.Service(server.URL), "Basic secret", bmcclient.Transport{})}
}

func TestOnlyTheServerCanSayThatASessionHasEnded(t *testing.T) {
	const redfishError = `{"error": {"code": "Base.1.0.GeneralError"}}`
	for name, test := range map[string]struct {
		status   int
		body     string
		hasEnded bool
	}{
		"deleted":          {http.StatusNoContent, "", true},
		"token is invalid": {http.StatusUnauthorized, redfishError, true},
		"not found":        {http.StatusNotFound, redfishError, true},
		"unavailable":      {http.StatusServiceUnavailable, redfishError, false},
		"a proxy's 401":    {http.StatusUnauthorized, "", false},
		"a proxy's 404":    {http.StatusNotFound, "no such host", false},
	} {
		t.Run(name, func(t *testing.T) {
			opened := sessionsOf(t, func(w http.ResponseWriter, _ *http.Request) {
				w.WriteHeader(test.status)
				_, _ = io.WriteString(w, test.body)
			})
			opened.add(bmcclient.Session{Path: bmcclient.SessionsPath + "/a", Token: "secret"})
			opened.add(bmcclient.Session{Path: bmcclient.SessionsPath + "/b", Token: "secret"})
			err := opened.endAll(t.Context())
			if test.hasEnded {
				require.NoError(t, err)
				return
			}
			require.ErrorContains(t, err, "time out: a, b: ")
			require.NotContains(t, err.Error(), "secret")
		})
	}
}

func TestALoginInProgressIsEndedToo(t *testing.T) {
	arrived, release, deleted := make(chan struct{}), make(chan struct{}), make(chan string, 1)
	opened := sessionsOf(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodDelete {
			deleted <- r.Header.Get(bmcclient.TokenHeader)
			return
		}
		close(arrived)
		<-release
		w.Header().Set(bmcclient.TokenHeader, "late")
		w.Header().Set("Location", bmcclient.SessionsPath+"/a")
	})
	ctx, interrupt := context.WithCancel(t.Context())
	logIn := func() int {
		response := httptest.NewRecorder()
		request := httptest.NewRequestWithContext(ctx, http.MethodPost, "http://localhost"+bmcclient.SessionsPath, nil)
		newHandler(opened.client, newLogin(bmcclient.Session{}, ""), opened).ServeHTTP(response, request)
		return response.Code
	}
	var running sync.WaitGroup
	defer running.Wait()
	running.Go(func() { logIn() })
	<-arrived
	interrupt()
	running.Go(func() { close(release) })

	require.NoError(t, opened.endAll(ctx))
	require.Len(t, deleted, 1)
	require.Equal(t, "late", <-deleted)
	require.Equal(t, http.StatusServiceUnavailable, logIn())
}
