package vm

import (
	"context"
	"fmt"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// assessRisks stands in for a server of an earlier release, which publishes no risks. It reads the VM's claims.
func (t *target) assessRisks(ctx context.Context, system resource) (risks []risk.Risk, err error) {
	if t.cluster == nil {
		return nil, fmt.Errorf("the server is too old to say what is at risk, so a change %w", bmcaccess.ErrNeedsKubernetes)
	}
	if err := t.ReadDisks(ctx, t.cluster, t.selected.Plane); err != nil {
		return nil, err
	}
	oem := system.Oem.KubeVirt
	add := func(applies bool, id risk.ID, message, resolution string) {
		if applies {
			risks = append(risks, risk.New(id, message, resolution))
		}
	}
	if t.Doomed != nil {
		add(true, risk.DiskDeleted, t.Doomed.String()+".", "")
	}
	// While the controller is down, only the server knows that a first installation has finished.
	hasFinished := t.Data == v1alpha1.DataFirstInstallation && oem.Member.MayHoldData
	mayHoldData := t.Data == v1alpha1.DataUsed || hasFinished || t.selected.PlaneDenied
	add(mayHoldData, risk.DataOverwritten, "The disks may contain data, which the ISO may overwrite.", "")
	if mayHoldData && system.Boot.isArmed() && system.Boot.Target != redfish.BootHdd {
		risks = append(risks, risk.ArmedInstaller("the target "+string(system.Boot.Target)))
	}
	add(system.PowerState != redfish.PowerOff, risk.GuestRunning, "The VM is not off, so it must restart to boot the ISO.", "")
	add(t.mayNeedImage(system), risk.InstallerNeedsImage, "An installer may still need the ISO.", "")
	add(oem.LosesBootEntries, risk.BootEntriesLost, "The VM does not keep EFI boot entries.", "Set efi.persistent in the VirtualMachine.")
	add(oem.RebootRepeatsInstaller, risk.InstallerRepeats, "The installer's reboot will start the ISO again.", "")
	isProtected := oem.ControlPlane != "" && t.VM.Annotations[markers.ResetProtection] == "Refuse"
	if isProtected && t.VM.Status.Ready {
		risks = append(risks, risk.SecondResetRefused())
	}
	return risks, nil
}

func (t *target) mayNeedImage(system resource) bool {
	installation := member.InstallationOf(t.VM)
	vmi := system.Oem.KubeVirt.InstanceUID
	bootedDisk := installation.Describes(vmi) && installation.Disk
	willBootImage := system.Boot.isArmed() && system.Boot.targetsCD()
	switch {
	case t.Installed, bootedDisk, system.PowerState == redfish.PowerOff:
		return false
	case t.selected.Plane != nil, t.selected.PlaneDenied: // the controller takes a guest without the image for the installed system
		return true
	default:
		return installation.MayRunInstaller(vmi, time.Now()) || willBootImage
	}
}
