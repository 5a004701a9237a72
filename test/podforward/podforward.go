// Package podforward is the server's side of pods/portforward, for tests without a kubelet.
package podforward

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"

	"github.com/gorilla/websocket"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/portforward"
	"k8s.io/streaming/pkg/httpstream"
	"k8s.io/streaming/pkg/httpstream/spdy"
)

// Pod maps the ports of a pod to the addresses of the test's servers. It forwards one connection per request, which is
// a GET for a WebSocket and a POST for SPDY.
type Pod map[string]string

func (p Pod) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	opened := make(chan httpstream.Stream, 2)
	tunnel := upgrade(w, r, func(stream httpstream.Stream, replySent <-chan struct{}) error {
		go func() {
			<-replySent
			opened <- stream
		}()
		return nil
	})
	if tunnel == nil {
		return
	}
	defer func() { _ = tunnel.Close() }()
	streams := map[string]httpstream.Stream{}
	for len(streams) < 2 {
		select {
		case stream := <-opened:
			streams[stream.Headers().Get(corev1.StreamType)] = stream
		case <-tunnel.CloseChan():
			return
		}
	}
	if err := p.forward(r.Context(), streams[corev1.StreamTypeData]); err != nil {
		_, _ = io.WriteString(streams[corev1.StreamTypeError], err.Error())
	}
	_ = streams[corev1.StreamTypeError].Close()
	_ = streams[corev1.StreamTypeData].Close()
	<-tunnel.CloseChan()
}

// upgrade returns nil if it has refused the request.
func upgrade(w http.ResponseWriter, r *http.Request, accept httpstream.NewStreamHandler) httpstream.Connection {
	if r.Method == http.MethodPost {
		if _, err := httpstream.Handshake(r, w, []string{portforward.PortForwardProtocolV1Name}); err != nil {
			return nil
		}
		return spdy.NewResponseUpgrader().UpgradeResponse(w, r, accept)
	}
	upgrader := websocket.Upgrader{Subprotocols: []string{"SPDY/3.1+" + portforward.PortForwardProtocolV1Name}}
	socket, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return nil
	}
	tunnel, _ := spdy.NewServerConnection(portforward.NewTunnelingConnection("server", socket), accept)
	return tunnel
}

func (p Pod) forward(ctx context.Context, data httpstream.Stream) error {
	address, listening := p[data.Headers().Get(corev1.PortHeader)]
	if !listening {
		return errors.New("connection refused")
	}
	conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return err
	}
	go func() {
		_, _ = io.Copy(conn, data)
		_ = conn.Close()
	}()
	_, err = io.Copy(data, conn)
	return err
}
