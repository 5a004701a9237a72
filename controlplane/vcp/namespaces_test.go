package vcp

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func TestControlPlaneThatLeavesTheListIsLeftAloneButLosesItsCredentials(t *testing.T) {
	s := newTestEnv(t)
	hashes := func() map[string][]byte {
		var secret corev1.Secret
		require.NoError(t, s.client.Get(t.Context(), client.ObjectKey{Namespace: "ours", Name: markers.CredentialsSecret}, &secret))
		return secret.Data
	}
	require.Len(t, hashes(), 3)
	s.warnings()

	s.reconciler.Namespaces = "cp10,other"
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.CPU++; p.Generation++ })
	before := s.plane()
	s.settle()
	require.Equal(t, before, s.plane())
	require.Empty(t, s.updated())
	require.Empty(t, hashes())
	warnings := s.warnings()
	require.Equal(t, 1, strings.Count(warnings, "Warning OutOfScope"))
	require.NotContains(t, warnings, "cp10")

	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Generation++ }) // as an API server does at a deletion
	require.NoError(t, s.client.Delete(t.Context(), s.plane()))
	s.settle()
	require.Contains(t, s.warnings(), "remove the finalizer "+markers.Finalizer)
	require.Contains(t, s.plane().Finalizers, markers.Finalizer)
}
