package guard

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// The fake API server never acts on a request that the guard has allowed, which is how another webhook looks while it is slow.

// slowestWebhook is the longest timeout that a webhook can have.
const slowestWebhook = 30 * time.Second

const beingEvicted = "is being evicted"

// healthyDrain has reset protection, and the node of prod-0 cordoned.
func healthyDrain() *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	o.Nodes["host-0"].Spec.Unschedulable = true
	for i := range o.VMs {
		o.VMs[i].Annotations[markers.ResetProtection] = "Warn"
	}
	return o
}

func (c *testCluster) claimedVMI() string {
	return record.ClaimedVMI(c.claimHolder().Annotations[markers.ResetClaim], c.now)
}

func TestAllowedDeletionCountsUntilItsRequestHasEnded(t *testing.T) {
	c := newCluster(t, healthyDrain())
	require.Empty(t, c.reviewDeletion(c))
	c.now = c.now.Add(time.Second)
	require.Empty(t, c.review("cp1/prod-0", "{}"), "an eviction of the same member must not shorten that")

	c.now = c.now.Add(slowestWebhook)
	require.Contains(t, c.review("cp1/prod-1", "{}"), beingEvicted)
	require.Equal(t, "cp1-prod-0-instance", c.claimedVMI())

	c.now = c.now.Add(quorum.RequestTime - slowestWebhook)
	require.Empty(t, c.claimedVMI())
	require.Empty(t, c.review("cp1/prod-1", "{}"))
}

func TestAllowedDeletionCountsWithoutResetProtection(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Nodes["host-0"].Spec.Unschedulable = true
	c := newCluster(t, o)
	require.Empty(t, c.reviewDeletion(c))
	c.now = c.now.Add(slowestWebhook)
	require.Contains(t, c.review("cp1/prod-1", "{}"), beingEvicted)
}

func TestSlowEvictionHoldsBackWhatNoPDBChecks(t *testing.T) {
	c := newCluster(t, healthyDrain())
	require.Empty(t, c.review("cp1/prod-1", "{}"))
	c.now = c.now.Add(slowestWebhook)
	require.Contains(t, c.reviewDeletion(c), beingEvicted)
	require.Equal(t, "cp1-prod-1-instance", c.claimedVMI())
	require.Empty(t, c.review("cp1/prod-0", "{}"), "the PDB lets only one of two evictions pass")

	withoutPDB := fixture.ControlPlane("cp1")
	c = newCluster(t, withoutPDB)
	require.NoError(t, c.Delete(t.Context(), &withoutPDB.PDBs[0]))
	require.Empty(t, c.review("cp1/prod-1", "{}"))
	c.now = c.now.Add(slowestWebhook)
	require.Contains(t, c.review("cp1/prod-0", "{}"), beingEvicted)
}

func TestEvictionThatIsAlwaysRejectedElsewhereStarvesNobody(t *testing.T) {
	const retryInterval = 5 * time.Second
	c := newCluster(t, healthyDrain())
	for end := c.now.Add(quorum.RequestTime); !c.now.After(end); c.now = c.now.Add(retryInterval) {
		require.Empty(t, c.review("cp1/prod-1", "{}"))
	}
	require.Empty(t, c.claimedVMI())
	require.Empty(t, c.reviewDeletion(c))
}

func TestAdmissionFromAWrongClockExpires(t *testing.T) {
	c := newCluster(t, healthyDrain())
	c.now = c.now.Add(time.Hour)
	require.Empty(t, c.reviewDeletion(c))
	c.now = c.now.Add(-time.Hour)
	require.Empty(t, c.review("cp1/prod-1", "{}"))
}

// sickMemberDrain has prod-0 unhealthy, so that the PDB requires all members. mark starts the drain of its node.
func sickMemberDrain(mark func(*corev1.Node)) *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Status.Conditions = nil
	o.PDBs[0].Spec.MinAvailable.IntVal = 3
	mark(o.Nodes["host-0"])
	return o
}

func cordon(node *corev1.Node) { node.Spec.Unschedulable = true }

// beforeDeletion runs before each deletion, which fails with its error.
func (c *testCluster) beforeDeletion(before func(context.Context) error) {
	remove := func(ctx context.Context, api client.WithWatch, o client.Object, options ...client.DeleteOption) error {
		if err := before(ctx); err != nil {
			return err
		}
		return api.Delete(ctx, o, options...)
	}
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{Delete: remove})
}

func evictionOfFirstMember() (r admission.Request) {
	r.Namespace = "cp1"
	r.Name = "launcher-prod-0"
	return r
}

func TestPodIsDeletedOutsideTheWebhookWithTimeForSlowWebhooks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, sickMemberDrain(cordon))
		var deletions atomic.Int32
		c.beforeDeletion(func(ctx context.Context) error {
			deletions.Add(1)
			time.Sleep(slowestWebhook)
			return ctx.Err()
		})
		g, stop := c.startReplica(c)
		defer stop()
		started := time.Now()
		for range 3 {
			response := g.Handle(t.Context(), evictionOfFirstMember())
			require.Equal(t, eviction.CausePodDeletionStarted, response.Result.Details.Causes[0].Type)
		}
		require.Zero(t, time.Since(started))

		synctest.Sleep(slowestWebhook)
		require.False(t, c.hasPod("prod-0"))
		require.EqualValues(t, 1, deletions.Load())
		require.True(t, g.Handle(t.Context(), evictionOfFirstMember()).Allowed)
		require.Empty(t, c.recorder.Events)
	})
}

func TestDeletionStartsAlthoughTheDecisionHasUsedUpItsTime(t *testing.T) {
	// A handover that races with the timeout would succeed in every other run.
	for range 10 {
		synctest.Test(t, func(t *testing.T) {
			o := sickMemberDrain(cordon)
			o.VMs[0].Annotations[markers.ResetProtection] = "Warn"
			c := newCluster(t, o)
			c.beforeVMPatch(func() error {
				time.Sleep(decisionTimeout + time.Second)
				return context.DeadlineExceeded
			})
			require.Equal(t, deletionStarted, c.review("cp1/prod-0", "{}"))
			require.False(t, c.hasPod("prod-0"))
		})
	}
}

func TestFailedDeletionLeavesAnEventAndIsTriedAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, sickMemberDrain(cordon))
		denial := errors.New("denied by a policy")
		c.beforeDeletion(func(context.Context) error { return denial })
		g, stop := c.startReplica(c)
		defer stop()
		require.False(t, g.Handle(t.Context(), evictionOfFirstMember()).Allowed)
		require.Regexp(t, "^Warning PodDeletionFailed .*denied by a policy", <-c.recorder.Events)

		synctest.Wait()
		denial = nil
		require.False(t, g.Handle(t.Context(), evictionOfFirstMember()).Allowed)
		synctest.Wait()
		require.False(t, c.hasPod("prod-0"))
	})
}

func TestSuspendedProcessDeletesNothingOnAnOldAdmission(t *testing.T) {
	c := newCluster(t, sickMemberDrain(cordon))
	c.beforeDeletion(func(ctx context.Context) error { return ctx.Err() })
	g, stop := c.startReplica(c)
	defer stop()
	d, err := g.decide(t.Context(), removalOf(evictionOfFirstMember()))
	require.NoError(t, err)
	c.now = c.now.Add(quorum.RequestTime)
	require.ErrorIs(t, g.gate.DeletePod(t.Context(), d), context.DeadlineExceeded)
	require.True(t, c.hasPod("prod-0"))
}
