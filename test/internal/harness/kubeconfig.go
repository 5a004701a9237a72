package harness

import (
	"fmt"
	"io"
	"log"
	"net/http/httputil"
	"net/url"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// ReadKubeconfig returns a client configuration without rate limit or warnings. Unlike client-go's loaders, it fails if the
// path or the file is empty.
func ReadKubeconfig(path string) (*rest.Config, error) {
	file, err := clientcmd.LoadFromFile(path)
	if err == nil {
		err = clientcmd.ResolveLocalPaths(file)
	}
	if err != nil {
		return nil, fmt.Errorf("failed to read kubeconfig %q: %w", path, err)
	}
	config, err := clientcmd.NewDefaultClientConfig(*file, nil).ClientConfig()
	if clientcmd.IsEmptyConfig(err) {
		return nil, fmt.Errorf("kubeconfig %q names no server", path)
	}
	if err != nil {
		return nil, fmt.Errorf("kubeconfig %q is invalid: %w", path, err)
	}
	config.QPS = -1
	config.WarningHandler = rest.NoWarnings{}
	return config, nil
}

// Kubeconfig returns the text of a kubeconfig with the server, the CA and the token of config.
func Kubeconfig(t testing.TB, config *rest.Config) string {
	t.Helper()
	require.NotEmpty(t, config.Host, "a kubeconfig without a server means localhost:8080")
	text, err := clientcmd.Write(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"test": {Server: config.Host, CertificateAuthority: config.CAFile, CertificateAuthorityData: config.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"test": {Token: config.BearerToken}},
		Contexts:       map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test"}},
		CurrentContext: "test",
	})
	require.NoError(t, err)
	return string(text)
}

// KubeconfigFile writes a [Kubeconfig] and returns its path.
func KubeconfigFile(t testing.TB, config *rest.Config) string {
	t.Helper()
	return File(t, Kubeconfig(t, config))
}

// APIProxy returns a handler that forwards requests to an API server, as the user of config.
func APIProxy(t testing.TB, config *rest.Config) *httputil.ReverseProxy {
	t.Helper()
	transport, err := rest.TransportFor(config)
	require.NoError(t, err)
	api, err := url.Parse(config.Host)
	require.NoError(t, err)
	return &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(api) }, Transport: transport, ErrorLog: log.New(io.Discard, "", 0)}
}
