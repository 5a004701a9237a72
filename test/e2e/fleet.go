package e2e

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// OddFleet returns the default fleet in namespace cp1, plus VMs in unusual states and shapes in cp2.
func OddFleet(t testing.TB) sim.Fleet {
	t.Helper()
	return simcluster.OddFleet(t)
}

// Chassis returns the chassis for [OddFleet]: all of cp1, the labeled VMs of cp2, and a single VM of cp1.
func Chassis() []auth.Chassis {
	return []auth.Chassis{
		{Name: "cp1", Namespace: "cp1", Description: "First control plane"},
		{Name: "cp2", Namespace: "cp2", Labels: map[string]string{"exposed": "yes"}},
		{Name: "single", Namespace: "cp1", Names: []string{"node-1"}},
	}
}

// Odd starts a server and a simulator with [OddFleet]. Operator sees only the chassis "single".
func Odd(t testing.TB, change ...func(*Config)) (*Product, *sim.Server) {
	t.Helper()
	delays := sim.DefaultDelays()
	delays.BackOff = time.Hour // cp2.crashing stays in CrashLoopBackOff
	cluster := simcluster.Start(t, sim.Options{Fleet: OddFleet(t), Delays: &delays})
	c := Config{Cluster: cluster.RESTConfig(), Chassis: Chassis(), Users: []auth.Account{
		User(t, Admin, auth.Administrator, auth.AllChassis),
		User(t, Operator, auth.Operator, "single"),
	}}
	for _, f := range change {
		f(&c)
	}
	return Start(t, c), cluster
}

// SettleOdd drives the VMs of [OddFleet] into the states they are named for. With [Odd], they stay in them.
func (p *Product) SettleOdd(t testing.TB) {
	t.Helper()
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.crashing", "On").Status)
	for id, state := range map[string]string{"cp1.node-0": "On", "cp2.typed-on": "On", "cp2.stubborn": "On", "cp2.once": "On"} {
		p.WaitPower(t, Admin, id, state)
	}
	p.waitOemProperty(t, "cp2.homeless", "PrintableStatus", "ErrorUnschedulable")
	p.waitOemProperty(t, "cp2.crashing", "PrintableStatus", "CrashLoopBackOff")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.once", "Pause").Status)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.stubborn", "GracefulShutdown").Status)
	require.Equal(t, "Paused", p.Power(t, Admin, "cp2.once"))
	require.Equal(t, ShuttingDown, p.Power(t, Admin, "cp2.stubborn"))
	p.waitOemProperty(t, "cp2.stubborn", "PrintableStatus", "Stopping")
	p.waitOemProperty(t, "cp2.once", "PrintableStatus", "Paused")
}

// waitOemProperty waits for a property of Oem.KubeVirt to have the value.
func (p *Product) waitOemProperty(t testing.TB, id, member, value string) {
	t.Helper()
	harness.Eventually(t, func() bool {
		oem, _ := p.Get(t, Admin, "/redfish/v1/Systems/"+id)["Oem"].(map[string]any)
		platform, _ := oem["KubeVirt"].(map[string]any)
		return platform[member] == value
	}, "%s of %s does not become %s", member, id, value)
}
