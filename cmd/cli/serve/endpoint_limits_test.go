package serve

import (
	"bytes"
	"crypto/tls"
	"io"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
)

// pipeListener is an in-memory listener that works with synctest.
type pipeListener struct {
	conns chan net.Conn
	done  chan struct{}
}

func (a *pipeListener) Accept() (net.Conn, error) {
	select {
	case c := <-a.conns:
		return c, nil
	case <-a.done:
		return nil, net.ErrClosed
	}
}

func (a *pipeListener) Close() error   { close(a.done); return nil }
func (a *pipeListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1} }

// clientConn signals when the server closes the connection.
type clientConn struct {
	net.Conn
	closed chan struct{}
}

type serverConn struct {
	net.Conn
	close func()
}

func (c serverConn) Close() error {
	c.close()
	return c.Conn.Close()
}

func (a *pipeListener) dial() clientConn {
	clientEnd, serverEnd := net.Pipe()
	closed := make(chan struct{})
	a.conns <- serverConn{serverEnd, sync.OnceFunc(func() { close(closed) })}
	return clientConn{clientEnd, closed}
}

// writeSlowly writes one byte every 5 s until a write fails.
func writeSlowly(c io.Writer, text string) {
	for i := range len(text) {
		if _, err := c.Write([]byte{text[i]}); err != nil {
			return
		}
		time.Sleep(5 * time.Second)
	}
}

// frame encodes an HTTP/2 frame.
func frame(kind, flags byte, stream byte, payload string) string {
	return string([]byte{0, byte(len(payload) >> 8), byte(len(payload)), kind, flags, 0, 0, 0, stream}) + payload
}

// The HTTP/2 connection preface, and the HPACK headers of GET /.
var (
	preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, "")
	getRoot = "\x82\x86\x84\x41\x01x"
)

// maxConnectionTime bounds how long a slow request can hold a connection, including the close.
const maxConnectionTime = writeTimeout + idleTimeout + time.Minute

func TestSlowClientsAreDisconnected(t *testing.T) {
	endless := strings.Repeat("x", 1000)
	tests := map[string]struct {
		secure bool
		do     func(c net.Conn)
	}{
		"nothing at all":   {false, func(net.Conn) {}},
		"no handshake":     {true, func(net.Conn) {}},
		"a slow handshake": {true, func(c net.Conn) { writeSlowly(c, "\x16\x03\x01\x03\xe8"+endless) }},
		"slow headers":     {false, func(c net.Conn) { writeSlowly(c, "GET / HTTP/1.1\r\nHost: x\r\nX: "+endless) }},
		"a slow body": {false, func(c net.Conn) {
			writeSlowly(c, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 999999\r\n\r\n"+endless)
		}},
		"a slow chunk": {false, func(c net.Conn) {
			writeSlowly(c, "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nff\r\n"+endless)
		}},
		"response not read":    {false, func(c net.Conn) { _, _ = io.WriteString(c, "GET / HTTP/1.1\r\nHost: x\r\n\r\n") }},
		"HTTP/2, nothing read": {false, func(c net.Conn) { _, _ = io.WriteString(c, preface) }},
		"HTTP/2, slow headers": {false, func(c net.Conn) {
			go discard(c)
			writeSlowly(c, preface+frame(1, 1, 1, getRoot)+frame(9, 0, 1, endless))
		}},
		"HTTP/2, a slow body": {false, func(c net.Conn) {
			go discard(c)
			_, _ = io.WriteString(c, preface+frame(1, 4, 1, "\x83"+getRoot[1:]))
			writeSlowly(c, frame(0, 0, 1, endless))
		}},
		"HTTP/2, a window of 64": {false, func(c net.Conn) { go discard(c); _, _ = io.WriteString(c, preface+frame(1, 5, 1, getRoot)) }},
		"HTTP/2, response not read": {false, func(c net.Conn) {
			_, _ = io.WriteString(c, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
			_, _ = io.CopyN(io.Discard, c, 9)
			_, _ = io.WriteString(c, frame(4, 0, 0, "")+frame(1, 5, 1, getRoot))
		}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				large := bytes.Repeat([]byte("x"), 1<<20)
				e := &endpoint{&pipeListener{make(chan net.Conn), make(chan struct{})}, newHTTPServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					_, _ = io.Copy(io.Discard, r.Body)
					_, _ = w.Write(large)
				}), slog.New(slog.DiscardHandler))}
				e.server.Protocols = new(http.Protocols)
				e.server.Protocols.SetHTTP1(true)
				e.server.Protocols.SetUnencryptedHTTP2(true)
				if tc.secure {
					e.server.Protocols, e.server.TLSConfig = nil, testTLS(t)
				}
				done := make(chan error)
				go func() { done <- e.run() }()
				c := e.listener.(*pipeListener).dial()
				go tc.do(c)
				select {
				case <-c.closed:
				case <-time.After(maxConnectionTime):
					require.Fail(t, "the connection is still open")
				}
				_ = c.Close()
				require.NoError(t, e.server.Close())
				require.NoError(t, <-done)
				time.Sleep(time.Hour) // let sleeping writers exit
			})
		})
	}
}

func TestLongHeadersAreRejected(t *testing.T) {
	for size, want := range map[int]string{maxHeaderBytes / 2: "HTTP/1.1 404", 2 * maxHeaderBytes: "HTTP/1.1 431"} {
		synctest.Test(t, func(t *testing.T) {
			e := &endpoint{&pipeListener{make(chan net.Conn), make(chan struct{})}, newHTTPServer(http.NotFoundHandler(), slog.New(slog.DiscardHandler))}
			done := make(chan error)
			go func() { done <- e.run() }()
			c := e.listener.(*pipeListener).dial()
			go func() {
				_, _ = io.WriteString(c, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX: "+strings.Repeat("y", size)+"\r\n\r\n")
			}()
			response, err := io.ReadAll(c)
			require.NoError(t, err)
			require.Contains(t, string(response), want)
			require.NoError(t, c.Close())
			require.NoError(t, e.server.Close())
			require.NoError(t, <-done)
			time.Sleep(time.Second) // the server closes a moment later
		})
	}
}

func discard(c net.Conn) { _, _ = io.Copy(io.Discard, c) }

func testTLS(t *testing.T) *tls.Config {
	t.Helper()
	certificates, err := tlscert.GeneratedCertificates(t.Context(), tlscert.NewFilePairStore(filepath.Join(t.TempDir(), "tls.pem")), tlscert.Names{DNS: []string{"x"}}, tlscert.CertificateOptions{})
	require.NoError(t, err)
	return certificates.TLSConfig()
}
