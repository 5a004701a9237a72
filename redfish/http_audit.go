package redfish

import (
	"log/slog"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// auditAction marks a routed request as an attempted change.
func (req *request) auditAction() {
	req.auditAttrs = append(req.auditAttrs, slog.String("action", req.r.Method+" "+req.route.path))
}

// acceptedChange is what a request has done to its VM. Access to a console is recorded like a change.
type acceptedChange struct {
	reason ChangeReason
	text   string // completes a sentence that begins with the user
	// console is "" for a change.
	console ConsoleKind
	use     *audit.ConsoleUse
}

// auditChange notes that the backend has accepted a change, unless it is known to have written nothing. Only a request's
// first change counts.
func (req *request) auditChange(reason ChangeReason, text string) {
	if req.change == nil && !req.writes.None() {
		req.change = &acceptedChange{reason: reason, text: text}
	}
}

const (
	// maxShownUser fits the name of a service account.
	maxShownUser   = 256
	maxAuditedPath = 256
)

// auditTarget adds the request to the audit log of its VM, and passes an accepted change to the platform.
func (req *request) auditTarget(at time.Time, from string) {
	entry := audit.Entry{
		At: req.service.audits.uniqueTime(at), Request: req.describe(), Status: req.status,
		User: string(req.principal.User), Owner: string(req.principal.Owner()), From: from,
	}.Bounded()
	if req.change == nil {
		req.service.audits.add(req.target, entry)
		return
	}
	entry.Console = string(req.change.console)
	req.target.LogChange(req.changeRecord(at), entry)
}

// changeRecord requires that the request has made a change.
func (req *request) changeRecord(at time.Time) ChangeRecord {
	message := "User " + strconv.Quote(text.Truncate(string(req.principal.User), maxShownUser)) + " " + req.change.text
	return ChangeRecord{Reason: req.change.reason, Message: text.Truncate(message, maxShownPath), At: at, Use: req.change.use}
}

// formatAttrs returns each attribute as key="value", after a space.
func formatAttrs(attrs []slog.Attr) string {
	var text strings.Builder
	for _, attr := range attrs {
		text.WriteString(" " + attr.Key + "=" + strconv.Quote(attr.Value.String()))
	}
	return text.String()
}

// describe returns the method, path and details of an audited request.
func (req *request) describe() string {
	details := slices.DeleteFunc(slices.Clone(req.auditAttrs), func(attr slog.Attr) bool { return attr.Key == "action" })
	return req.r.Method + " " + text.Truncate(req.r.URL.EscapedPath(), maxAuditedPath) + formatAttrs(details)
}

// logAudit records a write or a failed login in the process log and, if the caller may see the VM, in its audit log. An
// accepted change is also recorded on the platform.
func (req *request) logAudit(at time.Time, from string) {
	id := SystemID(Addressed(req.r))
	if req.target == nil && id != "" && req.principal.Role.Can(auth.Login) {
		// The request was rejected before its handler looked the VM up.
		if m, err := req.service.Backend.Machine(req.principal, id); err == nil {
			req.system, req.target = m.ID(), m
		}
	}
	attrs := []slog.Attr{slog.String("request", req.id[0]), slog.String("user", string(req.principal.User)), slog.String("from", from)}
	system, namespace := req.system, ""
	if req.target != nil {
		namespace = req.target.Describe().KubeVirt.Namespace
		if req.status < http.StatusBadRequest && req.writes.None() {
			// Otherwise a reader would blame this user for a state that the VM already had.
			req.auditAttrs = append(req.auditAttrs, slog.Bool("changed", false))
		}
		req.auditTarget(at, from)
	} else if namespace = req.service.namespaceIn(id); namespace != "" {
		system = id
	}
	attrs = append(attrs, slog.String("system", string(system)), slog.String("namespace", namespace), slog.Int("status", req.status))
	if system == "" && id != "" {
		attrs = append(attrs, slog.String("path", req.displayPath()))
	}
	attrs = append(attrs, req.auditAttrs...)
	if req.err != nil {
		attrs = append(attrs, slog.String("err", text.WithoutQueries(req.err.Error())))
	}
	req.service.Logger.LogAttrs(req.r.Context(), slog.LevelInfo, "audit", attrs...)
}

// auditor sees every VM. What it finds goes only into the process log.
var auditor = auth.Principal{Role: auth.ReadOnly, Grants: auth.NewGrants(auth.AllChassis)}

// namespaceIn returns the namespace if id is the enhanced ID of any VM, or else "". A bare name may mean another VM to
// each caller.
func (s *Service) namespaceIn(id SystemID) string {
	if id == "" {
		return ""
	}
	m, err := s.Backend.Machine(auditor, id)
	if err != nil {
		return ""
	}
	if vm := m.Describe().KubeVirt; string(id) == bmc.SystemID(vm.Namespace, vm.Name) {
		return vm.Namespace
	}
	return ""
}
