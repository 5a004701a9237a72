package upload

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/portforward"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/trace"
)

const (
	// uploadPath answers when the image is stored. Its asynchronous twin cannot report a late failure.
	uploadPath = "/v1beta1/upload"

	// The names that CDI's operator uses in every distribution.
	proxyService   = "cdi-uploadproxy"
	proxyPort      = 443
	proxyCAMap     = "cdi-uploadproxy-signer-bundle"
	proxyCAKey     = "ca-bundle.crt"
	apiServicePath = "/apis/apiregistration.k8s.io/v1/apiservices/v1beta1.upload.cdi.kubevirt.io"

	// publishedTimeout is short because a forwarded port may still work.
	publishedTimeout = 10 * time.Second
)

// ErrNoProxy means that CDI's upload proxy cannot be found, reached or verified. Options may help.
var ErrNoProxy = errors.New("cannot connect to CDI's upload proxy")

// proxy is a way to reach CDI's upload proxy. It follows no redirect, so token and image go nowhere else.
type proxy struct {
	url       string
	transport *http.Transport
}

// findProxy prefers a URL, which spares the API server the traffic.
func (c *Client) findProxy(ctx context.Context, config *rest.Config, options Options) (*proxy, error) {
	var cdi cdiv1.CDIConfig
	err := c.get(ctx, cdiPath+"/cdiconfigs/config", &cdi)
	authorities := []byte(ptr.Deref(cdi.Status.UploadProxyCA, "") + "\n" + string(options.ProxyCA))
	if options.ProxyURL != "" {
		return directProxy(ctx, config, options.ProxyURL, authorities)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read CDI's configuration: %w", err)
	}
	direct := errors.New("CDI publishes no URL for it")
	if published := ptr.Deref(cdi.Status.UploadProxyURL, ""); published != "" {
		limited, cancel := context.WithTimeout(ctx, publishedTimeout)
		defer cancel()
		p, err := directProxy(limited, config, published, authorities)
		if err == nil {
			return p, nil
		}
		direct = err
	}
	p, err := c.forwardedProxy(ctx, config)
	if err != nil {
		return nil, fmt.Errorf("%w; and through the API server: %w", direct, err)
	}
	return p, nil
}

func directProxy(ctx context.Context, config *rest.Config, address string, authorities []byte) (*proxy, error) {
	endpoint, err := uploadURL(address)
	if err != nil {
		return nil, err
	}
	roots, err := x509.SystemCertPool()
	if err != nil {
		roots = x509.NewCertPool()
	}
	roots.AppendCertsFromPEM(authorities)
	p := newProxy(endpoint, roots)
	p.transport.Proxy = http.ProxyFromEnvironment
	if config.Proxy != nil {
		p.transport.Proxy = config.Proxy
	}
	if err := p.probe(ctx); err != nil {
		return nil, fmt.Errorf("%s: %w", strings.TrimSuffix(endpoint, uploadPath), err)
	}
	return p, nil
}

// uploadURL also accepts a bare host, which is how CDI publishes a Route or an Ingress.
func uploadURL(address string) (string, error) {
	address = strings.TrimSpace(address)
	if !strings.Contains(address, "://") {
		address = "https://" + address
	}
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "https" || u.Hostname() == "" || u.User != nil || u.RawQuery != "" {
		return "", errors.New("its URL must have the form https://HOST[:PORT][/PATH]")
	}
	prefix, _, _ := strings.Cut(u.Path, uploadPath)
	u.Path = strings.TrimRight(prefix, "/") + uploadPath
	return u.String(), nil
}

// forwardedProxy takes CDI's namespace from its APIService, which only a cluster administrator can write. A search
// for the Service, or a guess at the namespace, could find a tenant's copy, and an image often holds secrets.
func (c *Client) forwardedProxy(ctx context.Context, config *rest.Config) (*proxy, error) {
	var apiService struct {
		Spec struct{ Service struct{ Namespace string } }
	}
	if err := c.get(ctx, apiServicePath, &apiService); err != nil {
		return nil, fmt.Errorf("cannot find CDI's namespace: %w", err)
	}
	namespace := apiService.Spec.Service.Namespace
	if namespace == "" {
		return nil, errors.New("cannot find CDI's namespace: its APIService names no Service")
	}
	var bundle corev1.ConfigMap
	if err := c.get(ctx, "/api/v1/namespaces/"+namespace+"/configmaps/"+proxyCAMap, &bundle); err != nil {
		return nil, fmt.Errorf("cannot read its CA: %w", err)
	}
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM([]byte(bundle.Data[proxyCAKey])) {
		return nil, fmt.Errorf("the ConfigMap %s/%s holds no certificate", namespace, proxyCAMap)
	}
	p := newProxy("https://"+proxyService+"."+namespace+".svc"+uploadPath, roots)
	p.transport.DialContext = portforward.Dialer(config, namespace, proxyService, proxyPort)
	return p, p.probe(ctx)
}

func newProxy(endpoint string, roots *x509.CertPool) *proxy {
	return &proxy{url: endpoint, transport: &http.Transport{
		TLSClientConfig:     &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12},
		TLSHandshakeTimeout: requestTimeout,
		// After the last byte, CDI flushes the image, and may preallocate the rest of the volume.
		ResponseHeaderTimeout: 15 * time.Minute,
		DisableKeepAlives:     true,
	}}
}

// probe sends a request without a token, which CDI answers with 400. An Ingress need not route CDI's /healthz.
func (p *proxy) probe(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodHead, p.url, nil)
	if err != nil {
		return err
	}
	response, err := trace.Transport(p.transport).RoundTrip(request)
	if err != nil {
		return err
	}
	_ = response.Body.Close()
	if response.StatusCode != http.StatusBadRequest && response.StatusCode != http.StatusUnauthorized {
		return fmt.Errorf("the answer (HTTP %d) is not that of an upload proxy", response.StatusCode)
	}
	return nil
}
