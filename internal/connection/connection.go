// Package connection remembers which credential a client connection has proved. Such a connection outlasts the lockout
// of its address, which others may share. It imports only the standard library.
package connection

import (
	"context"
	"crypto/sha256"
	"net"
	"sync/atomic"
)

// Login is the state of one connection. A nil Login has proved nothing.
type Login struct {
	proved atomic.Pointer[[sha256.Size]byte]
	failed atomic.Bool
}

type loginKey struct{}

// WithLogin is an http.Server's ConnContext.
func WithLogin(ctx context.Context, _ net.Conn) context.Context {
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
	if proved := l.proved.Load(); proved != nil && *proved == digest {
		return !l.failed.Load()
	}
	l.proved.Store(nil)
	return false
}

// Record notes the outcome for a credential that was not yet proved. After one failure the connection proves nothing
// again, so it gives a stranger at most one uncounted guess.
func (l *Login) Record(digest [sha256.Size]byte, accepted bool) {
	switch {
	case l == nil:
	case !accepted:
		l.failed.Store(true)
	case !l.failed.Load():
		l.proved.Store(new(digest))
	}
}
