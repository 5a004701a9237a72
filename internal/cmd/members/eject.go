package members

import (
	"context"
	"errors"
	"io"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/installerboot"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Eject ejects the members' images. Without force it changes nothing if a member may still be installing from its image.
func (p *ControlPlane) Eject(ctx context.Context, out io.Writer, o BMCOptions, force bool) error {
	return p.apply(ctx, out, o, "eject the image of", func(t *tracker) operation { return &memberEject{tracker: t, force: force} })
}

type memberEject struct {
	*tracker
	force, inserted bool
}

func (e *memberEject) check(ctx context.Context) error {
	system, image, err := e.readSystemAndImage(ctx)
	e.inserted = image != ""
	if e.inserted && !e.force && e.mayNeedImage(system) {
		return errors.New("not installed yet, so the guest may still need the image; if the installation has ended, run `kubevirt-redfish connect` " +
			"or use --force; or select others with --member")
	}
	return err
}

func (e *memberEject) mayNeedImage(system resource) bool {
	record := installerboot.Parse(e.vm.Annotations[installerboot.Annotation])
	runsFromDisk := record.Describes(system.Oem.KubeVirt.InstanceUID) && record.Disk
	return !e.Installed && !runsFromDisk && system.PowerState != redfish.PowerOff
}

// run also ejects from an empty drive, which clears a failed import.
func (e *memberEject) run(ctx context.Context) error {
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
