package soak

import (
	"io"
	"net"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// propagationDelay is how long a terminating pod still gets new connections.
const propagationDelay = 2 * time.Second

// service is a TCP proxy that acts like a Kubernetes Service. It tries one endpoint for each connection, and keeps
// connections whose endpoint has been removed.
type service struct {
	address string

	mu        sync.Mutex
	endpoints []string
	turn      int
}

func startService(t *testing.T) *service {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	s := &service{address: listener.Addr().String()}
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go s.forward(conn)
		}
	}()
	return s
}

func (s *service) add(endpoint string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endpoints = append(s.endpoints, endpoint)
}

func (s *service) removeLater(endpoint string) {
	time.AfterFunc(propagationDelay, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.endpoints = slices.DeleteFunc(s.endpoints, func(e string) bool { return e == endpoint })
	})
}

// pick returns "" if there is no endpoint.
func (s *service) pick() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.turn++; len(s.endpoints) == 0 {
		return ""
	}
	return s.endpoints[s.turn%len(s.endpoints)]
}

func (s *service) forward(client net.Conn) {
	defer func() { _ = client.Close() }()
	server, err := net.Dial("tcp", s.pick())
	if err != nil {
		return
	}
	defer func() { _ = server.Close() }()
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.Close()
	}()
	_, _ = io.Copy(client, server)
}
