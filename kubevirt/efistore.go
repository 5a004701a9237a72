package kubevirt

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// stateLabel is KubeVirt's label on the PVC with a VM's persistent EFI variables and TPM state. Its value is the VM's name.
const stateLabel = "persistent-state-for"

// efiStore is the value of the annotation [markers.EFIStore]. KubeVirt fills a persistent EFI variable store at the first
// start, with or without Secure Boot keys. Later changes of secureBoot in the VM do not reach the guest.
type efiStore struct {
	Version    int    `json:"v"`
	PVC        string `json:"pvc"` // UID
	SecureBoot bool   `json:"secureBoot"`
	// Assumed says that SecureBoot comes from a later VMI than the one that created the store.
	Assumed bool `json:"assumed,omitempty"`
}

const efiStoreVersion = 1

// recordedEFIStore parses the annotation. It returns the zero value if that is absent or malformed.
func (m *machine) recordedEFIStore() efiStore {
	var recorded efiStore
	if json.Unmarshal([]byte(m.vm.annotations.EFIStore), &recorded) != nil {
		return efiStore{}
	}
	return recorded
}

// currentEFIStore describes the VM's persistent EFI variable store. It returns nil if there is none or its state is unknown.
func (m *machine) currentEFIStore() *efiStore {
	if m.statePVC == nil {
		return nil
	}
	store, running := m.recordedEFIStore(), m.live() && m.vmi.ran() && m.vmi.hardware.written.persistent
	migrated := running && m.statePVC.created.After(m.vmi.running) // a live migration may copy the store to a new PVC
	switch {
	case store.Version == efiStoreVersion && (store.PVC == m.statePVC.uid || migrated):
	case running:
		store = efiStore{Version: efiStoreVersion, SecureBoot: m.vmi.hardware.secureBoot, Assumed: m.statePVC.created.Before(m.vmi.created)}
	default:
		return nil
	}
	store.PVC = m.statePVC.uid
	return &store
}

// secureBootOf returns the Secure Boot state that a guest with this spec gets.
func (m *machine) secureBootOf(h *hardware) bool {
	if stored := m.currentEFIStore(); stored != nil && h.written.persistent {
		return stored.SecureBoot
	}
	return h.secureBoot
}

// fixedSecureBoot returns the only Secure Boot state that the VM can have with UEFI, or nil if it can have both.
func (m *machine) fixedSecureBoot() *bool {
	h := m.firmwareSource()
	switch stored := m.currentEFIStore(); {
	case !h.written.persistent && !m.override().Persistent:
		return nil
	case stored != nil:
		return &stored.SecureBoot
	case h.efi && (m.statePVC != nil || m.live() && m.vmi.hardware.written.persistent):
		return &h.secureBoot
	default:
		return nil
	}
}

func (m *machine) secureBootRemedy() string {
	return "The VM's persistent EFI variables keep the Secure Boot state of their first start. To change it, power off and delete the PVC labelled " +
		stateLabel + "=" + m.name + "; this also deletes the boot entries and the TPM state."
}

func (m *machine) secureBootConditions() []redfish.Condition {
	switch h, stored := m.firmwareSource(), m.currentEFIStore(); {
	case stored == nil, !h.written.persistent:
		return nil
	case stored.SecureBoot != h.secureBoot:
		return []redfish.Condition{because(redfish.HealthWarning, "secureBoot in the VirtualMachine has no effect. "+m.secureBootRemedy(), time.Time{})}
	case stored.SecureBoot && stored.Assumed:
		return []redfish.Condition{because(redfish.HealthOK, "Secure Boot is assumed from the VMI's spec: the service did not see the first start, "+
			"which fixed it in the persistent EFI variables. Verify it in the guest.", time.Time{})}
	default:
		return nil
	}
}

// recordEFIStore stores the Secure Boot state of a new EFI variable store on the VM.
func (b *Backend) recordEFIStore(ctx context.Context, m *machine) error {
	stored := m.currentEFIStore()
	if stored == nil || m.recordedEFIStore().Version > efiStoreVersion {
		return nil
	}
	value, err := json.Marshal(stored)
	if err != nil {
		return fmt.Errorf("failed to encode annotation %s: %w", markers.EFIStore, err)
	}
	return b.recordObservation(ctx, m, markers.EFIStore, string(value))
}

// trackStatePVC links a persistent-state PVC to its VM; claim is nil when the PVC is gone. The caller holds the lock.
func (s *store) trackStatePVC(k key, claim *claimRecord) {
	vm := key{k.namespace, s.claims[k].stateOf}
	switch known := s.statePVCs[vm]; {
	case claim != nil && claim.stateOf != "" && claim.deleted.IsZero():
		vm.name = claim.stateOf
		s.statePVCs[vm] = &claim.identity
	case known != nil && known.key == k:
		delete(s.statePVCs, vm)
	default:
		return
	}
	s.update(vm, func(*machine) {})
}
