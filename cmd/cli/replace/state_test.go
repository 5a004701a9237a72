package replace

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestLeftEtcdIsAcceptedUnlessTheTargetClusterContradictsIt(t *testing.T) {
	for name, verdict := range map[string]string{
		"never connected":     `, "notConnected": true`,
		"beside a dead voter": `, "problem": "down", "otherNodes": {"blocker": {"cause": "OtherVoterFailing"}}`,
	} {
		o := fixture.ControlPlane("cp1")
		withTarget(o, verdict)
		group := quorum.Observe(o, fixture.Started.Add(time.Hour))
		require.Empty(t, (&state{Objects: o, group: group, member: group.Member(replaced)}).quorumRisk(), name)
	}
}
