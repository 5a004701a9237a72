package auth

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func requireSession(t *testing.T, a *Authenticator, opened Opened, valid bool) {
	t.Helper()
	_, err := a.Authenticate(withToken(t, opened.Token))
	if valid {
		require.NoError(t, err)
	} else {
		require.ErrorIs(t, err, ErrUnauthenticated)
	}
}

func TestSessionsOfConfiguredUsersEndForGood(t *testing.T) {
	original := operator(plain(t, "pw-A"))
	promoted := original
	promoted.Role = Administrator
	tests := map[string]struct {
		interim []Account
		valid   bool
	}{
		"removed":          {nil, false},
		"another password": {[]Account{operator(plain(t, "pw-B"))}, false},
		"another role":     {[]Account{promoted}, true},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				store := &sharedStore{}
				a, other := newReplica(t, store, 0), newReplica(t, store, 0)
				accounts := NewAccounts(a, nil, nil)
				require.NoError(t, errors.Join(accounts.Configure([]Account{original}), NewAccounts(other, nil, nil).Configure([]Account{original})))
				defer startSessions(t, a.sessions)()
				opened := logIn(t, other)
				synctest.Wait()
				store.setError(errors.New("unavailable"))
				require.NoError(t, errors.Join(accounts.Configure(test.interim), accounts.Configure([]Account{original})))
				requireSession(t, a, opened, test.valid)
				synctest.Wait()
				store.setError(nil)
				time.Sleep(11 * time.Second)
				requireSession(t, other, opened, test.valid) // it never saw the change
				requireSession(t, a, logIn(t, a), true)
			})
		})
	}
}

func TestSessionsOfRemovedVMPasswordsEndForGood(t *testing.T) {
	original, neighbor := vmCredential("mine", "admin", plain(t, "pw-A")), vmCredential("other", "admin", plain(t, "pw-C"))
	for name, interim := range map[string][]MachineCredential{
		"removed": {neighbor}, "another password": {neighbor, vmCredential("mine", "admin", plain(t, "pw-B"))},
	} {
		t.Run(name, func(t *testing.T) {
			a := newMachineEnv(t, Options{}, &Directory{}, original, neighbor)
			opened, neighbors := logInAs(t, a, "admin", "pw-A"), logInAs(t, a, "admin", "pw-C")
			a.store.report(interim)
			a.store.report([]MachineCredential{original, neighbor})
			requireSession(t, a.Authenticator, opened, false)
			requireSession(t, a.Authenticator, neighbors, true)
			require.Len(t, a.sessions.List(), 1)
		})
	}
}

// The second replica opens a session while the account is disabled, and never sees that it was.
func TestDisablingEndsSessionsOnALaggingReplica(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sessions, store := &sharedStore{}, &fakeAccountStore{accounts: map[UserName]Account{"operator1": operator(hashOfA())}}
		a, lagging := newReplica(t, sessions, 0), newReplica(t, sessions, 0)
		accounts := NewAccounts(a, store, nil)
		require.NoError(t, accounts.Change(t.Context(), "operator1", func(account *Account) { account.Disabled = true }))
		late := logIn(t, lagging)
		requireSession(t, lagging, late, true)
		require.NoError(t, accounts.Change(t.Context(), "operator1", func(account *Account) { account.Disabled = false }))
		fresh := logIn(t, a)
		synctest.Wait()
		NewAccounts(lagging, store, nil)
		for _, replica := range []*Authenticator{a, lagging} {
			requireSession(t, replica, late, false)
			requireSession(t, replica, fresh, true)
		}
	})
}

// interruptedStore runs a function before each change.
type interruptedStore struct {
	MemorySessions
	before func()
}

func (s *interruptedStore) Change(ctx context.Context, edit func(*SessionState)) error {
	s.before()
	return s.MemorySessions.Change(ctx, edit)
}

func TestSessionOpenedDuringARemovalEnds(t *testing.T) {
	store, present := &interruptedStore{}, directory(t, operator(hashOfA()))
	a, _, _ := newCountingAuth(t, Options{Sessions: NewSessions(SessionOptions{Store: store})}, present)
	store.before = func() { a.SetDirectory(directory(t)) }
	opened := logIn(t, a)
	a.SetDirectory(present)
	requireSession(t, a, opened, false)
}
