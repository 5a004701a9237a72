package replace

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// failReplacement leaves a new member that never becomes healthy, and returns the options to start over.
func (c *cluster) failReplacement() Options {
	c.t.Helper()
	o := c.options()
	o.Boot = func(context.Context, vm.MemberKey) error { return nil }
	require.ErrorContains(c.t, c.run(o), "with --again to delete the new disks")
	c.writes = nil
	o = c.options()
	o.Again = true
	return o
}

func TestAgainStartsAFailedReplacementOver(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.failReplacement()
		failed := c.vm().UID
		require.NoError(t, c.run(o), &c.out)
		require.NotEqual(t, failed, c.vm().UID)
		require.Contains(t, c.deletions(), "delete *v1.PersistentVolumeClaim prod-0-root")
	})
}

func TestAgainRepeatsTheChecks(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.failReplacement()
		o.LeftEtcd = false
		require.ErrorContains(t, c.run(o), "may still be an etcd member")
		require.Empty(t, c.writes)
	})
}

func TestAgainSparesAMemberThatBecomesHealthyDuringTheQuestion(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.failReplacement()
		o.Confirm = func(ctx context.Context, _ string, _ []string) error {
			return hosting.FinishReplacement(ctx, c, c.plane(), c.vm())
		}
		require.ErrorContains(t, c.run(o), "someone else has changed")
		require.Empty(t, c.writes)
	})
}

func TestAgainResumesUntilTheMemberIsCreatedAgain(t *testing.T) {
	for n := 1; n <= 2+len(wantDeletions); n++ { // the record and the stop come first
		inCluster(t, nil, func(t *testing.T, c *cluster) {
			o := c.options()
			o.Again = true
			c.killAfter(n)
			require.ErrorIs(t, c.run(o), errKilled)
			require.NoError(t, c.run(o), &c.out)
			c.requireReplacedOnce()
		})
	}
}

func TestRepeatingACommandWithAgainKeepsTheNewDisks(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.options()
		o.Again = true
		o.Boot = func(context.Context, vm.MemberKey) error { return nil }
		for range 2 {
			require.ErrorContains(t, c.run(o), "to delete the new disks and start over, first run `kubectl annotate")
		}
		require.Equal(t, wantDeletions, c.deletions())
	})
}

func TestDryRunDoesNotClaimChecksOnceNothingIsLeftToDelete(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		o := c.failReplacement()
		o.Again, o.DryRun = false, true
		require.NoError(t, c.run(o))
		require.Regexp(t, "nothing is left to delete, so no check was made.*\n$", c.out.String())
	})
}
