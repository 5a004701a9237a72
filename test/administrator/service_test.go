package administrator

import (
	"io"
	"net"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// service stands in for the guard's Service. It sends each connection to the newest replica that listens, so that the
// guard is often not the leader.
type service struct {
	net.Listener
	mu        sync.Mutex
	addresses []string
}

func newService(t *testing.T) *service {
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	s := &service{Listener: listener}
	var running sync.WaitGroup
	t.Cleanup(func() {
		_ = listener.Close() // connections end with their replicas
		running.Wait()
	})
	running.Go(func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			running.Go(func() { s.forward(t, client) })
		}
	})
	return s
}

func (s *service) add(address string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.addresses = append(s.addresses, address)
}

func (s *service) removeOldest() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.addresses = s.addresses[1:]
}

func (s *service) forward(t *testing.T, client net.Conn) {
	defer func() { _ = client.Close() }()
	s.mu.Lock()
	addresses := slices.Clone(s.addresses)
	s.mu.Unlock()
	for _, address := range slices.Backward(addresses) {
		if replica, err := new(net.Dialer).DialContext(t.Context(), "tcp", address); err == nil {
			var upstream sync.WaitGroup
			upstream.Go(func() {
				_, _ = io.Copy(replica, client) // either side may end the connection
				_ = replica.Close()
			})
			_, _ = io.Copy(client, replica)
			_ = client.Close()
			upstream.Wait()
			return
		}
	}
}
