package credentials

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const serverRole = "members"

// newBindingEnv has not yet reconciled with the role.
func newBindingEnv(t *testing.T) *testEnv {
	t.Helper()
	s := newTestEnv(t)
	s.settle()
	require.Nil(t, s.binding(), "bound without a role")
	s.reconciler.ServerRole = serverRole
	s.reconciler.cachedBinding = func(context.Context, string) *rbacv1.RoleBinding { return s.binding() }
	return s
}

func (s *testEnv) binding() *rbacv1.RoleBinding {
	var all rbacv1.RoleBindingList
	require.NoError(s, s.client.List(s.Context(), &all))
	if len(all.Items) == 0 {
		return nil
	}
	return &all.Items[0]
}

// reconcileBinding does what an event of the binding's watch does.
func (s *testEnv) reconcileBinding() (err error) {
	for _, request := range s.reconciler.requestsOfBinding(s.Context(), s.reconciler.serverBinding("cp1")) {
		_, failure := s.reconciler.Reconcile(s.Context(), request)
		err = errors.Join(err, failure)
	}
	return err
}

func TestServerBindingIsRepaired(t *testing.T) {
	for name, edit := range map[string]func(*rbacv1.RoleBinding){
		"another role":    func(b *rbacv1.RoleBinding) { b.RoleRef.Name = "view" },
		"another subject": func(b *rbacv1.RoleBinding) { b.Subjects = append(b.Subjects, rbacv1.Subject{Kind: "User", Name: "a"}) },
		"no subject":      func(b *rbacv1.RoleBinding) { b.Subjects = nil },
	} {
		t.Run(name, func(t *testing.T) {
			s := newBindingEnv(t)
			modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.Paused = true })
			s.settle()
			modify(s, serverRole, edit)
			require.NoError(t, s.reconcileBinding())
			require.Equal(t, rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: serverRole}, s.binding().RoleRef)
			require.Equal(t, []rbacv1.Subject{{Kind: "ServiceAccount", Namespace: "ours", Name: "kubevirt-redfish"}}, s.binding().Subjects)
		})
	}
}

func TestServerBindingOfAnotherOwnerIsNeverChanged(t *testing.T) {
	s := newBindingEnv(t)
	foreign := s.reconciler.serverBinding("cp1")
	foreign.Labels = nil
	require.NoError(t, s.client.Create(t.Context(), foreign))
	s.settle()
	require.NoError(t, s.failure())

	modify(s, serverRole, func(b *rbacv1.RoleBinding) { b.Subjects = nil })
	s.settle()
	require.Equal(t, managed.NameTaken("RoleBinding", serverRole), s.failure())

	s.forceDeletion("prod")
	require.NoError(t, s.reconcileBinding())
	require.Equal(t, foreign.UID, s.binding().UID)
}

func TestServerBindingEndsWithTheLastControlPlane(t *testing.T) {
	s := newBindingEnv(t)
	s.settle()
	uid := s.binding().UID
	other := &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "other"}}
	require.NoError(t, s.client.Create(t.Context(), other))
	s.forceDeletion("prod")
	s.settle()
	require.Equal(t, uid, s.binding().UID)

	s.forceDeletion("other")
	require.NoError(t, s.reconcileBinding())
	require.Nil(t, s.binding())
}

func TestServerBindingPrecedesTheCredentialsButDoesNotHoldThemUp(t *testing.T) {
	s := newBindingEnv(t)
	hashes := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "ours", Name: markers.CredentialsSecret}}
	require.NoError(t, s.client.Delete(t.Context(), hashes))
	var created []string
	s.reconciler.Client = interceptor.NewClient(s.client, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			created = append(created, o.GetName())
			if o.GetName() == serverRole {
				return errors.New("permission denied")
			}
			return c.Create(ctx, o, options...)
		},
	})
	require.ErrorContains(t, s.reconcile(), "permission denied")
	require.Equal(t, []string{serverRole, markers.CredentialsSecret}, created)
	require.ErrorContains(t, s.failure(), "RoleBinding members")
}
