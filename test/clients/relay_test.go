package clients

import (
	"io"
	"net"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

type relayState int

const (
	relayOpen relayState = iota
	// relayClosed closes all connections, as a stopped load balancer does.
	relayClosed
	// relayFrozen keeps connections and passes nothing, as a firewall that drops packets does.
	relayFrozen
)

// relay forwards TCP connections to the API server.
type relay struct {
	url     string
	mu      sync.Mutex
	changed *sync.Cond
	state   relayState
	conns   []net.Conn
}

func startRelay(t *testing.T, targetURL string) *relay {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	r := &relay{url: "https://" + listener.Addr().String()}
	r.changed = sync.NewCond(&r.mu)
	var goroutines sync.WaitGroup
	goroutines.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", strings.TrimPrefix(targetURL, "https://"))
			if err != nil {
				_ = client.Close()
				continue
			}
			r.track(client, server)
			goroutines.Go(func() { r.forward(client, server) })
			goroutines.Go(func() { r.forward(server, client) })
		}
	})
	t.Cleanup(func() {
		_ = listener.Close()
		r.set(relayClosed)
		goroutines.Wait()
	})
	return r
}

func (r *relay) set(state relayState) {
	r.mu.Lock()
	r.state = state
	r.mu.Unlock()
	r.changed.Broadcast()
	r.track()
}

// track adds connections, and closes all if the relay is closed.
func (r *relay) track(conns ...net.Conn) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.conns = append(r.conns, conns...)
	if r.state == relayClosed {
		for _, conn := range r.conns {
			_ = conn.Close()
		}
		r.conns = nil
	}
}

func (r *relay) forward(to, from net.Conn) {
	_, _ = io.Copy(to, relayedReader{r, from})
	_ = to.Close()
}

// relayedReader holds back what it has read while the relay is frozen.
type relayedReader struct {
	*relay
	from io.Reader
}

func (r relayedReader) Read(b []byte) (int, error) {
	n, err := r.from.Read(b)
	r.mu.Lock()
	defer r.mu.Unlock()
	for r.state == relayFrozen {
		r.changed.Wait()
	}
	return n, err
}
