package redfish

import (
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	// Limits in bytes that keep client input from flooding an error body or the log. Every valid URI fits in maxShownPath.
	maxShownValue = 64
	maxShownPath  = 1024
)

const redacted = "(not shown)"

// displayValue prepares client input for an error message, redacting possible secrets.
func displayValue(name, value string) string {
	switch name {
	case "Password", "Image", "CertificateString", "ChallengePassword", "HttpHeaders", "Destination":
		return redacted
	}
	return text.Truncate(value, maxShownValue)
}

func joinValues[T ~string](values []T) string { return strings.Join(text.Strings(values), ", ") }
