package vcp

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

const startTimeout = 10 * time.Minute // the fixture's

// requireReadiness requires that only this one of the three conditions is true, and returns its message.
func (s *testEnv) requireReadiness(kind, reason string) string {
	s.Helper()
	for _, other := range []string{v1alpha1.Ready, v1alpha1.Reconciling, v1alpha1.Stalled} {
		if other != kind {
			s.requireCondition(other, "False", reason)
		}
	}
	return s.requireCondition(kind, "True", reason)
}

func (s *testEnv) requireReady() {
	s.Helper()
	s.requireReadiness(v1alpha1.Ready, v1alpha1.ReasonReconciled)
}

func (s *testEnv) requireStallsAfterTimeout(reason string) {
	s.Helper()
	s.pass(startTimeout - time.Second)
	s.requireReadiness(v1alpha1.Reconciling, reason)
	s.pass(time.Second)
	s.requireReadiness(v1alpha1.Stalled, reason)
}

func newReadyEnv(t *testing.T, edits ...func(*quorum.Objects)) *testEnv {
	s := newTestEnv(t, edits...)
	s.finishDataVolumes()
	s.requireReady()
	return s
}

func (s *testEnv) makeUnschedulable(name string) {
	modify(s, name, func(vmi *kubevirtv1.VirtualMachineInstance) {
		vmi.Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling, Conditions: []kubevirtv1.VirtualMachineInstanceCondition{
			{Type: kubevirtv1.VirtualMachineInstanceConditionType(corev1.PodScheduled), Status: corev1.ConditionFalse, Reason: corev1.PodReasonUnschedulable},
		}}
	})
	s.settle()
}

func (s *testEnv) setImporter(status corev1.ConditionStatus) {
	modify(s, rootClaim, func(v *cdiv1.DataVolume) {
		v.Status.Phase, v.Status.RestartCount = cdiv1.ImportInProgress, 1
		v.Status.Conditions = []cdiv1.DataVolumeCondition{{Type: cdiv1.DataVolumeRunning, Status: status, LastTransitionTime: metav1.NewTime(s.reconciler.Now())}}
	})
	s.settle()
}

func newFailingImportEnv(t *testing.T) *testEnv {
	s := newSingleMemberEnv(t, useImage("http://first"))
	s.createClaimOfDataVolume()
	s.setImporter(corev1.ConditionFalse)
	return s
}

func TestFirstStatusOfAChangeIsNotReady(t *testing.T) {
	for name, change := range map[string]func(*v1alpha1.VirtualizedControlPlaneSpec){
		"template":        moreCPUs,
		"scale-up":        func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas = 5 },
		"scale-down":      func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas = 1 },
		"paused template": func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused, spec.CPU = true, 9 },
		"missing Secret":  func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.BMC.SecretNames = []string{"late"} },
	} {
		s := newReadyEnv(t)
		modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { change(&p.Spec); p.Generation++ })
		require.NoError(t, s.reconcileOnce(interceptor.Funcs{}), name)
		require.True(t, meta.IsStatusConditionTrue(s.plane().Status.Conditions, v1alpha1.Reconciling), name)
	}
}

func TestRolloutIsReadyOnceItsLastMemberIsBack(t *testing.T) {
	s := newReadyEnv(t)
	s.changeSpec(moreCPUs)
	for _, name := range []string{"prod-0", "prod-1", "prod-2"} {
		s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonRollingOut)
		s.restart(name)
	}
	s.requireReady()
}

func TestWhatOnlyAPersonCanEndStallsAtOnce(t *testing.T) {
	s := newReadyEnv(t)
	s.changeSpec(renameNetwork)
	require.Regexp(t, confirmCommand, s.requireReadiness(v1alpha1.Stalled, v1alpha1.ReasonConfirmationRequired))

	s = newReadyEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": 1}}`)}
	})
	s.requireReadiness(v1alpha1.Stalled, v1alpha1.ReasonInvalidTemplate)
}

// A restore may be about to bring the disk back.
func TestLostDiskStallsOnlyAfterTheTimeout(t *testing.T) {
	s := newReadyEnv(t)
	s.deleteVM("prod-0")
	s.deleteDisk(rootClaim)
	s.settle()
	s.requireStallsAfterTimeout(v1alpha1.ReasonConfirmationRequired)
}

func TestDrainOrFailureLeavesItReady(t *testing.T) {
	s := newReadyEnv(t)
	s.cordon(0)
	s.makeUnschedulable("prod-0")
	s.requireReady()

	s = newReadyEnv(t)
	s.makeUnschedulable("prod-0")
	s.pass(time.Hour)
	s.requireReady()
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.DeletionProtection = true })
	s.requireReady()

	s = newReadyEnv(t, withRestartAfter, hangs(0))
	s.pass(time.Hour)
	require.Equal(t, "prod-0", s.evicted)
	s.requireReady()
	s.makeUnschedulable("prod-0")
	s.requireCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonRollingOut)
	s.requireReady()
}

func TestStatusOfAnEarlierReleaseBecomesReadyDespiteAFailedMember(t *testing.T) {
	s := newReadyEnv(t)
	s.makeUnschedulable("prod-0")
	plane := s.plane()
	plane.Status.Rollout = nil
	for _, kind := range []string{v1alpha1.Ready, v1alpha1.Reconciling, v1alpha1.Stalled} {
		meta.RemoveStatusCondition(&plane.Status.Conditions, kind)
	}
	require.NoError(t, s.client.Status().Update(t.Context(), plane))
	s.settle()
	s.requireReady()
}

func TestFailedPlacementOfAChangeStallsOutsideAMaintenance(t *testing.T) {
	s := newReadyEnv(t)
	s.changeSpec(moreCPUs)
	s.restart("prod-0")
	s.cordon(0)
	s.makeUnschedulable("prod-0")
	s.pass(time.Hour)
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonAwaitingHost)

	require.NoError(t, s.client.Update(t.Context(), fixture.Node(0)))
	s.settle()
	s.requireStallsAfterTimeout(v1alpha1.ReasonNoFreeHost)
	require.Contains(t, s.warnings(), "Stalled is True")
}

func TestFailedImportStallsUntilTheSpecIsCorrected(t *testing.T) {
	s := newFailingImportEnv(t)
	s.pass(startTimeout - time.Second)
	result, err := s.reconciler.reconcileAll(t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s.plane())})
	require.NoError(t, err)
	require.Equal(t, time.Second, result.RequeueAfter, "no watch reports the deadline")
	s.pass(time.Second)
	s.requireReadiness(v1alpha1.Stalled, v1alpha1.ReasonImportFailed)

	s.setImporter(corev1.ConditionTrue) // another attempt, which fails in a moment
	s.requireReadiness(v1alpha1.Stalled, v1alpha1.ReasonImportFailed)

	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { useImage("http://second")(&p.Spec); p.Generation++ })
	require.NoError(t, s.reconcileOnce(interceptor.Funcs{}))
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonImportFailed)
}

func TestLongImportThatHasFailedOnceDoesNotStall(t *testing.T) {
	s := newFailingImportEnv(t)
	s.setImporter(corev1.ConditionTrue)
	s.pass(time.Hour)
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonImportFailed)
}

func TestDiskThatIsNeverProvisionedStalls(t *testing.T) {
	newSingleMemberEnv(t, useImage("http://first")).requireStallsAfterTimeout(v1alpha1.ReasonAwaitingDisks)
}

func TestMemberThatIsOffIsDoneOnceItHasItsDisks(t *testing.T) {
	s := newSingleMemberEnv(t, func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Start = false })
	modify(s, rootClaim, func(v *cdiv1.DataVolume) { v.Status.Phase = cdiv1.WaitForFirstConsumer })
	s.settle()
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonAwaitingDisks) // the caches lag independently
	s.createClaimOfDataVolume()
	s.requireReady()

	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { useImage("http://first")(&p.Spec); p.Generation++ })
	require.NoError(t, s.reconcileOnce(interceptor.Funcs{}))
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonAwaitingDisks)
}

func TestReadinessOfEachHoldAndMember(t *testing.T) {
	hold := func(at stage) readinessInput {
		return readinessInput{hasChange: true, progress: step{stage: at}}
	}
	starts := func(hasImage bool, m quorum.Member) readinessInput {
		return readinessInput{hasImage: hasImage, members: []*quorum.Member{&m}}
	}
	const ready, reconciling, stalled = v1alpha1.Ready, v1alpha1.Reconciling, v1alpha1.Stalled
	for name, c := range map[string]struct {
		in                          readinessInput
		first, later, inMaintenance string
	}{
		"no capacity":         {hold(lackingRoom), reconciling, stalled, reconciling},
		"lost addresses":      {hold(addressesLost), reconciling, stalled, stalled},
		"still in etcd":       {hold(awaitingEtcdRemoval), reconciling, stalled, stalled},
		"needs downtime":      {hold(restartRequired), stalled, stalled, stalled},
		"paused":              {hold(pausedChange), reconciling, reconciling, reconciling},
		"slow rollout":        {hold(rollingOut), reconciling, reconciling, reconciling},
		"awaits an installer": {starts(false, quorum.Member{Phase: v1alpha1.MemberInstalling}), ready, ready, ready},
		"boots its image":     {starts(true, quorum.Member{Phase: v1alpha1.MemberInstalling}), reconciling, reconciling, reconciling},
		"ISO over an image":   {starts(true, quorum.Member{Phase: v1alpha1.MemberInstalling, Installer: true}), ready, ready, ready},
		"image, off":          {starts(true, quorum.Member{Phase: v1alpha1.MemberOff}), ready, ready, ready},
		"pending":             {starts(false, quorum.Member{Phase: v1alpha1.MemberPending}), reconciling, reconciling, reconciling},
		"no node":             {starts(false, quorum.Member{Phase: v1alpha1.MemberPending, Unschedulable: true}), reconciling, stalled, reconciling},
	} {
		in := c.in
		in.now, in.timeout = fixture.Started, startTimeout
		first := assessReadiness(in)
		require.Equal(t, c.first, first.state, name)
		in.now, in.blockedSince = in.now.Add(startTimeout), first.blockedSince
		require.Equal(t, c.later, assessReadiness(in).state, name)
		in.isUnderMaintenance = true
		require.Equal(t, c.inMaintenance, assessReadiness(in).state, name)
	}
}

func TestProgressingNamesADiskThatHasNotGrown(t *testing.T) {
	s := newExpansionEnv(t, corev1.PersistentVolumeClaimControllerResizeInProgress)
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "True", "ExpandingDisks"), "prod-0-root has 128Gi, and has yet to grow to 2120Gi")
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonExpandingDisks)

	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted) })
	s.settle()
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "False", "DisksDiffer"), "prod-0-root has 128Gi")
	s.requireReady()

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Paused, spec.RootDisk.Size = true, "3000Gi" })
	require.Equal(t, "2120Gi", s.rootRequest())
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonPaused)
}

func TestDiskThatOnlyAReplacementChangesLeavesItReady(t *testing.T) {
	s := newReadyEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.RootDisk.StorageClassName = "fast" })
	message := s.requireCondition(v1alpha1.Progressing, "False", "DisksDiffer")
	require.Contains(t, message, "prod-0, prod-1, prod-2: a disk's storage class")
	s.requireReady()
}

func TestProgressingNamesEFIStateOnAnotherStorageClass(t *testing.T) {
	s := newReadyEnv(t, func(o *quorum.Objects) {
		o.Plane.Spec.RootDisk.StorageClassName = "new"
		for _, claim := range o.Claims {
			claim.Spec.StorageClassName = new("new")
		}
	})
	s.createStateClaim("state", "prod-0")
	modify(s, "state", func(claim *corev1.PersistentVolumeClaim) { claim.Spec.StorageClassName = new("old") })
	s.settle()
	require.Regexp(t, "^prod-0: .* on the storage class old.*vmStateStorageClass", s.requireCondition(v1alpha1.Progressing, "False", "UpToDate"))

	kubeVirt := &kubevirtv1.KubeVirt{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "kubevirt"}}
	require.NoError(t, s.client.Create(t.Context(), kubeVirt))
	for class, want := range map[string]string{"old": "^$", "new": "^prod-0: .* on the storage class old.*replacement"} {
		require.NoError(t, s.client.Create(t.Context(), &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: class}}))
		modify(s, "kubevirt", func(k *kubevirtv1.KubeVirt) { k.Spec.Configuration.VMStateStorageClass = class })
		s.settle()
		require.Regexp(t, want, s.requireCondition(v1alpha1.Progressing, "False", "UpToDate"))
	}
}
