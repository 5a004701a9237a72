package kubevirt

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// The eviction guard has allowed the deletion of prod-1's pod, which a slow webhook holds up.
func TestResetBehindALastingClaimIsAnsweredPromptly(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		protection, states string
		others             record.OtherVoters
		accepted           risk.Accepted
		want               error
	}{
		"by default":              {"", "healthy healthy healthy", record.OtherVoters{}, nil, errOtherClaim},
		"of a stabilizing member": {"", "stabilizing healthy healthy", record.OtherVoters{}, nil, errOtherClaim},
		"behind a failure":        {"", "healthy healthy failed", record.OtherVoters{}, nil, redfish.ErrConsent},
		"under Refuse":            {"Refuse", "healthy healthy healthy", record.OtherVoters{}, nil, redfish.ErrConsent},
		"with a list":             {"Warn", "healthy healthy healthy", record.OtherVoters{}, acceptNothing, redfish.ErrConsent},
		// Quorum would remain, but a third reset would no longer see the claim.
		"among five voters":              {"", "healthy healthy healthy", record.OtherVoters{Working: 2}, nil, errOtherClaim},
		"the claimed one is stabilizing": {"", "healthy stabilizing healthy", record.OtherVoters{Working: 2}, nil, errOtherClaim},
		"among five voters, with a list": {"Warn", "healthy healthy healthy", record.OtherVoters{Working: 2}, acceptNothing, errOtherClaim},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				o := protectedMembers(c.protection, c.states, c.others)
				o.VMs[0].Annotations[markers.ResetClaim] = record.ResetClaim(string(o.VMIs[1].UID), start.Add(record.ResetClaimTTL))
				b := newBackendWithMembers(t, o)
				_, _, err := b.systemNamed(t, "prod-0").Reset(t.Context(), redfish.ResetForceOff, c.accepted)
				require.ErrorIs(t, err, c.want)
				require.Less(t, time.Since(start), claimWait+time.Second)
			})
		})
	}
}

func TestFailedResetKeepsTheClaimOfItsMembersEviction(t *testing.T) {
	t.Parallel()
	s, b, _ := startDefaultMembers(t, 3)
	claim := record.ResetClaim(b.systemNamed(t, "prod-1").VMI.UID, time.Now().Add(record.ResetClaimTTL))
	s.annotateVM(t, "prod-0", markers.ResetClaim, claim)
	s.Faults().Add(sim.Rule{Resource: "virtualmachineinstances/pause", Deny: true})
	require.ErrorIs(t, b.tryReset(t, "prod-1", redfish.ResetPause), redfish.ErrForbidden)
	holder, err := s.vmClient("cp1").Get(t.Context(), "prod-0", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, claim, holder.Annotations[markers.ResetClaim])
}

// While the first attempt's write conflicts, a drain takes another member down.
func TestResetIsAdmittedAgainAfterAConflict(t *testing.T) {
	t.Parallel()
	s, other, _ := startDefaultMembers(t, 3)
	hasConflicted := false
	b, _ := s.startReplicaWith(t, loopbackMedia, func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
			return apitest.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
				if strings.HasSuffix(r.URL.Path, "/stop") && !hasConflicted {
					hasConflicted = true
					require.NoError(t, other.resetAccepting(t, "prod-2", redfish.ResetPause, risk.Accepted{risk.QuorumLoss}))
					s.Faults().Add(sim.Rule{Resource: "virtualmachines/stop", Status: http.StatusConflict, Times: 1})
				}
				return next.RoundTrip(r)
			})
		})
	})
	requireUnaccepted(t, b.tryReset(t, "prod-1", redfish.ResetForceOff), risk.QuorumLoss)
	holder, err := s.vmClient("cp1").Get(t.Context(), "prod-0", metav1.GetOptions{})
	require.NoError(t, err)
	require.NotContains(t, holder.Annotations, markers.ResetClaim)
}
