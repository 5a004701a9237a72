package kubevirt

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// These tests take traces of kubevirt/internal/checker through the real request handlers and the reconciler.

// interceptWrites passes the body of each write to intercept, which may block. If that returns true, the write fails.
func interceptWrites(intercept func(body string) (fail bool)) func(*Options) {
	return func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
			return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
				isWrite := r.Method == http.MethodPatch || r.Method == http.MethodPut
				if isWrite && r.URL.Query().Get("dryRun") == "" && intercept(r.URL.Path+" "+bodyOf(r)) {
					return nil, http.ErrHandlerTimeout
				}
				return next.RoundTrip(r)
			})
		})
	}
}

// insertSlowImage returns a function that lets the import finish.
func (f *bootFixture) insertSlowImage(t *testing.T) (finish func()) {
	t.Helper()
	finish = f.images.blockDownload("/slow.iso")
	f.eject(t, "node-0")
	f.insert(t, "node-0", f.images.URL+"/slow.iso")
	return finish
}

func (f *bootFixture) setStrategy(t *testing.T, strategy model.RunStrategy) {
	t.Helper()
	f.patchVM(t, `{"spec":{"runStrategy":"`+string(strategy)+`"}}`)
	f.waitForNode0(t, func(m *model.Machine) bool { return m.VM.StatusStrategy == strategy })
}

// requireOffForGood waits until no record is open, and requires that nothing is going to start the VM then.
func (b *Backend) requireOffForGood(t *testing.T) *model.Machine {
	t.Helper()
	m := b.waitForNode0(t, func(m *model.Machine) bool {
		return !m.PendingStart.IsWaiting() && !m.BootAction().IsRunning() && !m.IsImporting()
	})
	m, err := b.client.ReadLive(t.Context(), m)
	require.NoError(t, err)
	require.True(t, m.WillBeOff(), "the VM runs under %s", m.VM.RunStrategy)
	require.False(t, m.IsHeld(), "the hold is going to start the VM")
	return m
}

func TestForceOffWinsOverAStartBetweenItsReadAndItsWrite(t *testing.T) {
	t.Parallel()
	var beforeCancel atomic.Pointer[func()]
	f := startBootFixture(t, sim.Options{}, interceptWrites(func(body string) bool {
		if strings.Contains(body, "Cancelled by ForceOff") {
			if wait := beforeCancel.Swap(nil); wait != nil {
				(*wait)()
			}
		}
		return false
	}))
	finishImport := f.insertSlowImage(t)
	f.reset(t, redfish.ResetOn)
	f.images.blockDownload("/next.iso")
	f.boot(t, "/next.iso", redfish.ResetForceRestart)
	beforeCancel.Store(new(func() {
		finishImport()
		f.store.Await(t.Context(), modeltest.Node0, isSettledOn)
	}))

	f.reset(t, redfish.ResetForceOff)

	require.Nil(t, beforeCancel.Load())
	f.requireOffForGood(t)
}

func TestRestartEndsOnWhicheverWriteFails(t *testing.T) {
	t.Parallel()
	for _, strategy := range []model.RunStrategy{model.Always, model.Manual, model.Once} {
		for failing := range int64(3) {
			t.Run(fmt.Sprintf("%s, write %d", strategy, failing+1), func(t *testing.T) {
				t.Parallel()
				var untilFailure atomic.Int64
				untilFailure.Store(1 << 30)
				f := startBootFixture(t, sim.Options{}, interceptWrites(func(string) bool { return untilFailure.Add(-1) == -1 }))
				f.powerOn(t)
				f.setStrategy(t, strategy)
				finishImport := f.insertSlowImage(t)
				untilFailure.Store(failing)

				_, _, _ = f.node0(t).Reset(t.Context(), redfish.ResetForceRestart, nil) // the client does not try again

				finishImport()
				f.clock.offset.Store(int64(10 * time.Second)) // ends the lock of the pending start
				f.waitForNode0(t, hasCDState(model.MediaReady))
				f.reconciler.enqueueAll()
				require.Equal(t, strategy, f.waitForNode0(t, isSettledOn).VM.RunStrategy)
			})
		}
	}
}

// The pending start is unlocked after five seconds, so a later stop would hit the next guest.
func TestSlowStopIsGivenUpBeforeItsLockEnds(t *testing.T) {
	for _, state := range []string{"running", "paused"} {
		synctest.Test(t, func(t *testing.T) {
			begun := time.Now()
			var givenUp time.Duration
			api := apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
				if strings.HasSuffix(r.URL.Path, "/stop") {
					<-r.Context().Done()
					givenUp = time.Since(begun)
					return nil, r.Context().Err()
				}
				time.Sleep(time.Second)
				return apitest.NewInMemoryServer(func(*http.Request, string) (int, any) {
					return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"}}`
				}).RoundTrip(r)
			})
			m := modeltest.Machine(model.Once, state)
			b := newInMemoryBackend(t, api, m)
			in := plan.ResetInput{Allowed: plan.PowerPermissions{Stop: true}, Now: begun, TaskID: "a"}
			calls := plan.Reset(m, redfish.ResetForceRestart, in).Calls
			if state == "paused" {
				calls = slices.Insert(calls, 0, plan.Call{Verb: plan.Unpause})
			}

			_, err := b.client.Execute(t.Context(), m, calls)

			require.NoError(t, err, "the restart is stored")
			require.Equal(t, plan.StopTimeout-time.Second, givenUp)
		})
	}
}

func TestRemovingThePendingStartCancelsBootImageAndKeepsTheVMOff(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	finishShutdown := f.cluster.blockShutdown(t)
	task := f.boot(t, "/b.iso", redfish.ResetGracefulRestart)
	f.waitForNode0(t, func(m *model.Machine) bool { return m.PendingStart.IsWaiting() })

	f.patchVM(t, `{"metadata":{"annotations":{"kubevirt-redfish.io/power-on":null}}}`)

	f.requireOutcome(t, task, redfish.TaskCancelled, "pending start was removed")
	finishShutdown()
	f.requireOffForGood(t)
}

func TestHaltedCancelsAStartThatWaitsForAnImport(t *testing.T) {
	t.Parallel()
	for name, powerOn := range map[string]func(*testing.T, *bootFixture) (redfish.TaskID, func()){
		"On": func(t *testing.T, f *bootFixture) (redfish.TaskID, func()) {
			finish := f.insertSlowImage(t)
			return f.reset(t, redfish.ResetOn), finish
		},
		"BootImage": func(t *testing.T, f *bootFixture) (redfish.TaskID, func()) {
			finish := f.images.blockDownload("/slow.iso")
			return f.boot(t, "/slow.iso", redfish.ResetOn), finish
		},
	} {
		for _, first := range []model.RunStrategy{model.Manual, model.Halted} {
			t.Run(name+" from "+string(first), func(t *testing.T) {
				t.Parallel()
				f := startBootFixture(t, sim.Options{})
				f.setStrategy(t, first)
				task, finishImport := powerOn(t, f)
				f.setStrategy(t, model.Manual)
				f.waitForNode0(t, func(m *model.Machine) bool {
					return strings.Contains(m.VM.Annotations.PowerOn+m.VM.Annotations.BootAction, `"strategy":"Manual"`)
				})

				f.setStrategy(t, model.Halted)
				finishImport()

				f.requireOutcome(t, task, redfish.TaskCancelled, "stopped")
				require.Equal(t, model.Halted, f.requireOffForGood(t).VM.RunStrategy)
			})
		}
	}
}

func TestForcedStopCancelsAStartThatWaitsForAShutdown(t *testing.T) {
	t.Parallel()
	for _, strategy := range []model.RunStrategy{model.Always, model.Manual} {
		t.Run(string(strategy), func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{})
			f.powerOn(t)
			f.setStrategy(t, strategy)
			f.cluster.blockShutdown(t)
			f.reset(t, redfish.ResetGracefulShutdown)
			task := f.reset(t, redfish.ResetOn)

			require.NoError(t, f.cluster.vmClient("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{GracePeriod: new(int64)}))

			f.requireOutcome(t, task, redfish.TaskCancelled, "stopped through Kubernetes")
			f.requireOffForGood(t)
		})
	}
}

func TestForcedStopCancelsBootImageThatWasSentDuringAShutdown(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	f.cluster.blockShutdown(t)
	f.reset(t, redfish.ResetGracefulShutdown)
	release := f.images.blockDownload("/slow.iso")
	task := f.boot(t, "/slow.iso", redfish.ResetOn)

	require.NoError(t, f.cluster.vmClient("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{GracePeriod: new(int64)}))
	f.waitForNode0(t, func(m *model.Machine) bool { return m.VMI == nil })
	release()

	f.requireOutcome(t, task, redfish.TaskCancelled, "stopped during the import")
	f.requireOffForGood(t)
}

// lateOutcomeFixture has a guest that runs while its pending start still waits, because the outcome cannot be stored.
type lateOutcomeFixture struct {
	*bootFixture
	task          redfish.TaskID
	outage        atomic.Bool
	startRequests atomic.Int64
}

func startLateOutcomeFixture(t *testing.T, strategy model.RunStrategy) *lateOutcomeFixture {
	t.Helper()
	f := &lateOutcomeFixture{}
	f.bootFixture = startBootFixture(t, sim.Options{}, interceptWrites(func(body string) bool {
		if strings.Contains(body, "/status ") {
			f.startRequests.Add(1)
		}
		return f.outage.Load() && strings.Contains(body, `\"state\":\"done\"`)
	}))
	f.powerOn(t)
	f.setStrategy(t, strategy)
	f.reset(t, redfish.ResetForceOff)
	stopped := f.waitForNode0(t, hasNoTraceOfAVMI)
	// No real guest starts and ends within the second in which the previous VMI went away.
	gone := stopped.VM.Conditions.Find("Ready").Since
	poll.Until(t, func() bool { return metav1.Now().Unix() > gone.Unix() }, poll.Timeout, 10*time.Millisecond)
	finishImport := f.insertSlowImage(t)
	f.task = f.reset(t, redfish.ResetOn)
	f.outage.Store(true)
	finishImport()
	f.waitForNode0(t, func(m *model.Machine) bool { return m.HasRunningGuest() && len(m.VM.Requests) == 0 })
	return f
}

func hasNoTraceOfAVMI(m *model.Machine) bool {
	return m.VMI == nil && !m.VM.HasVMI && len(m.VM.Requests) == 0
}

func (f *bootFixture) virtctlStop(t *testing.T) {
	t.Helper()
	require.NoError(t, f.cluster.vmClient("cp1").Stop(t.Context(), "node-0", &virtv1.StopOptions{}))
}

func TestStartIsNotRepeatedIfItsOutcomeIsStoredLate(t *testing.T) {
	t.Parallel()
	for _, strategy := range []model.RunStrategy{model.Manual, model.RerunOnFailure} {
		for name, endGuest := range map[string]func(*bootFixture, *testing.T){
			"power-off":    func(f *bootFixture, t *testing.T) { f.triggerGuestAction(t, "shutdown") },
			"virtctl stop": (*bootFixture).virtctlStop,
		} {
			t.Run(string(strategy)+", "+name, func(t *testing.T) {
				t.Parallel()
				f := startLateOutcomeFixture(t, strategy)
				sent := f.startRequests.Load()

				endGuest(f.bootFixture, t)
				poll.Until(t, func() bool { return !f.store.Get(modeltest.Node0).IsActive() || f.startRequests.Load() > sent }, poll.Timeout, time.Millisecond)
				f.outage.Store(false)

				f.requireOutcome(t, f.task, redfish.TaskCompleted, "")
				require.Equal(t, sent, f.startRequests.Load(), "start requests")
				f.requireOffForGood(t)
			})
		}
	}
}

func TestOnDoesNotJoinAPendingStartWhoseGuestHasEnded(t *testing.T) {
	t.Parallel()
	f := startLateOutcomeFixture(t, model.Manual)
	f.virtctlStop(t)
	f.waitForNode0(t, hasNoTraceOfAVMI)

	task := f.reset(t, redfish.ResetOn)

	require.NotEqual(t, f.task, task)
	f.outage.Store(false)
	f.waitForNode0(t, isSettledOn)
}

// After the start, nothing else shows that the VM was stopped.
func TestOnCancelsBootImageAlthoughTheReconcilerHasMissedTheStop(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{}, interceptWrites(func(body string) bool { return strings.Contains(body, "started or stopped") }))
	f.powerOn(t)
	f.setStrategy(t, model.Manual)
	f.images.blockDownload("/slow.iso")
	task := f.boot(t, "/slow.iso", redfish.ResetForceRestart)
	f.virtctlStop(t)
	f.waitForNode0(t, hasNoTraceOfAVMI)

	f.reset(t, redfish.ResetOn)

	require.False(t, f.waitForNode0(t, isSettledOn).BootAction().IsRunning())
	f.requireOutcome(t, task, redfish.TaskCancelled, "Cancelled by On")
}

// startHeldFixture returns a VM whose installer has powered off under a hold.
func startHeldFixture(t *testing.T) *bootFixture {
	t.Helper()
	f := &bootFixture{images: startImageServer(t), cluster: startCluster(t)}
	f.Backend, _ = f.cluster.startReplicaWith(t, loopbackMedia, f.clock.install)
	f.deploy(t)
	f.powerOffFromInside(t)
	return f
}

func TestBootImageEndsAHold(t *testing.T) {
	t.Parallel()
	f := startHeldFixture(t)
	finishImport := f.images.blockDownload("/slow.iso")
	task := f.boot(t, "/slow.iso", redfish.ResetOn)

	f.clock.offset.Store(int64(2 * model.MaxHoldOff))
	f.reconciler.enqueueAll()
	m := f.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Annotations.Hold == "" })
	require.True(t, m.WillBeOff(), "the VM must not start from its disk")
	finishImport()

	f.requireOutcome(t, task, redfish.TaskCompleted, "")
	require.Equal(t, model.Always, f.waitForNode0(t, isSettledOn).VM.RunStrategy)
}

func TestHoldDoesNotStartAVMWhoseStartHasFailed(t *testing.T) {
	t.Parallel()
	f := startHeldFixture(t)
	f.insertSlowImage(t)
	f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	task := f.reset(t, redfish.ResetOn)
	f.waitForNode0(t, hasVolume)

	f.clock.expireTimeouts(f.Backend)

	f.requireOutcome(t, task, redfish.TaskException, "The import of the image failed: ")
	require.Equal(t, redfish.BootOnce, f.requireOffForGood(t).Override().Enabled)
}

// Ubuntu's installer asks for the medium to be removed before it reboots, and Tinkerbell ends with an eject.
func TestRebootAfterAnEjectEndsOnDisk(t *testing.T) {
	t.Parallel()
	for _, strategy := range []model.RunStrategy{model.Manual, model.RerunOnFailure} {
		t.Run(string(strategy), func(t *testing.T) {
			t.Parallel()
			b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
			b.patchVM(t, `{"spec":{"runStrategy":"`+string(strategy)+`"}}`)
			installer := b.bootFromCD(t, redfish.BootOnce)
			b.eject(t, "node-0")
			require.NotEmpty(t, b.store.Get(modeltest.Node0).Override().Restart)

			b.triggerGuestAction(t, "reboot")

			b.requireBootFromDiskAfter(t, installer)
		})
	}
}

// Another replica may have taken the step that has failed on this one.
func TestMediaFailureIsClearedOnceNothingIsLeftToDo(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})

	f.store.SetMediaFailure(modeltest.Node0, model.StepFailure{Reason: "webhook unavailable", Since: f.Now()})

	f.waitForNode0(t, func(m *model.Machine) bool { return m.MediaFailure.Reason == "" })
}

// Under RerunOnFailure, neither VMI remains.
func TestGuestAfterTheInstallerStaysOffAlthoughNoReplicaSawIt(t *testing.T) {
	t.Parallel()
	c := startCluster(t)
	b, stop := c.startReplicaWith(t, loopbackMedia)
	b.patchVM(t, `{"spec":{"runStrategy":"RerunOnFailure"}}`)
	b.bootFromCD(t, redfish.BootOnce)
	stop()
	waitLive := func(condition func(*virtv1.VirtualMachine) bool) {
		poll.Until(t, func() bool {
			vm, err := c.vmClient("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
			require.NoError(t, err)
			return len(vm.Status.StateChangeRequests) == 0 && condition(vm)
		}, poll.Timeout, 10*time.Millisecond)
	}
	hasNoVMI := func(vm *virtv1.VirtualMachine) bool { return !vm.Status.Created }

	b.triggerGuestAction(t, "reboot")
	waitLive(hasNoVMI)
	require.NoError(t, c.vmClient("cp1").Start(t.Context(), "node-0", &virtv1.StartOptions{}))
	waitLive(func(vm *virtv1.VirtualMachine) bool { return vm.Status.Ready })
	b.triggerGuestAction(t, "shutdown")
	waitLive(hasNoVMI)
	before := b.store.Get(modeltest.Node0)

	b, _ = c.startReplicaWith(t, loopbackMedia)

	b.requireStaysOff(t, before)
}
