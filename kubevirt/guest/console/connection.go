package console

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/gorilla/websocket"
)

const writeTimeout = 30 * time.Second

var upgrader = websocket.Upgrader{CheckOrigin: func(*http.Request) bool { return true }, Subprotocols: []string{"plain.kubevirt.io"}}

// slot admits one client at a time.
type slot struct {
	mu      sync.Mutex
	current <-chan struct{} // closed when the client has left
	drop    context.CancelFunc
}

// take drops the current client. The returned context ends when the caller is dropped in turn.
func (s *slot) take(ctx context.Context) (context.Context, context.CancelFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.drop != nil {
		s.drop()
	}
	ctx, cancel := context.WithCancel(ctx)
	s.current, s.drop = ctx.Done(), cancel
	return ctx, cancel
}

func (s *slot) inUse() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-s.current:
		return false
	default:
		return s.current != nil
	}
}

// serve upgrades a request and runs both directions of a protocol until one returns, the request's context ends or
// another client arrives. Like virt-handler, it then closes the connection without a close frame.
func (s *slot) serve(w http.ResponseWriter, r *http.Request, receive, send func(context.Context, *stream)) {
	ctx, cancel := s.take(r.Context())
	defer cancel()
	conn, err := upgrader.Upgrade(w, r, nil)
	if err != nil {
		return // Upgrade has written the error response
	}
	var wg sync.WaitGroup
	client := &stream{conn: conn}
	for _, run := range []func(context.Context, *stream){receive, send} {
		wg.Go(func() {
			defer cancel()
			run(ctx, client)
		})
	}
	<-ctx.Done()
	_ = conn.Close()
	wg.Wait()
}

// stream reads and writes binary WebSocket messages as a byte stream.
type stream struct {
	conn   *websocket.Conn
	unread []byte
}

func (s *stream) Read(p []byte) (int, error) {
	for len(s.unread) == 0 {
		kind, message, err := s.conn.ReadMessage()
		if err != nil {
			return 0, err
		}
		if kind == websocket.BinaryMessage { // KubeVirt ignores text messages
			s.unread = message
		}
	}
	n := copy(p, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

func (s *stream) send(p []byte) error {
	if err := s.conn.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil {
		return err
	}
	return s.conn.WriteMessage(websocket.BinaryMessage, p)
}

// deliver sends v on c and reports whether it was received before ctx ended.
func deliver[T any](ctx context.Context, c chan<- T, v T) bool {
	select {
	case c <- v:
		return true
	case <-ctx.Done():
		return false
	}
}
