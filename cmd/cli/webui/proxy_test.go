package webui

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

func TestProxyExplainsWhyItCannotReachTheServer(t *testing.T) {
	untrusted := httptest.NewTLSServer(http.NotFoundHandler())
	defer untrusted.Close()
	for name, tc := range map[string]struct{ url, want string }{
		"new certificate": {untrusted.URL, "certificate.*Run kubevirt-redfish ui again"},
		"no server":       {"https://127.0.0.1:1", "connection refused"},
	} {
		t.Run(name, func(t *testing.T) {
			get := func(path string) []byte {
				response := httptest.NewRecorder()
				newProxy(bmcclient.NewClient(bmc.Service(tc.url), "", bmcclient.Transport{}), new(sessions)).ServeHTTP(response, httptest.NewRequest(http.MethodGet, path, nil))
				require.Equal(t, http.StatusBadGateway, response.Code)
				return response.Body.Bytes()
			}
			require.Regexp(t, "^The .*"+tc.want, string(get("/ui/")))
			var body struct{ Error struct{ Message string } }
			require.NoError(t, json.Unmarshal(get("/redfish/v1/Systems"), &body))
			require.Regexp(t, tc.want, body.Error.Message)
		})
	}
}
