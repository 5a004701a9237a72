package kubevirt

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Values of the metric's result label.
const (
	resultWarned  = "warned"
	resultRefused = "refused"
)

// disruptions holds the resets of protected members that this replica has allowed and the cache may not reflect yet.
type disruptions struct {
	mu   sync.Mutex // taken before the store's lock
	list []*disruption
}

type disruption struct {
	vmiUID  string
	expires time.Time // zero while the request runs
}

// disruptionTTL is how long a reset counts if the cache never reflects it.
const disruptionTTL = time.Minute

// isDisruptive reports whether the reset interrupts a running guest.
func isDisruptive(resetType redfish.ResetType) bool {
	return resetType != redfish.ResetOn && resetType != redfish.ResetForceOn && resetType != redfish.ResetResume
}

// checkResetProtection allows or rejects a reset, using only the cache. An allowed member counts as down from then on.
// The caller must pass the reset's result to done.
func (b *Backend) checkResetProtection(k model.Key, resetType redfish.ResetType) (done func(error), err error) {
	b.disruptions.mu.Lock()
	defer b.disruptions.mu.Unlock()
	m := b.store.Get(k)
	if !isDisruptive(resetType) || !m.IsReady() || m.VM.Protection == model.ProtectionOff || m.VM.Labels[markers.Cluster] == "" {
		return func(error) {}, nil
	}
	switch down := b.siblingsDown(m); {
	case len(down) == 0:
	case m.VM.Protection == model.ProtectionRefuse:
		b.metrics.riskyResets.WithLabelValues(resultRefused).Inc()
		return nil, &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "Reset protection: another member of this VM's control plane is down " +
			"or not ready, so this reset could break etcd quorum. Retry when all other members are ready."}
	default:
		b.metrics.riskyResets.WithLabelValues(resultWarned).Inc()
		b.Logger.Warn("resetting a control-plane member while another member is down",
			"system", m.EnhancedID(), "namespace", m.Namespace, "reset", string(resetType), "down", down)
	}
	d := &disruption{vmiUID: m.VMI.UID}
	b.disruptions.list = append(b.disruptions.list, d)
	return func(err error) { b.finishDisruption(k, d, err) }, nil
}

// siblingsDown returns the other protected members that are down or about to be. The caller holds disruptions.mu.
func (b *Backend) siblingsDown(m *model.Machine) (names []string) {
	now := b.Now()
	b.disruptions.list = slices.DeleteFunc(b.disruptions.list, func(d *disruption) bool { return !d.expires.IsZero() && now.After(d.expires) })
	down := func(other *model.Machine) bool {
		sibling := other.Key != m.Key && other.VM != nil && other.VM.Protection != model.ProtectionOff &&
			other.VM.Labels[markers.Cluster] == m.VM.Labels[markers.Cluster]
		return sibling && (!other.IsReady() || slices.ContainsFunc(b.disruptions.list, func(d *disruption) bool { return d.vmiUID == other.VMI.UID }))
	}
	for _, k := range b.store.Keys(m.Namespace, down) {
		names = append(names, k.Name)
	}
	return names
}

// finishDisruption removes a reset that the cache reflects or that has certainly failed.
func (b *Backend) finishDisruption(k model.Key, d *disruption, outcome error) {
	b.disruptions.mu.Lock()
	defer b.disruptions.mu.Unlock()
	if b.store.Get(k).IsReady() && (outcome == nil || errors.Is(outcome, redfish.ErrUnavailable)) {
		d.expires = b.Now().Add(disruptionTTL)
		return
	}
	b.disruptions.list = slices.DeleteFunc(b.disruptions.list, func(other *disruption) bool { return other == d })
}
