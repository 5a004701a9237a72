package members

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// BootOptions configures [ControlPlane.Boot].
type BootOptions struct {
	// ISO is the image URL, reachable from the hosting cluster.
	ISO string
	// Restart allows members that are not off, and Reinstall those whose disks may hold data.
	Restart, Reinstall bool
	// DiskFirst puts the disk before the image for this boot. It annotates the VMs through Cluster.
	DiskFirst bool
	Cluster   client.Writer
	BMCOptions
}

// imageProbeTimeout is short because only the hosting cluster has to reach the image. Tests raise it.
var imageProbeTimeout = 5 * time.Second

// clearTimeout limits how long a failed or interrupted boot tries to clear its override.
const clearTimeout = 30 * time.Second

// CheckBoot fails if a member's BMC cannot be used with these options, or the image certainly does not exist.
func (p *ControlPlane) CheckBoot(ctx context.Context, o BootOptions) error {
	if _, err := p.ReadPower(ctx, o.BMCOptions); err != nil {
		return err
	}
	if err := checkImage(ctx, o.ISO); err != nil {
		return fmt.Errorf("--iso: %w", err)
	}
	return nil
}

// checkImage fails only if the image is certainly unusable.
func checkImage(ctx context.Context, image string) error {
	ctx, cancel := context.WithTimeout(ctx, imageProbeTimeout)
	defer cancel()
	_, err := imagesource.NewProber(imagesource.Options{Policy: imagesource.Policy{Loopback: true}}).Probe(ctx, imagesource.Source{URL: image})
	if errors.As(err, new(*imagesource.Unusable)) {
		return err
	}
	return nil
}

// Boot boots the members from the image once and prints progress until they run. It changes nothing unless all members
// pass their checks; after that, one failure does not stop the others.
func (p *ControlPlane) Boot(ctx context.Context, out io.Writer, o BootOptions) error {
	return p.apply(ctx, out, o.BMCOptions, "boot", func(t *tracker) operation { return &memberBoot{tracker: t, BootOptions: o} })
}

type memberBoot struct {
	*tracker
	BootOptions
	resetType redfish.ResetType
	// loops is true if the installer's reboot will start the image again.
	loops bool
}

// check chooses the reset type. A stopped VM gets On, which is harmless if it starts in the meantime.
func (b *memberBoot) check(ctx context.Context) error {
	system, err := b.readSystem(ctx)
	switch {
	case err != nil:
		return err
	case b.Data == v1alpha1.DataUsed && !b.Reinstall:
		return errors.New(b.describeData() + "; use --reinstall, or select others with --member")
	case system.PowerState == redfish.PowerOff:
		b.resetType = redfish.ResetOn
	case b.Restart:
		b.resetType = redfish.ResetForceRestart
	default:
		return fmt.Errorf("power state is %s; use --restart, or select others with --member", system.PowerState)
	}
	return b.checkReboot(ctx, system)
}

func (b *memberBoot) run(ctx context.Context) error {
	if b.mustAnnotate() {
		return b.withDiskFirst(ctx, b.bootImage)
	}
	return b.bootImage(ctx)
}

// bootImage resets before waiting for the import, because WaitForFirstConsumer storage imports only once the VM starts.
func (b *memberBoot) bootImage(ctx context.Context) error {
	b.report("inserting the image")
	var monitor string
	err := b.retry(ctx, func(ctx context.Context) (err error) {
		monitor, err = b.insertMedia(ctx, b.ISO)
		return err
	})
	if err != nil {
		return fmt.Errorf("failed to insert the image: %w", err)
	}
	if err := b.override(ctx, "Once", "Cd"); err != nil {
		return b.clearOverride(ctx, fmt.Errorf("failed to set the boot override: %w", err))
	}
	b.report("one-time CD boot set; sending reset " + string(b.resetType))
	if err := b.sendReset(ctx, b.resetType); err != nil {
		return b.clearOverride(ctx, fmt.Errorf("failed to send reset %s: %w", b.resetType, err))
	}
	if err = b.waitForImport(ctx, monitor); err == nil {
		err = b.waitForStart(ctx)
	}
	switch {
	case err == nil && b.loops:
		b.report("started with the image; when the installer has finished, restart it with `kubevirt-redfish power restart --force`")
		return nil
	case err == nil && b.DiskFirst:
		b.report("started; without rebootPolicy the disk comes first, and the image runs only if the disk does not boot")
		return nil
	case err == nil:
		b.report("started with the image")
		return nil
	case ctx.Err() != nil:
		return fmt.Errorf("%w; the BMC will still start the VM when it can", context.Cause(ctx))
	default:
		return b.clearOverride(ctx, err)
	}
}

func (b *memberBoot) override(ctx context.Context, enabled redfish.BootOverrideEnabled, target redfish.BootSource) error {
	return b.retry(ctx, func(ctx context.Context) error { return b.setBootOverride(ctx, enabled, target) })
}

// clearOverride runs after a failure, so that a later restart does not boot the installer unexpectedly.
func (b *memberBoot) clearOverride(ctx context.Context, failure error) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), clearTimeout)
	defer cancel()
	if err := b.override(ctx, "Disabled", "None"); err != nil {
		return fmt.Errorf("%w; failed to clear the boot override, so the next start may boot the image: %w", failure, err)
	}
	return failure
}

// waitForImport relies on the monitor responding with the task only while that runs.
func (b *memberBoot) waitForImport(ctx context.Context, monitor string) error {
	if monitor == "" {
		return nil
	}
	err := b.poll(ctx, monitor, func(task resource) (bool, error) {
		if task.TaskMonitor == "" {
			return true, nil
		}
		b.report(task.Messages.appendTo(fmt.Sprintf("importing, %d%%", task.PercentComplete/10*10)))
		return false, nil
	})
	if err != nil {
		return fmt.Errorf("failed to import the image: %w", err)
	}
	return nil
}

// waitForStart waits until a running VMI has consumed the override.
func (b *memberBoot) waitForStart(ctx context.Context) error {
	return b.poll(ctx, b.address.Path(), func(system resource) (bool, error) {
		if system.PowerState == redfish.PowerOff {
			return false, errors.New(system.Status.Conditions.appendTo("the VM is off"))
		}
		if system.PowerState == redfish.PowerOn && system.Boot.BootSourceOverrideEnabled == "Disabled" {
			return true, nil
		}
		b.report(system.Status.Conditions.appendTo(system.power()))
		return false, nil
	})
}
