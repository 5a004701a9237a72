package vcp

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// vmCluster is a fake cluster with the fixture's control plane.
type vmCluster struct {
	*testing.T
	client client.Client
}

func newVMCluster(t *testing.T, edit func(*quorum.Objects), extra ...client.Object) vmCluster {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	for i := range o.VMs {
		o.VMs[i].Generation = 1
	}
	edit(o)
	extra = append(extra, fixture.Node(0), fixture.Node(1), fixture.Node(2))
	return vmCluster{t, fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(append(fixture.Namespaced(o), extra...)...).Build()}
}

// scope starts a reconcile.
func (c vmCluster) scope() machines {
	c.Helper()
	r := newTestReconciler(c.client, fixture.Started.Add(time.Hour))
	observed, err := r.Observe(c.Context(), client.ObjectKey{Namespace: "cp1", Name: "prod"})
	require.NoError(c, err)
	s, err := r.newScope(c.Context(), observed)
	require.NoError(c, err)
	return machines{s}
}

func (c vmCluster) vm(name string) *kubevirtv1.VirtualMachine {
	c.Helper()
	var vm kubevirtv1.VirtualMachine
	require.NoError(c, c.client.Get(c.Context(), client.ObjectKey{Namespace: "cp1", Name: name}, &vm))
	return &vm
}

func (c vmCluster) dataVolumes() []cdiv1.DataVolume {
	c.Helper()
	var list cdiv1.DataVolumeList
	require.NoError(c, c.client.List(c.Context(), &list))
	return list.Items
}

func memberPriorityClass() client.Object {
	return &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: markers.MemberPriorityClass}}
}

func TestDefaultsReachAMemberAtCreationUpdateOrRestart(t *testing.T) {
	c := newVMCluster(t, withoutDisks, memberPriorityClass())
	before := c.vm("prod-0").Spec
	require.NoError(t, c.scope().reconcile(t.Context()))
	require.Equal(t, before, c.vm("prod-0").Spec, "an upgrade changes no VM")

	for _, want := range []bool{true, false} {
		s := c.scope()
		changed, err := s.applyDefaults(t.Context(), s.Group.Member("prod-0"))
		require.NoError(t, err)
		require.Equal(t, want, changed)
	}
	require.NoError(t, c.client.Delete(t.Context(), c.vm("prod-1")))
	require.NoError(t, c.scope().createVM(t.Context(), "prod-1"))
	require.NoError(t, hosting.Change(t.Context(), c.client, c.scope().Plane, func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.CPU++ }))
	s := c.scope()
	require.NoError(t, s.updateVM(t.Context(), s.Group.Member("prod-2")))
	for _, name := range []string{"prod-0", "prod-1", "prod-2"} {
		spec := c.vm(name).Spec.Template.Spec
		require.Equal(t, markers.MemberPriorityClass, spec.PriorityClassName, name)
		require.Len(t, spec.Tolerations, 2, name)
	}
	require.Equal(t, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce}, c.dataVolumes()[0].Spec.Storage.AccessModes)
}

func TestMissingPriorityClassIsNotUsed(t *testing.T) {
	c := newVMCluster(t, func(o *quorum.Objects) {
		o.VMs[0].Spec.Template.Spec.PriorityClassName = markers.MemberPriorityClass
	})
	s := c.scope()
	_, err := s.applyDefaults(t.Context(), s.Group.Member("prod-0"))
	require.NoError(t, err)
	require.Empty(t, c.vm("prod-0").Spec.Template.Spec.PriorityClassName)
}

func TestPausedControlPlaneKeepsDriftAndCreatesNoDisks(t *testing.T) {
	for paused, want := range map[bool]struct{ cores, disks int }{true: {1, 0}, false: {8, 3}} {
		c := newVMCluster(t, func(o *quorum.Objects) {
			withoutDisks(o)
			o.Plane.Spec.Paused, o.VMs[0].Spec.Template.Spec.Domain.CPU.Cores = paused, 1
		})
		require.NoError(t, c.scope().reconcile(t.Context()))
		_, err := c.scope().provisioner().Reconcile(t.Context())
		require.NoError(t, err)
		require.EqualValues(t, want.cores, c.vm("prod-0").Spec.Template.Spec.Domain.CPU.Cores)
		require.Len(t, c.dataVolumes(), want.disks)
	}
}

func TestMemberOfAnEarlierControlPlaneIsReclaimed(t *testing.T) {
	namespace := metav1.OwnerReference{APIVersion: "v1", Kind: "Namespace", Name: "cp1", UID: "namespace"}
	c := newVMCluster(t, func(o *quorum.Objects) {
		o.Plane.UID = "reinstalled"
		o.VMs[1].OwnerReferences[0].Kind = "VirtualMachinePool"
	})
	require.NoError(t, c.scope().createVM(t.Context(), "prod-0"))
	require.True(t, metav1.IsControlledBy(c.vm("prod-0"), c.scope().Plane))
	require.Equal(t, []metav1.OwnerReference{namespace}, c.vm("prod-0").OwnerReferences[1:])
	require.ErrorContains(t, c.scope().createVM(t.Context(), "prod-1"), "does not belong")
}

func TestNothingIsCreatedBesideAnUnmanagedControlPlane(t *testing.T) {
	clone := func() client.Object {
		return &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "master-0", Labels: map[string]string{markers.Cluster: "prod"}}}
	}
	c := newVMCluster(t, func(o *quorum.Objects) { o.VMs = nil }, clone())
	require.ErrorContains(t, c.scope().createVM(t.Context(), "prod-0"), "kubevirt-redfish adopt -n cp1 prod master-0")
	require.Empty(t, c.dataVolumes())
	require.NoError(t, newVMCluster(t, func(*quorum.Objects) {}, clone()).scope().AdoptionError(), "a stray clone stops nothing")
}

// unmanaged turns the fixture's members into VMs that consent to their adoption.
func unmanaged(o *quorum.Objects) {
	for i := range o.VMs {
		vm := &o.VMs[i]
		o.Plane.Spec.Members = append(o.Plane.Spec.Members, v1alpha1.Member{Name: vm.Name})
		vm.OwnerReferences, vm.Labels, vm.Annotations = nil, map[string]string{markers.Cluster: "prod"}, map[string]string{markers.Adopt: string(o.Plane.UID)}
		vm.Spec.Template.Spec.EvictionStrategy = nil
	}
}

func TestAdoptionTakesAllVMsOrNone(t *testing.T) {
	for name, edit := range map[string]func(*quorum.Objects){
		"no consent":                 func(o *quorum.Objects) { o.VMs[2].Annotations = nil },
		"consent for another object": func(o *quorum.Objects) { o.VMs[2].Annotations[markers.Adopt] = "earlier" },
		"a rollout would restart it": func(o *quorum.Objects) { o.VMIs[2].Annotations = nil },
		"its MAC would change": func(o *quorum.Objects) {
			o.VMs[2].Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:5e:00:53:01"
		},
		"not recorded as installed": func(o *quorum.Objects) { o.Plane.Status.Members = nil },
		"paused":                    func(o *quorum.Objects) { o.Plane.Spec.Paused = true },
	} {
		c := newVMCluster(t, func(o *quorum.Objects) { unmanaged(o); edit(o) })
		_ = c.scope().reconcile(t.Context())
		require.ErrorContains(t, c.scope().AdoptionError(), "to adopt them, run", name)
	}
}

func TestAdoptedTemplateChangesOnlyBeforeARestart(t *testing.T) {
	c := newVMCluster(t, unmanaged)
	before := c.vm("prod-0").Spec
	for range 2 {
		require.NoError(t, c.scope().reconcile(t.Context()))
	}
	s := c.scope()
	require.Equal(t, 3, s.Group.Count(s.Controls))
	require.Equal(t, before, c.vm("prod-0").Spec)
	_, err := s.applyDefaults(t.Context(), s.Group.Member("prod-0"))
	require.NoError(t, err)
	require.Equal(t, kubevirtv1.EvictionStrategyNone, *c.vm("prod-0").Spec.Template.Spec.EvictionStrategy)
}

func TestDefaultsReachAMemberBetweenTwoRuns(t *testing.T) {
	terminatePod := func(o *quorum.Objects) {
		o.Launchers[0].DeletionTimestamp, o.Launchers[0].Finalizers = new(metav1.Now()), []string{"example.test/hold"}
	}
	for name, tc := range map[string]struct {
		edit    func(*quorum.Objects)
		written bool
	}{
		"evicted": {terminatePod, true},
		"crashed": {func(o *quorum.Objects) { o.VMIs[0].Status.Phase = kubevirtv1.Failed }, true},
		"off": {func(o *quorum.Objects) {
			o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
			o.VMIs[0].Status.Phase = kubevirtv1.Succeeded
		}, true},
		"already starting": {func(o *quorum.Objects) { o.VMIs[0].Status.Phase = kubevirtv1.Scheduling }, false},
		"paused":           {func(o *quorum.Objects) { terminatePod(o); o.Plane.Spec.Paused = true }, false},
	} {
		t.Run(name, func(t *testing.T) {
			c := newVMCluster(t, tc.edit, memberPriorityClass())
			before := c.vm("prod-0")
			require.NoError(t, c.scope().reconcile(t.Context()))
			after := c.vm("prod-0")
			require.Equal(t, tc.written, after.Spec.Template.Spec.PriorityClassName == markers.MemberPriorityClass)
			require.Equal(t, tc.written, len(after.Spec.Template.Spec.Tolerations) == 2)
			require.Equal(t, vmpolicy.Revision(before), vmpolicy.Revision(after))
			require.Empty(t, c.vm("prod-1").Spec.Template.Spec.Tolerations)
		})
	}
}

func TestStoppedMemberCostsNoCallsOnceItHasTheDefaults(t *testing.T) {
	for _, classes := range [][]client.Object{nil, {memberPriorityClass()}} {
		c := newVMCluster(t, func(*quorum.Objects) {}, classes...)
		first := c.scope()
		require.NoError(t, first.reconcile(t.Context()))
		require.NoError(t, c.client.Delete(t.Context(), &first.VMIs[0]))
		stopped := c.scope()
		stopped.planeCache = first.planeCache
		require.NoError(t, stopped.reconcile(t.Context()))
		require.Len(t, c.vm("prod-0").Spec.Template.Spec.Tolerations, 2, "the VM itself had not changed")

		idle := c.scope()
		idle.planeCache = first.planeCache
		idle.Client, idle.Live = nil, nil // any call panics
		require.NoError(t, idle.reconcile(t.Context()))
	}
}

func TestMemoryAboveTheLimitRestartsNoMemberAndBlocksNoDrain(t *testing.T) {
	s := newVMCluster(t, func(o *quorum.Objects) {
		o.Plane.Spec.Template = &runtime.RawExtension{Raw: []byte(`{"spec": {"domain": {"resources": {"limits": {"memory": "2Gi"}}}}}`)}
	}).scope()
	require.ErrorContains(t, s.invalid, "memory limit")
	require.Zero(t, planner(s).newRollout().nextChange())
	require.True(t, s.Group.DisruptionAllowed())
}
