package target

import (
	"errors"
	"net/http"
	"strings"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// cluster is a target's API server. Its address and responses are untrusted.
type cluster struct {
	url, token string
	client     *http.Client
	// certificate is that of the API server which sent the last response.
	certificate quorum.Certificate
}

// connect uses only inline kubeconfig data: a plugin would run a tenant's command here, and a token file would leak our
// token. Errors never quote the kubeconfig.
func connect(kubeconfig []byte) (*cluster, error) {
	file, err := clientcmd.Load(kubeconfig)
	if err != nil || file.Contexts[file.CurrentContext] == nil {
		return nil, errors.New("key kubeconfig must hold a kubeconfig with a current context")
	}
	current := file.Contexts[file.CurrentContext]
	server, user := file.Clusters[current.Cluster], file.AuthInfos[current.AuthInfo]
	switch {
	case server == nil || !strings.HasPrefix(server.Server, "https://") || strings.ContainsAny(server.Server, "?#"):
		return nil, errors.New("server must be an https URL")
	case len(server.CertificateAuthorityData) == 0 && (server.InsecureSkipTLSVerify || server.CertificateAuthority != ""):
		return nil, errors.New("certificate-authority-data is required")
	case user == nil || user.Token == "" && len(user.ClientKeyData) == 0:
		return nil, errors.New("token or client-key-data is required; files and plugins are not supported")
	}
	tlsConfig, err := rest.TLSConfigFor(&rest.Config{TLSClientConfig: rest.TLSClientConfig{
		ServerName: server.TLSServerName, CAData: server.CertificateAuthorityData, CertData: user.ClientCertificateData, KeyData: user.ClientKeyData,
	}})
	if err != nil {
		return nil, errors.New("malformed certificate or key")
	}
	return &cluster{url: strings.TrimSuffix(server.Server, "/"), token: user.Token, client: &http.Client{
		Transport:     &http.Transport{TLSClientConfig: tlsConfig, Proxy: http.ProxyFromEnvironment, MaxResponseHeaderBytes: 64 << 10},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}, nil
}
