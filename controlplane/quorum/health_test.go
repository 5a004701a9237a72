package quorum_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestEtcdIsVerifiedOnlyIfTheLastCheckSawIt(t *testing.T) {
	for name, c := range map[string]struct {
		verdict, unverified string
		mayDisrupt          bool
	}{
		"etcd was seen":  {`"v": 1`, "^$", true},
		"only nodes":     {`"v": 1, "nodesOnly": true`, "only its API server and nodes are checked", true},
		"no answer":      {`"v": 1, "unknown": true, "problem": "unreachable"`, "has not answered", false},
		"no verdict yet": {`"v": 0`, "has not answered", false},
		"not connected":  {`"v": 1, "notConnected": true`, "kubevirt-redfish connect", true},
	} {
		t.Run(name, func(t *testing.T) {
			o := fixture.ControlPlane("cp1")
			o.Plane.Spec.Health.Target = &v1alpha1.Target{SecretName: "reader"}
			for i := range o.Machines {
				o.Machines[i].Annotations[markers.TargetHealth] = fmt.Sprintf(`{"instance": %q, %s}`, o.Instances[i].UID, c.verdict)
			}
			g := quorum.Observe(o, fixture.Started.Add(time.Hour))
			require.Regexp(t, c.unverified, g.Unverified)
			require.Equal(t, c.mayDisrupt, g.DisruptionAllowed())
		})
	}
}
