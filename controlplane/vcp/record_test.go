package vcp

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// newReappliedPlane has used members, and a control plane with neither annotations nor a status.
func newReappliedPlane(t *testing.T) *testEnv {
	t.Helper()
	s := newTestEnv(t)
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) {
		p.Annotations = map[string]string{member.UsedAnnotation: ""}
	})
	plane := s.plane()
	plane.Status = v1alpha1.VirtualizedControlPlaneStatus{}
	require.NoError(t, s.client.Status().Update(t.Context(), plane))
	return s
}

// reconcileOnce wraps the reconciler's client first.
func (s *testEnv) reconcileOnce(funcs interceptor.Funcs) error {
	s.reconciler.Client = interceptor.NewClient(s.client.(client.WithWatch), funcs)
	_, err := s.reconciler.reconcileAll(s.Context(), reconcile.Request{NamespacedName: client.ObjectKeyFromObject(s.plane())})
	return err
}

func TestBackupOfTheFirstStatusWithUsedMembersRestoresWithoutBlankDisks(t *testing.T) {
	s := newReappliedPlane(t)
	var backup *v1alpha1.VirtualizedControlPlane
	require.NoError(t, s.reconcileOnce(interceptor.Funcs{
		SubResourceUpdate: func(ctx context.Context, c client.Client, _ string, o client.Object, options ...client.SubResourceUpdateOption) error {
			err := c.Status().Update(ctx, o, options...)
			backup = s.plane()
			return err
		},
	}))
	require.NotNil(t, backup)
	require.Len(t, backup.Status.Members, 3)
	require.Equal(t, v1alpha1.DataUsed, backup.Status.Members[0].Data)

	restored := newRestoredNamespace(t, restoredCopy(backup))
	restored.settle()
	require.False(t, exists[cdiv1.DataVolume](restored, "prod-0-root"))
	require.Equal(t, "cp1", backup.Annotations[markers.IdentityNamespace])
}

func TestUsedMembersAreRecordedWhileTheStatusCannotBeUpdated(t *testing.T) {
	s := newReappliedPlane(t)
	denied := errors.New("denied")
	require.ErrorIs(t, s.reconcileOnce(interceptor.Funcs{
		SubResourceUpdate: func(context.Context, client.Client, string, client.Object, ...client.SubResourceUpdateOption) error {
			return denied
		},
	}), denied)
	require.Equal(t, "prod-0,prod-1,prod-2", s.plane().Annotations[member.UsedAnnotation])
}

func TestFailureToRecordUsedMembersIsReported(t *testing.T) {
	s := newReappliedPlane(t)
	denied := errors.New("denied")
	s.client = failWrites[*v1alpha1.VirtualizedControlPlane](s.client.(client.WithWatch), denied)
	require.ErrorIs(t, s.reconcileOnce(interceptor.Funcs{}), denied)
	require.Contains(t, s.requireCondition(v1alpha1.Provisioned, "False", v1alpha1.ReasonRequestFailed), member.UsedAnnotation)
}

func TestStaleControlPlaneGetsNeitherUsedMembersNorAStatus(t *testing.T) {
	s := newReappliedPlane(t)
	require.NoError(t, s.reconcileOnce(interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			if _, isPlane := o.(*v1alpha1.VirtualizedControlPlane); isPlane {
				modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.Replicas = 5 })
			}
			return c.Patch(ctx, o, patch, options...)
		},
	}))
	require.Empty(t, s.plane().Annotations[member.UsedAnnotation])
	require.Empty(t, s.plane().Status.Members)
}

func TestReportIsWrittenOnceAndKeepsAMissingMember(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { o.Plane.Spec.Paused = true })
	vm := fetch[kubevirtv1.VirtualMachine](s, "prod-0")
	require.Equal(t, &record.MemberReport{
		Version: 1, VM: string(vm.UID), ControlPlane: "prod", Members: []string{"prod-0", "prod-1", "prod-2"}, Established: true,
		VMI: "cp1-prod-0-instance", Phase: record.MemberHealthy, Installed: true, DefaultProtection: true,
	}, record.ParseMemberReport(vm.Annotations[record.MemberAnnotation]))
	require.Equal(t, "Warn", vm.Annotations[markers.ResetProtection])
	require.NotContains(t, vm.Spec.Template.ObjectMeta.Annotations, record.MemberAnnotation)

	s.deleteVM("prod-1")
	s.settle()
	require.Equal(t, v1alpha1.MemberMissing, s.plane().Status.Members[1].Phase)
	require.Equal(t, vm.ResourceVersion, fetch[kubevirtv1.VirtualMachine](s, "prod-0").ResourceVersion)
}
