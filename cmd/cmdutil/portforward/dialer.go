package portforward

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"

	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/client-go/transport/spdy"
	"k8s.io/streaming/pkg/httpstream"
)

const (
	dialTimeout = 30 * time.Second
	// podTimeout leaves time for another pod: one on a node that has just failed still counts as ready.
	podTimeout = 12 * time.Second
)

// Dialer returns a DialContext function that ignores its address and connects to a ready pod behind a port of the
// Service. The user must be allowed to get the Service, list pods and create pods/portforward in the namespace.
// A denial has the API server's message, but not always its status. If the pod refuses the connection, the
// first Read says so.
func Dialer(config *rest.Config, namespace, service string, port int32) func(ctx context.Context, network, address string) (net.Conn, error) {
	d := dialer{config: config, namespace: namespace, service: service, port: port}
	return func(ctx context.Context, _, _ string) (net.Conn, error) {
		conn, err := d.dial(ctx)
		if err != nil {
			return nil, fmt.Errorf("cannot forward a port to the Service %s/%s: %w", namespace, service, err)
		}
		return conn, nil
	}
}

type dialer struct {
	config    *rest.Config
	namespace string
	service   string
	port      int32
}

func (d dialer) dial(ctx context.Context) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	core, err := corev1client.NewForConfig(d.config)
	if err != nil {
		return nil, err
	}
	endpoints, err := d.endpoints(ctx, core)
	if err != nil {
		return nil, err
	}
	err = errors.New("it has no ready pod")
	for _, e := range endpoints {
		address := core.RESTClient().Post().Namespace(d.namespace).Resource("pods").Name(e.pod).SubResource("portforward").URL()
		var conn net.Conn
		conn, err = d.dialPod(ctx, address, e.port)
		if err == nil || ctx.Err() != nil {
			return conn, err
		}
	}
	return nil, err
}

// dialPod adds cancellation, which client-go's dialers lack. A connection that arrives too late is closed.
func (d dialer) dialPod(ctx context.Context, address *url.URL, port int32) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, podTimeout)
	defer cancel()
	connected := make(chan net.Conn)
	failed := make(chan error, 1)
	go func() {
		conn, err := d.connect(address, port)
		if err != nil {
			failed <- err
			return
		}
		select {
		case connected <- conn:
		case <-ctx.Done():
			_ = conn.Close()
		}
	}()
	select {
	case conn := <-connected:
		return conn, nil
	case err := <-failed:
		return nil, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// connect tries a WebSocket first, which passes more proxies, and then SPDY, which older API servers need.
func (d dialer) connect(address *url.URL, port int32) (net.Conn, error) {
	overWebSocket, err := portforward.NewSPDYOverWebsocketDialerForStreaming(address, d.config)
	if err != nil {
		return nil, err
	}
	transport, upgrader, err := spdy.RoundTripperFor(d.config)
	if err != nil {
		return nil, err
	}
	overSPDY := spdy.NewDialerForStreaming(upgrader, &http.Client{Transport: transport}, http.MethodPost, address)
	either := portforward.NewFallbackDialerForStreaming(overWebSocket, overSPDY, func(err error) bool {
		return httpstream.IsUpgradeFailure(err) || httpstream.IsHTTPSProxyError(err)
	})
	tunnel, _, err := either.Dial(portforward.PortForwardProtocolV1Name)
	if err != nil {
		return nil, err
	}
	conn, err := newConn(tunnel, port)
	if err != nil {
		_ = tunnel.Close()
	}
	return conn, err
}
