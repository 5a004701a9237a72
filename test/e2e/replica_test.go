package e2e

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestReplicasShareTasksAndOverrides(t *testing.T) {
	t.Parallel()
	a, cluster := Odd(t)
	b := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: Chassis(), Users: a.users})
	const id = "cp2.stubborn"
	a.WaitPower(t, Admin, id, "On")
	b.WaitPower(t, Admin, id, "On")
	require.Equal(t, http.StatusNoContent, a.Reset(t, Admin, id, "GracefulShutdown").Status)
	b.WaitPower(t, Admin, id, ShuttingDown)
	pending := b.Reset(t, Admin, id, "On")
	require.Equal(t, http.StatusAccepted, pending.Status, pending.Text)
	a.WaitPower(t, Admin, id, "PoweringOn")
	monitor := pending.Header.Get("Location")
	require.Equal(t, http.StatusAccepted, a.Do(t, Admin, http.MethodGet, monitor, nil).Status)
	require.Equal(t, http.StatusNoContent, a.Reset(t, Admin, id, "ForceOff").Status)
	b.WaitPower(t, Admin, id, "Off")
	for _, p := range []*Product{a, b} {
		require.Equal(t, "Cancelled", p.Get(t, Admin, strings.Replace(monitor, "TaskMonitors", "Tasks", 1))["TaskState"])
	}

	boot := map[string]any{"BootSourceOverrideEnabled": "Once", "BootSourceOverrideTarget": "Pxe"}
	patched := a.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/cp1.node-1", map[string]any{"Boot": boot})
	require.Equal(t, http.StatusOK, patched.Status, patched.Text)
	eventually(t, "the other replica shows the override", func() bool {
		shown := b.Get(t, Admin, "/redfish/v1/Systems/cp1.node-1")["Boot"].(map[string]any)
		return shown["BootSourceOverrideEnabled"] == "Once" && shown["BootSourceOverrideTarget"] == "Pxe"
	})
}
