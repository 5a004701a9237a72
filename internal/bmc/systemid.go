package bmc

import "strings"

// SystemID returns the ID that a VM has under every convention. It is also called the enhanced ID, as opposed to a bare name.
func SystemID(namespace, name string) string { return namespace + "." + name }

// SplitSystemID is the inverse of [SystemID]. A namespace has no dots, whereas a name may. ok is false for a name without one.
func SplitSystemID(id string) (namespace, name string, ok bool) { return strings.Cut(id, ".") }

// IsSystemID reports whether text is one segment of a path.
func IsSystemID(text string) bool {
	return strings.Trim(text, ".") != "" && !strings.Contains(text, "/")
}
