package risk

import "slices"

// Accepted is the parameter Oem.KubeVirt.AcceptedRisks: the risks that the user has agreed to. It is nil if the request
// has no such list, like that of a standard client.
type Accepted []ID

// Has reports whether the user has agreed to the risk.
func (a Accepted) Has(id ID) bool { return slices.Contains(a, id) }

// Equal tells an empty list from an absent one.
func (a Accepted) Equal(other Accepted) bool {
	return (a == nil) == (other == nil) && slices.Equal(a, other)
}

// With returns a copy of a list that also has the risk. A request without a list stays one.
func (a Accepted) With(id ID) Accepted {
	if a == nil {
		return nil
	}
	return append(Accepted{id}, a...).Known()
}

// Known returns the IDs that this version knows, sorted and each once. A newer client may send others.
func (a Accepted) Known() Accepted {
	if a == nil {
		return nil
	}
	return slices.DeleteFunc(All(), func(id ID) bool { return !a.Has(id) })
}
