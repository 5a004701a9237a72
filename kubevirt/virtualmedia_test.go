package kubevirt

import (
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestInsertMakesThreeWritesAndEjectTwo(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	task := b.insert(t, "node-1", images.URL+"/a.iso")
	require.NotEmpty(t, task)
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	s.requireWrites(t, "PATCH virtualmachines", "POST datavolumes", "PATCH virtualmachines")
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	b.eject(t, "node-1")
	require.Equal(t,
		redfish.VirtualMedia{ID: redfish.MediaCd, Verify: true, Status: redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthOK}},
		b.virtualMedia(t, "node-1", redfish.MediaCd))
	b.waitForNoVolumes(t)
	s.requireWrites(t, "PATCH virtualmachines", "DELETE datavolumes")
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task), "the task outlives the eject")
}

func TestEjectCancelsAnImport(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, loopbackMedia)
	task := b.insert(t, "node-1", images.URL+"/slow.iso")
	b.waitFor(t, "node-1", hasVolume)
	b.eject(t, "node-1")
	require.Equal(t, redfish.TaskCancelled, b.taskState(t, task))
	b.waitForNoVolumes(t)
}

func TestChangedImageAtTheSameURLIsReimported(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	var modTime atomic.Int64
	modTime.Store(1_700_000_000)
	images.HandleFunc("/daily.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Unix(modTime.Load(), 0), strings.NewReader(isoContent))
	})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/daily.iso")
	first := b.waitFor(t, "node-1", hasCDState(model.MediaReady)).Volume(redfish.MediaCd)
	require.Empty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	modTime.Add(3600)
	require.NotEmpty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	b.waitFor(t, "node-1", func(m *model.Machine) bool {
		v := m.Volume(redfish.MediaCd)
		return hasCDState(model.MediaReady)(m) && v != nil && v.UID != first.UID && len(m.Media.Volumes) == 1
	})
}

func TestRapidEjectAndInsertLeavesOneVolume(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/a.iso")
	start := time.Now()
	for range 10 {
		b.eject(t, "node-1")
		require.False(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Inserted)
		b.insert(t, "node-1", images.URL+"/a.iso")
		require.True(t, b.virtualMedia(t, "node-1", redfish.MediaCd).Inserted)
	}
	t.Log("ten cycles took", time.Since(start))
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasCDState(model.MediaReady)(m) && len(m.Media.Volumes) == 1 })
}

// requireImportQueued waits until an import may not begin since there are as many as may.
func (b *Backend) requireImportQueued(t *testing.T, name string) {
	t.Helper()
	m := b.waitFor(t, name, hasCDState(model.MediaImporting))
	require.Nil(t, b.nextStep(t, plan.MediaRule, m).Media)
	_, reserved := b.store.ReserveImport("cp1", 1)
	require.False(t, reserved)
}

func TestImportsPerNamespaceAreLimited(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	release := images.blockDownload("/slow.iso")
	options := loopbackMedia
	options.Limit = 1
	b, _ := s.startReplicaWith(t, options)
	b.insert(t, "node-1", images.URL+"/slow.iso")
	b.waitFor(t, "node-1", hasVolume)
	b.insert(t, "node-2", images.URL+"/a.iso")
	b.requireImportQueued(t, "node-2")
	release()
	b.waitFor(t, "node-2", hasCDState(model.MediaReady))
}

// An import counts even after the replica that started it has stopped.
func TestImportLimitIsSharedByReplicas(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	release := images.blockDownload("/slow.iso")
	options := loopbackMedia
	options.Limit = 1
	one, stop := s.startReplicaWith(t, options)
	one.insert(t, "node-1", images.URL+"/slow.iso")
	one.waitFor(t, "node-1", hasVolume)
	two, _ := s.startReplicaWith(t, options)
	stop()
	two.waitFor(t, "node-1", hasVolume)
	two.insert(t, "node-2", images.URL+"/a.iso")
	two.requireImportQueued(t, "node-2")
	release()
	two.waitFor(t, "node-2", hasCDState(model.MediaReady))
}

func TestTwoReplicasImportOnce(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	one, _ := s.startReplicaWith(t, loopbackMedia)
	two, _ := s.startReplicaWith(t, loopbackMedia)
	for range 5 {
		one.insert(t, "node-1", images.URL+"/a.iso")
		two.waitFor(t, "node-1", hasCDState(model.MediaReady))
		two.waitFor(t, "node-1", func(m *model.Machine) bool { return len(m.Media.Volumes) == 1 })
		two.eject(t, "node-1")
		one.waitFor(t, "node-1", hasCDState(model.MediaEmpty))
		one.waitForNoVolumes(t)
		two.waitForNoVolumes(t)
	}
	created := strings.Count(strings.Join(s.takeWrites(), ","), "POST datavolumes")
	require.GreaterOrEqual(t, created, 5)
	// A replica that has not seen the eject yet may recreate the volume under the same name. It is deleted again.
	require.LessOrEqual(t, created, 10, "at most one extra volume per insert")
}

func TestVolumeIsDeletedWithItsVM(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.insert(t, "node-2", images.URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b.waitFor(t, "node-2", hasCDState(model.MediaReady))
	require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	poll.Until(t, func() bool { return len(b.store.VolumeKeys("cp1")) == 1 }, poll.Timeout, time.Millisecond)
	require.True(t, b.virtualMedia(t, "node-2", redfish.MediaCd).Inserted, "the other VM keeps its medium")
}

func TestUSBStickIsIndependentOfTheCD(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	b.insert(t, "node-1", images.URL+"/a.iso")
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: images.URL + "/b.iso"})
	require.NoError(t, err)
	m := b.waitFor(t, "node-1", func(m *model.Machine) bool {
		return hasCDState(model.MediaReady)(m) && m.Medium(redfish.MediaUSB).Is(model.MediaReady) && len(m.VM.Template.Drives) == 2
	})
	require.NotEqual(t, m.Drive(redfish.MediaCd).PVC, m.Drive(redfish.MediaUSB).PVC)
	b.eject(t, "node-1")
	require.Equal(t, images.URL+"/b.iso", b.virtualMedia(t, "node-1", redfish.MediaUSB).Image)
	require.NoError(t, b.systemNamed(t, "node-1").EjectMedia(t.Context(), redfish.MediaUSB, nil))
	b.waitForNoVolumes(t)
}

// No request fails, and none of the other writer's changes is lost.
func TestVirtualMediaToleratesACompetingWriter(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	vms := b.client.Virt.KubevirtV1().VirtualMachines("cp1")
	ctx, cancel := context.WithCancel(t.Context())
	var writer sync.WaitGroup
	var changes int
	writer.Go(func() {
		for ctx.Err() == nil {
			patch := fmt.Sprintf(`{"metadata":{"labels":{"changed":"%d"}}}`, changes)
			if _, err := vms.Patch(t.Context(), "node-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err == nil {
				changes++
			}
		}
	})
	for range 20 {
		b.insert(t, "node-1", images.URL+"/a.iso")
		b.waitFor(t, "node-1", hasCDState(model.MediaReady))
		b.eject(t, "node-1")
	}
	cancel()
	writer.Wait()
	vm, err := vms.Get(t.Context(), "node-1", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, strconv.Itoa(changes-1), vm.Labels["changed"])
	b.waitForNoVolumes(t)
}

func TestInsertFailsWhileDataVolumesAreUnreadable(t *testing.T) {
	b := newUnstartedBackend(t, "http://localhost:1", modeltest.MediaMachine("off"))
	insert := func() error {
		_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://192.0.2.1/a.iso"})
		return err
	}
	require.ErrorIs(t, insert(), redfish.ErrUnavailable, "no CDI")
	b.permissions.RecordDenied(kubeapi.WatchDataVolumes, "cp1")
	require.ErrorIs(t, insert(), redfish.ErrForbidden)
}

func TestMediumInANewerFormatIsNotModified(t *testing.T) {
	m := modeltest.WithCD(modeltest.MediaMachine("off"), modeltest.Medium("newer"))
	b, patches := newRecordingBackend(t, m)
	require.ErrorIs(t, b.node0(t).EjectMedia(t.Context(), redfish.MediaCd, nil), redfish.ErrConflict)
	require.Nil(t, b.nextStep(t, plan.MediaRule, b.store.Get(m.Key)).Media)
	require.Empty(t, *patches)
}

func TestInsertFailsWhileCreateIsDenied(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	s := startCluster(t)
	allow := s.Faults().Add(sim.Rule{Verb: "create", Resource: "datavolumes", Deny: true})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	require.ErrorIs(t, err, redfish.ErrForbidden)
	require.ErrorContains(t, err, "The service has no RBAC permission to create datavolumes in the VM's namespace")
	require.True(t, b.permissions.ShouldTry(kubeapi.CreateDataVolumes, "cp2"), "other namespaces are not affected")
	allow()
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.True(t, b.permissions.ShouldTry(kubeapi.CreateDataVolumes, "cp1"))
}

// An empty drive stays for the next medium only while the annotation marks it as the service's.
func TestEmptyDriveIsRemovedWithItsAnnotation(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.waitForCapabilities(t)
	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
	patch := plan.Template(m, nil, []model.DesiredDrive{{Device: redfish.MediaCd}}, model.Capabilities{EmptyTray: true})
	patch.SetAnnotation(m, markers.MediaCd, modeltest.Medium("empty").String())
	require.NoError(t, b.client.PatchVM(t.Context(), m, patch))
	s.patchExternally(t, "VM", `[{"op":"add","path":"/metadata/annotations/any","value":"change"}]`)
	m = b.waitForNode0(t, func(m *model.Machine) bool {
		return m.VM.ResourceVersion > m.VMI.ResourceVersion && m.Drive(redfish.MediaCd) != nil
	})
	require.NoError(t, b.applyRule(t, plan.MediaRule, m))
	require.NotNil(t, b.store.Get(modeltest.Node0).Drive(redfish.MediaCd))
	s.patchExternally(t, "VM", `[{"op":"remove","path":"/metadata/annotations/kubevirt-redfish.io~1media-cd"}]`)
	m = b.waitForNode0(t, func(m *model.Machine) bool { return m.Drive(redfish.MediaCd) == nil })
	require.False(t, m.HasBootOrMedia(), "boot or media state is left: %+v", m.Boot)
}
