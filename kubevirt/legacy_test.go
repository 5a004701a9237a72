package kubevirt

import (
	"fmt"
	"net/http"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// legacyFixture is a replica with an adjustable clock, and clients that modify node-1 as the legacy implementation
// would.
type legacyFixture struct {
	*testCluster
	b *Backend
	// clock must keep running: a worker can record its write after the test has advanced it, which starts a backoff.
	clock offsetClock
	virt  kubevirtclient.Interface
	kube  kubernetes.Interface
}

func newLegacyFixture(t *testing.T) *legacyFixture {
	t.Helper()
	f := &legacyFixture{testCluster: startCluster(t)}
	f.b, _ = f.startReplicaWith(t, loopbackMedia, f.clock.install)
	f.virt, f.kube = kubevirtclient.NewForConfigOrDie(f.RESTConfig()), kubernetes.NewForConfigOrDie(f.RESTConfig())
	return f
}

// patchAndReconcile patches node-1, waits until the cache has the change, and reconciles the VM.
func (f *legacyFixture) patchAndReconcile(t *testing.T, patch string) {
	t.Helper()
	vm, err := f.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
	version, err := strconv.ParseUint(vm.ResourceVersion, 10, 64)
	require.NoError(t, err)
	f.b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.VM.ResourceVersion >= version })
	f.b.reconciler.reconcile(t.Context(), model.Key{Namespace: "cp1", Name: "node-1"})
}

// advance moves the clock forward and makes an unrelated change to the VM.
func (f *legacyFixture) advance(t *testing.T, d time.Duration) {
	t.Helper()
	f.clock.offset.Add(int64(d))
	f.patchAndReconcile(t, fmt.Sprintf(`{"metadata":{"annotations":{"touched":"%d"}}}`, f.clock.offset.Load()))
}

const continuousHdd = `{"metadata":{"annotations":{"redfish.boot.source.override.enabled":"Continuous","redfish.boot.source.override.target":"Hdd"}}}`

// Legacy markers are migrated in one patch after a minute without change. The minute restarts whenever a legacy server
// writes them again.
func TestLegacyStateIsMigratedAfterAMinute(t *testing.T) {
	f := newLegacyFixture(t)
	for range 3 {
		f.patchAndReconcile(t, continuousHdd)
		f.advance(t, 30*time.Second)
		require.Empty(t, f.takeWrites())
		f.advance(t, 31*time.Second)
		f.b.waitFor(t, "node-1", func(m *model.Machine) bool {
			return m.LegacySince.IsZero() && m.Boot != nil && m.Boot.Target == redfish.BootHdd
		})
		f.requireWrites(t, "PATCH virtualmachines")
		f.advance(t, time.Minute)
		require.Empty(t, f.takeWrites(), "migrated only once")
		f.patchAndReconcile(t, `{"metadata":{"annotations":{"`+markers.Boot+`":null}}}`)
	}
}

func TestTwoReplicasMigrateLegacyStateOnce(t *testing.T) {
	t.Parallel()
	f := &legacyFixture{testCluster: startCluster(t)}
	migrateQuickly := func(o *Options) { o.TakeOverAfter = time.Millisecond }
	f.b, _ = f.startReplicaWith(t, loopbackMedia, migrateQuickly)
	other, _ := f.startReplicaWith(t, loopbackMedia, migrateQuickly)
	f.virt = kubevirtclient.NewForConfigOrDie(f.RESTConfig())
	f.patchAndReconcile(t, continuousHdd)
	for _, b := range []*Backend{f.b, other} {
		b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.LegacySince.IsZero() && m.Boot != nil })
		b.reconciler.reconcile(t.Context(), model.Key{Namespace: "cp1", Name: "node-1"})
	}
	f.requireWrites(t, "PATCH virtualmachines")
}

// Any write request takes precedence over the legacy markers and removes them.
func TestRequestsMigrateLegacyStateImmediately(t *testing.T) {
	requests := map[string]func(m redfish.Machine) error{
		"boot": func(m redfish.Machine) error {
			return m.Configure(t.Context(), redfish.Change{Enabled: new(redfish.BootDisabled)})
		},
		"off": func(m redfish.Machine) error {
			_, _, err := m.Reset(t.Context(), redfish.ResetForceOff, nil)
			return err
		},
		"eject":  func(m redfish.Machine) error { return m.EjectMedia(t.Context(), redfish.MediaCd, nil) },
		"verify": func(m redfish.Machine) error { return m.VerifyMedia(t.Context(), redfish.MediaCd, new(false)) },
		"insert": func(m redfish.Machine) error {
			_, err := m.InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: modeltest.ImageURL})
			return err
		},
	}
	for name, request := range requests {
		t.Run(name, func(t *testing.T) {
			f := newLegacyFixture(t)
			f.patchAndReconcile(t, continuousHdd)
			f.patchAndReconcile(t, `{"metadata":{"labels":{"`+markers.LegacyPower+`":"On"}}}`)
			m, err := f.b.Machine(modeltest.Principal("cp1"), "cp1.node-1")
			require.NoError(t, err)
			require.Equal(t, redfish.PowerPoweringOn, m.Describe().Power)
			require.Equal(t, redfish.BootContinuous, m.Describe().Boot.Enabled)
			require.NoError(t, request(m))
			vm, err := f.virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "node-1", metav1.GetOptions{})
			require.NoError(t, err)
			require.NotContains(t, vm.Labels, markers.LegacyPower)
			require.NotContains(t, vm.Annotations, markers.LegacyEnabled)
			if name == "off" {
				require.NotContains(t, vm.Annotations, markers.PowerOn)
				require.Equal(t, []string{"PATCH virtualmachines"}, f.takeWrites(), "the VM is not started")
			}
			if name == "boot" {
				require.Contains(t, vm.Annotations[markers.Boot], `"Disabled"`)
			}
		})
	}
}

// ejectLegacyPVC marks a legacy image as ejected and waits until the reconciler has handled its PVC.
func (f *legacyFixture) ejectLegacyPVC(t *testing.T, pvc string) {
	t.Helper()
	f.markEjected(t, pvc)
	f.b.waitFor(t, "node-1", hasNoLegacyPVC)
}

func hasNoLegacyPVC(m *model.Machine) bool { return m.Medium(redfish.MediaCd).LegacyPVCName() == "" }

func (f *legacyFixture) markEjected(t *testing.T, pvc string) {
	t.Helper()
	ejected := fmt.Sprintf("%q", `{"v":1,"id":"a","insert":1,"state":"empty","since":"2026-01-01T00:00:00Z","earlier":"`+pvc+`"}`)
	f.patchAndReconcile(t, `{"metadata":{"annotations":{"`+markers.MediaCd+`":`+ejected+`}}}`)
}

func TestImageIsAttachedWhileTheDeletionOfALegacyPVCFails(t *testing.T) {
	t.Parallel()
	f := newLegacyFixture(t)
	removeFault := f.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "get", Status: http.StatusInternalServerError})
	f.markEjected(t, "old")
	f.b.insert(t, "node-1", startImageServer(t).URL+"/a.iso")
	m := f.b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	volume := m.Volume(redfish.MediaCd).Name
	require.True(t, m.VM.Template.UsesVolume(volume))

	removeFault()
	require.True(t, f.b.waitFor(t, "node-1", hasNoLegacyPVC).VM.Template.UsesVolume(volume))
}

// Of the pods that mount the PVC, only those that the legacy implementation created for this VM are deleted.
func TestLegacyPVCCleanupDeletesOnlyItsOwnPods(t *testing.T) {
	const pvc = "node-1-bootiso-1700000000-123456"
	f := newLegacyFixture(t)
	_, err := f.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: pvc},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	pods := f.kube.CoreV1().Pods("cp1")
	for name, owner := range map[string]string{"importer": "node-1", "other-vm": "node-0", "no-owner": ""} {
		_, err := pods.Create(t.Context(), &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{markers.LegacyOwner: owner}},
			Spec: corev1.PodSpec{
				SchedulerName: "none", Containers: []corev1.Container{{Name: "c", Image: "registry.invalid/c:1"}},
				Volumes: []corev1.Volume{{
					Name: "iso", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvc}},
				}},
			},
		}, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	f.ejectLegacyPVC(t, pvc)
	for name, wantKept := range map[string]bool{"importer": false, "other-vm": true, "no-owner": true} {
		pod, err := pods.Get(t.Context(), name, metav1.GetOptions{})
		require.True(t, err == nil || apierrors.IsNotFound(err), err)
		require.Equal(t, wantKept, err == nil && pod.DeletionTimestamp == nil, name)
	}
}

// A PVC stays if it belongs to someone else or cannot be deleted.
func TestEjectedLegacyPVCIsDeleted(t *testing.T) {
	const legacyName = "node-1-bootiso-1700000000-123456"
	owner := func(name string) map[string]string { return map[string]string{markers.LegacyOwner: name} }
	tests := map[string]struct {
		pvc          string
		labels       map[string]string
		deny         string
		rejectDelete bool
		wantKept     bool
	}{
		"matched by name":                    {pvc: legacyName},
		"matched by label":                   {pvc: "copy", labels: owner("node-1")},
		"label of another VM":                {pvc: "copy", labels: owner("node-0"), wantKept: true},
		"matching name, label of another VM": {pvc: legacyName, labels: owner("node-0"), wantKept: true},
		"VM with a longer name":              {pvc: "node-1-bootiso-a-bootiso-1700000000-123456", wantKept: true},
		"similar name":                       {pvc: "node-1-bootiso-of-mine", wantKept: true},
		"deletion rejected":                  {pvc: legacyName, rejectDelete: true, wantKept: true},
		"user's PVC":                         {pvc: "copy", wantKept: true},
		"PVC access denied":                  {pvc: legacyName, deny: "persistentvolumeclaims", wantKept: true},
		"pod access denied":                  {pvc: legacyName, deny: "pods", wantKept: true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			f := newLegacyFixture(t)
			pvcs := f.kube.CoreV1().PersistentVolumeClaims("cp1")
			_, err := pvcs.Create(t.Context(), &corev1.PersistentVolumeClaim{
				ObjectMeta: metav1.ObjectMeta{Name: tc.pvc, Labels: tc.labels},
				Spec: corev1.PersistentVolumeClaimSpec{
					AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
					Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
				},
			}, metav1.CreateOptions{})
			require.NoError(t, err)
			if tc.deny != "" {
				f.Faults().Add(sim.Rule{Resource: tc.deny, Verb: "delete", Deny: true})
				f.Faults().Add(sim.Rule{Resource: tc.deny, Verb: "get", Deny: true})
				f.Faults().Add(sim.Rule{Resource: tc.deny, Verb: "list", Deny: true})
			}
			if tc.rejectDelete {
				f.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "delete", Status: http.StatusBadRequest})
			}
			f.ejectLegacyPVC(t, tc.pvc)
			if tc.deny != "" {
				f.Faults().Clear()
			}
			isDeleted := func() bool {
				pvc, err := pvcs.Get(t.Context(), tc.pvc, metav1.GetOptions{})
				return apierrors.IsNotFound(err) || err == nil && pvc.DeletionTimestamp != nil
			}
			require.Equal(t, !tc.wantKept, isDeleted())
			require.Equal(t, tc.deny == "", f.b.permissions.ShouldTry(kubeapi.DeleteLegacyMedia, "cp1"))
		})
	}
}
