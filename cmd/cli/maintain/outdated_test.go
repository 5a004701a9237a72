package maintain

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestStatusNamesTheMembersThatRunAnOlderKubeVirt(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Labels[kubevirtv1.OutdatedLauncherImageLabel] = ""
	o.VMIs[2].Labels[kubevirtv1.OutdatedLauncherImageLabel] = ""
	c, _ := newRestartRunner(o)
	administrator, err := c.Status(t.Context(), Scope{})
	require.NoError(t, err)
	tenant, err := c.namespaceStatus(t.Context(), Scope{Namespace: "cp1"})
	require.NoError(t, err)
	for _, r := range []*Report{administrator, tenant} {
		for i, want := range []bool{true, false, true} {
			require.Equal(t, want, r.ControlPlanes[0].Members[i].OutdatedKubeVirt, i)
		}
		require.Regexp(t, `(?m): kubevirt-redfish rolling-restart prod -n cp1 --member prod-0,prod-2$`, strings.Join(r.Warnings, "\n"))
	}
}
