package redfish

import (
	"errors"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// At most maxLoggedRefusals requests are logged per refusalWindow of those that fail to authenticate without a password
// check. They cost the client nothing, so they could fill the log. Checked passwords are always logged.
const (
	maxLoggedRefusals = 100
	refusalWindow     = time.Minute
)

// refusalLog counts such requests. The zero value is ready to use.
type refusalLog struct {
	mu    sync.Mutex
	since time.Time
	count int
}

// add returns how many refusals the current window has with this one.
func (l *refusalLog) add(now time.Time) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	if now.Sub(l.since) >= refusalWindow {
		l.since, l.count = now, 0
	}
	l.count++
	return l.count
}

// isUncheckedRefusal reports whether authentication failed without comparing a password.
func isUncheckedRefusal(err error) bool {
	if login, ok := errors.AsType[*auth.LoginError](err); ok {
		return login.Locked
	}
	return errors.Is(err, auth.ErrUnauthenticated) || errors.Is(err, auth.ErrBusy)
}

// isOverRefusalLimit reports whether the request must stay out of the log. It warns of the first one in each window.
func (req *request) isOverRefusalLimit(from string) bool {
	if req.err == nil || req.principal.User != "" || !isUncheckedRefusal(req.err) {
		return false
	}
	count := req.service.refusals.add(req.start)
	if count == maxLoggedRefusals+1 {
		req.service.Logger.Warn("too many unauthenticated requests; omitting them from the log for up to a minute", "from", from)
	}
	return count > maxLoggedRefusals
}
