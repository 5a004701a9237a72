package quorum_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

func parseVerdict(text string) quorum.Verdict {
	annotations := map[string]string{markers.TargetHealth: text}
	return quorum.VerdictOf(&kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Annotations: annotations}})
}

func TestVerdictOfVersion1EqualsItsSuccessorWithoutTheText(t *testing.T) {
	const fields = `"instance":"i","parts":{"cause":"TargetQueryFailed","detail":"it is down","remedy":"start it"},"since":"2027-01-01T00:00:00Z"`
	v := parseVerdict(`{"v":1,"problem":"it is down; start it",` + fields + `}`)
	require.Equal(t, problem.New(problem.TargetQueryFailed, "it is down", "start it"), v.Problem)
	require.JSONEq(t, `{"v":2,`+fields+`}`, v.Encode())
	require.Equal(t, v, parseVerdict(v.Encode()))
}

func TestVerdictOfALaterVersionIsNoEvidence(t *testing.T) {
	require.Zero(t, parseVerdict(`{"v":3,"instance":"i"}`))
}

func TestVerdictWithOnlyATextHasAProblem(t *testing.T) {
	require.Equal(t, problem.New(problem.Unspecified, "it is down", ""), parseVerdict(`{"v":1,"problem":"it is down"}`).Problem)
	require.Zero(t, parseVerdict(`{"v":1}`).Problem)
}

func TestUnusableSecretOfTheFirstReleaseDoesNotShowThatTheMemberIsDown(t *testing.T) {
	require.True(t, parseVerdict(`{"v":1,"problem":"the target's Secret reader cannot be read (Forbidden)"}`).Unknown)
	require.True(t, parseVerdict(`{"v":1,"problem":"the target's Secret reader: it has no kubeconfig"}`).Unknown)
}
