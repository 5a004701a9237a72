package redfish

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/gorilla/websocket"
)

// tokenProtocol prefixes a session token in the list of WebSocket subprotocols, the only header of a handshake that a
// browser lets a script set. The service never selects it, so the token is not sent back.
const tokenProtocol = "x-auth-token." //nolint:gosec // a prefix, not a credential

// adoptProtocolToken treats a token among the subprotocols like one in X-Auth-Token.
func (req *request) adoptProtocolToken() {
	if req.r.Header["Sec-Websocket-Protocol"] == nil {
		return
	}
	for _, protocol := range websocket.Subprotocols(req.r) {
		if token, ok := strings.CutPrefix(protocol, tokenProtocol); ok {
			req.r = req.r.Clone(req.r.Context())
			req.r.Header["X-Auth-Token"] = []string{token}
			return
		}
	}
}

// challenge returns WWW-Authenticate. A Basic challenge would make a browser show its password dialog over the web UI.
func (req *request) challenge() []string {
	if header := req.r.Header; header.Get("X-Requested-With") == "XMLHttpRequest" || header["Sec-Websocket-Protocol"] != nil && header["X-Auth-Token"] != nil {
		return headerSession
	}
	return headerBasic
}

// checkOrigin rejects a request from another site's page, to which a browser adds the Basic credentials that it
// remembers. Other clients send no Origin. The scheme is not compared, because a proxy may end TLS.
func (req *request) checkOrigin() error {
	sent := req.r.Header["Origin"]
	if sent == nil {
		return nil
	}
	if origin, err := url.Parse(sent[0]); err == nil && origin.Host != "" && strings.EqualFold(origin.Host, req.r.Host) {
		return nil
	}
	return &Error{
		Status: http.StatusForbidden, Message: MsgHeaderInvalid, Args: []string{"Origin"},
		Detail: "The request comes from a page of another site, or a proxy has changed the Host header.",
	}
}
