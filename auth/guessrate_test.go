package auth

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

// guessTarget is a login whose password is pw-A.
type guessTarget struct {
	user, machine string
	session       bool
}

// newGuessEnv has every kind of password. A password file yields a plain password, and a control plane member a hash.
func newGuessEnv(t *testing.T) *machineEnv {
	t.Helper()
	a := newMachineEnv(t, Options{}, &Directory{}, vmCredential("secret", "vm", plain(t, "pw-A")), vmCredential("member", "member", hashOfA()))
	accounts := NewAccounts(a.Authenticator, nil, nil)
	require.NoError(t, accounts.Configure([]Account{
		{Name: "plain", Password: plain(t, "pw-A"), Role: Operator}, {Name: "hashed", Password: hashOfA(), Role: Operator},
	}))
	accounts.setCreated(map[UserName]Account{"created": {Name: "created", Password: hashOfA(), Role: Operator}})
	a.Authenticator.store = noMachines{} // the fake is not safe for concurrent use
	a.compare = func(hash, password []byte) error {
		if string(hash) == hashOfA().hash && string(password) == "pw-A" {
			return nil
		}
		return bcrypt.ErrMismatchedHashAndPassword
	}
	return a
}

var guessTargets = map[string]guessTarget{
	"plain password":               {user: "plain"},
	"hashed password":              {user: "hashed"},
	"account, at a VM":             {user: "hashed", machine: "cp1.member"},
	"created account":              {user: "created"},
	"session login":                {user: "created", session: true},
	"VM's Secret":                  {user: "vm", machine: "cp1.secret"},
	"VM's Secret, at another VM":   {user: "vm", machine: "cp1.member"},
	"member":                       {user: "member", machine: "member"},
	"member, at a collection":      {user: "member"},
	"member, with a session login": {user: "member", session: true},
}

// try sends a password on a new connection.
func (g guessTarget) try(ctx context.Context, t *testing.T, a *machineEnv, from, password string) error {
	t.Helper()
	r := vmRequest(t, g.user, password, g.machine).WithContext(ctx)
	r.RemoteAddr = from
	if g.session {
		r.Header = http.Header{}
		_, err := a.LogIn(r, g.user, password)
		return err
	}
	_, err := a.Authenticate(r)
	return err
}

// A wrong password counts as tested if the right one, sent just after it, is accepted. That login also stands for a
// client that shares the address. Another address keeps the password cached.
func TestDocumentedGuessRateHolds(t *testing.T) {
	const minutes, perMinute = 3, 10
	// Each strategy sends one wrong password. It need not wait for the answer.
	strategies := map[string]func(ctx context.Context, a *machineEnv, wg *sync.WaitGroup, send func(context.Context)){
		"one at a time": func(ctx context.Context, _ *machineEnv, _ *sync.WaitGroup, send func(context.Context)) { send(ctx) },
		"in flight": func(ctx context.Context, a *machineEnv, wg *sync.WaitGroup, send func(context.Context)) {
			a.queue = newFairQueue(0)
			wg.Go(func() { send(ctx) })
			synctest.Wait()
		},
		"canceled in the queue": func(ctx context.Context, a *machineEnv, _ *sync.WaitGroup, send func(context.Context)) {
			a.queue = newFairQueue(0)
			ctx, cancel := context.WithTimeout(ctx, time.Millisecond)
			defer cancel()
			send(ctx)
			synctest.Wait()
		},
	}
	for kind, target := range guessTargets {
		for name, strategy := range strategies {
			t.Run(kind+"/"+name, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					a, tested := newGuessEnv(t), 0
					ctx, cancel := context.WithCancel(t.Context())
					var wg sync.WaitGroup
					defer wg.Wait()
					defer cancel()
					for i, end := 0, time.Now().Add(minutes*time.Minute); time.Now().Before(end); i++ {
						require.NoError(t, target.try(ctx, t, a, otherClient, "pw-A"), "another address is not affected")
						from := fmt.Sprint("192.0.2.66:", 1024+i)
						strategy(ctx, a, &wg, func(ctx context.Context) { _ = target.try(ctx, t, a, from, fmt.Sprint("wrong", i)) })
						brief, stop := context.WithTimeout(ctx, time.Millisecond)
						if target.try(brief, t, a, from, "pw-A") == nil {
							tested++
						}
						stop()
						time.Sleep(2 * time.Second)
					}
					require.LessOrEqual(t, tested, minutes*perMinute)
					require.GreaterOrEqual(t, tested, perMinute-1)
				})
			})
		}
	}
}

func (g guessTarget) lock(t *testing.T, a *machineEnv) {
	t.Helper()
	for i := range LockoutThreshold {
		require.Equal(t, &LoginError{User: UserName(g.user)}, g.try(t.Context(), t, a, attacker, fmt.Sprint("wrong", i)))
	}
}

func TestLockedAddressCannotTellRightFromWrong(t *testing.T) {
	for kind, target := range guessTargets {
		t.Run(kind, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := newGuessEnv(t)
				slowDownBcrypt(a.Authenticator)
				require.NoError(t, target.try(t.Context(), t, a, attacker, "pw-A"))
				unknown := guessTarget{"nobody", target.machine, target.session}
				for _, g := range []guessTarget{target, unknown} {
					g.lock(t, a)
					start := time.Now()
					for _, password := range []string{"pw-A", "wrong"} {
						require.Equal(t, &LoginError{User: UserName(g.user), Locked: true}, g.try(t.Context(), t, a, attacker, password))
					}
					require.Zero(t, time.Since(start))
				}
			})
		})
	}
}

// Each VM has its own count, which must not open the cache for a password that belongs elsewhere.
func TestNamingOtherVMsYieldsNoGuesses(t *testing.T) {
	for _, user := range []string{"hashed", "vm", "member"} {
		a := newGuessEnv(t)
		require.NoError(t, guessTarget{user: user}.try(t.Context(), t, a, otherClient, "pw-A"))
		guessTarget{user: user}.lock(t, a)
		require.Equal(t, &LoginError{User: UserName(user)}, guessTarget{user: user, machine: "cp1.other"}.try(t.Context(), t, a, attacker, "pw-A"))
	}
}

func TestFloodOfNamesDoesNotEndALockout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a, target := newGuessEnv(t), guessTarget{user: "hashed"}
		target.lock(t, a)
		for i := range maxAttempts/3 + 1 { // a guess at a VM has three counts
			require.Error(t, guessTarget{user: fmt.Sprint("flood", i), machine: "cp1.other"}.try(t.Context(), t, a, attacker, "wrong"))
		}
		require.Equal(t, &LoginError{User: "hashed", Locked: true}, target.try(t.Context(), t, a, attacker, "pw-A"))
		require.NoError(t, target.try(t.Context(), t, a, otherClient, "pw-A"))
		time.Sleep(LockoutDuration)
		require.NoError(t, target.try(t.Context(), t, a, attacker, "pw-A"))
	})
}

// Ironic does this after the server restarts.
func TestManyRightPasswordsAtOnceLockNobodyOut(t *testing.T) {
	for name, session := range map[string]bool{"Basic": false, "sessions": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const vms = maxWaiters / 2
				var credentials []MachineCredential
				for i := range vms {
					credentials = append(credentials, vmCredential(fmt.Sprint("m", i), "admin", plain(t, fmt.Sprint("pw-", i))))
				}
				a := newMachineEnv(t, Options{}, directory(t, Account{Name: "admin", Password: plain(t, "account"), Role: Operator}), credentials...)
				slowDownBcrypt(a.Authenticator)
				results := make(chan error)
				for i := range vms {
					target := guessTarget{user: "admin", session: session}
					if !session {
						target.machine = fmt.Sprint("cp1.m", i)
					}
					for _, password := range []string{"account", fmt.Sprint("pw-", i)} {
						go func() { results <- target.try(t.Context(), t, a, otherClient, password) }()
					}
				}
				for range 2 * vms {
					require.NoError(t, <-results)
				}
			})
		})
	}
}

// The check that a new password differs from the old one would tell the holder of a stolen session what that is.
func TestPasswordChangeCountsAsAGuess(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashOfA())))
	accounts, r := NewAccounts(a, nil, nil), request(t, "", "")
	for range 2 * LockoutThreshold {
		_, err := accounts.NewPassword(r, "pw-A", hashOfA())
		require.ErrorIs(t, err, ErrSamePassword, "the right password does not count")
	}
	for i := range LockoutThreshold - 1 {
		require.Error(t, loginFrom(t, a, r.RemoteAddr, "operator1", fmt.Sprint("wrong", i)))
	}
	for _, password := range []string{"the tenth guess", "pw-A"} {
		_, err := accounts.NewPassword(r, password, hashOfA())
		require.NoError(t, err)
	}
}
