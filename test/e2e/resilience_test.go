package e2e

import (
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// callCounter checks the deadline.
func TestFailingWritesAre503WithRetryAfter(t *testing.T) {
	t.Parallel()
	cases := map[string]sim.Rule{
		"internal error":    {Group: "subresources.kubevirt.io", Status: http.StatusInternalServerError},
		"unavailable":       {Group: "subresources.kubevirt.io", Status: http.StatusServiceUnavailable},
		"cut connection":    {Group: "subresources.kubevirt.io", Drop: true},
		"no response":       {Group: "subresources.kubevirt.io", Latency: time.Minute},
		"too many requests": {Group: "subresources.kubevirt.io", Status: http.StatusTooManyRequests, RetryAfter: time.Second},
	}
	for name, rule := range cases {
		t.Run(name, func(t *testing.T) {
			if rule.Latency+rule.RetryAfter > 0 {
				tier.Full(t, "waits for the request deadline")
			}
			t.Parallel()
			p, cluster := Odd(t)
			remove := cluster.Faults().Add(rule)
			resp := p.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
			require.Equal(t, http.StatusServiceUnavailable, resp.Status, resp.Text)
			require.NotEmpty(t, resp.Header.Get("Retry-After"))
			require.Contains(t, resp.Text, "API server")
			require.Equal(t, http.StatusOK, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.node-1", nil).Status)
			remove()
			require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
		})
	}
}

// The response names the permission.
func TestMissingPermissionIs501WithoutRetryAfter(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		rule       sim.Rule
		method     string
		path       string
		body       map[string]any
		permission string
	}{
		"list DataVolumes": {
			sim.Rule{Group: "cdi.kubevirt.io", Deny: true}, http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia",
			map[string]any{"Image": serveImages(t).URL + "/a.iso"}, "list and watch DataVolumes",
		},
		"patch VMs": {
			sim.Rule{Verb: "patch", Resource: "virtualmachines", Deny: true}, http.MethodPatch, "",
			map[string]any{"Boot": map[string]any{"BootSourceOverrideTarget": "Pxe", "BootSourceOverrideEnabled": "Once"}}, "patch virtualmachines",
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cluster := simcluster.Start(t, sim.Options{Fleet: OddFleet(t)})
			cluster.Faults().Add(tc.rule)
			p := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: Chassis(), Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}})
			resp := p.Do(t, Admin, tc.method, "/redfish/v1/Systems/cp1.node-0"+tc.path, tc.body)
			require.Equal(t, http.StatusNotImplemented, resp.Status, resp.Text)
			require.Empty(t, resp.Header.Get("Retry-After"))
			require.Contains(t, resp.Text, tc.permission)
		})
	}
}

// Systems report a warning, the server stays ready, and the cache catches up afterwards.
func TestReadsContinueDuringAnAPIOutage(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	remove := cluster.Faults().Add(sim.Rule{Drop: true})
	health := func() any {
		return p.Get(t, Admin, "/redfish/v1/Systems/cp1.node-0")["Status"].(map[string]any)["Health"]
	}
	harness.Eventually(t, func() bool {
		simcluster.DropWatches(cluster)
		return health() == "Warning"
	}, "the systems warn")
	require.True(t, p.Backend.Ready())
	require.Len(t, memberIDs(t, p, Admin, "/redfish/v1/Systems"), 12)
	harness.Eventually(t, func() bool {
		return len(p.Log.Records("Kubernetes API server is unreachable; serving reads from the cache")) > 0
	}, "the outage is logged")
	for _, collection := range []string{"Systems", "Chassis"} {
		stopped := p.Get(t, Admin, "/redfish/v1/"+collection+"/cp1.node-1")
		require.Contains(t, stopped, "PowerState")
		require.Nil(t, stopped["PowerState"], "the VM may have started since")
	}
	require.Equal(t, "On", p.Power(t, Admin, "cp1.node-0"))
	const down = "# HELP kubevirt_redfish_api_up 1 while the Kubernetes API server responds to lists and watches.\n# TYPE kubevirt_redfish_api_up gauge\nkubevirt_redfish_api_up 0\n"
	require.NoError(t, testutil.GatherAndCompare(p.Metrics, strings.NewReader(down), "kubevirt_redfish_api_up"))
	require.Equal(t, http.StatusServiceUnavailable, p.Reset(t, Admin, "cp1.node-1", "ForceOff").Status, "the cached Off state may be stale")

	remove()
	client := simcluster.Virt(t, cluster)
	require.NoError(t, client.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-2", metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool { return health() == "OK" })
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.node-2", nil).Status == http.StatusNotFound
	}, "the cache catches up")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-1", "On").Status)
}

func TestWatchFailuresOfRemovedNamespacesAreForgotten(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	remove := cluster.Faults().Add(sim.Rule{Drop: true})
	health := func() any {
		return p.Get(t, Admin, "/redfish/v1/Systems/cp1.node-1")["Status"].(map[string]any)["Health"]
	}
	harness.Eventually(t, func() bool {
		simcluster.DropWatches(cluster)
		return health() == "Warning"
	}, "the systems warn")
	p.Backend.Expose(auth.NewExposure(Chassis()[:1]))
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.typed-off", nil).Status == http.StatusNotFound
	})
	remove()
	harness.Eventually(t, func() bool { return health() == "OK" })

	p.Backend.Expose(auth.NewExposure(Chassis()))
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil).Body["Members@odata.count"] == 12.0
	}, "the namespace is listed again")
}

func TestPowerOffWinsARaceWithAPendingStart(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster).KubevirtV1()
	vms := client.VirtualMachines("cp1")
	_, err := vms.Patch(t.Context(), "node-0", types.MergePatchType, []byte(`{"spec":{"runStrategy":"Manual"}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	p.WaitPower(t, Admin, "cp1.node-0", "On")
	ignoreACPI := []byte(`{"metadata":{"annotations":{"` + guest.KeyIgnoreACPI + `":"true"}}}`) // the shutdown then lasts until the guest ends it
	_, err = client.VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, ignoreACPI, metav1.PatchOptions{})
	require.NoError(t, err)
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp1.node-0", "GracefulShutdown").Status)
	require.Equal(t, http.StatusAccepted, p.Reset(t, Admin, "cp1.node-0", "On").Status)
	// While the second shutdown request is delayed, the guest stops and the pending start fires.
	cluster.Faults().Add(sim.Rule{Verb: "patch", Resource: "virtualmachines", Latency: 1500 * time.Millisecond})
	shutDown := []byte(`{"metadata":{"annotations":{"` + guest.KeyDo + `":"shutdown"}}}`)
	_, err = client.VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, shutDown, metav1.PatchOptions{})
	require.NoError(t, err)
	off := p.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "GracefulShutdown"})
	require.Equal(t, http.StatusNoContent, off.Status, off.Text)
	require.Contains(t, []string{ShuttingDown, "Off"}, p.Power(t, Admin, "cp1.node-0"))
	p.WaitPower(t, Admin, "cp1.node-0", "Off")
}

func TestExpiredWatchesRelist(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	p.Quiet(t)
	client := simcluster.Virt(t, cluster)
	cluster.Faults().Expire("virtualmachines")
	cluster.Faults().DropWatches("virtualmachines")
	require.NoError(t, client.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-2", metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp1.node-2", nil).Status == http.StatusNotFound
	})
}

func TestReadsAre503BeforeTheCacheSyncs(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t, func(c *Config) {
		c.Unready = true
		c.Cluster.Host = "https://127.0.0.1:1"
	})
	for _, path := range []string{"/redfish/v1/Systems", "/redfish/v1/Systems/cp1.node-0", "/redfish/v1/Chassis", "/redfish/v1/Managers"} {
		resp := p.Do(t, Admin, http.MethodGet, path, nil)
		require.Equal(t, http.StatusServiceUnavailable, resp.Status, path)
		require.NotEmpty(t, resp.Header.Get("Retry-After"))
	}
	require.Equal(t, http.StatusOK, p.Do(t, Admin, http.MethodGet, "/redfish/v1/", nil).Status, "probes use the service root")
	require.False(t, p.Backend.Ready())
}

// Without its VMI, a running VM would appear to be off.
func TestVMIsNotServedUntilVMIsAreSynced(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	client := simcluster.Virt(t, cluster)
	p.WaitPower(t, Admin, "cp2.stubborn", "On")
	require.Equal(t, http.StatusNoContent, p.Reset(t, Admin, "cp2.stubborn", "GracefulShutdown").Status)
	require.Equal(t, http.StatusAccepted, p.Reset(t, Admin, "cp2.stubborn", "On").Status)
	p.Stop()
	before := readVM(t, client, "cp2", "stubborn")

	for name, rule := range map[string]sim.Rule{
		"listing VMIs is slow":   {Verb: "list", Resource: "virtualmachineinstances", Latency: time.Hour},
		"listing VMIs is denied": {Verb: "list", Resource: "virtualmachineinstances", Deny: true},
	} {
		t.Run(name, func(t *testing.T) {
			remove := cluster.Faults().Add(rule)
			defer remove()
			second := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: Chassis(), Unready: true, Users: p.users})
			second.Quiet(t)
			require.Equal(t, http.StatusServiceUnavailable, second.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.stubborn", nil).Status)
			require.Equal(t, before.Spec.RunStrategy, readVM(t, client, "cp2", "stubborn").Spec.RunStrategy)
			remove()
			harness.Eventually(t, func() bool {
				resp := second.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.stubborn", nil)
				return resp.Status == http.StatusOK && strings.Contains(resp.Text, "The power-on waits")
			})
			require.Equal(t, before.Spec.RunStrategy, readVM(t, client, "cp2", "stubborn").Spec.RunStrategy)
		})
	}
}

// conflictEveryOtherPatch returns spurious conflicts, which no watch event follows.
func conflictEveryOtherPatch(next http.RoundTripper) http.RoundTripper {
	var n atomic.Int64
	return roundTripperFunc(func(r *http.Request) (*http.Response, error) {
		if r.Method != http.MethodPatch || r.URL.Query().Get("dryRun") != "" || n.Add(1)%2 == 0 {
			return next.RoundTrip(r)
		}
		body := `{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Conflict","code":409,"message":"something else has changed"}`
		return &http.Response{
			StatusCode: http.StatusConflict, Header: http.Header{"Content-Type": {"application/json"}}, Body: io.NopCloser(strings.NewReader(body)), Request: r,
		}, nil
	})
}

func TestConflictIsRetriedWithoutAWatchEvent(t *testing.T) {
	t.Parallel()
	p, cluster := startFastCluster(t, sim.Options{}, func(c *Config) { c.Wrap = conflictEveryOtherPatch })
	const id = "cp1.node-1"
	s := serveImages(t)
	require.Equal(t, http.StatusAccepted, p.insert(t, id, s.URL+"/slow/a.iso").Status)
	patched := p.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+id, map[string]any{"Boot": map[string]any{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}})
	require.Equal(t, http.StatusOK, patched.Status, patched.Text)
	require.Equal(t, http.StatusAccepted, p.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+id+"/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"}).Status)
	close(s.released)
	p.waitCd(t, id, "Enabled")
	p.WaitPower(t, Admin, id, "On")
	client := simcluster.Virt(t, cluster)
	harness.Eventually(t, func() bool { return !terminatesOnReboot(readVM(t, client, "cp1", "node-1")) }, "the override is cleared")
}
