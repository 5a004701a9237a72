package e2e

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stmcginnis/gofish/schemas"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestHiddenMemberCountsTowardsQuorumAndIsNotNamed(t *testing.T) {
	t.Parallel()
	const uri = "/redfish/v1/Systems/cp1.node-1"
	p, cluster := Odd(t)
	vms := kubevirtclient.NewForConfigOrDie(cluster.RESTConfig()).KubevirtV1().VirtualMachines("cp1")
	for i := range 3 {
		const join = `{"metadata": {"labels": {"vcp-cluster": "prod"}}, "spec": {"runStrategy": "Always"}}`
		_, err := vms.Patch(t.Context(), fmt.Sprint("node-", i), types.MergePatchType, []byte(join), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	member := func() map[string]any {
		m, _ := p.Get(t, Operator, uri)["Oem"].(map[string]any)["KubeVirt"].(map[string]any)["Member"].(map[string]any)
		return m
	}
	harness.Eventually(t, func() bool { return member()["HealthyMembers"] == 3.0 })
	require.Equal(t, http.StatusNotFound, p.Do(t, Operator, http.MethodGet, "/redfish/v1/Systems/cp1.node-2", nil).Status)
	etag := p.Get(t, Operator, uri)["@odata.etag"]
	stream := openStream(t, p, BasicHeader(Operator))

	spared := p.Reset(t, Admin, "cp1.node-2", "ForceOff")
	require.Equal(t, http.StatusNoContent, spared.Status, spared.Text)
	awaitEvent(t, stream, "ResourceChanged", "cp1.node-1")
	require.NotEqual(t, etag, p.Get(t, Operator, uri)["@odata.etag"])
	const warning = "The control plane has no quorum without this member: it needs 2 of its 3 members, and 1 other is known to be healthy."
	require.Equal(t, map[string]any{
		"Phase": "Healthy", "Healthy": true, "Members": 3.0, "HealthyMembers": 2.0, "Quorum": "Held",
		"Maintenance": nil, "MayHoldData": true, "DisruptionWarning": warning,
	}, member())

	warned := p.Reset(t, Operator, "cp1.node-1", "ForceOff")
	require.Equal(t, http.StatusOK, warned.Status)
	require.Contains(t, warned.Text, warning)
	require.NotContains(t, warned.Text, "node-2")
	require.Equal(t, "Lost", member()["Quorum"])

	last, err := schemas.GetComputerSystem(p.Gofish(t, Admin), "/redfish/v1/Systems/cp1.node-0")
	require.NoError(t, err)
	_, err = last.Reset(schemas.ForceOffResetType)
	require.NoError(t, err, "gofish takes the warning for a success")
}
