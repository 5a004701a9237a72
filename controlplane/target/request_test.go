package target

import (
	"crypto/x509"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestRemedyNamesWhatTheResponseBlames(t *testing.T) {
	for response, remedy := range map[string]string{
		"!401":                               "does not accept the token",
		"!403":                               "lacks a permission",
		"!500[+]ping ok\n[-]etcd failed":     "cannot use its etcd",
		"!500[+]etcd ok\n[-]shutdown failed": "API servers",
	} {
		_, err := readState(t, kubeadm.with("readyz", response))
		require.Contains(t, queryProblem(err, "`kubevirt-redfish connect prod`").String(), remedy)
	}
}

func TestRemedyNamesWhyThereIsNoResponse(t *testing.T) {
	for remedy, change := range map[string]func(*cluster, *http.Transport){
		"etcd and API servers":   func(*cluster, *http.Transport) {},
		"check the network":      func(c *cluster, _ *http.Transport) { c.url = "https://127.0.0.1:1" },
		"if its CA has changed":  func(_ *cluster, t *http.Transport) { t.TLSClientConfig.RootCAs = x509.NewCertPool() },
		"renew that certificate": func(_ *cluster, t *http.Transport) { t.TLSClientConfig.ServerName = "other.test" },
	} {
		server := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }))
		t.Cleanup(server.Close)
		c := &cluster{url: server.URL, client: server.Client()}
		change(c, c.client.Transport.(*http.Transport))
		_, err := c.readState(t.Context())
		require.Contains(t, queryProblem(err, "`kubevirt-redfish connect prod`").String(), remedy)
	}
}
