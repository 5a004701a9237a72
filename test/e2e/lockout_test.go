package e2e

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

func TestOnlyConnectionsThatHaveLoggedInOutlastALockout(t *testing.T) {
	t.Parallel()
	_, e := Serving(t, nil, simulatorFlags(t, "")...)
	connect := func(http2 bool) func() int {
		transport := &http.Transport{MaxConnsPerHost: 1, ForceAttemptHTTP2: http2, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
		t.Cleanup(transport.CloseIdleConnections)
		return func() int {
			r, err := http.NewRequestWithContext(t.Context(), http.MethodHead, e.URL+"/redfish/v1/Systems", nil)
			require.NoError(t, err)
			r.SetBasicAuth("operator1", "password-A")
			response, err := transport.RoundTrip(r)
			require.NoError(t, err)
			require.NoError(t, response.Body.Close())
			return response.StatusCode
		}
	}
	open := []func() int{connect(false), connect(true)}
	for _, status := range open {
		require.Equal(t, http.StatusOK, status())
	}
	for i := range auth.LockoutThreshold {
		require.Equal(t, http.StatusUnauthorized, e.Status(t, "/Systems", Operator, fmt.Sprint("wrong", i)))
	}
	require.Equal(t, http.StatusUnauthorized, connect(false)())
	for _, status := range open {
		require.Equal(t, http.StatusOK, status())
	}
}
