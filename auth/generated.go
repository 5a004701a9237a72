package auth

import (
	"crypto/sha256"
	"crypto/subtle"
	"slices"
)

// verifyGenerated accepts a right generated password, without the lockout and its queue. Nobody can guess one, so wrong
// logins need not lock it out or delay it. A failure says nothing about any password that a person has chosen.
func (a *Authenticator) verifyGenerated(c *credentials) (loginResult, bool) {
	v, sum := loginResult{snapshot: a.snapshot()}, sha256.Sum256(c.password)
	if account := v.snapshot.accounts.accounts[c.name]; account.isEnabled() && account.Password.isGeneratedWith(sum) {
		a.verified.add(c.key, account, a.now())
		v.account = account
		return v, true
	}
	user := v.snapshot.machines.users[c.name]
	if user == nil || user.generated[sum] == nil {
		return loginResult{}, false
	}
	if v.proof = a.proofs.find(v.snapshot.machines, c.key, c.header, a.now()); v.proof == nil {
		v.proof = newMachineProof(user, user.byDigest(c.password))
		v.proof.unsearched = len(user.hashed) > 0
		a.proofs.add(c.key, v.proof, a.now())
	}
	// The target may have a copy of the password that is stored only as a bcrypt hash.
	needsBcrypt := !v.proof.covers(c.machine) && slices.ContainsFunc(user.passwordsFor(c.machine), user.needsBcrypt)
	return v, !needsBcrypt
}

func (p Password) isGeneratedWith(sum [sha256.Size]byte) bool {
	return p.generated && subtle.ConstantTimeCompare(p.digest[:], sum[:]) == 1
}

// GeneratedDigest returns the SHA-256 of a generated password, which may be stored beside [Password.Hash]. It returns nil
// for any other password, which so fast a hash would expose to guessing.
func (p Password) GeneratedDigest() []byte {
	if !p.generated {
		return nil
	}
	return p.digest[:]
}

// WithGeneratedDigest restores what [Password.GeneratedDigest] returned, so that no lockout applies to the password. It
// ignores a value of another length than a SHA-256.
func (p Password) WithGeneratedDigest(sum []byte) Password {
	if len(sum) == sha256.Size {
		p.digest, p.generated = [sha256.Size]byte(sum), true
	}
	return p
}
