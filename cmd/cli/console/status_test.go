package console

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const (
	waiting  = "no guest is running; the console starts when the system is powered on"
	cause    = "Not opened."
	failing  = "reconnecting: " + cause
	refused  = closed + "code 1008"
	howToEnd = "; press Ctrl-] to detach"
)

func report(conn *websocket.Conn, states ...oem.ConsoleState) {
	for _, state := range states {
		status := oem.ConsoleStatus{State: state}
		if state == oem.ConsoleReconnecting {
			status.Detail = cause
		}
		_ = conn.WriteJSON(status)
	}
}

// echoOnce returns the first input as output, and ends the console for good.
func echoOnce(conn *websocket.Conn) {
	_, input, _ := conn.ReadMessage()
	_ = conn.WriteMessage(websocket.BinaryMessage, input)
	sendClose(conn, websocket.ClosePolicyViolation, "")
}

func TestNoticesFollowTheServersStatus(t *testing.T) {
	type states = []oem.ConsoleState
	for name, tc := range map[string]struct {
		states states
		want   []string
	}{
		"never attached": {states{oem.ConsoleConnecting}, nil},
		"failing":        {states{oem.ConsoleConnecting, oem.ConsoleReconnecting}, []string{failing}},
		"powered on":     {states{oem.ConsoleWaiting, oem.ConsoleConnecting, oem.ConsoleConnected}, []string{waiting, connected}},
		"powered off":    {states{oem.ConsoleConnected, oem.ConsoleWaiting}, []string{connected, waiting}},
		"interrupted": {
			states{oem.ConsoleConnected, oem.ConsoleReconnecting, oem.ConsoleConnecting, oem.ConsoleConnected},
			[]string{connected, failing, connected},
		},
		"migrated": {
			states{oem.ConsoleConnected, oem.ConsoleConnecting, oem.ConsoleConnected},
			[]string{connected, "reconnecting: the system has restarted or moved to another node", connected},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var out strings.Builder
			server := upgradeWithStatus(func(conn *websocket.Conn) {
				report(conn, tc.states...)
				sendClose(conn, websocket.ClosePolicyViolation, "")
			})
			require.Equal(t, append(tc.want, refused), attach(t, Options{Out: &out}, systemWith("/console"), server))
			require.Empty(t, out.String())
		})
	}
}

func TestLastingCauseIsReportedOnce(t *testing.T) {
	givesUp := upgradeWithStatus(func(conn *websocket.Conn) {
		report(conn, oem.ConsoleConnecting, oem.ConsoleReconnecting)
		sendClose(conn, websocket.CloseTryAgainLater, cause)
	})
	require.Equal(t, []string{failing, connected, refused},
		attach(t, Options{}, systemWith("/console"), givesUp, givesUp, closeWith(websocket.ClosePolicyViolation, "")))
}

func TestPipedInputWaitsForTheGuestAndOutputIsUnchanged(t *testing.T) {
	input := []byte(`{"State":"Waiting"}` + "\xff\x00\x1d\x03")
	discards := upgradeWithStatus(func(conn *websocket.Conn) {
		report(conn, oem.ConsoleReconnecting)
		_ = conn.SetReadDeadline(time.Now().Add(100 * time.Millisecond))
		_, _, _ = conn.ReadMessage()
	})
	var out strings.Builder
	o := Options{In: bytes.NewReader(input), Out: &out, RetryDelay: time.Millisecond}
	require.Equal(t, []string{failing, lost, connected, refused}, attach(t, o, systemWith("/console"), discards, upgrade(echoOnce)))
	require.Equal(t, input, []byte(out.String()))
}

func TestPipedInputNeverReachesAGuestThatStartsLater(t *testing.T) {
	in, pipe := io.Pipe()
	server := upgradeWithStatus(func(conn *websocket.Conn) {
		report(conn, oem.ConsoleWaiting)
		_, _ = pipe.Write([]byte("password"))
		_, _ = pipe.Write(nil) // returns once the command has dealt with the password
		report(conn, oem.ConsoleConnected)
		echoOnce(conn)
	})
	typeOnceConnected := func(line string) {
		if line == connected {
			_, _ = pipe.Write([]byte("later"))
		}
	}
	var out strings.Builder
	attach(t, Options{In: in, Out: &out, Notify: typeOnceConnected}, systemWith("/console"), server)
	require.Equal(t, "later", out.String())
}

func TestUserCanDetachUntilTheGuestIsReached(t *testing.T) {
	for _, state := range []oem.ConsoleState{oem.ConsoleWaiting, oem.ConsoleConnecting, oem.ConsoleReconnecting} {
		for _, key := range []byte{detachKey, interruptKey} {
			in, keyboard := io.Pipe()
			received := make(chan []byte, 1)
			server := upgradeWithStatus(func(conn *websocket.Conn) {
				report(conn, state)
				_, _ = keyboard.Write([]byte("discarded"))
				_, _ = keyboard.Write([]byte{key})
				_, input, _ := conn.ReadMessage()
				received <- input
			})
			lines := attach(t, Options{In: in, Interactive: true}, systemWith("/console"), server)
			require.Equal(t, "<nil>", lines[len(lines)-1])
			require.NotContains(t, lines, connected+howToEnd)
			require.Empty(t, <-received)
		}
	}
}

func TestStatusIsRequestedBesideTheURIsOwnQuery(t *testing.T) {
	query := make(chan string, 1)
	attach(t, Options{}, systemWith("/console?port=1"), func(w http.ResponseWriter, r *http.Request) {
		query <- r.URL.RawQuery
		http.NotFound(w, r)
	})
	require.Equal(t, "port=1&status=true", <-query)
}

func TestOldServerIsRefusedInsteadOfAwaitingItsStatus(t *testing.T) {
	old := respond(http.StatusOK, `{"SerialConsole": {"WebSocket": {"ServiceEnabled": true, "ConsoleURI": "/console"}}}`)
	lines := attach(t, Options{}, old, closeWith(websocket.ClosePolicyViolation, ""))
	require.Len(t, lines, 1)
	require.Contains(t, lines[0], bmcaccess.ErrOldServer.Error())
}
