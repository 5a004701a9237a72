package replace

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
)

func TestNothingIsWrittenIfACheckBeginsToFailDuringThePrompt(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*targetCluster)
		want   string
	}{
		"the certificates for joining expire": {func(c *targetCluster) {
			certificates := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "kubeadm-certs"}}
			require.NoError(c.t, c.api.Delete(c.t.Context(), certificates))
		}, "kubeadm-certs"},
		"the storage class is deleted": {func(c *targetCluster) {
			require.NoError(c.t, c.Delete(c.t.Context(), &storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "standard"}}))
		}, "the new VM would not start"},
		"the member gains a disk": {func(c *targetCluster) {
			c.create(newClaim("persistent-state-for-prod-0", nil))
		}, "have changed since you were shown them"},
		"another voter fails": {func(c *targetCluster) { c.broken = []string{"prod-2"} }, "must be healthy voters"},
	} {
		t.Run(name, func(t *testing.T) {
			inTargetCluster(t, withUserData, func(t *testing.T, c *targetCluster) {
				c.addToken(time.Hour)
				o := c.options("prod-0")
				o.Confirm = func(context.Context, string, []string) error { tc.change(c); return nil }
				err := c.run(o)
				require.Empty(t, c.writes)
				require.ErrorContains(t, err, tc.want)
			})
		})
	}
}

func TestNothingMoreIsDeletedIfTheImageDisappearsDuringThePrompt(t *testing.T) {
	errNoImage := errors.New("no such image")
	for name, isResumed := range map[string]bool{"a new replacement": false, "a resumed one": true} {
		t.Run(name, func(t *testing.T) {
			inCluster(t, nil, func(t *testing.T, c *cluster) {
				if isResumed {
					c.killAfter(1)
					require.ErrorIs(t, c.run(c.options()), errKilled)
				}
				var imageErr error
				o := c.options()
				o.CheckBoot = func(context.Context, vm.MemberKey) (string, error) { return "", imageErr }
				o.Confirm = func(context.Context, string, []string) error { imageErr = errNoImage; return nil }
				err := c.run(o)
				require.Empty(t, c.deletions())
				require.ErrorIs(t, err, errNoImage)
			})
		})
	}
}
