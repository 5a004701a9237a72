//go:build !race

// Under the race detector sync.Pool drops items at random, which distorts allocation counts.

package auth

import (
	"context"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

func BenchmarkAuthenticateVerified(b *testing.B) {
	a, compares, _ := newCountingAuth(b, Options{}, directory(b, operator(hashed(b, "pw-A", bcrypt.MinCost))))
	r := request(b, "operator1", "pw-A")
	b.ReportAllocs()
	for b.Loop() {
		if _, err := a.Authenticate(r); err != nil {
			b.Fatal(err)
		}
	}
	require.EqualValues(b, 1, compares.Load())
}

func TestVerifiedRequestsDoNotAllocate(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	for _, ctx := range []context.Context{t.Context(), WithConnectionLogin(t.Context())} {
		r := request(t, "operator1", "pw-A").WithContext(ctx)
		_, err := a.Authenticate(r)
		require.NoError(t, err)
		a.lockout.mu.Lock() // nor do they need this
		allocations := testing.AllocsPerRun(1000, func() { _, _ = a.Authenticate(r) })
		a.lockout.mu.Unlock()
		require.Zero(t, allocations)
	}
}

func TestSessionRequestsDoNotAllocate(t *testing.T) {
	a, _, _ := newCountingAuth(t, Options{}, directory(t, operator(hashed(t, "pw-A", bcrypt.MinCost))))
	r := withToken(t, logIn(t, a).Token)
	_, err := a.Authenticate(r)
	require.NoError(t, err)
	allocations := testing.AllocsPerRun(1000, func() { _, err = a.Authenticate(r) })
	require.NoError(t, err)
	require.Zero(t, allocations)
}

func TestPerVMUserRequestsDoNotAllocate(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{}, vmCredentials(t, maxCompared)...)
	for name, r := range map[string]*http.Request{
		"Basic": vmRequest(t, "admin", "pw-1", "cp1.m1"), "a token": withToken(t, logInAs(t, a, "admin", "pw-1").Token),
	} {
		_, err := a.Authenticate(r)
		require.NoError(t, err)
		allocations := testing.AllocsPerRun(1000, func() { _, err = a.Authenticate(r) })
		require.NoError(t, err)
		require.Zero(t, allocations, name)
	}
}

func BenchmarkAuthenticateSession(b *testing.B) {
	a, _, _ := newCountingAuth(b, Options{}, directory(b, operator(hashed(b, "pw-A", bcrypt.MinCost))))
	r := withToken(b, logIn(b, a).Token)
	b.ReportAllocs()
	for b.Loop() {
		if _, err := a.Authenticate(r); err != nil {
			b.Fatal(err)
		}
	}
}
