package redfish

import (
	"bytes"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"strconv"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// socket counts the writes below the coalescing, and cuts them short on request.
type socket struct {
	CoalescingListener
	writes  atomic.Int64
	failing atomic.Bool
}

type countedConn struct {
	halfCloser
	socket *socket
}

func (s *socket) Accept() (net.Conn, error) {
	conn, err := s.CoalescingListener.Accept()
	if c, ok := conn.(*coalescingConn); ok {
		c.halfCloser = countedConn{c.halfCloser, s}
	}
	return conn, err
}

func (c countedConn) Write(data []byte) (int, error) {
	c.socket.writes.Add(1)
	if c.socket.failing.Load() {
		n, _ := c.halfCloser.Write(data[:len(data)/2])
		return n, os.ErrDeadlineExceeded
	}
	return c.halfCloser.Write(data)
}

// serveSizes returns a function that gets a body of a size over one TLS connection.
func serveSizes(t *testing.T, http2 bool) (*socket, func(size int) error) {
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		size, _ := strconv.Atoi(r.URL.RawQuery)
		w.Header().Set("Content-Length", r.URL.RawQuery)
		_, _ = writeCoalesced(w, r, bodyOf(size))
	}))
	s := &socket{CoalescingListener: CoalescingListener{server.Listener.(*net.TCPListener)}}
	server.Listener = s
	server.Config.ConnContext = WithCoalescing
	server.EnableHTTP2 = http2
	server.StartTLS()
	t.Cleanup(server.Close)
	return s, func(size int) error {
		response, err := server.Client().Get(server.URL + "?" + strconv.Itoa(size))
		if err != nil {
			return err
		}
		defer func() { _ = response.Body.Close() }()
		body, err := io.ReadAll(response.Body)
		if err == nil {
			require.Equal(t, bodyOf(size), body)
		}
		return err
	}
}

func bodyOf(size int) []byte { return bytes.Repeat([]byte("0123456"), size)[:size] }

func TestBodiesOfAnySizeArriveWhole(t *testing.T) {
	for _, http2 := range []bool{false, true} {
		_, get := serveSizes(t, http2)
		for _, size := range []int{1, minCoalescedBody, 5000, 1, maxCoalescedBody, maxCoalescedBody + 1, 5000} {
			require.NoError(t, get(size))
		}
	}
}

func TestBodyAboveTheBufferOfNetHTTPTakesOneWrite(t *testing.T) {
	s, get := serveSizes(t, false)
	require.NoError(t, get(1)) // the handshake
	s.writes.Store(0)
	require.NoError(t, get(5000))
	require.EqualValues(t, 1, s.writes.Load())
}

// Otherwise the client would wait for the rest.
func TestPartialWriteClosesTheConnection(t *testing.T) {
	s, get := serveSizes(t, false)
	require.NoError(t, get(1))
	s.failing.Store(true)
	require.Error(t, get(5000))
}
