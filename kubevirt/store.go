package kubevirt

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// store holds the present machine of every key. Readers take immutable values out of it; only its own maps
// are under the lock.
type store struct {
	mu        sync.RWMutex
	machines  map[key]*machine
	claims    map[key]claimState
	statePVCs map[key]*identity // by VM
	volumes   volumes
	exposure  *auth.Exposure
	members   []members       // of each chassis of the exposure
	known     map[string]bool // namespaces whose machines have been read, both their parts
	waiters   map[key][]chan struct{}
	version   uint64
	// epoch counts changes that concern many machines: of the exposure, of claims, of the connection.
	epoch uint64
	// exposed counts the exposures, so that lists made under different ones differ.
	exposed uint64
	// lost is since when the API server does not answer; zero while it does.
	lost time.Time
	// changed is told of every machine that changed; it must not block or call back.
	changed func(k key, m *machine)
	now     func() time.Time
	// moves takes the transitions of machines while somebody follows them; nil otherwise.
	moves chan<- transition
}

func newStore(exposure *auth.Exposure) *store {
	s := &store{
		machines: map[key]*machine{}, claims: map[key]claimState{}, volumes: newVolumes(), known: map[string]bool{}, waiters: map[key][]chan struct{}{},
		statePVCs: map[key]*identity{}, changed: func(key, *machine) {}, now: time.Now,
	}
	s.expose(exposure)
	return s
}

// expose replaces the exposure and with it what each caller sees.
func (s *store) expose(exposure *auth.Exposure) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.exposure = exposure
	s.members = make([]members, len(exposure.Chassis()))
	s.epoch++
	s.exposed++
	for k, old := range s.machines {
		fresh := *old
		fresh.chassis = nil
		s.place(&fresh, nil)
		if fresh.inherit(old, s.now); !fresh.inherits.IsZero() {
			s.changed(k, &fresh)
		}
		s.machines[k] = &fresh
	}
}

// get is the present machine; nil when there is none.
func (s *store) get(k key) *machine {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.machines[k]
}

// setVM takes over a VirtualMachine from the watch; nil when it is gone. The watch itself goes back only when the
// cluster has been restored from a backup, and is right then.
func (s *store) setVM(k key, vm *vmRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if old := s.machines[k]; vm != nil && old != nil && old.answered && old.vm.uid == vm.uid && vm.version < old.vm.version {
		return // the answer of a write was here before the watch
	}
	s.update(k, func(m *machine) { m.take(vm); m.answered = false })
}

// answered takes over a VirtualMachine from the answer of a write, so that reads need not wait for the watch.
// It never brings back one that the watch has seen go.
func (s *store) answered(vm *vmRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.machines[vm.key]
	if old == nil || old.vm == nil || old.vm.uid != vm.uid || vm.version <= old.vm.version {
		return
	}
	s.update(vm.key, func(m *machine) { m.take(vm); m.answered = true })
}

// take makes vm the machine's.
func (m *machine) take(vm *vmRecord) {
	same, unusedAt := m.vm != nil && vm != nil && m.vm.uid == vm.uid, m.unusedAt()
	starting := same && m.vmi == nil && m.wanted()
	m.booted = m.booted && same && m.vm.annotations.Boot == vm.annotations.Boot
	m.vm, m.hold, m.boot, m.media = vm, nil, nil, nil
	m.unseen = starting && vm.hasInstance && vm.strategy != halted
	if vm != nil {
		m.hold, m.boot = vm.held(), parseBootIntent(vm.annotations.Boot)
		m.media = mediaOf(vm)
	}
	if !same || m.disks == diskUnused && m.unusedAt() < unusedAt { // another replica has seen a guest run
		m.disks = diskUseUnknown
	}
}

// setVMI takes over a VirtualMachineInstance from the watch, unless it is older than a look at it.
func (s *store) setVMI(k key, vmi *vmiRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if old := s.machines[k]; vmi != nil && old != nil && vmi.version < old.instanceAt {
		return
	}
	s.update(k, func(m *machine) {
		m.setInstance(vmi)
		m.instanceAt = 0 // the watch is there as well
	})
}

// dropVMI takes over that an instance was gone at a version, unless that is older than a look at it.
func (s *store) dropVMI(k key, version uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	old := s.machines[k]
	if old == nil || version < old.instanceAt {
		return
	}
	s.update(k, func(m *machine) {
		m.setInstance(nil)
		if m.instanceAt = 0; m.doubtful {
			m.instanceAt = version // a look may be under way
		}
	})
}

func (m *machine) setInstance(vmi *vmiRecord) {
	if vmi == nil && m.vmi != nil && m.expanded == nil {
		m.expanded = &m.vmi.hardware // as good as the VM's, until that is known
	}
	m.vmi = vmi
}

// setExpanded takes over what the VM's instance type makes of it, unless the VM has changed since.
func (s *store) setExpanded(vm *vmRecord, h *hardware) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if m := s.machines[vm.key]; m != nil && m.vm != nil && m.vm.expansion() == vm.expansion() {
		s.update(vm.key, func(m *machine) { m.expanded, m.expandedFor = h, vm.expansion() })
	}
}

// claim is the size of a claim in bytes; 0 when it is not known.
func (s *store) claim(k key) int64 {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.claims[k].bytes
}

// bound reports whether a claim has its storage.
func (s *store) bound(k key) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.claims[k].bound
}

// claimState is what is known of each PersistentVolumeClaim.
type claimState struct {
	bytes                int64
	bound                bool
	many                 bool
	stateOf, class, node string
}

// update replaces the machine by a changed copy. The caller holds the lock.
func (s *store) update(k key, change func(*machine)) {
	old := s.machines[k]
	fresh := machine{key: k}
	if old != nil {
		fresh = *old
	}
	change(&fresh)
	fresh.media, fresh.statePVC = fresh.media.with(s.volumes.byOwner[k]), s.statePVCs[k]
	s.version++
	fresh.version = s.version
	fresh.remember()
	if fresh.vm == nil && fresh.vmi == nil {
		delete(s.machines, k)
	} else {
		s.machines[k] = &fresh
	}
	s.place(&fresh, old)
	fresh.inherit(old, s.now)
	s.wake(k)
	s.changed(k, &fresh)
	s.moved(old, &fresh)
}

// remember keeps what later states no longer tell.
func (m *machine) remember() {
	m.trackDiskUse()
	m.trackStartError()
	if m.vmi == nil {
		m.stopping, m.wasReady, m.born = "", "", birth{}
		return
	}
	m.unseen, m.booted = false, m.vm != nil && m.inherits.IsZero() && m.spent()
	m.stopped = m.stopped && (m.vmi.uid == m.born.uid || m.vmi.version <= m.newest) // until there is a newer VMI
	m.newest = max(m.newest, m.vmi.version)
	if m.vmi.uid != m.born.uid {
		m.born = birth{uid: m.vmi.uid}
		if fresh := m.vmi.phase == "" || m.vmi.phase == phasePending; fresh && m.vm != nil && m.vmi.version > m.vm.version {
			m.born.vm = m.vm.version
		}
	}
	m.trackStop()
	if m.vmi.conditions.isTrue("Ready") {
		m.wasReady = m.vmi.uid
	}
}

// trackStop remembers stop requests for the current VMI.
func (m *machine) trackStop() {
	switch {
	case m.vm == nil:
	case m.requested(actionStop):
		m.stopping = m.vmi.uid
	case m.vmi.deleted.IsZero() && m.vmi.version > m.vm.version:
		m.stopping = "" // the request was withdrawn: had it been done, this later state would be deleted
	}
	m.stopped = m.stopped || m.stopping == m.vmi.uid || m.live() && !m.vmi.deleted.IsZero()
}

// place works out the chassis of a machine and keeps their lists of members. The caller holds the lock.
func (s *store) place(fresh, old *machine) {
	var was []int
	if old != nil {
		was = old.chassis
	}
	fresh.chassis = nil
	if fresh.vm != nil {
		fresh.chassis = s.exposure.Of(nil, fresh.namespace, fresh.name, fresh.vm.labels)
		if i, declared := s.exposure.Declares(fresh.ref()); declared {
			fresh.chassis = append(fresh.chassis, i)
		}
	}
	if old != nil && old.vm != nil && fresh.vm != nil && old.vm.uid == fresh.vm.uid && slices.Equal(was, fresh.chassis) {
		fresh.chassis = was
		return
	}
	for _, i := range was {
		s.members[i].remove(fresh.key)
	}
	for _, i := range fresh.chassis {
		s.members[i].add(fresh.key)
	}
}

// setClaim takes over a claim; nil when it is gone.
func (s *store) setClaim(k key, claim *claimRecord) {
	s.mu.Lock()
	defer s.mu.Unlock()
	var now claimState
	var medium *volumeRecord
	if claim != nil {
		now, medium = claimState{claim.bytes, claim.bound, claim.many, claim.stateOf, claim.class, claim.node}, claim.medium
	}
	s.trackStatePVC(k, claim)
	s.putOwn(k, func(o *ownImport) {
		if medium == nil || o.claim == nil || o.claim.uid != medium.uid || medium.version >= o.claim.version {
			o.claim = medium // else the answer of a write was here before the watch
		}
	})
	if s.claims[k] == now {
		return
	}
	if now.bytes != s.claims[k].bytes {
		s.epoch++
	}
	if s.claims[k] = now; now == (claimState{}) {
		delete(s.claims, k)
	}
}

// setKnown says whether the machines of a namespace have been read.
func (s *store) setKnown(namespace string, known bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.known[namespace] == known {
		return
	}
	s.known[namespace] = known
	for i, c := range s.exposure.Chassis() {
		if c.Declared() && c.Namespace == namespace {
			s.members[i].version++ // see listed
		}
	}
}

// knows reports whether the machines of a namespace have been read. Before that a machine may lack its instance,
// and nobody may conclude that it is off.
func (s *store) knows(namespace string) bool {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.known[namespace]
}

// namespaces are those whose machines have been read.
func (s *store) namespaces() []string {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var list []string
	for namespace, known := range s.known {
		if known {
			list = append(list, namespace)
		}
	}
	return list
}

// claimsOf are the claims of a namespace.
func (s *store) claimsOf(namespace string) []key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var found []key
	for k := range s.claims {
		if k.namespace == namespace {
			found = append(found, k)
		}
	}
	return found
}

// lostSince is since when the API server does not answer; zero while it does.
func (s *store) lostSince() time.Time {
	s.mu.RLock()
	defer s.mu.RUnlock()
	return s.lost
}

// setLost says since when the API server does not answer; zero when it does again.
func (s *store) setLost(since time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lost = since
	s.epoch++
}

// wake tells everybody who waits for the machine. The caller holds the lock.
func (s *store) wake(k key) {
	for _, waiter := range s.waiters[k] {
		select {
		case waiter <- struct{}{}:
		default: // told already
		}
	}
}

// await returns true once the machine (nil when there is none) is as asked, false when it is not by the time ctx ends.
func (s *store) await(ctx context.Context, k key, as func(*machine) bool) bool {
	told := make(chan struct{}, 1)
	s.mu.Lock()
	s.waiters[k] = append(s.waiters[k], told)
	s.mu.Unlock()
	defer s.forget(k, told)
	for {
		if as(s.get(k)) {
			return true
		}
		select {
		case <-told:
		case <-ctx.Done():
			return as(s.get(k))
		}
	}
}

func (s *store) forget(k key, told chan struct{}) {
	s.mu.Lock()
	defer s.mu.Unlock()
	left := slices.DeleteFunc(s.waiters[k], func(c chan struct{}) bool { return c == told })
	if len(left) == 0 {
		delete(s.waiters, k)
	} else {
		s.waiters[k] = left
	}
}

// keys are the machines of a namespace of which has is true.
func (s *store) keys(namespace string, has func(*machine) bool) []key {
	s.mu.RLock()
	defer s.mu.RUnlock()
	var found []key
	for k, m := range s.machines {
		if k.namespace == namespace && has(m) {
			found = append(found, k)
		}
	}
	return found
}

// members is the set of machines of one chassis, with its sorted list made when it is asked for.
type members struct {
	set    map[key]struct{}
	sorted []key
	// version counts the changes of the set.
	version uint64
}

func (m *members) add(k key) {
	if m.set == nil {
		m.set = map[key]struct{}{}
	}
	m.set[k] = struct{}{}
	m.sorted = nil
	m.version++
}

func (m *members) remove(k key) {
	delete(m.set, k)
	m.sorted = nil
	m.version++
}

// list is the sorted list. It is never changed once handed out.
func (m *members) list() []key {
	if m.sorted == nil && len(m.set) > 0 {
		m.sorted = make([]key, 0, len(m.set))
		for k := range m.set {
			m.sorted = append(m.sorted, k)
		}
		slices.SortFunc(m.sorted, key.compare)
	}
	return m.sorted
}
