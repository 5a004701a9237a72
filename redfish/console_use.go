package redfish

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

const (
	reasonConsoleInUse  ChangeReason = "RedfishConsoleInUse"
	reasonConsoleClosed ChangeReason = "RedfishConsoleClosed"

	reasonConsoleHistoryRead ChangeReason = "RedfishConsoleHistoryRead"
)

// consoleUseTimeout is short, because a handshake waits for the answer.
const consoleUseTimeout = 3 * time.Second

func newConsoleUse(req *request, kind ConsoleKind) audit.ConsoleUse {
	use := audit.ConsoleUse{
		Console: string(kind),
		User:    text.Truncate(string(req.principal.User), maxShownUser),
		Since:   req.service.audits.uniqueTime(req.service.Now()),
	}
	if session := req.principal.Session; session != "" {
		hash := sha256.Sum256([]byte(session))
		use.Session = hex.EncodeToString(hash[:8])
	}
	return use
}

// logUse audits the connection, and tells the other replicas about it if it keeps other clients out. verb stands between
// the user and the console. cause is only for the process log.
func (r *relay) logUse(reason ChangeReason, verb string, cause error, details ...slog.Attr) {
	req, now := r.req, r.req.service.Now()
	req.status, req.err, req.auditAttrs = http.StatusSwitchingProtocols, cause, slices.Concat(req.auditAttrs, details)
	req.change = &acceptedChange{reason: reason, text: verb + " the " + string(r.kind), console: r.kind}
	if r.kind.isExclusive() {
		use := r.use
		use.At, use.Closed = now, reason == reasonConsoleClosed
		req.change.use = &use
	}
	from, _, _ := net.SplitHostPort(req.r.RemoteAddr)
	req.logAudit(now, from)
}

// renewUse keeps a long connection on record after the Event of its opening has expired.
func (r *relay) renewUse(ctx context.Context) {
	ticker := time.NewTicker(audit.ConsoleRenewal)
	defer ticker.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
			r.logUse(reasonConsoleInUse, "still has", nil, slog.String("openSince", timestamp(r.use.Since)))
		}
	}
}

// currentUse returns the connection that has the console on any replica. found is false if there is none.
func (r *relay) currentUse(ctx context.Context) (use audit.ConsoleUse, found bool, err error) {
	if !r.kind.isExclusive() {
		return use, false, nil
	}
	ctx, cancel := context.WithTimeout(ctx, consoleUseTimeout)
	defer cancel()
	records, err := r.machine.ConsoleUses(ctx)
	use, found = audit.CurrentUse(records, r.use.Console, r.req.service.Now())
	return use, found, err
}

// yieldsTo reports whether r leaves the console to another connection. One of its own session is a page that was
// reloaded or has lost its network.
func (r *relay) yieldsTo(other audit.ConsoleUse) bool {
	return r.onlyIfFree && (other.Session == "" || other.Session != r.use.Session)
}

// checkFree refuses a client that wants only a free console, if some replica has recorded another connection.
func (r *relay) checkFree(ctx context.Context) error {
	if !r.onlyIfFree {
		return nil
	}
	other, found, err := r.currentUse(ctx)
	if err != nil {
		return err
	}
	if found && r.yieldsTo(other) {
		return consoleInUseError(other)
	}
	return nil
}

// consoleInUseError ends with a time in RFC 3339, which the web UI shows in the local time zone.
func consoleInUseError(use audit.ConsoleUse) error {
	detail := "User " + strconv.Quote(use.User) + " has had this console since " + timestamp(use.Since) + "."
	return &Error{Status: http.StatusConflict, Message: MsgGeneralError, Detail: detail}
}

// takenOverBy names the new user, unless that is r's own.
func (r *relay) takenOverBy(other audit.ConsoleUse) *closure {
	if other.User == r.use.User {
		return closeTakenOver
	}
	named := *closeTakenOver
	named.clientDetail = " Its user is " + strconv.Quote(other.User) + "."
	return &named
}

// successor returns the closure for a newer connection through another replica, or nil if none is known.
func (r *relay) successor(ctx context.Context) *closure {
	if other, found, err := r.currentUse(ctx); err == nil && found && other.Since.After(r.use.Since) {
		return r.takenOverBy(other)
	}
	return nil
}
