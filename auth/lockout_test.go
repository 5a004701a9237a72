package auth

import (
	"fmt"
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
			for range LockoutThreshold {
				require.Error(t, loginFrom(t, a, attacker, "operator1", "pw-C"))
			}
			require.True(t, isLocked(a))
			end(a)
			require.False(t, isLocked(a))
			password := map[bool]string{true: "pw-A", false: "pw-C"}[name == "by an administrator"]
			require.NoError(t, loginFrom(t, a, attacker, "operator1", password))
		})
	}
}

func TestLockoutSparesCachedCredentialsAndSessions(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	opened := logIn(t, a)
	r := request(t, "operator1", "pw-A")
	require.NoError(t, loginFrom(t, a, r.RemoteAddr, "operator1", "pw-A"))
	for i := range LockoutThreshold {
		require.Error(t, loginFrom(t, a, r.RemoteAddr, "operator1", fmt.Sprint(i)))
	}
	require.True(t, isLocked(a))
	require.NoError(t, loginFrom(t, a, r.RemoteAddr, "operator1", "pw-A"), "a cached credential still works from that address")
	_, err := a.Authenticate(withToken(t, opened.Token))
	require.NoError(t, err)
}

func TestSuccessfulLoginResetsFailures(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	for i := range 3 * LockoutThreshold {
		a.verified.entries.Purge()
		require.Error(t, loginFrom(t, a, otherClient, "operator1", fmt.Sprint(i)))
		require.NoError(t, loginFrom(t, a, otherClient, "operator1", "pw-A"))
	}
}

func TestAttemptsAreBoundedInMemory(t *testing.T) {
	l := newLockout()
	for i := range 3 * maxAttempts {
		l.recordFailure(attemptKey{name: UserName(fmt.Sprint(i))}, Password{}, time.Now())
	}
	require.Equal(t, maxAttempts, l.attempts.Len())
}
