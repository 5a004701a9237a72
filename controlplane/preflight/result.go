package preflight

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Check is the name of a check.
type Check string

// Status is how a check has ended.
type Status string

// The statuses. NotChecked is for what could not be looked at.
const (
	Passed     Status = "Passed"
	Warning    Status = "Warning"
	Failed     Status = "Failed"
	NotChecked Status = "NotChecked"
)

// Result is one thing that a check has seen. Tenants read Reason and Fix, which tell nothing of other namespaces.
type Result struct {
	Check  Check  `json:"check"`
	Status Status `json:"status"`
	Reason string `json:"reason"`
	Fix    string `json:"fix,omitempty"`
	// Detail is only for the one with whose rights the cluster was read.
	Detail string `json:"detail,omitempty"`
}

// Because is a result with this status and a formatted reason.
func (s Status) Because(format string, args ...any) Result {
	return Result{Status: s, Reason: fmt.Sprintf(format, args...)}
}

// WithFix adds what to do.
func (r Result) WithFix(fix string) Result {
	r.Fix = fix
	return r
}

func (r Result) withDetail(detail string) Result {
	r.Detail = detail
	return r
}

// Report is results in the order of their checks.
type Report []Result

// Add appends the results of a check.
func (r *Report) Add(check Check, results ...Result) {
	for _, result := range results {
		result.Check = check
		*r = append(*r, result)
	}
}

// With are the results that have one of the statuses, in the order of these.
func (r Report) With(statuses ...Status) (some Report) {
	for _, status := range statuses {
		some = append(some, slices.DeleteFunc(slices.Clone(r), func(r Result) bool { return r.Status != status })...)
	}
	return some
}

// Verdict is the reason of the condition: Passed, PassedWithWarnings (also when something was not checked) or Failed.
func (r Report) Verdict() string {
	switch {
	case len(r.With(Failed)) > 0:
		return string(Failed)
	case len(r.With(Warning, NotChecked)) > 0:
		return "PassedWithWarnings"
	default:
		return string(Passed)
	}
}

// WriteText writes a line for each result, and its detail and fix below it.
func (r Report) WriteText(w io.Writer) error {
	var text bytes.Buffer
	for _, result := range r {
		fmt.Fprintf(&text, "%-10s  %s: %s\n", result.Status, result.Check, result.Reason)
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

// orPassed is the problems, or without any a result that has passed.
func (r Report) orPassed(format string, args ...any) Report {
	if len(r) > 0 {
		return r
	}
	return Report{Passed.Because(format, args...)}
}

// few joins the first texts and counts the others.
func few(texts []string) string {
	const most = 6
	if len(texts) > most {
		return fmt.Sprintf("%s; and %d more", strings.Join(texts[:most], "; "), len(texts)-most)
	}
	return strings.Join(texts, "; ")
}
