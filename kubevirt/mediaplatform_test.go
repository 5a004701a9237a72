package kubevirt

import (
	"net/http"
	"strings"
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

// A PVC that is being deleted keeps the target pod of a migration from being scheduled.
func TestEjectedVolumeStaysWhileTheVMIUsesIt(t *testing.T) {
	t.Parallel()
	media := withImporter()
	media.Unverified = true
	options := needsImporter()
	options.KubeVirt = "1.8"
	for _, images := range []*imageServer{servesImages(t), servesSecurely(t)} {
		b, _ := simulatedWith(t, options).runWith(t, media)
		b.insert(t, "node-1", images.URL+"/a.iso")
		b.resets(t, "node-1", redfish.ResetOn)
		b.reaches(t, "node-1", func(m *model.Machine) bool { return hasRun(m) && !hasPod(m) })
		b.eject(t, "node-1")
		m := b.machineNamed(t, "node-1").Machine
		require.Len(t, m.MediaVolumes(), 1)
		require.Zero(t, m.MediaVolumes()[0].Deleted)
		step, err := b.media.NextStep(t.Context(), m)
		require.NoError(t, err)
		require.Equal(t, plan.MediaWait, step.Verb)
		require.Zero(t, b.store.RunningImports("cp1"))
		require.Equal(t, redfish.HealthWarning, b.device(t, "node-1", redfish.MediaCd).Status.Health, "the guest still has the disc")
		b.resets(t, "node-1", redfish.ResetForceOff)
		b.nothingLeft(t)
	}
}

func TestMediumOfAMigratableVMIsReadWriteMany(t *testing.T) {
	t.Parallel()
	options := withImporter()
	options.Unverified = true
	for _, images := range []*imageServer{servesImages(t), servesSecurely(t)} {
		b, _ := simulatedWith(t, needsImporter()).runWith(t, options)
		b.create(t, "/apis/storage.k8s.io/v1/storageclasses", `{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"ceph"},"provisioner":"rbd"}`)
		const profiles = "/apis/cdi.kubevirt.io/v1beta1/storageprofiles"
		b.create(t, profiles, `{"apiVersion":"cdi.kubevirt.io/v1beta1","kind":"StorageProfile","metadata":{"name":"ceph"}}`)
		status := `{"status":{"claimPropertySets":[{"accessModes":["ReadWriteMany"],"volumeMode":"Block"}]}}`
		require.NoError(t, b.client.Raw.Patch(types.MergePatchType).AbsPath(profiles+"/ceph/status").Body([]byte(status)).Do(t.Context()).Error())
		b.create(t, kubeapi.VMPath("cp1"), strings.Replace(blankVM, `"storage":{`, `"storage":{"storageClassName":"ceph",`, 1))
		poll.Until(t, func() bool { return b.store.IsPVCBound(model.Key{Namespace: "cp1", Name: "new-root"}) }, time.Minute, time.Millisecond)
		b.reaches(t, "new", isDown)
		b.insert(t, "new", images.URL+"/a.iso")
		pvc := b.claimOf(t, b.reaches(t, "new", holds(model.MediaReady)))
		require.Equal(t, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}, pvc.Spec.AccessModes)
		require.Equal(t, corev1.PersistentVolumeBlock, *pvc.Spec.VolumeMode)
	}
}

func (b *Backend) claimOf(t *testing.T, m *model.Machine) *corev1.PersistentVolumeClaim {
	t.Helper()
	pvc, err := b.core(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), m.Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	return pvc
}

func TestImporterAvoidsTheNodesOfAntiAffineVMs(t *testing.T) {
	t.Parallel()
	images, options := servesSecurely(t), withImporter()
	images.holds("/held.iso")
	options.Unverified, options.StorageClass = true, "local"
	b, _ := simulatedWith(t, needsImporter()).runWith(t, options)
	_, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-2", types.MergePatchType, []byte(`{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{
"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"cluster.example.com/name":"cp1"}}}]}}}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	b.insert(t, "node-1", images.URL+"/a.iso")
	first := b.reaches(t, "node-1", func(m *model.Machine) bool {
		return holds(model.MediaReady)(m) && !m.Drive(redfish.MediaCd).Hotpluggable
	})
	b.insert(t, "node-2", images.URL+"/held.iso")
	pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), b.reaches(t, "node-2", hasPod).Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Contains(t, pod.Spec.Affinity.PodAntiAffinity.String(), first.VM.UID, "importers that run at the same time")
	node := b.claimOf(t, first).Annotations["volume.kubernetes.io/selected-node"]
	require.Equal(t, []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: corev1.NodeSelectorOpNotIn, Values: []string{node}}},
		pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields, "imports that have finished")
}

func TestDeniedPermissionAffectsOneNamespaceForOneMinute(t *testing.T) {
	t.Parallel()
	s, clock := simulatedWith(t, needsImporter()), &aheadClock{}
	b, _ := s.runWith(t, withImporter(), clock.set)
	b.permissions.RecordDenied(kubeapi.WatchPods, "other")
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: servesSecurely(t).URL + "/a.iso"})
	m := b.reaches(t, "node-1", func(m *model.Machine) bool { return !holds(model.MediaImporting)(m) })
	require.Empty(t, m.Medium(redfish.MediaCd).Message)

	b.permissions.RecordDenied(kubeapi.StopVMs, "cp1")
	clock.ahead.Store(int64(time.Minute))
	b.reset(t, redfish.ResetForceOff)
	require.Contains(t, s.wrote(), "PUT virtualmachines", "the stop subresource is tried again")
}

func TestMissingCABundleFailsOnlyHTTPSImports(t *testing.T) {
	t.Parallel()
	options := fromHere
	options.CertConfigMap = "absent"
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, options)
	b.insert(t, "node-1", servesImages(t).URL+"/a.iso")
	b.insert(t, "node-2", servesSecurely(t).URL+"/a.iso")
	b.reaches(t, "node-1", holds(model.MediaReady))
	require.Contains(t, b.reaches(t, "node-2", holds(model.MediaFailed)).Medium(redfish.MediaCd).Message, "ConfigMap absent")
}

func TestDeferredImportHasATaskOfItsOwn(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.seems("/gone.iso", http.NotFound)
	b, _ := onLocalStorage(t, model.Always)
	task := b.insert(t, "node-0", images.URL+"/gone.iso")
	b.becomes(t, holds(model.MediaReady))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	b.reset(t, redfish.ResetOn)
	b.becomes(t, holds(model.MediaFailed))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task), "a finished task does not change")
	require.Equal(t, redfish.TaskException, b.taskState(t, task+"import"))
}

func TestHotplugVolumesGateRulesOutEmptyDrives(t *testing.T) {
	t.Parallel()
	b, _ := simulatedWith(t, sim.Options{Delays: quick(), Gates: map[string]bool{"HotplugVolumes": true}}).run(t)
	require.Equal(t, model.Capabilities{RebootPolicy: true}, b.learned(t))
}

func TestPendingStartTimesOutWhenTheOldVMIStays(t *testing.T) {
	t.Parallel()
	s, clock := simulatedWith(t, sim.Options{Delays: quick()}), &aheadClock{}
	b, _ := s.runWith(t, fromHere, clock.set)
	s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	task := b.reset(t, redfish.ResetOn)
	clock.passes(b)
	b.becomes(t, func(m *model.Machine) bool { return !m.PendingStart.IsWaiting() })
	require.Equal(t, redfish.TaskException, b.taskState(t, task))
}

func TestMaxSizeAppliesToCompressedImages(t *testing.T) {
	t.Parallel()
	images, options := servesImages(t), fromHere
	images.HandleFunc("/a.iso.gz", servesISO)
	options.MaxSize = 1024
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, options)
	_, err := b.handleOf(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso.gz"})
	require.ErrorContains(t, err, "datavolume.max_size")
}
