package auth

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

type fakeAccountStore struct {
	accounts map[UserName]Account
	report   func(map[UserName]Account)
}

func (m *fakeAccountStore) OnChange(report func(map[UserName]Account)) {
	m.report = report
	report(m.accounts)
}

func (*fakeAccountStore) Refresh(context.Context) error { return nil }

func (m *fakeAccountStore) Change(_ context.Context, edit func(map[UserName]Account) error) error {
	next := map[UserName]Account{}
	maps.Copy(next, m.accounts)
	if err := edit(next); err != nil {
		return fmt.Errorf("edit: %w", err)
	}
	m.accounts = next
	m.report(next)
	return nil
}

// withAccounts configures operator1 (pw-A) and an empty account store.
func withAccounts(t *testing.T) (*Authenticator, *Accounts, *fakeAccountStore) {
	a, _, _ := newCountingAuth(t, Options{}, &Directory{})
	store := &fakeAccountStore{}
	accounts := NewAccounts(a, store, func(err error) { t.Log(err) })
	require.NoError(t, accounts.Configure([]Account{operator(hashed(t, "pw-A", bcrypt.MinCost))}))
	return a, accounts, store
}

func newAccount(t *testing.T, name UserName) Account {
	return Account{Name: name, Password: hashed(t, "pw-new", bcrypt.MinCost), Role: ReadOnly, Grants: NewGrants("lab")}
}

func TestCreatedAndConfiguredAccountsCoexist(t *testing.T) {
	a, accounts, _ := withAccounts(t)
	require.NoError(t, accounts.Create(t.Context(), newAccount(t, "created")))
	require.NoError(t, loginFrom(t, a, otherClient, "created", "pw-new"))
	require.NoError(t, loginFrom(t, a, otherClient, "operator1", "pw-A"))
	var names []UserName
	for _, account := range accounts.List() {
		names = append(names, account.Name)
		require.Equal(t, account.Name == "operator1", account.Configured)
	}
	require.Equal(t, []UserName{"created", "operator1"}, names)

	require.NoError(t, accounts.Change(t.Context(), "created", func(account *Account) { account.Disabled = true }))
	require.ErrorIs(t, loginFrom(t, a, otherClient, "created", "pw-new"), ErrUnauthenticated)
	require.NoError(t, accounts.Change(t.Context(), "created", func(account *Account) { account.Disabled, account.MustChangePassword = false, true }))
	principal, err := a.Authenticate(request(t, "created", "pw-new"))
	require.NoError(t, err)
	require.True(t, principal.MustChangePassword)
	require.NoError(t, accounts.Remove(t.Context(), "created"))
	require.ErrorIs(t, loginFrom(t, a, otherClient, "created", "pw-new"), ErrUnauthenticated)
}

func TestInvalidAccountChangesAreRejected(t *testing.T) {
	setInvalidRole := func(account *Account) { account.Role = "Root" }
	tests := map[string]struct {
		do   func(a *Accounts) error
		want error
	}{
		"create a configured one":   {func(a *Accounts) error { return a.Create(t.Context(), newAccount(t, "operator1")) }, ErrAccountExists},
		"create one twice":          {func(a *Accounts) error { return a.Create(t.Context(), newAccount(t, "created")) }, ErrAccountExists},
		"change a configured one":   {func(a *Accounts) error { return a.Change(t.Context(), "operator1", setInvalidRole) }, ErrConfigured},
		"remove a configured one":   {func(a *Accounts) error { return a.Remove(t.Context(), "operator1") }, ErrConfigured},
		"change a missing one":      {func(a *Accounts) error { return a.Change(t.Context(), "nobody", setInvalidRole) }, ErrNoAccount},
		"remove a missing one":      {func(a *Accounts) error { return a.Remove(t.Context(), "nobody") }, ErrNoAccount},
		"an unknown role":           {func(a *Accounts) error { return a.Change(t.Context(), "created", setInvalidRole) }, nil},
		"create one without a name": {func(a *Accounts) error { return a.Create(t.Context(), newAccount(t, "")) }, nil},
		"without a store":           {func(a *Accounts) error { a.store = nil; return a.Create(t.Context(), newAccount(t, "x")) }, ErrNoAccountStore},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			_, accounts, store := withAccounts(t)
			require.NoError(t, accounts.Create(t.Context(), newAccount(t, "created")))
			before := maps.Clone(store.accounts)
			err := test.do(accounts)
			require.Error(t, err)
			if test.want != nil {
				require.ErrorIs(t, err, test.want)
			}
			require.Equal(t, before, store.accounts)
		})
	}
}

// Also, an invalid stored account does not affect the others.
func TestConfiguredAccountShadowsCreatedOne(t *testing.T) {
	a, accounts, store := withAccounts(t)
	require.NoError(t, accounts.Create(t.Context(), newAccount(t, "created")))
	configured := newAccount(t, "created")
	configured.Password, configured.Role = hashed(t, "pw-file", bcrypt.MinCost), Operator
	require.NoError(t, accounts.Configure([]Account{configured}))
	require.ErrorIs(t, loginFrom(t, a, otherClient, "created", "pw-new"), ErrUnauthenticated)
	require.NoError(t, loginFrom(t, a, otherClient, "created", "pw-file"))
	require.Error(t, accounts.Configure([]Account{configured, configured}), "an invalid configuration changes nothing")
	require.NoError(t, loginFrom(t, a, otherClient, "created", "pw-file"))

	store.report(map[UserName]Account{"broken": {Name: "broken"}, "fine": newAccount(t, "fine")})
	require.NoError(t, loginFrom(t, a, otherClient, "fine", "pw-new"))
	require.ErrorIs(t, loginFrom(t, a, otherClient, "broken", ""), ErrUnauthenticated)
}

func TestNameAndPasswordValidation(t *testing.T) {
	for name, valid := range map[string]bool{
		"a": true, "rfpv_a.b-c": true, strings.Repeat("x", 63): true, "": false, ".": false, "-a": false, "a/b": false, "a:b": false, "ä": false,
		strings.Repeat("x", 64): false, "a b": false, "a\n": false,
	} {
		require.Equal(t, valid, ValidName(name), name)
	}
	for password, valid := range map[string]bool{
		strings.Repeat("x", 7): false, strings.Repeat("x", 8): true, strings.Repeat("x", 72): true, strings.Repeat("x", 73): false,
		strings.Repeat("ä", 4): false, strings.Repeat("ä", 8): true, strings.Repeat("ä", 37): false, "": false,
	} {
		require.Equal(t, valid, ValidLength(password), password)
	}
}

func TestPasswordHashingIsQueued(t *testing.T) {
	a, accounts, _ := withAccounts(t)
	password, err := accounts.NewPassword(request(t, "", ""), "correct horse", Password{})
	require.NoError(t, err)
	require.True(t, IsHash(password.Hash()))
	a.queue.free = 0
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, err = accounts.NewPassword(request(t, "", "").WithContext(ctx), "correct horse", Password{})
	require.ErrorIs(t, err, context.Canceled)
}
