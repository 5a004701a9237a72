package record

import (
	"strings"
	"time"
)

// ResetClaimTTL is how long the claim of a reset counts if that never shows.
const ResetClaimTTL = time.Minute

// ResetClaim returns the value of the annotation markers.ResetClaim, which announces that a VMI is about to go down. The
// value has a start and no end, so a shorter claim is written as one that began earlier.
func ResetClaim(vmi string, expires time.Time) string {
	return vmi + " " + expires.Add(-ResetClaimTTL).UTC().Format(time.RFC3339Nano)
}

// ClaimedVMI returns the UID in a claim, or "" if the claim is absent, invalid or expired.
func ClaimedVMI(claim string, now time.Time) string {
	uid, text, _ := strings.Cut(claim, " ")
	if since, err := time.Parse(time.RFC3339, text); err != nil || now.Sub(since).Abs() >= ResetClaimTTL {
		return ""
	}
	return uid
}
