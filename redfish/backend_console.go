package redfish

import "context"

// ConsoleKind is a way to watch a guest. The values end the consoles' URIs.
type ConsoleKind string

// Kinds of consoles.
const (
	// SerialConsole carries the bytes of the first serial port.
	SerialConsole ConsoleKind = "SerialConsole"
	// GraphicalConsole carries the RFB protocol (RFC 6143).
	GraphicalConsole ConsoleKind = "GraphicalConsole"
	// ScreenshotConsole sends a PNG image whenever the screen changes, and ignores input.
	ScreenshotConsole ConsoleKind = "Screenshot"
)

var consoleKinds = []ConsoleKind{SerialConsole, GraphicalConsole, ScreenshotConsole}

// isExclusive reports whether a VMI serves one client at a time.
func (k ConsoleKind) isExclusive() bool { return k != ScreenshotConsole }

// ConsoleProvider is an optional interface of a [Machine] that has consoles.
type ConsoleProvider interface {
	// AuthorizeConsole returns ErrDenied if the platform denies the caller the console. It is called several times a
	// second while a console is open, so it must cache its decisions.
	AuthorizeConsole(ctx context.Context, kind ConsoleKind) error
	// OpenConsole connects to the running guest with one API call. ctx limits only the connecting. Errors wrap
	// ErrUnavailable if a retry may help, ErrInvalid if the VM has no such device, or ErrForbidden.
	OpenConsole(ctx context.Context, kind ConsoleKind) (Console, error)
}

// Console is a connection to a guest's console. Each method may be called by one goroutine at a time.
type Console interface {
	// Receive blocks until there is output. Any error is final.
	Receive() ([]byte, error)
	// Send blocks until the platform has taken the input.
	Send(input []byte) error
	// Close interrupts Receive and Send.
	Close() error
}
