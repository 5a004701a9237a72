package vm

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// bootRequest holds the parameters of the action.
type bootRequest struct {
	Image string
	sourceAccess
	ResetType       redfish.ResetType
	UploadSizeBytes int64  `json:",omitempty"`
	UploadID        string `json:"UploadId,omitempty"`
	DryRun          bool   `json:",omitempty"`
	Oem             oem.Object[oem.Parameters]
}

// newBootRequest checks a local file against the VM's firmware. A stopped VM gets On, which is refused if it has started
// since.
func newBootRequest(system computerSystem, i *image, accepted consent) (bootRequest, error) {
	r := bootRequest{Image: i.uri, sourceAccess: i.access, ResetType: redfish.ResetForceRestart, Oem: accepted.oem()}
	if system.PowerState == redfish.PowerOff {
		r.ResetType = redfish.ResetOn
	}
	if i.file == nil {
		return r, nil
	}
	r.UploadSizeBytes = i.file.Size()
	r.UploadID = i.uploadID
	return r, localRefusal(i.file.Check(system.Oem.KubeVirt.NextFirmware))
}

// bootPath is not the advertised target, whose ID may be a bare name.
func (b targetBMC) bootPath() string { return b.systemPath() + "/Actions/Oem/" + oem.BootImage }

func (b targetBMC) postBoot(ctx context.Context, r bootRequest) (task actionResult, err error) {
	err = b.client.Send(ctx, http.MethodPost, b.bootPath(), r, &task)
	return task, withFlags(err)
}

// dryRunBoot returns a warning unless the image is known to have been checked.
func (b targetBMC) dryRunBoot(ctx context.Context, r bootRequest) (unchecked string, err error) {
	r.DryRun = true
	var response actionResult
	header, err := b.client.Exchange(ctx, http.MethodPost, b.bootPath(), r, &response)
	if err != nil {
		return "", withFlags(err)
	}
	checked := header.Get(oem.ImageCheckedHeader)
	if checked == "true" || oem.IsUpload(r.Image) { // newBootRequest has checked a file
		return "", nil
	}
	if warnings := response.Error.Messages; checked == "false" && len(warnings) > 0 {
		return warnings[len(warnings)-1].Message, nil // one about quorum may come before it
	}
	return oem.UncheckedImage(errors.New("the server's response lacks the header " + oem.ImageCheckedHeader)), nil
}

// startTask returns the path of the task's monitor.
func (b *bootOperation) startTask(ctx context.Context) (monitor string, err error) {
	var lost error
	err = b.retry(ctx, func(ctx context.Context) error {
		if lost != nil {
			if err := b.checkRepeatable(ctx); err != nil {
				return err
			}
		}
		ctx, release := b.client.Reserve(ctx)
		defer release()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		// An interruption waits for the response, without which it could not cancel the task.
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupTimeout)
		defer cancel()
		task, err := b.postBoot(ctx, b.request)
		if cmdutil.IsTransient(err) {
			lost = err
		}
		b.reportWarnings(task)
		monitor = task.TaskMonitor
		return err
	})
	if err != nil && lost != nil {
		b.mayContinue = true
		return "", fmt.Errorf("%w; an earlier attempt may have been accepted (%w), so check %s power status", err, lost, cmdutil.Program)
	}
	if err == nil && monitor == "" {
		return "", errors.New("the BMC has accepted the action without a task")
	}
	return monitor, err
}

// checkRepeatable keeps a lost response from running the installer twice. The server answers a repetition with the
// running task, but starts anew after that. It then refuses On, unless the installer has powered off and left its image.
func (b *bootOperation) checkRepeatable(ctx context.Context) error {
	if b.uploads != nil && b.uploads.vms == 1 { // nothing can run before the file is sent
		return nil
	}
	errUnsafe := errors.New("the request is not repeated, because the ISO could boot twice")
	if b.request.ResetType != redfish.ResetOn {
		return errUnsafe
	}
	system, inserted, err := b.readSystemAndImage(ctx)
	if err == nil && inserted == b.request.Image && system.PowerState != redfish.PowerPoweringOn {
		return errUnsafe
	}
	return err
}

// waitForTask relies on the monitor responding with the task only while that runs.
func (b *bootOperation) waitForTask(ctx context.Context, monitor string) error {
	awaitReplicas(ctx)
	return b.poll(ctx, func(ctx context.Context) (bool, error) {
		var task actionResult
		if err := b.client.Get(ctx, monitor, &task); err != nil {
			return false, withFlags(err)
		}
		if task.TaskMonitor == "" {
			return true, nil
		}
		b.reportWait(describeTask(task))
		if b.uploads == nil {
			return false, nil
		}
		if err := b.uploads.ensure(ctx, b.Name, task.Oem.KubeVirt.UploadVolume); err != nil {
			return false, errors.New(err.Error()) // it has had its retries, so it must not look transient
		}
		return false, nil
	})
}

// describeTask rounds the percentage, so that an import prints ten lines at most.
func describeTask(task actionResult) string {
	if task.TaskStatus == redfish.HealthWarning {
		return task.Messages.appendTo("waiting until the server's timeout (Ctrl-C cancels the boot)")
	}
	if percent := task.PercentComplete / 10 * 10; percent > 0 {
		return task.Messages.appendTo(fmt.Sprintf("importing, %d%%", percent))
	}
	return task.Messages.appendTo("waiting")
}

// leaveTask ends a wait that has failed. It cancels the task on Ctrl-C, and if the task would wait for a file in vain.
func (b *bootOperation) leaveTask(ctx context.Context, monitor string, failure error) error {
	switch {
	case bmcclient.HasStatus(failure, http.StatusConflict): // the task has failed, and the server has undone it
		return failure
	case bmcclient.HasStatus(failure, http.StatusNotFound):
		return fmt.Errorf("another request has replaced this one, or the VM is gone: %w", failure)
	case errors.Is(ctx.Err(), context.Canceled), b.uploads != nil && !b.uploads.isComplete(b.Name):
		return fmt.Errorf("%w; %s", failure, b.cancelTask(ctx, monitor))
	default:
		b.mayContinue = true
		return fmt.Errorf("%w; the BMC will still start the VM when it can, unless `eject` or the web UI cancels that", failure)
	}
}

const tooLateToCancel = "it is too late to cancel the boot: "

// cancelTask describes the outcome.
func (b *bootOperation) cancelTask(ctx context.Context, monitor string) string {
	ctx, release := b.client.Reserve(context.WithoutCancel(ctx)) // the other VMs may all be cancelling too
	defer release()
	ctx, cancel := context.WithTimeout(ctx, cleanupTimeout)
	defer cancel()
	err := b.retry(ctx, func(ctx context.Context) error { return b.client.Send(ctx, http.MethodDelete, monitor, nil, nil) })
	switch {
	case err == nil:
		return "the boot was cancelled"
	case bmcclient.HasStatus(err, http.StatusConflict):
		return tooLateToCancel + err.Error()
	default:
		b.mayContinue = true
		return "failed to cancel the boot, so the VM may still start from the ISO: " + err.Error()
	}
}
