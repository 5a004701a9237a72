package real

import (
	"bytes"
	"errors"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"
	clientwebsocket "k8s.io/client-go/transport/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// socket is the client's end of a console. It reads in the background, so that it answers pings.
type socket struct {
	t        testing.TB
	conn     *websocket.Conn
	messages chan []byte
	err      error // why messages was closed
	unread   bytes.Buffer
}

func newSocket(t testing.TB, conn *websocket.Conn) *socket {
	s := &socket{t: t, conn: conn, messages: make(chan []byte, 1<<16)}
	t.Cleanup(func() { _ = conn.Close() })
	go func() {
		defer close(s.messages)
		for {
			var message []byte
			if _, message, s.err = conn.ReadMessage(); s.err != nil {
				return
			}
			s.messages <- message
		}
	}()
	return s
}

// dialBMC opens a WebSocket of the product, with BMC credentials alone.
func (c *cluster) dialBMC(t testing.TB, url string) *socket {
	t.Helper()
	dialer := websocket.Dialer{TLSClientConfig: bmcClient.Transport.(*http.Transport).TLSClientConfig, HandshakeTimeout: time.Minute}
	conn, response, err := dialer.DialContext(t.Context(), strings.Replace(url, "http", "ws", 1), harness.Basic("admin", c.password))
	require.NoError(t, err, "%s: %+v", url, response)
	require.NoError(t, response.Body.Close())
	return newSocket(t, conn)
}

// dialKubeVirt opens a subresource of the VMI as virtctl does.
func (v *vm) dialKubeVirt(t testing.TB, subresource string) *socket {
	t.Helper()
	config := v.cluster.lab.Config
	transport, holder, err := clientwebsocket.RoundTripperFor(config)
	require.NoError(t, err)
	url := config.Host + "/apis/subresources.kubevirt.io/v1/namespaces/" + v.namespace + "/virtualmachineinstances/" + v.name + "/" + subresource
	request, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	require.NoError(t, err)
	conn, err := clientwebsocket.Negotiate(transport, holder, request, "plain.kubevirt.io")
	require.NoError(t, err)
	return newSocket(t, conn)
}

func (s *socket) next(deadline <-chan time.Time) ([]byte, error) {
	select {
	case message, open := <-s.messages:
		if !open {
			return nil, s.err
		}
		return message, nil
	case <-deadline:
		return nil, os.ErrDeadlineExceeded
	}
}

// receive returns the next message.
func (s *socket) receive() []byte {
	s.t.Helper()
	message, err := s.next(time.After(timeout))
	require.NoError(s.t, err, "unread: %.2000q", &s.unread)
	return message
}

func (s *socket) send(message string) {
	s.t.Helper()
	require.NoError(s.t, s.conn.WriteMessage(websocket.BinaryMessage, []byte(message)))
}

// take consumes n bytes of the output.
func (s *socket) take(n int) []byte {
	s.t.Helper()
	for s.unread.Len() < n {
		s.unread.Write(s.receive())
	}
	return bytes.Clone(s.unread.Next(n))
}

// awaitText consumes the output up to the end of text.
func (s *socket) awaitText(text string) {
	s.t.Helper()
	for !bytes.Contains(s.unread.Bytes(), []byte(text)) {
		s.unread.Write(s.receive())
	}
	s.unread.Next(bytes.Index(s.unread.Bytes(), []byte(text)) + len(text))
}

// awaitClose discards the output, requires the close code and returns the reason.
func (s *socket) awaitClose(code int) string {
	s.t.Helper()
	var err error
	for deadline := time.After(timeout); err == nil; {
		_, err = s.next(deadline)
	}
	closed, ok := errors.AsType[*websocket.CloseError](err)
	require.True(s.t, ok, err)
	require.Equal(s.t, code, closed.Code, closed.Text)
	return closed.Text
}
