package auth

import (
	"fmt"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

const (
	attacker    = "192.0.2.66:1"
	otherClient = "192.0.2.1:1"
)

func isLocked(a *Authenticator) bool {
	account := a.directory.Load().accounts["operator1"]
	return NewAccounts(a, nil, nil).Locked(&account)
}

func TestLockoutIsPerClientAddress(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	a, compares, _ := newCountingAuth(t, Options{Now: func() time.Time { return now }}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	for _, user := range []string{"operator1", "nobody"} { // an unknown account is locked like a known one
		compares.Store(0)
		for i := range 2 * LockoutThreshold {
			err := loginFrom(t, a, attacker, user, fmt.Sprint("wrong", i))
			var login *LoginError
			require.ErrorAs(t, err, &login)
			require.ErrorIs(t, err, ErrUnauthenticated)
			require.Equal(t, &LoginError{User: UserName(user), Locked: i >= LockoutThreshold}, login)
		}
		require.EqualValues(t, LockoutThreshold, compares.Load(), "a locked account costs no work")
	}
	require.ErrorIs(t, loginFrom(t, a, attacker, "operator1", "pw-A"), ErrUnauthenticated, "also with the right password")
	require.True(t, isLocked(a))
	require.NoError(t, loginFrom(t, a, otherClient, "operator1", "pw-A"), "others are not locked out")
	now = now.Add(LockoutDuration)
	require.False(t, isLocked(a))
	require.NoError(t, loginFrom(t, a, attacker, "operator1", "pw-A"))
}

func TestLockoutCanEndEarly(t *testing.T) {
	tests := map[string]func(a *Authenticator){
		"by an administrator":  func(a *Authenticator) { NewAccounts(a, nil, nil).Unlock("operator1") },
		"by a password change": func(a *Authenticator) { a.SetDirectory(directory(t, operator(hashed(t, "pw-C", bcrypt.MinCost)))) },
	}
	for name, end := range tests {
		t.Run(name, func(t *testing.T) {
			a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
			for i := range LockoutThreshold {
				require.Error(t, loginFrom(t, a, attacker, "operator1", fmt.Sprint("wrong", i)))
			}
			require.True(t, isLocked(a))
			end(a)
			require.False(t, isLocked(a))
			password := map[bool]string{true: "pw-A", false: "pw-C"}[name == "by an administrator"]
			require.NoError(t, loginFrom(t, a, attacker, "operator1", password))
		})
	}
}

// onConnection returns a function that sends operator1's passwords over one connection.
func onConnection(t *testing.T, a *Authenticator) func(password string) error {
	ctx := WithConnectionLogin(t.Context())
	return func(password string) error {
		_, err := a.Authenticate(request(t, "operator1", password).WithContext(ctx))
		return err
	}
}

func TestLockoutSparesSessionsAndProvedConnections(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashOfA())))
	opened, kept, proxied := logIn(t, a), onConnection(t, a), onConnection(t, a)
	require.NoError(t, kept("pw-A"))
	require.NoError(t, proxied("pw-A"))
	for i := range LockoutThreshold {
		require.Error(t, onConnection(t, a)(fmt.Sprint(i)))
	}
	require.True(t, isLocked(a))
	requireSession(t, a, opened, true)
	require.NoError(t, kept("pw-A"))
	locked := &LoginError{User: "operator1", Locked: true}
	require.Equal(t, locked, onConnection(t, a)("pw-A"), "a new connection")
	require.Equal(t, locked, proxied("wrong"))
	require.Equal(t, locked, proxied("pw-A"), "a connection that has carried a guess")
	a.SetDirectory(directory(t))
	require.Error(t, kept("pw-A"), "a proved connection still needs the account")
}

func TestProvedConnectionKeepsItsVM(t *testing.T) {
	a, target := newGuessEnv(t), guessTarget{user: "member", machine: "cp1.member"}
	ctx := WithConnectionLogin(t.Context())
	require.NoError(t, target.try(ctx, t, a, attacker, "pw-A"))
	target.lock(t, a)
	require.NoError(t, target.try(ctx, t, a, attacker, "pw-A"))
}

func TestAccountPasswordChangeDoesNotUnlockVMs(t *testing.T) {
	a, target := newGuessEnv(t), guessTarget{user: "member"}
	target.lock(t, a)
	a.SetDirectory(directory(t, Account{Name: "member", Password: plain(t, "new"), Role: ReadOnly}))
	require.Equal(t, &LoginError{User: "member", Locked: true}, target.try(t.Context(), t, a, attacker, "pw-A"))
}

func TestAttemptsAreBoundedInMemory(t *testing.T) {
	l, now := newLockout(), time.Now()
	for i := range 2 * maxAttempts {
		from := netip.AddrFrom4([4]byte{10, 0, byte(i / 2560), byte(i / 10 % 256)})
		l.recordFailure(&credentials{name: UserName(fmt.Sprint(i)), from: from}, scope{all: true}, now)
	}
	stored := 0
	for _, r := range l.table.records.Values() {
		stored += len(r.attempts)
	}
	require.Equal(t, stored, l.table.size)
	require.LessOrEqual(t, stored, maxAttempts)
	require.Equal(t, maxAddresses, l.table.records.Len())
	l.table.sweep(now.Add(LockoutDuration))
	require.Zero(t, l.table.size)
	for i := range l.table.buckets {
		require.Zero(t, l.table.buckets[i].Load(), "every address is back on the path without the mutex")
	}
}

func TestRepeatedWrongPasswordIsOneGuess(t *testing.T) {
	for kind, target := range guessTargets {
		t.Run(kind, func(t *testing.T) {
			a := newGuessEnv(t)
			for i := range 5 * LockoutThreshold {
				old := fmt.Sprint("old", i%(LockoutThreshold-1))
				require.Equal(t, &LoginError{User: UserName(target.user)}, target.try(t.Context(), t, a, attacker, old))
			}
			require.NoError(t, target.try(t.Context(), t, a, attacker, "pw-A"))
			require.Error(t, target.try(t.Context(), t, a, attacker, "the tenth guess"))
			require.Equal(t, &LoginError{User: UserName(target.user), Locked: true}, target.try(t.Context(), t, a, attacker, "pw-A"))
		})
	}
}

func TestRepeatedWrongPasswordDoesNotKeepOtherFailuresFromExpiring(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	a, _, _ := newCountingAuth(t, Options{Now: func() time.Time { return now }}, directory(t, operator(plain(t, "pw-A"))))
	for i := range 2 * LockoutThreshold {
		require.Error(t, loginFrom(t, a, attacker, "operator1", fmt.Sprint("typo", i)))
		for range 4 {
			require.Equal(t, &LoginError{User: "operator1"}, loginFrom(t, a, attacker, "operator1", "old"))
			now = now.Add(LockoutDuration / 2)
		}
	}
}
