package vcp

import (
	"testing"

	"github.com/stretchr/testify/require"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// reconcileOnly runs one of the three reconcilers.
func (s *testEnv) reconcileOnly(r reconcile.Reconciler) {
	s.Helper()
	_, err := r.Reconcile(s.Context(), reconcile.Request{NamespacedName: client.ObjectKey{Namespace: "cp1", Name: "prod"}})
	require.NoError(s, err)
}

func TestRolloutTakesNoStepFromAStateThatProtectionHasNotRecorded(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Memory = "12Gi" })
	s.replaceVMI("prod-0")
	s.reconcileOnly(s.reconciler)
	require.Equal(t, []string{"prod-0"}, s.updated())

	s.reconcileOnly(s.reconciler.protection)
	s.reconcileOnly(s.reconciler)
	require.Equal(t, []string{"prod-0", "prod-1"}, s.updated())
}

func TestNewSpecIsNotReadyBeforeItsCredentialsAreChecked(t *testing.T) {
	s := newReadyEnv(t)
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.BMC.SecretNames = []string{"absent"}; p.Generation++ })
	modify(s, "prod-0", func(vmi *kubevirtv1.VirtualMachineInstance) { vmi.Status.Conditions = nil })
	s.reconcileOnly(s.reconciler.protection)
	s.reconcileOnly(s.reconciler)
	plane := s.plane()
	require.Less(t, plane.Status.ObservedGeneration, plane.Generation)
	require.Less(t, meta.FindStatusCondition(plane.Status.Conditions, v1alpha1.Ready).ObservedGeneration, plane.Generation)
	s.requireCondition(v1alpha1.Degraded, "True", v1alpha1.ReasonMemberUnhealthy)

	s.settle()
	s.requireReadiness(v1alpha1.Reconciling, v1alpha1.ReasonCredentialsUnusable)
}

func TestNoDecisionNeedsAStoredCondition(t *testing.T) {
	s := newReadyEnv(t, withAddresses)
	s.changeSpec(moreCPUs)
	s.restart("prod-0", "192.0.2.10")
	s.restart("prod-1", "192.0.2.11")
	plane := s.plane()
	plane.Status.Conditions = nil
	require.NoError(t, s.client.Status().Update(t.Context(), plane))
	s.restart("prod-2")
	s.requireCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonAddressesLost)
}

func TestConditionsOfAnEarlierReleaseSayWhatTheNewFieldsSay(t *testing.T) {
	for name, prepare := range map[string]func() *testEnv{
		"ready":         func() *testEnv { return newReadyEnv(t) },
		"stopped":       func() *testEnv { return newStoppedEnv(t) },
		"failed import": func() *testEnv { return newFailingImportEnv(t) },
		"rolling out":   func() *testEnv { s := newReadyEnv(t); s.changeSpec(moreCPUs); return s },
		"held":          func() *testEnv { s := newReadyEnv(t); s.changeSpec(renameNetwork); return s },
		"drained":       func() *testEnv { s := newReadyEnv(t); s.cordon(0); s.makeUnschedulable("prod-0"); return s },
	} {
		status := prepare().plane().Status
		earlier := v1alpha1.VirtualizedControlPlaneStatus{Conditions: status.Conditions}
		require.Equal(t, *status.Rollout, earlier.LastRollout(), name)
		require.Equal(t, status.Quorum, earlier.LastQuorum(), name)
	}
}

func TestConditionsAreNeverAheadOfDisruptionsAllowed(t *testing.T) {
	s := newReadyEnv(t)
	second := &policyv1.PodDisruptionBudget{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "theirs"}}
	second.Spec = vmpolicy.PDBSpec(3, vmpolicy.LauncherLabels("prod"))
	require.NoError(t, s.client.Create(t.Context(), second))
	s.reconcileOnly(s.reconciler)
	s.requireCondition(v1alpha1.Drainable, "True", v1alpha1.ReasonNoMemberBlocked)

	s.settle()
	s.requireCondition(v1alpha1.Drainable, "False", v1alpha1.ReasonDisruptionBudget)
	require.Zero(t, s.plane().Status.DisruptionsAllowed)
}
