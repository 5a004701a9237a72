package auth

import (
	"context"
	"crypto/sha256"
	"net/http"
)

// tokenLength is 32 bytes in unpadded base64url.
const tokenLength = 43

// extractToken returns the session token. An empty or repeated header counts as an invalid token.
func extractToken(h http.Header) (string, bool) {
	values, ok := h["X-Auth-Token"]
	if len(values) != 1 {
		return "", ok
	}
	return values[0], true
}

// verifyToken returns the session's principal with the account's current role and grants.
func (a *Authenticator) verifyToken(r *http.Request, token string) (Principal, error) {
	if len(token) != tokenLength {
		return Principal{}, ErrUnauthenticated
	}
	var text [tokenLength]byte
	copy(text[:], token)
	l, err := a.sessions.findByToken(r.Context(), sha256.Sum256(text[:]))
	if err != nil {
		return Principal{}, err
	}
	if l == nil {
		return Principal{}, ErrUnauthenticated
	}
	if name, ok := machineUserName(l.User); ok {
		return a.verifyMachineToken(r.Context(), l, name, token)
	}
	account, known := a.directory.Load().accounts[l.User]
	password := account.sessionPassword()
	if !known || !account.isEnabled() || !l.isVerified(&password) && !l.verify(token, password) {
		return Principal{}, ErrUnauthenticated
	}
	l.used.Store(a.now().UnixNano())
	principal := account.principal()
	principal.Session = l.ID
	return principal, nil
}

// verifyMachineToken grants a per-VM user's session the VMs on which its passwords are still valid.
func (a *Authenticator) verifyMachineToken(ctx context.Context, l *liveSession, name UserName, token string) (Principal, error) {
	for range maxRenewals {
		proof := l.machineProof(token, a.machines.Load().users[name])
		if proof == nil {
			return Principal{}, ErrUnauthenticated
		}
		renewed, err := proof.renew(ctx)
		if err != nil {
			return Principal{}, err
		}
		if renewed {
			continue
		}
		l.used.Store(a.now().UnixNano())
		principal := proof.principal
		principal.User, principal.Session = l.User, l.ID
		return principal, nil
	}
	return Principal{}, ErrBusy
}

// Opened is the result of a login.
type Opened struct {
	Session Session
	// Token must go only to the client.
	Token string
	// Who is the user that logged in.
	Who Principal
}

// LogIn verifies credentials like Basic authentication, with the same errors, and creates a session.
func (a *Authenticator) LogIn(r *http.Request, name, password string) (Opened, error) {
	header := basicHeader(name, password)
	if len(header) > maxBasicHeader {
		return Opened{}, &LoginError{User: UserName(name)}
	}
	v, err := a.verify(r, header)
	if err != nil {
		return Opened{}, err
	}
	return a.openSession(r.Context(), &v, clientAddr(r).String())
}

func (a *Authenticator) openSession(ctx context.Context, v *loginResult, from string) (Opened, error) {
	principal := v.principal()
	passwords := []Password{v.account.sessionPassword()}
	if v.proof != nil {
		passwords = v.proof.matched
	}
	token, session, err := a.sessions.Open(ctx, Opener{principal.User, principal.Owner(), passwords, from})
	if err != nil {
		return Opened{}, err
	}
	a.revokeIfStale(session.ID, v)
	principal.Session = session.ID
	return Opened{Session: session, Token: token, Who: principal}, nil
}
