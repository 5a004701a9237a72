package replace

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
)

// refuse denies one of wantDeletions, in a dry run too.
func (c *cluster) refuse(deletion, message string) {
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		Delete: func(ctx context.Context, api client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			if fmt.Sprintf("delete %T %s", o, o.GetName()) == deletion {
				return errors.New(message)
			}
			return api.Delete(ctx, o, options...)
		},
	})
}

func TestChangesNothingIfAnyDeletionWouldBeRefused(t *testing.T) {
	for _, deletion := range wantDeletions {
		for _, message := range []string{"denied by a policy", "it is owned by these VMs: prod-0,other"} {
			inCluster(t, nil, func(t *testing.T, c *cluster) {
				c.refuse(deletion, message)
				require.ErrorContains(t, c.run(c.options()), message)
				require.Empty(t, c.writes, deletion)
			})
		}
	}
}

// The controller in these tests recreates the VM at once, as those of the releases do.
func TestNeverDeletesTheNewVMToFreeAnOldClaim(t *testing.T) {
	inCluster(t, nil, func(t *testing.T, c *cluster) {
		c.refuse("delete *v1.PersistentVolumeClaim state-of-prod-0", "it is attached to VM: site/prod-0")
		require.ErrorContains(t, c.run(c.options()), "attached to VM")
		require.NotEqual(t, c.original.VMs[0].UID, c.vm().UID)
		require.Len(t, c.deletions(), len(wantDeletions)-1)
	})
}
