package auth

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// SessionID is the Id of a Session.
type SessionID string

// TokenHash is the SHA-256 of a random session token. Only the client has the token.
type TokenHash [sha256.Size]byte

// Proof binds a session to its password. It is an HMAC-SHA256 of the stored password keyed with the token, so it
// reveals nothing without the token.
type Proof [sha256.Size]byte

// Session is a Redfish login session.
type Session struct {
	ID    SessionID
	User  UserName
	Owner Owner
	Token TokenHash
	// Proofs has one entry for an account, or one per matching password for a per-VM user.
	Proofs []Proof
	// Created and Used (the last stored use) are in whole seconds.
	Created, Used time.Time
	// From is the address of the client that logged in.
	From string
}

// SessionState is the content of a [SessionStore].
type SessionState struct {
	// Timeout is the idle timeout; zero means the default.
	Timeout  time.Duration
	Sessions map[SessionID]Session
}

// SessionStore persists sessions.
type SessionStore interface {
	Refresher
	// Change applies edit and returns once the result has been reported. It makes one API call, and calls edit again
	// after a conflict.
	Change(ctx context.Context, edit func(*SessionState)) error
	// OnChange calls report now and after every change. report must not modify its argument or call the store.
	OnChange(report func(SessionState))
}

// Refresher is the part of a store that catches up with other replicas, behind which its reports may lag.
type Refresher interface {
	// Refresh returns once the current state has been reported. It makes at most one API call.
	Refresh(ctx context.Context) error
}

// MemorySessions is an in-memory [SessionStore]. The zero value is ready to use.
type MemorySessions struct {
	mu     sync.Mutex
	state  SessionState
	report func(SessionState)
}

// Change implements [SessionStore]. It never fails.
func (m *MemorySessions) Change(_ context.Context, edit func(*SessionState)) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.state = m.state.withEdit(edit)
	m.report(m.state)
	return nil
}

// OnChange implements [SessionStore].
func (m *MemorySessions) OnChange(report func(SessionState)) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.report = report
	report(m.state)
}

// Refresh implements [SessionStore]. No other replica shares the store.
func (*MemorySessions) Refresh(context.Context) error { return nil }

// withEdit returns an edited copy.
func (s SessionState) withEdit(edit func(*SessionState)) SessionState {
	next := SessionState{Timeout: s.Timeout, Sessions: make(map[SessionID]Session, len(s.Sessions)+1)}
	maps.Copy(next.Sessions, s.Sessions)
	edit(&next)
	return next
}

// liveSession adds this replica's state to a Session, of which only Used ever changes.
type liveSession struct {
	Session
	stored, used atomic.Int64 // stored and actual last use, in unix nanoseconds
	// verified caches the account password that matched Proofs.
	verified atomic.Pointer[Password]
	// lastProof caches a per-VM user's access.
	lastProof atomic.Pointer[machineProof]
	// revoked is set until the session has been deleted from the store.
	revoked atomic.Bool
}

func newLiveSession(s Session) *liveSession {
	l := &liveSession{Session: s}
	l.observeUse(s.Used)
	return l
}

// observeUse merges the last use reported by the store.
func (l *liveSession) observeUse(used time.Time) {
	at := used.UnixNano()
	l.stored.Store(at)
	for {
		known := l.used.Load()
		if known >= at || l.used.CompareAndSwap(known, at) {
			return
		}
	}
}

func (l *liveSession) idle(now time.Time) time.Duration { return now.Sub(time.Unix(0, l.used.Load())) }

func (l *liveSession) isOpen(now time.Time, timeout time.Duration) bool {
	return l.idle(now) <= timeout && !l.revoked.Load()
}

func (l *liveSession) isVerified(password *Password) bool {
	matched := l.verified.Load()
	return matched != nil && *matched == *password
}

// verify checks that the session was created with password, and caches a match.
func (l *liveSession) verify(token string, password Password) bool {
	if !l.hasProof(token, password) {
		return false
	}
	l.verified.Store(&password)
	return true
}

func (l *liveSession) hasProof(token string, password Password) bool {
	proof := computeProof(token, &password)
	return slices.ContainsFunc(l.Proofs, func(known Proof) bool { return hmac.Equal(proof[:], known[:]) })
}

// machineProof returns the session's access under the user's current passwords, or nil. Once every proof has a match,
// no other password is tried.
func (l *liveSession) machineProof(token string, user *machineUser) *machineProof {
	last := l.lastProof.Load()
	switch {
	case user == nil:
		return nil
	case last != nil && last.user == user:
		return last
	}
	var matched []Password
	if last != nil {
		matched = last.matched
	}
	if len(matched) < len(l.Proofs) {
		matched = nil
		for password := range user.byPassword {
			if l.hasProof(token, password) {
				matched = append(matched, password)
			}
		}
	}
	next := newMachineProof(user, matched)
	if next != nil {
		l.lastProof.Store(next)
	}
	return next
}

func computeProof(token string, password *Password) (proof Proof) {
	mac := hmac.New(sha256.New, []byte(token))
	if password.hash != "" {
		mac.Write([]byte(password.hash))
	} else {
		mac.Write(password.digest[:])
	}
	if password.epoch > 0 { // sessions of earlier releases stay valid
		mac.Write(binary.BigEndian.AppendUint32(nil, password.epoch))
	}
	mac.Sum(proof[:0])
	return proof
}
