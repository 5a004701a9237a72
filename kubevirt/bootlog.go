package kubevirt

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	// bootSettleTime lets SeaBIOS report that the entry it has announced does not boot. It also skips the boots of the
	// past when a log is read from its start.
	bootSettleTime = time.Second
	// logRetryDelay is well within maxRestartDelay, so that a broken connection loses no reboot.
	logRetryDelay = 2 * time.Second
)

// logFollower follows the serial console log of one VMI. Every replica does, so that none has to take over.
type logFollower struct {
	*Backend
	key model.Key
	uid string
	// history outlasts connections, because a log that was rotated or has migrated lacks the earlier boots.
	history  bootlog.History
	lastLine time.Time
}

// followBootLog returns when the VM's current VMI no longer needs it.
func (b *Backend) followBootLog(ctx context.Context, k model.Key) {
	m := b.store.Get(k)
	if !m.ShouldFollowLog() {
		return
	}
	f := &logFollower{Backend: b, key: k, uid: m.VMI.UID}
	followCtx, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() {
		defer stop()
		b.store.Await(ctx, k, func(m *model.Machine) bool { return !f.isWanted(m) })
	})
	for followCtx.Err() == nil {
		err := f.follow(followCtx)
		select {
		case <-followCtx.Done():
		case <-time.After(f.reportFailure(followCtx, err)):
		}
	}
}

func (f *logFollower) isWanted(m *model.Machine) bool {
	return m.ShouldFollowLog() && m.VMI.UID == f.uid
}

// reportFailure makes the System warn, and returns how long to wait before the next connection.
func (f *logFollower) reportFailure(ctx context.Context, err error) (delay time.Duration) {
	if err == nil || ctx.Err() != nil {
		return logRetryDelay
	}
	if m := f.store.Get(f.key); m != nil && m.UnreadableLog != f.uid {
		f.Logger.Warn("failed to follow the serial console log; a reboot may start the installer again",
			"system", f.key.EnhancedID(), "namespace", f.key.Namespace, "err", err)
		f.store.SetUnreadableLog(f.key, f.uid)
	}
	if kubeapi.IsRBACDenied(err) || strings.Contains(err.Error(), "is not valid for pod") {
		return kubeapi.DenialRetry
	}
	return logRetryDelay
}

// follow reads the log until the connection ends.
func (f *logFollower) follow(ctx context.Context) error {
	m := f.store.Get(f.key)
	if !f.isWanted(m) {
		return nil
	}
	log, err := f.client.OpenConsoleLog(ctx, m, corev1.PodLogOptions{Follow: true})
	if err != nil {
		return err
	}
	f.store.SetUnreadableLog(f.key, "")
	boots, current := make(chan bootlog.Boot), f.history.Current()
	var readErr error
	go func() {
		defer close(boots)
		readErr = f.readBoots(log, boots)
	}()
	err = f.handleBoots(ctx, current, boots)
	_ = log.Close()   // ends the reader
	for range boots { //nolint:revive // waits for the reader
	}
	if err != nil {
		return err
	}
	return readErr
}

// readBoots sends each change of the current boot. It skips the lines that an earlier connection has delivered.
func (f *logFollower) readBoots(log io.Reader, boots chan<- bootlog.Boot) error {
	delivered := f.lastLine
	return bootlog.Scan(log, func(line bootlog.Line) {
		if !line.At.After(delivered) {
			return
		}
		before := f.history.Current()
		f.history.Add(line)
		f.lastLine = line.At
		if after := f.history.Current(); after != before {
			boots <- after
		}
	})
}

// handleBoots acts on each boot that lasts, until the channel is closed.
func (f *logFollower) handleBoots(ctx context.Context, current bootlog.Boot, boots <-chan bootlog.Boot) error {
	settled := time.NewTimer(settleTime(current))
	defer settled.Stop()
	for {
		select {
		case next, open := <-boots:
			if !open {
				return nil
			}
			current = next
			settled.Reset(settleTime(current))
		case <-settled.C:
			if err := f.handleBoot(ctx, current); err != nil && !errors.Is(err, redfish.ErrNotFound) {
				return err
			}
		}
	}
}

// settleTime is long for a disk that has shown no kernel: the controller takes a boot from it for an installed system.
func settleTime(boot bootlog.Boot) time.Duration {
	if boot.Source == redfish.BootHdd && !boot.Kernel {
		return bootlog.MinSilentRun
	}
	return bootSettleTime
}
