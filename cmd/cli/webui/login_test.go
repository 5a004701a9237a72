package webui

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

func redeem(t *testing.T, l *login, host, code string) string {
	request, response := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "http://"+host+"/login/", nil), httptest.NewRecorder()
	request.Header.Set(codeHeader, code)
	newHandler(bmcclient.NewClient("", "", bmcclient.Transport{}), l, new(sessions)).ServeHTTP(response, request)
	return response.Body.String()
}

func TestOnlyTheFirstRequestWithTheCodeGetsTheSession(t *testing.T) {
	l := newLogin(bmcclient.Session{Token: "secret"}, "/ui/")
	require.Empty(t, redeem(t, l, "127.0.0.1:1", ""))
	require.Empty(t, redeem(t, l, "127.0.0.1:1", "wrong"))
	require.NotContains(t, redeem(t, l, "rebound.example.com:1", l.code), "secret")
	require.Contains(t, redeem(t, l, "127.0.0.1:1", l.code), "secret")
	require.Empty(t, redeem(t, l, "127.0.0.1:1", l.code))
}

func TestTheLinkExpires(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLogin(bmcclient.Session{Token: "secret"}, "/ui/")
		<-time.After(linkLifetime)
		require.Empty(t, redeem(t, l, "localhost", l.code))
	})
}

func TestTheProxyAddsNoLoginAndKeepsForeignOriginsForeign(t *testing.T) {
	received := make(chan http.Header, 1)
	server := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { received <- r.Header }))
	defer server.Close()
	handler := newHandler(bmcclient.NewClient(bmc.Service(server.URL), "Basic secret", bmcclient.Transport{}), newLogin(bmcclient.Session{Token: "secret"}, ""), new(sessions))
	for origin, want := range map[string]string{"http://127.0.0.1:1": server.URL, "http://127.0.0.1:2": "http://127.0.0.1:2"} {
		request := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "http://127.0.0.1:1/redfish/v1/Systems", nil)
		request.Header = http.Header{"Origin": {origin}, "Cookie": {"a=b"}}
		handler.ServeHTTP(httptest.NewRecorder(), request)
		require.Equal(t, http.Header{"Origin": {want}, "Accept-Encoding": {"gzip"}}, <-received)
	}
}
