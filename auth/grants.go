package auth

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// MachineRef identifies a VM. A recreated VM has a different UID.
type MachineRef struct{ Namespace, Name, UID string }

// ID returns "<namespace>.<name>", regardless of the ID convention.
func (m MachineRef) ID() string { return bmc.SystemID(m.Namespace, m.Name) }

func (m MachineRef) compare(other MachineRef) int {
	return cmp.Or(cmp.Compare(m.Namespace, other.Namespace), cmp.Compare(m.Name, other.Name), cmp.Compare(m.UID, other.UID))
}

// Grants is what a caller may see: either whole chassis, or exposed VMs by namespace and individually. The zero value
// grants nothing.
type Grants struct {
	all        bool
	names      []ChassisName // sorted, unique
	namespaces []string      // likewise
	machines   []MachineRef  // likewise
	key        string
}

// NewGrants grants the given chassis. [AllChassis] grants everything.
func NewGrants(names ...ChassisName) Grants {
	if slices.Contains(names, AllChassis) {
		return Grants{all: true, key: string(AllChassis)}
	}
	sorted := slices.Clone(names)
	slices.Sort(sorted)
	g := Grants{names: slices.Compact(sorted)}
	var key []byte
	for _, n := range g.names {
		key = append(append(key, n...), '/')
	}
	g.key = string(key)
	return g
}

// NewMachineGrants grants the given VMs, if they are exposed, but not their chassis.
func NewMachineGrants(machines ...MachineRef) Grants {
	sorted := slices.Clone(machines)
	slices.SortFunc(sorted, MachineRef.compare)
	g := Grants{machines: slices.Compact(sorted)}
	var key []byte
	for _, m := range g.machines {
		key = append(append(append(append(key, '!'), m.ID()...), '/'), m.UID...) // no chassis has this character
	}
	g.key = string(key)
	return g
}

// NewNamespaceGrants is like [NewMachineGrants], and also grants all exposed VMs in the namespaces.
func NewNamespaceGrants(namespaces []string, machines ...MachineRef) Grants {
	g := NewMachineGrants(machines...)
	g.namespaces = slices.Compact(slices.Sorted(slices.Values(namespaces)))
	for _, namespace := range g.namespaces {
		g.key += "," + namespace // no chassis has a comma
	}
	return g
}

// All reports whether every chassis is granted, as service-wide operations require.
func (g Grants) All() bool { return g.all }

// Names returns the granted chassis, sorted, or only [AllChassis].
func (g Grants) Names() []ChassisName {
	if g.all {
		return []ChassisName{AllChassis}
	}
	return slices.Clone(g.names)
}

// Has reports whether the chassis is granted.
func (g Grants) Has(name ChassisName) bool {
	if g.all {
		return true
	}
	_, found := slices.BinarySearch(g.names, name)
	return found
}

// HasMachine reports whether the VM is granted individually or by namespace.
func (g Grants) HasMachine(m MachineRef) bool {
	if g.HasNamespace(m.Namespace) {
		return true
	}
	_, found := slices.BinarySearchFunc(g.machines, m, MachineRef.compare)
	return found
}

// Machines returns the individually granted VMs, sorted. Do not modify them.
func (g Grants) Machines() []MachineRef { return g.machines }

// HasNamespace reports whether all exposed VMs in the namespace are granted.
func (g Grants) HasNamespace(namespace string) bool {
	_, found := slices.BinarySearch(g.namespaces, namespace)
	return found
}

// HasIn reports whether any VM in the namespace is granted individually or by namespace.
func (g Grants) HasIn(namespace string) bool {
	if g.HasNamespace(namespace) {
		return true
	}
	_, found := slices.BinarySearchFunc(g.machines, namespace, func(m MachineRef, ns string) int { return cmp.Compare(m.Namespace, ns) })
	return found
}

// Places returns a tenant key, equal for grants of the same chassis or of VMs in the same namespaces.
func (g Grants) Places() string {
	if len(g.machines) == 0 {
		return g.key
	}
	namespaces := slices.Clone(g.namespaces)
	for i := range g.machines {
		namespaces = append(namespaces, g.machines[i].Namespace)
	}
	slices.Sort(namespaces)
	return ":" + strings.Join(slices.Compact(namespaces), ":")
}

// Key returns a cache key that is equal only for equal grants.
func (g Grants) Key() string { return g.key }
