package record

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const storedReport = `{"v":1,"vm":"a","controlPlane":"prod","members":["prod-0"],"established":true,"vmi":"b","phase":"Installing",` +
	`"maintenance":"Soon.","unused":{"claims":{"prod-0-root":"c"},"until":"2026-07-01T12:00:00Z"}}`

func TestMemberReportFormatIsStable(t *testing.T) {
	require.JSONEq(t, storedReport, ParseMemberReport(storedReport).String())
	require.True(t, ParseMemberReport(storedReport).Describes("a", "prod"))
	require.Nil(t, ParseMemberReport(""))
}

func TestUnreadableReportIsAboutNoVM(t *testing.T) {
	for _, value := range []string{
		"{", "null", strings.Replace(storedReport, `"v":1`, `"v":2`, 1), strings.Replace(storedReport, "2026", "never", 1), storedReport + strings.Repeat(" ", maxReportBytes),
	} {
		require.Equal(t, &MemberReport{}, ParseMemberReport(value))
	}
}

func FuzzParseMemberReport(f *testing.F) {
	f.Add(storedReport)
	f.Add(`{"v":1,"vm":"a","phase":"Splendid","maintenance":"a\u001b[2J"}`)
	f.Fuzz(func(t *testing.T, value string) {
		if r := ParseMemberReport(value); r != nil && r.VM != "" {
			require.Contains(t, memberPhases, r.Phase)
			require.NotContains(t, r.Maintenance, "\x1b")
		}
	})
}
