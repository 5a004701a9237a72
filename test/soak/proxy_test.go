package soak

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// proxy is the network between one replica and the API server.
type proxy struct {
	address, target string
	// frozen is shared by the connections since the last outage. Once it is set, they never carry data again.
	frozen   atomic.Pointer[atomic.Bool]
	listener net.Listener
	open     sync.Map // of net.Conn
}

func startProxy(t *testing.T, target string) *proxy {
	t.Helper()
	p := &proxy{address: harness.FreeAddress(t), target: target}
	p.restore(t)
	t.Cleanup(p.refuse)
	return p
}

// refuse closes the port and all connections, like an API server that has exited.
func (p *proxy) refuse() {
	if p.listener != nil {
		_ = p.listener.Close()
		p.listener = nil
	}
	for conn := range p.open.Range {
		_ = conn.(net.Conn).Close()
	}
}

// freeze drops all data without closing a connection, like a load balancer that has lost its state.
func (p *proxy) freeze() { p.frozen.Load().Store(true) }

// restore ends an outage for new connections. The replica must notice by itself that the frozen ones are dead.
func (p *proxy) restore(t *testing.T) {
	t.Helper()
	p.frozen.Store(&atomic.Bool{})
	if p.listener != nil {
		return
	}
	listener, err := net.Listen("tcp", p.address)
	require.NoError(t, err)
	p.listener = listener
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go p.forward(conn, p.frozen.Load())
		}
	}()
}

func (p *proxy) forward(replica net.Conn, frozen *atomic.Bool) {
	p.open.Store(replica, nil)
	defer p.open.Delete(replica)
	defer func() { _ = replica.Close() }()
	server, err := net.Dial("tcp", p.target)
	if err != nil {
		return
	}
	defer func() { _ = server.Close() }()
	go func() {
		_, _ = io.Copy(lossyWriter{replica, frozen}, server)
		if !frozen.Load() {
			_ = replica.Close()
		}
	}()
	_, _ = io.Copy(lossyWriter{server, frozen}, replica)
}

// lossyWriter discards what it gets while frozen is set.
type lossyWriter struct {
	to     io.Writer
	frozen *atomic.Bool
}

func (w lossyWriter) Write(b []byte) (int, error) {
	if w.frozen.Load() {
		return len(b), nil
	}
	return w.to.Write(b)
}
