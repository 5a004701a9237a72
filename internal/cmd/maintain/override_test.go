package maintain

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestRemovalOfAnOverrideSaysWhatHasEndedAndWhatRemains(t *testing.T) {
	const (
		override    = `{"controlPlanes": ["cp1/prod"], "until": "2027-01-01T00:00:00Z"}`
		forOneNode  = "warning: members of cp1/prod on host-0 are not protected"
		forAllNodes = "warning: drains evict the members of cp1/prod one at a time"
	)
	ofNode := func(name string) func(runner) error {
		return func(c runner) error { return c.RemoveOverride(t.Context(), name) }
	}
	ofPlane := func(name string) func(runner) error {
		return func(c runner) error { return c.RemoveControlPlaneOverrides(t.Context(), []string{name}) }
	}
	for result, test := range map[string]struct {
		remove    func(runner) error
		remaining []string
	}{
		"removed the override of host-0":                 {ofNode("host-0"), []string{forAllNodes}},
		"host-1 has no override of its own":              {ofNode("host-1"), []string{forOneNode, forAllNodes}},
		"removed the override of cp1/prod for all nodes": {ofPlane("cp1/prod"), []string{forOneNode}},
		"prod has no override for all nodes":             {ofPlane("prod"), []string{forOneNode, forAllNodes}},
	} {
		c, out := newRestartRunner(fixture.ControlPlane("cp1"))
		c.Now = func() time.Time { return fixture.Started }
		node := fixture.Host(0)
		node.Annotations = map[string]string{markers.Override: override, markers.ControlPlaneOverrides: "[" + override + "]"}
		create(t, c, node, fixture.Host(1))

		require.NoError(t, test.remove(c))
		require.Contains(t, out.String(), result)
		require.Equal(t, len(test.remaining), strings.Count(out.String(), "warning: "), out.String())
		for _, warning := range test.remaining {
			require.Contains(t, out.String(), warning)
		}
	}
}
