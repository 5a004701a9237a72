package auth

import (
	"context"
	"crypto/sha256"
	"sync"
)

// connectionLogin is the credential that a connection has proved. Such a connection outlasts the lockout of its address, which
// others may share. A nil one has proved nothing.
type connectionLogin struct {
	mu     sync.Mutex
	proved [sha256.Size]byte // zero for none
	failed bool
}

type connectionLoginKey struct{}

// WithConnectionLogin returns the context of a new connection.
func WithConnectionLogin(ctx context.Context) context.Context {
	return context.WithValue(ctx, connectionLoginKey{}, &connectionLogin{})
}

// connectionLoginOf returns the state of a request's connection, or nil if the server does not use [WithConnectionLogin].
func connectionLoginOf(ctx context.Context) *connectionLogin {
	login, _ := ctx.Value(connectionLoginKey{}).(*connectionLogin)
	return login
}

// Present reports whether the connection has proved the credential with this digest. Any other credential makes it
// forget, because a proxy may send the guesses of a stranger over the same connection.
func (l *connectionLogin) Present(digest [sha256.Size]byte) bool {
	if l == nil {
		return false
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.proved != digest {
		clear(l.proved[:])
		return false
	}
	return !l.failed
}

// Record notes the outcome for a credential that was not yet proved. After one failure the connection proves nothing
// again, so it gives a stranger at most one uncounted guess.
func (l *connectionLogin) Record(digest [sha256.Size]byte, accepted bool) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.proved = digest
	l.failed = l.failed || !accepted
}
