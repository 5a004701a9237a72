package kubevirt

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestBuiltInImporterHandlesUnverifiedSourcesOnOldCDI(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		cdi         string
		media       func(*MediaOptions)
		device      redfish.MediaID
		wantBuiltIn bool
	}{
		"CDI 1.66":             {"1.66", func(*MediaOptions) {}, redfish.MediaCd, false},
		"CDI 1.65":             {"1.65", func(*MediaOptions) {}, redfish.MediaCd, true},
		"CDI 1.64":             {"1.64", func(*MediaOptions) {}, redfish.MediaUSB, true},
		"block":                {"1.65", func(m *MediaOptions) { m.VolumeMode = "Block" }, redfish.MediaCd, true},
		"WaitForFirstConsumer": {"1.65", func(m *MediaOptions) { m.StorageClass = "local" }, redfish.MediaCd, true},
	} {
		t.Run(name, func(t *testing.T) {
			images, s := startTLSImageServer(t), startClusterWith(t, sim.Options{Delays: noDelays(), CDI: tc.cdi, Program: runImporter})
			options := importerMedia()
			tc.media(&options)
			b, _ := s.startReplicaWith(t, options)
			task := b.insertUnverified(t, tc.device, redfish.Medium{Image: images.URL + "/a.iso"})
			m := b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.Medium(tc.device).Is(model.MediaReady) })
			require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
			v := m.Volume(tc.device)
			require.Equal(t, tc.wantBuiltIn, v.BuiltIn)
			require.Equal(t, model.VolumeSucceeded, v.Phase)
			pvc, err := b.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, "40979", pvc.Annotations["guest.kubevirt-redfish.io/content-size"], "the PVC holds the image")
			require.Equal(t, redfish.HealthOK, b.virtualMedia(t, "node-1", tc.device).Status.Health)
			b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.Volume(tc.device).Pod == nil })
			require.NoError(t, b.systemNamed(t, "node-1").EjectMedia(t.Context(), tc.device, nil))
			b.waitForCleanup(t)
		})
	}
}

func TestStartWaitsForTheBuiltInImporter(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	release := images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	b.waitFor(t, "node-1", hasImporterPod)
	_, _, err := b.systemNamed(t, "node-1").Reset(t.Context(), redfish.ResetOn, nil)
	require.NoError(t, err)
	require.True(t, b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).PendingStart.IsWaiting())
	release()
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.IsActive() && m.IsInGuest(redfish.MediaCd) })
}

func TestImporterPodDoesNotContainThePassword(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	started := make(chan struct{})
	begin := sync.OnceFunc(func() { close(started) })
	t.Cleanup(begin)
	images.HandleFunc("/secret.iso", func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		if r.Method == http.MethodGet && r.Header.Get("Range") == "" {
			<-started
		}
		http.ServeContent(w, r, "a.iso", time.Time{}, strings.NewReader(isoContent))
	})
	b, _ := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/secret.iso", UserName: "me", Password: "s3cret"})
	m := b.waitFor(t, "node-1", hasImporterPod)
	pod, err := b.kubeClient(t).CoreV1().Pods("cp1").Get(t.Context(), m.Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.NotContains(t, pod.String(), "s3cret")
	begin()
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b.eject(t, "node-1")
	b.waitForCleanup(t)
}

func TestFailedImporterIsReportedAndCleanedUp(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	images.handleDownload("/later404.iso", http.NotFound)
	images.handleDownload("/away.iso", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "http://169.254.169.254/latest", http.StatusFound)
	})
	b, _ := s.startReplicaWith(t, importerMedia())
	for path, reason := range map[string]string{"/later404.iso": "404", "/away.iso": "not allowed"} {
		task := b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + path + "?token=s3cret"})
		m := b.waitFor(t, "node-1", hasCDState(model.MediaFailed))
		require.Contains(t, m.Medium(redfish.MediaCd).Message, reason)
		require.NotContains(t, m.Medium(redfish.MediaCd).Message, "s3cret")
		require.Equal(t, redfish.TaskException, b.taskState(t, task))
		b.waitForCleanup(t)
	}
}

func TestStalledImporterIsReportedWithItsCause(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	images.handleDownload("/busy.iso", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	b, _ := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/busy.iso"})
	b.waitFor(t, "node-1", func(m *model.Machine) bool {
		reason, _ := m.DeviceProblem(redfish.MediaCd, time.Now().Add(model.StallAfter))
		return strings.Contains(reason, "is not progressing: expected HTTP status 200, got 503")
	})
	b.eject(t, "node-1") // while the importer is running
	b.waitForCleanup(t)
}

// An unscheduled pod does not block the deletion of its PVC, so it would be left behind.
func TestUnschedulableImporterIsCleanedUp(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	b, _ := s.startReplicaWith(t, importerMedia())
	nodes := b.kubeClient(t).CoreV1().Nodes()
	list, err := nodes.List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	for i := range list.Items {
		_, err := nodes.Patch(t.Context(), list.Items[i].Name, types.MergePatchType, []byte(`{"spec":{"unschedulable":true}}`), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.waitFor(t, "node-1", func(m *model.Machine) bool {
		reason, _ := m.DeviceProblem(redfish.MediaCd, time.Now().Add(model.StallAfter))
		return strings.Contains(reason, "nodes are available")
	})
	s.takeWrites()
	b.eject(t, "node-1")
	b.waitForCleanup(t)
	s.requireWrites(t, "PATCH virtualmachines", "DELETE pods", "DELETE persistentvolumeclaims")
}

func TestEvictedOrDeletedImporterIsRecreated(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	release := images.blockDownload("/slow.iso")
	b, stop := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	first := b.waitFor(t, "node-1", hasImporterPod).Volume(redfish.MediaCd)
	pods := b.kubeClient(t).CoreV1().Pods("cp1")
	_, err := pods.Patch(t.Context(), first.Name, types.MergePatchType,
		[]byte(`{"status":{"phase":"Failed","reason":"Evicted","message":"The node was low on resource"}}`), metav1.PatchOptions{},
		"status")
	require.NoError(t, err)
	hasNewPod := func(oldUID string) func(m *model.Machine) bool {
		return func(m *model.Machine) bool {
			v := m.Volume(redfish.MediaCd)
			require.NotNil(t, v, "%+v", m.Medium(redfish.MediaCd))
			pod := v.Pod
			return pod != nil && pod.UID != oldUID && pod.Deleted.IsZero()
		}
	}
	second := b.waitFor(t, "node-1", hasNewPod(first.Pod.UID)).Volume(redfish.MediaCd)
	require.Equal(t, first.UID, second.UID)
	stop() // the next replica must notice a deletion that it did not observe
	require.NoError(t, pods.Delete(t.Context(), second.Name, metav1.DeleteOptions{}))
	b, _ = s.startReplicaWith(t, importerMedia())
	third := b.waitFor(t, "node-1", hasNewPod(second.Pod.UID)).Volume(redfish.MediaCd)
	require.Equal(t, first.UID, third.UID)
	release()
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b.eject(t, "node-1")
	b.waitForCleanup(t)
}

// One replica can create the pod just as another deletes its PVC. Nothing else would delete that pod.
func TestOrphanedImporterIsDeleted(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	images.blockDownload("/slow.iso")
	clock := &offsetClock{}
	b, _ := s.startReplicaWith(t, importerMedia(), clock.install)
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	volume := b.waitFor(t, "node-1", hasImporterPod).Volume(redfish.MediaCd)
	pods := b.kubeClient(t).CoreV1().Pods("cp1")
	orphan, err := pods.Get(t.Context(), volume.Name, metav1.GetOptions{})
	require.NoError(t, err)
	b.eject(t, "node-1")
	b.waitForCleanup(t)
	poll.Until(t, func() bool { return len(b.store.PodKeys("cp1")) == 0 }, poll.Timeout, 5*time.Millisecond)
	orphan.ObjectMeta = metav1.ObjectMeta{Name: orphan.Name, Labels: orphan.Labels, OwnerReferences: orphan.OwnerReferences}
	_, err = pods.Create(t.Context(), orphan, metav1.CreateOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool { return len(b.store.PodKeys("cp1")) == 1 }, poll.Timeout, 5*time.Millisecond)
	b.reconciler.reconcile(t.Context(), clusterKey)
	require.Len(t, b.store.PodKeys("cp1"), 1, "its PVC may not be cached yet")
	clock.offset.Store(int64(model.OrphanAge))
	b.reconciler.reconcile(t.Context(), clusterKey)
	b.waitForCleanup(t)
}

func TestImporterIsDeletedWithItsVM(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	b.waitFor(t, "node-1", hasImporterPod)
	require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	b.waitForCleanup(t)
}

// With node-local storage the image must be on the same node as the VM's disks.
func TestImporterFollowsThePlacementOfItsVM(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	t.Cleanup(images.blockDownload("/slow.iso"))
	b, _ := s.startReplicaWith(t, importerMedia())
	_, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType,
		[]byte(`{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/arch":"amd64"},"tolerations":[{"operator":"Exists"}]}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	running := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Node != "" })
	podOf := func(name string) *corev1.Pod {
		_, err := b.systemNamed(t, name).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso", Verify: new(false)})
		require.NoError(t, err)
		v := b.waitFor(t, name, hasImporterPod).Volume(redfish.MediaCd)
		pod, err := b.kubeClient(t).CoreV1().Pods("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
		require.NoError(t, err)
		return pod
	}
	off := podOf("node-1")
	require.Equal(t, map[string]string{"kubernetes.io/arch": "amd64", "kubevirt.io/schedulable": "true"}, off.Spec.NodeSelector)
	require.Equal(t, []corev1.Toleration{{Operator: corev1.TolerationOpExists}}, off.Spec.Tolerations)
	require.Equal(t, "node-1-root", off.Spec.Volumes[1].PersistentVolumeClaim.ClaimName)
	on := podOf("node-0")
	require.Len(t, on.Spec.Volumes, 1)
	terms := on.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
	require.Equal(t, []string{running.VMI.Node}, terms[0].MatchFields[0].Values)
}

func TestTwoReplicasRunOneImporter(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	b, _ := s.startReplicaWith(t, importerMedia())
	s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b.eject(t, "node-1")
	b.waitForCleanup(t)
}

func TestDeniedImporterNamesTheRequiredPermissions(t *testing.T) {
	t.Parallel()
	all := []string{"get", "list", "watch", "create", "update", "patch", "delete"}
	vmRule := sim.Permission{Groups: []string{"kubevirt.io", "subresources.kubevirt.io", "cdi.kubevirt.io"}, Resources: []string{"*"}, Verbs: all}
	core := func(resource string, verbs ...string) sim.Permission {
		return sim.Permission{Groups: []string{""}, Resources: []string{resource}, Verbs: verbs}
	}
	for name, rules := range map[string][]sim.Permission{
		"pods denied":          {vmRule, core("persistentvolumeclaims", all...)},
		"creating PVCs denied": {vmRule, core("persistentvolumeclaims", "list", "watch"), core("pods", all...)},
		"creating pods denied": {vmRule, core("persistentvolumeclaims", all...), core("pods", "list", "watch")},
	} {
		t.Run(name, func(t *testing.T) {
			images := startTLSImageServer(t)
			s := startClusterWith(t, sim.Options{
				Delays: noDelays(), CDI: "1.65", Program: runImporter,
				Users: []sim.User{{Name: "system:serviceaccount:a:b", Token: "t", Permissions: rules}},
			})
			s.user = "system:serviceaccount:a:b"
			b, _ := s.startReplicaWith(t, importerMedia())
			_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso", Verify: new(false)})
			require.ErrorContains(t, err, "create and delete on persistentvolumeclaims; list, watch, create and delete on pods")
		})
	}
}

// A replica may see the importer's deletion before it sees that the PVC is attached. A new importer would truncate the
// guest's disc.
func TestImporterIsNotStartedFromAStaleCache(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	release := images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	stale := b.waitFor(t, "node-1", hasImporterPod)
	release()
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasCDState(model.MediaReady)(m) && !hasImporterPod(m) })
	s.takeWrites()
	require.NoError(t, b.media.Execute(t.Context(), stale, plan.MediaStep{Verb: plan.MediaStartImporter, Device: redfish.MediaCd}))
	require.NotContains(t, s.takeWrites(), "POST pods")
}

func TestRecreatedPVCIsImportedAgain(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	release := images.blockDownload("/slow.iso")
	b, _ := s.startReplicaWith(t, importerMedia())
	b.waitForCapabilities(t)
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	v := b.waitFor(t, "node-1", hasImporterPod).Volume(redfish.MediaCd)
	removeFault := s.Faults().Add(sim.Rule{Verb: "patch", Resource: "virtualmachines", Status: 500})
	release()
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.Volume(redfish.MediaCd).Phase == model.VolumeSucceeded })
	s.Faults().Add(sim.Rule{Resource: "pods", WatchLag: time.Second})
	pvcs := b.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1")
	require.NoError(t, pvcs.Delete(t.Context(), v.Name, metav1.DeleteOptions{}))
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasVolume(m) && m.Volume(redfish.MediaCd).UID != v.UID })
	removeFault()
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	pvc, err := pvcs.Get(t.Context(), v.Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "40979", pvc.Annotations["guest.kubevirt-redfish.io/content-size"], "an empty PVC was attached")
}

func TestImporterRunsTheImageOfTheServerPod(t *testing.T) {
	t.Parallel()
	images, options := startTLSImageServer(t), loopbackMedia
	images.blockDownload("/slow.iso")
	options.Unverified, options.Importer.ServerPod = true, types.NamespacedName{Namespace: "default", Name: "server"}
	b, _ := startClusterWith(t, oldCDIOptions()).startReplicaWith(t, options)
	poll.Until(t, func() bool { return b.store.PodsSynced("cp1") }, poll.Timeout, time.Millisecond)
	_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	require.ErrorContains(t, err, "datavolume.importer_image")

	b.createObject(t, kubeapi.PodPath("default"), `{"apiVersion":"v1","kind":"Pod","metadata":{"name":"server"},"spec":{"restartPolicy":"Never",
"containers":[{"name":"proxy","image":"proxy:v1"},{"name":"kubevirt-redfish","image":"server:v7"}]}}`)
	b.insert(t, "node-1", images.URL+"/slow.iso")
	pod, err := b.kubeClient(t).CoreV1().Pods("cp1").Get(t.Context(), b.waitFor(t, "node-1", hasImporterPod).Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "server:v7", pod.Spec.Containers[0].Image)
}

// startClusterWithoutImporterRole returns an old cluster in which the user "restricted" may not write pods or PVCs.
func startClusterWithoutImporterRole(t *testing.T) *testCluster {
	t.Helper()
	all := []string{"get", "list", "watch", "create", "update", "patch", "delete"}
	options := oldCDIOptions()
	options.Users = []sim.User{{Name: "restricted", Token: "t", Permissions: []sim.Permission{
		{Groups: []string{"kubevirt.io", "subresources.kubevirt.io", "cdi.kubevirt.io"}, Resources: []string{"*"}, Verbs: all},
		{Groups: []string{""}, Resources: []string{"persistentvolumeclaims"}, Verbs: []string{"get", "list", "watch"}},
	}}}
	return startClusterWith(t, options)
}

func disabledImporterMedia() MediaOptions {
	options := importerMedia()
	options.Importer.Disabled = true
	return options
}

func TestDisabledImporterNeedsNoPermissions(t *testing.T) {
	t.Parallel()
	images, plain, s := startTLSImageServer(t), startImageServer(t), startClusterWithoutImporterRole(t)
	b, stop := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasCDState(model.MediaReady)(m) && !hasImporterPod(m) })
	stop()

	s.user = "restricted"
	b, _ = s.startReplicaWith(t, disabledImporterMedia())
	_, err := b.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso", Verify: new(false)})
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.ErrorContains(t, err, "the built-in importer is turned off (datavolume.builtin_importer)")
	require.Equal(t, redfish.HealthOK, b.virtualMedia(t, "node-1", redfish.MediaCd).Status.Health, "the earlier import still works")

	b.eject(t, "node-1")
	b.insert(t, "node-1", plain.URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady)) // although the old PVC cannot be deleted
	for _, permission := range []kubeapi.Permission{kubeapi.WatchPods, kubeapi.CreatePods, kubeapi.DeletePods, kubeapi.CreatePVCs, kubeapi.DeletePVCs} {
		require.False(t, b.permissions.IsDenied(permission, "cp1"), permission)
	}
}

func TestDisabledImporterDoesNotResumeAnImport(t *testing.T) {
	t.Parallel()
	images, s := startTLSImageServer(t), startClusterWith(t, oldCDIOptions())
	images.blockDownload("/slow.iso")
	b, stop := s.startReplicaWith(t, importerMedia())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	b.waitFor(t, "node-1", hasImporterPod)
	stop()

	s.takeWrites()
	b, _ = s.startReplicaWith(t, disabledImporterMedia())
	m := b.waitFor(t, "node-1", hasCDState(model.MediaFailed))
	require.Contains(t, m.Medium(redfish.MediaCd).Message, "turned off")
	require.NotContains(t, s.takeWrites(), "POST pods")
	require.False(t, b.store.PodsSynced("cp1"))
}
