package redfish

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"time"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const (
	// consoleTimeout ends a connection whose client neither reads nor responds to pings.
	consoleTimeout = 30 * time.Second
	// maxConsoleInput limits one message from a client, such as pasted text.
	maxConsoleInput = 1 << 20
)

// relay connects a client's WebSocket to the console of whichever VMI is running.
type relay struct {
	// req is a copy of the handshake request that does not change once the relay runs.
	req     request
	kind    ConsoleKind
	machine Machine // as it was at the handshake
	holder  holder
	// preserveSession is set by a client that reconnects by itself, so that it takes the screen from nobody.
	preserveSession bool
	// onlyIfFree is set by a client that asks its user before it takes a console over.
	onlyIfFree bool
	// wantsStatus is set by a client that can tell text messages from the guest's output.
	wantsStatus bool
	reported    oem.ConsoleStatus
	use         audit.ConsoleUse
	client      *websocket.Conn
	input       chan []byte
	cancel      context.CancelCauseFunc
}

func newRelay(req *request, kind ConsoleKind, m Machine) *relay {
	r := &relay{req: *req, kind: kind, machine: m, holder: holderOf(&req.principal), input: make(chan []byte)}
	r.preserveSession = kind == GraphicalConsole && req.r.URL.Query().Get("preserveSession") == "true"
	r.wantsStatus = req.r.URL.Query().Get("status") == "true"
	r.use = newConsoleUse(req, kind)
	if kind.isExclusive() {
		r.onlyIfFree = req.r.URL.Query().Get("takeOver") == "false"
		r.use.TakesOver = !r.onlyIfFree && !r.preserveSession
	}
	r.req.ResponseWriter, r.req.auditAttrs = nil, slices.Clone(req.auditAttrs)
	return r
}

// run relays until the first cause to close, and reports it to the client and the audit log.
func (r *relay) run(ctx context.Context) {
	var wg sync.WaitGroup
	clientDone := make(chan struct{})
	wg.Go(func() { defer close(clientDone); r.readClient(ctx) })
	wg.Go(func() { r.pingClient(ctx) })
	wg.Go(func() { r.renewUse(ctx) })
	r.cancel(r.follow(ctx))
	closure := asClosure(context.Cause(ctx))
	r.logUse(reasonConsoleClosed, "closed", closure.err, slog.String("closed", closure.reason))
	_ = r.client.WriteControl(websocket.CloseMessage, closure.frame(), time.Now().Add(time.Second)) // the client may be gone
	select {
	case <-clientDone: // closing with unread input would reset the connection, and could discard the reason
	case <-time.After(time.Second):
	}
	_ = r.client.Close()
	wg.Wait()
}

// readClient passes input on, and discards it once the relay is closing.
func (r *relay) readClient(ctx context.Context) {
	extend := func(string) error { return r.client.SetReadDeadline(time.Now().Add(consoleTimeout)) }
	r.client.SetReadLimit(maxConsoleInput)
	r.client.SetPongHandler(extend)
	for extend("") == nil {
		_, message, err := r.client.ReadMessage()
		if err != nil {
			break
		}
		select {
		case r.input <- message:
		case <-ctx.Done():
		}
	}
	r.cancel(closeClientGone)
}

// write sends a message unless the relay is closing, and reports whether it has.
func (r *relay) write(ctx context.Context, messageType int, message []byte) bool {
	// A client that does not read must not delay the closing.
	defer context.AfterFunc(ctx, func() { _ = r.client.NetConn().SetWriteDeadline(time.Now().Add(time.Second)) })()
	if ctx.Err() != nil {
		return false
	}
	_ = r.client.SetWriteDeadline(time.Now().Add(consoleTimeout)) // never fails
	if r.client.WriteMessage(messageType, message) != nil {
		r.cancel(closeClientGone)
		return false
	}
	return true
}

func (r *relay) pingClient(ctx context.Context) {
	ticker := time.NewTicker(heartbeatInterval)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			if r.client.WriteControl(websocket.PingMessage, nil, time.Now().Add(consoleTimeout)) != nil {
				r.cancel(closeClientGone)
			}
		}
	}
}

// check authenticates and authorizes the client again. Like any request, it keeps the session alive.
func (r *relay) check() (Machine, error) {
	principal, err := r.req.service.Authenticator.Authenticate(r.req.r)
	if err != nil {
		return nil, err
	}
	if principal.MustChangePassword {
		return nil, auth.ErrUnauthenticated
	}
	current := r.req // the audit record keeps the VM that was opened
	current.principal = principal
	m, err := current.authorizeConsole(r.kind)
	if err == nil && m.Identity() != r.machine.Identity() {
		return nil, ErrNotFound // another VM has taken the name
	}
	return m, err
}
