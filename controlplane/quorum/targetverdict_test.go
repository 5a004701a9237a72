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

func TestStoredVerdictRepeatsItsProblemAsTextForARollback(t *testing.T) {
	v := quorum.Verdict{Version: quorum.VerdictVersion, Problem: problem.New(problem.TargetQueryFailed, "it is down", "start it")}
	require.Contains(t, v.Encode(), `"problem":"it is down; start it"`)
	require.Equal(t, v, parseVerdict(v.Encode()))
}

func TestVerdictWithOnlyATextHasAProblem(t *testing.T) {
	require.Equal(t, problem.New(problem.Unspecified, "it is down", ""), parseVerdict(`{"v":1,"problem":"it is down"}`).Problem)
	require.Zero(t, parseVerdict(`{"v":1}`).Problem)
}

func TestUnusableSecretAsStoredBy8442723DoesNotShowThatTheMemberIsDown(t *testing.T) {
	require.True(t, parseVerdict(`{"v":1,"problem":"the target's Secret reader cannot be read (Forbidden)"}`).Unknown)
	require.True(t, parseVerdict(`{"v":1,"problem":"the target's Secret reader: it has no kubeconfig"}`).Unknown)
}
