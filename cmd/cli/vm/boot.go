package vm

import (
	"context"
	"errors"
	"io"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// bootOptions configures [targets.boot].
type bootOptions struct {
	image  *image
	dryRun bool
	// diskFirst puts the disk before the image for this boot. It annotates the VMs through cluster.
	diskFirst bool
	cluster   client.Writer
}

// cleanupTimeout limits each request that goes on after an interruption.
const cleanupTimeout = 30 * time.Second

// firmwareTimeout limits the wait for the firmware's word on the image, which some never give. Tests change it.
var firmwareTimeout = 45 * time.Second

// boot boots the VMs from the image once and prints progress until they run. It changes nothing unless all pass their
// checks; after that, one failure does not stop the others.
func (vms targets) boot(ctx context.Context, out io.Writer, o bootOptions, p permission) error {
	var sending *uploads
	if o.image.file != nil && !o.dryRun {
		sending = newUploads(o.image, len(vms), out)
		defer sending.close()
		out = sending.bar
	}
	ctx, stopUploads := context.WithCancel(ctx)
	defer stopUploads()
	return vms.apply(ctx, out, change{
		verb: "boot", action: risk.BootImage, permission: p, dryRun: o.dryRun,
		create: func(t *tracker) operation { return &bootOperation{tracker: t, bootOptions: o, uploads: sending} },
	})
}

type bootOperation struct {
	*tracker
	bootOptions
	// uploads is nil for a URL.
	uploads *uploads
	request bootRequest
	// mayContinue is true if the command has left a task behind, or cannot tell.
	mayContinue bool
}

// check judges the image before the consent, so that nobody adds a flag only to learn that the image cannot boot.
func (b *bootOperation) check(ctx context.Context, risks []risk.Risk) (_ []risk.Risk, err error) {
	if b.request, err = newBootRequest(b.before, b.image, b.accepted); err != nil {
		return nil, err
	}
	preview := b.request
	preview.Oem = b.accepted.withAll(risks).oem() // a dry run changes nothing, and the user is asked after it
	unchecked, err := b.dryRunBoot(ctx, preview)
	if err != nil {
		return nil, err
	}
	b.isUnchecked = unchecked != ""
	if b.isUnchecked {
		b.warn(unchecked, "")
	}
	if b.mustAnnotate() {
		if err := b.annotateDiskFirst(ctx, `"true"`, client.DryRunAll); err != nil {
			return nil, err
		}
	}
	b.outlook = b.describeReboot()
	risks = withoutRisk(risks, risk.ShutdownSkipped)
	for i := range risks {
		if risks[i].ID == risk.GuestRunning { // the server does not know which restart a client will ask for
			risks[i].Message += " That cuts the power, without a shutdown."
		}
	}
	if b.diskFirst {
		risks = withoutRisk(risks, risk.InstallerRepeats)
	}
	return risks, nil
}

// describeReboot returns "" if the server does not say what boots after the ISO, or if that is the ISO again.
func (b *bootOperation) describeReboot() string {
	device := text.Printable(b.before.Oem.KubeVirt.BootsAfterImage)
	if device == "" || b.repeatsInstaller() {
		return ""
	}
	if name, isDisk := strings.CutPrefix(device, "disk "); isDisk { // unquoted, a name such as root reads as part of the sentence
		device = `its disk "` + name + `"`
	}
	return "after the installer reboots, the VM starts from " + device
}

func (b *bootOperation) repeatsInstaller() bool {
	return b.before.hasRisk(risk.InstallerRepeats) && !b.diskFirst
}

func (b *bootOperation) run(ctx context.Context) error {
	b.request.Oem = b.accepted.oem() // which now includes the user's answer
	if b.mustAnnotate() {
		return b.withDiskFirst(ctx, b.bootImage)
	}
	return b.bootImage(ctx)
}

func (b *bootOperation) bootImage(ctx context.Context) error {
	b.report("inserting the ISO")
	monitor, err := b.startTask(ctx)
	if err != nil {
		return err
	}
	if err := b.waitForTask(ctx, monitor); err != nil {
		return b.leaveTask(ctx, monitor, err)
	}
	if b.uploads != nil {
		b.uploads.finish(b.Name)
	}
	state, err := b.awaitFirmware(ctx)
	if err != nil {
		return err
	}
	if wasInterrupted := errors.Is(ctx.Err(), context.Canceled); wasInterrupted {
		return errors.New(tooLateToCancel + "the VM has started; to stop it, use `kubevirt-redfish power off --force`")
	}
	b.report(b.describeStart(state))
	return nil
}

// describeStart says that the image has started only if the firmware has shown that.
func (b *bootOperation) describeStart(state risk.ImageBootState) string {
	const unconfirmed = "started, but the boot from the ISO could not be confirmed; "
	var line string
	switch {
	case state == risk.ImageStarted:
		line = "started with the image" // Scripts match these words, because the exit code is 0 either way.
	case b.diskFirst:
		line = unconfirmed + "without rebootPolicy the disk comes first, and the ISO runs only if the disk does not boot"
	default:
		line = unconfirmed + "check the VM's console"
	}
	if b.repeatsInstaller() {
		line += "; when the installer has finished, restart it with `kubevirt-redfish power restart --force`"
	}
	return line
}

// awaitFirmware returns the last state that it has read. It fails only if the firmware has passed over the image, or the VM
// has been recreated.
func (b *bootOperation) awaitFirmware(ctx context.Context) (risk.ImageBootState, error) {
	var boot risk.ImageBoot
	err := b.pollFor(ctx, firmwareTimeout, b.judgeSystem(func(system computerSystem) (bool, error) {
		if b.predatesStart(system) {
			return false, nil
		}
		if boot = system.Oem.KubeVirt.ImageBoot; boot.State == risk.ImagePending {
			b.report("waiting for the firmware")
		}
		return boot.State != risk.ImagePending, nil
	}))
	if errors.Is(err, bmcaccess.ErrOtherVM) {
		return "", err
	}
	if boot.State == risk.ImagePassedOver {
		return "", errors.New(text.Printable(boot.Message))
	}
	return boot.State, nil
}

// predatesStart reports whether the system comes from a replica that has yet to see the new guest run.
func (b *bootOperation) predatesStart(system computerSystem) bool {
	return b.showsPreviousGuest(system) || system.PowerState == redfish.PowerPoweringOn
}
