package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// Once means once, whenever the product is killed during the Agent-based Installer's three calls or the slow import: the
// installer boots one time, then the disk; also where KubeVirt cannot end the override with the reboot.
func TestAKillAtAnyPointBootsTheInstallerOnce(t *testing.T) {
	t.Parallel()
	for name, gates := range bothGates {
		t.Run(name, func(t *testing.T) {
			if gates != nil {
				tier.Full(t, "one simulator per crash point")
			}
			t.Parallel()
			points := installWithKill(t, gates, 0)
			require.Greater(t, points, 10)
			for at := 1; at <= points; at += stride() {
				t.Run(fmt.Sprintf("point %d of %d", at, points), func(t *testing.T) {
					t.Parallel()
					installWithKill(t, gates, at)
				})
			}
		})
	}
}

// installWithKill returns the number of points that the story had.
func installWithKill(t *testing.T, gates map[string]bool, at int) int {
	t.Helper()
	const system = "/redfish/v1/Systems/cp1.node"
	b, cluster := installable(t, sim.Options{Gates: gates}, uefi())
	c := newClient(t, b, gates == nil)
	c.publish("installer after=10ms then=stay")
	release := c.hold()
	m := StartMortal(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	}, at)
	send := func(method, path string, body map[string]any) {
		a := m.Do(method, system+path, body)
		require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	}
	send(http.MethodPost, "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": c.image()})
	send(http.MethodPatch, "", map[string]any{"Boot": map[string]any{"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}})
	send(http.MethodPost, "/Actions/ComputerSystem.Reset", map[string]any{"ResetType": "On"})
	m.eventually("the image is asked for", c.wanted)
	require.Empty(t, b.boots(t), "nothing is booted without the image")
	release()
	// The installer takes longer than the product's new start: an override that is still there when the guest
	// reboots cannot but boot it again.
	m.eventually("it has installed, and the override is given back", func() bool {
		return c.annotation(t, guest.KeyInstalled) == "root" && !strings.Contains(b.vm(t).Annotations[markers.Boot], `"Once"`)
	})
	c.does(t, "reboot")
	m.eventually("it boots again", func() bool { return strings.Contains(b.boots(t), " ") })
	c.comes(t, "on:cd", "reboot:root")
	require.Equal(t, "root:1 kubevirt-redfish-cd:2 default:0", b.orders(t))
	return m.Points()
}
