package kubevirt

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// A PVC that is being deleted keeps the target pod of a migration from being scheduled.
func TestEjectedVolumeStaysWhileTheVMIUsesIt(t *testing.T) {
	t.Parallel()
	media := importerMedia()
	media.Unverified = true
	options := oldCDIOptions()
	options.KubeVirt = "1.8"
	for _, images := range []*imageServer{startImageServer(t), startTLSImageServer(t)} {
		b, _ := startClusterWith(t, options).startReplicaWith(t, media)
		b.insert(t, "node-1", images.URL+"/a.iso")
		b.resetVM(t, "node-1", redfish.ResetOn)
		b.waitFor(t, "node-1", func(m *model.Machine) bool { return hasRun(m) && !hasImporterPod(m) })
		b.eject(t, "node-1")
		m := b.systemNamed(t, "node-1").Machine
		require.Len(t, m.MediaVolumes(), 1)
		require.Zero(t, m.MediaVolumes()[0].Deleted)
		require.False(t, b.nextStep(t, plan.CleanupRule, m).Cleanup)
		require.Zero(t, b.store.RunningImports("cp1"))
		require.Equal(t, redfish.HealthWarning, b.virtualMedia(t, "node-1", redfish.MediaCd).Status.Health, "the guest still has the disc")
		b.resetVM(t, "node-1", redfish.ResetForceOff)
		b.waitForCleanup(t)
	}
}

// createClass creates the StorageClass "other" and its StorageProfile. The arguments are the contents of JSON values.
func (b *Backend) createClass(t *testing.T, annotations, parameters, propertySets string) {
	t.Helper()
	b.createObject(t, "/apis/storage.k8s.io/v1/storageclasses", `{"apiVersion":"storage.k8s.io/v1","kind":"StorageClass",
"metadata":{"name":"other","annotations":{`+annotations+`}},"provisioner":"example.com/other","parameters":{`+parameters+`}}`)
	const profiles = "/apis/cdi.kubevirt.io/v1beta1/storageprofiles"
	b.createObject(t, profiles, `{"apiVersion":"cdi.kubevirt.io/v1beta1","kind":"StorageProfile","metadata":{"name":"other"}}`)
	status := `{"status":{"claimPropertySets":[` + propertySets + `]}}`
	require.NoError(t, b.client.Raw.Patch(types.MergePatchType).AbsPath(profiles+"/other/status").Body([]byte(status)).Do(t.Context()).Error())
}

func TestMediumFollowsTheStorageProfileAndTheDisks(t *testing.T) {
	const (
		isDefault   = `"storageclass.kubevirt.io/is-default-virt-class":"true"`
		sharedBlock = `{"accessModes":["ReadWriteMany"],"volumeMode":"Block"}`
		onOther     = `"storageClassName":"other",`
		once, many  = `"accessModes":["ReadWriteOnce"],`, `"accessModes":["ReadWriteMany"],`
	)
	for name, tc := range map[string]struct{ annotations, parameters, profile, disk, want string }{
		"migratable disk":                {profile: sharedBlock, disk: onOther, want: "other [ReadWriteMany] Block"},
		"class of a Harvester image":     {parameters: `"backingImage":"os"`, profile: sharedBlock, disk: onOther, want: "standard [ReadWriteOnce] Filesystem"},
		"the profile comes first":        {annotations: isDefault, profile: sharedBlock, disk: once, want: "other [ReadWriteMany] Block"},
		"empty profile":                  {annotations: isDefault, disk: once, want: "other [ReadWriteOnce] Filesystem"},
		"empty profile, Block disk":      {annotations: isDefault, disk: once + `"volumeMode":"Block",`, want: "other [ReadWriteOnce] Block"},
		"empty profile, disk elsewhere":  {annotations: isDefault, disk: once + `"volumeMode":"Block","storageClassName":"standard",`, want: "other [ReadWriteOnce] Filesystem"},
		"empty profile, migratable disk": {disk: onOther + many, want: "other [ReadWriteMany] Filesystem"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			options := importerMedia()
			options.Unverified = true
			b, _ := startClusterWith(t, oldCDIOptions()).startReplicaWith(t, options)
			b.createClass(t, tc.annotations, tc.parameters, tc.profile)
			b.createObject(t, kubeapi.VMPath("cp1"), strings.Replace(blankVM, `"storage":{`, `"storage":{`+tc.disk, 1))
			poll.Until(t, func() bool { return b.store.IsPVCBound(model.Key{Namespace: "cp1", Name: "new-root"}) }, poll.Timeout, time.Millisecond)
			b.waitFor(t, "new", isStopped)
			for importer, images := range map[string]*imageServer{"CDI": startImageServer(t), "built-in": startTLSImageServer(t)} {
				b.insert(t, "new", images.URL+"/a.iso")
				m := b.waitFor(t, "new", func(m *model.Machine) bool { return !m.IsImporting() })
				require.Empty(t, m.Medium(redfish.MediaCd).Message, importer)
				spec := b.cdPVC(t, m).Spec
				require.Equal(t, tc.want, fmt.Sprintf("%s %s %s", *spec.StorageClassName, spec.AccessModes, *spec.VolumeMode), importer)
				b.eject(t, "new")
			}
		})
	}
}

func (b *Backend) cdPVC(t *testing.T, m *model.Machine) *corev1.PersistentVolumeClaim {
	t.Helper()
	pvc, err := b.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), m.Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	return pvc
}

func TestImporterAvoidsTheNodesOfAntiAffineVMs(t *testing.T) {
	t.Parallel()
	images, options := startTLSImageServer(t), importerMedia()
	images.blockDownload("/slow.iso")
	options.Unverified, options.StorageClass = true, "local"
	b, _ := startClusterWith(t, oldCDIOptions()).startReplicaWith(t, options)
	_, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-2", types.MergePatchType, []byte(`{"spec":{"template":{"spec":{"affinity":{"podAntiAffinity":{
"requiredDuringSchedulingIgnoredDuringExecution":[{"topologyKey":"kubernetes.io/hostname","labelSelector":{"matchLabels":{"cluster.example.com/name":"cp1"}}}]}}}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	b.insert(t, "node-1", images.URL+"/a.iso")
	first := b.waitFor(t, "node-1", func(m *model.Machine) bool {
		return hasCDState(model.MediaReady)(m) && !m.Drive(redfish.MediaCd).Hotpluggable
	})
	b.insert(t, "node-2", images.URL+"/slow.iso")
	pod, err := b.kubeClient(t).CoreV1().Pods("cp1").Get(t.Context(), b.waitFor(t, "node-2", hasImporterPod).Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Contains(t, pod.Spec.Affinity.PodAntiAffinity.String(), first.VM.UID, "importers that run at the same time")
	node := b.cdPVC(t, first).Annotations["volume.kubernetes.io/selected-node"]
	require.Equal(t, []corev1.NodeSelectorRequirement{{Key: "metadata.name", Operator: corev1.NodeSelectorOpNotIn, Values: []string{node}}},
		pod.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms[0].MatchFields, "imports that have finished")
}

func TestDeferredImportHasATaskOfItsOwn(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	images.handleDownload("/gone.iso", http.NotFound)
	b, _ := startWithLocalStorage(t, model.Always)
	task := b.insert(t, "node-0", images.URL+"/gone.iso")
	b.waitForNode0(t, hasCDState(model.MediaReady))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	b.reset(t, redfish.ResetOn)
	b.waitForNode0(t, hasCDState(model.MediaFailed))
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task), "a finished task does not change")
	require.Equal(t, redfish.TaskException, b.taskState(t, task+"import"))
}

// startWithLocalStorage starts a replica that uses WaitForFirstConsumer storage, and stops node-0.
func startWithLocalStorage(t *testing.T, run model.RunStrategy, change ...func(*Options)) (*Backend, *testCluster) {
	t.Helper()
	s, options := startClusterWith(t, sim.Options{Delays: &sim.Delays{BackOff: 20 * time.Millisecond}}), loopbackMedia
	options.StorageClass = "local"
	b, _ := s.startReplicaWith(t, options, change...)
	b.waitForCapabilities(t)
	s.patchExternally(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"`+string(run)+`"}]`)
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.StatusStrategy == run })
	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isStopped)
	return b, s
}

func isImportInProgress(m *model.Machine) bool {
	return hasVolume(m) && m.Volume(redfish.MediaCd).Phase == "ImportInProgress"
}

// On such storage the import begins only with the VMI, so there is no pending start that could fail with it.
func TestFailedDeferredImportAbortsTheStartAndAllowsARetry(t *testing.T) {
	for _, run := range []model.RunStrategy{model.Always, model.Manual, model.RerunOnFailure} {
		t.Run(string(run), func(t *testing.T) {
			t.Parallel()
			images := startImageServer(t)
			images.handleDownload("/gone.iso", http.NotFound)
			b, _ := startWithLocalStorage(t, run)
			install := func(image string) {
				b.insert(t, "node-0", images.URL+image)
				b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
				b.reset(t, redfish.ResetOn)
			}
			install("/gone.iso")
			b.waitForNode0(t, hasCDState(model.MediaFailed))
			b.waitForNode0(t, isStopped)
			description := b.node0(t).Describe()
			require.Equal(t, redfish.HealthWarning, description.Status.Health)
			require.Contains(t, description.Status.Conditions[0].Message, "404")
			install("/a.iso")
			m := b.waitForNode0(t, hasRun)
			require.True(t, m.IsInGuest(redfish.MediaCd))
			b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.RunStrategy == run })
		})
	}
}

// A forgotten image whose server is gone must not block a VM that boots from disk.
func TestStartProceedsWithoutAFailedMediumThatItDoesNotBoot(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	images.handleDownload("/gone.iso", http.NotFound)
	b, _ := startWithLocalStorage(t, model.Always)
	b.insert(t, "node-0", images.URL+"/gone.iso")
	b.reset(t, redfish.ResetOn)
	b.waitForNode0(t, hasRun)
	require.Contains(t, b.node0(t).Describe().Status.Conditions[0].Message, "404", "the failure is reported")
}

func TestStartProceedsAfterItsMediumIsEjected(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	images.blockDownload("/slow.iso")
	b, _ := startWithLocalStorage(t, model.Always)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.reset(t, redfish.ResetOn)
	first := b.waitForNode0(t, func(m *model.Machine) bool { return isImportInProgress(m) && m.IsActive() })
	b.eject(t, "node-0")
	require.NotEqual(t, first.VMI.UID, b.waitForNode0(t, hasRun).VMI.UID)
}

// A VMI that the cache shows as starting may already be running. An eject must not stop it.
func TestRunningVMIIsNotAbortedFromAStaleCache(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	release := images.blockDownload("/slow.iso")
	b, s := startWithLocalStorage(t, model.Always)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.reset(t, redfish.ResetOn)
	starting := b.waitForNode0(t, func(m *model.Machine) bool { return isImportInProgress(m) && m.IsActive() }).VMI
	s.Faults().Add(sim.Rule{Resource: "virtualmachineinstances", WatchLag: time.Hour})
	release()
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.PrintableStatus == "Running" })
	b.eject(t, "node-0")
	stale := *b.store.Get(modeltest.Node0) // as on a replica that has not handled the eject
	stale.VMI, stale.Media = starting, stale.Media.WithVolumes(nil)
	require.True(t, stale.IsStuckOnVolume())
	require.NoError(t, b.applyRule(t, plan.StuckStartRule, &stale))
	require.Equal(t, model.Always, b.store.Get(modeltest.Node0).VM.RunStrategy)
}

func TestRestartTimesOutWithAHotpluggedImport(t *testing.T) {
	t.Parallel()
	images, clock := startImageServer(t), &offsetClock{}
	images.blockDownload("/slow.iso")
	b, _ := startWithLocalStorage(t, model.Always, clock.install)
	b.insert(t, "node-0", images.URL+"/a.iso")
	b.waitForNode0(t, hasCDState(model.MediaReady))
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)) // so that the empty drive stays
	b.eject(t, "node-0")
	b.reset(t, redfish.ResetOn)
	b.waitForNode0(t, hasRun)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.waitForNode0(t, isImportInProgress)
	require.NotEmpty(t, b.reset(t, redfish.ResetForceRestart))
	b.waitForNode0(t, func(m *model.Machine) bool { return m.VMI == nil })
	clock.expireTimeouts(b)
	require.Equal(t, record.StartFailed, b.waitForNode0(t, isStopped).PendingStart.State)
}

func TestDiskIsStillBlankAfterAnAbortedStart(t *testing.T) {
	t.Parallel()
	images, options := startImageServer(t), loopbackMedia
	images.handleDownload("/gone.iso", http.NotFound)
	options.StorageClass = "local"
	s := startClusterWith(t, sim.Options{KubeVirt: "1.8", Delays: &sim.Delays{BackOff: 20 * time.Millisecond}})
	b, _ := s.startReplicaWith(t, options)
	require.NoError(t, b.client.Raw.Post().AbsPath(kubeapi.VMPath("cp1")).SetHeader("Content-Type", "application/json").Body([]byte(`{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine",
"metadata":{"name":"new"},"spec":{"runStrategy":"Halted","template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}]}},
"volumes":[{"name":"root","emptyDisk":{"capacity":"1Gi"}}]}}}}`)).Do(t.Context()).Error())
	b.waitFor(t, "new", isStopped)
	prepare := func(image string) redfish.BootSource {
		b.insert(t, "new", images.URL+image)
		require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
		return b.waitFor(t, "new", hasCDState(model.MediaReady)).VM.Template.BootSequence()[0].Source
	}
	require.Equal(t, redfish.BootHdd, prepare("/gone.iso"))
	b.resetVM(t, "new", redfish.ResetOn)
	b.waitFor(t, "new", hasCDState(model.MediaFailed))
	b.waitFor(t, "new", isStopped)
	require.Equal(t, redfish.BootHdd, prepare("/a.iso"), "no guest has ever run: the disk is still blank")
}

func TestStartProceedsIfItsFailedVolumeCannotBeDeleted(t *testing.T) {
	t.Parallel()
	images := startImageServer(t)
	images.handleDownload("/gone.iso", http.NotFound)
	b, s := startWithLocalStorage(t, model.Always)
	s.Faults().Add(sim.Rule{Verb: "delete", Resource: "datavolumes", Deny: true})
	b.insert(t, "node-0", images.URL+"/gone.iso")
	b.reset(t, redfish.ResetOn)
	b.waitForNode0(t, hasRun)
}
