package harness

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Relay forwards TCP connections as a long network path would. It does not limit the bandwidth.
type Relay struct {
	Address string
	// Connections counts those that it has accepted.
	Connections atomic.Int64
}

// StartRelay listens on loopback until the test ends, and adds roundTrip to each exchange with the address target.
func StartRelay(t testing.TB, target string, roundTrip time.Duration) *Relay {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	r := &Relay{Address: listener.Addr().String()}
	var running sync.WaitGroup
	t.Cleanup(func() { _ = listener.Close(); running.Wait() })
	running.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			r.Connections.Add(1)
			running.Go(func() { forward(t.Context(), client, target, roundTrip) })
		}
	})
	return r
}

func forward(ctx context.Context, client net.Conn, target string, roundTrip time.Duration) {
	defer func() { _ = client.Close() }()
	time.Sleep(roundTrip) // TCP's handshake, which the kernel has answered at once
	server, err := new(net.Dialer).DialContext(ctx, "tcp", target)
	if err != nil {
		return
	}
	var copying sync.WaitGroup
	copying.Go(func() { copyLate(server, client, roundTrip/2) })
	copying.Go(func() { copyLate(client, server, roundTrip/2) })
	copying.Wait()
}

// copyLate keeps reading while it waits, so that the delays do not add up. It closes to when from has ended.
func copyLate(to, from net.Conn, delay time.Duration) {
	type packet struct {
		data []byte
		due  time.Time
	}
	inTransit := make(chan packet, 4096)
	go func() {
		defer close(inTransit)
		buffer := make([]byte, 64<<10)
		for {
			n, err := from.Read(buffer)
			if err != nil {
				return
			}
			inTransit <- packet{append([]byte(nil), buffer[:n]...), time.Now().Add(delay)}
		}
	}()
	for p := range inTransit {
		time.Sleep(time.Until(p.due))
		_, _ = to.Write(p.data) // the other direction notices a broken connection
	}
	_ = to.Close()
}
