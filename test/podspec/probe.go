package podspec

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

var probeTransport = &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}

// ProbeHTTP runs an HTTP probe of a container once.
func ProbeHTTP(ctx context.Context, ip string, c *corev1.Container, probe *corev1.HTTPGetAction) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, string(probe.Scheme)+"://"+Address(ip, c, probe.Port)+probe.Path, nil)
	if err != nil {
		return err
	}
	response, err := probeTransport.RoundTrip(request)
	if err != nil {
		return err
	}
	_ = response.Body.Close()
	if response.StatusCode >= http.StatusBadRequest {
		return errors.New(response.Status)
	}
	return nil
}

// Address resolves a port of a container, which may be given by name.
func Address(ip string, c *corev1.Container, port intstr.IntOrString) string {
	for _, named := range c.Ports {
		if named.Name == port.String() {
			port = intstr.FromInt32(named.ContainerPort)
		}
	}
	return net.JoinHostPort(ip, port.String())
}
