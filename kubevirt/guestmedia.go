package kubevirt

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// guestClaim returns the PVC that the guest has in the device, or "". For hotplugged volumes the VMI's status counts:
// the spec changes before the guest's tray opens.
func (r *vmiRecord) guestClaim(device redfish.MediaID) string {
	s := r.hardware.slot(device)
	if s == nil {
		return ""
	}
	if s.fixed() {
		return s.claim
	}
	for _, v := range r.volumes {
		if v.name == diskNames[device] && v.ready {
			return cmp.Or(v.claim, s.claim)
		}
	}
	return ""
}

// fixed reports whether the drive has a volume that cannot be changed while the VMI exists.
func (s *slot) fixed() bool { return s != nil && s.claim != "" && !s.hotpluggable }

// inGuest reports whether the running guest has the device's present medium.
func (m *machine) inGuest(device redfish.MediaID) bool {
	i := m.medium(device)
	if i.adopted() {
		return m.vmi.hardware.hasEarlier(i)
	}
	return i.is(mediaReady) && m.vmi.guestClaim(device) == m.volumeInTemplate(device, i)
}

// vmiUses reports whether a live VMI has got the volume. Deleting it would block the VMI's migration, because no pod is
// scheduled with a terminating PVC.
func (m *machine) vmiUses(volume string) bool {
	if !m.live() || m.waitsFor(volume) {
		return false
	}
	return m.vmi.hardware.holds(volume) || slices.ContainsFunc(m.vmi.volumes, func(v volumeState) bool { return v.claim == volume })
}

// waitsFor reports whether the VMI needs the volume before it can run.
func (m *machine) waitsFor(volume string) bool {
	return slices.ContainsFunc(m.awaited(), func(s slot) bool { return s.claim == volume })
}

// guestCondition describes how the guest's drive differs from the device. Its message is empty if they agree.
func (m *machine) guestCondition(device redfish.MediaID, now time.Time) redfish.Condition {
	if !m.live() || m.ending() {
		return redfish.Condition{}
	}
	i := cmp.Or(m.medium(device), &medium{State: mediaEmpty})
	since := latest(i.Since, i.Ended, i.Ejected)
	late := m.vmi.ran() && stalled(latest(since, m.vmi.running), now)
	switch {
	case m.inGuest(device):
		return m.migrationCondition(device)
	case m.vmi.hardware.slot(device).fixed(), m.vmi.hardware.hasEarlier(i):
		return because(redfish.HealthWarning, "The running guest has the ejected medium until its next start.", since)
	case m.vmi.guestClaim(device) != "":
		return m.ejectCondition(late, since)
	case !i.is(mediaReady):
		return redfish.Condition{}
	case i.Hot && m.hasTray(device) && !late:
		return because(redfish.HealthOK, "The medium is being attached to the guest.", since)
	default:
		return because(redfish.HealthOK, "The running guest does not have the medium yet; it has it from its next start.", since)
	}
}

// ejectCondition describes a hotplugged medium that KubeVirt has yet to take from the guest.
func (m *machine) ejectCondition(late bool, since time.Time) redfish.Condition {
	const locked = "The guest still has the ejected medium and may have locked the tray. Unmount it in the guest, or restart the VM"
	switch c := m.vmi.syncError(); {
	case c != nil:
		return because(redfish.HealthWarning, sentence(locked, c.message), since)
	case late:
		return because(redfish.HealthWarning, locked+".", since)
	default:
		return because(redfish.HealthOK, "The ejected medium is being removed from the guest.", since)
	}
}

// migrationCondition warns if KubeVirt names the device's volume as the reason why the VMI cannot migrate.
func (m *machine) migrationCondition(device redfish.MediaID) redfish.Condition {
	c, claim := m.vmi.conditions.find("LiveMigratable"), m.vmi.guestClaim(device)
	if !c.is("False") || claim == "" || !strings.Contains(c.message, claim) {
		return redfish.Condition{}
	}
	return because(redfish.HealthWarning, "The medium prevents live migration. Set datavolume.storage_class to a class with ReadWriteMany volumes.", c.since)
}
