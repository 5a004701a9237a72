package kubevirt

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func TestBootImageRunsTheImageOnceAndKeepsTheRunStrategy(t *testing.T) {
	t.Parallel()
	strategies := []model.RunStrategy{model.Always, model.Manual, model.RerunOnFailure, model.Once}
	for _, strategy := range tier.Size(strategies[:2], strategies) {
		for _, resetType := range []redfish.ResetType{redfish.ResetOn, redfish.ResetGracefulRestart, redfish.ResetForceRestart} {
			t.Run(fmt.Sprint(strategy, " ", resetType), func(t *testing.T) {
				t.Parallel()
				f := startBootFixture(t, sim.Options{})
				f.cluster.startReplicaWith(t, loopbackMedia) // both replicas reconcile
				f.cluster.annotateVM(t, "node-0", markers.StoppedRunStrategy, string(strategy))
				if resetType != redfish.ResetOn {
					f.powerOn(t)
				}
				if resetType == redfish.ResetForceRestart {
					f.cluster.blockShutdown(t)
				}
				f.requireOutcome(t, f.boot(t, "/b.iso", resetType), redfish.TaskCompleted, "")

				installer := f.waitForNode0(t, isSettledOn)
				require.Equal(t, strategy, installer.VM.RunStrategy)
				require.Equal(t, redfish.BootCd, installer.VMI.Hardware.BootSequence()[0].Source)
				require.Equal(t, f.images.URL+"/b.iso", installer.Medium(redfish.MediaCd).Image)
				require.True(t, installer.VMI.Hardware.UsesVolume(installer.Volume(redfish.MediaCd).Name))
				f.requireOnlyTheCDsVolume(t)
				f.triggerGuestAction(t, "reboot")
				f.requireBootFromDiskAfter(t, installer)
			})
		}
	}
}

func TestBootImageLeavesTheGuestAloneDuringTheImport(t *testing.T) {
	t.Parallel()
	for name, prepare := range map[string]func(*bootFixture){"Immediate": func(*bootFixture) {}, "WaitForFirstConsumer": (*bootFixture).useLocalStorage} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{})
			guest := f.powerOn(t).VMI.UID
			prepare(f)
			before := f.settings(t)
			release := f.images.blockDownload("/slow.iso")
			task := f.boot(t, "/slow.iso", redfish.ResetForceRestart)
			m := f.waitForNode0(t, func(m *model.Machine) bool { return m.Staged() == nil || isImportInProgress(m.Staged()) })
			require.Equal(t, before, f.settings(t))
			require.True(t, m.HasRunningGuest())
			require.Equal(t, guest, m.VMI.UID)
			require.Equal(t, task, f.boot(t, "/slow.iso", redfish.ResetForceRestart), "a repeated request is the same action")
			release()
			f.requireOutcome(t, task, redfish.TaskCompleted, "")
			require.ErrorIs(t, f.node0(t).CancelTask(t.Context(), task), redfish.ErrConflict)
		})
	}
}

// denyVMPatches acts as an admission webhook while denying is set.
func denyVMPatches(denying *atomic.Bool) func(*Options) {
	return intercept(func(r *http.Request) *apierrors.StatusError {
		if denying.Load() && r.Method == http.MethodPatch && strings.Contains(bodyOf(r), "/spec/runStrategy") {
			return wrappedDenial("frozen")
		}
		return nil
	})
}

func TestRefusedBootImageWritesNothing(t *testing.T) {
	t.Parallel()
	var denying atomic.Bool
	f := startBootFixture(t, sim.Options{}, denyVMPatches(&denying))
	f.powerOn(t)
	requireRefusal := func(path string, resetType redfish.ResetType, kind error, message string) {
		t.Helper()
		before := f.cluster.liveNode0(t)
		_, err := f.tryBoot(t, path, resetType)
		require.ErrorIs(t, err, kind)
		require.ErrorContains(t, err, message)
		require.Equal(t, before, f.cluster.liveNode0(t))
	}
	requireRefusal("/missing.iso", redfish.ResetForceRestart, redfish.ErrInvalid, "404")
	requireRefusal("/b.iso", redfish.ResetOn, redfish.ErrConflict, "not off")
	denying.Store(true)
	requireRefusal("/b.iso", redfish.ResetForceRestart, redfish.ErrConflict, "frozen")
	denying.Store(false)
	f.cluster.setInProgress(t, "node-0", "snapshot", true)
	requireRefusal("/b.iso", redfish.ResetForceRestart, redfish.ErrUnavailable, "nightly")
	f.cluster.setInProgress(t, "node-0", "snapshot", false)
	f.reset(t, redfish.ResetPause)
	requireRefusal("/b.iso", redfish.ResetGracefulRestart, redfish.ErrConflict, "paused")

	task, _, err := f.node0(t).BootImage(t.Context(), redfish.Medium{Image: f.images.URL + "/b.iso"}, redfish.ResetForceRestart, oem.BootImageOptions{OverwriteData: true, DryRun: true})
	require.NoError(t, err)
	require.Empty(t, task)
	f.SetMedia(MediaOptions{})
	requireRefusal("/b.iso", redfish.ResetForceRestart, redfish.ErrInvalid, "")
	require.Nil(t, f.store.Get(modeltest.Node0).BootAction())
	f.requireOnlyTheCDsVolume(t)
}

func TestBootImageThatEndsDuringItsImportChangesNothing(t *testing.T) {
	t.Parallel()
	var denying atomic.Bool
	f := startBootFixture(t, sim.Options{}, denyVMPatches(&denying))
	guest := f.powerOn(t).VMI.UID
	before := f.settings(t)
	requireUnchanged := func(task redfish.TaskID, state redfish.TaskState, message string) {
		t.Helper()
		f.requireOutcome(t, task, state, message)
		f.requireOnlyTheCDsVolume(t)
		require.Equal(t, before, f.settings(t))
		m := f.store.Get(modeltest.Node0)
		require.True(t, m.HasRunningGuest())
		require.Equal(t, guest, m.VMI.UID)
		require.NotContains(t, m.VM.Annotations.BootAction, ".iso")
	}
	begin := func(path string) (task redfish.TaskID, release func()) {
		release = f.images.blockDownload(path)
		task = f.boot(t, path, redfish.ResetForceRestart)
		f.waitForNode0(t, hasStagedVolume)
		return task, release
	}
	f.images.handleDownload("/gone.iso", http.NotFound)
	requireUnchanged(f.boot(t, "/gone.iso", redfish.ResetForceRestart), redfish.TaskException, "404")

	begin("/replaced.iso")
	task, _ := begin("/cancelled.iso")
	require.NoError(t, f.node0(t).CancelTask(t.Context(), task))
	requireUnchanged(task, redfish.TaskCancelled, "by a client")

	task, release := begin("/denied.iso")
	denying.Store(true)
	release()
	requireUnchanged(task, redfish.TaskException, "frozen")
	denying.Store(false)

	task, _ = begin("/stalled.iso")
	f.clock.expireTimeouts(f.Backend)
	requireUnchanged(task, redfish.TaskException, "")
}

func TestBootImageYieldsToOtherClients(t *testing.T) {
	t.Parallel()
	for reason, interfere := range map[string]func(*testing.T, *bootFixture){
		"Cancelled by ForceOff": func(t *testing.T, f *bootFixture) { f.reset(t, redfish.ResetForceOff) }, // the VM is off already
		"started or stopped":    func(t *testing.T, f *bootFixture) { f.patchVM(t, `{"spec":{"runStrategy":"Always"}}`) },
		"Another image": func(t *testing.T, f *bootFixture) {
			_, err := f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: f.images.URL + "/b.iso", Replace: true})
			require.NoError(t, err)
			f.waitForNode0(t, hasCDState(model.MediaReady))
		},
	} {
		t.Run(reason, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{})
			release := f.images.blockDownload("/slow.iso")
			task := f.boot(t, "/slow.iso", redfish.ResetForceRestart)
			f.waitForNode0(t, hasStagedVolume)
			interfere(t, f)
			release()
			f.requireOutcome(t, task, redfish.TaskCancelled, reason)
			f.requireOnlyTheCDsVolume(t)
			require.Equal(t, redfish.BootHdd, f.store.Get(modeltest.Node0).Override().Target)
		})
	}
}

func TestBootImageOfAMemberNeedsConsentAndQuorum(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	_, b := startProtectedMembers(t, "Refuse")
	boot := func(path string, consent bool) (redfish.TaskID, error) {
		task, _, err := b.systemNamed(t, "prod-0").BootImage(t.Context(), redfish.Medium{Image: images.URL + path}, redfish.ResetForceRestart, oem.BootImageOptions{OverwriteData: consent})
		return task, err
	}
	_, err := boot("/a.iso", false)
	require.ErrorContains(t, err, "OverwriteData")

	release := images.blockDownload("/slow.iso")
	task, err := boot("/slow.iso", true)
	require.NoError(t, err)
	require.ErrorContains(t, b.tryReset(t, "prod-1", redfish.ResetForceOff), "(prod-0)", "it is about to restart")
	b.resetVM(t, "prod-2", redfish.ResetForceOff)
	release()
	b.requireOutcome(t, task, redfish.TaskException, "Reset protection")
	_, err = boot("/a.iso", true)
	require.ErrorContains(t, err, "Reset protection")
	member := b.systemNamed(t, "prod-0")
	require.NotContains(t, member.BootAction().Message, "prod-2", "the task is readable with the member's own credentials")
	require.True(t, member.IsReady())
	require.False(t, member.Override().IsArmed())
	require.False(t, member.Medium(redfish.MediaCd).IsInserted())

	b.resetVM(t, "prod-2", redfish.ResetOn)
	b.waitFor(t, "prod-2", (*model.Machine).IsReady)
	task, err = boot("/a.iso", true)
	require.NoError(t, err)
	b.requireOutcome(t, task, redfish.TaskCompleted, "")
}

func TestBootImageWorksWithALoginAndTheBuiltInImporter(t *testing.T) {
	t.Parallel()
	images := startTLSImageServer(t)
	images.serveWithAuth("/private.iso")
	b, _ := startClusterWith(t, oldCDIOptions()).startReplicaWith(t, importerMedia())
	medium := redfish.Medium{Image: images.URL + "/private.iso", UserName: "me", Password: "s3cret", Verify: new(false)}
	task, _, err := b.systemNamed(t, "node-1").BootImage(t.Context(), medium, redfish.ResetOn, oem.BootImageOptions{OverwriteData: true})
	require.NoError(t, err)
	b.requireOutcome(t, task, redfish.TaskCompleted, "")
	b.resetVM(t, "node-1", redfish.ResetForceOff)
	b.eject(t, "node-1")
	b.waitForCleanup(t)
}

func TestUploadIsSharedOnlyByItsIDAndDeletedIfAbandoned(t *testing.T) {
	t.Parallel()
	var clock offsetClock
	b, _ := startCluster(t).startReplicaWith(t, MediaOptions{AccessMode: "ReadWriteMany", Share: true}, clock.install)
	volumeFor := func(name, id string) string {
		options := oem.BootImageOptions{OverwriteData: true, UploadSize: 4096, UploadID: id}
		task, _, err := b.systemNamed(t, name).BootImage(t.Context(), redfish.Medium{Image: "upload:a.iso"}, redfish.ResetForceRestart, options)
		require.NoError(t, err)
		return b.waitForTask(t, task, func(task *redfish.Task) bool { return task.UploadVolume != "" }).UploadVolume
	}
	first := volumeFor("node-0", "one")
	require.Equal(t, first, volumeFor("node-1", "one"))
	require.NotEqual(t, first, volumeFor("node-2", "another"))
	clock.expireTimeouts(b)
	b.waitForCleanup(t)
	require.True(t, b.node0(t).HasRunningGuest())
}

func TestBootImageRepeatsAForcedStopThatFailed(t *testing.T) {
	tier.Full(t, "waits for plan.StopTimeout")
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	f.cluster.blockShutdown(t)
	f.cluster.Faults().Add(sim.Rule{Resource: "virtualmachines/stop", Status: http.StatusServiceUnavailable, Times: 1})
	f.requireOutcome(t, f.boot(t, "/b.iso", redfish.ResetForceRestart), redfish.TaskCompleted, "")
}
