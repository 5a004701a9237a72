package kubevirt

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish"

// override is the boot override that is in force, with what has been changed for it. It is never nil.
func (m *machine) override() *bootIntent {
	switch {
	case m.boot == nil:
		return &noOverride
	case m.spent():
		return m.consumedOverride()
	default:
		return m.boot
	}
}

// spent reports whether the one boot that the override was armed for has begun: another instance than the one of
// then has come to run and boots as the override asks. Both parts of a machine come by watches of their own, so that
// an instance can be an old one: nothing is concluded from what it was before the override.
//
// A version that is not older than the override itself is one of another cluster, which says nothing.
func (m *machine) spent() bool {
	b := m.boot
	switch {
	case !b.armed() || b.Enabled != redfish.BootOnce:
		return false
	case m.booted:
		return true
	case m.vmi == nil:
		return m.ranUnseen()
	case m.vmi.uid == b.Instance, m.vmi.version <= b.Since && b.Since < m.vm.version:
		return false
	}
	return m.vmi.ran() && b.carriedBy(&m.vmi.hardware)
}

// ranUnseen reports whether the instance for which the override was armed is gone, having run while nobody was there to
// see it: the last one was made of the spec as it is now, and counts as no failed start, which one that never comes to run
// does (pkg/virt-controller/watch/vm: syncStartFailureStatus). Only RerunOnFailure makes that known: Manual and Once keep
// an instance that has ended, Always makes the next one, and a change to Halted is one of the spec.
func (m *machine) ranUnseen() bool {
	b, vm := m.boot, m.vm
	if vm.strategy != rerunOnFailure || vm.statusStrategy != rerunOnFailure || vm.hasInstance || len(vm.requests) > 0 || vm.startFailures > 0 {
		return false
	}
	return b.Generation > 0 && vm.observed > b.Generation && vm.observed == vm.generation && b.carriedBy(&vm.template)
}

// ran reports whether the instance runs, or has run.
func (r *vmiRecord) ran() bool { return r.phase == phaseRunning || !r.running.IsZero() }

// carriedBy reports whether a guest with this hardware boots from the target.
func (b *bootIntent) carriedBy(h *hardware) bool {
	tries := h.tries()
	if b.Yields && len(tries) > 1 && tries[0].Source == redfish.BootHdd {
		tries = tries[1:]
	}
	return len(tries) > 0 && b.aimsAt(tries[0])
}

// terminates reports whether Terminate stands in the template because we have written it.
func (m *machine) terminates() bool {
	return m.boot != nil && m.boot.Policy != nil && m.vm.template.rebootPolicy == rebootPolicyTerminate
}

// overstays reports whether Terminate, which we have written, does harm: it would leave the machine off after a
// reboot of its guest, since somebody has given it another run strategy, or KubeVirt no longer knows it and refuses
// every change of the machine.
func (m *machine) overstays(can abilities) bool {
	return m.terminates() && !m.wantsTerminate(m.override(), can)
}

// bootOf is the boot configuration: the override, and the order without it. It is of the template, so that what a
// client has written reads back at once.
func bootOf(m *machine) redfish.Boot {
	b := m.override()
	return redfish.Boot{Enabled: b.Enabled, Target: b.Target, Next: redfish.BootDevice(b.Next), Targets: m.targets(), Devices: m.bootOrder().options()}
}

// bootDevices are the devices that the machine may boot from.
func (m *machine) bootDevices() bootDevices {
	cd := m.medium(redfish.MediaCd)
	withCD := m.slot(redfish.MediaCd) != nil || cd.is(mediaReady) && !cd.adopted() && !m.vm.template.takes(redfish.MediaCd)
	return devicesOf(&m.vm.template, m.override(), withCD)
}

// bootOrder is the order in which firmware tries the devices without an override.
func (m *machine) bootOrder() bootDevices { return m.bootDevices().sequence(m.override().disarmed()) }

// targets are the allowable targets. A CD can be named before there is one: it counts when a medium is inserted.
func (m *machine) targets() []redfish.BootSource {
	list := []redfish.BootSource{redfish.BootNone, redfish.BootCd}
	devices := m.bootDevices()
	for _, target := range []redfish.BootSource{redfish.BootPxe, redfish.BootHdd} {
		if len(devices.targets(target)) > 0 {
			list = append(list, target)
		}
	}
	if len(devices.sequence(&noOverride)) > 0 {
		list = append(list, redfish.BootNext)
	}
	return list
}
