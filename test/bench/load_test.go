package bench

import (
	"bufio"
	"bytes"
	"crypto/tls"
	"fmt"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// connections is the number of concurrent requests.
const connections = 8

// load sends requests over keep-alive connections. It is minimal, to leave the CPU to the server.
type load struct{ connections []*connection }

type connection struct {
	tls    *tls.Conn
	reader *bufio.Reader
}

// connect opens the connections, with TLS 1.3.
func connect(b *testing.B, address string) *load {
	b.Helper()
	l := &load{}
	for range connections {
		c, err := tls.Dial("tcp", address, &tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS13})
		require.NoError(b, err)
		b.Cleanup(func() { _ = c.Close() })
		l.connections = append(l.connections, &connection{c, bufio.NewReaderSize(c, 64<<10)})
	}
	return l
}

// encodeGet returns a request in wire format. The baseline gets credentials too, so both servers read the same bytes.
func encodeGet(path, user string) []byte {
	return encodeGetWith(path, func(r *http.Request) { r.SetBasicAuth(user, password) })
}

func encodeGetWith(path string, authorize func(*http.Request)) []byte {
	r, err := http.NewRequest(http.MethodGet, "https://localhost"+path, nil)
	must(err)
	r.Header.Set("Accept", "application/json")
	authorize(r)
	var text bytes.Buffer
	must(r.Write(&text))
	return text.Bytes()
}

// run sends the requests in turn, n in all, and returns how long they took, and the size of one body.
func (l *load) run(b *testing.B, n int, requests ...[]byte) (elapsed time.Duration, size int64) {
	b.Helper()
	var remaining, body atomic.Int64
	remaining.Store(int64(n))
	errs := make(chan error, len(l.connections))
	var workers sync.WaitGroup
	startTime := time.Now()
	for _, c := range l.connections {
		workers.Go(func() {
			for i := remaining.Add(-1); i >= 0; i = remaining.Add(-1) {
				n, err := c.roundTrip(requests[int(i)%len(requests)])
				if err != nil {
					errs <- err
					return
				}
				body.Store(int64(n))
			}
		})
	}
	workers.Wait()
	elapsed = time.Since(startTime)
	close(errs)
	require.NoError(b, <-errs)
	return elapsed, body.Load()
}

// roundTrip sends a request and returns the size of the response body. The status must be 200.
func (c *connection) roundTrip(request []byte) (size int, err error) {
	if _, err := c.tls.Write(request); err != nil {
		return 0, err
	}
	status, err := c.reader.ReadSlice('\n')
	if err != nil {
		return 0, err
	}
	if !bytes.HasPrefix(status, []byte("HTTP/1.1 200")) {
		return 0, fmt.Errorf("unexpected status %s", status)
	}
	for {
		line, err := c.reader.ReadSlice('\n')
		if err != nil {
			return 0, err
		}
		if len(line) <= 2 {
			break
		}
		if length, found := bytes.CutPrefix(line, []byte("Content-Length: ")); found {
			if size, err = strconv.Atoi(string(bytes.TrimSpace(length))); err != nil {
				return 0, err
			}
		}
	}
	return c.reader.Discard(size)
}
