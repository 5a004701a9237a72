package preflight

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// writeText ends with the problems, the worst of them last, and a count, because that is what stays on the screen.
func writeText(w io.Writer, report preflight.Report, isStrict bool) error {
	if err := report.With(preflight.Passed, preflight.NotChecked, preflight.Warning, preflight.Failed).WriteText(w); err != nil {
		return err
	}
	count := func(status preflight.Status) int { return len(report.With(status)) }
	_, err := fmt.Fprintf(w, "\n%sPreflight %s. Failed: %d, warnings: %d, not checked: %d, passed: %d.\n",
		describeUnchecked(report), describeVerdict(report, isStrict),
		count(preflight.Failed), count(preflight.Warning), count(preflight.NotChecked), count(preflight.Passed))
	return err
}

// describeVerdict says "passed" only if every check was made.
func describeVerdict(report preflight.Report, isStrict bool) string {
	switch {
	case report.Verdict() == v1alpha1.ReasonPreflightFailed:
		return "failed"
	case report.Verdict() == v1alpha1.ReasonPreflightPassed:
		return "passed"
	case isStrict:
		return "failed because of --strict"
	case len(report.With(preflight.NotChecked)) > 0:
		return "is incomplete"
	default:
		return "passed with warnings"
	}
}

// describeUnchecked returns whole lines, or "" if every check was made.
func describeUnchecked(report preflight.Report) string {
	var checks []preflight.Check
	for _, result := range report.With(preflight.NotChecked) {
		if !slices.Contains(checks, result.Check) {
			checks = append(checks, result.Check)
		}
	}
	if len(checks) == 0 {
		return ""
	}
	lines := "These checks were not made: " + strings.Join(text.Strings(checks), ", ") + ".\n"
	if slices.Contains(checks, preflight.CheckHosts) { // it needs the pods of all namespaces, which a team may not list
		lines += "Whether the members fit is unknown. After you apply the control plane, read its conditions " +
			v1alpha1.PreflightPassed + ", " + v1alpha1.Placed + " and " + v1alpha1.FailoverReady + ".\n"
	}
	return lines
}
