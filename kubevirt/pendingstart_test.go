package kubevirt

import (
	"bytes"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// countStarts returns how many patches set the run strategy to Always.
func (s *testCluster) countStarts() int {
	return strings.Count(s.patchBodies(), `{"op":"replace","path":"/spec/runStrategy","value":"Always"}`)
}

func TestTwoReplicasPerformAPendingStartOnce(t *testing.T) {
	t.Parallel()
	s := startClusterWithDelays(t)
	one, _ := s.startReplica(t)
	two, _ := s.startReplica(t)
	first := one.waitForNode0(t, isOn).VMI.UID
	finishShutdown := s.blockShutdown(t)
	one.reset(t, redfish.ResetGracefulShutdown)
	require.Equal(t, redfish.PowerOn, one.node0(t).Describe().Power)
	task := one.reset(t, redfish.ResetOn)
	require.NotEmpty(t, task, "the start is pending while the guest shuts down")
	require.Equal(t, redfish.PowerOn, one.node0(t).Describe().Power)
	finishShutdown()
	two.waitForNode0(t, func(m *model.Machine) bool { return m.PendingStart != nil && m.PendingStart.State == record.StartDone })
	restarted := two.waitForNextGuest(t, first)
	require.Equal(t, model.Always, restarted.VM.RunStrategy)
	require.Equal(t, restarted.VMI.UID, one.waitForNextGuest(t, first).VMI.UID)
	require.Equal(t, redfish.TaskCompleted, one.taskState(t, task))
	require.Equal(t, 1, s.countStarts())
}

func TestPendingStartSurvivesAServerRestart(t *testing.T) {
	t.Parallel()
	s := startClusterWithDelays(t)
	b, stop := s.startReplica(t)
	first := b.waitForNode0(t, isOn).VMI.UID
	finishShutdown := s.blockShutdown(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	task := b.reset(t, redfish.ResetOn)
	stop()
	finishShutdown()
	b, _ = s.startReplica(t)
	b.waitForNextGuest(t, first)
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
}

func TestRejectedPendingStartFails(t *testing.T) {
	m := modeltest.Machine(model.Halted, "pending")
	patched := func(state string) string {
		return `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12","annotations":{"kubevirt-redfish.io/power-on":` +
			apitest.QuoteJSON(state) + `}},"spec":{"runStrategy":"Halted"}}`
	}
	server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
		if strings.Contains(body, "/spec/runStrategy") {
			return http.StatusUnprocessableEntity, apitest.StatusJSON(422, metav1.StatusReasonInvalid, "admission webhook denied the request: exceeded quota")
		}
		require.Contains(t, body, `\"state\":\"failed\"`)
		return http.StatusOK, patched(modeltest.PendingStart("old").WithOutcome(record.StartFailed, remedy.Without("exceeded quota"), modeltest.Noon).String())
	})
	b := newUnstartedBackend(t, server.URL, m)
	require.NoError(t, b.applyRule(t, plan.PendingStartRule, b.store.Get(m.Key)))
	require.Len(t, server.Requests(), 2)
	description := b.node0(t).Describe()
	require.Equal(t, redfish.PowerOff, description.Power)
	require.Equal(t, redfish.HealthWarning, description.Status.Health)
	require.Contains(t, description.Status.Conditions[0].Message, "exceeded quota")
	require.NoError(t, b.applyRule(t, plan.PendingStartRule, b.store.Get(m.Key)))
	require.Len(t, server.Requests(), 2, "a failed start is not retried")
}

func TestPendingStartIsRetriedAfterAnOutage(t *testing.T) {
	m := modeltest.Machine(model.Halted, "pending")
	down := true
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) {
		if down {
			return http.StatusInternalServerError, apitest.StatusJSON(500, metav1.StatusReasonInternalError, "etcd is unavailable")
		}
		return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"12"},"spec":{"runStrategy":"Always"}}`
	})
	b := newUnstartedBackend(t, server.URL, m)
	require.Error(t, b.applyRule(t, plan.PendingStartRule, b.store.Get(m.Key)))
	require.True(t, b.store.Get(m.Key).PendingStart.IsWaiting())
	down = false
	require.NoError(t, b.applyRule(t, plan.PendingStartRule, b.store.Get(m.Key)))
	require.Equal(t, model.Always, b.store.Get(m.Key).VM.RunStrategy)
}

func TestPendingStartPatchesHaveAPrecondition(t *testing.T) {
	pending := modeltest.PendingStart("old")
	version := `{"op":"test","path":"/metadata/resourceVersion","value":"10"}`
	in := plan.Input{MediaInput: plan.MediaInput{Now: modeltest.Noon}, TemplatePatch: func() plan.Patch { return plan.Patch{} }}
	for _, run := range modeltest.RunStrategies {
		for state := range modeltest.States {
			for _, to := range []model.RunStrategy{model.Always, model.RerunOnFailure, model.Manual, model.Once} {
				m := modeltest.Machine(run, state, func(m *model.Machine) {
					m.PendingStart, m.VM.HasAnnotations, m.VM.Annotations.PowerOn, m.VM.Annotations.RunStrategy = pending, true, pending.String(), to
				})
				if plan.Again(plan.PendingStartRule, m, in).IsEmpty() {
					continue
				}
				var sent string
				server := apitest.NewServer(t, func(_ *http.Request, body string) (int, any) {
					sent = body
					return http.StatusConflict, apitest.StatusJSON(409, metav1.StatusReasonConflict, "no")
				})
				b := newUnstartedBackend(t, server.URL, m)
				require.True(t, kubeapi.IsConflict(b.applyRule(t, plan.PendingStartRule, m)), "a conflict is returned for a retry")
				require.Contains(t, sent, version, "%s %s to %s", run, state, to)
				server.Close()
			}
		}
	}
}

func TestPendingStartInANewerFormatIsNotModified(t *testing.T) {
	m := modeltest.Machine(model.Halted, "pending")
	m.PendingStart.Version = record.PendingStartVersion + 1
	b := newUnstartedBackend(t, "http://localhost:1", nil)
	require.NoError(t, b.applyRule(t, plan.PendingStartRule, m))
	require.Equal(t, plan.Plan{Task: "old"},
		plan.Reset(m, redfish.ResetOn, plan.ResetInput{Allowed: allPermissions, Now: modeltest.Noon}),
		"the start still counts as pending")
}

func TestStartIsPendingDuringAnImport(t *testing.T) {
	t.Parallel()
	powerOn := func(b *Backend) (redfish.TaskID, error) {
		task, _, err := b.systemNamed(t, "node-1").Reset(t.Context(), redfish.ResetOn, nil)
		return task, err
	}
	isRunning := func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning }
	t.Run("starts after the import", func(t *testing.T) {
		images, s := startImageServer(t), startCluster(t)
		release := images.blockDownload("/slow.iso")
		b, _ := s.startReplicaWith(t, loopbackMedia)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := powerOn(b)
		require.NoError(t, err)
		require.NotEmpty(t, task)
		description := b.systemNamed(t, "node-1").Describe()
		require.Equal(t, redfish.PowerPoweringOn, description.Power)
		require.Contains(t, description.Status.Conditions[0].Message, "has been imported")
		b.waitFor(t, "node-1", hasVolume)
		require.False(t, b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).IsActive())
		release()
		m := b.waitFor(t, "node-1", isSettledOn)
		require.True(t, m.Medium(redfish.MediaCd).Is(model.MediaReady))
		require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	})
	t.Run("fails with the import", func(t *testing.T) {
		images, s, clock := startImageServer(t), startCluster(t), &offsetClock{}
		images.blockDownload("/slow.iso")
		var log bytes.Buffer
		b, stop := s.startReplicaWith(t, loopbackMedia, clock.install, func(o *Options) { o.Logger = slog.New(slog.NewJSONHandler(&log, nil)) })
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := powerOn(b)
		require.NoError(t, err)
		b.waitFor(t, "node-1", hasVolume)
		clock.expireTimeouts(b)
		m := b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.PendingStart != nil && !m.PendingStart.IsWaiting() })
		require.Equal(t, record.StartFailed, m.PendingStart.State)
		require.True(t, m.Medium(redfish.MediaCd).Is(model.MediaFailed), "one patch fails both")
		require.Equal(t, redfish.TaskException, b.taskState(t, task))
		description := b.systemNamed(t, "node-1").Describe()
		require.Equal(t, redfish.PowerOff, description.Power)
		require.Equal(t, redfish.HealthWarning, description.Status.Health)
		b.waitForNoVolumes(t)
		require.False(t, b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).IsActive())
		stop()
		require.Contains(t, log.String(), `"msg":"pending start failed"`)
	})
	t.Run("is cancelled by ForceOff", func(t *testing.T) {
		images, s := startImageServer(t), startCluster(t)
		release := images.blockDownload("/slow.iso")
		b, _ := s.startReplicaWith(t, loopbackMedia)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		task, err := powerOn(b)
		require.NoError(t, err)
		_, _, err = b.systemNamed(t, "node-1").Reset(t.Context(), redfish.ResetForceOff, nil)
		require.NoError(t, err)
		require.Equal(t, redfish.TaskCancelled, b.taskState(t, task))
		release()
		m := b.waitFor(t, "node-1", hasCDState(model.MediaReady))
		require.True(t, m.WillBeOff())
	})
	t.Run("starts without the medium after an eject", func(t *testing.T) {
		images, s := startImageServer(t), startCluster(t)
		images.blockDownload("/slow.iso")
		b, _ := s.startReplicaWith(t, loopbackMedia)
		b.insert(t, "node-1", images.URL+"/slow.iso")
		_, err := powerOn(b)
		require.NoError(t, err)
		b.eject(t, "node-1")
		b.waitFor(t, "node-1", isRunning)
	})
}

func TestRestartDuringAnImportStopsNowAndStartsWithTheMedium(t *testing.T) {
	t.Parallel()
	for _, resetType := range []redfish.ResetType{redfish.ResetForceRestart, redfish.ResetGracefulRestart} {
		t.Run(string(resetType), func(t *testing.T) {
			images, s := startImageServer(t), startCluster(t)
			release := images.blockDownload("/slow.iso")
			b, _ := s.startReplicaWith(t, loopbackMedia)
			first := b.waitForNode0(t, isOn).VMI.UID
			b.insert(t, "node-0", images.URL+"/slow.iso")
			require.NotEmpty(t, b.reset(t, resetType))
			b.waitForNode0(t, func(m *model.Machine) bool { return m.VMI == nil })
			require.Equal(t, redfish.PowerPoweringOn, b.node0(t).Describe().Power)
			release()
			m := b.waitForNextGuest(t, first)
			require.True(t, m.Medium(redfish.MediaCd).Is(model.MediaReady))
			require.Equal(t, model.Always, m.VM.RunStrategy)
		})
	}
}

func TestPendingStartTimesOutWhenTheOldVMIStays(t *testing.T) {
	t.Parallel()
	s, clock := startCluster(t), &offsetClock{}
	b, _ := s.startReplicaWith(t, loopbackMedia, clock.install)
	s.blockShutdown(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	task := b.reset(t, redfish.ResetOn)
	clock.expireTimeouts(b)
	b.waitForNode0(t, func(m *model.Machine) bool { return !m.PendingStart.IsWaiting() })
	require.Equal(t, redfish.TaskException, b.taskState(t, task))
}

// A pending start must not be written for an import that has just failed: the VM would start without its medium.
func TestPendingStartPatchTestsTheMedium(t *testing.T) {
	m := modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("importing"))
	b, patches := newRecordingBackend(t, m)
	p := plan.Reset(m, redfish.ResetOn, plan.ResetInput{Allowed: allPermissions, Now: modeltest.Noon, TaskID: "new"})
	require.Equal(t, "new", p.Task)
	require.Len(t, p.Calls, 1)
	_, err := b.client.Execute(t.Context(), m, p.Calls)
	require.NoError(t, err)
	require.Contains(t, (*patches)[0], `{"op":"test","path":"/metadata/resourceVersion"`)
}
