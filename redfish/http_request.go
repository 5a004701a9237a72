package redfish

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/http"
	"runtime/debug"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// request holds the state of one HTTP request. It wraps the ResponseWriter to capture the response for the log.
type request struct {
	http.ResponseWriter
	service   *Service
	r         *http.Request
	principal auth.Principal
	routeMatch
	query       *query // nil without query parameters
	queryErr    error
	excerpter   *excerpter // nil unless this is a subrequest that needs only some properties
	id          [1]string  // an array, to serve as a header value
	start       time.Time
	readsLive   bool // the next lookup of a VM reads it from the API server
	confirmsOff bool // the resource is the response to a GET, and not a part of an expansion or a filter
	status      int
	bytes       int
	system      SystemID        // the target VM's ID
	target      Machine         // nil if the request targets no VM
	accepted    risk.Accepted   // the list of a PATCH
	auditAttrs  []slog.Attr     // non-nil if the request is audited
	writes      *audit.Writes   // nil unless the method is a write
	change      *acceptedChange // nil unless the request has changed its VM
	err         error           // why the request failed
}

// WriteHeader records the status.
func (req *request) WriteHeader(status int) {
	if req.status == 0 {
		req.status = status
	}
	req.ResponseWriter.WriteHeader(status)
}

// Write counts the bytes.
func (req *request) Write(b []byte) (int, error) {
	if req.status == 0 {
		req.status = http.StatusOK
	}
	n, err := req.ResponseWriter.Write(b)
	req.bytes += n
	return n, err
}

// serve checks, in DSP0266's order, the protocol version, authentication, existence and privileges.
func (req *request) serve() error {
	if v := req.r.Header["Odata-Version"]; len(v) > 0 && v[0] != headerODataVersion[0] {
		return &Error{Status: http.StatusPreconditionFailed, Message: MsgHeaderInvalid, Args: []string{"OData-Version"}}
	}
	req.normalizePath()
	req.adoptProtocolToken()
	if req.r.URL.RawQuery != "" {
		req.query, req.queryErr = parseQuery(req.r.URL.RawQuery)
	}
	if !req.service.router.isPublic(req.r) || req.query != nil && req.query.expand != nil {
		principal, err := req.service.Authenticator.Authenticate(req.r)
		if err != nil {
			return err
		}
		req.principal = principal
		if !principal.Role.Can(auth.Login) {
			return &Error{Status: http.StatusForbidden, Message: MsgInsufficientPrivilege}
		}
	}
	if err := req.resolveAlias(); err != nil {
		return err
	}
	var known bool
	if req.routeMatch, known = req.service.router.match(req.r); !known {
		return req.notFoundError()
	}
	if req.mustChangePassword() {
		if method := req.r.Method; method == http.MethodPost || method == http.MethodPatch || method == http.MethodDelete {
			req.auditAction()
		}
		return req.passwordChangeRequired()
	}
	return req.route.serve(req)
}

// mustChangePassword reports whether a required password change blocks this request.
func (req *request) mustChangePassword() bool {
	return req.principal.MustChangePassword && req.route.ownerOf(req) != req.principal.Owner()
}

// notFoundError distinguishes unknown actions from unknown resources.
func (req *request) notFoundError() error {
	path := req.r.URL.Path
	if at := strings.Index(path, "/Actions/"); at > 0 && req.r.Method == http.MethodPost {
		return &Error{Status: http.StatusNotFound, Message: MsgActionNotSupported, Args: []string{text.Truncate(path[at+len("/Actions/"):], maxShownValue)}}
	}
	return ErrNotFound
}

func (req *request) displayPath() string { return text.Truncate(req.r.URL.Path, maxShownPath) }

func (req *request) sendError(err error) {
	req.err = err
	if req.status != 0 {
		req.service.Logger.Warn("request failed after the response started", "request", req.id[0], "err", err)
		return
	}
	apiErr := asError(req.displayPath(), err)
	if loginErr := (*auth.LoginError)(nil); errors.As(err, &loginErr) {
		req.auditAttrs = append(req.auditAttrs, slog.String("login", text.Truncate(string(loginErr.User), maxShownValue)))
		if loginErr.Locked {
			req.service.metrics.lockedOut.Inc()
		}
	}
	// Disconnects, login floods and features that this deployment lacks are not server errors.
	expected := errors.Is(err, context.Canceled) || errors.Is(err, auth.ErrBusy) || apiErr.Status == http.StatusNotImplemented
	if apiErr.Status >= http.StatusInternalServerError && apiErr.Err != nil && !expected {
		req.service.Logger.Error("request failed", "request", req.id[0], "path", req.displayPath(), "user", req.principal.User, "err", text.WithoutQueries(err.Error()))
	}
	header := req.Header()
	switch apiErr.Status {
	case http.StatusUnauthorized:
		header["Www-Authenticate"] = req.challenge()
	case http.StatusMethodNotAllowed:
		header["Allow"] = req.route.allow
	}
	if apiErr.RetryAfter > 0 {
		header.Set("Retry-After", strconv.Itoa(apiErr.RetryAfter))
	}
	req.sendJSON(apiErr.Status, apiErr.body())
}

func (req *request) sendJSON(status int, body any) {
	text, err := json.Marshal(body)
	if err != nil {
		panic(fmt.Errorf("failed to encode response: %w", err)) // a bug: the types are ours
	}
	req.send(status, headerJSON, text)
}

// send sends a body, or for HEAD only its headers.
func (req *request) send(status int, contentType []string, body []byte) {
	header := req.Header()
	header["Content-Type"] = contentType
	header.Set("Content-Length", strconv.Itoa(len(body)))
	req.WriteHeader(status)
	if req.r.Method != http.MethodHead {
		_, _ = req.Write(body) // fails only if the client is gone
	}
}

func (req *request) sendNoContent() { req.WriteHeader(http.StatusNoContent) }

// recoverPanic turns a handler's panic into a 500.
func (req *request) recoverPanic() {
	reason := recover()
	if reason == nil {
		return
	}
	if reason == http.ErrAbortHandler { //nolint:errorlint // a sentinel that is passed as it is
		panic(reason)
	}
	req.service.metrics.panics.Inc()
	req.service.Logger.Error("panic", "request", req.id[0], "path", req.displayPath(), "err", fmt.Sprint(reason), "stack", string(debug.Stack()))
	if req.status == 0 {
		req.sendError(&Error{Status: http.StatusInternalServerError, Message: MsgInternalError})
	}
}

// AccessRecord is the message of access log entries.
const AccessRecord = "request"

// logRequest records metrics, the access log entry and, for a write, the audit entry. They never include the query,
// body or headers.
func (req *request) logRequest() {
	elapsed := req.service.Now().Sub(req.start)
	req.service.metrics.observe(req.route, req.r.Method, req.status, elapsed)
	log, ctx := req.service.Logger, req.r.Context()
	from, _, _ := net.SplitHostPort(req.r.RemoteAddr)
	if req.isOverRefusalLimit(from) {
		return
	}
	access := slog.NewRecord(req.start.Add(elapsed), slog.LevelInfo, AccessRecord, 0) // avoids Logger's caller lookup
	access.AddAttrs(
		slog.String("request", req.id[0]), slog.String("method", text.Truncate(req.r.Method, maxShownValue)), slog.String("path", req.displayPath()),
		slog.String("system", string(req.system)), slog.String("user", string(req.principal.User)), slog.String("from", from),
		slog.Int("status", req.status), slog.Int("bytes", req.bytes), slog.Int64("micros", elapsed.Microseconds()))
	if handler := log.Handler(); handler.Enabled(ctx, access.Level) {
		_ = handler.Handle(ctx, access) // as Logger does
	}
	if req.auditAttrs != nil {
		req.logAudit(access.Time, from)
	}
}

// requestID returns the client's ID if it is safe to log, or a new one.
func (s *Service) requestID(r *http.Request) string {
	if sent := r.Header["X-Request-Id"]; len(sent) == 1 && isValidRequestID(sent[0]) {
		return sent[0]
	}
	return s.NewRequestID()
}

const maxRequestID = 64

func isValidRequestID(id string) bool {
	for _, b := range []byte(id) {
		allowed := b >= '0' && b <= '9' || b >= 'A' && b <= 'Z' || b >= 'a' && b <= 'z' || b == '-' || b == '_' || b == '.'
		if !allowed {
			return false
		}
	}
	return id != "" && len(id) <= maxRequestID
}

func newRequestID() string {
	const digits = "0123456789abcdef"
	var id [16]byte
	for i, n := 0, rand.Uint64(); i < len(id); i, n = i+1, n>>4 { //nolint:gosec // an id, not a secret
		id[i] = digits[n&0xf]
	}
	return string(id[:])
}
