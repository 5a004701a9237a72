package kubevirt

import (
	"bytes"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// bootFixture is node-0 with a medium and an override that a failed action must keep.
type bootFixture struct {
	*Backend
	cluster *testCluster
	images  *imageServer
	clock   offsetClock
	// stop ends the replica.
	stop func()
}

func startBootFixture(t *testing.T, opts sim.Options, change ...func(*Options)) *bootFixture {
	t.Helper()
	opts.Delays = noDelays()
	f := &bootFixture{images: startImageServer(t), cluster: startClusterWith(t, opts)}
	f.Backend, f.stop = f.cluster.startReplicaWith(t, loopbackMedia, append(change, f.clock.install)...)
	f.patchVM(t, `{"spec":{"template":{"metadata":{"annotations":null}}}}`) // no shutdown delay
	f.reset(t, redfish.ResetForceOff)
	f.waitForNode0(t, isStopped)
	f.insert(t, "node-0", f.images.URL+"/a.iso")
	f.waitForNode0(t, hasCDState(model.MediaReady))
	f.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
	return f
}

func (f *bootFixture) powerOn(t *testing.T) *model.Machine {
	t.Helper()
	f.reset(t, redfish.ResetOn)
	return f.waitForNode0(t, isSettledOn)
}

func isSettledOn(m *model.Machine) bool {
	return m.HasRunningGuest() && m.VM.RunStrategy != model.Halted && !m.PendingStart.IsWaiting() && len(m.VM.Requests) == 0
}

func (f *bootFixture) useLocalStorage() {
	options := loopbackMedia
	options.StorageClass = "local"
	f.SetMedia(options)
}

// preventScheduling applies to the next VMI.
func (f *bootFixture) preventScheduling(t *testing.T) {
	t.Helper()
	f.patchVM(t, `{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/hostname":"none"}}}}}`)
}

func (f *bootFixture) tryBoot(t *testing.T, path string, resetType redfish.ResetType) (redfish.TaskID, error) {
	t.Helper()
	task, _, err := f.node0(t).BootImage(t.Context(), redfish.Medium{Image: f.images.URL + path}, resetType, oem.BootImageOptions{OverwriteData: true})
	return task, err
}

func (f *bootFixture) boot(t *testing.T, path string, resetType redfish.ResetType) redfish.TaskID {
	t.Helper()
	task, err := f.tryBoot(t, path, resetType)
	require.NoError(t, err)
	return task
}

// settings returns node-0's template, medium and override.
func (f *bootFixture) settings(t *testing.T) []any {
	t.Helper()
	vm, err := f.cluster.vmClient("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
	require.NoError(t, err)
	m, err := f.client.ReadLive(t.Context(), f.store.Get(modeltest.Node0))
	require.NoError(t, err)
	return []any{vm.Spec.Template, m.VM.Annotations.MediaCd, render.Boot(m)}
}

// requireOnlyTheCDsVolume waits until every other volume has been deleted.
func (f *bootFixture) requireOnlyTheCDsVolume(t *testing.T) {
	t.Helper()
	m := f.waitForNode0(t, func(m *model.Machine) bool { return len(m.MediaVolumes()) <= 1 })
	require.True(t, hasVolume(m))
	require.Zero(t, m.Volume(redfish.MediaCd).Deleted)
}

func (b *Backend) waitForTask(t *testing.T, id redfish.TaskID, condition func(*redfish.Task) bool) *redfish.Task {
	t.Helper()
	var last redfish.Task
	poll.Until(t, func() bool {
		task, err := b.Task(t.Context(), modeltest.Principal("cp1"), id)
		require.NoError(t, err)
		last = *task
		return condition(task)
	}, poll.Timeout, 5*time.Millisecond, "%+v", &last)
	return &last
}

func (b *Backend) requireOutcome(t *testing.T, id redfish.TaskID, state redfish.TaskState, message string) {
	t.Helper()
	task := b.waitForTask(t, id, (*redfish.Task).Over)
	require.Equal(t, state, task.State, task.Message)
	require.Contains(t, task.Message, message)
}

func hasStagedVolume(m *model.Machine) bool { return m.Staged() != nil && hasVolume(m.Staged()) }

// awaitsImageGuest reports whether the action has started a VMI that does not run yet.
func awaitsImageGuest(m *model.Machine) bool {
	return m.BootAction().Is(model.ActionStarting) && !m.PendingStart.IsWaiting() && m.IsActive() && !m.VMI.HasRun()
}

// bodyOf leaves the request's body readable.
func bodyOf(r *http.Request) string {
	body, _ := io.ReadAll(r.Body) // it is in memory
	r.Body = io.NopCloser(bytes.NewReader(body))
	return string(body)
}
