package auth

import (
	"net/http"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
)

func FuzzAuthorization(f *testing.F) {
	d := directory(f, Account{Name: "operator1", Password: hashed(f, "pw-A", bcrypt.MinCost), Role: Operator})
	for _, seed := range []string{
		"Basic b3BlcmF0b3IxOnB3LUE=", "basic b3BlcmF0b3IxOnB3LUE=", "Basic  b3BlcmF0b3IxOnB3LUE= ", "Basic Og==",
		"Basic b3BlcmF0b3IxOg==", "Basic", "Basic ", "Bearer x", "", "Basic AAAA", "Basic b3BlcmF0b3IxOnB3LUE=\x00",
	} {
		f.Add(seed)
	}
	// Inputs must not share a lockout, which would reject every later one without comparing it.
	for i := range 20 {
		f.Add(basicHeader("operator1", strconv.Itoa(i)))
	}
	f.Add("Basic b3BlcmF0b3IxOnB3LUF=") // valid, with padding bits set
	f.Fuzz(func(t *testing.T, value string) {
		a, err := NewAuthenticator(Options{})
		require.NoError(t, err)
		a.SetDirectory(d)
		r := request(t, "", "")
		r.Header = http.Header{"Authorization": {value}}
		p, err := a.Authenticate(r)
		user, password, parsed := r.BasicAuth() // cross-check with the standard library
		if err != nil {
			require.ErrorIs(t, err, ErrUnauthenticated)
			require.Equal(t, Principal{}, p)
			require.False(t, parsed && user == "operator1" && password == "pw-A", "rejected a valid credential: %v", err)
			return
		}
		name, text, ok := parseBasic(value)
		require.True(t, ok)
		require.Equal(t, UserName("operator1"), name)
		require.Equal(t, "pw-A", string(text))
		require.Equal(t, name, p.User)
	})
}
