package auth

import "slices"

// Chassis is a named selection of one namespace's VMs that can be granted to users.
type Chassis struct {
	Name        ChassisName
	Namespace   string
	Description string
	// Labels, if set, must all match the VM's labels.
	Labels map[string]string
	// Names, if set, must contain the VM's name.
	Names []string
	// Empty makes the chassis select no VM.
	Empty bool

	declared bool
}

// Declared reports whether [Exposure.With] added this chassis. It is then named [AllChassis], so that no other chassis
// grant covers it.
func (c *Chassis) Declared() bool { return c.declared }

// Selects reports whether the chassis contains the VM.
func (c *Chassis) Selects(namespace, name string, labels map[string]string) bool {
	if c.declared || c.Empty || c.Namespace != namespace || len(c.Names) > 0 && !slices.Contains(c.Names, name) {
		return false
	}
	for key, want := range c.Labels {
		if got, ok := labels[key]; !ok || got != want {
			return false
		}
	}
	return true
}

// Exposure is an immutable list of chassis: the configured ones in order, then the declared ones. A VM that is in none
// is hidden from every caller.
type Exposure struct {
	chassis     []Chassis
	byNamespace map[string][]int
	declared    map[MachineRef]int // index into chassis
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

// With returns a copy of the configured exposure e that also exposes the given VMs.
func (e *Exposure) With(machines []MachineRef) *Exposure {
	chassis, declared := slices.Clone(e.chassis), make(map[MachineRef]int, len(machines))
	sorted := slices.SortedFunc(slices.Values(machines), MachineRef.compare)
	for i, m := range sorted {
		if i == 0 || sorted[i-1].Namespace != m.Namespace {
			chassis = append(chassis, Chassis{Name: AllChassis, Namespace: m.Namespace, declared: true})
		}
		declared[m] = len(chassis) - 1
	}
	extended := NewExposure(chassis)
	extended.declared = declared
	return extended
}

// Declares returns the index of the VM's declared chassis, if any.
func (e *Exposure) Declares(m MachineRef) (int, bool) {
	i, ok := e.declared[m]
	return i, ok
}

// Chassis returns the list. Do not modify it.
func (e *Exposure) Chassis() []Chassis { return e.chassis }

// Namespaces returns the namespaces of all chassis, sorted.
func (e *Exposure) Namespaces() []string {
	names := make([]string, 0, len(e.byNamespace))
	for ns := range e.byNamespace {
		names = append(names, ns)
	}
	slices.Sort(names)
	return names
}

// Of appends the ascending [Exposure.Chassis] indexes of the configured chassis that contain the VM.
func (e *Exposure) Of(into []int, namespace, name string, labels map[string]string) []int {
	for _, i := range e.byNamespace[namespace] {
		if e.chassis[i].Selects(namespace, name, labels) {
			into = append(into, i)
		}
	}
	return into
}
