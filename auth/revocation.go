package auth

import "slices"

// A session stops working as soon as its password does. This file ends it for good, so that it does not come back with
// the password.

// revokes reports whether replacing d by next must revoke the user's sessions.
//
// A created account's new hash or epoch needs no revocation, because the old one never returns. It must not cause one
// either: another replica may already have opened a session with the new one.
func (d *Directory) revokes(next *Directory, user UserName) bool {
	before, existed := d.accounts[user]
	after, exists := next.accounts[user]
	switch {
	case !existed || !before.isEnabled():
		return false
	case !exists:
		return true
	case before.sessionPassword() == after.sessionPassword():
		return !after.isEnabled()
	default:
		return before.Configured || after.Configured
	}
}

// revokes reports whether a per-VM user's session has lost all its passwords. Only a replica that has seen the token
// knows which those are.
func (d *machineDirectory) revokes(l *liveSession) bool {
	proof := l.lastProof.Load()
	if proof == nil {
		return false
	}
	user := d.users[proof.user.name]
	return user == nil || !slices.ContainsFunc(proof.matched, func(p Password) bool { return user.byPassword[p] != nil })
}

// revokeIfStale handles a change between the verification v and the creation of its session, which the change missed.
func (a *Authenticator) revokeIfStale(id SessionID, v *loginResult) {
	l := a.sessions.index.Load().byID[id]
	if l == nil {
		return
	}
	l.lastProof.Store(v.proof)
	if now := a.snapshot(); v.snapshot.accounts.revokes(now.accounts, l.User) || now.machines.revokes(l) {
		a.sessions.revoke(func(other *liveSession) bool { return other == l })
	}
}

// sessionPassword returns what the account's sessions are bound to.
func (a *Account) sessionPassword() Password {
	password := a.Password
	password.epoch = a.SessionEpoch
	return password
}
