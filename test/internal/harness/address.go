package harness

import (
	"math/rand/v2"
	"net"
	"strconv"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
)

// Ports are handed out in sequence, so that parallel tests never get the same one. The offset separates test processes.
var (
	portOffset = rand.IntN(12_000)
	portsUsed  atomic.Int64
)

// FreeAddress returns an unused loopback address, which no other test process gets until the test ends. Its port is
// below the ephemeral range, so outgoing connections cannot take it.
func FreeAddress(t testing.TB) string {
	t.Helper()
	for range 100 {
		address := net.JoinHostPort("127.0.0.1", strconv.Itoa(20_000+(portOffset+int(portsUsed.Add(1)))%12_000))
		if reserve(t, address) {
			return address
		}
	}
	require.Fail(t, "no port is free")
	return ""
}

// reserve reports whether the TCP port is free. The UDP port with the same number serves as a lock between test
// processes, because the TCP port is unbound until the program starts and while it restarts.
func reserve(t testing.TB, address string) bool {
	t.Helper()
	var config net.ListenConfig
	lock, err := config.ListenPacket(t.Context(), "udp", address)
	if err != nil {
		return false
	}
	t.Cleanup(func() { _ = lock.Close() })
	listener, err := config.Listen(t.Context(), "tcp", address)
	if err != nil {
		return false
	}
	require.NoError(t, listener.Close())
	return true
}
