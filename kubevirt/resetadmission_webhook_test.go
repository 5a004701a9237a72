package kubevirt

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// slowDeletionAPI denies every way to restart a VM but the deletion of its pod, which never gets a response.
type slowDeletionAPI struct {
	next     http.RoundTripper
	deleting chan<- struct{}
}

func (a slowDeletionAPI) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method == http.MethodDelete {
		a.deleting <- struct{}{}
		<-r.Context().Done()
		return nil, r.Context().Err()
	}
	isPowerCall := r.Method == http.MethodPut || strings.HasSuffix(r.URL.Path, "/status")
	if r.Method == http.MethodPatch {
		body, _ := io.ReadAll(r.Body) // it is in memory
		r.Body = io.NopCloser(bytes.NewReader(body))
		isPowerCall = isPowerCall || bytes.Contains(body, []byte("Halted"))
	}
	if !isPowerCall {
		return a.next.RoundTrip(r)
	}
	return apitest.NewInMemoryServer(func(*http.Request, string) (int, any) {
		return http.StatusBadRequest, apitest.StatusJSON(400, metav1.StatusReasonBadRequest, `admission webhook "policy" denied the request`)
	}).RoundTrip(r)
}

// Until a slow webhook lets the deletion pass, only the claim shows that the member is about to go down.
func TestResetByASlowPodDeletionHoldsOtherResetsBeyondItsRequest(t *testing.T) {
	t.Parallel()
	s, _, _ := startDefaultMembers(t, 3)
	deleting := make(chan struct{})
	slow, _ := s.startReplicaWith(t, loopbackMedia, func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper { return slowDeletionAPI{next, deleting} })
	})
	other, _ := s.startReplicaWith(t, loopbackMedia, func(o *Options) { o.ShowTimeout = time.Second })
	ctx, endRequest := context.WithCancel(t.Context())
	defer endRequest()
	first := slow.systemNamed(t, "prod-1")
	result := make(chan error, 1)
	go func() {
		_, _, err := first.Reset(ctx, redfish.ResetForceRestart, nil)
		result <- err
	}()
	select {
	case <-deleting:
	case err := <-result:
		require.Fail(t, "the reset has not deleted the pod", "%v", err)
	}
	requireUnaccepted(t, other.resetAccepting(t, "prod-2", redfish.ResetForceOff, acceptNothing), risk.QuorumLoss)

	endRequest()
	require.ErrorIs(t, <-result, redfish.ErrUnavailable)
	require.ErrorIs(t, other.tryReset(t, "prod-2", redfish.ResetForceOff), errOtherClaim)
}
