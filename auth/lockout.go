package auth

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// Lockout policy, as AccountService reports it. It allows 600 different guesses an hour per user name and client
// address.
const (
	LockoutThreshold = 10
	LockoutDuration  = time.Minute
)

// lockout limits guesses per user name and client address, so that nobody can lock out other addresses.
//
// The caches answer a right password at once, so a miss already tells the client that its password is wrong. Hence a
// cache is consulted only while a guess is allowed, and a guess counts from the miss, even if the client does not wait
// for the verdict. A success takes back only its own guess.
type lockout struct {
	mu    sync.Mutex
	table *attemptTable
}

func newLockout() *lockout { return &lockout{table: newAttemptTable()} }

// anyNamespace prefixes the total of guesses, made by ID, at all VMs with one name.
const anyNamespace = "*."

// attemptKey returns the key for one VM or, with "", for the user name. Impossibly long names are truncated, and
// copied so that the key does not retain the request.
func (c *credentials) attemptKey(machine string) attemptKey {
	const maxLen, maxMachineLen = 64, 320
	name := strings.Clone(string(c.name[:min(len(c.name), maxLen)]))
	return attemptKey{UserName(name), strings.Clone(machine[:min(len(machine), maxMachineLen)])}
}

// attemptKeys returns the keys at which a guess in the scope counts.
func (c *credentials) attemptKeys(s scope) []attemptKey {
	var keys []attemptKey
	if s.all {
		keys = append(keys, c.attemptKey(""))
	}
	if !s.target {
		return keys
	}
	keys = append(keys, c.attemptKey(c.machine))
	if _, name, isID := bmc.SplitSystemID(c.machine); isID && isBareName(name) {
		keys = append(keys, c.attemptKey(anyNamespace+name))
	}
	return keys
}

// allowedBy returns the part of c.wanted in which count stays below the threshold. Guesses at a VM by ID and by bare name
// add up, whether or not the VM exists.
func (c *credentials) allowedBy(count func(machine string) int) scope {
	others := count(anyNamespace + c.machine)
	if _, name, isID := bmc.SplitSystemID(c.machine); isID && isBareName(name) {
		others = count(name)
	}
	return scope{
		all:    c.wanted.all && count("") < LockoutThreshold,
		target: c.wanted.target && count(c.machine)+others < LockoutThreshold,
	}
}

// allowed returns where c may guess now, and where it may if all open guesses turn out right.
func (r *addressRecord) allowed(c *credentials, now time.Time) (current, atBest scope) {
	if now.Before(r.lockedUntil) {
		return scope{}, scope{}
	}
	find := func(machine string) *attempt {
		a := r.attempts[c.attemptKey(machine)]
		if a == nil {
			return &attempt{}
		}
		a.expire(now)
		return a
	}
	current = c.allowedBy(func(machine string) int {
		a := find(machine)
		count := len(a.failures) + len(a.open)
		if slices.ContainsFunc(a.open, func(g openGuess) bool { return g.credential == c.key }) {
			count-- // repeating an open guess is not a new one
		}
		return count
	})
	return current, c.allowedBy(func(machine string) int { return len(find(machine).failures) })
}

// admission is the lockout's decision on one request.
type admission struct {
	// allowed is where the password may be compared. It is empty for a locked address.
	allowed scope
	// cached means that the request needs no verification.
	cached bool
	// running, if not nil, means that the caller must verify the password and then call finish.
	running *addressRecord
}

// admit decides whether c may guess. It calls isCached, under the lock, with what is allowed, and opens a guess there
// unless that returns true. It waits while verdicts on other requests could allow more, so that a burst of right
// passwords locks nobody out. The error is ErrBusy or ctx's.
func (l *lockout) admit(ctx context.Context, c *credentials, now func() time.Time, isCached func(scope) bool) (admission, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for {
		at := now()
		l.table.sweep(at)
		r := l.table.record(c.from)
		allowed, atBest := r.allowed(c, at)
		if isCached(allowed) {
			l.table.close(r, c.attemptKeys(allowed), c.key)
			l.table.release(r, at)
			return admission{cached: true}, nil
		}
		l.open(r, c, allowed, at)
		if allowed == atBest || r.running == 0 {
			return r.start(allowed), nil
		}
		if err := l.awaitVerdict(ctx, r); err != nil {
			return admission{}, fmt.Errorf("failed to verify credentials: %w", err)
		}
	}
}

func (l *lockout) open(r *addressRecord, c *credentials, s scope, now time.Time) {
	for _, key := range c.attemptKeys(s) {
		l.table.attempt(r, key, now).begin(c.key, now)
	}
}

func (r *addressRecord) start(allowed scope) admission {
	if allowed == (scope{}) {
		return admission{}
	}
	r.running++
	return admission{allowed: allowed, running: r}
}

// awaitVerdict releases the lock until one of the address's running requests ends.
func (l *lockout) awaitVerdict(ctx context.Context, r *addressRecord) error {
	if r.waiting == maxWaiters {
		return ErrBusy
	}
	if r.finished == nil {
		r.finished = make(chan struct{})
	}
	finished := r.finished
	r.waiting++
	l.mu.Unlock()
	select {
	case <-finished:
	case <-ctx.Done():
	}
	l.mu.Lock()
	r.waiting--
	return ctx.Err()
}

// finish ends an admitted request. Without a verdict, its guess stays open.
func (l *lockout) finish(admitted admission, c *credentials, hasVerdict bool, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	r := admitted.running
	if hasVerdict {
		l.table.close(r, c.attemptKeys(admitted.allowed), c.key)
	}
	r.running--
	if r.finished != nil {
		close(r.finished)
		r.finished = nil
	}
	l.table.release(r, now)
}

// recordFailure turns c's open guess in the scope into a failure.
func (l *lockout) recordFailure(c *credentials, s scope, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, key := range c.attemptKeys(s) {
		l.table.attempt(l.table.record(c.from), key, now).fail(c.key, now)
	}
}

// hasLocked reports whether any address is locked out of the account.
func (l *lockout) hasLocked(name UserName, now time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return slices.ContainsFunc(l.table.records.Values(), func(r *addressRecord) bool {
		current, atBest := r.allowed(&credentials{name: name, wanted: scope{all: true}}, now)
		// An address that is locked out of every name says nothing about this account.
		return !now.Before(r.lockedUntil) && (!atBest.all || !current.all && r.running == 0)
	})
}

// clear unlocks the user name for all addresses, except those that are locked out of every name.
func (l *lockout) clear(name UserName) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, r := range l.table.records.Values() {
		l.table.deleteAttempts(r, func(key attemptKey, _ *attempt) bool { return key.name == name })
	}
}
