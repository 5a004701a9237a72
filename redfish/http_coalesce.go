package redfish

import (
	"bytes"
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"sync"
)

// net/http sends an HTTP/1 response in several writes if it exceeds 4 KiB with its headers, as a System does. Each
// costs a quarter of the whole request's CPU. Smaller bodies need no coalescing, and larger ones are not worth a copy.
const (
	minCoalescedBody = 3 << 10
	maxCoalescedBody = 16 << 10
)

// CoalescingListener accepts connections on which writeCoalesced can coalesce writes.
type CoalescingListener struct{ *net.TCPListener }

// Accept implements net.Listener.
func (l CoalescingListener) Accept() (net.Conn, error) {
	conn, err := l.AcceptTCP()
	if err != nil {
		return nil, err
	}
	return &coalescingConn{halfCloser: conn}, nil
}

// halfCloser lets net/http end its side first, so that a client whose request is too large still gets the response.
type halfCloser interface {
	net.Conn
	CloseWrite() error
}

type coalescingConn struct {
	halfCloser
	mu   sync.Mutex    // TLS also writes from Read and Close
	held *bytes.Buffer // nil outside WriteBody
}

var coalescingBuffers = sync.Pool{New: func() any { return new(bytes.Buffer) }}

type coalescingKey struct{}

// WithCoalescing returns the context of a new connection, which [WriteBody] needs.
func WithCoalescing(ctx context.Context, conn net.Conn) context.Context {
	if encrypted, ok := conn.(*tls.Conn); ok {
		conn = encrypted.NetConn()
	}
	return context.WithValue(ctx, coalescingKey{}, conn)
}

// writeCoalesced writes the whole body of a response whose Content-Length is set. It uses one system call if it can.
func writeCoalesced(w http.ResponseWriter, r *http.Request, body []byte) (int, error) {
	if r.ProtoMajor != 1 || len(body) < minCoalescedBody || len(body) > maxCoalescedBody {
		return w.Write(body)
	}
	conn, ok := r.Context().Value(coalescingKey{}).(*coalescingConn)
	if !ok {
		return w.Write(body)
	}
	conn.hold()
	defer conn.release()
	n, err := w.Write(body)
	if err != nil {
		return n, err
	}
	return n, http.NewResponseController(w).Flush()
}

func (c *coalescingConn) hold() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.held = coalescingBuffers.Get().(*bytes.Buffer)
}

func (c *coalescingConn) Write(data []byte) (int, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.held != nil {
		return c.held.Write(data)
	}
	return c.halfCloser.Write(data)
}

func (c *coalescingConn) release() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, err := c.halfCloser.Write(c.held.Bytes()); err != nil {
		_ = c.Close() // net/http believes that the response is sent, and would append the next one to a part of it
	}
	c.held.Reset()
	coalescingBuffers.Put(c.held)
	c.held = nil
}
