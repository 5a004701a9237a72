package redfish

import "strings"

const (
	// Limits in bytes on echoed input. Every valid URI fits in maxShownPath.
	maxShownValue = 64
	maxShownPath  = 1024
)

// truncate keeps client input from flooding an error body or the log.
func truncate(text string, maxLen int) string {
	if len(text) <= maxLen {
		return text
	}
	return strings.ToValidUTF8(text[:maxLen], "") + "…"
}

const redacted = "(not shown)"

// displayValue prepares client input for an error message, redacting possible secrets.
func displayValue(name, value string) string {
	switch name {
	case "Password", "Image", "CertificateString", "ChallengePassword", "HttpHeaders", "Destination":
		return redacted
	}
	return truncate(value, maxShownValue)
}

func toStrings[T ~string](values []T) []string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = string(value)
	}
	return texts
}

func joinValues[T ~string](values []T) string {
	text := make([]string, len(values))
	for i, v := range values {
		text[i] = string(v)
	}
	return strings.Join(text, ", ")
}
