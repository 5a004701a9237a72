package e2e

import (
	"net/http"
	"path"
	"testing"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// requestDeadline is the time within which the service responds to a write.
const requestDeadline = 12 * time.Second

// callCounter counts a server's API calls. It fails the test if a write could outlast its Redfish request's deadline.
type callCounter struct {
	t       testing.TB
	next    http.RoundTripper
	product *Product
}

func (c callCounter) RoundTrip(r *http.Request) (*http.Response, error) {
	c.product.allCalls.Add(1)
	if isForRequest(r) {
		c.product.Calls.Add(1)
		if deadline, ok := r.Context().Deadline(); r.Method != http.MethodGet && (!ok || time.Until(deadline) > requestDeadline) {
			c.t.Errorf("%s %s has no deadline within %s", r.Method, r.URL.Path, requestDeadline)
		}
	}
	return c.next.RoundTrip(r)
}

// isForRequest reports whether an API request's context derives from that of a Redfish request.
func isForRequest(r *http.Request) bool { return r.Context().Value(http.ServerContextKey) != nil }

// isWrite reports whether an API request is a write, other than the Kubernetes Event that follows each Redfish change.
func isWrite(r *http.Request) bool {
	return r.Method != http.MethodGet && path.Base(r.URL.Path) != "events"
}

// Quiet gives background work a chance to run: it returns after 400 ms without an API call. That does not prove that
// the server is idle, so a test must pass even if more calls follow.
func (p *Product) Quiet(t testing.TB) {
	t.Helper()
	last, since := p.allCalls.Load(), time.Now()
	poll.Until(t, func() bool {
		if now := p.allCalls.Load(); now != last {
			last, since = now, time.Now()
		}
		return time.Since(since) > 400*time.Millisecond
	}, harness.Timeout, 10*time.Millisecond)
}
