package vm

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// eject ejects the VMs' images, and clears a boot override for the CD or, with clearAny, for any target.
func (vms targets) eject(ctx context.Context, out io.Writer, p permission, clearAny bool) error {
	return vms.apply(ctx, out, change{
		verb: "eject the ISO of", action: risk.Eject, permission: p,
		create: func(t *tracker) operation { return &ejectOperation{tracker: t, clearAny: clearAny} },
	})
}

type ejectOperation struct {
	*tracker
	clearAny bool
	inserted bool
}

func (e *ejectOperation) check(ctx context.Context, risks []risk.Risk) ([]risk.Risk, error) {
	drive, err := e.getDrive(ctx)
	e.inserted = drive.Inserted
	return risks, err
}

// run also ejects from an empty drive, which clears a failed import.
func (e *ejectOperation) run(ctx context.Context) error {
	// The override goes first: without the image, it would select the VM's own CD-ROMs.
	if boot := e.before.Boot; boot.isArmed() && (e.clearAny || boot.targetsCD()) {
		if err := e.retry(ctx, func(ctx context.Context) error { return e.clearBootOverride(ctx, e.accepted) }); err != nil {
			return err
		}
		e.report("cleared the boot override")
	}
	if err := e.retry(ctx, func(ctx context.Context) error { return e.ejectMedia(ctx, e.accepted) }); err != nil {
		return err
	}
	if e.inserted {
		e.report("ejected")
	}
	if e.before.Oem.KubeVirt.Has(risk.BootPending) {
		return e.confirmCancellation(ctx)
	}
	if !e.inserted {
		e.report("no ISO is inserted")
	}
	return nil
}

// cancellationTimeout is far longer than another replica needs to see a change. Tests lower it.
var cancellationTimeout = 30 * time.Second

// confirmCancellation fails if the boot goes on, or if the eject came too late.
func (e *ejectOperation) confirmCancellation(ctx context.Context) error {
	awaitReplicas(ctx)
	var after computerSystem
	err := e.pollFor(ctx, cancellationTimeout, e.judgeSystem(func(system computerSystem) (bool, error) {
		after = system
		return !system.Oem.KubeVirt.Has(risk.BootPending), nil
	}))
	if err != nil {
		return fmt.Errorf("the boot from an ISO is still pending; cancel it in the web UI or with `power off`: %w", err)
	}
	hasNewGuest := after.Oem.KubeVirt.InstanceUID != "" && after.Oem.KubeVirt.InstanceUID != e.before.Oem.KubeVirt.InstanceUID
	if hasNewGuest || after.Boot.isArmed() && after.Boot.targetsCD() {
		return errors.New("the import has ended meanwhile, so the VM may have started from the ISO; check `power status`")
	}
	e.report("cancelled the pending boot")
	return nil
}

func (b targetBMC) clearBootOverride(ctx context.Context, accepted consent) error {
	boot := object{"BootSourceOverrideEnabled": redfish.BootDisabled, "BootSourceOverrideTarget": redfish.BootNone}
	return withFlags(b.client.Send(ctx, http.MethodPatch, b.systemPath(), object{"Boot": boot, "Oem": accepted.oem()}, nil))
}

// bootOverride is a system's property Boot.
type bootOverride struct {
	Enabled redfish.BootOverrideEnabled `json:"BootSourceOverrideEnabled"`
	Target  redfish.BootSource          `json:"BootSourceOverrideTarget"`
}

func (b bootOverride) isArmed() bool {
	return b.Enabled != redfish.BootDisabled && b.Target != redfish.BootNone
}

func (b bootOverride) targetsCD() bool {
	return b.Target == redfish.BootCd || b.Target == redfish.BootHTTP
}
