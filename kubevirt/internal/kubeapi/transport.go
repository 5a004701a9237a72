package kubeapi

import (
	"context"
	"io"
	"net"
	"net/http"
	"strings"
	"time"

	utilnet "k8s.io/apimachinery/pkg/util/net"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"k8s.io/client-go/util/connrotation"
)

// A connection that has been silent for pingAfter is probed, and closed if it stays silent for pingTimeout.
// client-go's defaults add up to 45 seconds, during which a watch would appear healthy.
const (
	pingAfter   = 4 * time.Second
	pingTimeout = 5 * time.Second
)

// receiveWindow is how many bytes of a response may wait for the decoder. The default would hold a whole page of VMs.
const receiveWindow = 512 << 10

// ManageConnections gives the clients for config connections of their own, which are closed within 9 seconds of going
// silent, or by closeAll. It uses HTTP/2 pings, and TCP keep-alives for HTTP/1.1. A custom transport is left as it is.
func ManageConnections(config *rest.Config) (closeAll func()) {
	if config.Transport != nil {
		return func() {}
	}
	if config.Dial == nil {
		keepAlive := net.KeepAliveConfig{Enable: true, Idle: pingAfter, Interval: time.Second, Count: int(pingTimeout / time.Second)}
		config.Dial = (&net.Dialer{Timeout: pingTimeout, KeepAliveConfig: keepAlive}).DialContext
	}
	dialer := connrotation.NewDialer(config.Dial)
	config.Dial = dialer.DialContext // also keeps client-go from sharing the transport with other clients
	config.WrapTransport = transport.Wrappers(configureHTTP2, config.WrapTransport)
	return dialer.CloseAll
}

func configureHTTP2(rt http.RoundTripper) http.RoundTripper {
	switch t := rt.(type) {
	case *http.Transport:
		t.HTTP2 = &http.HTTP2Config{SendPingTimeout: pingAfter, PingTimeout: pingTimeout, MaxReceiveBufferPerStream: receiveWindow}
	case utilnet.RoundTripperWrapper:
		configureHTTP2(t.WrappedRoundTripper())
	}
	return rt
}

// WithOptionalTimeout is [context.WithTimeout], except that a zero timeout sets no deadline.
func WithOptionalTimeout(ctx context.Context, timeout time.Duration) (context.Context, context.CancelFunc) {
	if timeout <= 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, timeout)
}

// NotifyClose returns a body that calls closed after each Close.
func NotifyClose(body io.ReadCloser, closed func()) io.ReadCloser { return notifyingBody{body, closed} }

type notifyingBody struct {
	io.ReadCloser
	closed func()
}

func (b notifyingBody) Close() error {
	defer b.closed()
	return b.ReadCloser.Close()
}

// NamespaceOf returns the namespace in an API path, or "".
func NamespaceOf(path string) string {
	_, rest, _ := strings.Cut(path, "/namespaces/")
	namespace, _, _ := strings.Cut(rest, "/")
	return namespace
}
