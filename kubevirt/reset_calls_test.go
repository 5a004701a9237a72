package kubevirt

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// callsKey holds the *[]string to which [recordCalls] adds the API calls of one request, and none of the background.
type callsKey struct{}

func recordCalls(o *Options) {
	o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
			if calls, ok := r.Context().Value(callsKey{}).(*[]string); ok {
				*calls = append(*calls, describeCall(r))
			}
			return next.RoundTrip(r)
		})
	})
}

// describeCall names a list by its resource, with a star if it is of the whole control plane, and a write by its path.
func describeCall(r *http.Request) string {
	_, path, _ := strings.Cut(r.URL.Path, "/cp1/")
	path = strings.NewReplacer("virtualmachineinstances", "vmi", "virtualmachines", "vm", "persistentvolumeclaims", "pvc").Replace(path)
	switch {
	case r.Method != http.MethodGet:
		return r.Method + ":" + path
	case r.URL.Query().Has("labelSelector"):
		return path + "*"
	default:
		return path
	}
}

// Each member has two disks.
func TestAPICallsOfAMembersReset(t *testing.T) {
	t.Parallel()
	const snapshot = "vm vmi vm* vmi* pods* "
	const stop, claimedStop = "PUT:vm/prod-1/stop", "PATCH:vm/prod-0 PUT:vm/prod-1/stop PATCH:vm/prod-0"
	for name, c := range map[string]struct {
		protection string
		resetType  redfish.ResetType
		accepted   risk.Accepted
		want       string
	}{
		"default protection":  {"Warn", redfish.ResetForceOff, nil, snapshot + claimedStop},
		"no protection":       {"Off", redfish.ResetForceOff, nil, snapshot + stop},
		"an empty list":       {"Warn", redfish.ResetForceOff, acceptNothing, snapshot + "pvc pvc " + claimedStop},
		"QuorumLoss accepted": {"Warn", redfish.ResetForceOff, risk.Accepted{risk.QuorumLoss}, snapshot + "pvc pvc " + stop},
		"no disruption":       {"Warn", redfish.ResetOn, nil, "vm vmi"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, _, _ := startDefaultMembers(t, 3)
			s.annotateVM(t, "prod-1", markers.ResetProtection, c.protection)
			b, _ := s.startReplicaWith(t, loopbackMedia, recordCalls)
			var calls []string
			ctx := context.WithValue(t.Context(), callsKey{}, &calls)
			_, _, err := b.systemNamed(t, "prod-1").Reset(ctx, c.resetType, c.accepted)
			require.NoError(t, err)
			require.Equal(t, c.want, strings.Join(calls, " "))
		})
	}
}
