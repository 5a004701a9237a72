package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Covers crashes during the Agent-based Installer's three requests and during a slow import, with and without
// RebootPolicy.
func TestCrashAtAnyPointBootsTheInstallerOnce(t *testing.T) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			if gates != nil {
				tier.Full(t, "one simulator per crash point")
			}
			t.Parallel()
			points := installWithCrash(t, gates, 0)
			require.Greater(t, points, 10)
			for at := 1; at <= points; at += stride() {
				t.Run(fmt.Sprintf("point %d of %d", at, points), func(t *testing.T) {
					t.Parallel()
					installWithCrash(t, gates, at)
				})
			}
		})
	}
}

// installWithCrash crashes the server at the given point and returns the number of crash points.
func installWithCrash(t *testing.T, gates map[string]bool, at int) int {
	t.Helper()
	const system = "/redfish/v1/Systems/cp1.node"
	b, cluster := newTestVM(t, sim.Options{Gates: gates}, uefiVM())
	c := newFlowClient(t, b, gates == nil)
	c.publish("installer after=10ms then=stay")
	release := c.block()
	p := StartCrashing(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	}, at)
	send := func(method, path string, body map[string]any) {
		a := p.Do(method, system+path, body)
		require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	}
	send(http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": c.image()})
	send(http.MethodPatch, "", map[string]any{"Boot": map[string]any{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}})
	send(http.MethodPost, "/Actions/ComputerSystem.Reset", map[string]any{"ResetType": "On"})
	p.eventually("the download starts", c.hasWaiters)
	require.Empty(t, b.bootHistory(t), "nothing is booted without the image")
	release()
	// Wait for the restarted server to clear the override, or the reboot would run the installer again.
	p.eventually("the disk is installed and the override is cleared", func() bool {
		return c.vmiAnnotation(t, guest.KeyInstalled) == "root" && !strings.Contains(b.vm(t).Annotations[markers.Boot], `"Once"`)
	})
	c.triggerGuest(t, "reboot")
	p.eventually("it boots again", func() bool { return strings.Contains(b.bootHistory(t), " ") })
	c.waitBoots(t, "on:cd", "reboot:root")
	p.eventually("the ISO leaves the boot order", func() bool { return b.bootOrders(t) == "root:1 kubevirt-redfish-cd:0 default:0" })
	return p.Points()
}
