package guard

import (
	"context"
	"log/slog"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestDeletionIsRefusedWhileProtectedOrInUse(t *testing.T) {
	const (
		crds           = "customresourcedefinitions"
		planeCRD       = `{"metadata": {"name": "virtualizedcontrolplanes.kubevirt-redfish.io"}}`
		maintenanceCRD = `{"metadata": {"name": "hostmaintenances.kubevirt-redfish.io"}}`
		site           = `{"metadata": {"name": "cp1"}, "spec": {"finalizers": ["kubernetes"]}}`
	)
	protectedPlane := fixture.ControlPlane("cp1").Plane
	protectedPlane.Spec.DeletionProtection = true
	maintenance := func(phase v1alpha1.MaintenancePhase, finalizers ...string) client.Object {
		return &v1alpha1.HostMaintenance{ObjectMeta: metav1.ObjectMeta{Name: "m", Finalizers: finalizers}, Status: v1alpha1.HostMaintenanceStatus{Phase: phase}}
	}
	for name, c := range map[string]struct {
		resource, object string
		existing         client.Object
		refusal          string
	}{
		"malformed":              {crds, "{", fixture.Node(0), "try again"},
		"namespace, protected":   {"namespaces", site, protectedPlane, "VirtualizedControlPlane prod has spec.deletionProtection"},
		"namespace, unprotected": {"namespaces", site, fixture.ControlPlane("cp1").Plane, ""},
		"another namespace":      {"namespaces", `{"metadata": {"name": "cp2"}}`, protectedPlane, ""},
		"CRD in use":             {crds, planeCRD, fixture.ControlPlane("cp1").Plane, "--cascade=orphan"},
		"unused CRD":             {crds, planeCRD, maintenance(v1alpha1.MaintenanceRunning), ""},
		"running maintenance":    {crds, maintenanceCRD, maintenance(v1alpha1.MaintenanceRunning), "kubectl delete hm"},
		"failed, with a cordon":  {crds, maintenanceCRD, maintenance(v1alpha1.MaintenanceFailed, markers.Finalizer), "kubectl delete hm"},
		"finished maintenance":   {crds, maintenanceCRD, maintenance(v1alpha1.MaintenanceSucceeded), ""},
	} {
		cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(c.existing.DeepCopyObject().(client.Object)).Build()
		g := &deletionGuard{cache: cluster, live: cluster, logger: slog.New(slog.DiscardHandler), failures: prometheus.NewCounter(prometheus.CounterOpts{})}
		var r admission.Request
		r.Operation, r.Resource.Resource, r.OldObject.Raw = admissionv1.Delete, c.resource, []byte(c.object)
		response := g.Handle(t.Context(), r)
		require.Equal(t, c.refusal == "", response.Allowed, name)
		require.Contains(t, response.Result.Message, c.refusal, name)
	}
}

func TestRoleBindingOutlastsTheFinalizersOfATerminatingNamespace(t *testing.T) {
	for name, c := range map[string]struct {
		deletion   *metav1.Time
		finalizers []string
		allowed    bool
	}{
		"terminating":               {new(metav1.Now()), []string{markers.Finalizer}, false},
		"terminating and finalized": {new(metav1.Now()), []string{"example.com/other"}, true},
		"taken off the list":        {nil, []string{markers.Finalizer}, true},
	} {
		plane := fixture.ControlPlane("cp1").Plane
		plane.Finalizers = c.finalizers
		namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "cp1", DeletionTimestamp: c.deletion, Finalizers: []string{"a"}}}
		cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(plane, namespace).Build()
		g := &deletionGuard{cache: cluster, live: cluster}
		var r admission.Request
		r.Operation, r.Resource.Resource, r.OldObject.Raw = admissionv1.Delete, "rolebindings", []byte(`{"metadata": {"namespace": "cp1"}}`)
		require.Equal(t, c.allowed, g.Handle(t.Context(), r).Allowed, name)
	}
}

func TestEvictionsArePassedOn(t *testing.T) {
	g := &deletionGuard{next: admission.HandlerFunc(func(context.Context, admission.Request) admission.Response { return admission.Denied("quorum") })}
	var r admission.Request
	r.Operation = admissionv1.Create
	require.Equal(t, "quorum", g.Handle(t.Context(), r).Result.Message)
}

func TestNamespaceWithoutControlPlanesIsDeletedWithoutAnAPICall(t *testing.T) {
	g := &deletionGuard{cache: fake.NewClientBuilder().WithScheme(hosting.Scheme()).Build()}
	var r admission.Request
	r.Operation, r.Resource.Resource, r.OldObject.Raw = admissionv1.Delete, "namespaces", []byte(`{"metadata": {"name": "other"}}`)
	require.True(t, g.Handle(t.Context(), r).Allowed)
}
