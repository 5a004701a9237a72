package auth

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
)

// machineProof records which VMs a verified user name and password give access to. Only used is mutable.
type machineProof struct {
	user    *machineUser
	matched []Password
	// unsearched means that some of the user's passwords have not been compared yet.
	unsearched bool
	// tried lists VMs that did not match, when there are too many hashes to compare all.
	tried     []string
	principal Principal
	fresh     []Freshness
	used      atomic.Int64 // unix nanoseconds
}

// machineUserSeparator keeps per-VM users apart from accounts. "admin@cp1.node-0" is the user admin of that VM and of
// others with the same password; see [Owner].
const machineUserSeparator = "@"

// machineUserName returns a per-VM user's login name, or false for an account.
func machineUserName(caller UserName) (UserName, bool) {
	name, _, ok := strings.Cut(string(caller), machineUserSeparator)
	return UserName(name), ok
}

// newMachineProof returns nil if the passwords belong to no VM.
func newMachineProof(user *machineUser, matched []Password) *machineProof {
	p := &machineProof{user: user}
	var machines []MachineRef
	for _, password := range matched {
		creds := user.byPassword[password]
		if len(creds) == 0 || slices.Contains(p.matched, password) {
			continue
		}
		p.matched = append(p.matched, password)
		for _, c := range creds {
			machines = append(machines, c.Machine)
			if c.Fresh != nil && !slices.Contains(p.fresh, c.Fresh) {
				p.fresh = append(p.fresh, c.Fresh)
			}
		}
	}
	if machines == nil {
		return nil
	}
	grants := NewMachineGrants(machines...)
	p.principal = Principal{User: user.name + machineUserSeparator + UserName(grants.Machines()[0].ID()), Role: Operator, Grants: grants}
	return p
}

func (p *machineProof) covers(machine string) bool {
	return slices.ContainsFunc(p.user.passwordsFor(machine), func(password Password) bool { return slices.Contains(p.matched, password) })
}

// remaining returns what is left to compare for a request that targets machine, which may be "".
func (p *machineProof) remaining(machine string) scope {
	all := p.user.hasFewHashes() && !p.unsearched
	return scope{
		target: machine != "" && !all && !p.covers(machine) && !slices.Contains(p.tried, machine),
		all:    p.unsearched,
	}
}

// maxTried bounds the memory per credential.
const maxTried = 64

// withMatches returns a copy extended by a comparison's result.
func (p *machineProof) withMatches(more []Password, machine string, s scope) *machineProof {
	next := newMachineProof(p.user, append(slices.Clone(p.matched), more...))
	next.unsearched = p.unsearched && !s.all
	if s.target && !next.covers(machine) && len(p.tried) < maxTried {
		next.tried = append(slices.Clone(p.tried), machine)
	}
	return next
}

// rebase returns the proof for the user's changed credentials, or nil if it no longer holds.
func (p *machineProof) rebase(user *machineUser, password []byte) *machineProof {
	if user == nil {
		return nil
	}
	next := newMachineProof(user, slices.Concat(p.matched, user.byDigest(password)))
	if next == nil {
		return nil
	}
	compared := func(h Password) bool {
		return slices.Contains(next.matched, h) || p.user.hasFewHashes() && !p.unsearched && slices.Contains(p.user.hashed, h)
	}
	next.unsearched = user.hasFewHashes() && slices.ContainsFunc(user.hashed, func(h Password) bool { return !compared(h) })
	return next
}

// renew rereads stale credentials and reports whether there were any.
func (p *machineProof) renew(ctx context.Context) (bool, error) {
	var stale []Freshness
	for _, f := range p.fresh {
		if !f.Use() {
			stale = append(stale, f)
		}
	}
	if stale == nil {
		return false, nil
	}
	var wg sync.WaitGroup
	for _, f := range stale {
		wg.Go(func() { _ = f.Renew(ctx) }) // ctx is checked below
	}
	wg.Wait()
	if err := ctx.Err(); err != nil {
		return true, fmt.Errorf("failed to refresh VM credentials: %w", err)
	}
	return true, nil
}

// proofCache is the per-VM counterpart of verifiedCache.
type proofCache struct {
	entries *lru.Cache[digest, *machineProof]
	ttl     time.Duration
}

func newProofCache(size int, ttl time.Duration) *proofCache {
	entries, err := lru.New[digest, *machineProof](size)
	if err != nil {
		panic("auth: the size of the credential cache must be positive")
	}
	return &proofCache{entries, ttl}
}

// find returns the cached proof, rebased on d, or nil. key is the digest of header.
func (c *proofCache) find(d *machineDirectory, key digest, header string, now time.Time) *machineProof {
	p, ok := c.entries.Get(key)
	if !ok {
		return nil
	}
	if user := d.users[p.user.name]; user != p.user {
		_, password, _ := parseBasic(header)
		lastUsed := p.used.Load()
		if p = p.rebase(user, password); p != nil {
			p.used.Store(lastUsed)
			c.entries.Add(key, p)
		}
	}
	if p == nil || now.UnixNano()-p.used.Load() > int64(c.ttl) {
		c.entries.Remove(key)
		return nil
	}
	p.used.Store(now.UnixNano())
	return p
}

func (c *proofCache) add(key digest, p *machineProof, now time.Time) {
	p.used.Store(now.UnixNano())
	c.entries.Add(key, p)
}
