package kubevirt

import (
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Convention is how a machine's canonical id is made.
type Convention string

const (
	// Enhanced ids are "<namespace>.<name>".
	Enhanced Convention = "enhanced"
	// Legacy ids are the bare name of the VM. One whose name an earlier of the caller's chassis has too, or
	// that looks like the enhanced id of another, keeps its enhanced id.
	Legacy Convention = "legacy"
)

// enhanced is the id that names the machine whatever the convention is.
func (k key) enhanced() string { return k.namespace + "." + k.name }

// found is a machine as the store had it at one moment.
type found struct {
	*machine
	epoch uint64
	lost  time.Time
	// id is the machine's canonical id for the caller.
	id redfish.SystemID
	// known is false while its instance may not have been read.
	known bool
}

// find is the machine that the id means to the caller; its machine is nil when there is none that the caller
// may see. Both forms of an id are accepted. The enhanced one comes first: a name can look like it.
func (s *store) find(who auth.Principal, id string, convention Convention) found {
	s.mu.RLock()
	defer s.mu.RUnlock()
	f := found{epoch: s.epoch, lost: s.lost, id: redfish.SystemID(id)}
	if f.machine = s.byKey(who, id); f.machine != nil && convention == Enhanced {
		f.known = s.known[f.namespace]
		return f
	}
	if f.machine == nil {
		f.machine = s.byName(who, id)
	}
	if f.machine != nil {
		f.id, f.known = s.canonical(who, f.key, convention), s.known[f.namespace]
	}
	return f
}

func (s *store) byKey(who auth.Principal, id string) *machine {
	namespace, name, ok := strings.Cut(id, ".") // a namespace has no dots, a name may
	if !ok {
		return nil
	}
	m := s.machines[key{namespace, name}]
	if m == nil || !s.visible(who, m) {
		return nil
	}
	return m
}

// byName is the machine of that name in the first of the caller's chassis that has one.
func (s *store) byName(who auth.Principal, name string) *machine {
	for i := range s.exposure.Chassis() {
		if m := s.inChassis(who, i, name); m != nil {
			return m
		}
	}
	return nil
}

// inChassis is the machine of that name in the chassis, if the caller may see it. To be declared gives no machine a bare
// name: a tenant could take that of another's.
func (s *store) inChassis(who auth.Principal, i int, name string) *machine {
	chassis := &s.exposure.Chassis()[i]
	k := key{chassis.Namespace, name}
	if _, member := s.members[i].set[k]; !member || chassis.Declared() {
		return nil
	}
	if m := s.machines[k]; who.Grants.Has(chassis.Name) || who.Grants.HasMachine(m.ref()) {
		return m
	}
	return nil
}

// ref names the machine, which must have a VM, to grants.
func (m *machine) ref() auth.MachineRef {
	return auth.MachineRef{Namespace: m.namespace, Name: m.name, UID: m.vm.uid}
}

// visible reports whether a chassis of the caller contains the machine, or one that is exposed is granted by itself.
func (s *store) visible(who auth.Principal, m *machine) bool {
	for _, i := range m.chassis {
		if who.Grants.Has(s.exposure.Chassis()[i].Name) {
			return true
		}
	}
	return len(m.chassis) > 0 && who.Grants.HasMachine(m.ref())
}

// canonical is the machine's canonical id for the caller. The caller holds the lock.
func (s *store) canonical(who auth.Principal, k key, convention Convention) redfish.SystemID {
	if convention == Legacy {
		if first := s.byName(who, k.name); first != nil && first.key == k && s.byKey(who, k.name) == nil {
			return redfish.SystemID(k.name)
		}
	}
	return redfish.SystemID(k.enhanced())
}

// resolve is the canonical id of the machine with that name in the named chassis; empty when the caller may
// see none.
func (s *store) resolve(who auth.Principal, in auth.ChassisName, name string, convention Convention) redfish.SystemID {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for i, c := range s.exposure.Chassis() {
		if c.Name == in && who.Grants.Has(in) {
			if m := s.inChassis(who, i, name); m != nil {
				return s.canonical(who, m.key, convention)
			}
		}
	}
	return ""
}

// tasks are the tasks of the machines that the caller may see.
func (s *store) tasks(who auth.Principal, now time.Time, convention Convention) []redfish.Task {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var all []redfish.Task
	for _, m := range s.machines {
		if m.hold == nil && m.media == nil || !s.visible(who, m) {
			continue
		}
		for _, t := range tasksOf(m, now) {
			t.System = s.canonical(who, m.key, convention)
			all = append(all, t)
		}
	}
	slices.SortFunc(all, func(a, b redfish.Task) int { return strings.Compare(string(a.ID), string(b.ID)) })
	return all
}

// knowsAll reports whether all machines of configured chassis that the caller may see have been read.
func (s *store) knowsAll(who auth.Principal) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for i := range s.reached(who, auth.AllChassis) {
		if c := &s.exposure.Chassis()[i]; !c.Declared() && !s.known[c.Namespace] {
			return false
		}
	}
	return true
}

// granted are the chassis that the caller is granted, in configured order.
func (s *store) granted(who auth.Principal) []*auth.Chassis {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var chassis []*auth.Chassis
	for i := range s.selected(who, auth.AllChassis) {
		if c := &s.exposure.Chassis()[i]; !c.Declared() {
			chassis = append(chassis, c)
		}
	}
	return chassis
}

// meant are the exposed machines that the id may mean: that of the enhanced id, and those of the bare name. The first is
// there without a UID when there is none, so that it takes as long to find out.
func (s *store) meant(id string) []auth.MachineRef {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var refs []auth.MachineRef
	exposed := s.exposure.Namespaces()
	if namespace, name, ok := strings.Cut(id, "."); ok && slices.Contains(exposed, namespace) && len(name) <= longestName {
		refs = append(refs, auth.MachineRef{Namespace: namespace, Name: name})
		if m := s.machines[key{namespace, name}]; m != nil && len(m.chassis) > 0 {
			refs[0] = m.ref()
		}
	}
	for _, namespace := range exposed {
		if m := s.machines[key{namespace, id}]; m != nil && len(m.chassis) > 0 {
			refs = append(refs, m.ref())
		}
	}
	return refs
}

// longestName is that of the longest name of a Kubernetes object.
const longestName = 253

// exposedIn are the exposed machines by namespace, sorted.
func (s *store) exposedIn() map[string][]key {
	s.mu.Lock()
	defer s.mu.Unlock()
	exposed := map[string][]key{}
	for i, c := range s.exposure.Chassis() {
		exposed[c.Namespace] = append(exposed[c.Namespace], s.members[i].list()...)
	}
	for namespace, keys := range exposed {
		slices.SortFunc(keys, key.compare)
		exposed[namespace] = slices.Compact(keys)
	}
	return exposed
}
