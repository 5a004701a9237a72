package auth

import "slices"

// Chassis selects the machines of one namespace under one name that can be granted to users.
type Chassis struct {
	Name        ChassisName
	Namespace   string
	Description string
	// Labels must all be on the machine, with exactly these values. Empty selects by Names alone.
	Labels map[string]string
	// Names, when not empty, must contain the machine's name.
	Names []string

	declared bool
}

// Declared reports whether this is no configured chassis, but holds what [Exposure.With] has added in a namespace. Its name
// is [AllChassis], so that no other grant of chassis covers it.
func (c *Chassis) Declared() bool { return c.declared }

// Selects reports whether the chassis contains the machine.
func (c *Chassis) Selects(namespace, name string, labels map[string]string) bool {
	if c.declared || c.Namespace != namespace || len(c.Names) > 0 && !slices.Contains(c.Names, name) {
		return false
	}
	for key, want := range c.Labels {
		if got, ok := labels[key]; !ok || got != want {
			return false
		}
	}
	return true
}

// Exposure is the immutable list of configured chassis, in the order of the configuration, and of declared ones
// behind them. A machine that is in none does not exist for any caller.
type Exposure struct {
	chassis     []Chassis
	byNamespace map[string][]int
	declared    map[MachineRef]int // the index of its chassis
}

// NewExposure indexes the chassis. The caller must not change them afterwards.
func NewExposure(chassis []Chassis) *Exposure {
	e := &Exposure{chassis: chassis, byNamespace: map[string][]int{}}
	for i := range chassis {
		ns := chassis[i].Namespace
		e.byNamespace[ns] = append(e.byNamespace[ns], i)
	}
	return e
}

// With is the configured exposure e and these machines, whatever its chassis select.
func (e *Exposure) With(machines []MachineRef) *Exposure {
	chassis, declared := slices.Clone(e.chassis), make(map[MachineRef]int, len(machines))
	sorted := slices.SortedFunc(slices.Values(machines), MachineRef.compare)
	for i, m := range sorted {
		if i == 0 || sorted[i-1].Namespace != m.Namespace {
			chassis = append(chassis, Chassis{Name: AllChassis, Namespace: m.Namespace, declared: true})
		}
		declared[m] = len(chassis) - 1
	}
	with := NewExposure(chassis)
	with.declared = declared
	return with
}

// Declares is the index of the declared chassis that holds the machine, if one does.
func (e *Exposure) Declares(m MachineRef) (int, bool) {
	i, ok := e.declared[m]
	return i, ok
}

// Chassis is the list, in order. It must not be changed.
func (e *Exposure) Chassis() []Chassis { return e.chassis }

// Namespaces are the namespaces of all chassis, sorted.
func (e *Exposure) Namespaces() []string {
	names := make([]string, 0, len(e.byNamespace))
	for ns := range e.byNamespace {
		names = append(names, ns)
	}
	slices.Sort(names)
	return names
}

// Of appends to into the indexes (in [Exposure.Chassis]) of the configured chassis that contain the machine, ascending.
func (e *Exposure) Of(into []int, namespace, name string, labels map[string]string) []int {
	for _, i := range e.byNamespace[namespace] {
		if e.chassis[i].Selects(namespace, name, labels) {
			into = append(into, i)
		}
	}
	return into
}
