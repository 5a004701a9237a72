package console

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strings"
	"time"
	"unicode"

	"github.com/gorilla/websocket"
)

const (
	connectTimeout   = 30 * time.Second
	maxResponseBytes = 1 << 20
)

// Client connects to one system's serial console. It follows no redirect, so its credentials go only to System's host.
type Client struct {
	// System is the URL of the ComputerSystem.
	System *url.URL
	// Authorization is the value of that header.
	Authorization string
	// TLS may be nil.
	TLS *tls.Config
}

type computerSystem struct {
	PowerState    string
	SerialConsole struct {
		WebSocket *struct {
			ServiceEnabled bool
			ConsoleURI     string
		}
	}
}

// permanentError is a failure that connecting again would not fix.
type permanentError struct{ error }

func (e permanentError) Unwrap() error { return e.error }

func permanent(format string, args ...any) error { return permanentError{fmt.Errorf(format, args...)} }

func isPermanent(err error) bool {
	return errors.As(err, new(permanentError)) || errors.As(err, new(*tls.CertificateVerificationError))
}

// connect discovers the console and opens it. It also reports whether the system is off.
func (c Client) connect(ctx context.Context) (conn *websocket.Conn, off bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	system, err := c.readSystem(ctx)
	if err != nil {
		return nil, false, err
	}
	target, err := c.consoleURL(system)
	if err != nil {
		return nil, false, err
	}
	conn, err = c.dial(ctx, target)
	return conn, system.PowerState == "Off", err
}

func (c Client) dial(ctx context.Context, target string) (*websocket.Conn, error) {
	stop := func() bool { return false }
	defer func() { stop() }()
	trace := &httptrace.ClientTrace{GotConn: func(info httptrace.GotConnInfo) { // the dialer ignores cancellation after this
		stop = context.AfterFunc(ctx, func() { _ = info.Conn.Close() })
	}}
	dialer := websocket.Dialer{TLSClientConfig: c.TLS, Proxy: http.ProxyFromEnvironment}
	conn, response, err := dialer.DialContext(httptrace.WithClientTrace(ctx, trace), target, c.header()) //nolint:bodyclose // the body is in memory
	if errors.Is(err, websocket.ErrBadHandshake) {
		return nil, responseError(response)
	}
	return conn, err
}

func (c Client) header() http.Header { return http.Header{"Authorization": {c.Authorization}} }

func (c Client) readSystem(ctx context.Context) (system computerSystem, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.System.String(), nil)
	if err != nil {
		return system, err
	}
	request.Header = c.header()
	transport := &http.Transport{TLSClientConfig: c.TLS, Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return system, fmt.Errorf("failed to connect to %s: %w", c.System.Host, err)
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode == http.StatusBadRequest && c.System.Scheme == "http" {
		return system, fmt.Errorf("%w (if the server uses TLS, the address needs https)", responseError(response))
	} else if response.StatusCode != http.StatusOK {
		return system, responseError(response)
	}
	if err := json.NewDecoder(io.LimitReader(response.Body, maxResponseBytes)).Decode(&system); err != nil {
		return system, fmt.Errorf("invalid Redfish response: %w", err)
	}
	return system, nil
}

func (c Client) consoleURL(system computerSystem) (string, error) {
	console := system.SerialConsole.WebSocket
	switch {
	case console == nil:
		return "", permanent("the BMC offers no serial console over WebSocket")
	case !console.ServiceEnabled:
		return "", permanent("consoles are turned off; an administrator can turn them on with console.enabled")
	}
	u, err := c.System.Parse(console.ConsoleURI)
	if err != nil || !strings.EqualFold(u.Host, c.System.Host) {
		return "", permanent("refusing the BMC's ConsoleURI %q, which is not on %s", console.ConsoleURI, c.System.Host)
	}
	u.Scheme = strings.Replace(c.System.Scheme, "http", "ws", 1)
	return u.String(), nil
}

// responseError returns the status and the Redfish message of a response.
func responseError(response *http.Response) error {
	status := response.StatusCode
	err := fmt.Errorf("BMC returned %d %s", status, http.StatusText(status))
	if message := errorMessage(io.LimitReader(response.Body, maxResponseBytes)); message != "" {
		err = fmt.Errorf("%w: %s", err, plainText(message))
	}
	if status == http.StatusTooManyRequests || (status >= http.StatusInternalServerError && status != http.StatusNotImplemented) {
		return err
	}
	return permanentError{err}
}

// errorMessage returns "" unless body is a Redfish error.
func errorMessage(body io.Reader) string {
	var response struct{ Error struct{ Message string } }
	_ = json.NewDecoder(body).Decode(&response) // a proxy may respond with HTML
	return response.Error.Message
}

// plainText replaces the characters that a terminal would interpret.
func plainText(text string) string {
	return strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, text)
}
