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

func basicHeader(name, password string) string {
	return basicPrefix + base64.StdEncoding.EncodeToString([]byte(name+":"+password))
}

// parseBasic decodes a Basic header. The password may contain colons. Unlike [http.Request.BasicAuth], it accepts several
// spaces after the scheme, which RFC 9110, section 11.4, allows.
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

func (v *loginResult) isAccepted() bool { return v.proof != nil || v.account.Name != "" }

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

// verify checks a Basic header, and notes the outcome on the request's connection.
func (a *Authenticator) verify(r *http.Request, header string) (loginResult, error) {
	c := credentials{key: a.digester.sum(header), header: header, machine: a.targetID(r), from: clientAddr(r)}
	login := connectionLoginOf(r.Context())
	c.proved = login.Present(c.key)
	v, err := a.verifyFresh(r.Context(), &c)
	if !c.proved {
		login.Record(c.key, err == nil)
	}
	return v, err
}

// verifyFresh repeats the check after refreshing stale per-VM credentials.
func (a *Authenticator) verifyFresh(ctx context.Context, c *credentials) (loginResult, error) {
	for range maxRenewals {
		v, err := a.verifyCached(ctx, c)
		if err != nil || v.proof == nil {
			return v, err
		}
		if renewed, err := v.proof.renew(ctx); err != nil || !renewed {
			return v, err
		}
	}
	return loginResult{}, ErrBusy
}

// verifyCached skips the lockout's mutex for a client that cannot be locked out.
func (a *Authenticator) verifyCached(ctx context.Context, c *credentials) (loginResult, error) {
	if c.proved || !a.lockout.table.mayHave(c.from) {
		if v, todo := a.lookUp(c, scope{target: true, all: true}); todo == (scope{}) {
			return v, nil
		}
	}
	parsed := *c // keeps c on the stack
	var ok bool
	if parsed.name, parsed.password, ok = parseBasic(c.header); !ok {
		return loginResult{}, ErrUnauthenticated
	}
	if v, ok := a.verifyGenerated(&parsed); ok {
		return v, nil
	}
	parsed.wanted = scope{target: c.machine != "" && len(a.machines.Load().users) > 0, all: true}
	return a.verifyLimited(ctx, &parsed)
}

// verifyLimited applies the lockout, which does not reveal whether the account or VM exists.
func (a *Authenticator) verifyLimited(ctx context.Context, c *credentials) (v loginResult, err error) {
	admitted, err := a.lockout.admit(ctx, c, a.now, func(allowed scope) bool {
		var todo scope
		v, todo = a.lookUp(c, allowed)
		return todo == scope{} && v.isAccepted()
	})
	switch {
	case err != nil:
		return loginResult{}, err
	case admitted.cached:
		return v, nil
	case admitted.running == nil:
		return loginResult{}, &LoginError{User: c.name, Locked: true}
	}
	defer func() { a.lockout.finish(admitted, c, err == nil || errors.Is(err, ErrUnauthenticated), a.now()) }()
	return a.verifyShared(ctx, c, admitted.allowed)
}

// verifyShared runs one verification for concurrent requests with the same credential, client address and target VM.
// Each address keeps its own place in the queue.
func (a *Authenticator) verifyShared(ctx context.Context, c *credentials, allowed scope) (loginResult, error) {
	flight := fmt.Sprintf("%x %s %v %s", c.key, c.from, allowed, c.machine)
	for {
		shared := a.flights.DoChan(flight, func() (any, error) { return a.login(ctx, c, allowed) })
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

// credentials is one login attempt.
type credentials struct {
	key     digest // of header
	header  string
	machine string // the request's target VM, if any
	from    netip.Addr
	// proved means that the request's connection has logged in with this header before, so it is no guess.
	proved bool

	// These are set only after a cache miss.
	name     UserName
	password []byte
	wanted   scope // what would be compared without a lockout
}

// login queues and verifies. Only valid credentials are cached, so wrong ones can neither fill the cache nor become
// cheaper. The error is ErrBusy or ctx's.
func (a *Authenticator) login(ctx context.Context, c *credentials, allowed scope) (loginResult, error) {
	if v, todo := a.lookUp(c, allowed); todo == (scope{}) {
		return v, nil
	}
	if err := a.queue.acquire(ctx, c.from); err != nil {
		return loginResult{}, err
	}
	defer a.queue.release()
	// The credential may have been cached during the wait.
	v, todo := a.lookUp(c, allowed)
	switch {
	case todo == scope{}:
	case v.proof == nil && todo.all && a.verifyAccount(&v, c):
	default:
		a.verifyMachineUser(&v, c, todo)
	}
	return v, nil
}

// lookUp returns what the caches know, and what is left to compare. It uses only entries that a comparison within
// allowed would confirm, because a hit tells the client as much as that.
func (a *Authenticator) lookUp(c *credentials, allowed scope) (v loginResult, todo scope) {
	v.snapshot = a.snapshot()
	now := a.now()
	if allowed.all {
		if account, ok := a.verified.find(v.snapshot.accounts, c.key, now); ok {
			v.account = account
			return v, scope{}
		}
	}
	if allowed == (scope{}) && !c.proved {
		return v, allowed
	}
	proof := a.proofs.find(v.snapshot.machines, c.key, c.header, now)
	if proof == nil || !allowed.all && !c.proved && !proof.covers(c.machine) {
		return v, allowed
	}
	v.proof = proof
	todo = proof.remaining(c.machine)
	return v, scope{target: todo.target && allowed.target, all: todo.all && allowed.all}
}

func (a *Authenticator) verifyAccount(v *loginResult, c *credentials) bool {
	account, ok := v.snapshot.accounts.login(c, max(v.snapshot.machines.cost, bcrypt.MinCost), a.compare)
	if !ok {
		return false
	}
	a.verified.add(c.key, account, a.now())
	v.account = account
	return true
}

func (a *Authenticator) verifyMachineUser(v *loginResult, c *credentials, todo scope) {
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
	a.recordFailures(v, c, todo)
	if v.proof != nil {
		a.proofs.add(c.key, v.proof, a.now())
	}
}

// recordFailures also counts a password that is right for another VM as a failure at the target.
func (a *Authenticator) recordFailures(v *loginResult, c *credentials, compared scope) {
	isRejectedAtTarget := c.machine != "" && (v.proof == nil || !v.proof.covers(c.machine))
	failed := scope{
		all:    compared.all && v.proof == nil,
		target: compared.target && isRejectedAtTarget,
	}
	a.lockout.recordFailure(c, failed, a.now())
	// There may have been nothing to compare with, if the VM's Secret is newer than the store's last read.
	if isRejectedAtTarget {
		a.store.Suspect(c.machine)
	}
}
