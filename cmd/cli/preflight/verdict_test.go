package preflight

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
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

func TestTheVerdictIsNotPassedWhileACheckIsNotMade(t *testing.T) {
	for name, c := range map[string]struct {
		skipped []preflight.Check
		want    string
	}{
		"before the members exist": {[]preflight.Check{"bmc"}, `
These checks were not made: bmc.
Preflight is incomplete. Failed: 0, warnings: 0, not checked: 1, passed: 1.
`},
		"without access to other namespaces": {[]preflight.Check{"hosts", "vip", "vip"}, `
These checks were not made: hosts, vip.
Whether the members fit is unknown. After you apply the control plane, read its conditions PreflightPassed, Placed and FailoverReady.
Preflight is incomplete. Failed: 0, warnings: 0, not checked: 3, passed: 1.
`},
	} {
		t.Run(name, func(t *testing.T) {
			report := preflight.Report{preflight.Passed.Because("Good.")}
			for _, check := range c.skipped {
				report.Add(check, preflight.NotChecked.Because("Denied."))
			}
			var out strings.Builder
			require.NoError(t, writeText(&out, report, false))
			_, verdict, _ := strings.Cut(out.String(), "\n\n")
			require.Equal(t, c.want, "\n"+verdict)
			require.NoError(t, cmdutil.ReportFindings(report, false), "scripts rely on the exit code")
		})
	}
}
