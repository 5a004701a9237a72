package oem

// ConsoleState tells whether the server reaches the guest. An open WebSocket alone does not, because the server attaches
// after the handshake, and again to each new VMI.
type ConsoleState string

// The states of a console.
const (
	ConsoleWaiting      ConsoleState = "Waiting" // for a running VMI
	ConsoleConnecting   ConsoleState = "Connecting"
	ConsoleConnected    ConsoleState = "Connected"
	ConsoleReconnecting ConsoleState = "Reconnecting"
)

// ConsoleStatus is a text message to a client that has asked with ?status=true; see docs/reference/consoles.md.
type ConsoleStatus struct {
	State ConsoleState
	// Detail is the cause of ConsoleReconnecting.
	Detail string `json:",omitempty"`
}
