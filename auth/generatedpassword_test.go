package auth

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyGeneratedPasswordsAreRecognized(t *testing.T) {
	password := GeneratePassword()
	require.True(t, IsGeneratedPassword(password))
	require.NotEqual(t, password, GeneratePassword())
	require.True(t, IsGeneratedPassword("kvr_ABCDEFGHIJKLMNOPQRSTUVWXYZ_abf77822"), "the format is stored in Secrets")
	for _, chosen := range []string{
		"", "kvr_", "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "kvr_ABCDEFGHIJKLMNOPQRSTUVWXYZ_12345678", formatGenerated("SECRET"),
		password + "\n", password[:len(password)-1], strings.ToLower(password), strings.TrimPrefix(password, generatedPrefix),
	} {
		require.False(t, IsGeneratedPassword(chosen), chosen)
	}
}

func FuzzChangedPasswordIsNotRecognized(f *testing.F) {
	f.Add(uint(4), byte('A'))
	f.Fuzz(func(t *testing.T, at uint, with byte) {
		password := formatGenerated(generatedAlphabet[:randomLength])
		changed := []byte(password)
		changed[at%uint(len(changed))] = with
		require.Equal(t, string(changed) == password, IsGeneratedPassword(string(changed)))
	})
}
