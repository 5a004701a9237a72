package reboot

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apply"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	// bootSettleTime lets SeaBIOS report that the entry it has announced does not boot. It also skips the boots of the
	// past when a log is read from its start.
	bootSettleTime = time.Second
	// logRetryDelay is well within maxRestartDelay, so that a broken connection loses no reboot.
	logRetryDelay = 2 * time.Second
)

// Watcher follows serial console logs. Every replica has one, so that none has to take over.
type Watcher struct {
	*apply.Client
	Recorder *apply.Recorder
	// ResetInput returns what a restart of the VM is planned with.
	ResetInput func(context.Context, *model.Machine) plan.ResetInput
}

// follower follows the log of one VMI.
type follower struct {
	*Watcher
	key model.Key
	uid string
	// history outlasts connections, because a log that was rotated or has migrated lacks the earlier boots.
	history  bootlog.History
	lastLine time.Time
}

// Follow blocks for as long as the log of the VM's current VMI is of use, or until ctx ends.
func (w *Watcher) Follow(ctx context.Context, k model.Key) {
	m := w.Store.Get(k)
	if !m.ShouldFollowLog() {
		return
	}
	f := &follower{Watcher: w, key: k, uid: m.VMI.UID}
	followCtx, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() {
		defer stop()
		w.Store.Await(ctx, k, func(m *model.Machine) bool { return !f.isWanted(m) })
	})
	wait.UntilWithContext(followCtx, f.connect, logRetryDelay)
}

// connect follows the log until the connection ends, and returns when another attempt can succeed.
func (f *follower) connect(ctx context.Context) {
	m := f.Store.Get(f.key)
	if !f.isWanted(m) || !f.Permissions.ShouldTry(kubeapi.ReadConsoleLogs, f.key.Namespace) {
		return
	}
	err := f.follow(ctx, m)
	if err == nil || ctx.Err() != nil {
		return
	}
	f.reportFailure(err)
	if strings.Contains(err.Error(), "is not valid for pod") { // the cluster logs no consoles, and a pod gains no container
		node := m.VMI.Node
		f.Store.Await(ctx, f.key, func(m *model.Machine) bool { return !f.isWanted(m) || m.VMI.Node != node })
	}
}

func (f *follower) isWanted(m *model.Machine) bool {
	return m.ShouldFollowLog() && m.VMI.UID == f.uid
}

// reportFailure makes the System warn.
func (f *follower) reportFailure(err error) {
	if m := f.Store.Get(f.key); m != nil && m.UnreadableLog != f.uid {
		f.Logger.Warn("failed to follow the serial console log",
			"system", f.key.EnhancedID(), "namespace", f.key.Namespace, "err", err)
		f.Store.SetUnreadableLog(f.key, f.uid)
	}
}

// follow reads the log until the connection ends.
func (f *follower) follow(ctx context.Context, m *model.Machine) error {
	log, err := f.OpenConsoleLog(ctx, m, corev1.PodLogOptions{Follow: true})
	if err != nil {
		return err
	}
	f.Store.SetUnreadableLog(f.key, "")
	if f.lastLine.IsZero() { // another replica may have recorded a boot while this one could not read the log
		f.history = plan.BootHistory(m)
	}
	boots, current := make(chan progress), f.progress()
	var readErr error
	go func() {
		defer close(boots)
		readErr = f.readBoots(log, boots)
	}()
	err = f.handleBoots(ctx, current, boots)
	_ = log.Close() // ends the reader
	for range boots {
		// The reader owns the history until it closes the channel.
	}
	if err != nil {
		return err
	}
	return readErr
}

// progress is what the log has shown so far.
type progress struct {
	boot  bootlog.Boot
	image bootlog.Image
}

func (f *follower) progress() progress { return progress{f.history.Current(), f.history.Image()} }

// readBoots sends each change of the progress. It skips the lines that an earlier connection has delivered.
func (f *follower) readBoots(log io.Reader, boots chan<- progress) error {
	delivered := f.lastLine
	return bootlog.Scan(log, func(line bootlog.Line) {
		if !line.At.After(delivered) {
			return
		}
		before := f.progress()
		f.history.Add(line)
		f.lastLine = line.At
		if after := f.progress(); after != before {
			boots <- after
		}
	})
}

// handleBoots acts on each boot and each state of the image that lasts, until the channel is closed.
func (f *follower) handleBoots(ctx context.Context, current progress, boots <-chan progress) error {
	bootSettled := time.NewTimer(settleTime(current.boot))
	defer bootSettled.Stop()
	imageSettled := time.NewTimer(settleTimeOf(current.image))
	defer imageSettled.Stop()
	for {
		var err error
		select {
		case next, open := <-boots:
			if !open {
				return nil
			}
			if hasRunSystem(current.boot) && next.boot != current.boot { // it counts even if it has not lasted
				err = f.handleBoot(ctx, current.boot)
			}
			if next.boot != current.boot {
				bootSettled.Reset(settleTime(next.boot))
			}
			if next.image != current.image {
				imageSettled.Reset(settleTimeOf(next.image))
			}
			current = next
		case <-bootSettled.C:
			err = f.handleBoot(ctx, current.boot)
		case <-imageSettled.C:
			err = f.handleImage(ctx, current.image)
		}
		if err != nil && !errors.Is(err, redfish.ErrNotFound) {
			return err
		}
	}
}

// hasRunSystem reports whether a kernel has run from a disk. A quiet one first prints something when it reboots.
func hasRunSystem(boot bootlog.Boot) bool { return boot.Source == redfish.BootHdd && boot.Kernel }

// settleTime is long for a disk that has shown no kernel: the controller takes a boot from it for an installed system.
func settleTime(boot bootlog.Boot) time.Duration {
	if boot.Failed.Exists && !boot.Kernel {
		return searchSettleTime
	}
	if boot.Source == redfish.BootHdd && !boot.Kernel {
		return bootlog.MinSilentRun
	}
	return bootSettleTime
}
