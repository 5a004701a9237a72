package console

import (
	"context"
	"errors"
	"net/url"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
)

const connectTimeout = 30 * time.Second

type computerSystem struct {
	bmcaccess.Evidence
	SerialConsole struct {
		WebSocket *struct {
			ServiceEnabled bool
			ConsoleURI     string
		}
	}
}

// open discovers the console and connects to it.
func (s *session) open(ctx context.Context) (*websocket.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	defer s.client.CloseIdleConnections() // whatever ends the console would have broken them too
	var system computerSystem
	if err := s.client.Get(ctx, s.address.Path(), &system); err != nil {
		return nil, err
	}
	// Input waits for the server's status, which an old one never sends.
	if err := system.CheckServerVersion(); err != nil {
		return nil, err
	}
	console := system.SerialConsole.WebSocket
	if console == nil {
		return nil, errors.New("the BMC offers no serial console over WebSocket")
	}
	if !console.ServiceEnabled {
		return nil, errors.New("consoles are turned off; an administrator can turn them on with console.enabled, in the Helm values or the configuration")
	}
	return s.client.DialWebSocket(ctx, s.address.Path(), console.ConsoleURI, url.Values{"status": {"true"}})
}
