package kubevirt

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// protection is what is done about a reset that takes a member of a control plane down while another one is down.
type protection uint8

const (
	protectionOff protection = iota
	protectionWarn
	protectionRefuse
)

// protections are the values of [markers.ResetProtection].
var protections = map[string]protection{"Warn": protectionWarn, "Refuse": protectionRefuse}

// What has become of such a reset, in the metric.
const (
	resultWarned  = "warned"
	resultRefused = "refused"
)

// takedowns are the resets of protected members that this replica has let pass and that the store may not show yet.
type takedowns struct {
	mu   sync.Mutex // taken before that of the store
	list []*takedown
}

type takedown struct {
	instance string    // its UID
	until    time.Time // zero while the request runs
}

// takedownLife is how long after its request a reset counts whose effect has not been seen.
const takedownLife = time.Minute

// up reports whether the guest runs, is ready, and is to stay so.
func (m *machine) up() bool {
	return m != nil && m.vm != nil && m.vm.deleted.IsZero() && m.live() && m.vmi.phase == phaseRunning &&
		!m.ending() && !m.paused() && m.vmi.conditions.isTrue("Ready")
}

// takesDown reports whether the reset interrupts a guest that runs.
func takesDown(how redfish.ResetType) bool {
	return how != redfish.ResetOn && how != redfish.ResetForceOn && how != redfish.ResetResume
}

// protect judges a reset, without a call. From then on the member counts as down; done has to be told how the reset ended.
func (b *Backend) protect(k key, how redfish.ResetType) (done func(error), err error) {
	b.takedowns.mu.Lock()
	defer b.takedowns.mu.Unlock()
	m := b.store.get(k)
	if !takesDown(how) || !m.up() || m.vm.protection == protectionOff || m.vm.labels[markers.Cluster] == "" {
		return func(error) {}, nil
	}
	switch down := b.siblingsDown(m); {
	case len(down) == 0:
	case m.vm.protection == protectionRefuse:
		b.metrics.risky.WithLabelValues(resultRefused).Inc()
		return nil, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "Reset protection: another member of this machine's control plane is down " +
			"or not ready, and without this one it could lose its quorum. Try again when all others are ready."}
	default:
		b.metrics.risky.WithLabelValues(resultWarned).Inc()
		b.Logger.Warn("a reset takes a member of a control plane down while another one is down",
			"system", m.enhanced(), "namespace", m.namespace, "reset", string(how), "down", down)
	}
	t := &takedown{instance: m.vmi.uid}
	b.takedowns.list = append(b.takedowns.list, t)
	return func(err error) { b.endTakedown(k, t, err) }, nil
}

// siblingsDown names the other protected members that are down or about to be. The caller holds the lock of takedowns.
func (b *Backend) siblingsDown(m *machine) (names []string) {
	now := b.Now()
	b.takedowns.list = slices.DeleteFunc(b.takedowns.list, func(t *takedown) bool { return !t.until.IsZero() && now.After(t.until) })
	down := func(other *machine) bool {
		sibling := other.key != m.key && other.vm != nil && other.vm.protection != protectionOff &&
			other.vm.labels[markers.Cluster] == m.vm.labels[markers.Cluster]
		return sibling && (!other.up() || slices.ContainsFunc(b.takedowns.list, func(t *takedown) bool { return t.instance == other.vmi.uid }))
	}
	for _, k := range b.store.keys(m.namespace, down) {
		names = append(names, k.name)
	}
	return names
}

// endTakedown forgets a reset that the store shows, or that has failed for sure.
func (b *Backend) endTakedown(k key, t *takedown, outcome error) {
	b.takedowns.mu.Lock()
	defer b.takedowns.mu.Unlock()
	if b.store.get(k).up() && (outcome == nil || errors.Is(outcome, redfish.ErrUnavailable)) {
		t.until = b.Now().Add(takedownLife)
		return
	}
	b.takedowns.list = slices.DeleteFunc(b.takedowns.list, func(other *takedown) bool { return other == t })
}
