package vcp

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// ownedPlane is a control plane in a fake cluster. Its dependents start with no owner but the control plane.
type ownedPlane struct {
	*Reconciler
	t              *testing.T
	cluster        client.WithWatch
	plane          *v1alpha1.VirtualizedControlPlane
	crd, namespace client.Object
	// dependents are a VM, the PDB and a generated Secret. disk is a DataVolume.
	dependents []client.Object
	disk       client.Object
}

func generatedSecret(plane *v1alpha1.VirtualizedControlPlane, member string) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{
			Namespace: plane.Namespace, Name: member + "-bmc", OwnerReferences: fixture.Owners(plane),
			Labels: map[string]string{markers.Cluster: plane.Name, markers.ManagedBy: markers.Product, markers.Credentials: "true"},
		},
		Data: map[string][]byte{"username": []byte(member), "password": []byte("walnut-42")},
	}
}

func newOwnedPlane(t *testing.T, edit func(*v1alpha1.VirtualizedControlPlaneSpec)) *ownedPlane {
	o := fixture.ControlPlane("cp1")
	o.Plane.Finalizers, o.Plane.Spec.DeletionPolicy, o.PDBs[0].Labels = []string{markers.Finalizer}, v1alpha1.DeleteDisks, vmpolicy.Labels(o.Name)
	o.VMs[0].OwnerReferences, o.PDBs[0].OwnerReferences = fixture.Owners(o.Plane)[:1], fixture.Owners(o.Plane)[:1]
	edit(&o.Plane.Spec)
	crd := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition"}}
	crd.SetName("virtualizedcontrolplanes.kubevirt-redfish.io")
	crd.SetFinalizers([]string{"customresourcecleanup.apiextensions.k8s.io"})
	secret := generatedSecret(o.Plane, "prod-0")
	secret.OwnerReferences = secret.OwnerReferences[:1]
	p := &ownedPlane{
		t: t, plane: o.Plane, crd: crd, namespace: &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1", UID: "namespace"}},
		dependents: []client.Object{&kubevirtv1.VirtualMachine{ObjectMeta: o.VMs[0].ObjectMeta}, &policyv1.PodDisruptionBudget{ObjectMeta: o.PDBs[0].ObjectMeta}, secret},
		disk:       vmpolicy.DataVolumes(o.Plane, 0)[0],
	}
	p.cluster = fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithStatusSubresource(o.Plane).WithObjects(fixture.Namespaced(o)...).
		WithObjects(fixture.Node(0), fixture.Node(1), fixture.Node(2), crd, secret, p.disk).Build()
	p.Reconciler = newTestReconciler(p.cluster, fixture.Started.Add(time.Hour))
	return p
}

func (p *ownedPlane) reconcile() error {
	_, err := p.reconcileAll(p.t.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(p.plane)})
	return err
}

// exists also refreshes o.
func (p *ownedPlane) exists(o client.Object) bool {
	err := p.cluster.Get(p.t.Context(), client.ObjectKeyFromObject(o), o)
	require.NoError(p.t, client.IgnoreNotFound(err))
	return !apierrors.IsNotFound(err)
}

func (p *ownedPlane) requireOwners(want ...string) {
	p.t.Helper()
	for _, o := range p.dependents {
		require.True(p.t, p.exists(o), o.GetName())
		var uids []string
		for _, owner := range o.GetOwnerReferences() {
			uids = append(uids, string(owner.UID))
		}
		require.ElementsMatch(p.t, want, uids, o.GetName())
	}
}

// collectGarbage does what the garbage collector does to objects with a second owner, after the watch has reported its
// finalizer.
func (p *ownedPlane) collectGarbage(finalizer string) {
	seen := p.plane.DeepCopy()
	seen.DeletionTimestamp, seen.Finalizers = &metav1.Time{}, []string{markers.Finalizer, finalizer}
	p.notePropagation().Update(event.UpdateEvent{ObjectOld: p.plane, ObjectNew: seen})
	for _, o := range p.dependents {
		require.True(p.t, p.exists(o))
		o.SetOwnerReferences(nil)
		require.NoError(p.t, p.cluster.Update(p.t.Context(), o))
	}
}

func TestOnlyADeliberateDeletionDeletesDependents(t *testing.T) {
	type spec = v1alpha1.VirtualizedControlPlaneSpec
	for name, c := range map[string]struct {
		protected, paused, crdDeleted bool
		finalizer                     string
		kept                          bool
	}{
		"background":            {},
		"foreground":            {finalizer: metav1.FinalizerDeleteDependents},
		"orphan":                {finalizer: metav1.FinalizerOrphanDependents, kept: true},
		"missed event":          {finalizer: "none", kept: true},
		"CRD is deleted":        {crdDeleted: true, kept: true},
		"protected":             {protected: true, kept: true},
		"protected, foreground": {protected: true, finalizer: metav1.FinalizerDeleteDependents, kept: true},
		"paused":                {paused: true, kept: true},
	} {
		t.Run(name, func(t *testing.T) {
			p := newOwnedPlane(t, func(s *spec) { s.DeletionProtection, s.Paused = c.protected, c.paused })
			require.NoError(t, hosting.Annotate(t.Context(), p.cluster, p.dependents[0], map[string]string{record.MemberAnnotation: "{}"}))
			pdb := p.dependents[1].(*policyv1.PodDisruptionBudget)
			require.NoError(t, p.cluster.Patch(t.Context(), pdb, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"minAvailable": 3}}`))))
			require.NoError(t, p.cluster.Delete(t.Context(), p.plane))
			if c.crdDeleted {
				require.NoError(t, p.cluster.Delete(t.Context(), p.crd))
			}
			if c.finalizer != "" {
				p.collectGarbage(c.finalizer)
			}
			require.NoError(t, errors.Join(p.reconcile(), p.reconcile()))
			require.False(t, p.exists(p.plane))
			for _, o := range append(p.dependents, p.disk) {
				require.Equal(t, c.kept, p.exists(o), o.GetName())
			}
			if c.kept {
				require.NotContains(t, p.dependents[0].GetAnnotations(), record.MemberAnnotation, "nothing would keep it current")
				p.requireOwners()
				require.Equal(t, 2, pdb.Spec.MinAvailable.IntValue(), "nothing would lower it")
			}
		})
	}
}

func TestNothingIsDeletedIfTheCRDCannotBeRead(t *testing.T) {
	p := newOwnedPlane(t, func(*v1alpha1.VirtualizedControlPlaneSpec) {})
	p.Live = interceptor.NewClient(p.cluster, interceptor.Funcs{Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
		if key.Name == p.crd.GetName() {
			return errors.New("forbidden")
		}
		return c.Get(ctx, key, o)
	}})
	require.NoError(t, p.cluster.Delete(t.Context(), p.plane))
	require.ErrorContains(t, p.reconcile(), "forbidden")
	p.requireOwners("cp1")
}

func TestNamespaceBecomesSecondOwnerWithoutBlockingTheRest(t *testing.T) {
	p := newOwnedPlane(t, func(s *v1alpha1.VirtualizedControlPlaneSpec) { s.Paused = true })
	require.NoError(t, p.cluster.Delete(t.Context(), p.namespace))
	require.ErrorContains(t, p.reconcile(), "failed to read namespace")
	require.True(t, p.exists(p.plane))
	require.True(t, meta.IsStatusConditionTrue(p.plane.Status.Conditions, v1alpha1.Available))

	p.namespace.SetResourceVersion("")
	require.NoError(t, p.cluster.Create(t.Context(), p.namespace))
	require.NoError(t, p.reconcile())
	p.requireOwners("cp1", "namespace")
}

func TestSecretOfAPreviousControlPlaneIsTakenOver(t *testing.T) {
	// An annotation of the VMs would put their owners off until the next reconcile.
	p := newOwnedPlane(t, func(s *v1alpha1.VirtualizedControlPlaneSpec) { s.BMC.ResetProtection = "Off" })
	secret := p.dependents[2].(*corev1.Secret)
	password := string(secret.Data[corev1.BasicAuthPasswordKey])
	secret.OwnerReferences[0].UID = "previous"
	require.NoError(t, p.cluster.Update(t.Context(), secret))
	require.NoError(t, p.reconcile())
	p.requireOwners("cp1", "namespace")
	require.Equal(t, password, string(secret.Data[corev1.BasicAuthPasswordKey]))
}

func TestControlPlaneThatVanishedLeavesAnOrdinaryPDBAndNoReports(t *testing.T) {
	s := newTestEnv(t, hangs(0))
	require.Equal(t, 3, s.minAvailable())
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Finalizers = nil })
	s.deleteAll(s.plane())
	s.reconciler = newTestReconciler(s.client, s.reconciler.Now())
	s.settle()
	require.Equal(t, 2, s.minAvailable())
	require.Nil(t, s.reportOf("prod-0"))

	modify(s, "prod", func(b *policyv1.PodDisruptionBudget) { b.Spec.MinAvailable.IntVal = 3 })
	s.settle()
	require.Equal(t, 3, s.minAvailable(), "it is the user's from then on")
}

func TestNothingIsDeletedBeforeProtectionAndCredentialsHaveStopped(t *testing.T) {
	request := reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "cp1", Name: "prod"}}
	for name, first := range map[string]func(*Reconciler) reconcile.Reconciler{
		"protection":  func(r *Reconciler) reconcile.Reconciler { return r.protection },
		"credentials": func(r *Reconciler) reconcile.Reconciler { return r.credentials },
	} {
		s := newTestEnv(t)
		s.reconciler.Live = withCRD{s.client}
		s.deleteAll(s.plane())
		for _, r := range []reconcile.Reconciler{first(s.reconciler), s.reconciler} {
			_, err := r.Reconcile(t.Context(), request)
			require.NoError(t, err)
		}
		require.True(t, exists[kubevirtv1.VirtualMachine](s, "prod-0"), "only %s has stopped", name)
	}
}
