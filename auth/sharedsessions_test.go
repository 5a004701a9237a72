package auth

import (
	"context"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

func withToken(t testing.TB, token string) *http.Request {
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/redfish/v1/Systems", nil)
	r.Header.Set("X-Auth-Token", token)
	return r
}

// logIn opens a session of operator1, whose password is pw-A.
func logIn(t testing.TB, a *Authenticator) Opened {
	t.Helper()
	opened, err := a.LogIn(request(t, "", ""), "operator1", "pw-A")
	require.NoError(t, err)
	return opened
}

// sharedStore is a session store for several replicas.
type sharedStore struct {
	mu      sync.Mutex
	lag     time.Duration
	state   SessionState
	reports []func(version int, state SessionState) // these require mu
	writes  int
	err     error
}

// replica sees its own writes immediately and those of others after lag.
type replica struct {
	*sharedStore
	own   int
	reads int // calls of Refresh
}

func (s *sharedStore) replica() *replica { return &replica{sharedStore: s} }

func (r *replica) Refresh(context.Context) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.reads++; r.err == nil {
		r.reports[r.own](r.writes, r.state)
	}
	return r.err
}

func (r *replica) OnChange(report func(SessionState)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.own = len(r.reports)
	// Like the real store, it never reports an older state after a newer one.
	reported := r.writes
	r.reports = append(r.reports, func(version int, state SessionState) {
		if version > reported {
			reported = version
			report(state)
		}
	})
	report(r.state)
}

func (r *replica) Change(_ context.Context, edit func(*SessionState)) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.err != nil {
		return r.err
	}
	r.writes++
	r.state = r.state.withEdit(edit)
	for id, session := range r.state.Sessions {
		session.Used = session.Used.Truncate(time.Second)
		r.state.Sessions[id] = session
	}
	version, state := r.writes, r.state
	for i, report := range r.reports {
		if i == r.own {
			report(version, state)
			continue
		}
		time.AfterFunc(r.lag, func() {
			r.mu.Lock()
			defer r.mu.Unlock()
			report(version, state)
		})
	}
	return nil
}

func (s *sharedStore) stored() map[SessionID]Session {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state.Sessions
}

func (s *sharedStore) setError(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.err = err
}

func (s *sharedStore) writeCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.writes
}

// hashOfA is the same hash of pw-A for all replicas.
var hashOfA = sync.OnceValue(func() Password {
	hash, _ := bcrypt.GenerateFromPassword([]byte("pw-A"), bcrypt.MinCost)
	return Password{hash: string(hash), cost: bcrypt.MinCost}
})

func newReplica(t testing.TB, s *sharedStore, lag time.Duration) *Authenticator {
	a, err := NewAuthenticator(Options{Sessions: NewSessions(SessionOptions{Store: s.replica(), Lag: lag})})
	require.NoError(t, err)
	a.SetDirectory(directory(t, operator(hashOfA())))
	return a
}
