package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// bootImageScenario is one KubeVirt.BootImage on a VM whose disk has a system. The VM runs unless resetType is On.
type bootImageScenario struct {
	resetType, storageClass string
	gates                   map[string]bool
	importFails             bool
	// fullTier is true for the scenarios that the fast tests leave out.
	fullTier bool
}

var bootImageScenarios = map[string]bootImageScenario{
	"restart":                       {resetType: "GracefulRestart"},
	"failed import after the start": {resetType: "On", storageClass: "local", importFails: true, fullTier: true},
	"failed import":                 {resetType: "ForceRestart", importFails: true, fullTier: true},
	"start":                         {resetType: "On", fullTier: true},
	"forced restart with gates off": {resetType: "ForceRestart", storageClass: "local", gates: bothGates["gates off"], fullTier: true},
}

func TestCrashAtAnyPointOfBootImageCompletesOrUndoesIt(t *testing.T) {
	t.Parallel()
	for name, scenario := range bootImageScenarios {
		t.Run(name, func(t *testing.T) {
			if scenario.fullTier {
				tier.Full(t, "one simulator per crash point")
			}
			t.Parallel()
			first, last := scenario.run(t, 0)
			require.Greater(t, last-first, 10)
			for at := first; at <= last; at += stride() {
				t.Run(fmt.Sprintf("point %d of %d", at, last), func(t *testing.T) {
					t.Parallel()
					scenario.run(t, at)
				})
			}
		})
	}
}

// run crashes the server at the given point and returns the range of the action's crash points.
func (s bootImageScenario) run(t *testing.T, at int) (first, last int) {
	t.Helper()
	const system = "/redfish/v1/Systems/cp1.node"
	b, cluster := newTestVM(t, sim.Options{Gates: s.gates}, vmWithOS())
	c := newFlowClient(t, b, s.gates == nil)
	c.publish("live")
	p := StartCrashing(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, Media: kubevirt.MediaOptions{StorageClass: s.storageClass},
	}, at)
	var boots []string
	if s.resetType != "On" {
		p.Do(http.MethodPost, system+"/Actions/ComputerSystem.Reset", map[string]any{"ResetType": "On"})
		boots = append(boots, "on:root")
		c.waitBoots(t, boots...)
	}
	before := b.vm(t)
	first = p.Points()

	image := c.image()
	if s.importFails {
		image = serveVanishingImage(t)
	}
	release := c.block() // until the client has the response, so that it never repeats a completed action
	accepted := p.Do(http.MethodPost, system+"/Actions/Oem/KubeVirt.BootImage", map[string]any{"Image": image, "ResetType": s.resetType, "OverwriteData": true})
	release()
	require.Equal(t, http.StatusAccepted, accepted.Status, accepted.Text)
	var result Response
	p.eventually("the task ends", func() bool {
		result = p.Do(http.MethodGet, fmt.Sprint(accepted.Body["TaskMonitor"]), nil)
		return result.Status != http.StatusAccepted
	})
	if s.importFails {
		require.Equal(t, http.StatusConflict, result.Status, result.Text)
		p.eventually("the volume is deleted", func() bool { return len(c.mediaPVCs(t)) == 0 })
		requireSameSettings(t, before, b.vm(t))
	} else {
		require.Equal(t, http.StatusNoContent, result.Status, result.Text)
		require.NotContains(t, b.vm(t).Annotations[markers.Boot], `"Once"`)
		require.Len(t, c.mediaPVCs(t), 1)
		boots = append(boots, "on:cd")
	}
	c.waitBoots(t, boots...)
	return first, p.Points()
}

func requireSameSettings(t *testing.T, before, after *virtv1.VirtualMachine) {
	t.Helper()
	require.Equal(t, before.Spec, after.Spec)
	require.Equal(t, before.Annotations[markers.Boot], after.Annotations[markers.Boot])
	require.Equal(t, before.Annotations[markers.MediaCd], after.Annotations[markers.MediaCd])
	require.NotContains(t, after.Annotations[markers.PowerOn], `"waiting"`)
}

// serveVanishingImage returns a URL that passes the server's probe and gives the importer 404.
func serveVanishingImage(t *testing.T) string {
	t.Helper()
	server := harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodGet && !strings.HasPrefix(r.Header.Get("Range"), "bytes=") {
			http.NotFound(w, r)
			return
		}
		w.Header().Set("Content-Length", "40960")
	}))
	return server.URL + "/gone.iso"
}
