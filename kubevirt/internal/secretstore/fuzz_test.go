package secretstore

import (
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

func FuzzSessionEntry(f *testing.F) {
	digest := strings.Repeat("A", 43) + "="
	f.Add([]byte(`{"v":1,"user":"a","owner":"a","token":"`+digest+`","proof":"`+digest+`","created":1,"used":2}`), []byte("30m"))
	f.Add([]byte(`{"v":2}`), []byte("-1s"))
	f.Fuzz(func(t *testing.T, entry, timeout []byte) {
		data := map[string][]byte{"id": entry, timeoutKey: timeout}
		state := decodeSessions(data)
		require.True(t, state.Timeout == 0 || state.Timeout >= auth.MinSessionTimeout && state.Timeout <= auth.MaxSessionTimeout)
		require.NoError(t, encodeSessions(data, state))
		require.Equal(t, state, decodeSessions(data))
		if session, ok := state.Sessions["id"]; ok {
			require.NotEmpty(t, session.Proofs)
		} else {
			require.Equal(t, entry, data["id"], "it may be a newer release's")
		}
	})
}

func FuzzAccountEntry(f *testing.F) {
	for _, prefix := range []string{"$2a$04$", "$2y$15$", "$2b$16$", "$2a$+4$"} {
		f.Add("a", []byte(`{"v":1,"role":"Operator","chassis":["*"],"hash":"`+prefix+strings.Repeat(".", 53)+`"}`))
	}
	f.Fuzz(func(t *testing.T, name string, entry []byte) {
		if account, ok := decodeAccount(auth.UserName(name), entry); ok {
			require.Equal(t, name, url.PathEscape(name))
			require.Regexp(t, `^\$2[aby]\$([0+][4-9]|1[0-5])\$[./A-Za-z0-9]{53}$`, account.Password.Hash(), "a costly hash slows every login")
		}
	})
}
