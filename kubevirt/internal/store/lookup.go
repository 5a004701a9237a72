package store

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Snapshot is a machine and the store's state at the time of a lookup.
type Snapshot struct {
	*model.Machine
	Epoch uint64
	// StaleSince is when the watch of the VM or VMI went down, or zero.
	StaleSince time.Time
	// SystemID is the canonical ID for the principal.
	SystemID redfish.SystemID
	// Synced is false while the VMI may be missing from the cache.
	Synced bool
	// Contested is set if the ID is a bare name that could mean either of two VMs. It has the enhanced IDs of those that still
	// exist. Machine is then nil.
	Contested []string
}

// VersionAt changes whenever the system's description may. The top byte of Object covers changes that time alone causes.
func (s Snapshot) VersionAt(now time.Time) redfish.Version {
	return redfish.Version{Object: s.Revision | s.DeadlinesPassed(now)<<56, Service: s.Epoch}
}

// Find looks up a system ID in either form, the enhanced one first. Machine is nil if the system is absent or hidden
// from the principal.
func (s *Store) Find(principal auth.Principal, id string, convention Convention) Snapshot {
	s.mu.RLock()
	defer s.mu.RUnlock()
	f := Snapshot{Machine: s.byID(principal, id, convention), Epoch: s.epoch, SystemID: redfish.SystemID(id)}
	if f.Machine == nil {
		return f
	}
	if f.Contested = s.contenders(principal, id, f.Machine); f.Contested != nil {
		f.Machine = nil
		return f
	}
	f.Synced, f.StaleSince = s.synced[f.Namespace], s.staleSince(f.Namespace)
	if isCanonical := convention == Enhanced && id != f.Name; !isCanonical { // saves most requests an allocation
		f.SystemID = s.canonicalID(principal, f.Key, convention)
	}
	return f
}

// isVisible reports whether the VM is exposed and granted to the principal, by chassis or individually.
func (s *Store) isVisible(principal auth.Principal, m *model.Machine) bool {
	return isVisibleIn(s.exposure, principal, m)
}

func isVisibleIn(exposure *auth.Exposure, principal auth.Principal, m *model.Machine) bool {
	for _, i := range m.Chassis {
		if principal.Grants.Has(exposure.Chassis()[i].Name) {
			return true
		}
	}
	return len(m.Chassis) > 0 && principal.Grants.HasMachine(m.Ref())
}

// FindAll returns the matching machines that the principal can see, by canonical ID.
func (s *Store) FindAll(principal auth.Principal, convention Convention, match func(*model.Machine) bool) map[redfish.SystemID]*model.Machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	found := map[redfish.SystemID]*model.Machine{}
	for k, m := range s.machines {
		if match(m) && s.isVisible(principal, m) {
			found[s.canonicalID(principal, k, convention)] = m
		}
	}
	return found
}

// Exposed returns the matching machines that any chassis exposes, in no particular order.
func (s *Store) Exposed(match func(*model.Machine) bool) (found []*model.Machine) {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for _, m := range s.machines {
		if len(m.Chassis) > 0 && match(m) {
			found = append(found, m)
		}
	}
	return found
}

// CurrentExposure returns the exposure, which is immutable.
func (s *Store) CurrentExposure() *auth.Exposure {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.exposure
}

// IsSyncedFor reports whether all configured chassis that the principal can see are synced.
func (s *Store) IsSyncedFor(principal auth.Principal) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	for i := range s.relevantChassis(principal, auth.AllChassis) {
		if c := &s.exposure.Chassis()[i]; !c.Declared() && !s.synced[c.Namespace] {
			return false
		}
	}
	return true
}

// GrantedChassis returns the principal's chassis in configured order.
func (s *Store) GrantedChassis(principal auth.Principal) []*auth.Chassis {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var chassis []*auth.Chassis
	for i := range s.selectedChassis(principal, auth.AllChassis) {
		if c := &s.exposure.Chassis()[i]; !c.Declared() {
			chassis = append(chassis, c)
		}
	}
	return chassis
}

// Candidates returns the exposed VMs that an ID may refer to. It includes the VM of an enhanced ID even if that does
// not exist, so that response times do not reveal whether it does. If the meaning of a bare name depends on which other
// namespaces the caller sees, it includes the absent VMs of that name too.
func (s *Store) Candidates(id string) []auth.MachineRef {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var refs []auth.MachineRef
	exposed := s.exposure.Namespaces()
	if namespace, name, ok := bmc.SplitSystemID(id); ok && slices.Contains(exposed, namespace) && len(name) <= maxNameLength {
		refs = append(refs, auth.MachineRef{Namespace: namespace, Name: name})
		if m := s.machines[model.Key{Namespace: namespace, Name: name}]; m != nil && len(m.Chassis) > 0 {
			refs[0] = m.Ref()
		}
	}
	var absent []auth.MachineRef
	dependsOnNamespaces := false // see spansNamespaces
	for _, namespace := range exposed {
		if m := s.machines[model.Key{Namespace: namespace, Name: id}]; m != nil && len(m.Chassis) > 0 {
			refs = append(refs, m.Ref())
			dependsOnNamespaces = dependsOnNamespaces || !s.CountsNamesakes || m.HasLostNamesake()
		} else {
			absent = append(absent, auth.MachineRef{Namespace: namespace, Name: id})
		}
	}
	if dependsOnNamespaces {
		return append(refs, absent...)
	}
	return refs
}

// maxNameLength is the limit for Kubernetes object names.
const maxNameLength = 253

// ExposedByNamespace returns the sorted keys of all exposed VMs.
func (s *Store) ExposedByNamespace() map[string][]model.Key {
	s.mu.Lock()
	defer s.mu.Unlock()
	exposed := map[string][]model.Key{}
	for i, c := range s.exposure.Chassis() {
		exposed[c.Namespace] = append(exposed[c.Namespace], s.members[i].list()...)
	}
	for namespace, keys := range exposed {
		slices.SortFunc(keys, model.Key.Compare)
		exposed[namespace] = slices.Compact(keys)
	}
	return exposed
}

const (
	// maxProbeTargetsPerNamespace keeps one tenant's invalid VMs from crowding out the others.
	maxProbeTargetsPerNamespace = 2
	maxProbeTargets             = 8
)

// ProbeTargets returns some VMs on which KubeVirt's capabilities can be detected.
func (s *Store) ProbeTargets(exclude model.Key) []*model.Machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var list []*model.Machine
	perNamespace := map[string]int{}
	for k, m := range s.machines {
		if k != exclude && m.VM != nil && m.VM.Deleted.IsZero() && perNamespace[k.Namespace] < maxProbeTargetsPerNamespace {
			perNamespace[k.Namespace]++
			list = append(list, m)
		}
		if len(list) == maxProbeTargets {
			break
		}
	}
	return list
}
