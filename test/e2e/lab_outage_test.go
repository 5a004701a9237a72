package e2e

import (
	"context"
	"errors"
	"net"
	"net/http"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// faultyDialer simulates a network outage.
type faultyDialer struct {
	mu    sync.Mutex
	down  bool
	conns map[net.Conn]bool
}

var errNetworkDown = errors.New("network is down")

func (w *faultyDialer) dial(ctx context.Context, network, address string) (net.Conn, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.down {
		return nil, errNetworkDown
	}
	conn, err := (&net.Dialer{}).DialContext(ctx, network, address)
	if err == nil {
		w.conns[conn] = true
	}
	return conn, err
}

// setDown closes all connections. New ones fail while down is set.
func (w *faultyDialer) setDown(down bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.down = down
	for conn := range w.conns {
		_ = conn.Close()
	}
	clear(w.conns)
}

// During an API outage, reads succeed with a warning and resets return 503. The cache catches up afterwards.
func TestLabOutageIsSurvived(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	dialer := &faultyDialer{conns: map[net.Conn]bool{}}
	s.Account.Dial = dialer.dial
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{strategy: runAlways})
	s.waitStatus(t, p, id, "On Enabled OK")

	dialer.setDown(true)
	require.Contains(t, s.waitStatus(t, p, id, "On Enabled Warning"), "API server")
	resp := s.reset(t, p, id, "ForceOff") // callCounter checks the deadline
	require.Equal(t, http.StatusServiceUnavailable, resp.Status, resp.Text)
	require.NotEmpty(t, resp.Header.Get("Retry-After"))
	require.Contains(t, resp.Text, "API server")
	require.True(t, p.Backend.Ready())

	other := s.createVM(t, "node-1", vmSpec{})
	s.stop(t, "node-0", new(int64))
	s.waitStopped(t, "node-0")
	dialer.setDown(false)
	s.waitStatus(t, p, id, "Off Enabled OK")
	s.waitStatus(t, p, other, "Off Enabled OK")
	s.mustReset(t, p, id, "On")
	s.waitStatus(t, p, id, "On Enabled OK")
}
