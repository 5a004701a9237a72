package hosting

import "strings"

// Namespaces lists, separated by commas, the namespaces whose control planes the controller manages. Empty means all.
// The controller reads and guards control planes elsewhere too, but changes nothing there and reads no Secret.
type Namespaces string

// Names returns nil for all namespaces.
func (n Namespaces) Names() []string {
	if n == "" {
		return nil
	}
	return strings.Split(string(n), ",")
}

// Contains reports whether the controller manages the namespace's control planes.
func (n Namespaces) Contains(namespace string) bool {
	return CoversNamespace(string(n), namespace)
}
