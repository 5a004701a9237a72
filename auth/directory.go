package auth

import (
	"errors"
	"fmt"

	"golang.org/x/crypto/bcrypt"
)

// Account is a user with a password, role and grants.
type Account struct {
	Name     UserName
	Password Password
	Role     Role
	Grants   Grants
	// Disabled accounts cannot be used.
	Disabled bool
	// MustChangePassword blocks every other operation.
	MustChangePassword bool
	// Configured accounts come from the configuration and can only be changed there.
	Configured bool
	// SessionEpoch grows when the account is disabled. Sessions of an earlier epoch are invalid, including any that a
	// lagging replica has opened since.
	SessionEpoch uint32
}

func (a *Account) isEnabled() bool { return !a.Disabled }

// Directory is an immutable set of accounts. The zero value rejects everyone.
type Directory struct {
	accounts map[UserName]Account
	// cost is the highest bcrypt cost of any account. Every verification pays it.
	cost int
}

// NewDirectory validates the accounts and reports all missing names and passwords, unknown roles and duplicates.
func NewDirectory(accounts ...Account) (*Directory, error) {
	d := &Directory{accounts: make(map[UserName]Account, len(accounts)), cost: bcrypt.MinCost}
	var errs []error
	for _, account := range accounts {
		if err := account.validate(); err != nil {
			errs = append(errs, err)
		}
		if _, duplicate := d.accounts[account.Name]; duplicate {
			errs = append(errs, fmt.Errorf("account %q: duplicate name", account.Name))
		}
		d.accounts[account.Name] = account
		d.cost = max(d.cost, account.Password.effectiveCost())
	}
	if err := errors.Join(errs...); err != nil {
		return nil, err
	}
	return d, nil
}

func (a *Account) validate() error {
	switch {
	case a.Name == "":
		return errors.New("an account has no name")
	case a.Password == Password{}:
		return fmt.Errorf("account %q: no password", a.Name)
	case !a.Role.Valid():
		return fmt.Errorf("account %q: unknown role %q", a.Name, a.Role)
	}
	return nil
}

// effectiveCost returns the bcrypt cost. Plaintext gets the default, so it is no cheaper to guess than a hash.
func (p Password) effectiveCost() int {
	if p.hash == "" {
		return bcrypt.DefaultCost
	}
	return p.cost
}

// Find returns the named account.
func (d *Directory) Find(name UserName) (Account, bool) {
	account, ok := d.accounts[name]
	return account, ok
}

// login returns the matching account. It does the same work, at least minCost, even for an unknown name.
func (d *Directory) login(c *credentials, minCost int, compare compareFunc) (Account, bool) {
	account := d.accounts[c.name]
	ok := account.Password.matches(c.password, max(d.cost, minCost), compare)
	return account, ok && account.isEnabled()
}

func (a *Account) principal() Principal {
	return Principal{User: a.Name, Role: a.Role, Grants: a.Grants, MustChangePassword: a.MustChangePassword}
}
