package console

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func systemWith(uri string) http.HandlerFunc {
	return currentSystem(fmt.Sprintf(`{"WebSocket": {"ServiceEnabled": true, "ConsoleURI": %q}}`, uri))
}

func currentSystem(serialConsole string) http.HandlerFunc {
	return respond(http.StatusOK, fmt.Sprintf(`{"SerialConsole": %s, "Oem": {"KubeVirt": {"ServerVersion": %q}}}`, serialConsole, version.Number()))
}

func respond(status int, body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(status)
		_, _ = io.WriteString(w, body)
	}
}

// upgrade is a server that has reached the guest when it calls serve.
func upgrade(serve func(*websocket.Conn)) http.HandlerFunc {
	return upgradeWithStatus(func(conn *websocket.Conn) {
		report(conn, oem.ConsoleConnecting, oem.ConsoleConnected)
		serve(conn)
	})
}

func upgradeWithStatus(serve func(*websocket.Conn)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if conn, err := new(websocket.Upgrader).Upgrade(w, r, nil); err == nil {
			serve(conn)
			_ = conn.Close()
		}
	}
}

func closeWith(code int, reason string) http.HandlerFunc {
	return upgrade(func(conn *websocket.Conn) { sendClose(conn, code, reason) })
}

func sendClose(conn *websocket.Conn, code int, reason string) {
	_ = conn.WriteMessage(websocket.CloseMessage, websocket.FormatCloseMessage(code, reason))
}

// attach runs against a BMC that answers the handshakes in order, and returns the notices followed by the error.
func attach(t *testing.T, o Options, system http.HandlerFunc, handshakes ...http.HandlerFunc) []string {
	t.Helper()
	var count atomic.Int64
	mux := http.NewServeMux()
	mux.Handle("/redfish/v1/Systems/vm", system)
	mux.HandleFunc("/console", func(w http.ResponseWriter, r *http.Request) {
		handshakes[min(int(count.Add(1)), len(handshakes))-1](w, r)
	})
	server := httptest.NewServer(mux)
	defer server.Close()
	address := bmc.Address{Service: bmc.Service(server.URL), SystemID: "vm"}
	var lines []string
	notify := o.Notify
	o.Notify = func(text string) {
		if lines = append(lines, text); notify != nil {
			notify(text)
		}
	}
	if o.Out == nil {
		o.Out = io.Discard
	}
	if o.In == nil {
		o.In, o.RetryDelay = strings.NewReader(""), time.Millisecond
	}
	ctx, cancel := context.WithTimeout(t.Context(), poll.Timeout)
	defer cancel()
	err := Attach(ctx, bmcclient.NewClient(address.Service, "Bearer token", bmcclient.Transport{}), address, o)
	require.NoError(t, ctx.Err())
	return append(lines, fmt.Sprint(err))
}

const (
	connected = "connected to vm"
	closed    = "the BMC closed the console: "
	lost      = "reconnecting: the connection was lost"
)

func TestCloseCodeDecidesWhetherToReconnect(t *testing.T) {
	for code, reconnects := range map[int]bool{1000: true, 1001: true, 1012: true, 1013: true, 1008: false, 1011: false, 4409: false} {
		want := []string{connected, closed + "why [2J"}
		if reconnects {
			want = []string{connected, "reconnecting: why [2J", connected, closed + "code 1008"}
		}
		require.Equal(t, want, attach(t, Options{}, systemWith("/console"), closeWith(code, "why\x1b[2J"), closeWith(1008, "")), code)
	}
}

func TestReconnectingOutlastsAnOutageButNotARefusal(t *testing.T) {
	unavailable := respond(http.StatusServiceUnavailable, "<html>")
	require.Equal(t,
		[]string{connected, lost, "reconnecting: BMC returned 503 Service Unavailable", "BMC returned 401 Unauthorized: No. ]0;"},
		attach(t, Options{}, systemWith("/console"), upgrade(func(*websocket.Conn) {}), unavailable, unavailable,
			respond(http.StatusUnauthorized, `{"error": {"message": "No.\u001b]0;"}}`)))
}

func TestSilentConnectionCountsAsLost(t *testing.T) {
	silent := upgrade(func(conn *websocket.Conn) { _, _ = io.Copy(io.Discard, conn.NetConn()) })
	require.Equal(t, []string{connected, lost, "BMC returned 404 Not Found"},
		attach(t, Options{SilenceLimit: 500 * time.Millisecond}, systemWith("/console"), silent, http.NotFound))
}

func TestCredentialsStayOnTheSystemsHost(t *testing.T) {
	var requests atomic.Int64
	other := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer other.Close()
	redirect := http.RedirectHandler(other.URL, http.StatusTemporaryRedirect).ServeHTTP
	for want, system := range map[string]http.HandlerFunc{
		`refusing the BMC's ConsoleURI "ws://`: systemWith("ws://" + other.Listener.Addr().String()),
		`refusing the BMC's ConsoleURI "//`:    systemWith("//" + other.Listener.Addr().String()),
		"BMC returned 307":                     redirect,
		"307 Temporary Redirect":               systemWith("/console"),
	} {
		require.Contains(t, attach(t, Options{}, system, redirect)[0], want)
	}
	require.Zero(t, requests.Load())
}

func TestResponseWithoutAConsoleIsAnError(t *testing.T) {
	require.Contains(t, attach(t, Options{}, currentSystem("{}"))[0], "offers no serial console")
	require.Contains(t, attach(t, Options{}, respond(http.StatusOK, "<html>"))[0], "invalid Redfish response")
}

func TestUserCanDetachWhileReconnecting(t *testing.T) {
	for _, key := range []byte{detachKey, interruptKey} {
		in, keyboard := io.Pipe()
		o := Options{In: in, Interactive: true, RetryDelay: time.Hour, Notify: func(text string) {
			if text == lost {
				go func() { _, _ = keyboard.Write([]byte("discarded")); _, _ = keyboard.Write([]byte{key}) }()
			}
		}}
		require.Equal(t, []string{connected + "; press Ctrl-] to detach", lost, "<nil>"}, attach(t, o, systemWith("/console"), upgrade(func(*websocket.Conn) {})))
	}
}
