package auth

import (
	"cmp"
	"context"
	"crypto/sha256"
	"maps"
	"slices"
	"strings"

	"golang.org/x/crypto/bcrypt"
)

// MachineCredential is a login for one VM. VMs may share a user name, with the same or different passwords.
type MachineCredential struct {
	Machine  MachineRef
	User     UserName
	Password Password
	// Fresh is nil for a credential that is watched.
	Fresh Freshness
}

// Freshness tracks the age of a credential that cannot be watched.
type Freshness interface {
	// Use records a use and reports whether the credential was read recently enough.
	Use() bool
	// Renew rereads the credential with one shared API call and returns once the result has been reported. It fails
	// only with ctx's error.
	Renew(ctx context.Context) error
}

// MachineStore supplies per-VM credentials.
type MachineStore interface {
	// OnChange calls report now and after every change. report must not modify its argument or call the store.
	OnChange(report func([]MachineCredential))
	// Suspect hints that a login to the VM failed, so its password may have been rotated. It never blocks.
	Suspect(machine string)
}

// A request that targets no VM is compared with up to maxCompared hashes, enough for one per control plane member. Each
// may cost up to MaxMachineHashCost.
const (
	maxCompared        = 5
	MaxMachineHashCost = 12
)

// machineDirectory is an immutable set of per-VM credentials. The zero value rejects everyone.
type machineDirectory struct {
	users map[UserName]*machineUser
	// cost is the highest bcrypt cost. Every comparison pays it.
	cost int
	// hashed means that some password needs bcrypt.
	hashed bool
}

// machineUser holds the credentials that share a user name.
type machineUser struct {
	name       UserName
	byPassword map[Password][]MachineCredential // sorted by VM
	hashed     []Password                       // those that need bcrypt
	generated  map[[sha256.Size]byte][]Password
	byID       map[string][]Password
	byName     map[string][]Password // by bare name; capped at two, which is already ambiguous
}

// isBareName is false for a name with a dot, because that could be the ID of another tenant's VM.
func isBareName(machine string) bool { return !strings.Contains(machine, ".") }

// passwordsFor looks a VM up by ID or bare name. A name shared by VMs with different passwords matches nothing.
func (u *machineUser) passwordsFor(machine string) []Password {
	if !isBareName(machine) {
		return u.byID[machine]
	}
	if passwords := u.byName[machine]; len(passwords) == 1 {
		return passwords
	}
	return nil
}

// newMachineDirectory skips invalid credentials. It reuses unchanged users from old, so that their cached proofs stay
// valid.
func newMachineDirectory(credentials []MachineCredential, old *machineDirectory) *machineDirectory {
	d := &machineDirectory{users: map[UserName]*machineUser{}, cost: bcrypt.MinCost}
	sorted := slices.Clone(credentials)
	slices.SortStableFunc(sorted, func(a, b MachineCredential) int {
		return cmp.Or(cmp.Compare(a.User, b.User), a.Machine.compare(b.Machine))
	})
	for i := range sorted {
		if c := &sorted[i]; ValidName(string(c.User)) && c.Password != (Password{}) && c.Password.cost <= MaxMachineHashCost {
			d.add(c)
		}
	}
	for name, user := range d.users {
		if previous := old.users[name]; previous != nil && maps.EqualFunc(previous.byPassword, user.byPassword, slices.Equal) {
			d.users[name] = previous
		}
	}
	if maps.Equal(d.users, old.users) {
		return old // avoids restarting verifications in flight
	}
	return d
}

func (d *machineDirectory) add(c *MachineCredential) {
	user := d.users[c.User]
	if user == nil {
		user = &machineUser{
			name: c.User, byPassword: map[Password][]MachineCredential{}, generated: map[[sha256.Size]byte][]Password{},
			byID: map[string][]Password{}, byName: map[string][]Password{},
		}
		d.users[c.User] = user
	}
	user.add(c)
	d.cost = max(d.cost, c.Password.effectiveCost())
	d.hashed = d.hashed || len(user.hashed) > 0
}

func (u *machineUser) add(c *MachineCredential) {
	password := c.Password
	if password.hash != "" {
		// Sessions must outlast an upgrade, in which the controller adds a digest to the hash.
		password = Password{hash: password.hash, cost: password.cost}
	}
	isNew := u.byPassword[password] == nil
	if isNew && c.Password.generated {
		u.generated[c.Password.digest] = append(u.generated[c.Password.digest], password)
	} else if isNew && password.hash != "" {
		u.hashed = append(u.hashed, password)
	}
	u.byPassword[password] = append(u.byPassword[password], *c)
	id, name := c.Machine.ID(), c.Machine.Name
	if passwords := u.byID[id]; !slices.Contains(passwords, password) {
		u.byID[id] = append(passwords, password)
	}
	if passwords := u.byName[name]; len(passwords) < 2 && !slices.Contains(passwords, password) {
		u.byName[name] = append(passwords, password)
	}
}

func (u *machineUser) needsBcrypt(p Password) bool { return slices.Contains(u.hashed, p) }

// byDigest returns the plaintext and generated passwords that the text matches. u may be nil.
func (u *machineUser) byDigest(text []byte) []Password {
	plain := digestPassword(text)
	if u == nil {
		return nil
	}
	matched := slices.Clone(u.generated[plain.digest])
	if !plain.generated && u.byPassword[plain] != nil {
		matched = append(matched, plain)
	}
	return matched
}

// scope selects the passwords to compare: the target VM's, or all with the user name.
type scope struct{ target, all bool }

// hasFewHashes reports whether comparing all hashes is affordable.
func (u *machineUser) hasFewHashes() bool { return len(u.hashed) <= maxCompared }

// candidates returns up to maxCompared+1 hashes to compare. u may be nil.
func (u *machineUser) candidates(machine string, s scope) []Password {
	var list []Password
	if u == nil {
		return list
	}
	if s.all && u.hasFewHashes() {
		list = append(list, u.hashed...)
	}
	if s.target {
		passwords := slices.DeleteFunc(slices.Clone(u.passwordsFor(machine)), func(p Password) bool { return !u.needsBcrypt(p) || slices.Contains(list, p) })
		list = append(list, passwords[:min(len(passwords), 1)]...) // a VM has one hash
	}
	return list
}

// match returns the passwords in scope that c matches. It does the same work whether or not the user and VM exist.
func (d *machineDirectory) match(c *credentials, s scope, compare compareFunc) []Password {
	var matched []Password
	user := d.users[c.name]
	candidates := user.candidates(c.machine, s)
	for _, password := range candidates {
		if password.matches(c.password, d.cost, compare) {
			matched = append(matched, password)
		}
	}
	for range d.comparisons(s) - len(candidates) {
		_ = compare(dummyHash(d.cost), c.password)
	}
	for _, password := range user.byDigest(c.password) {
		if s.all || s.target && slices.Contains(user.passwordsFor(c.machine), password) {
			matched = append(matched, password)
		}
	}
	return matched
}

// comparisons returns the fixed number of bcrypt runs for a scope. With s.all, the account check has run one.
func (d *machineDirectory) comparisons(s scope) int {
	switch {
	case !s.all:
		return 1
	case d.hashed:
		return maxCompared + 1
	default:
		return 0
	}
}
