package connect

import (
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// waitWithFailure waits for verdicts that exist, through a client whose first list fails.
func waitWithFailure(t *testing.T, failure error) ([]member, error) {
	o := fixture.ControlPlane("cp1")
	failures := 1
	cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(&o.VMs[0]).WithInterceptorFuncs(interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if failures--; failures == 0 {
				return failure
			}
			return c.List(ctx, list, options...)
		},
	}).Build()
	p := &controlPlane{client: cluster, key: client.ObjectKeyFromObject(o.Plane), vcp: o.Plane, secret: &corev1.Secret{}}
	return (&Options{Out: io.Discard, Timeout: time.Minute}).waitForVerdicts(t.Context(), p, member.isUndecided)
}

func TestWaitingForTheControllerOutlastsAnOutage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		members, err := waitWithFailure(t, apierrors.NewServiceUnavailable("restarting"))
		require.NoError(t, err)
		require.Len(t, members, 1)
	})
}

func TestAFailedWaitSaysThatTheSettingsStay(t *testing.T) {
	_, err := waitWithFailure(t, apierrors.NewUnauthorized("the token has expired"))
	require.Regexp(t, "the settings are stored.*the token has expired", err)
}
