package redfish

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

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

// ConsoleProvider opens a VM's consoles, and tells the replicas who has them.
type ConsoleProvider interface {
	// AuthorizeConsole returns ErrDenied if RBAC denies the caller the console. It is called several times a second while
	// a console is open, so it waits for an access review only if the decision is not cached.
	AuthorizeConsole(ctx context.Context, kind ConsoleKind) error
	// OpenConsole connects to the running guest, with a few API calls. ctx limits only the connecting. Errors wrap
	// ErrNotFound if the VM is gone or hidden, ErrUnavailable if a retry may help, ErrInvalid if the VM has no such
	// device, or ErrForbidden.
	OpenConsole(ctx context.Context, kind ConsoleKind) (Console, error)
	// OpenFreeScreen is OpenConsole for the graphical console, but fails with ErrConflict if another client has it.
	OpenFreeScreen(ctx context.Context) (Console, error)
	// SerialHistory returns the last lines that the running guest has printed, without their line breaks, and none if no
	// guest runs. It bounds their size, and waits for a few API calls.
	SerialHistory(ctx context.Context) ([]string, error)
	// ConsoleUses returns each [ChangeRecord].Use of all replicas in any order, and none if the service may not read them.
	// It usually waits for one API call.
	ConsoleUses(ctx context.Context) ([]audit.ConsoleUse, error)
}

// Console is a connection to a guest's console. Each method may be called by one goroutine at a time.
type Console interface {
	// Receive blocks until there is output. Any error is final.
	Receive() ([]byte, error)
	// Send blocks until the platform has taken the input.
	Send(input []byte) error
	// Close interrupts Receive and Send.
	Close() error
	// WasInterrupted reports whether the platform has ended the connection for another reason than a new client. In
	// doubt it returns false. It may wait for a few API calls.
	WasInterrupted(ctx context.Context) bool
}
