package render

import (
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// bootConditions warn where a guest's reboot differs from that of a physical server. They do not affect Health.
func bootConditions(m *model.Machine, known *model.Capabilities, now time.Time) []redfish.Condition {
	var list []redfish.Condition
	for _, message := range append([]string{httpBootWarning(m), targetWarning(m), rebootWarning(m, known)}, installationWarnings(m, now)...) {
		if message != "" {
			list = append(list, newCondition(redfish.HealthWarning, message, time.Time{}))
		}
	}
	if isImageUnselected(m) {
		list = append(list, newCondition(redfish.HealthOK, unselectedImage.String(), time.Time{}))
	}
	return list
}

func assumedCapabilities(m *model.Machine, known *model.Capabilities) model.Capabilities {
	if known == nil {
		return m.CapabilitiesInUse()
	}
	return *known
}

// httpBootWarning says why UefiHttp will not boot the image of HttpBootUri. A failed import has its own condition.
func httpBootWarning(m *model.Machine) string {
	switch b, cd := m.Override(), m.Medium(redfish.MediaCd); {
	case !b.BootsHTTP():
		return ""
	case b.HTTPURI == "":
		return "The target UefiHttp has nothing to boot. Set HttpBootUri; a URI from DHCP is not supported."
	case cd.Is(model.MediaEmpty), cd.Image != b.HTTPURI:
		return "The image of HttpBootUri was ejected from the virtual CD. Set the target UefiHttp again."
	default:
		return ""
	}
}

// targetWarning names what keeps the firmware from booting the override's target.
func targetWarning(m *model.Machine) string {
	b := m.Override()
	targets := m.BootDevices().SelectedBy(b)
	targetsNetwork := len(targets) > 0 && targets[0].Kind == redfish.BootPxe
	switch {
	case b.IsArmed() && !b.TargetsDisk() && m.VM.OptionalFields().BootsKernel:
		return "The boot override has no effect, because the VM boots the kernel of firmware.kernelBoot."
	case len(targets) > 0 && !b.IsAppliedTo(&m.VM.Template):
		return "The boot override is not in the VM's spec, as after a restore or a GitOps sync. It applies from the next start through Redfish."
	case targetsNetwork && !slices.ContainsFunc(targets, (*model.BootDevice).CanBoot):
		return "The VM cannot boot from interface " + targets[0].Name + ": its state is down or absent, or it has passtBinding."
	default:
		return ""
	}
}

// rebootWarning says what a guest's reboot does differently. A warning about the running VMI comes first.
func rebootWarning(m *model.Machine, known *model.Capabilities) string {
	if warning := runningRebootWarning(m, known); warning != "" {
		return warning
	}
	if outlastsReboot(m, m.Override()) && !m.CanLogBoots(assumedCapabilities(m, known)) {
		return installerRepeats(m, known).String()
	}
	return ""
}

func runningRebootWarning(m *model.Machine, known *model.Capabilities) string {
	if !m.IsActive() || !m.VMI.HasRun() {
		return ""
	}
	stale := rebootsFromStaleDevice(m) || m.IsOverrideConsumed() && m.Boot.IsAppliedTo(&m.VMI.Hardware) && outlastsReboot(m, m.Boot)
	switch {
	case stale && hasRepeatedInstaller(m):
		return "The guest has booted from " + string(m.VMI.Hardware.BootSequence()[0].Source) + " again, and was left running because an installer may be at work. " +
			"If the installation had finished before, reset the system through Redfish."
	case stale && !noticesReboot(m, assumedCapabilities(m, known)):
		warning := "The guest was started with a boot override. A reboot from inside the guest boots from " +
			string(m.VMI.Hardware.BootSequence()[0].Source) + " again. To end the override, reset the system through Redfish, or power it off and on."
		return withLogObstacles(warning, &m.VMI.Hardware, known)
	case !m.IsStopping() && m.VMI.Hardware.RebootPolicy == model.RebootPolicyTerminate && !m.RunsAlways() && m.Override().Restart == "":
		return "A reboot from inside the guest will leave the VM off: the VMI has rebootPolicy Terminate and the run strategy is " + string(m.VM.RunStrategy) + "."
	default:
		return ""
	}
}

// noticesReboot is false while the log has shown no boot of this VMI, because it may not show the next one either.
func noticesReboot(m *model.Machine, caps model.Capabilities) bool {
	return m.IsLogFollowed(caps) && m.InstallerBoot().HasShownBoot()
}

// hasRepeatedInstaller reports whether the log has shown a second boot from the CD or the network, which still runs.
func hasRepeatedInstaller(m *model.Machine) bool {
	record := m.InstallerBoot()
	return record.Describes(m.VMI.UID) && !record.Repeated.IsZero() && !record.Disk && !m.IsStopping()
}

// outlastsReboot reports whether a one-time override will still be in effect after a guest's reboot.
func outlastsReboot(m *model.Machine, b *model.BootState) bool {
	return b.BootsInstallerOnce() && !b.AfterDisk && m.VM.Template.RebootPolicy != model.RebootPolicyTerminate && len(m.BootDevices().SelectedBy(b)) > 0
}

// installationWarnings say why an installation that runs or is due would not end as planned.
func installationWarnings(m *model.Machine, now time.Time) (warnings []string) {
	var risks []risk.Risk
	switch b := m.Override(); {
	case b.IsArmed() && b.BootsInstallerOnce():
		risks = append(risks, otherBootDevice(m, b.WithoutOverride())...)
		if b.AfterDisk {
			risks = append(risks, skippedInstaller(m)...)
		}
	case !b.IsArmed() && m.Installation().MayRunInstaller(now):
		risks = append(risks, otherBootDevice(m, b)...)
		if m.MayHaveSkippedInstaller() {
			risks = append(risks, skippedInstaller(m)...)
		}
	}
	if b := m.Override(); b.IsArmed() && !b.TargetsDisk() || m.Installation().MayRunInstaller(now) {
		risks = slices.Concat(risks, discardedInstallation(m), changingMACAddresses(m), probedInstaller(m))
	}
	for _, r := range risks {
		warnings = append(warnings, r.String())
	}
	return warnings
}

// rebootsFromStaleDevice reports whether a guest reboot uses another device than a new VMI would. Booting a disk
// instead of a CD or the network needs no warning.
func rebootsFromStaleDevice(m *model.Machine) bool {
	current, next := m.VMI.Hardware.BootSequence(), m.VM.Template.BootSequence()
	switch {
	case len(current) == 0, m.VMI.Hardware.RebootPolicy == model.RebootPolicyTerminate:
		return false
	case len(next) == 0, next[0].Source != current[0].Source:
		return current[0].Source != redfish.BootHdd
	default:
		return next[0] != current[0] && !m.Override().IsArmed()
	}
}

// Boot returns the override and the persistent boot order. It reads the template, so clients see their writes at
// once.
func Boot(m *model.Machine) redfish.Boot {
	b := m.Override()
	order := m.BootOrder()
	return redfish.Boot{
		Enabled: b.Enabled, Target: b.ReportedTarget(), Next: redfish.BootDevice(b.Next), HTTPURI: b.HTTPURI,
		Targets: m.BootTargets(), Devices: order.Options(),
		Disabled: order.Filter(func(d *model.BootDevice) bool { return d.IsDisabled(b) }).Options(),
	}
}
