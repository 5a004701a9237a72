package reboot

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// maxRestartDelay is how long after the firmware's announcement a restart is still harmless. Installers need longer to
// load and to reach the disk.
const maxRestartDelay = 10 * time.Second

// restartRetryDelay separates the attempts within maxRestartDelay.
const restartRetryDelay = 500 * time.Millisecond

// handleBoot records a boot on the VM, and restarts the VM if the boot repeats a finished installer.
func (f *follower) handleBoot(ctx context.Context, boot bootlog.Boot) error {
	// The restart ends the following, and may take further calls.
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), maxRestartDelay)
	defer cancel()
	m := f.Store.Get(f.key)
	if !f.isWanted(m) {
		return nil
	}
	if boot.Failed.Exists {
		return f.handleSearch(ctx, m, boot)
	}
	if patch, _ := plan.RecordBoot(m, boot); patch.IsEmpty() {
		return nil
	}
	return f.Retry(ctx, m, func(m *model.Machine) error {
		m, err := f.ReadLive(ctx, m)
		if err != nil || !f.isWanted(m) {
			return err
		}
		return apply.RetryableIfConflict(f.recordAndRestart(ctx, m, boot))
	})
}

// recordAndRestart never restarts before it has written the record. The patch tests the old record, so one replica wins.
func (f *follower) recordAndRestart(ctx context.Context, m *model.Machine, boot bootlog.Boot) (err error) {
	patch, restart := plan.RecordBoot(m, boot)
	if restart {
		if restart, err = f.hasJustStarted(ctx, m, boot); err != nil {
			return err
		}
	}
	if restart {
		if halted, err := f.recordAndHalt(ctx, m, patch); halted || err != nil {
			return err
		}
	}
	if err := f.PatchVM(ctx, m, patch); err != nil {
		return fmt.Errorf("failed to record a boot: %w", err)
	}
	if !restart {
		return nil
	}
	if err := f.restart(ctx, boot); err != nil {
		f.Logger.Warn("failed to restart the VM after its installer's reboot", "system", m.EnhancedID(), "namespace", m.Namespace, "err", err)
	}
	return nil
}

// recordAndHalt begins a restart that any replica can finish. It returns an error only for a conflict: a VM that cannot be
// halted, as during a snapshot, may still be restarted.
func (f *follower) recordAndHalt(ctx context.Context, m *model.Machine, record plan.Patch) (halted bool, err error) {
	calls := plan.RestartInstaller(m, record, f.ResetInput(ctx, m))
	if len(calls) == 0 {
		return false, nil
	}
	_, err = f.Execute(ctx, m, calls)
	if err == nil {
		f.reportRestart(m)
		return true, nil
	}
	if kubeapi.IsConflict(err) {
		return false, err
	}
	f.Logger.Info("failed to halt the VM after its installer's reboot", "system", m.EnhancedID(), "namespace", m.Namespace, "err", err)
	return false, nil
}

// hasJustStarted reports whether the boot is still the current one and at most maxRestartDelay old. It asks the kubelet
// for the lines of that time, so neither a delayed stream nor the difference between two clocks matters.
func (f *follower) hasJustStarted(ctx context.Context, m *model.Machine, boot bootlog.Boot) (bool, error) {
	log, err := f.OpenConsoleLog(ctx, m, corev1.PodLogOptions{SinceSeconds: new(int64(maxRestartDelay / time.Second))})
	if err != nil {
		return false, err
	}
	defer func() { _ = log.Close() }()
	var recent bootlog.History
	if err := bootlog.Scan(log, recent.Add); err != nil {
		return false, fmt.Errorf("failed to read the serial console log: %w", err)
	}
	return recent.Current().At.Equal(boot.At), nil
}

// restart tries until the boot is too old or ctx ends, because no other replica will.
func (f *follower) restart(ctx context.Context, boot bootlog.Boot) error {
	err := f.forceRestart(ctx)
	for err != nil {
		select {
		case <-ctx.Done():
			return err
		case <-time.After(restartRetryDelay):
		}
		if f.mayStillRestart(ctx, boot) {
			err = f.forceRestart(ctx)
		}
	}
	return nil
}

func (f *follower) mayStillRestart(ctx context.Context, boot bootlog.Boot) bool {
	m := f.Store.Get(f.key)
	if !f.isWanted(m) {
		return false
	}
	recent, err := f.hasJustStarted(ctx, m, boot)
	return err == nil && recent
}

// forceRestart is a ForceRestart of the follower's VMI. Unlike a client's, it never starts a VM that somebody has stopped.
func (f *follower) forceRestart(ctx context.Context) error {
	m := f.Store.Get(f.key)
	if !m.HasVM() {
		return nil
	}
	return f.Retry(ctx, m, func(m *model.Machine) error {
		if !f.isWanted(m) {
			return nil
		}
		_, err := f.ExecuteReset(ctx, m, redfish.ResetForceRestart, f.ResetInput(ctx, m))
		if err == nil {
			f.reportRestart(m)
		}
		return err
	})
}

func (f *follower) reportRestart(m *model.Machine) {
	f.Logger.Info("restarted the VM after its installer's reboot", "system", m.EnhancedID(), "namespace", m.Namespace)
	f.Recorder.Record(apply.Event{
		Namespace: m.Namespace, Name: m.Name, UID: m.VM.UID, At: f.Now(), Reason: "RedfishInstallerRebooted",
		Message: "Restarted the VM to end its one-time boot override, because the guest's reboot started the installer again.",
	})
}
