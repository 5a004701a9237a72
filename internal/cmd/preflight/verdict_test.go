package preflight

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

func TestTheVerdictSaysFailedWheneverTheCommandFails(t *testing.T) {
	for _, status := range []preflight.Status{preflight.Passed, preflight.NotChecked, preflight.Warning, preflight.Failed} {
		for _, isStrict := range []bool{false, true} {
			report := preflight.Report{status.Because("A reason.")}
			var out strings.Builder
			require.NoError(t, writeText(&out, report, isStrict))
			require.Equal(t, cmdutil.ReportFindings(report, isStrict) != nil, strings.Contains(out.String(), "Preflight failed"), out.String())
		}
	}
}

func TestOutputEndsWithTheProblemsAndACount(t *testing.T) {
	var report preflight.Report
	report.Add("a", preflight.Failed.Because("Bad.").WithFix("mend it"), preflight.Passed.Because("Good."), preflight.Warning.Because("Odd."))
	var out strings.Builder
	require.NoError(t, writeText(&out, report, false))
	require.Equal(t, `Passed      a: Good.
Warning     a: Odd.
Failed      a: Bad.
            fix: mend it

Preflight failed. Failed: 1, warnings: 1, not checked: 0, passed: 1.
`, out.String())
}
