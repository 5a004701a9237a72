package guard

import (
	"context"
	"crypto/tls"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
)

// withoutLeaseUpdates answers access reviews.
type withoutLeaseUpdates struct{ client.Writer }

func (withoutLeaseUpdates) Create(_ context.Context, o client.Object, _ ...client.CreateOption) error {
	review := o.(*authorizationv1.SelfSubjectAccessReview)
	review.Status.Allowed = review.Spec.ResourceAttributes.Resource != "leases" || review.Spec.ResourceAttributes.Verb != "update"
	return nil
}

func TestGuardNamesAWithdrawnPermissionAndStaysInService(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &server{certificate: &certificate{}, permissions: &permission.Checker{Client: withoutLeaseUpdates{}, Logger: slog.New(slog.DiscardHandler)}}
		s.certificate.serving.Store(&tls.Certificate{})
		go s.watchPermissions(t.Context())
		time.Sleep(permissionInterval)
		synctest.Wait()

		response := httptest.NewRecorder()
		s.serveReadiness(response, nil)
		require.Equal(t, http.StatusOK, response.Code)
		require.Contains(t, response.Body.String(), "update leases.coordination.k8s.io kubevirt-redfish-evictions")
	})
}
