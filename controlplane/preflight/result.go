package preflight

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Check is the name of a check.
type Check string

// Status is the outcome of a check.
type Status string

// Status values. NotChecked means the check's input was unavailable.
const (
	Passed     Status = "Passed"
	Warning    Status = "Warning"
	Failed     Status = "Failed"
	NotChecked Status = "NotChecked"
)

// Result is one finding of a check. Tenants see Reason and Fix, which must not reveal other namespaces.
type Result struct {
	// ControlPlane is NAMESPACE/NAME if several were checked together.
	ControlPlane string `json:"controlPlane,omitempty"`

	Check  Check  `json:"check"`
	Status Status `json:"status"`
	Reason string `json:"reason"`
	Fix    string `json:"fix,omitempty"`
	// Detail is only for the user whose credentials read the cluster.
	Detail string `json:"detail,omitempty"`
	// command ends Fix. Tenants do not see it, because it may show the cluster's configuration.
	command string
	// isMissing marks a failure that ends when an object arrives.
	isMissing bool
	// isDoubtful marks a warning that the members may be delayed, or may not start. Other warnings are advice.
	isDoubtful bool
	// isUnrelatedToStart marks a result that says nothing about whether the members start. In a replacement, only the new
	// member counts.
	isUnrelatedToStart bool
	// isUnpredictable marks the warning that a member's pod cannot be predicted.
	isUnpredictable bool
	// isLeftToController marks a check that the user may not make, and whose answer is in the control plane's conditions.
	isLeftToController bool
	// isProvisional marks a warning that depends on other control planes.
	isProvisional bool
}

// Because returns a result with this status and a formatted reason.
func (s Status) Because(format string, args ...any) Result {
	return Result{Status: s, Reason: fmt.Sprintf(format, args...)}
}

// missing returns the failure of members that wait for something that can still arrive, such as a Secret.
func missing(format string, args ...any) Result {
	r := Failed.Because(format, args...)
	r.isMissing = true
	return r
}

// doubtful returns the warning that the members may be delayed, or may not start.
func doubtful(format string, args ...any) Result {
	r := Warning.Because(format, args...)
	r.isDoubtful = true
	return r
}

// denied returns the result of a check that the user may not make. The controller may, so a team needs no more permissions.
func denied(format string, args ...any) Result {
	r := NotChecked.Because(format, args...).WithFix(fixPermissions)
	r.isLeftToController = true
	return r
}

func (r Result) unrelatedToStart() Result {
	r.isUnrelatedToStart = true
	return r
}

// PreventsStart reports whether the result is a failure that keeps a member from starting.
func (r Result) PreventsStart() bool { return r.Status == Failed && !r.isUnrelatedToStart }

// DoubtsStart reports whether the result is a warning that a member may be delayed, or may not start.
func (r Result) DoubtsStart() bool { return r.isDoubtful && !r.isUnrelatedToStart }

// IsUnpredictable reports whether the result says that a member has settings whose effect on its pod is unknown.
func (r Result) IsUnpredictable() bool { return r.isUnpredictable }

// LeavesStartUnknown reports whether the result is of a check that was not made, and might have prevented the start.
func (r Result) LeavesStartUnknown() bool { return r.Status == NotChecked && !r.isUnrelatedToStart }

// IsLeftToController reports whether the user may not make the check, and gets its answer from the control plane's conditions.
func (r Result) IsLeftToController() bool { return r.isLeftToController }

// WithFix adds a remedy.
func (r Result) WithFix(fix string) Result {
	r.Fix = fix
	return r
}

// withCommand adds a shell command that applies the fix.
func (r Result) withCommand(command string) Result {
	r.command = command
	r.Fix += ": " + command
	return r
}

func (r Result) fixForTenants() string {
	if r.command == "" {
		return r.Fix
	}
	return strings.TrimSuffix(r.Fix, ": "+r.command) + "; `kubevirt-redfish preflight` prints the command"
}

func (r Result) withDetail(detail string) Result {
	r.Detail = detail
	return r
}

// Report lists results in check order.
type Report []Result

// Add appends the results of a check.
func (r *Report) Add(check Check, results ...Result) {
	for _, result := range results {
		result.Check = check
		*r = append(*r, result)
	}
}

// With returns the results that have the given statuses, in that order.
func (r Report) With(statuses ...Status) (matches Report) {
	for _, status := range statuses {
		matches = append(matches, slices.DeleteFunc(slices.Clone(r), func(r Result) bool { return r.Status != status })...)
	}
	return matches
}

// Verdict returns the condition's reason: Passed, PassedWithWarnings (which includes NotChecked) or Failed.
func (r Report) Verdict() string {
	switch {
	case len(r.With(Failed)) > 0:
		return v1alpha1.ReasonPreflightFailed
	case len(r.With(Warning, NotChecked)) > 0:
		return v1alpha1.ReasonPreflightPassedWithWarnings
	default:
		return v1alpha1.ReasonPreflightPassed
	}
}

// WriteText writes a line for each result, and its detail and fix below it.
func (r Report) WriteText(w io.Writer) error {
	var text bytes.Buffer
	for _, result := range r {
		subject := string(result.Check)
		if result.ControlPlane != "" {
			subject = result.ControlPlane + ": " + subject
		}
		fmt.Fprintf(&text, "%-10s  %s: %s\n", result.Status, subject, result.Reason)
		if result.Detail != "" {
			fmt.Fprintf(&text, "%12sseen: %s\n", "", result.Detail)
		}
		if result.Fix != "" {
			fmt.Fprintf(&text, "%12sfix: %s\n", "", result.Fix)
		}
	}
	_, err := text.WriteTo(w)
	return err
}

// WriteJSON writes verdict and results as one object.
func (r Report) WriteJSON(w io.Writer) error {
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(map[string]any{"verdict": r.Verdict(), "results": r})
}

// orPassed returns r, or a Passed result if r is empty.
func (r Report) orPassed(format string, args ...any) Report {
	if len(r) > 0 {
		return r
	}
	return Report{Passed.Because(format, args...)}
}

func joinTruncated(items []string) string { return text.Join(items, "; ", 6) }
