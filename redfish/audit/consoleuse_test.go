package audit

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestStoredConsoleUseIsStable(t *testing.T) {
	const value = `{"v":1,"console":"c","user":"u","session":"s","since":"2026-01-02T03:04:05Z","at":"2026-01-02T03:04:06Z","takesOver":true,"closed":true}`
	use, ok := ParseConsoleUse(value)
	require.True(t, ok)
	require.JSONEq(t, value, use.String())
	for _, invalid := range []string{"", "null", `{"v":2}`, ConsoleUse{User: strings.Repeat("x", 5000)}.String()} {
		_, ok := ParseConsoleUse(invalid)
		require.False(t, ok, invalid)
	}
}

func TestCurrentUseIsTheNewestThatGoesOn(t *testing.T) {
	now := time.Unix(1e9, 0)
	opened := func(user string, ago time.Duration) ConsoleUse {
		return ConsoleUse{Console: "serial", User: user, Since: now.Add(-ago), At: now.Add(-ago)}
	}
	closed := func(use ConsoleUse) ConsoleUse {
		use.Closed = true
		return use
	}
	ann, bob, old := opened("ann", time.Minute), opened("bob", time.Second), opened("old", time.Hour)
	renewed, takeover, screen := old, bob, bob
	renewed.At = now.Add(-ConsoleRenewal)
	takeover.TakesOver = true
	screen.Console = "screen"
	for name, tc := range map[string]struct {
		records []ConsoleUse
		want    string
	}{
		"closed":                {[]ConsoleUse{ann, closed(ann)}, ""},
		"another console":       {[]ConsoleUse{ann, screen}, "ann"},
		"two":                   {[]ConsoleUse{ann, bob}, "bob"},
		"a later one gave up":   {[]ConsoleUse{ann, bob, closed(bob)}, "ann"},
		"a takeover that ended": {[]ConsoleUse{ann, takeover, closed(takeover)}, ""},
		"its replica crashed":   {[]ConsoleUse{old}, ""},
		"renewed":               {[]ConsoleUse{old, renewed}, "old"},
	} {
		for range 2 {
			use, found := CurrentUse(tc.records, "serial", now)
			require.Equal(t, tc.want, use.User, name)
			require.Equal(t, tc.want != "", found, name)
			slices.Reverse(tc.records)
		}
	}
}
