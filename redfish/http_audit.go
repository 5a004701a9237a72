package redfish

import (
	"log/slog"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// auditAction marks a routed request as an attempted change.
func (req *request) auditAction() {
	req.auditAttrs = append(req.auditAttrs, slog.String("action", req.r.Method+" "+req.route.path))
}

// logAudit records a write or a failed login in the process log and, if the caller may see the VM, in its audit log.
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
		entry := auditEntry{at: at, attrs: req.auditAttrs, user: req.principal.User, owner: req.principal.Owner(), from: from, status: req.status}
		req.service.audits.add(req.target.Identity(), entry)
	} else if namespace = req.service.namespaceIn(id); namespace != "" {
		system = id
	}
	attrs = append(attrs, slog.String("system", string(system)), slog.String("namespace", namespace), slog.Int("status", req.status))
	if system == "" && id != "" {
		attrs = append(attrs, slog.String("path", req.displayPath()))
	}
	attrs = append(attrs, req.auditAttrs...)
	if req.err != nil {
		attrs = append(attrs, slog.String("err", req.err.Error()))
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
	if vm := m.Describe().KubeVirt; string(id) == vm.Namespace+"."+vm.Name {
		return vm.Namespace
	}
	return ""
}
