package auth

import (
	"crypto/sha256"
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

// unmarked stands for a member's password from 0.3.0.
const unmarked = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

func withDigest(p Password, text string) Password {
	sum := sha256.Sum256([]byte(text))
	return p.WithGeneratedDigest(sum[:])
}

// newGeneratedEnv has the users of guessTargets, all with a generated password.
func newGeneratedEnv(t *testing.T, text string) *machineEnv {
	t.Helper()
	fromHash, err := HashedPassword(HashGeneratedPassword(text))
	require.NoError(t, err)
	stored := withDigest(hashed(t, text, bcrypt.MinCost), text)
	return newMachineEnv(t, Options{}, directory(t,
		Account{Name: "plain", Password: plain(t, text), Role: Operator},
		Account{Name: "hashed", Password: fromHash, Role: Operator},
		Account{Name: "created", Password: stored, Role: Operator},
		Account{Name: "disabled", Password: stored, Role: Operator, Disabled: true},
	), vmCredential("secret", "vm", plain(t, text)), vmCredential("member", "member", stored),
		vmCredential("neighbour", "member", hashed(t, "chosen", bcrypt.MinCost)))
}

func TestGeneratedPasswordIsNeitherLockedOutNorQueued(t *testing.T) {
	text := GeneratePassword()
	for kind, target := range guessTargets {
		t.Run(kind, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := newGeneratedEnv(t, text)
				target.lock(t, a)
				a.queue = newFairQueue(0)
				a.compares()
				for _, from := range []string{attacker, attacker, otherClient} {
					require.NoError(t, target.try(t.Context(), t, a, from, text))
				}
				require.Zero(t, a.compares())
				require.Equal(t, &LoginError{User: UserName(target.user), Locked: true}, target.try(t.Context(), t, a, attacker, GeneratePassword()))
			})
		})
	}
}

func TestGeneratedPasswordLogsInOnlyWhereItIsSet(t *testing.T) {
	text := GeneratePassword()
	a := newGeneratedEnv(t, text)
	for _, machine := range []string{"", "cp1.member", "cp1.neighbour", "cp1.secret"} {
		visible, _ := a.visibleVMs(t, "member", text, machine)
		require.Equal(t, []string{"member"}, visible, machine)
	}
	require.NoError(t, loginFrom(t, a.Authenticator, otherClient, "plain", text))
	require.Error(t, loginFrom(t, a.Authenticator, otherClient, "disabled", text))
	require.Error(t, loginFrom(t, a.Authenticator, otherClient, "nobody", text))
	require.Error(t, loginFrom(t, a.Authenticator, otherClient, "hashed", HashGeneratedPassword(text)))

	next := plain(t, GeneratePassword())
	a.SetDirectory(directory(t, Account{Name: "plain", Password: next, Role: Operator}))
	a.store.report([]MachineCredential{vmCredential("member", "member", next)})
	require.Error(t, loginFrom(t, a.Authenticator, otherClient, "plain", text))
	require.Error(t, loginFrom(t, a.Authenticator, otherClient, "member", text))
}

func TestAccountWithAGeneratedPasswordIsNotReportedAsLocked(t *testing.T) {
	a := newMachineEnv(t, Options{}, directory(t, operator(plain(t, GeneratePassword()))))
	guessTarget{user: "operator1"}.lock(t, a)
	require.False(t, isLocked(a.Authenticator))
}

func TestChosenPasswordThatLooksRandomIsLockedOut(t *testing.T) {
	for _, text := range []string{unmarked, "kvr_" + unmarked + "_12345678"} {
		require.Nil(t, plain(t, text).GeneratedDigest())
		a := newMachineEnv(t, Options{}, directory(t, operator(plain(t, text))), vmCredential("m", "vm", plain(t, text)))
		for _, target := range []guessTarget{{user: "operator1"}, {user: "vm"}} {
			target.lock(t, a)
			require.Equal(t, &LoginError{User: UserName(target.user), Locked: true}, target.try(t.Context(), t, a, attacker, text))
		}
	}
}

// A new controller adds the digest, and a released one removes it again.
func TestMembersSessionSurvivesAChangeOfTheDigest(t *testing.T) {
	hash := hashed(t, unmarked, bcrypt.MinCost)
	a := newMachineEnv(t, Options{}, &Directory{})
	var sessions []Opened
	for _, stored := range []Password{hash, withDigest(hash, unmarked), hash} {
		a.store.report([]MachineCredential{vmCredential("m", "member", stored)})
		opened, err := a.LogIn(request(t, "", ""), "member", unmarked)
		require.NoError(t, err)
		sessions = append(sessions, opened)
		for _, session := range sessions {
			requireSession(t, a.Authenticator, session, true)
		}
	}
}

func TestCopiesOfAGeneratedPasswordKeepWorking(t *testing.T) {
	a := newMachineEnv(t, Options{}, &Directory{},
		vmCredential("original", "member", withDigest(hashed(t, unmarked, bcrypt.MinCost), unmarked)),
		vmCredential("plain", "member", plain(t, unmarked)),
		vmCredential("hashed", "member", hashed(t, unmarked, bcrypt.MinCost)))
	for _, name := range []string{"original", "plain", "hashed"} {
		visible, _ := a.visibleVMs(t, "member", unmarked, "cp1."+name)
		require.Contains(t, visible, name)
	}
}

func TestGeneratedPasswordsAddNoWorkAndHaveNoLimit(t *testing.T) {
	text := GeneratePassword()
	a := newMachineEnv(t, Options{}, &Directory{})
	var members []MachineCredential
	for i := range 2 * maxCompared {
		members = append(members, vmCredential(fmt.Sprint("m", i), "admin", withDigest(hashed(t, text, bcrypt.MinCost), text)))
		a.store.report(members)
		visible, _ := a.visibleVMs(t, "admin", text, "")
		require.Len(t, visible, len(members))
	}
	_, ok := a.visibleVMs(t, "admin", "wrong", "cp1.m0")
	require.False(t, ok)
	require.EqualValues(t, 1, a.compares(), "only the accounts need bcrypt")
}

func TestMalformedHashOfAGeneratedPasswordIsRejected(t *testing.T) {
	hash := HashGeneratedPassword(GeneratePassword())
	require.True(t, IsHash(hash))
	for _, malformed := range []string{hash[:len(hash)-2], hash + "00", hash + "\n", hash[:len(hash)-1] + "x"} {
		_, err := HashedPassword(malformed)
		require.Error(t, err, malformed)
	}
}
