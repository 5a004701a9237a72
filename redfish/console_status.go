package redfish

import (
	"context"
	"encoding/json"

	"github.com/gorilla/websocket"
)

// consoleState tells whether a relay reaches the guest. An open WebSocket alone does not, because the relay attaches
// after the handshake, and again to each new VMI.
type consoleState string

const (
	consoleWaiting      consoleState = "Waiting" // for a running VMI
	consoleConnecting   consoleState = "Connecting"
	consoleConnected    consoleState = "Connected"
	consoleReconnecting consoleState = "Reconnecting"
)

// consoleStatus is a text message to the client; see docs/reference/consoles.md.
type consoleStatus struct {
	State consoleState `json:"State"`
	// Detail is the cause of consoleReconnecting.
	Detail string `json:"Detail,omitempty"`
}

// report sends a changed status to a client that has asked for it. It must not be called while copyOutput runs.
func (r *relay) report(ctx context.Context, state consoleState, detail string) {
	status := consoleStatus{state, detail}
	if !r.wantsStatus || status == r.reported {
		return
	}
	r.reported = status
	message, _ := json.Marshal(status) // strings always encode
	r.write(ctx, websocket.TextMessage, message)
}
