package model

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish"

// Override returns the effective boot state. It is never nil.
func (m *Machine) Override() *BootState {
	switch {
	case m.Boot == nil:
		return &noOverride
	case m.IsOverrideConsumed():
		return m.consumedOverride()
	default:
		return m.Boot
	}
}

// IsOverrideConsumed reports whether the boot of a one-time override has begun: a new VMI has run with the target first
// in its boot order. VMs and VMIs come from separate watches, so a VMI that is older than the override proves nothing.
//
// If Since is not older than the VM that stores it, it comes from another cluster and is ignored.
func (m *Machine) IsOverrideConsumed() bool {
	b := m.Boot
	switch {
	case !b.IsArmed() || b.Enabled != redfish.BootOnce:
		return false
	case m.bootObserved:
		return true
	case m.VMI == nil:
		return m.ranUnobserved()
	}
	predatesOverride := m.VMI.ResourceVersion <= b.Since && b.Since < m.VM.ResourceVersion
	if m.VMI.UID == b.VMI || predatesOverride {
		return false
	}
	return m.VMI.HasRun() && b.IsAppliedTo(&m.VMI.Hardware)
}

// IsCDOverrideConsumed is [Machine.IsOverrideConsumed] for an override that selects the virtual CD.
func (m *Machine) IsCDOverrideConsumed() bool {
	return m.IsOverrideConsumed() && m.Boot.BootsVirtualCD()
}

// ranUnobserved reports whether a VMI consumed the override and was deleted while no replica was watching. That is so
// if the last VMI was created from the current spec and is not counted as a failed start (pkg/virt-controller/watch/vm:
// syncStartFailureStatus). It applies only to RerunOnFailure: Manual and Once keep a finished VMI, Always creates the
// next, and Halted changes the spec.
func (m *Machine) ranUnobserved() bool {
	b, vm := m.Boot, m.VM
	rerunsOnFailure := vm.RunStrategy == RerunOnFailure && vm.StatusStrategy == RerunOnFailure
	isAtRest := !vm.HasVMI && len(vm.Requests) == 0
	if !rerunsOnFailure || !isAtRest || vm.OptionalFields().StartFailures > 0 {
		return false
	}
	hadVMISince := b.Generation > 0 && vm.ObservedGeneration > b.Generation
	hadCurrentSpec := vm.ObservedGeneration == vm.Generation
	return hadVMISince && hadCurrentSpec && b.IsAppliedTo(&vm.Template)
}

// HasRun reports whether the VMI has reached Running.
func (r *VMI) HasRun() bool { return r.Phase == PhaseRunning || !r.RunningSince.IsZero() }

// IsAppliedTo reports whether a guest with this hardware boots from the target.
func (b *BootState) IsAppliedTo(h *Hardware) bool {
	order := h.BootSequence()
	if b.AfterDisk && len(order) > 1 && order[0].Source == redfish.BootHdd {
		order = order[1:]
	}
	return len(order) > 0 && b.Targets(order[0])
}

// OwnsTerminate reports whether this service set rebootPolicy Terminate in the template.
func (m *Machine) OwnsTerminate() bool {
	return m.Boot != nil && m.Boot.OriginalPolicy != nil && m.VM.Template.RebootPolicy == RebootPolicyTerminate
}

// BootDevices returns the devices that the VM can boot from.
func (m *Machine) BootDevices() BootDevices {
	cd := m.currentCD()
	withCD := m.Drive(redfish.MediaCd) != nil || cd.Is(MediaReady) && !cd.IsAdopted()
	devices := ListBootDevices(&m.VM.Template, m.Override(), withCD)
	return devices.WithImageIn(m.ImageDrive(m.DesiredDrives(Capabilities{IsGuess: true}))).WithDisabledCD(m.isCDDisabled(cd))
}

// BootOrder returns the persistent boot order, which applies without an override. It includes a disabled device.
func (m *Machine) BootOrder() BootDevices {
	return m.BootDevices().persistentOrder(m.Override())
}

// BootTargets returns the allowable override targets. Cd is always allowed, and takes effect when a medium is inserted.
func (m *Machine) BootTargets() []redfish.BootSource {
	list := []redfish.BootSource{redfish.BootNone, redfish.BootCd}
	devices := m.BootDevices()
	for _, target := range []redfish.BootSource{redfish.BootPxe, redfish.BootHdd} {
		if len(devices.ForTarget(target)) > 0 {
			list = append(list, target)
		}
	}
	if len(devices.persistentOrder(&noOverride)) > 0 {
		list = append(list, redfish.BootNext)
	}
	if m.VM.Template.Architecture != architectureS390X { // also with BIOS: Ironic checks the list before it sets the mode
		list = append(list, redfish.BootHTTP)
	}
	return list
}
