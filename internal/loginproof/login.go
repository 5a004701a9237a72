// Package loginproof remembers the credential that a client connection has proved. It imports only the standard library.
package loginproof

import (
	"context"
	"crypto/sha256"
	"sync"
)

// Login is the credential that a connection has proved. Such a connection outlasts the lockout of its address, which
// others may share. A nil Login has proved nothing.
type Login struct {
	mu     sync.Mutex
	proved [sha256.Size]byte // zero for none
	failed bool
}

type loginKey struct{}

// WithLogin returns the context of a new connection.
func WithLogin(ctx context.Context) context.Context {
	return context.WithValue(ctx, loginKey{}, &Login{})
}

// LoginOf returns the state of a request's connection, or nil if the server does not use [WithLogin].
func LoginOf(ctx context.Context) *Login {
	login, _ := ctx.Value(loginKey{}).(*Login)
	return login
}

// Present reports whether the connection has proved the credential with this digest. Any other credential makes it
// forget, because a proxy may send the guesses of a stranger over the same connection.
func (l *Login) Present(digest [sha256.Size]byte) bool {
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
func (l *Login) Record(digest [sha256.Size]byte, accepted bool) {
	if l == nil {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.proved = digest
	l.failed = l.failed || !accepted
}
