package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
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
	harness.Eventually(t, func() bool {
		return strings.Contains(a.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+id, nil).Text, "The power-on waits")
	}, "the other replica shows the pending start")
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
	harness.Eventually(t, func() bool {
		shown := b.Get(t, Admin, "/redfish/v1/Systems/cp1.node-1")["Boot"].(map[string]any)
		return shown["BootSourceOverrideEnabled"] == "Once" && shown["BootSourceOverrideTarget"] == "Pxe"
	}, "the other replica shows the override")
}

func TestIfMatchIsCheckedAgainstTheLiveState(t *testing.T) {
	t.Parallel()
	a, cluster := Odd(t)
	cluster.SetUsers(sim.User{Name: "lagging", Token: "lagging"})
	cluster.Faults().Add(sim.Rule{User: "lagging", WatchLag: time.Hour})
	b := Start(t, Config{Cluster: cluster.RESTConfigFor("lagging"), Chassis: Chassis(), Users: a.users})
	setTag := func(p *Product, tag, etag string) Response {
		return p.with(BasicHeader(Admin)).With(http.Header{"If-Match": {etag}}).Do(t, "PATCH /redfish/v1/Systems/cp1.node-1", map[string]any{"AssetTag": tag})
	}
	a.Quiet(t)
	first := setTag(b, "first", "*").Header.Get("ETag")
	second := setTag(a, "second", first)
	require.Equal(t, http.StatusOK, second.Status, second.Text)
	require.Equal(t, http.StatusPreconditionFailed, setTag(b, "lost update", first).Status)

	third := setTag(a, "third", second.Header.Get("ETag"))
	calls := b.Calls.Load()
	require.Equal(t, http.StatusOK, setTag(b, "fourth", third.Header.Get("ETag")).Status)
	require.EqualValues(t, liveReads+1, b.Calls.Load()-calls)
}
