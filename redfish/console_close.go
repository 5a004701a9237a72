package redfish

import (
	"cmp"
	"errors"
	"net/http"

	"github.com/gorilla/websocket"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// closure is why a console closes. Its code tells the client whether to reconnect; see docs/reference/consoles.md.
type closure struct {
	code   int
	reason string
	err    error // only logged
	// clientDetail follows the reason, but not in the audit log, which users without access to the console can read.
	clientDetail string
}

// codeTakenOver is in the range that RFC 6455 leaves to applications.
const codeTakenOver = 4409

var (
	closeClientGone  = &closure{code: websocket.CloseNormalClosure, reason: "The client has disconnected."}
	closeShutdown    = &closure{code: websocket.CloseGoingAway, reason: "The service is restarting."}
	closeRestarted   = &closure{code: websocket.CloseServiceRestart, reason: "The system has stopped, restarted or moved to another node."}
	closeInterrupted = &closure{code: websocket.CloseServiceRestart, reason: "The connection to KubeVirt was interrupted."}
	closeInUse       = &closure{code: codeTakenOver, reason: "Another client has the console."}
	closeTakenOver   = &closure{code: codeTakenOver, reason: "Another client has taken over the console."}
	closeLost        = &closure{code: codeTakenOver, reason: "KubeVirt has closed the console. Another client may have taken it over."}
)

// Error returns the reason.
func (c *closure) Error() string { return c.reason }

// frame returns the payload of the close frame, which is limited to 125 bytes.
func (c *closure) frame() []byte {
	const maxReason = 123
	return websocket.FormatCloseMessage(c.code, text.Prefix(c.reason+c.clientDetail, maxReason))
}

// asClosure maps an error by the response that it would cause in a handshake.
func asClosure(err error) *closure {
	if known, ok := errors.AsType[*closure](err); ok {
		return known
	}
	response := asError("", err)
	c := &closure{code: websocket.ClosePolicyViolation, err: err}
	switch status := response.Status; {
	case errors.Is(err, errConsolesOff):
		c.reason = "Consoles have been turned off."
	case status == http.StatusUnauthorized:
		c.reason = "The session has ended, or the credentials are no longer valid."
	case status == http.StatusForbidden:
		c.reason = "Permission to use the console has been withdrawn."
	case status == http.StatusNotFound:
		c.reason = "The system no longer exists, or access to it has been withdrawn."
	case status == http.StatusServiceUnavailable:
		c.code, c.reason = websocket.CloseTryAgainLater, explainUnavailable(err)
	default:
		c.code, c.reason = websocket.CloseInternalServerErr, response.message().Message
	}
	return c
}

// explainUnavailable returns the cause of a failure that may pass, as far as a client may know it.
func explainUnavailable(err error) string {
	return cmp.Or(asError("", err).Detail, "The console is temporarily unavailable.")
}
