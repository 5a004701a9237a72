package kubevirt

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A client is told that a reset was not carried out only where that is so.
func TestALostAnswerLeavesTheOutcomeOpen(t *testing.T) {
	const definite, unknown = "did not perform the action", "not known whether the change was applied"
	answers := func(code int, reason metav1.StatusReason) func() (int, any) {
		return func() (int, any) { return code, apitest.Status(code, reason, "so it is") }
	}
	tests := map[string]struct {
		respond func() (int, any) // nil: there is no server
		want    string
	}{
		"the connection is dropped":   {func() (int, any) { panic(http.ErrAbortHandler) }, unknown},
		"the server fails":            {answers(500, metav1.StatusReasonInternalError), unknown},
		"the server is late":          {answers(504, metav1.StatusReasonTimeout), unknown},
		"the server has no time":      {answers(429, metav1.StatusReasonTooManyRequests), definite},
		"the server does not know us": {answers(401, metav1.StatusReasonUnauthorized), definite},
		"there is no server":          {nil, definite},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			server := apitest.NewServer(t, func(*http.Request, string) (int, any) { return tc.respond() })
			if tc.respond == nil {
				server.Close()
			}
			_, err := backendOn(t, server.URL, modeltest.Machine(model.Halted, "ended")).handleOf(t).Reset(t.Context(), redfish.ResetOn)
			require.ErrorIs(t, err, redfish.ErrUnavailable)
			var refusal *redfish.Refusal
			require.ErrorAs(t, err, &refusal)
			require.Contains(t, refusal.Reason, tc.want)
		})
	}
}
