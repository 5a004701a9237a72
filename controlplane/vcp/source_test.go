package vcp

import (
	"maps"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/uuid"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const rootClaim = "prod-0-root"

func useImage(url string) func(*v1alpha1.VirtualizedControlPlaneSpec) {
	return func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.RootDisk.Source = &v1alpha1.DiskSource{HTTP: &cdiv1.DataVolumeSourceHTTP{URL: url}}
	}
}

// newSingleMemberEnv starts from a control plane without VMs and disks.
func newSingleMemberEnv(t *testing.T, edit func(*v1alpha1.VirtualizedControlPlaneSpec), others ...client.Object) *testEnv {
	o := fixture.ControlPlane("cp1")
	withoutDisks(o)
	o.VMs, o.Plane.Spec.Replicas = nil, 1
	o.PDBs[0].Spec = vmpolicy.PDBSpec(1, vmpolicy.LauncherLabels("prod"))
	edit(&o.Plane.Spec)
	s := newEmptyTestEnv(t, append(fixture.Namespaced(o), others...)...)
	s.settle()
	return s
}

// newImportEnv has one member whose VM was started long ago, and whose claim CDI has created but not populated.
func newImportEnv(t *testing.T) *testEnv {
	s := newSingleMemberEnv(t, useImage("http://first"))
	s.createClaimOfDataVolume()
	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.Status.ObservedGeneration = 1 })
	s.pass(24 * time.Hour)
	return s
}

func (s *testEnv) createClaimOfDataVolume() {
	s.Helper()
	volume, claim := fetch[cdiv1.DataVolume](s, rootClaim), newClaim(rootClaim, uuid.NewUUID())
	claim.Labels, claim.Annotations = volume.Labels, maps.Clone(volume.Annotations)
	claim.Annotations["cdi.kubevirt.io/storage.contentType"] = "kubevirt"
	claim.OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(volume, cdiv1.SchemeGroupVersion.WithKind("DataVolume"))}
	require.NoError(s, s.client.Create(s.Context(), claim))
	s.settle()
}

func (s *testEnv) bindClaim() {
	modify(s, rootClaim, func(claim *corev1.PersistentVolumeClaim) { claim.Spec.VolumeName = "pv" })
}

func (s *testEnv) finishImport() {
	s.bindClaim()
	modify(s, rootClaim, func(v *cdiv1.DataVolume) { v.Status.Phase = cdiv1.Succeeded })
	s.settle()
}

func TestFailedImportShowsItsCauseWithoutSecrets(t *testing.T) {
	s := newImportEnv(t)
	modify(s, rootClaim, func(v *cdiv1.DataVolume) {
		v.Status.Conditions = []cdiv1.DataVolumeCondition{
			{Type: cdiv1.DataVolumeBound, Status: corev1.ConditionFalse, Message: "PVC is pending"},
			{Type: cdiv1.DataVolumeRunning, Status: corev1.ConditionFalse, Reason: "Error", Message: `Get "http://first/secret/a.img?token=secret": refused`},
		}
	})
	s.settle()
	require.Equal(t, `failed to populate DataVolume prod-0-root: Get "http://first": refused`, s.requireCondition(v1alpha1.Provisioned, "False", "ImportFailed"))
}

func TestFailedImportKeepsItsCauseWhileItIsRetried(t *testing.T) {
	s := newImportEnv(t)
	modify(s, rootClaim, func(v *cdiv1.DataVolume) {
		v.Status.Conditions = []cdiv1.DataVolumeCondition{{Type: cdiv1.DataVolumeRunning, Status: corev1.ConditionFalse, Reason: "Error", Message: "got 404"}}
	})
	s.settle()
	s.setImporter(corev1.ConditionTrue)
	require.Equal(t, "failed to populate DataVolume prod-0-root: got 404", s.requireCondition(v1alpha1.Provisioned, "False", "ImportFailed"))
	require.Equal(t, "failed to populate DataVolume prod-0-root: got 404", s.requireCondition(v1alpha1.Stalled, "True", "ImportFailed"))

	s.reconciler.caches.Clear() // as in a restart
	s.settle()
	require.Equal(t, "failed to populate DataVolume prod-0-root: see its Events", s.requireCondition(v1alpha1.Provisioned, "False", "ImportFailed"))
}

func TestCorrectedSourceRecreatesAnUnfinishedDiskWithoutConfirmation(t *testing.T) {
	s := newImportEnv(t)
	require.Equal(t, v1alpha1.DataBlank, s.plane().Status.Members[0].Data)
	require.True(t, s.reportOf("prod-0").Unused.Image, "the server must not put it before an ISO")
	s.changeSpec(useImage("http://second"))
	require.False(t, exists[cdiv1.DataVolume](s, rootClaim))
	s.deleteAll(fetch[corev1.PersistentVolumeClaim](s, rootClaim)) // as the garbage collector does
	s.settle()
	s.createClaimOfDataVolume()
	require.Equal(t, "http://second", fetch[cdiv1.DataVolume](s, rootClaim).Spec.Source.HTTP.URL)
	require.Equal(t, v1alpha1.DataBlank, s.plane().Status.Members[0].Data)
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")
}

func TestAnotherSourceLeavesADiskThatMayBeFinished(t *testing.T) {
	for name, finish := range map[string]func(*testEnv){
		"finished":                     (*testEnv).finishImport,
		"only the claim shows it":      (*testEnv).bindClaim,
		"only the DataVolume shows it": func(s *testEnv) { modify(s, rootClaim, func(v *cdiv1.DataVolume) { v.Status.Phase = cdiv1.Succeeded }) },
		"a restore has yet to be bound": func(s *testEnv) {
			modify(s, rootClaim, func(claim *corev1.PersistentVolumeClaim) { claim.Labels[record.VeleroRestoreLabel] = "backup" })
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newImportEnv(t)
			uid := fetch[cdiv1.DataVolume](s, rootClaim).UID
			finish(s)
			s.changeSpec(useImage("http://second"))
			require.Equal(t, uid, fetch[cdiv1.DataVolume](s, rootClaim).UID)
		})
	}
}

func TestImageTakesThePlaceOfAUsedDiskOnlyAfterAConfirmation(t *testing.T) {
	s := newImportEnv(t)
	s.finishImport()
	sealed := fetch[cdiv1.DataVolume](s, rootClaim)
	require.Equal(t, rootClaim, sealed.Annotations[record.PrePopulatedAnnotation], "or CDI would import it again")
	s.deleteAll(fetch[corev1.PersistentVolumeClaim](s, rootClaim))
	s.settle()
	token := s.requireHeld("ConfirmationRequired", "prod-0 gets a new disk from the image")
	require.Equal(t, sealed.UID, fetch[cdiv1.DataVolume](s, rootClaim).UID)

	s.annotate(markers.Confirm, token)
	require.NotContains(t, fetch[cdiv1.DataVolume](s, rootClaim).Annotations, record.PrePopulatedAnnotation)
}

func TestRecreatedControlPlaneImportsNoImageBesideRetainedMembers(t *testing.T) {
	saved := newTestEnv(t)
	plane := reapplied(saved.plane())
	useImage("http://first")(&plane.Spec)
	s := newRestoredNamespace(t, plane, restoredCopy(fetch[corev1.PersistentVolumeClaim](saved, "prod-1-root")))
	s.settle()
	token := s.requireHeld("ConfirmationRequired", "prod-0 gets a new disk from the image")
	require.False(t, exists[cdiv1.DataVolume](s, rootClaim), "a restore may bring its disk")

	s.annotate(markers.Confirm, token)
	require.True(t, exists[cdiv1.DataVolume](s, rootClaim))
}

func TestRetainedImportWithoutItsClaimNamesTheRemedy(t *testing.T) {
	saved := newImportEnv(t)
	saved.finishImport()
	volume := fetch[cdiv1.DataVolume](saved, rootClaim)
	volume.Annotations[member.RecordAnnotation], volume.Status = member.BlankRecord("another"), cdiv1.DataVolumeStatus{}
	s := newSingleMemberEnv(t, useImage("http://first"), restoredCopy(volume))
	require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "False", "AwaitingDisks"), "delete the DataVolume")
}

func TestSourceRefIsResolvedOnlyWithinItsNamespace(t *testing.T) {
	for namespace, isCloned := range map[string]bool{"images": true, "": true, "another": false} {
		source := &cdiv1.DataSource{ObjectMeta: metav1.ObjectMeta{Namespace: "images", Name: "os"}}
		source.Spec.Source.PVC = &cdiv1.DataVolumeSourcePVC{Namespace: namespace, Name: "os-1"}
		s := newSingleMemberEnv(t, func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
			spec.RootDisk.SourceRef = &v1alpha1.DiskSourceRef{SourceObject: v1alpha1.SourceObject{Namespace: "images", Name: "os"}}
		}, source)
		if !isCloned {
			s.requireCondition(v1alpha1.Provisioned, "False", "ImportFailed")
			require.False(t, exists[cdiv1.DataVolume](s, rootClaim))
			continue
		}
		spec := fetch[cdiv1.DataVolume](s, rootClaim).Spec
		require.Nil(t, spec.SourceRef)
		require.Equal(t, &cdiv1.DataVolumeSourcePVC{Namespace: "images", Name: "os-1"}, spec.Source.PVC)
	}
}

func TestChangeWithoutEffectSaysSo(t *testing.T) {
	for want, change := range map[string]func(*v1alpha1.VirtualizedControlPlaneSpec){
		"prod-0: the source of rootDisk applies only to new disks": useImage("http://second"),
		"prod-0: a disk's storage class and modes apply only":      func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.RootDisk.StorageClassName = "fast" },
		"prod-0-root is larger than 110Gi":                         func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.RootDisk.Size = "110Gi" },
		"prod-0-root is smaller than 125Gi":                        func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.RootDisk.Size = "125Gi" },
	} {
		s := newImportEnv(t)
		modify(s, rootClaim, func(claim *corev1.PersistentVolumeClaim) {
			claim.Spec.Resources.Requests = corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("127Gi")}
		})
		s.finishImport()
		require.Empty(t, s.requireCondition(v1alpha1.Provisioned, "True", "Provisioned"))
		s.changeSpec(change)
		require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "True", "Provisioned"), want)
	}
}

func TestStartSaysThatItLeavesExistingVMsOff(t *testing.T) {
	s := newImportEnv(t)
	modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) {
		vm.Spec.RunStrategy, vm.Status.ObservedGeneration = new(kubevirtv1.RunStrategyHalted), 0
	})
	s.finishImport()
	require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "True", "Provisioned"), "prod-0: start applies only to new VMs")
}
