package members

import (
	"context"
	"io"
	"strings"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// bootOptions configures [targets.boot].
type bootOptions struct {
	image *image
	// restart allows VMs that are not off, and reinstall those whose disks may hold data.
	restart, reinstall bool
	// diskFirst puts the disk before the image for this boot. It annotates the VMs through cluster.
	diskFirst bool
	cluster   client.Writer
}

// cleanupTimeout limits each request that goes on after an interruption.
const cleanupTimeout = 30 * time.Second

// bootEntryWarning is no refusal, because live images and many distributions need no boot entry.
const bootEntryWarning = "warning: the VM does not keep EFI boot entries, so a system that installs no fallback loader in EFI/BOOT, such as Debian, " +
	"will not boot, and the image may run again; before you install one, set spec.template.spec.domain.firmware.bootloader.efi.persistent to true"

// boot boots the VMs from the image once and prints progress until they run. It changes nothing unless all pass their
// checks; after that, one failure does not stop the others.
func (vms targets) boot(ctx context.Context, out io.Writer, o bootOptions) error {
	var sending *uploads
	if o.image.file != nil {
		sending = newUploads(o.image, len(vms), out)
		defer sending.close()
		out = sending.bar
	}
	ctx, stopUploads := context.WithCancel(ctx)
	defer stopUploads()
	return vms.apply(ctx, out, "boot", func(t *tracker) operation { return &bootOperation{tracker: t, bootOptions: o, uploads: sending} })
}

type bootOperation struct {
	*tracker
	bootOptions
	// uploads is nil for a URL.
	uploads *uploads
	request bootRequest
	// loops is true if the installer's reboot will start the image again.
	loops bool
	// mayContinue is true if the command has left a task behind, or cannot tell.
	mayContinue bool
}

func (b *bootOperation) check(ctx context.Context) error {
	system, err := b.readSystem(ctx)
	if err != nil {
		return err
	}
	if err := b.checkConsent(system); err != nil {
		return err
	}
	if b.request, err = newBootRequest(system, b.image); err != nil {
		return err
	}
	if err := b.dryRunBoot(ctx, b.request); err != nil {
		return err
	}
	if system.Oem.KubeVirt.LosesBootEntries {
		b.report(bootEntryWarning)
	}
	return b.checkReboot(ctx, system)
}

// checkConsent names all missing flags at once.
func (b *bootOperation) checkConsent(system resource) error {
	var reasons, flags []string
	// While the controller is down, only the server knows that a first installation has finished.
	finished := b.Data == v1alpha1.DataFirstInstallation && system.Oem.KubeVirt.Member.MayHoldData
	if (b.Data == v1alpha1.DataUsed || finished) && !b.reinstall {
		reasons = append(reasons, b.describeData())
		flags = append(flags, "--reinstall")
	}
	if system.PowerState != redfish.PowerOff && !b.restart {
		reasons = append(reasons, "power state is "+system.power())
		flags = append(flags, "--restart")
	}
	if len(flags) == 0 {
		return nil
	}
	return b.refuse(strings.Join(reasons, "; "), "use "+strings.Join(flags, " "))
}

func (b *bootOperation) run(ctx context.Context) error {
	if b.mustAnnotate() {
		return b.withDiskFirst(ctx, b.bootImage)
	}
	return b.bootImage(ctx)
}

func (b *bootOperation) bootImage(ctx context.Context) error {
	b.report("inserting the image")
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
	switch {
	case b.loops:
		b.report("started with the image; when the installer has finished, restart it with `kubevirt-redfish power restart --force`")
	case b.diskFirst:
		b.report("started; without rebootPolicy the disk comes first, and the image runs only if the disk does not boot")
	default:
		b.report("started with the image")
	}
	return nil
}
