package record

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The records are spelled out because they are stored.
func TestOnlyACopiedLoginIsRefused(t *testing.T) {
	const (
		own     = `{"v":1,"vm":"a","secret":"bmc"}`
		copied  = `{"v":1,"vm":"b","secret":"bmc"}`
		newer   = `{"v":2,"vm":"b","secret":"bmc"}`
		changed = `{"vm":["b"],"v":2}`
	)
	for name, tc := range map[string]struct{ secret, owner, original, next string }{
		"no login":                 {},
		"first sight":              {secret: "bmc", next: own},
		"original or restore":      {secret: "bmc", owner: own, next: own},
		"copy":                     {secret: "bmc", owner: copied, original: "b", next: copied},
		"copy with another Secret": {secret: "other", owner: copied, next: `{"v":1,"vm":"a","secret":"other"}`},
		"copy without a Secret":    {owner: copied},
		"not JSON":                 {secret: "bmc", owner: "b", next: own},
		"no version":               {secret: "bmc", owner: `{"vm":"b","secret":"bmc"}`, next: own},
		"no VM":                    {secret: "bmc", owner: `{"v":1,"secret":"bmc"}`, next: own},
		"newer format":             {secret: "bmc", owner: newer, next: newer},
		"newer with other types":   {secret: "bmc", owner: changed, next: changed},
	} {
		t.Run(name, func(t *testing.T) {
			login := VMLogin{Namespace: "cp1", Name: "a", Secret: tc.secret, Owner: tc.owner}
			require.Equal(t, tc.original, login.Original())
			require.Equal(t, tc.original != "", login.Check() != nil)
			require.Equal(t, tc.next, login.NextOwner())
		})
	}
}

func FuzzRecordingALoginOwnerSettles(f *testing.F) {
	f.Add("bmc", `{"v":1,"vm":"b","secret":"bmc"}`)
	f.Add("other", `{"v":1,"vm":"b","secret":"bmc"}`)
	f.Fuzz(func(t *testing.T, secret, owner string) {
		before := VMLogin{Name: "a", Secret: secret, Owner: owner}
		after := VMLogin{Name: "a", Secret: secret, Owner: before.NextOwner()}
		require.Equal(t, after.Owner, after.NextOwner())
		require.Equal(t, before.Original(), after.Original())
	})
}
