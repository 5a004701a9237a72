package vcp

import (
	"context"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// withoutDisks makes the control plane new: nothing is installed, and its claims have yet to be created.
func withoutDisks(o *quorum.Objects) { o.Claims, o.Plane.Status.Members = nil, nil }

func exists[T any, P interface {
	*T
	client.Object
}](s *testEnv, name string) bool {
	s.Helper()
	err := s.client.Get(s.Context(), client.ObjectKey{Namespace: "cp1", Name: name}, P(new(T)))
	require.NoError(s, client.IgnoreNotFound(err))
	return !apierrors.IsNotFound(err)
}

func (s *testEnv) deleteAll(objects ...client.Object) {
	s.Helper()
	for _, o := range objects {
		require.NoError(s, s.client.Delete(s.Context(), o))
	}
}

func (s *testEnv) deleteDisk(name string) {
	s.Helper()
	s.deleteAll(fetch[cdiv1.DataVolume](s, name), fetch[corev1.PersistentVolumeClaim](s, name))
}

func (s *testEnv) deleteVM(name string) {
	s.Helper()
	s.deleteAll(fetch[kubevirtv1.VirtualMachine](s, name), fetch[kubevirtv1.VirtualMachineInstance](s, name))
}

func (s *testEnv) createClaim(name string, uid types.UID, annotations map[string]string) {
	s.Helper()
	claim := newClaim(name, uid)
	claim.Annotations = annotations
	require.NoError(s, s.client.Create(s.Context(), claim))
	s.settle()
}

func TestDisksAndTheControlPlaneRecordTheInstallation(t *testing.T) {
	s := newTestEnv(t)
	require.JSONEq(t, `{"v":1,"state":"Installed"}`, fetch[corev1.PersistentVolumeClaim](s, "prod-0-root").Annotations[member.RecordAnnotation])
	require.Equal(t, "prod-0,prod-1,prod-2", s.plane().Annotations[member.UsedAnnotation])
	require.Equal(t, []v1alpha1.MemberDisk{{Name: "root", ClaimName: "prod-0-root", UID: "cp1-prod-0-root", Instance: "cp1-prod-0-instance"}}, s.plane().Status.Members[0].Disks)
}

func TestTerminatingClaimDegradesTheControlPlaneAndStopsARollout(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		for _, claim := range o.Claims {
			claim.Finalizers = []string{"kubernetes.io/pvc-protection"}
		}
	})
	for _, name := range []string{"prod-0-root", "prod-1-root", "prod-2-root"} {
		s.deleteDisk(name)
	}
	s.changeSpec(moreCPUs)
	require.Empty(t, s.evicted)
	require.Zero(t, s.plane().Status.DisruptionsAllowed)
	require.Contains(t, s.requireCondition(v1alpha1.Degraded, "True", "DiskLost"), "prod-0: PersistentVolumeClaim prod-0-root is being deleted")
	s.requireCondition(v1alpha1.Provisioned, "False", "AwaitingDisks")
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
	require.Equal(t, "prod-0-root", s.reportOf("prod-0").DeletedClaim)
}

func (s *testEnv) reportOf(name string) *record.MemberReport {
	s.Helper()
	return record.ParseMemberReport(fetch[kubevirtv1.VirtualMachine](s, name).Annotations[record.MemberAnnotation])
}

// KubeVirt calls a VMI without its claim unschedulable.
func TestMissingClaimIsReportedAndNotBlamedOnTheNodes(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{
			Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: "Unschedulable"}},
		}
	})
	require.Contains(t, s.plane().Status.Members[0].Message, "no node is available")
	s.deleteDisk("prod-0-root")
	s.settle()
	require.Equal(t, "its PersistentVolumeClaim prod-0-root does not exist; unless you can restore the disk, give it up with `kubevirt-redfish replace -n cp1 prod-0`", s.plane().Status.Members[0].Message)
	require.Equal(t, "PersistentVolumeClaim prod-0-root does not exist", s.reportOf("prod-0").LostDisk)
}

func TestClaimThatWasNeverCreatedIsNotBlamedOnTheNodes(t *testing.T) {
	const message = "PVC cp1/prod-0-root does not exist, waiting for it to appear"
	s := newTestEnv(t, withoutDisks, func(o *quorum.Objects) {
		o.VMIs[0].Status = kubevirtv1.VirtualMachineInstanceStatus{
			Conditions: []kubevirtv1.VirtualMachineInstanceCondition{{Type: "PodScheduled", Reason: "Unschedulable", Message: message}},
		}
	})
	require.Equal(t, "prod-0 is not running: "+message, s.requireCondition(v1alpha1.Placed, "False", "NotRunning"))
}

func TestUsedMemberGetsABlankDiskOnlyAfterAConfirmationThatIsThenSpent(t *testing.T) {
	s := newTestEnv(t)
	powerOff(s, "prod-0")
	s.deleteDisk("prod-0-root")
	s.settle()
	token := s.requireHeld("ConfirmationRequired", "prod-0 gets a blank disk")
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))

	s.annotate(markers.Confirm, token)
	s.createClaim("prod-0-root", "second", fetch[cdiv1.DataVolume](s, "prod-0-root").Annotations)
	status := s.plane().Status.Members[0]
	require.False(t, status.Installed)
	require.EqualValues(t, "second", status.RootVolume)
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")

	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.Status.ObservedGeneration = 1 })
	s.settle()
	s.deleteDisk("prod-0-root")
	s.settle()
	require.NotEqual(t, token, s.requireHeld("ConfirmationRequired", "prod-0 gets a blank disk"))
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
}

func TestMemberCountsTowardsQuorumOnlyOnItsOwnDisks(t *testing.T) {
	for name, c := range map[string]struct {
		annotations map[string]string
		want        v1alpha1.MemberPhase
	}{
		"an unknown claim":            {nil, v1alpha1.MemberUnhealthy},
		"recreated blank by CDI":      {map[string]string{member.RecordAnnotation: member.BlankRecord("cp1")}, v1alpha1.MemberUnhealthy},
		"the same volume":             {map[string]string{member.RecordAnnotation: `{"v":1,"state":"Installed"}`}, v1alpha1.MemberHealthy},
		"restored from an old backup": {map[string]string{"restore.kubevirt.io/name": "restore"}, v1alpha1.MemberUnhealthy},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			s.deleteAll(fetch[corev1.PersistentVolumeClaim](s, "prod-0-root"))
			s.settle()
			s.createClaim("prod-0-root", "second", c.annotations)
			status := s.plane().Status
			require.Equal(t, c.want, status.Members[0].Phase)
			require.Equal(t, c.want == v1alpha1.MemberHealthy, status.DisruptionsAllowed == 1)
			if c.want != v1alpha1.MemberHealthy {
				s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "although PersistentVolumeClaim prod-0-root"))
			}
			s.requireCondition(v1alpha1.Degraded, "False", "AsExpected")
			require.EqualValues(t, "second", s.plane().Status.Members[0].RootVolume)
		})
	}
}

func TestDeletedVMIsRecreatedOnlyAsItWas(t *testing.T) {
	s := newTestEnv(t)
	s.deleteVM("prod-0")
	s.settle()
	require.True(t, exists[kubevirtv1.VirtualMachine](s, "prod-0"))

	s.changeSpec(renameNetwork)
	s.deleteVM("prod-1")
	s.settle()
	require.False(t, exists[kubevirtv1.VirtualMachine](s, "prod-1"))
	s.requireHeld("ConfirmationRequired", "prod-1 gets a new VM")

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Networks[0].Name = "machines" })
	require.True(t, exists[kubevirtv1.VirtualMachine](s, "prod-1"), "correcting the spec needs no confirmation")
}

func TestHeldMemberThatOnlyLostItsLabelIsTakenBack(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(renameNetwork)
	modify(s, "prod-1", func(vm *kubevirtv1.VirtualMachine) { delete(vm.Labels, markers.Cluster) })
	s.settle()
	require.Equal(t, "prod", fetch[kubevirtv1.VirtualMachine](s, "prod-1").Labels[markers.Cluster])
}

// forEachRestoreOrder restores plane with the disks and VMs of saved, and fails if the controller creates one of them first.
// The letters of an order stand for the disks, the control plane and the VMs. Velero's order is the first.
func forEachRestoreOrder(t *testing.T, saved *testEnv, plane client.Object, check func(s *testEnv, order string)) {
	t.Helper()
	kinds := map[rune][]client.Object{'p': {plane}}
	for _, name := range []string{"prod-0", "prod-1", "prod-2"} {
		kinds['v'] = append(kinds['v'], fetch[kubevirtv1.VirtualMachine](saved, name))
		kinds['d'] = append(kinds['d'], fetch[corev1.PersistentVolumeClaim](saved, name+"-root"), fetch[cdiv1.DataVolume](saved, name+"-root"))
	}
	for order := range strings.FieldsSeq("dpv dvp pdv pvd vdp vpd") {
		t.Run(order, func(t *testing.T) {
			s := newRestoredNamespace(t)
			for _, kind := range order {
				for _, o := range kinds[kind] {
					require.NoError(t, s.client.Create(t.Context(), restoredCopy(o)), "the controller was first")
				}
				s.settle()
			}
			check(s, order)
			s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")
			require.True(t, metav1.IsControlledBy(fetch[kubevirtv1.VirtualMachine](s, "prod-0"), s.plane()))
		})
	}
}

func TestRestoreWorksInEveryOrder(t *testing.T) {
	saved := newTestEnv(t)
	forEachRestoreOrder(t, saved, saved.plane(), func(s *testEnv, _ string) {
		s.requireCondition(v1alpha1.Installing, "False", "Installed")
	})
}

// Releases up to 0.2.0 wrote neither the list of used members nor the records on the claims.
func TestBackupWithoutRecordsGetsNoBlankDisksInAnyOrder(t *testing.T) {
	saved := newTestEnv(t)
	for _, name := range []string{"prod-0-root", "prod-1-root", "prod-2-root"} {
		modify(saved, name, func(claim *corev1.PersistentVolumeClaim) { claim.Annotations = nil })
	}
	check := func(s *testEnv, order string) {
		// Nothing shows that a claim without a record is the one that the control plane has been waiting for.
		if strings.Index(order, "p") < strings.Index(order, "d") {
			token := s.requireHeld("ConfirmationRequired", "prod-0 keeps its disk")
			modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Annotations[markers.Confirm] = token })
			s.settle()
		}
		s.requireCondition(v1alpha1.Installing, "False", "DisksMayHoldData")
	}
	for name, marks := range map[string]metav1.ObjectMeta{
		"exported with kubectl":        {Finalizers: []string{markers.Finalizer}},
		"by Velero without finalizers": {Labels: map[string]string{record.VeleroRestoreLabel: "restore"}},
	} {
		plane := saved.plane()
		plane.Annotations = nil
		plane.Finalizers = marks.Finalizers
		plane.Labels = marks.Labels
		t.Run(name, func(t *testing.T) { forEachRestoreOrder(t, saved, plane, check) })
	}
}

func TestBackupOfAnUnusedControlPlaneGetsBlankDisksWithoutAConfirmation(t *testing.T) {
	first := newRestoredNamespace(t, reapplied(fixture.ControlPlane("cp1").Plane))
	first.settle()
	require.True(t, exists[cdiv1.DataVolume](first, "prod-0-root"))

	backup := restoredCopy(first.plane())
	backup.SetUID(first.plane().UID) // which the namespace's PDB names
	s := newRestoredNamespace(t, backup)
	s.settle()
	require.True(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
}

func newRestoredNamespace(t *testing.T, objects ...client.Object) *testEnv {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	o.Plane.UID += "-restored"
	o.PDBs[0].OwnerReferences = fixture.Owners(o.Plane)
	return newEmptyTestEnv(t, append(objects, &o.PDBs[0], &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1"}})...)
}

// restoredCopy has a new UID, and neither owners nor status.
func restoredCopy(saved client.Object) client.Object {
	o := saved.DeepCopyObject().(client.Object)
	o.SetUID(o.GetUID() + "-restored")
	o.SetResourceVersion("")
	o.SetOwnerReferences(nil)
	if plane, ok := o.(*v1alpha1.VirtualizedControlPlane); ok {
		plane.Status = v1alpha1.VirtualizedControlPlaneStatus{}
	}
	return o
}

// reapplied returns the control plane as it would be created again from its manifest.
func reapplied(saved *v1alpha1.VirtualizedControlPlane) *v1alpha1.VirtualizedControlPlane {
	plane := restoredCopy(saved).(*v1alpha1.VirtualizedControlPlane)
	plane.Annotations = nil
	plane.Finalizers = nil
	return plane
}

func TestRetainedDisksGetVMsOnlyAfterAConfirmationAndInviteNoInstaller(t *testing.T) {
	saved := newTestEnv(t)
	s := newRestoredNamespace(t, reapplied(saved.plane()))
	for _, name := range []string{"prod-0-root", "prod-1-root", "prod-2-root"} {
		require.NoError(t, s.client.Create(t.Context(), restoredCopy(fetch[cdiv1.DataVolume](saved, name))))
		require.NoError(t, s.client.Create(t.Context(), newClaim(name, types.UID(name)))) // of a release without records
	}
	s.settle()
	require.False(t, exists[kubevirtv1.VirtualMachine](s, "prod-0"))
	s.requireCondition(v1alpha1.Installing, "False", "DisksMayHoldData")

	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "prod-2 gets a new VM"))
	require.True(t, exists[kubevirtv1.VirtualMachine](s, "prod-2"))
	s.requireCondition(v1alpha1.Installing, "False", "DisksMayHoldData")
}

func TestReplacementIsConsentOnceTheOldVMIsGone(t *testing.T) {
	s := newTestEnv(t)
	powerOff(s, "prod-0")
	s.deleteDisk("prod-0-root")
	s.annotate(markers.Replacing, `{"v":1,"member":"prod-0","stage":"Deleting","vm":"cp1-prod-0"}`)
	require.False(t, exists[cdiv1.DataVolume](s, "prod-0-root"))
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")

	s.deleteAll(fetch[kubevirtv1.VirtualMachine](s, "prod-0"))
	s.settle()
	s.createClaim("prod-0-root", "second", fetch[cdiv1.DataVolume](s, "prod-0-root").Annotations)
	require.Equal(t, v1alpha1.DataBlank, s.plane().Status.Members[0].Data)
	require.Equal(t, "prod-1,prod-2", s.plane().Annotations[member.UsedAnnotation])
}

func TestMembersThatNeverRanLeaveWithoutAnAnnotationAndTheirDisksStayBlank(t *testing.T) {
	s := newTestEnv(t)
	scale := func(replicas int32) {
		s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas, spec.Start = replicas, false })
	}
	scale(5)
	s.createClaim("prod-4-root", "fourth", fetch[cdiv1.DataVolume](s, "prod-4-root").Annotations)
	scale(3)
	require.False(t, exists[kubevirtv1.VirtualMachine](s, "prod-3"))
	require.False(t, exists[kubevirtv1.VirtualMachine](s, "prod-4"))
	require.EqualValues(t, 1, s.plane().Status.DisruptionsAllowed)

	scale(5)
	require.True(t, exists[kubevirtv1.VirtualMachine](s, "prod-4"))
	require.Equal(t, v1alpha1.DataBlank, s.plane().Status.Members[4].Data)
}

func TestRolloutSaysHowToChangeAControlPlaneThatIsDown(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		for i := range o.VMIs {
			o.VMIs[i].Status.Conditions = nil
		}
	})
	s.changeSpec(moreCPUs)
	require.Contains(t, s.requireCondition(v1alpha1.Progressing, "True", "RollingOut"), "stop all members")
}

func TestRecordedClaimNeedsNoLabelledDataVolume(t *testing.T) {
	s := newTestEnv(t)
	modify(s, "prod-0-root", func(v *cdiv1.DataVolume) { delete(v.Labels, markers.ManagedBy) })
	s.deleteAll(fetch[cdiv1.DataVolume](s, "prod-1-root")) // with --cascade=orphan
	for _, name := range []string{"prod-0", "prod-1"} {
		s.deleteVM(name)
		s.settle()
		require.True(t, exists[kubevirtv1.VirtualMachine](s, name))
	}
}

func TestForeignClaimIsReportedBeforeAnyConfirmation(t *testing.T) {
	s := newTestEnv(t)
	s.createClaim("prod-3-root", "foreign", nil)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Replicas = 5 })
	require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "False", "NameTaken"), "prod-3-root")
	require.False(t, exists[kubevirtv1.VirtualMachine](s, "prod-3"))
}

func TestDeletionEndsOnlyOnceItHasReachedTheClaims(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { o.Plane.Spec.DeletionPolicy = v1alpha1.DeleteDisks })
	modify(s, "prod-0-root", func(v *cdiv1.DataVolume) { v.UID, v.Finalizers = "volume", []string{metav1.FinalizerDeleteDependents} })
	modify(s, "prod-0-root", func(claim *corev1.PersistentVolumeClaim) {
		claim.OwnerReferences = []metav1.OwnerReference{{Kind: "DataVolume", Name: claim.Name, UID: "volume", Controller: new(true)}}
	})
	s.reconciler.Live = withCRD{s.client}
	s.deleteAll(s.plane())
	s.settle()
	require.True(t, exists[v1alpha1.VirtualizedControlPlane](s, "prod"))
	s.deleteAll(fetch[corev1.PersistentVolumeClaim](s, "prod-0-root"))
	s.settle()
	require.False(t, exists[v1alpha1.VirtualizedControlPlane](s, "prod"))
}

// withCRD finds a CRD that is not being deleted.
type withCRD struct{ client.Reader }

func (r withCRD) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	if _, isCRD := o.(*metav1.PartialObjectMetadata); isCRD {
		return nil
	}
	return r.Reader.Get(ctx, key, o, options...)
}
