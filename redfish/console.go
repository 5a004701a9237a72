package redfish

import (
	"context"
	"errors"
	"net/http"

	"github.com/gorilla/websocket"
)

// serveConsole upgrades a request to a console's WebSocket (DSP0266, section "WebSocket inbound access"). The request
// ends there and a [relay] continues. A browser cannot read a failed handshake, so a plain GET makes the same checks.
func serveConsole(kind ConsoleKind) handler {
	return func(req *request) error {
		upgrade := req.r.Method == http.MethodGet && websocket.IsWebSocketUpgrade(req.r)
		if upgrade {
			req.auditAction()
		}
		m, err := req.authorizeConsole(kind)
		if err != nil {
			return err
		}
		r := newRelay(req, kind, m)
		if err := r.checkFree(req.r.Context()); err != nil {
			return err
		}
		if upgrade {
			return r.start(req)
		}
		if err := req.service.consoles.checkLimits(r); err != nil {
			return err
		}
		if req.r.ProtoMajor == 1 { // HTTP/2 forbids the header
			req.Header().Set("Upgrade", "websocket")
		}
		return &Error{Status: http.StatusUpgradeRequired, Message: MsgGeneralError, Detail: "Open this URI as a WebSocket."}
	}
}

var errConsolesOff = &Error{
	Status: http.StatusNotImplemented, Message: MsgGeneralError,
	Detail: "Consoles are turned off. An administrator can turn them on with console.enabled.",
}

// authorizeConsole returns the VM {SystemId} if the caller may use its console now.
func (req *request) authorizeConsole(kind ConsoleKind) (Machine, error) {
	m, err := req.machine()
	if err != nil {
		return nil, err
	}
	switch {
	case !req.service.consoles.isEnabled():
		return nil, errConsolesOff
	case !needComponents.allows(&req.principal, ""):
		return nil, &Error{Status: http.StatusForbidden, Message: MsgInsufficientPrivilege, Detail: "Consoles need the Operator role."}
	}
	return m, m.AuthorizeConsole(req.r.Context(), kind)
}

// start completes the handshake and runs the relay in the background.
func (r *relay) start(req *request) error {
	if err := req.checkOrigin(); err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(context.WithoutCancel(req.r.Context()))
	r.cancel, r.req.r = cancel, req.r.WithContext(ctx)
	consoles := req.service.consoles
	if err := consoles.add(r); err != nil {
		cancel(err)
		return err
	}
	header := http.Header{"X-Request-Id": req.id[:]}
	if r.wantsStatus {
		header.Set("X-Console-Status", "true") // the manual tells clients to look for it
	}
	var err error
	if r.client, err = req.upgrade(header); err != nil {
		cancel(err)
		consoles.remove(r)
		return err
	}
	consoles.takeOver(r)
	req.auditAttrs = nil // the relay writes the entries, so that they are in order
	r.logUse(ReasonConsoleOpened, "opened", nil)
	go func() {
		defer consoles.remove(r)
		r.run(ctx)
	}()
	return nil
}

func (req *request) upgrade(header http.Header) (*websocket.Conn, error) {
	upgrader := websocket.Upgrader{
		HandshakeTimeout: sseTimeout,
		Subprotocols:     []string{"binary"},
		CheckOrigin:      func(*http.Request) bool { return true }, // see checkOrigin
		Error:            func(http.ResponseWriter, *http.Request, int, error) {},
	}
	conn, err := upgrader.Upgrade(req.ResponseWriter, req.r, header)
	if invalid, ok := errors.AsType[websocket.HandshakeError](err); ok {
		return nil, &Error{Status: http.StatusBadRequest, Message: MsgGeneralError, Detail: "The handshake is invalid: " + invalid.Error() + "."}
	}
	req.status = http.StatusSwitchingProtocols // after any other error, the connection can take no response
	return conn, err
}
