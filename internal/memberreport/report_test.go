package memberreport

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const stored = `{"v":1,"vm":"a","controlPlane":"prod","members":["prod-0"],"established":true,"vmi":"b","phase":"Installing",` +
	`"maintenance":"Soon.","unused":{"claims":{"prod-0-root":"c"},"until":"2026-07-01T12:00:00Z"}}`

func TestFormatIsStable(t *testing.T) {
	require.JSONEq(t, stored, Parse(stored).String())
	require.True(t, Parse(stored).Describes("a", "prod"))
	require.Nil(t, Parse(""))
}

func TestUnreadableReportIsAboutNoVM(t *testing.T) {
	for _, value := range []string{
		"{", "null", strings.Replace(stored, `"v":1`, `"v":2`, 1), strings.Replace(stored, "2026", "never", 1), stored + strings.Repeat(" ", maxBytes),
	} {
		require.Equal(t, &Report{}, Parse(value))
	}
}

func FuzzParse(f *testing.F) {
	f.Add(stored)
	f.Add(`{"v":1,"vm":"a","phase":"Splendid","maintenance":"a\u001b[2J"}`)
	f.Fuzz(func(t *testing.T, value string) {
		if r := Parse(value); r != nil && r.VM != "" {
			require.Contains(t, phases, r.Phase)
			require.NotContains(t, r.Maintenance, "\x1b")
		}
	})
}
