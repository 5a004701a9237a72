package app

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

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// pipes is a listener for connections within the process, which know the clock of a test.
type pipes struct {
	open chan net.Conn
	over chan struct{}
}

func (p *pipes) Accept() (net.Conn, error) {
	select {
	case c := <-p.open:
		return c, nil
	case <-p.over:
		return nil, net.ErrClosed
	}
}

func (p *pipes) Close() error   { close(p.over); return nil }
func (p *pipes) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1} }

// connection is that of a client, which knows when the server has closed it.
type connection struct {
	net.Conn
	closed chan struct{}
}

// closing is the server's end.
type closing struct {
	net.Conn
	close func()
}

func (c closing) Close() error {
	c.close()
	return c.Conn.Close() //nolint:wrapcheck // a connection
}

func (p *pipes) dial() connection {
	ours, theirs := net.Pipe()
	closed := make(chan struct{})
	p.open <- closing{theirs, sync.OnceFunc(func() { close(closed) })}
	return connection{ours, closed}
}

// slowly sends a text a byte every few seconds for as long as the server takes it.
func slowly(c io.Writer, text string) {
	for i := range len(text) {
		if _, err := c.Write([]byte{text[i]}); err != nil {
			return
		}
		time.Sleep(5 * time.Second)
	}
}

// frame is one of HTTP/2, on the first stream.
func frame(kind, flags byte, stream byte, payload string) string {
	return string([]byte{0, byte(len(payload) >> 8), byte(len(payload)), kind, flags, 0, 0, 0, stream}) + payload
}

// The beginning of a connection of HTTP/2, and the headers of GET / in the coding of RFC 7541.
var (
	preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, "")
	getRoot = "\x82\x86\x84\x41\x01x"
)

// longest is what one slow request may hold a connection, with what is left of its closing.
const longest = writeTimeout + idleTimeout + time.Minute

// Whatever a client does slowly, or not at all, its connection ends within a bounded time.
func TestSlowClientsAreCutOff(t *testing.T) {
	endless := strings.Repeat("x", 1000)
	tests := map[string]struct {
		secure bool
		do     func(c net.Conn)
	}{
		"nothing at all":   {false, func(net.Conn) {}},
		"no handshake":     {true, func(net.Conn) {}},
		"a slow handshake": {true, func(c net.Conn) { slowly(c, "\x16\x03\x01\x03\xe8"+endless) }},
		"slow headers":     {false, func(c net.Conn) { slowly(c, "GET / HTTP/1.1\r\nHost: x\r\nX: "+endless) }},
		"a slow body":      {false, func(c net.Conn) { slowly(c, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 999999\r\n\r\n"+endless) }},
		"a slow chunk": {false, func(c net.Conn) {
			slowly(c, "POST / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nff\r\n"+endless)
		}},
		"an answer not read":   {false, func(c net.Conn) { _, _ = io.WriteString(c, "GET / HTTP/1.1\r\nHost: x\r\n\r\n") }},
		"HTTP/2, nothing read": {false, func(c net.Conn) { _, _ = io.WriteString(c, preface) }},
		"HTTP/2, slow headers": {false, func(c net.Conn) { go discard(c); slowly(c, preface+frame(1, 1, 1, getRoot)+frame(9, 0, 1, endless)) }},
		"HTTP/2, a slow body": {false, func(c net.Conn) {
			go discard(c)
			_, _ = io.WriteString(c, preface+frame(1, 4, 1, "\x83"+getRoot[1:]))
			slowly(c, frame(0, 0, 1, endless))
		}},
		"HTTP/2, a window of 64": {false, func(c net.Conn) { go discard(c); _, _ = io.WriteString(c, preface+frame(1, 5, 1, getRoot)) }},
		"HTTP/2, an answer not read": {false, func(c net.Conn) {
			_, _ = io.WriteString(c, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n")
			_, _ = io.CopyN(io.Discard, c, 9)
			_, _ = io.WriteString(c, frame(4, 0, 0, "")+frame(1, 5, 1, getRoot))
		}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				large := bytes.Repeat([]byte("x"), 1<<20)
				e := &endpoint{&pipes{make(chan net.Conn), make(chan struct{})}, newServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
					_, _ = io.Copy(io.Discard, r.Body)
					_, _ = w.Write(large)
				}), slog.New(slog.DiscardHandler))}
				e.server.Protocols = new(http.Protocols)
				e.server.Protocols.SetHTTP1(true)
				e.server.Protocols.SetUnencryptedHTTP2(true)
				if tc.secure {
					e.server.Protocols, e.server.TLSConfig = nil, testTLS(t)
				}
				over := make(chan error)
				go func() { over <- e.run() }()
				c := e.listener.(*pipes).dial()
				go tc.do(c)
				select {
				case <-c.closed:
				case <-time.After(longest):
					require.Fail(t, "the connection is still open")
				}
				_ = c.Close()
				require.NoError(t, e.server.Close())
				require.NoError(t, <-over)
				time.Sleep(time.Hour) // the sleepers wake up and see it
			})
		})
	}
}

// Headers are bounded, which HTTP has a status for.
func TestLongHeadersAreRefused(t *testing.T) {
	for size, want := range map[int]string{maxHeaderBytes / 2: "HTTP/1.1 404", 2 * maxHeaderBytes: "HTTP/1.1 431"} {
		synctest.Test(t, func(t *testing.T) {
			e := &endpoint{&pipes{make(chan net.Conn), make(chan struct{})}, newServer(http.NotFoundHandler(), slog.New(slog.DiscardHandler))}
			over := make(chan error)
			go func() { over <- e.run() }()
			c := e.listener.(*pipes).dial()
			go func() {
				_, _ = io.WriteString(c, "GET / HTTP/1.1\r\nHost: x\r\nConnection: close\r\nX: "+strings.Repeat("y", size)+"\r\n\r\n")
			}()
			answer, err := io.ReadAll(c)
			require.NoError(t, err)
			require.Contains(t, string(answer), want)
			require.NoError(t, c.Close())
			require.NoError(t, e.server.Close())
			require.NoError(t, <-over)
			time.Sleep(time.Second) // the server closes a moment later
		})
	}
}

func discard(c net.Conn) { _, _ = io.Copy(io.Discard, c) }

func testTLS(t *testing.T) *tls.Config {
	t.Helper()
	certificates, err := auth.GeneratedCertificates(t.Context(), auth.NewFilePairStore(filepath.Join(t.TempDir(), "tls.pem")), auth.Names{DNS: []string{"x"}}, auth.CertificateOptions{})
	require.NoError(t, err)
	return certificates.TLSConfig()
}
