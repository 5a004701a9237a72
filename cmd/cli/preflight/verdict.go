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
	listed := report.With(preflight.Passed, preflight.NotChecked, preflight.Warning, preflight.Failed)
	listed = slices.DeleteFunc(listed, preflight.Result.IsLeftToController) // describeUnchecked names them
	if err := mergePlanes(listed).WriteText(w); err != nil {
		return err
	}
	count := func(status preflight.Status) int { return len(report.With(status)) }
	_, err := fmt.Fprintf(w, "\n%sPreflight %s. Failed: %d, warnings: %d, not checked: %d, passed: %d.\n",
		describeUnchecked(report), describeVerdict(report, isStrict),
		count(preflight.Failed), count(preflight.Warning), count(preflight.NotChecked), count(preflight.Passed))
	return err
}

// mergePlanes returns a result that several control planes share only once, with all their names.
func mergePlanes(report preflight.Report) (merged preflight.Report) {
	var planes text.Grouped[preflight.Result]
	for _, result := range report {
		plane := result.ControlPlane
		result.ControlPlane = ""
		planes.Add(plane, result)
	}
	for _, result := range planes.Keys() {
		result.ControlPlane = strings.Join(slices.Compact(planes.Names(result)), ", ")
		merged = append(merged, result)
	}
	return merged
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
func describeUnchecked(report preflight.Report) (lines string) {
	var denied, others []preflight.Check
	for _, result := range report.With(preflight.NotChecked) {
		checks := &others
		if result.IsLeftToController() {
			checks = &denied
		}
		if !slices.Contains(*checks, result.Check) {
			*checks = append(*checks, result.Check)
		}
	}
	if len(others) > 0 {
		lines += "These checks were not made: " + strings.Join(text.Strings(others), ", ") + ".\n"
	}
	if len(denied) > 0 {
		lines += "You lack the permissions for these checks, so they are left to the controller: " +
			strings.Join(text.Strings(denied), ", ") + ".\n"
	}
	isRoomUnknown := slices.Contains(slices.Concat(denied, others), preflight.CheckHosts)
	if isRoomUnknown {
		lines += "Whether the members fit is unknown. "
	}
	if isRoomUnknown || len(denied) > 0 {
		lines += "After you apply the control plane, read its conditions " +
			v1alpha1.PreflightPassed + ", " + v1alpha1.Placed + " and " + v1alpha1.FailoverReady + ".\n"
	}
	return lines
}
