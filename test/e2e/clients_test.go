package e2e

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Ironic omits Enabled if it already has the wanted value, so a consumed override must read Disabled.
func TestPatchingOnlyTheTargetKeepsEnabled(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{annotations: map[string]string{guest.KeyContentOf + "iso": "live"}})
	b.setOverride(t, "Once", "Pxe")
	b.patchBoot(t, "Target", "Cd")
	require.Contains(t, b.overrideState(t), "Once Cd")
	b.reset(t, "On")
	b.waitBootHistory(t, "new:iso")
	harness.Eventually(t, func() bool { return strings.HasPrefix(b.overrideState(t), "Disabled ") }, "the override is consumed: "+b.overrideState(t))
	b.waitTemplateRestored(t)
	b.patchBoot(t, "Target", "Cd")
	require.Contains(t, b.overrideState(t), "Disabled Cd")
	b.reset(t, "ForceRestart")
	b.waitBootHistory(t, "new:iso new:none")
	b.patchBoot(t, "Enabled", "Once")
	b.reset(t, "ForceRestart")
	b.waitBootHistory(t, "new:iso new:none new:iso")
	b.setOverride(t, "Continuous", "Cd")
	b.patchBoot(t, "Target", "Hdd")
	require.Contains(t, b.overrideState(t), "Continuous Hdd")
}

// Ansible and Tacklebox disable with a target of None, and bmclib writes the whole object back, annotations included.
func TestBootObjectsOfClientsAreAccepted(t *testing.T) {
	t.Parallel()
	b, _ := serveTestVM(t, sim.Options{}, vmSpec{})
	for _, override := range [][2]string{{"Once", "Cd"}, {"Continuous", "Hdd"}, {"Disabled", "None"}} {
		b.setOverride(t, override[0], override[1])
		before, template := b.system(t)["Boot"], b.vm(t).Spec.Template
		calls := b.Calls.Load()
		a := b.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+b.id(), map[string]any{"Boot": before})
		require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
		require.NotContains(t, a.Text, "ExtendedInfo")
		require.Equal(t, calls+liveReads, b.Calls.Load(), "there is nothing to change")
		require.Equal(t, before, b.system(t)["Boot"])
		require.Equal(t, template, b.vm(t).Spec.Template)
	}
	for range 2 {
		b.setOverride(t, "Disabled", "None")
	}
}

// driveURIs returns the CD drive's URIs under the system and the manager.
func driveURIs(id string) []string {
	return []string{cdURI(id), "/redfish/v1/Managers/" + id + "/VirtualMedia/Cd"}
}

// sushy and curl eject without a body, and cleanup scripts eject empty drives.
func TestEjectIsIdempotent(t *testing.T) {
	t.Parallel()
	p, _ := startFastCluster(t, sim.Options{})
	s := serveImages(t)
	for _, uri := range driveURIs("cp1.node-1") {
		for _, body := range []any{nil, map[string]any{}} {
			for _, state := range []string{"empty", "full", "empty", "empty"} {
				if state == "full" {
					require.Equal(t, http.StatusAccepted, p.insert(t, "cp1.node-1", s.URL+"/a.iso").Status)
					p.waitCd(t, "cp1.node-1", "Enabled")
				}
				calls := p.Calls.Load()
				a := p.Do(t, Admin, http.MethodPost, uri+"/Actions/VirtualMedia.EjectMedia", body)
				require.Equal(t, http.StatusNoContent, a.Status, "%s at %s: %s", state, uri, a.Text)
				if state == "empty" {
					require.Equal(t, calls+liveReads, p.Calls.Load(), "there is nothing to write")
				}
				require.Equal(t, false, p.Get(t, Admin, uri)["Inserted"])
			}
		}
	}
}

// Tacklebox requires Image and treats any non-null value as inserted. Ansible finds drives by ImageName.
func TestDrivesHaveThePropertiesClientsNeed(t *testing.T) {
	t.Parallel()
	p, _ := startFastCluster(t, sim.Options{})
	s := serveImages(t)
	check := func(state, wantStatus string, want map[string]any) {
		status, health, _ := p.cdState(t, "cp1.node-1")
		require.Equal(t, wantStatus, status+" "+health, "Status of the %s drive", state)
		for _, uri := range driveURIs("cp1.node-1") {
			body := p.Get(t, Admin, uri)
			for member, value := range want {
				require.Contains(t, body, member, state)
				require.Equal(t, value, body[member], "%s of the %s drive", member, state)
			}
			require.Subset(t, body["MediaTypes"], []any{"CD", "DVD"})
		}
	}
	empty := map[string]any{"Image": nil, "ImageName": nil, "Inserted": false, "ConnectedVia": "NotConnected"}
	full := map[string]any{"Image": s.URL + "/slow/agent.iso?arch=x86_64", "ImageName": "agent.iso", "Inserted": true, "ConnectedVia": "URI", "WriteProtected": true}
	check("new", "Disabled OK", empty)
	p.insert(t, "cp1.node-1", full["Image"].(string))
	check("importing", "Starting OK", full)
	close(s.released)
	p.waitCd(t, "cp1.node-1", "Enabled")
	check("full", "Enabled OK", full)
	p.eject(t, "cp1.node-1")
	check("ejected", "Disabled OK", empty)
}

// Tacklebox retries InsertMedia up to three times if the response is slow.
func TestARepeatedInsertIsHarmless(t *testing.T) {
	t.Parallel()
	p, cluster := startFastCluster(t, sim.Options{})
	s := serveImages(t)
	image, before := s.URL+"/slow/agent.iso", importObjects(t, cluster, "cp1")
	insert := func(status int) (monitor string) {
		var sending sync.WaitGroup
		responses := make([]Response, 4)
		for i := range responses {
			sending.Go(func() { responses[i] = p.insert(t, "cp1.node-1", image) })
		}
		sending.Wait()
		for _, a := range responses {
			require.Equal(t, status, a.Status, a.Text)
			require.Equal(t, responses[0].Header.Get("Location"), a.Header.Get("Location"), "all requests share one task")
		}
		return responses[0].Header.Get("Location")
	}
	monitor := insert(http.StatusAccepted)
	require.Equal(t, monitor, insert(http.StatusAccepted), "later requests join it too")
	require.Equal(t, http.StatusConflict, p.insert(t, "cp1.node-1", s.URL+"/another.iso").Status)
	require.Equal(t, "Running", p.Get(t, Admin, strings.Replace(monitor, "TaskMonitors", "Tasks", 1))["TaskState"])
	close(s.released)
	p.waitCd(t, "cp1.node-1", "Enabled")
	require.Empty(t, insert(http.StatusNoContent))
	require.Len(t, importObjects(t, cluster, "cp1"), len(before)+2, "one DataVolume and its PVC")
	p.eject(t, "cp1.node-1")
}

// Ironic's inspection sorts drives by size, uses the first processor and fails if any collection is missing.
func TestEveryVMCanBeInspected(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	s := serveImages(t)
	p.insert(t, "cp1.node-1", s.URL+"/a.iso")
	p.waitCd(t, "cp1.node-1", "Enabled")
	for _, id := range memberIDs(t, p, Admin, "/redfish/v1/Systems") {
		system := "/redfish/v1/Systems/" + id
		harness.Eventually(t, func() bool { // instance types are read in the background
			size, _ := p.Get(t, Admin, system)["MemorySummary"].(map[string]any)["TotalSystemMemoryGiB"].(float64)
			return size > 0
		}, id+" has memory")
		processors := memberIDs(t, p, Admin, system+"/Processors")
		require.NotEmpty(t, processors, id)
		first := p.Get(t, Admin, system+"/Processors/"+processors[0])
		require.Contains(t, []any{"x86-64", "ARM-A64"}, first["InstructionSet"], id)
		require.Positive(t, first["TotalThreads"], id)
		for _, nic := range memberIDs(t, p, Admin, system+"/EthernetInterfaces") {
			require.Contains(t, p.Get(t, Admin, system+"/EthernetInterfaces/"+nic), "MACAddress")
		}
		for _, storage := range memberIDs(t, p, Admin, system+"/Storage") {
			drives, _ := p.Get(t, Admin, system+"/Storage/"+storage)["Drives"].([]any)
			require.NotEmpty(t, drives, "%s of %s", storage, id)
			for _, d := range drives {
				require.Positive(t, p.Get(t, Admin, d.(map[string]any)["@odata.id"].(string))["CapacityBytes"], id)
			}
		}
	}
}
