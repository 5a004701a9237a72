package target

import (
	"errors"
	"io"
	"net/http"
	"strings"
	"time"

	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// cluster is the API server of a target. Its address and its answers are a tenant's.
type cluster struct {
	url, token string
	client     *http.Client
}

const (
	askTimeout    = 5 * time.Second
	longestAnswer = 2 << 20
)

// connect takes from a kubeconfig what stands in it, and nothing that it points to: a plugin would run a tenant's command
// here, and a token file would send ours to the tenant. Its errors hold nothing of the text.
func connect(kubeconfig []byte) (*cluster, error) {
	file, err := clientcmd.Load(kubeconfig)
	if err != nil || file.Contexts[file.CurrentContext] == nil {
		return nil, errors.New("its key kubeconfig is no kubeconfig with a current context")
	}
	current := file.Contexts[file.CurrentContext]
	server, user := file.Clusters[current.Cluster], file.AuthInfos[current.AuthInfo]
	switch {
	case server == nil || !strings.HasPrefix(server.Server, "https://") || strings.ContainsAny(server.Server, "?#"):
		return nil, errors.New("its kubeconfig names no https server")
	case len(server.CertificateAuthorityData) == 0 && (server.InsecureSkipTLSVerify || server.CertificateAuthority != ""):
		return nil, errors.New("its kubeconfig needs certificate-authority-data")
	case user == nil || user.Token == "" && len(user.ClientKeyData) == 0:
		return nil, errors.New("its kubeconfig needs a token or client-key-data; files and plugins are not used")
	}
	secure, err := rest.TLSConfigFor(&rest.Config{TLSClientConfig: rest.TLSClientConfig{
		ServerName: server.TLSServerName, CAData: server.CertificateAuthorityData, CertData: user.ClientCertificateData, KeyData: user.ClientKeyData,
	}})
	if err != nil {
		return nil, errors.New("the certificates of its kubeconfig cannot be read")
	}
	return &cluster{url: strings.TrimSuffix(server.Server, "/"), token: user.Token, client: &http.Client{
		Transport:     &http.Transport{TLSClientConfig: secure, Proxy: http.ProxyFromEnvironment, MaxResponseHeaderBytes: 64 << 10},
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}}, nil
}

func (c *cluster) do(request *http.Request) (status int, body []byte, err error) {
	if c.token != "" {
		request.Header.Set("Authorization", "Bearer "+c.token)
	}
	response, err := c.client.Do(request)
	if err != nil {
		return 0, nil, err
	}
	defer func() { _ = response.Body.Close() }() // only read
	body, err = io.ReadAll(io.LimitReader(response.Body, longestAnswer))
	return response.StatusCode, body, err
}
