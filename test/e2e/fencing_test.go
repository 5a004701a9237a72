package e2e

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// confirmationAge is how long a replica may reuse the read that has confirmed Off.
const confirmationAge = time.Second

// serveAs starts a replica that has a user of its own, so that faults can select it. It serves only node-1.
func serveAs(t *testing.T, cluster *sim.Server, user string) *Product {
	t.Helper()
	cluster.SetUsers(sim.User{Name: user, Token: user})
	return Start(t, Config{
		Cluster: cluster.RESTConfigFor(user),
		Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1", Names: []string{"node-1"}}},
		Users:   []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	})
}

func TestRunningGuestIsNotOffBehindALaggingWatch(t *testing.T) {
	t.Parallel()
	for name, path := range map[string]string{
		"system":      "/redfish/v1/Systems/cp1.node-1",
		"selection":   "/redfish/v1/Systems/cp1.node-1?$select=PowerState",
		"legacy URI":  "/redfish/v1/Chassis/cp1/Systems/node-1",
		"sole member": "/redfish/v1/Systems?only",
		"chassis":     "/redfish/v1/Chassis/cp1.node-1",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			current, cluster := startDefaultCluster(t)
			cluster.Faults().Add(sim.Rule{User: "lagging", WatchLag: time.Minute})
			lagging := serveAs(t, cluster, "lagging")
			lagging.waitCapabilities(t) // after a conflict, the detection would read the starting VM into the cache
			off := lagging.Do(t, Admin, http.MethodGet, path, nil)
			expired := time.After(confirmationAge)
			require.Equal(t, "Off", off.Body["PowerState"], off.Text)
			require.Equal(t, http.StatusNoContent, current.Reset(t, Admin, "cp1.node-1", "On").Status)
			current.WaitPower(t, Admin, "cp1.node-1", "On")
			<-expired

			header := BasicHeader(Admin)
			header.Set("If-None-Match", off.Header.Get("ETag"))
			on := lagging.Send(t, header, "GET "+path, nil)
			require.Equal(t, http.StatusOK, on.Status)
			require.Equal(t, "On", powerOf(on.Body), on.Text)
		})
	}
}

// Such an API server keeps its watches open, and lets every other read hang.
func TestRunningGuestIsNotOffBehindAnAPIServerWithoutEtcd(t *testing.T) {
	t.Parallel()
	current, cluster := startDefaultCluster(t)
	thawWatches := cluster.Faults().Add(sim.Rule{User: "cut off", Verb: "watch", WatchLag: time.Hour})
	cutOff := serveAs(t, cluster, "cut off")
	thawLists := cluster.Faults().Add(sim.Rule{User: "cut off", Verb: "list", Latency: time.Hour})
	require.Equal(t, http.StatusNoContent, current.Reset(t, Admin, "cp1.node-1", "On").Status)
	current.WaitPower(t, Admin, "cp1.node-1", "On")
	require.Empty(t, cutOff.Power(t, Admin, "cp1.node-1"))
	thawLists()
	thawWatches()
	cutOff.WaitPower(t, Admin, "cp1.node-1", "On")
}

func TestOffIsUnknownWhileItCannotBeConfirmed(t *testing.T) {
	t.Parallel()
	p, cluster := startDefaultCluster(t)
	const path = "/redfish/v1/Systems/cp1.node-1"
	off := p.Do(t, Admin, http.MethodGet, path, nil)
	require.Equal(t, "Off", off.Body["PowerState"])

	remove := cluster.Faults().Add(sim.Rule{Verb: "list", Resource: "virtualmachineinstances", Status: http.StatusInternalServerError})
	p.WaitPower(t, Admin, "cp1.node-1", "")
	unknown := p.Do(t, Admin, http.MethodGet, path, nil)
	require.Contains(t, unknown.Text, `"PowerState":null`)
	require.Contains(t, unknown.Text, "did not confirm that the VM is off")
	require.NotEqual(t, off.Header.Get("ETag"), unknown.Header.Get("ETag"))

	asPowerStatusReads := path + "?$expand=.($levels=2)&$select=PowerState,VirtualMedia"
	require.Contains(t, p.Do(t, Admin, http.MethodGet, asPowerStatusReads, nil).Text, `"PowerState":null`)

	calls := p.Calls.Load()
	require.Contains(t, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems?$expand=.", nil).Text, `"PowerState":"Off"`)
	require.Equal(t, "On", p.Power(t, Admin, "cp1.node-0"))
	require.Equal(t, calls, p.Calls.Load(), "expansions and other states come from the cache")

	remove()
	p.WaitPower(t, Admin, "cp1.node-1", "Off")
}
