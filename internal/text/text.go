// Package text prepares text from users, tenants and servers for messages, logs and terminals.
//
// It imports only the standard library.
package text

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Printable returns s on one line and without the characters that a terminal would interpret. Each run of those becomes
// one space.
func Printable(s string) string {
	s = strings.ToValidUTF8(s, "\n") // some terminals take single bytes above 0x7f for control characters
	var parts []string
	for part := range strings.FieldsFuncSeq(s, func(r rune) bool { return !unicode.IsPrint(r) }) {
		if part = strings.TrimSpace(part); part != "" {
			parts = append(parts, part)
		}
	}
	return strings.Join(parts, " ")
}

// maxExcerptBytes fits a few sentences.
const maxExcerptBytes = 300

// Excerpt is [Printable] with a limit on the length, for text that a tenant controls and others get to read.
func Excerpt(s string) string { return Printable(Truncate(s, maxExcerptBytes)) }

// Ellipsis is what [Truncate] appends.
const Ellipsis = "…"

// Truncate cuts s to maxBytes and then appends [Ellipsis]. It returns a shorter s as it is.
func Truncate(s string, maxBytes int) string {
	if len(s) <= maxBytes {
		return s
	}
	return Prefix(s, maxBytes) + Ellipsis
}

// Prefix returns at most maxBytes of s as valid UTF-8, for a field with a hard limit.
func Prefix(s string, maxBytes int) string {
	return strings.ToValidUTF8(s[:min(len(s), maxBytes)], "")
}

// Join joins the first limit items, and says how many more there are.
func Join(items []string, separator string, limit int) string {
	if len(items) > limit {
		items = append(slices.Clone(items[:limit]), fmt.Sprintf("and %d more", len(items)-limit))
	}
	return strings.Join(items, separator)
}

// Strings converts the values of an enum.
func Strings[T ~string](values []T) []string {
	all := make([]string, len(values))
	for i, value := range values {
		all[i] = string(value)
	}
	return all
}
