// Package console is a WebSocket client for the consoles of a system.
package console

import (
	"bytes"
	"crypto/tls"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Dial returns a nil connection unless the status is 101.
func Dial(t *testing.T, server, system string, kind redfish.ConsoleKind, header http.Header) (*websocket.Conn, int) {
	t.Helper()
	dialer := websocket.Dialer{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}
	uri := "wss" + strings.TrimPrefix(server, "https") + "/redfish/v1/Systems/" + system + "/Oem/KubeVirt/" + string(kind)
	conn, response, err := dialer.DialContext(t.Context(), uri, header)
	require.NotNil(t, response, err)
	_ = response.Body.Close()
	if conn != nil {
		t.Cleanup(func() { _ = conn.Close() })
		require.NoError(t, conn.SetReadDeadline(time.Now().Add(harness.Timeout)))
	}
	return conn, response.StatusCode
}

// ReadUntil returns the output up to the message that completes text.
func ReadUntil(t *testing.T, conn *websocket.Conn, text string) (output []byte) {
	t.Helper()
	for !bytes.Contains(output, []byte(text)) {
		_, message, err := conn.ReadMessage()
		require.NoError(t, err, "waiting for %q after %q", text, output)
		output = append(output, message...)
	}
	return output
}

// RequireClosed reads until the server closes the connection, and requires the code and a part of the reason.
func RequireClosed(t *testing.T, conn *websocket.Conn, code int, reason string) {
	t.Helper()
	for {
		if _, _, err := conn.ReadMessage(); err != nil {
			require.True(t, websocket.IsCloseError(err, code), err)
			require.ErrorContains(t, err, reason)
			return
		}
	}
}
