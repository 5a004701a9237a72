package auth

import (
	"net/netip"
	"strings"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
)

// Lockout policy, as AccountService reports it. It allows about 600 guesses an hour per client address.
const (
	LockoutThreshold = 10
	LockoutDuration  = time.Minute
)

// lockout counts failed logins per user and client address, so that nobody can lock out others. Cached credentials and
// sessions bypass it.
type lockout struct {
	mu       sync.Mutex
	attempts *lru.Cache[attemptKey, *attempt]
}

// attemptKey identifies an account, or one VM's user, and a client address.
type attemptKey struct {
	name    UserName
	machine string
	from    netip.Addr
}

type attempt struct {
	failures int
	last     time.Time
	// password is the one being guessed. Changing it resets the count.
	password Password
}

// maxAttempts bounds memory. Evicting one's own entry costs thousands of verifications.
const maxAttempts = 4096

func newLockout() *lockout {
	attempts, err := lru.New[attemptKey, *attempt](maxAttempts)
	if err != nil {
		panic(err) // only for a size below one
	}
	return &lockout{attempts: attempts}
}

func (a *attempt) isExpired(now time.Time) bool { return now.Sub(a.last) >= LockoutDuration }

func (l *lockout) isLocked(key attemptKey, password Password, now time.Time) bool {
	return l.count(key, password, now) >= LockoutThreshold
}

// count returns the number of unexpired failures.
func (l *lockout) count(key attemptKey, password Password, now time.Time) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	a, ok := l.attempts.Get(key)
	if !ok || a.isExpired(now) || a.password != password {
		return 0
	}
	return a.failures
}

// anyNamespace prefixes the total of guesses, made by ID, at all VMs with one name.
const anyNamespace = "*."

// isLockedAt is isLocked for the target VM. Guesses by ID and by bare name add up, whether or not the VM exists.
func (l *lockout) isLockedAt(c *credentials, now time.Time) bool {
	count := func(machine string) int { return l.count(c.attemptKey(machine), Password{}, now) }
	others := count(anyNamespace + c.machine)
	if _, name, isID := strings.Cut(c.machine, "."); isID {
		others = max(others, count(name))
	}
	return count(c.machine)+others >= LockoutThreshold
}

func (l *lockout) recordFailureAt(c *credentials, now time.Time) {
	l.recordFailure(c.attemptKey(c.machine), Password{}, now)
	if _, name, isID := strings.Cut(c.machine, "."); isID {
		l.recordFailure(c.attemptKey(anyNamespace+name), Password{}, now)
	}
}

func (l *lockout) recordFailure(key attemptKey, password Password, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	a, ok := l.attempts.Get(key)
	if !ok || a.isExpired(now) || a.password != password {
		a = &attempt{password: password}
		l.attempts.Add(key, a)
	}
	a.failures++
	a.last = now
}

func (l *lockout) reset(key attemptKey) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.attempts.Remove(key)
}

// hasLocked reports whether any address is locked out of the account.
func (l *lockout) hasLocked(account *Account, now time.Time) bool {
	for _, key := range l.attempts.Keys() {
		if key.name == account.Name && key.machine == "" && l.isLocked(key, account.Password, now) {
			return true
		}
	}
	return false
}

// clear unlocks the account for all addresses.
func (l *lockout) clear(name UserName) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, key := range l.attempts.Keys() {
		if key.name == name {
			l.attempts.Remove(key)
		}
	}
}
