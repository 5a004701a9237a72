package auth

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"maps"
	"slices"
	"sync/atomic"
	"time"
)

// SessionService.SessionTimeout: the schema's limits and the default.
const (
	MinSessionTimeout     = 30 * time.Second
	MaxSessionTimeout     = 24 * time.Hour
	DefaultSessionTimeout = 30 * time.Minute
)

const (
	// These limits keep the store at about 400 KiB. The longest idle sessions are evicted first.
	maxSessionsPerUser = 200
	maxSessions        = 2000
	// writesPerTimeout limits how often last-use times are stored, and so how soon other replicas see them.
	writesPerTimeout = 4
	// orphanAge is how old a session without an account must be to be removed.
	orphanAge = time.Minute
	// flushTimeout limits how long a hanging store can block logins.
	flushTimeout = 10 * time.Second
	// revocationRetry is the pause after a failure to delete revoked sessions.
	revocationRetry = 10 * time.Second
)

// SessionOptions configures [Sessions]. The zero value suits a single replica.
type SessionOptions struct {
	// Store keeps the sessions; default in memory.
	Store SessionStore
	// Lag is how long to wait for an unknown token that another replica may have just issued; zero with a single
	// replica.
	Lag time.Duration
	// OnError, if set, is called when storing last-use times or revocations fails. The write is retried later.
	OnError func(error)
	// Now is the clock; default time.Now.
	Now func() time.Time
	// Rand generates tokens and IDs; default crypto/rand.
	Rand io.Reader
}

// Sessions manages the open sessions. Reads are served from memory.
type Sessions struct {
	SessionOptions
	index  atomic.Pointer[sessionIndex]
	waiter *tokenWaiter
	// isActive reports whether the user can still log in.
	isActive func(UserName) bool
	// revoked tells Run that there are revoked sessions to delete.
	revoked chan struct{}
}

// sessionIndex is one immutable set of sessions.
type sessionIndex struct {
	timeout time.Duration
	byToken map[TokenHash]*liveSession
	byID    map[SessionID]*liveSession
	// replaced is closed when there is a newer index.
	replaced chan struct{}
}

// NewSessions subscribes to the store. The caller must start [Sessions.Run].
func NewSessions(o SessionOptions) *Sessions {
	if o.Store == nil {
		o.Store = &MemorySessions{}
	}
	if o.OnError == nil {
		o.OnError = func(error) {}
	}
	if o.Now == nil {
		o.Now = time.Now
	}
	if o.Rand == nil {
		o.Rand = rand.Reader
	}
	s := &Sessions{SessionOptions: o, waiter: newTokenWaiter(), isActive: func(UserName) bool { return true }, revoked: make(chan struct{}, 1)}
	s.index.Store(&sessionIndex{timeout: DefaultSessionTimeout, replaced: make(chan struct{})})
	o.Store.OnChange(s.reindex)
	return s
}

// reindex handles a report. The store serializes calls to it.
func (s *Sessions) reindex(state SessionState) {
	old := s.index.Load()
	index := &sessionIndex{
		timeout: cmp.Or(state.Timeout, DefaultSessionTimeout), replaced: make(chan struct{}),
		byToken: make(map[TokenHash]*liveSession, len(state.Sessions)), byID: make(map[SessionID]*liveSession, len(state.Sessions)),
	}
	for id, session := range state.Sessions {
		l := old.byID[id]
		if l == nil {
			l = newLiveSession(session)
		} else {
			l.observeUse(session.Used)
		}
		index.byID[id], index.byToken[session.Token] = l, l
	}
	for id, l := range old.byID {
		if index.byID[id] == nil {
			s.waiter.unknown.Add(l.Token, struct{}{}) // never wait for a deleted session
		}
	}
	s.index.Store(index)
	close(old.replaced)
}

// Timeout returns the idle timeout.
func (s *Sessions) Timeout() time.Duration { return s.index.Load().timeout }

// SetTimeout changes the timeout of all sessions with one store call.
func (s *Sessions) SetTimeout(ctx context.Context, timeout time.Duration) error {
	return s.change(ctx, func(state *SessionState) { state.Timeout = timeout })
}

// Opener describes the login that creates a session.
type Opener struct {
	User      UserName
	Owner     Owner
	Passwords []Password
	// From is the address of the client.
	From string
}

// Open creates a session with one store call. The token is not stored.
func (s *Sessions) Open(ctx context.Context, opener Opener) (token string, session Session, err error) {
	var random [32 + 8]byte
	if _, err := io.ReadFull(s.Rand, random[:]); err != nil {
		return "", Session{}, fmt.Errorf("failed to generate session token: %w", err)
	}
	token = base64.RawURLEncoding.EncodeToString(random[:32])
	now := s.Now().Truncate(time.Second)
	session = Session{
		ID: SessionID(hex.EncodeToString(random[32:])), User: opener.User, Owner: opener.Owner, Token: sha256.Sum256([]byte(token)),
		Created: now, Used: now, From: opener.From,
	}
	for i := range opener.Passwords {
		session.Proofs = append(session.Proofs, computeProof(token, &opener.Passwords[i]))
	}
	err = s.change(ctx, func(state *SessionState) {
		s.evictIdle(state, func(other *Session) bool { return other.Owner == session.Owner }, maxSessionsPerUser)
		s.evictIdle(state, func(*Session) bool { return true }, maxSessions)
		state.Sessions[session.ID] = session
	})
	return token, session, err
}

// evictIdle deletes the longest idle matching sessions until one more fits within limit.
func (s *Sessions) evictIdle(state *SessionState, match func(*Session) bool, limit int) {
	var candidates []Session
	for _, session := range state.Sessions {
		if match(&session) {
			session.Used = s.lastUse(&session)
			candidates = append(candidates, session)
		}
	}
	if len(candidates) < limit {
		return
	}
	slices.SortFunc(candidates, func(a, b Session) int { return cmp.Or(a.Used.Compare(b.Used), cmp.Compare(a.ID, b.ID)) })
	for i := range candidates[:len(candidates)-limit+1] {
		delete(state.Sessions, candidates[i].ID)
	}
}

// lastUse returns the later of the local and the stored last use.
func (s *Sessions) lastUse(session *Session) time.Time {
	if l := s.index.Load().byID[session.ID]; l != nil && l.used.Load() > session.Used.UnixNano() {
		return time.Unix(0, l.used.Load())
	}
	return session.Used
}

// Close deletes a session, if it exists, with one store call.
func (s *Sessions) Close(ctx context.Context, id SessionID) error {
	return s.change(ctx, func(state *SessionState) { delete(state.Sessions, id) })
}

// CloseAll deletes a user's sessions with one store call, including those that this replica has not seen yet.
func (s *Sessions) CloseAll(ctx context.Context, user UserName) error {
	return s.change(ctx, func(state *SessionState) {
		maps.DeleteFunc(state.Sessions, func(_ SessionID, session Session) bool { return session.User == user })
	})
}

// revoke ends the matching sessions on this replica at once, and has Run delete them for all. It does not block.
func (s *Sessions) revoke(match func(*liveSession) bool) {
	for _, l := range s.index.Load().byID {
		if !match(l) {
			continue
		}
		l.revoked.Store(true)
		select {
		case s.revoked <- struct{}{}:
		default: // a signal is already pending
		}
	}
}

func (s *Sessions) hasRevoked() bool {
	for _, l := range s.index.Load().byID {
		if l.revoked.Load() {
			return true
		}
	}
	return false
}

// List returns the open sessions, sorted by ID.
func (s *Sessions) List() []Session {
	index, now := s.index.Load(), s.Now()
	open := make([]Session, 0, len(index.byID))
	for _, l := range index.byID {
		if l.isOpen(now, index.timeout) && s.isActive(l.User) {
			open = append(open, l.Session)
		}
	}
	slices.SortFunc(open, func(a, b Session) int { return cmp.Compare(a.ID, b.ID) })
	return open
}

// Find returns an open session.
func (s *Sessions) Find(id SessionID) (Session, bool) {
	index := s.index.Load()
	l := index.byID[id]
	if l == nil || !l.isOpen(s.Now(), index.timeout) || !s.isActive(l.User) {
		return Session{}, false
	}
	return l.Session, true
}

// findByToken returns an open session, or nil. For an unknown token it may block for Lag and a read of the store.
func (s *Sessions) findByToken(ctx context.Context, token TokenHash) (l *liveSession, err error) {
	index := s.index.Load()
	if l = index.byToken[token]; l == nil && s.Lag > 0 {
		l, err = s.waiter.await(ctx, s, token)
	}
	if l == nil || !l.isOpen(s.Now(), index.timeout) {
		return nil, err
	}
	return l, nil
}

func (s *Sessions) change(ctx context.Context, edit func(*SessionState)) error {
	if err := s.Store.Change(ctx, edit); err != nil {
		return fmt.Errorf("failed to update sessions: %w", err)
	}
	return nil
}

// Run stores last-use times and deletes expired and revoked sessions until ctx is done.
func (s *Sessions) Run(ctx context.Context) {
	index := s.index.Load()
	timer := time.NewTimer(index.timeout / writesPerTimeout)
	defer timer.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-index.replaced:
			current := s.index.Load()
			if current.timeout != index.timeout {
				timer.Reset(current.timeout / writesPerTimeout)
			}
			index = current
		case <-s.revoked:
			timer.Reset(0)
		case <-timer.C:
			timer.Reset(index.timeout / writesPerTimeout)
			if err := s.flush(ctx); err != nil && ctx.Err() == nil {
				s.OnError(err)
			}
			if s.hasRevoked() {
				timer.Reset(revocationRetry)
			}
		}
	}
}

func (s *Sessions) flush(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, flushTimeout)
	defer cancel()
	index, now := s.index.Load(), s.Now()
	used, removable := map[SessionID]time.Time{}, false
	for id, l := range index.byID {
		session := l.Session
		session.Used = time.Unix(0, l.used.Load()).Truncate(time.Second)
		if s.isRemovable(&session, now) {
			removable = true
		} else if session.Used.UnixNano() > l.stored.Load() {
			used[id] = session.Used
		}
	}
	if len(used) == 0 && !removable {
		return nil
	}
	return s.change(ctx, func(state *SessionState) {
		for id, session := range state.Sessions {
			if at := used[id]; at.After(session.Used) {
				session.Used = at
				state.Sessions[id] = session
			}
			if s.isRemovable(&session, now) {
				delete(state.Sessions, id)
			}
		}
	})
}

// isRemovable allows a grace period: another replica may have an unwritten use, or an account not yet seen here.
func (s *Sessions) isRemovable(session *Session, now time.Time) bool {
	if l := s.index.Load().byID[session.ID]; l != nil && l.revoked.Load() {
		return true
	}
	timeout := s.Timeout()
	return now.Sub(session.Used) > timeout+timeout/writesPerTimeout || now.Sub(session.Created) > orphanAge && !s.isActive(session.User)
}
