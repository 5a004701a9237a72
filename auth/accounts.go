package auth

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"sync"
	"unicode/utf8"
)

// Errors returned by [Accounts].
var (
	ErrAccountExists = errors.New("account already exists")
	ErrNoAccount     = errors.New("account not found")
	// ErrConfigured rejects a change to an account defined in the configuration.
	ErrConfigured = errors.New("account is defined in the configuration")
	// ErrNoAccountStore means that client-created accounts cannot be stored.
	ErrNoAccountStore = errors.New("no account store available")
	// ErrSamePassword rejects a new password that equals the old one.
	ErrSamePassword = errors.New("password is unchanged")
)

// Limits on client-set passwords: the minimum in characters, the maximum (bcrypt's) in bytes.
const (
	MinPasswordLength = 8
	MaxPasswordLength = 72
)

// AccountStore persists client-created accounts.
type AccountStore interface {
	Refresher
	// Change applies edit and returns once the result has been reported. It makes one API call, and calls edit again
	// after a conflict. An error from edit is wrapped and aborts the change.
	Change(ctx context.Context, edit func(map[UserName]Account) error) error
	// OnChange calls report now and after every change. report must not modify its argument or call the store.
	OnChange(report func(map[UserName]Account))
}

// Accounts merges configured and client-created accounts for an [Authenticator].
type Accounts struct {
	authenticator *Authenticator
	store         AccountStore
	onError       func(error)

	mu         sync.Mutex
	configured []Account
	created    map[UserName]Account
}

// NewAccounts manages the authenticator's accounts. With a nil store, clients cannot create any. onError is called for
// each invalid stored account.
func NewAccounts(authenticator *Authenticator, store AccountStore, onError func(error)) *Accounts {
	a := &Accounts{authenticator: authenticator, store: store, onError: onError}
	if store != nil {
		store.OnChange(a.setCreated)
	}
	return a
}

// Configure replaces the configured accounts. It changes nothing if one is invalid.
func (a *Accounts) Configure(accounts []Account) error {
	configured := slices.Clone(accounts)
	for i := range configured {
		configured[i].Configured = true
	}
	if _, err := NewDirectory(configured...); err != nil {
		return err
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.configured = configured
	a.publish()
	return nil
}

func (a *Accounts) setCreated(created map[UserName]Account) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.created = created
	a.publish()
}

// publish updates the authenticator. A configured account shadows a created one of the same name.
func (a *Accounts) publish() {
	all := slices.Clone(a.configured)
	for _, name := range slices.Sorted(maps.Keys(a.created)) {
		account := a.created[name]
		switch err := account.validate(); {
		case err != nil:
			a.onError(err)
		case !slices.ContainsFunc(a.configured, func(c Account) bool { return c.Name == name }):
			all = append(all, account)
		}
	}
	directory, err := NewDirectory(all...)
	if err != nil {
		panic(err) // every account has been validated
	}
	a.authenticator.SetDirectory(directory)
}

// Refresh implements [Refresher].
func (a *Accounts) Refresh(ctx context.Context) error {
	if a.store == nil {
		return nil
	}
	return a.store.Refresh(ctx)
}

// List returns all accounts, sorted by name.
func (a *Accounts) List() []Account {
	list := slices.Collect(maps.Values(a.authenticator.directory.Load().accounts))
	slices.SortFunc(list, func(x, y Account) int { return cmp.Compare(x.Name, y.Name) })
	return list
}

// Find returns the named account.
func (a *Accounts) Find(name UserName) (Account, bool) {
	return a.authenticator.directory.Load().Find(name)
}

// Principal returns the account's current principal, or false if it is missing or disabled.
func (a *Accounts) Principal(name UserName) (Principal, bool) {
	account, known := a.Find(name)
	return account.principal(), known && account.isEnabled()
}

// Create adds an account with one store call. It may return ErrAccountExists or ErrNoAccountStore.
func (a *Accounts) Create(ctx context.Context, account Account) error {
	if err := account.validate(); err != nil {
		return err
	}
	return a.change(ctx, func(created map[UserName]Account) error {
		_, known := a.Find(account.Name)
		if _, stored := created[account.Name]; stored || known {
			return ErrAccountExists
		}
		created[account.Name] = account
		return nil
	})
}

// Change edits a created account with one store call. It may return ErrNoAccount, ErrConfigured or ErrNoAccountStore.
func (a *Accounts) Change(ctx context.Context, name UserName, edit func(*Account)) error {
	return a.change(ctx, func(created map[UserName]Account) error {
		account, err := a.findEditable(created, name)
		if err != nil {
			return err
		}
		wasEnabled := account.isEnabled()
		edit(&account)
		if wasEnabled && !account.isEnabled() {
			account.SessionEpoch++
		}
		created[name] = account
		return account.validate()
	})
}

// Remove deletes a created account. It returns the same errors as Change.
func (a *Accounts) Remove(ctx context.Context, name UserName) error {
	return a.change(ctx, func(created map[UserName]Account) error {
		if _, err := a.findEditable(created, name); err != nil {
			return err
		}
		delete(created, name)
		return nil
	})
}

func (a *Accounts) findEditable(created map[UserName]Account, name UserName) (Account, error) {
	if known, ok := a.Find(name); ok && known.Configured {
		return Account{}, ErrConfigured
	}
	account, ok := created[name]
	if !ok {
		return Account{}, ErrNoAccount
	}
	return account, nil
}

func (a *Accounts) change(ctx context.Context, edit func(map[UserName]Account) error) error {
	if a.store == nil {
		return ErrNoAccountStore
	}
	if err := a.store.Change(ctx, edit); err != nil {
		return fmt.Errorf("failed to update accounts: %w", err)
	}
	return nil
}

// Account names appear in URIs and Secret keys.
var namePattern = regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9_.-]{0,62}$`)

// ValidName reports whether a created account may have the name.
func ValidName(name string) bool { return namePattern.MatchString(name) }

// ValidLength reports whether a client may set the password.
func ValidLength(password string) bool {
	return utf8.RuneCountInString(password) >= MinPasswordLength && len(password) <= MaxPasswordLength
}

// CheckLogin applies [ValidName] and [ValidLength]. The error completes a sentence about where the login is stored.
func CheckLogin(name, password string) error {
	if !ValidName(name) {
		return errors.New("needs a username of up to 63 letters, digits, _, - and dots, without a line break")
	}
	if !ValidLength(password) {
		return fmt.Errorf("needs a password of %d to %d characters", MinPasswordLength, MaxPasswordLength)
	}
	return nil
}

// NewPassword hashes a client-set password, queued like a login. It returns the errors of [Authenticator.Authenticate]
// and bcrypt, or ErrSamePassword if text matches previous. That comparison counts as a guess at the account's password,
// and an address that is locked out skips it.
func (a *Accounts) NewPassword(r *http.Request, text string, previous Password) (Password, error) {
	if err := a.checkDiffers(r, text, previous); err != nil {
		return Password{}, err
	}
	if err := a.authenticator.queue.acquire(r.Context(), clientAddr(r)); err != nil {
		return Password{}, fmt.Errorf("failed to hash password: %w", err)
	}
	defer a.authenticator.queue.release()
	hash, err := HashPassword(text)
	if err != nil {
		return Password{}, err
	}
	// A generated password has a bcrypt hash too, because session proofs derive from it.
	password, err := HashedPassword(hash)
	return password.WithGeneratedDigest(digestPassword([]byte(text)).GeneratedDigest()), err
}

// checkDiffers returns ErrSamePassword if text logs in to the account that has the password previous.
func (a *Accounts) checkDiffers(r *http.Request, text string, previous Password) error {
	accounts := a.List()
	i := slices.IndexFunc(accounts, func(account Account) bool { return account.Password == previous })
	if i < 0 || previous.hash == "" {
		return nil
	}
	name := accounts[i].Name
	header := basicHeader(string(name), text)
	v, err := a.authenticator.verifyFresh(r.Context(), &credentials{key: a.authenticator.digester.sum(header), header: header, from: clientAddr(r)})
	switch {
	case errors.Is(err, ErrUnauthenticated):
		return nil
	case err == nil && v.account.Name == name:
		return ErrSamePassword
	default:
		return err
	}
}

// Locked reports whether any client address is locked out of the account.
func (a *Accounts) Locked(account *Account) bool {
	return !account.Password.generated && a.authenticator.lockout.hasLocked(account.Name, a.authenticator.now())
}

// Unlock clears the account's lockouts.
func (a *Accounts) Unlock(name UserName) { a.authenticator.lockout.clear(name) }
