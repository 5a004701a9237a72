package kube

import "strings"

// IsQuotaExceeded reports whether a message quotes the refusal of a ResourceQuota.
func IsQuotaExceeded(message string) bool { return strings.Contains(message, "exceeded quota") }
