package randompassword

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyGeneratedPasswordsAreRecognized(t *testing.T) {
	password := Generate()
	require.True(t, IsGenerated(password))
	require.NotEqual(t, password, Generate())
	require.True(t, IsGenerated("kvr_ABCDEFGHIJKLMNOPQRSTUVWXYZ_abf77822"), "the format is stored in Secrets")
	for _, chosen := range []string{
		"", "kvr_", "ABCDEFGHIJKLMNOPQRSTUVWXYZ", "kvr_ABCDEFGHIJKLMNOPQRSTUVWXYZ_12345678", format("SECRET"),
		password + "\n", password[:len(password)-1], strings.ToLower(password), strings.TrimPrefix(password, prefix),
	} {
		require.False(t, IsGenerated(chosen), chosen)
	}
}

func FuzzChangedPasswordIsNotRecognized(f *testing.F) {
	f.Add(uint(4), byte('A'))
	f.Fuzz(func(t *testing.T, at uint, with byte) {
		password := format(alphabet[:randomLength])
		changed := []byte(password)
		changed[at%uint(len(changed))] = with
		require.Equal(t, string(changed) == password, IsGenerated(string(changed)))
	})
}
