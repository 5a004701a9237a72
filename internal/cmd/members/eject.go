package members

import (
	"context"
	"io"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
)

// eject ejects the VMs' images.
func (vms targets) eject(ctx context.Context, out io.Writer, accepted consent) error {
	return vms.apply(ctx, out, change{
		verb: "eject the image of", action: risk.Eject, accepted: accepted,
		create: func(t *tracker) operation { return &ejectOperation{tracker: t} },
	})
}

type ejectOperation struct {
	*tracker
	inserted bool
}

func (e *ejectOperation) check(ctx context.Context, risks []risk.Risk) ([]risk.Risk, error) {
	drive, err := e.get(ctx, e.drivePath())
	if e.inserted = drive.Inserted; !e.inserted {
		return nil, err
	}
	return risks, nil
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
