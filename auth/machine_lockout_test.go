package auth

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

func TestLockoutIsPerVM(t *testing.T) {
	now := time.Unix(1_700_000_000, 0)
	a := newMachineEnv(t, Options{Now: func() time.Time { return now }}, &Directory{}, vmCredentials(t, 2*maxCompared)...)
	for i := range LockoutThreshold {
		_, ok := a.visibleVMs(t, "admin", fmt.Sprint("wrong", i), "cp1.m1")
		require.False(t, ok)
	}
	_, err := a.Authenticate(vmRequest(t, "admin", "pw-1", "cp1.m1"))
	require.Equal(t, &LoginError{User: "admin", Locked: true}, err)
	_, ok := a.visibleVMs(t, "admin", "pw-2", "cp1.m2")
	require.True(t, ok, "other VMs are not locked")
	require.Equal(t, "cp1.m1", a.store.suspected[0], "the store is prompted to check for a new password")
	now = now.Add(LockoutDuration)
	_, ok = a.visibleVMs(t, "admin", "pw-1", "cp1.m1")
	require.True(t, ok)
}

// The first VM may have been created before its Secret.
func TestFailedLoginPromptsTheStoreBeforeAnyVMHasCredentials(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{})
	_, ok := a.visibleVMs(t, "admin", "pw-1", "cp1.m1")
	require.False(t, ok)
	require.Equal(t, []string{"cp1.m1"}, a.store.suspected)
}

// Neither targeting other VMs nor logging in to one's own yields more guesses.
func TestLockoutCannotBeBypassed(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{}, vmCredential("mine", "admin", plain(t, "my-own")), vmCredential("m1", "admin", hashed(t, "secret", bcrypt.MinCost)))
	for i := range 3 * LockoutThreshold {
		_, _ = a.visibleVMs(t, "admin", fmt.Sprint("wrong", i), fmt.Sprint("cp1.other", i))
		r := vmRequest(t, "admin", "my-own", "cp1.mine")
		r.Header.Set("Authorization", strings.Replace(r.Header.Get("Authorization"), " ", strings.Repeat(" ", i+1), 1)) // bypasses the cache
		_, err := a.Authenticate(r)
		require.NoError(t, err)
	}
	_, ok := a.visibleVMs(t, "admin", "secret", "cp1.another")
	require.False(t, ok)
	visible, ok := a.visibleVMs(t, "admin", "secret", "cp1.m1")
	require.True(t, ok, "m1 was never targeted, so it is not locked")
	require.Equal(t, []string{"m1"}, visible)
}

func TestGuessesByIDAndNameAddUp(t *testing.T) {
	tests := map[string][]string{
		"the id first":      {"cp1.m1", "m1"},
		"the name first":    {"m1", "cp1.m1"},
		"missing VM":        {"cp1.nothing", "nothing"},
		"alternating":       {"cp1.m1", "m1", "cp1.m1", "m1"},
		"across namespaces": {"cp2.m1", "cp3.m1", "m1"},
	}
	for name, names := range tests {
		t.Run(name, func(t *testing.T) {
			a := newMachineEnv(t, Options{}, &Directory{}, vmCredentials(t, 2*maxCompared)...)
			for i := range LockoutThreshold {
				_, ok := a.visibleVMs(t, "admin", fmt.Sprint("wrong", i), names[i*len(names)/LockoutThreshold])
				require.False(t, ok)
			}
			_, err := a.Authenticate(vmRequest(t, "admin", "another", names[len(names)-1]))
			require.Equal(t, &LoginError{User: "admin", Locked: true}, err)
			_, ok := a.visibleVMs(t, "admin", "pw-2", "cp1.m2")
			require.True(t, ok, "other VMs are not locked")
		})
	}
}

// Neither logins nor the lockout of the VM with that ID are affected.
func TestVMNameCannotShadowAnotherVMsID(t *testing.T) {
	lookalike := MachineCredential{Machine: MachineRef{Namespace: "other", Name: "cp1.m1", UID: "x"}, User: "admin", Password: hashed(t, "theirs", bcrypt.MinCost)}
	now := time.Unix(1_700_000_000, 0)
	a := newMachineEnv(t, Options{Now: func() time.Time { return now }}, &Directory{}, append(vmCredentials(t, 2*maxCompared), lookalike)...)
	for range 2 {
		visible, ok := a.visibleVMs(t, "admin", "pw-1", "cp1.m1")
		require.True(t, ok)
		require.Equal(t, []string{"m1"}, visible)
	}
	_, ok := a.visibleVMs(t, "admin", "theirs", "other.cp1.m1")
	require.True(t, ok)
	for i := range LockoutThreshold {
		_, ok := a.visibleVMs(t, "admin", fmt.Sprint("wrong", i), "cp1.m1")
		require.False(t, ok)
		r := vmRequest(t, "admin", "theirs", "cp1.m1")
		r.Header.Set("Authorization", strings.Replace(r.Header.Get("Authorization"), " ", strings.Repeat(" ", i+2), 1)) // bypasses the cache
		_, _ = a.Authenticate(r)
	}
	_, err := a.Authenticate(vmRequest(t, "admin", "one more", "cp1.m1"))
	require.Equal(t, &LoginError{User: "admin", Locked: true}, err)
}

func TestVMNamedLikeAnIDSharesNothingWithIt(t *testing.T) {
	lookalike := MachineCredential{Machine: MachineRef{Namespace: "other", Name: "cp1.absent", UID: "x"}, User: "admin", Password: plain(t, "theirs")}
	a := newMachineEnv(t, Options{}, &Directory{}, vmCredential("m1", "admin", plain(t, "pw-1")), lookalike)
	guessTarget{user: "admin", machine: "other.cp1.m1"}.lock(t, a)
	t.Run("lockout", func(t *testing.T) {
		require.NoError(t, guessTarget{user: "admin", machine: "cp1.m1"}.try(t.Context(), t, a, attacker, "pw-1"))
	})
	t.Run("password", func(t *testing.T) {
		require.Error(t, guessTarget{user: "admin", machine: "cp1.absent"}.try(t.Context(), t, a, attacker, "theirs"))
	})
}
