package kubeapi

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"time"

	"github.com/gorilla/websocket"
	clientwebsocket "k8s.io/client-go/transport/websocket"
	"k8s.io/streaming/pkg/httpstream"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	// maxConsoleOutput limits one message from KubeVirt, which sends far smaller ones.
	maxConsoleOutput   = 16 << 20
	screenshotInterval = time.Second
	screenshotTimeout  = 10 * time.Second
)

// DialConsole opens the WebSocket of a VMI subresource, "console" or "vnc". KubeVirt disconnects its previous client.
func (c *Clients) DialConsole(ctx context.Context, path string) (redfish.Console, error) {
	return c.dial(ctx, path, c.Raw.Get().AbsPath(path).URL())
}

func (c *Clients) dial(ctx context.Context, path string, target *url.URL) (redfish.Console, error) {
	transport, holder, err := clientwebsocket.RoundTripperFor(c.config)
	if err != nil {
		return nil, fmt.Errorf("failed to configure a WebSocket to the API server: %w", err)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, target.String(), nil)
	if err != nil {
		return nil, fmt.Errorf("failed to create a request for %s: %w", path, err)
	}
	conn, err := clientwebsocket.Negotiate(transport, holder, request, "plain.kubevirt.io")
	if rejected, ok := errors.AsType[*httpstream.UpgradeFailureError](err); ok {
		err = rejected.Cause // the API server's status
	}
	if err != nil {
		return nil, fmt.Errorf("failed to connect to %s: %w", path, err)
	}
	conn.SetReadLimit(maxConsoleOutput)
	return socket{conn}, nil
}

// socket implements [redfish.Console].
type socket struct{ *websocket.Conn }

func (s socket) Receive() ([]byte, error) {
	_, output, err := s.ReadMessage()
	return output, err
}

func (s socket) Send(input []byte) error { return s.WriteMessage(websocket.BinaryMessage, input) }

// WasInterrupted is false, because the connection alone cannot tell; see [Clients.WithVNCProbe] and
// [Clients.WithRestartCheck].
func (socket) WasInterrupted(context.Context) bool { return false }

// PollScreenshots takes a first screenshot, and then one each second while the caller waits for it.
func (c *Clients) PollScreenshots(ctx context.Context, path string) (redfish.Console, error) {
	take := func(ctx context.Context) ([]byte, error) {
		ctx, cancel := context.WithTimeout(ctx, screenshotTimeout)
		defer cancel()
		response := c.Raw.Get().AbsPath(path).Do(ctx)
		image, _ := response.Raw()
		return image, response.Error() // unlike the error of Raw, it has the API server's message
	}
	first, err := take(ctx)
	if err != nil {
		return nil, fmt.Errorf("failed to get %s: %w", path, err)
	}
	open, cancel := context.WithCancel(context.WithoutCancel(ctx))
	return &screenshots{current: first, cancel: cancel, next: func() ([]byte, error) {
		select {
		case <-open.Done():
			return nil, open.Err()
		case <-time.After(screenshotInterval):
			return take(open)
		}
	}}, nil
}

// screenshots implements [redfish.Console].
type screenshots struct {
	current, sent []byte
	next          func() ([]byte, error)
	cancel        func()
}

// Receive skips images that have not changed, and the empty response that KubeVirt gives when libvirt takes none.
func (s *screenshots) Receive() (image []byte, err error) {
	for len(s.current) == 0 || bytes.Equal(s.current, s.sent) {
		if s.current, err = s.next(); err != nil {
			return nil, err
		}
	}
	s.sent = s.current
	return s.sent, nil
}

func (*screenshots) Send([]byte) error { return nil }

func (*screenshots) WasInterrupted(context.Context) bool { return false }

func (s *screenshots) Close() error {
	s.cancel()
	return nil
}
