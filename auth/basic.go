package auth

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"net/netip"
	"strings"

	"golang.org/x/crypto/bcrypt"
)

// maxBasicHeader fits the longest name and password in base64.
const maxBasicHeader = 2048

const basicPrefix = "Basic "

// extractBasic returns the HTTP Basic header (RFC 7617).
func extractBasic(h http.Header) (string, bool) {
	return extractAuthorization(h, basicPrefix, maxBasicHeader)
}

// extractAuthorization returns the Authorization header if it has the prefix. Duplicate headers are ambiguous and count
// as none.
func extractAuthorization(h http.Header, prefix string, maxLen int) (string, bool) {
	values := h["Authorization"]
	if len(values) != 1 || len(values[0]) > maxLen || len(values[0]) < len(prefix) {
		return "", false
	}
	return values[0], strings.EqualFold(values[0][:len(prefix)], prefix)
}

// parseBasic decodes a Basic header. The password may contain colons.
func parseBasic(header string) (UserName, []byte, bool) {
	_, encoded, _ := strings.Cut(header, " ")
	decoded, err := base64.StdEncoding.DecodeString(strings.Trim(encoded, " "))
	if err != nil {
		return "", nil, false
	}
	name, password, ok := strings.Cut(string(decoded), ":")
	return UserName(name), []byte(password), ok && name != ""
}

// snapshot holds the credentials that are valid at one moment.
type snapshot struct {
	accounts *Directory
	machines *machineDirectory
}

func (a *Authenticator) snapshot() snapshot { return snapshot{a.directory.Load(), a.machines.Load()} }

// loginResult is the outcome of one verification, shared by the requests that waited for it.
type loginResult struct {
	account Account
	// proof is set for a per-VM credential, and nil for an account.
	proof *machineProof
	// err is why the credential was rejected.
	err error
	// The result is valid for this snapshot only.
	snapshot snapshot
}

func (v *loginResult) principal() Principal {
	if v.proof != nil {
		return v.proof.principal
	}
	return v.account.principal()
}

func (a *Authenticator) verifyBasic(r *http.Request, header string) (Principal, error) {
	v, err := a.verify(r, header)
	if err != nil {
		return Principal{}, err
	}
	return v.principal(), nil
}

// maxRenewals limits how often one request rereads a credential that keeps changing.
const maxRenewals = 3

// verify checks a Basic header, and repeats the check after refreshing stale per-VM credentials.
func (a *Authenticator) verify(r *http.Request, header string) (loginResult, error) {
	key, machine := a.digester.sum(header), a.targetID(r)
	for range maxRenewals {
		v, err := a.verifyCached(r, key, header, machine)
		if err != nil || v.proof == nil {
			return v, err
		}
		if renewed, err := v.proof.renew(r.Context()); err != nil || !renewed {
			return v, err
		}
	}
	return loginResult{}, ErrBusy
}

func (a *Authenticator) verifyCached(r *http.Request, key digest, header, machine string) (loginResult, error) {
	v := loginResult{snapshot: a.snapshot()}
	if account, ok := a.verified.find(v.snapshot.accounts, key, a.now()); ok {
		v.account = account
		return v, nil
	}
	if v.proof = a.proofs.find(v.snapshot.machines, key, header, a.now()); v.proof != nil && v.proof.remaining(machine) == (scope{}) {
		return v, nil
	}
	name, password, ok := parseBasic(header)
	if !ok {
		return loginResult{}, ErrUnauthenticated
	}
	return a.verifyShared(r.Context(), key, &credentials{name, password, header, machine, clientAddr(r)})
}

// verifyShared runs one verification for concurrent requests with the same credential, client address and target VM.
// Each address keeps its own place in the queue.
func (a *Authenticator) verifyShared(ctx context.Context, key digest, c *credentials) (loginResult, error) {
	for {
		shared := a.flights.DoChan(string(key[:])+c.from.String()+c.machine, func() (any, error) { return a.login(ctx, key, c) })
		select {
		case <-ctx.Done():
			return loginResult{}, fmt.Errorf("failed to verify credentials: %w", ctx.Err())
		case result := <-shared:
			v, _ := result.Val.(loginResult)
			switch {
			case errors.Is(result.Err, context.Canceled), errors.Is(result.Err, context.DeadlineExceeded):
				// The request doing the work was canceled; retry.
			case result.Err != nil:
				return loginResult{}, fmt.Errorf("failed to verify credentials: %w", result.Err)
			case v.snapshot != a.snapshot():
				// The accounts changed meanwhile; retry.
			default:
				return v, v.err
			}
		}
	}
}

type credentials struct {
	name     UserName
	password []byte
	header   string
	machine  string // the request's target VM, if any
	from     netip.Addr
}

// attemptKey returns the lockout key for one VM or, with "", for the user name. Impossibly long names are truncated.
func (c *credentials) attemptKey(machine string) attemptKey {
	const maxLen, maxMachineLen = 64, 320
	return attemptKey{c.name[:min(len(c.name), maxLen)], machine[:min(len(machine), maxMachineLen)], c.from}
}

// login queues and verifies. Only valid credentials are cached, so wrong ones can neither fill the cache nor become
// cheaper. The error is ErrBusy or ctx's.
func (a *Authenticator) login(ctx context.Context, key digest, c *credentials) (loginResult, error) {
	if v, _, done := a.precheck(key, c); done {
		return v, nil
	}
	if err := a.queue.acquire(ctx, c.from); err != nil {
		return loginResult{}, err
	}
	defer a.queue.release()
	// The credential may have been cached or locked out during the wait.
	v, todo, done := a.precheck(key, c)
	switch {
	case done:
	case v.proof == nil && todo.all && a.verifyAccount(&v, key, c):
	default:
		a.verifyMachineUser(&v, key, c, todo)
	}
	return v, nil
}

// precheck returns the result if the caches or a lockout decide it, and otherwise what is left to compare. A lockout
// does not reveal whether the account or VM exists.
func (a *Authenticator) precheck(key digest, c *credentials) (v loginResult, todo scope, done bool) {
	now := a.now()
	v.snapshot = a.snapshot()
	if account, ok := a.verified.find(v.snapshot.accounts, key, now); ok {
		v.account = account
		return v, todo, true
	}
	todo = scope{target: c.machine != "" && len(v.snapshot.machines.users) > 0, all: true}
	if v.proof = a.proofs.find(v.snapshot.machines, key, c.header, now); v.proof != nil {
		todo = v.proof.remaining(c.machine)
	}
	todo.all = todo.all && !a.lockout.isLocked(c.attemptKey(""), v.snapshot.accounts.accounts[c.name].Password, now)
	todo.target = todo.target && !a.lockout.isLockedAt(c, now)
	if todo == (scope{}) && v.proof == nil {
		v.err = &LoginError{User: c.name, Locked: true}
	}
	return v, todo, todo == scope{}
}

func (a *Authenticator) verifyAccount(v *loginResult, key digest, c *credentials) bool {
	account, ok := v.snapshot.accounts.login(c, max(v.snapshot.machines.cost, bcrypt.MinCost), a.compare)
	if !ok {
		return false
	}
	a.lockout.reset(c.attemptKey(""))
	a.verified.add(key, account, a.now())
	v.account = account
	return true
}

func (a *Authenticator) verifyMachineUser(v *loginResult, key digest, c *credentials, todo scope) {
	matched := v.snapshot.machines.match(c, todo, a.compare)
	proof := v.proof
	if proof == nil && matched != nil {
		proof = newMachineProof(v.snapshot.machines.users[c.name], matched)
		proof.unsearched = true
	}
	if proof != nil {
		v.proof = proof.withMatches(matched, c.machine, todo)
	} else {
		v.err = &LoginError{User: c.name}
	}
	a.recordAttempt(v, c, todo)
	if v.proof != nil {
		a.proofs.add(key, v.proof, a.now())
	}
}

// recordAttempt updates the lockout. Success on one VM does not reset the user name's failures on another.
func (a *Authenticator) recordAttempt(v *loginResult, c *credentials, todo scope) {
	if todo.all && v.proof == nil {
		a.lockout.recordFailure(c.attemptKey(""), v.snapshot.accounts.accounts[c.name].Password, a.now())
	}
	if !todo.target {
		return
	}
	if v.proof != nil && v.proof.covers(c.machine) {
		a.lockout.reset(c.attemptKey(c.machine))
		return
	}
	a.lockout.recordFailureAt(c, a.now())
	a.store.Suspect(c.machine)
}
