package creation

import (
	"fmt"
	"strings"
)

// Check names a check, as preflight prints it.
type Check string

// The checks.
const (
	CheckNamespace  Check = "namespace"
	CheckImage      Check = "image"
	CheckUserData   Check = "user-data"
	CheckVolumes    Check = "volumes"
	CheckBMCSecrets Check = "bmc-secret"
	CheckQuota      Check = "quota"
	CheckLimitRange Check = "limit-range"
)

// Severity says what a result means for the members.
type Severity int

// The severities.
const (
	// Fine means that the check has passed.
	Fine Severity = iota
	// Unchecked means that the check could not be made.
	Unchecked
	// Doubtful means that the members may be delayed, or may not start.
	Doubtful
	// Missing means that the members wait for something that can still arrive, such as a Secret.
	Missing
	// Fatal means that the members do not start until the spec or the cluster's configuration changes.
	Fatal
)

// Result is what a check has found. Reason can be part of an error message.
type Result struct {
	Check    Check
	Severity Severity
	Reason   string
	Fix      string
}

// Sentence returns the reason as a sentence of its own.
func (r Result) Sentence() string { return strings.ToUpper(r.Reason[:1]) + r.Reason[1:] + "." }

// Results lists results in the order of the checks.
type Results []Result

func (s Severity) because(format string, args ...any) Result {
	return Result{Severity: s, Reason: fmt.Sprintf(format, args...)}
}

func (r Result) withFix(fix string) Result {
	r.Fix = fix
	return r
}

func (all Results) of(check Check) Results {
	for i := range all {
		all[i].Check = check
	}
	return all
}

// orFine returns all, or one result that has passed if it is empty.
func (all Results) orFine(reason string) Results {
	if len(all) > 0 {
		return all
	}
	return Results{Fine.because("%s", reason)}
}
