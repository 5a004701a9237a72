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
		b.reaches(t, "node-1", func(m *machine) bool { return hasRun(m) && !hasPod(m) })
		b.eject(t, "node-1")
		m := b.machineNamed(t, "node-1").machine
		require.Len(t, m.dataVolumes(), 1)
		require.Zero(t, m.dataVolumes()[0].deleted)
		require.Equal(t, mediaWait, mediaStep(m, atNoon).do)
		require.Zero(t, b.store.imports("cp1"))
		require.Equal(t, redfish.HealthWarning, b.device(t, "node-1", redfish.MediaCd).Status.Health, "the guest still has the disc")
		b.resets(t, "node-1", redfish.ResetForceOff)
		b.nothingLeft(t)
	}
}

func TestMediumOfAMigratableVMIsReadWriteMany(t *testing.T) {
	t.Parallel()
	media := withImporter()
	media.Unverified = true
	for _, images := range []*imageServer{servesImages(t), servesSecurely(t)} {
		b, _ := simulatedWith(t, needsImporter()).runWith(t, media)
		b.create(t, "/apis/storage.k8s.io/v1/storageclasses", `{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"ceph"},"provisioner":"rbd"}`)
		const profiles = "/apis/cdi.kubevirt.io/v1beta1/storageprofiles"
		b.create(t, profiles, `{"apiVersion":"cdi.kubevirt.io/v1beta1","kind":"StorageProfile","metadata":{"name":"ceph"}}`)
		status := `{"status":{"claimPropertySets":[{"accessModes":["ReadWriteMany"],"volumeMode":"Block"}]}}`
		require.NoError(t, b.actor.raw.Patch(types.MergePatchType).AbsPath(profiles+"/ceph/status").Body([]byte(status)).Do(t.Context()).Error())
		b.create(t, vmPath("cp1"), strings.Replace(blankVM, `"storage":{`, `"storage":{"storageClassName":"ceph",`, 1))
		poll.Until(t, func() bool { return b.store.bound(key{"cp1", "new-root"}) }, time.Minute, time.Millisecond)
		b.reaches(t, "new", isDown)
		b.insert(t, "new", images.URL+"/a.iso")
		claim := b.claimOf(t, b.reaches(t, "new", holds(mediaReady)))
		require.Equal(t, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}, claim.Spec.AccessModes)
		require.Equal(t, corev1.PersistentVolumeBlock, *claim.Spec.VolumeMode)
	}
}

func (b *Backend) claimOf(t *testing.T, m *machine) *corev1.PersistentVolumeClaim {
	t.Helper()
	claim, err := b.core(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), m.volume(redfish.MediaCd).name, metav1.GetOptions{})
	require.NoError(t, err)
	return claim
}

func TestImporterAvoidsTheNodesOfAntiAffineVMs(t *testing.T) {
	t.Parallel()
	images, media := servesSecurely(t), withImporter()
	images.holds("/held.iso")
	media.Unverified, media.StorageClass = true, "local"
	b, _ := simulatedWith(t, needsImporter()).runWith(t, media)
	_, err := b.actor.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-2", types.MergePatchType, []byte(`{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{
"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"cluster.example.com/name":"cp1"}}}]}}}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	b.insert(t, "node-1", images.URL+"/a.iso")
	first := b.reaches(t, "node-1", func(m *machine) bool { return holds(mediaReady)(m) && !m.slot(redfish.MediaCd).hotpluggable })
	b.insert(t, "node-2", images.URL+"/held.iso")
	pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), b.reaches(t, "node-2", hasPod).volume(redfish.MediaCd).name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Contains(t, pod.Spec.Affinity.PodAntiAffinity.String(), first.vm.uid, "importers that run at the same time")
	node := b.claimOf(t, first).Annotations["volume.kubernetes.io/selected-node"]
	require.Equal(t, []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: corev1.NodeSelectorOpNotIn, Values: []string{node}}},
		pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields, "imports that have finished")
}

func TestDeniedPermissionAffectsOneNamespaceForOneMinute(t *testing.T) {
	t.Parallel()
	s, clock := simulatedWith(t, needsImporter()), &aheadClock{}
	b, _ := s.runWith(t, withImporter(), clock.set)
	b.rights.lacks(rightPods, "other")
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: servesSecurely(t).URL + "/a.iso"})
	m := b.reaches(t, "node-1", func(m *machine) bool { return !holds(mediaImporting)(m) })
	require.Empty(t, m.medium(redfish.MediaCd).Message)

	b.rights.lacks(rightStop, "cp1")
	clock.ahead.Store(int64(time.Minute))
	b.reset(t, redfish.ResetForceOff)
	require.Contains(t, s.wrote(), "PUT virtualmachines", "the stop subresource is tried again")
}

func TestMissingCABundleFailsOnlyHTTPSImports(t *testing.T) {
	t.Parallel()
	media := fromHere
	media.CertConfigMap = "absent"
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, media)
	b.insert(t, "node-1", servesImages(t).URL+"/a.iso")
	b.insert(t, "node-2", servesSecurely(t).URL+"/a.iso")
	b.reaches(t, "node-1", holds(mediaReady))
	require.Contains(t, b.reaches(t, "node-2", holds(mediaFailed)).medium(redfish.MediaCd).Message, "ConfigMap absent")
}

func TestDeferredImportHasATaskOfItsOwn(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.seems("/gone.iso", http.NotFound)
	b, _ := onLocalStorage(t, always)
	task := b.insert(t, "node-0", images.URL+"/gone.iso")
	b.becomes(t, holds(mediaReady))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	b.reset(t, redfish.ResetOn)
	b.becomes(t, holds(mediaFailed))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task), "a finished task does not change")
	require.Equal(t, redfish.TaskException, b.taskState(t, task+"import"))
}

func TestHotplugVolumesGateRulesOutEmptyDrives(t *testing.T) {
	t.Parallel()
	b, _ := simulatedWith(t, sim.Options{Delays: quick(), Gates: map[string]bool{"HotplugVolumes": true}}).run(t)
	require.Equal(t, abilities{rebootPolicy: true}, b.learned(t))
}

func TestPendingStartTimesOutWhenTheOldVMIStays(t *testing.T) {
	t.Parallel()
	s, clock := simulatedWith(t, sim.Options{Delays: quick()}), &aheadClock{}
	b, _ := s.runWith(t, fromHere, clock.set)
	s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	task := b.reset(t, redfish.ResetOn)
	clock.passes(b)
	b.becomes(t, func(m *machine) bool { return !m.hold.waiting() })
	require.Equal(t, redfish.TaskException, b.taskState(t, task))
}

func TestMaxSizeAppliesToCompressedImages(t *testing.T) {
	t.Parallel()
	images, media := servesImages(t), fromHere
	images.HandleFunc("/a.iso.gz", servesISO)
	media.MaxSize = 1024
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).runWith(t, media)
	_, err := b.handleOf(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso.gz"})
	require.ErrorContains(t, err, tooLargeReason)
}
