package console

import (
	"context"
	"errors"
	"net/url"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const connectTimeout = 30 * time.Second

type computerSystem struct {
	SerialConsole struct {
		WebSocket *struct {
			ServiceEnabled bool
			ConsoleURI     string
		}
	}
}

// open discovers the console and connects to it. It also reports whether the server will send its status.
func (s *session) open(ctx context.Context) (conn *websocket.Conn, sendsStatus bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	defer s.client.CloseIdleConnections() // whatever ends the console would have broken them too
	var system computerSystem
	if err := s.client.Get(ctx, s.address.Path(), &system); err != nil {
		return nil, false, err
	}
	console := system.SerialConsole.WebSocket
	if console == nil {
		return nil, false, errors.New("the BMC offers no serial console over WebSocket")
	}
	if !console.ServiceEnabled {
		return nil, false, errors.New("consoles are turned off; an administrator can turn them on with console.enabled, in the Helm values or the configuration")
	}
	conn, header, err := s.client.DialWebSocket(ctx, s.address.Path(), console.ConsoleURI, url.Values{"status": {"true"}})
	return conn, header.Get(oem.ConsoleStatusHeader) == "true", err
}
