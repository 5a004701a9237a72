package auth

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net/http"
	"runtime"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/bcrypt"
	"golang.org/x/sync/singleflight"
)

// ErrUnauthenticated is returned for any invalid credential, without revealing which part was wrong.
var ErrUnauthenticated = errors.New("not authenticated")

// LoginError is an [ErrUnauthenticated] that carries the user name for the audit log.
type LoginError struct {
	// User is unvalidated client input.
	User UserName
	// Locked means that a lockout prevented the password check.
	Locked bool
}

// Error omits the user name.
func (e *LoginError) Error() string {
	if e.Locked {
		return ErrUnauthenticated.Error() + ": locked out"
	}
	return ErrUnauthenticated.Error() + ": wrong credentials"
}

// Unwrap returns [ErrUnauthenticated].
func (*LoginError) Unwrap() error { return ErrUnauthenticated }

// Options configures an [Authenticator]. The zero value suits a server.
type Options struct {
	// Now is the clock; default time.Now.
	Now func() time.Time
	// Rand supplies the per-process cache key; default crypto/rand.
	Rand io.Reader
	// CacheSize is how many verified credentials are cached; default 1024.
	CacheSize int
	// CacheLife is how long an unused credential stays cached; default 5 minutes. Common clients poll every 60 s, so
	// they pay for bcrypt only once.
	CacheLife time.Duration
	// Sessions holds the login sessions; default in memory.
	Sessions *Sessions
	// Machines supplies per-VM credentials; default none.
	Machines MachineStore
	// Identities enables login with cluster tokens; default off.
	Identities Identities
	// Addressed returns the ID of the VM that a request targets, or "" (the default).
	Addressed func(*http.Request) string
}

// Authenticator maps request credentials to principals. Its accounts can be replaced while it is in use.
type Authenticator struct {
	directory atomic.Pointer[Directory]
	machines  atomic.Pointer[machineDirectory]
	schemes   []scheme

	now      func() time.Time
	digester *digester
	verified *verifiedCache
	proofs   *proofCache
	sessions *Sessions
	flights  singleflight.Group
	// queue keeps bcrypt off one core, so that verified callers are served while others log in.
	queue   *fairQueue
	lockout *lockout
	compare compareFunc

	store    MachineStore
	reviews  *tokenReviews // nil if cluster tokens are off
	targetID func(*http.Request) string
}

// scheme is an authentication scheme. Only the first one that finds a credential in the request is used.
type scheme struct {
	// extract returns the raw credential, if the request has one of this kind.
	extract func(http.Header) (string, bool)
	// verify returns ErrUnauthenticated for a wrong credential, and another error if the check itself failed.
	verify func(*http.Request, string) (Principal, error)
}

// NewAuthenticator returns an authenticator with no accounts. It fails only if Options.Rand does.
func NewAuthenticator(o Options) (*Authenticator, error) {
	o = o.withDefaults()
	digester, err := newDigester(o.Rand)
	if err != nil {
		return nil, fmt.Errorf("failed to generate credential cache key: %w", err)
	}
	a := &Authenticator{
		now:      o.Now,
		digester: digester,
		verified: newVerifiedCache(o.CacheSize, o.CacheLife),
		proofs:   newProofCache(o.CacheSize, o.CacheLife),
		sessions: o.Sessions,
		queue:    newFairQueue(max(1, runtime.GOMAXPROCS(0)-1)),
		lockout:  newLockout(),
		compare:  bcrypt.CompareHashAndPassword,
		store:    o.Machines, targetID: o.Addressed,
	}
	a.schemes = []scheme{
		{extract: extractToken, verify: a.verifyToken},
		{extract: extractBasic, verify: a.verifyBasic},
	}
	if o.Identities != nil {
		a.reviews = newTokenReviews(o.Identities)
		a.schemes[1] = scheme{extract: extractBasicOrToken, verify: a.verifyBasicOrToken}
		a.schemes = append(a.schemes, scheme{extract: extractBearer, verify: a.verifyBearer})
	}
	a.directory.Store(&Directory{})
	a.machines.Store(&machineDirectory{})
	a.sessions.isActive = a.isActive
	a.store.OnChange(a.setMachines)
	return a, nil
}

func (o Options) withDefaults() Options {
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	if o.CacheSize <= 0 {
		o.CacheSize = 1024
	}
	if o.CacheLife <= 0 {
		o.CacheLife = 5 * time.Minute
	}
	if o.Sessions == nil {
		o.Sessions = NewSessions(SessionOptions{Now: o.Now, Rand: o.Rand})
	}
	if o.Machines == nil {
		o.Machines = noMachines{}
	}
	if o.Addressed == nil {
		o.Addressed = func(*http.Request) string { return "" }
	}
	return o
}

// noMachines is an empty MachineStore.
type noMachines struct{}

func (noMachines) OnChange(func([]MachineCredential)) {}
func (noMachines) Suspect(string)                     {}

// setMachines replaces the per-VM credentials. The store serializes calls to it.
func (a *Authenticator) setMachines(credentials []MachineCredential) {
	next := newMachineDirectory(credentials, a.machines.Load())
	if a.machines.Swap(next) != next {
		a.sessions.revoke(next.revokes)
	}
}

// isActive reports whether the user has an enabled account or a per-VM credential.
func (a *Authenticator) isActive(user UserName) bool {
	if name, ok := machineUserName(user); ok {
		return a.machines.Load().users[name] != nil
	}
	account, known := a.directory.Load().accounts[user]
	return known && account.isEnabled()
}

// SetDirectory replaces the accounts. Removed users and changed passwords, roles and grants take effect with the next
// request. Sessions that end this way do not return with the user or the password.
func (a *Authenticator) SetDirectory(d *Directory) {
	old := a.directory.Swap(d)
	a.sessions.revoke(func(l *liveSession) bool { return old.revokes(d, l.User) })
	for name, account := range d.accounts {
		// A new password ends a lockout, unless that also protects the passwords of VMs.
		if account.Password != old.accounts[name].Password && a.machines.Load().users[name] == nil {
			a.lockout.clear(name)
		}
	}
}

// Authenticate returns the request's principal. It fails with [ErrUnauthenticated], [ErrBusy] or the error of the
// request's context. An uncached password blocks for a queued bcrypt verification, unless it is a generated one. A
// session token takes precedence over Basic credentials (DSP0266, section "Authentication").
func (a *Authenticator) Authenticate(r *http.Request) (Principal, error) {
	for i := range a.schemes {
		if credential, ok := a.schemes[i].extract(r.Header); ok {
			return a.schemes[i].verify(r, credential)
		}
	}
	return Principal{}, ErrUnauthenticated
}
