package guard

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func newProtectedCluster(t *testing.T) *testCluster {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.ResetProtection] = "Warn"
	}
	return newCluster(t, o)
}

func (c *testCluster) claimHolder() *kubevirtv1.VirtualMachine {
	var vm kubevirtv1.VirtualMachine
	require.NoError(c.t, c.Get(c.t.Context(), client.ObjectKey{Namespace: "cp1", Name: "prod-0"}, &vm))
	return &vm
}

// beforeVMPatch runs before each patch of a VM, which fails with its error.
func (c *testCluster) beforeVMPatch(before func() error) {
	patch := func(ctx context.Context, api client.WithWatch, o client.Object, p client.Patch, options ...client.PatchOption) error {
		if _, isVM := o.(*kubevirtv1.VirtualMachine); isVM {
			if err := before(); err != nil {
				return err
			}
		}
		return api.Patch(ctx, o, p, options...)
	}
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{Patch: patch})
}

func TestAllowedEvictionIsAnnouncedToResetProtection(t *testing.T) {
	c := newProtectedCluster(t)
	require.Empty(t, c.review("cp1/prod-1", dryRun))
	require.NotContains(t, c.claimHolder().Annotations, markers.ResetClaim)

	require.Empty(t, c.review("cp1/prod-1", "{}"))
	claim := c.claimHolder().Annotations[markers.ResetClaim]
	require.Equal(t, "cp1-prod-1-instance", record.ClaimedVMI(claim, c.now))
	require.Empty(t, record.ClaimedVMI(claim, c.now.Add(quorum.RequestTime)), "an eviction that never happened must expire")
}

func TestEvictionThatLosesTheRaceToAResetIsDenied(t *testing.T) {
	c := newProtectedCluster(t)
	c.beforeVMPatch(func() error {
		vm := c.claimHolder()
		vm.Annotations[markers.ResetClaim] = record.ResetClaim("cp1-prod-2-instance", c.now.Add(record.ResetClaimTTL))
		return c.Update(t.Context(), vm)
	})
	require.Contains(t, c.review("cp1/prod-1", "{}"), "member prod-2 of prod")
}

func TestEvictionDoesNotDependOnTheWebhooksForVMs(t *testing.T) {
	c := newProtectedCluster(t)
	c.beforeVMPatch(func() error { return errors.New("failed calling webhook") })
	require.Empty(t, c.review("cp1/prod-1", "{}"))
}
