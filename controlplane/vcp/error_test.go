package vcp

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

var errConflict = apierrors.NewConflict(schema.GroupResource{}, "", errors.New("changed"))

// failWrites makes the patches and deletions of a kind fail. A nil error changes nothing.
func failWrites[T client.Object](c client.WithWatch, err error) client.WithWatch {
	fails := func(o client.Object) bool {
		_, matches := o.(T)
		return matches && err != nil
	}
	return interceptor.NewClient(c, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			if fails(o) {
				return err
			}
			return c.Patch(ctx, o, patch, options...)
		},
		Delete: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			if fails(o) {
				return err
			}
			return c.Delete(ctx, o, options...)
		},
	})
}

// The VMs are patched first. Then the Secrets are read, and then their hashes are patched.
func TestNoFailureHidesAnother(t *testing.T) {
	vmDenied := errors.New("VM denied")
	secretDenied := errors.New("hashes denied")
	for name, c := range map[string]struct {
		vm, secret  error
		secretNames []string
		// reason is empty if the status must not be written.
		reason, message string
		returned        []error
	}{
		"only conflicts":                {vm: errConflict, secret: errConflict},
		"conflict, then an API error":   {errConflict, secretDenied, nil, v1alpha1.ReasonRequestFailed, "hashes denied", []error{secretDenied}},
		"API error, then a conflict":    {vmDenied, errConflict, nil, v1alpha1.ReasonRequestFailed, "VM denied", []error{vmDenied}},
		"two API errors":                {vmDenied, secretDenied, nil, v1alpha1.ReasonRequestFailed, "VM denied", []error{vmDenied, secretDenied}},
		"conflict, then a user's error": {errConflict, nil, []string{"absent"}, v1alpha1.ReasonCredentialsUnusable, "Secret absent not found", nil},
		"API error, then a user's":      {vmDenied, nil, []string{"absent"}, v1alpha1.ReasonRequestFailed, "VM denied", []error{vmDenied}},
	} {
		t.Run(name, func(t *testing.T) {
			p := newOwnedPlane(t, func(s *v1alpha1.VirtualizedControlPlaneSpec) {
				s.BMC.SecretNames = c.secretNames
				s.BMC.ResetProtection = "Refuse" // makes the controller annotate the VMs
				s.Paused = true
			})
			p.Client = failWrites[*corev1.Secret](failWrites[*kubevirtv1.VirtualMachine](p.cluster, c.vm), c.secret)
			err := p.reconcile()
			require.Equal(t, c.returned == nil, err == nil, "%v", err)
			for _, want := range c.returned {
				require.ErrorIs(t, err, want)
			}
			require.True(t, p.exists(p.plane))
			provisioned := meta.FindStatusCondition(p.plane.Status.Conditions, v1alpha1.Provisioned)
			if c.reason == "" {
				require.Nil(t, provisioned)
				return
			}
			require.NotNil(t, provisioned)
			require.Equal(t, c.reason, provisioned.Reason)
			require.Equal(t, c.message, provisioned.Message)
		})
	}
}

func TestFailedCleanupKeepsTheDisksButRevokesThePasswords(t *testing.T) {
	p := newOwnedPlane(t, func(*v1alpha1.VirtualizedControlPlaneSpec) {})
	require.NoError(t, p.reconcile())
	hashes := &corev1.Secret{}
	hashes.Namespace = p.ServerNamespace
	hashes.Name = markers.CredentialsSecret
	require.True(t, p.exists(hashes))
	require.NotEmpty(t, hashes.Data)

	denied := errors.New("denied")
	p.Client = failWrites[*policyv1.PodDisruptionBudget](p.cluster, denied)
	require.NoError(t, p.cluster.Delete(t.Context(), p.plane))
	require.NoError(t, p.reconcile()) // deletes the VMs
	require.ErrorIs(t, p.reconcile(), denied)
	require.True(t, p.exists(p.disk))
	require.True(t, p.exists(hashes))
	require.Empty(t, hashes.Data)

	p.Client = p.cluster
	require.NoError(t, p.reconcile())
	require.False(t, p.exists(p.disk))
	require.False(t, p.exists(p.plane))
}
