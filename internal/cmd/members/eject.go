package members

import (
	"context"
	"io"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// eject ejects the VMs' images. Without force it changes nothing if a VM may still be installing from its image.
func (vms targets) eject(ctx context.Context, out io.Writer, force bool) error {
	return vms.apply(ctx, out, "eject the image of", func(t *tracker) operation { return &ejectOperation{tracker: t, force: force} })
}

type ejectOperation struct {
	*tracker
	force, inserted bool
}

func (e *ejectOperation) check(ctx context.Context) error {
	system, image, err := e.readSystemAndImage(ctx)
	e.inserted = image != ""
	if !e.inserted || e.force || !e.mayNeedImage(system) {
		return err
	}
	if e.managed {
		return e.refuse("not installed yet, so the guest may still need the image", "if the installation has ended, run `kubevirt-redfish connect` or use --force")
	}
	return e.refuse("the guest was started from the image and may still need it", "if the installation has ended, use --force")
}

func (e *ejectOperation) mayNeedImage(system resource) bool {
	installation := member.InstallationOf(e.vm)
	vmi := system.Oem.KubeVirt.InstanceUID
	bootedDisk := installation.Describes(vmi) && installation.Disk
	willBootImage := system.Boot.BootSourceOverrideEnabled != "Disabled" && system.Boot.BootSourceOverrideTarget == "Cd"
	switch {
	case e.Installed, bootedDisk, system.PowerState == redfish.PowerOff:
		return false
	case e.managed: // no timeout, because the controller takes a guest without the image for the installed system
		return true
	default: // nobody reports it as installed, so go by what this guest has booted or is about to
		return installation.MayRunInstaller(vmi, time.Now()) || willBootImage
	}
}

// run also ejects from an empty drive, which clears a failed import.
func (e *ejectOperation) run(ctx context.Context) error {
	if err := e.retry(ctx, e.ejectMedia); err != nil {
		return err
	}
	if e.inserted {
		e.report("ejected")
	} else {
		e.report("no image is inserted")
	}
	return nil
}
