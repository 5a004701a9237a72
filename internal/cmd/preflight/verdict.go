package preflight

import (
	"fmt"
	"io"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// writeText ends with the problems, the worst of them last, and a count, because that is what stays on the screen.
func writeText(w io.Writer, report preflight.Report, isStrict bool) error {
	if err := report.With(preflight.Passed, preflight.NotChecked, preflight.Warning, preflight.Failed).WriteText(w); err != nil {
		return err
	}
	verdict := map[string]string{
		v1alpha1.ReasonPreflightPassed:             "passed",
		v1alpha1.ReasonPreflightPassedWithWarnings: "passed with warnings",
		v1alpha1.ReasonPreflightFailed:             "failed",
	}[report.Verdict()]
	if isStrict && report.Verdict() == v1alpha1.ReasonPreflightPassedWithWarnings {
		verdict = "failed because of --strict"
	}
	count := func(status preflight.Status) int { return len(report.With(status)) }
	_, err := fmt.Fprintf(w, "\nPreflight %s. Failed: %d, warnings: %d, not checked: %d, passed: %d.\n",
		verdict, count(preflight.Failed), count(preflight.Warning), count(preflight.NotChecked), count(preflight.Passed))
	return err
}
