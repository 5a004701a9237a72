package target

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// verify checks a target for the control plane prod.
func verify(t *testing.T, target responses) error {
	t.Helper()
	config, err := clientcmd.RESTConfigFromKubeConfig(serve(t, &target))
	require.NoError(t, err)
	client, err := rest.HTTPClientFor(config)
	require.NoError(t, err)
	return Verify(t.Context(), config.Host, client, quorum.Observe(fixture.ControlPlane("cp"), fixture.Started))
}

func TestVerifyRejectsOtherClusters(t *testing.T) {
	group := quorum.Observe(fixture.ControlPlane("cp"), fixture.Started)
	node := func(name, uuid string) string {
		return "\n- {metadata: {name: " + name + "}, status: {nodeInfo: {systemUUID: '" + uuid + "'}}}"
	}
	for name, c := range map[string]struct{ nodes, want string }{
		"same names":               {node("prod-0", "") + node("prod-1.example.com", ""), ""},
		"same UUID":                {node("master-0", strings.ToUpper(machineOf(group.Members[0]).uuid)), ""},
		"machine ID as UUID":       {node("prod-0", "0123456789abcdef0123456789abcdef"), ""},
		"same name, another UUID":  {node("prod-0", "01234567-89ab-cdef-0123-456789abcdef"), `node "prod-0" is not a member of cp/prod`},
		"the old Node of a member": {node("old", machineOf(group.Members[0]).uuid) + node("new", machineOf(group.Members[0]).uuid), ""},
		"another node":             {node("prod-0", "") + node("master-1", ""), `node "master-1" is not a member`},
		"hosted control plane":     {"", "no control plane nodes"},
	} {
		if err := verify(t, openShift.with("nodes", "items:"+c.nodes)); c.want == "" {
			require.NoError(t, err, name)
		} else {
			require.ErrorContains(t, err, c.want, name)
			require.Equal(t, name == "another node", strings.Contains(err.Error(), "remove it from etcd"), name)
		}
	}
}
