package connect

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

func TestReportNamesEveryProblemButTheWaitForALease(t *testing.T) {
	var out strings.Builder
	(&Options{Out: &out}).report(&controlPlane{group: &quorum.Group{Target: &v1alpha1.Target{}}}, []member{
		{"prod-0", quorum.Verdict{Problem: problem.FromText("its node is not ready")}},
		{"prod-1", quorum.Verdict{Problem: problem.FromText("its kubelet has stopped reporting"), Inconclusive: true}},
		{"prod-2", quorum.Verdict{Problem: problem.New(problem.TargetNotWatchedYet, "wait", ""), Inconclusive: true}},
	})
	require.Contains(t, out.String(), "prod-0: its node is not ready\nprod-1: its kubelet has stopped reporting\n")
	require.NotContains(t, out.String(), "prod-2")
}
