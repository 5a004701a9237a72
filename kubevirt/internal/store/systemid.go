package store

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Convention selects the form of canonical system IDs.
type Convention string

const (
	// Enhanced IDs are "<namespace>.<name>".
	Enhanced Convention = "enhanced"
	// Legacy IDs are the VM's name. A VM keeps its enhanced ID if its name means another VM to the client, is contested,
	// or could be another VM's enhanced ID.
	Legacy Convention = "legacy"
)

func (s *Store) byID(principal auth.Principal, id string, convention Convention) *model.Machine {
	if m := s.byEnhancedID(principal, id); m != nil || !s.isBareName(principal, id, convention) {
		return m
	}
	return s.byName(principal, id)
}

// isBareName reports whether the ID is a VM's name without its namespace. That must not depend on which VMs or control
// planes exist, or a tenant's VM named "red.db" would answer for the VM db of the namespace red while that is absent.
func (s *Store) isBareName(principal auth.Principal, id string, convention Convention) bool {
	namespace, name, hasDot := bmc.SplitSystemID(id)
	if convention != Legacy {
		return !hasDot && !s.spansNamespaces(principal)
	}
	if !hasDot {
		return true
	}
	hasChassis := slices.ContainsFunc(s.exposure.Chassis(), func(c auth.Chassis) bool { return c.Namespace == namespace && !c.Declared() })
	// Members of control planes need no chassis, so they can appear in any namespace. Their names have no dots.
	limitedToChassis := !principal.Grants.All() && len(principal.Grants.Names()) > 0
	mayBeMember := !limitedToChassis && !strings.Contains(name, ".")
	return !hasChassis && !mayBeMember
}

func (s *Store) byEnhancedID(principal auth.Principal, id string) *model.Machine {
	namespace, name, ok := bmc.SplitSystemID(id)
	if !ok {
		return nil
	}
	m := s.machines[model.Key{Namespace: namespace, Name: name}]
	if m == nil || !s.isVisible(principal, m) {
		return nil
	}
	return m
}

// byName returns the named machine from the first of the principal's chassis that has one.
func (s *Store) byName(principal auth.Principal, name string) *model.Machine {
	for i := range s.exposure.Chassis() {
		if m := s.inChassis(principal, i, name); m != nil {
			return m
		}
	}
	return nil
}

// spansNamespaces reports whether the principal can see configured chassis in several namespaces, whichever VMs those have.
func (s *Store) spansNamespaces(principal auth.Principal) bool {
	var first string
	for i := range s.relevantChassis(principal, auth.AllChassis) {
		if c := &s.exposure.Chassis()[i]; !c.Declared() {
			if first = cmp.Or(first, c.Namespace); first != c.Namespace {
				return true
			}
		}
	}
	return false
}

// contenders returns nil if the ID means the machine that was found for it. Otherwise it is a bare name with which clients may
// mean an older VM, and the result has the enhanced IDs to use instead. That VM is in a later chassis of the principal, or is gone.
func (s *Store) contenders(principal auth.Principal, id string, found *model.Machine) []string {
	if id != found.Name {
		return nil
	}
	for i := range s.exposure.Chassis() {
		if m := s.inChassis(principal, i, id); m != nil && m.VM.Created.Before(found.VM.Created) {
			return []string{m.EnhancedID(), found.EnhancedID()}
		}
	}
	if found.HasLostNamesake() && s.spansNamespaces(principal) {
		return []string{found.EnhancedID()}
	}
	return nil
}

// inChassis returns the named machine of a configured chassis if it is visible.
func (s *Store) inChassis(principal auth.Principal, i int, name string) *model.Machine {
	m := s.configuredMember(i, name)
	if m != nil && (principal.Grants.Has(s.exposure.Chassis()[i].Name) || principal.Grants.HasMachine(m.Ref())) {
		return m
	}
	return nil
}

// canonicalID requires the lock.
func (s *Store) canonicalID(principal auth.Principal, k model.Key, convention Convention) redfish.SystemID {
	if convention == Legacy {
		if m := s.byID(principal, k.Name, convention); m != nil && m.Key == k && s.contenders(principal, k.Name, m) == nil {
			return redfish.SystemID(k.Name)
		}
	}
	return redfish.SystemID(k.EnhancedID())
}

// FormerID returns the ID of a removed VM. It is never one that now means another VM.
func (s *Store) FormerID(principal auth.Principal, k model.Key, convention Convention) redfish.SystemID {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if convention == Legacy && s.isBareName(principal, k.Name, convention) && s.byID(principal, k.Name, convention) == nil {
		return redfish.SystemID(k.Name)
	}
	return s.canonicalID(principal, k, convention)
}

// Resolve returns the canonical ID of the named VM in a chassis, or "" if it is absent or hidden.
func (s *Store) Resolve(principal auth.Principal, chassis auth.ChassisName, name string, convention Convention) redfish.SystemID {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for i, c := range s.exposure.Chassis() {
		if c.Name == chassis && principal.Grants.Has(chassis) {
			if m := s.inChassis(principal, i, name); m != nil {
				return s.canonicalID(principal, m.Key, convention)
			}
		}
	}
	return ""
}

// AmbiguousNames returns the VM names that configured chassis expose in several namespaces, with those namespaces in the
// order in which a lookup by name tries them.
func (s *Store) AmbiguousNames() map[string][]string {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.ambiguousNames()
}

func (s *Store) ambiguousNames() map[string][]string {
	names := map[string][]string{}
	for i, c := range s.exposure.Chassis() {
		for k := range s.members[i].set {
			if !c.Declared() && !slices.Contains(names[k.Name], k.Namespace) {
				names[k.Name] = append(names[k.Name], k.Namespace)
			}
		}
	}
	maps.DeleteFunc(names, func(_ string, namespaces []string) bool { return len(namespaces) < 2 })
	return names
}
