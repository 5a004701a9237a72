package process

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
	s := startCluster(t, configYAML("password-A")).serve(t)
	connect := func(http2 bool) func() int {
		transport := &http.Transport{MaxConnsPerHost: 1, ForceAttemptHTTP2: http2, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
		t.Cleanup(transport.CloseIdleConnections)
		client := operator(s)
		client.HTTP = &http.Client{Transport: transport}
		return func() int { return client.Do(t, "HEAD /Systems", nil).Status }
	}
	open := []func() int{connect(false), connect(true)}
	for _, status := range open {
		require.Equal(t, http.StatusOK, status())
	}
	for i := range auth.LockoutThreshold {
		require.Equal(t, http.StatusUnauthorized, login(s, "operator1", fmt.Sprint("wrong", i)).Do(t, "GET /Systems", nil).Status)
	}
	require.Equal(t, http.StatusUnauthorized, connect(false)())
	for _, status := range open {
		require.Equal(t, http.StatusOK, status())
	}
}
