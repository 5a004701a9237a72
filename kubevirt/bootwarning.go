package kubevirt

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// bootConditions warn where a guest's reboot differs from that of a physical server. They do not affect Health.
func (m *machine) bootConditions() []redfish.Condition {
	var list []redfish.Condition
	for _, message := range append([]string{m.rebootWarning()}, m.lossWarnings()...) {
		if message != "" {
			list = append(list, because(redfish.HealthWarning, message, time.Time{}))
		}
	}
	return list
}

func (m *machine) rebootWarning() string {
	b, running := m.override(), m.live() && m.vmi.ran()
	switch {
	case running && (m.loops() || m.spent() && m.boot.carriedBy(&m.vmi.hardware) && m.outlastsReboot(m.boot)):
		return "The guest was started with a boot override for this one start. A reboot from inside boots from " +
			string(m.vmi.hardware.tries()[0].Source) + " again: only a reset through this service, or a power-off and power-on, ends it."
	case running && !m.ending() && m.vmi.hardware.rebootPolicy == rebootPolicyTerminate && !m.startsAlways() && b.Restart == "":
		return "A reboot from inside the guest will leave the VM off: the VMI has rebootPolicy Terminate and the run strategy is " + string(m.vm.strategy) + "."
	case m.outlastsReboot(b):
		return "The boot override holds for the next start, including all reboots from inside the guest, because rebootPolicy cannot be used. " +
			"If the disk is not bootable, annotate the VM with " + markers.BootDiskFirst + "=true."
	default:
		return ""
	}
}

// outlastsReboot reports whether a one-time override will still be in effect after a guest's reboot.
func (m *machine) outlastsReboot(b *bootIntent) bool {
	return b.bootsInstallerOnce() && !b.Yields && m.vm.template.rebootPolicy != rebootPolicyTerminate && len(m.bootDevices().firstBy(b)) > 0
}

// lossWarnings name what an installer loses when its reboot replaces the VMI.
func (m *machine) lossWarnings() []string {
	h := &m.vm.template
	if b := m.override(); !b.armed() || b.ofDisk() {
		if !m.live() || m.vmi.hardware.rebootPolicy == h.rebootPolicy {
			return nil
		}
		h = &m.vmi.hardware // it has consumed an override
	}
	if h.rebootPolicy != rebootPolicyTerminate {
		return nil
	}
	var list []string
	disks := m.bootDevices().targets(redfish.BootHdd)
	for _, d := range h.disks {
		if len(disks) > 0 && d.name == disks[0].name && slices.Contains([]string{"emptyDisk", "containerDisk", "ephemeral"}, d.volume) {
			list = append(list, "The guest's reboot replaces the VMI, which discards an installation on disk "+d.name+" ("+d.volume+"). Use a PVC.")
		}
	}
	for _, n := range h.nics {
		if n.mac == "" {
			list = append(list, "The guest's reboot replaces the VMI, which may change the MAC address of interface "+n.name+". Set its macAddress.")
		}
	}
	return list
}

// loops reports whether the guest boots from another device whenever it reboots than its next start will. A disk in the
// place of a CD or the network is not worth a word.
func (m *machine) loops() bool {
	now, next := m.vmi.hardware.tries(), m.vm.template.tries()
	switch {
	case len(now) == 0, m.vmi.hardware.rebootPolicy == rebootPolicyTerminate:
		return false
	case len(next) == 0, next[0].Source != now[0].Source:
		return now[0].Source != redfish.BootHdd
	default:
		return next[0] != now[0] && !m.override().armed()
	}
}
