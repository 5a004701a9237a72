package clients

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Each step begins and ends with three healthy members. Nobody changes the VirtualizedControlPlane.
func TestLabDefaultResetProtectionWithRealClients(t *testing.T) {
	if !harness.LabIsRequested() {
		t.Skip("needs real control planes: make test-lab-pool")
	}
	i := startIronic(t)
	p := startControlPlane(t)
	agents := p.enroll(t, i)
	provisionAll(t, agents, "manage", "manageable")
	provisionAll(t, agents, "provide", "available")
	provisionAll(t, agents, "active", "active")
	p.waitHealthy(t)

	for _, step := range []struct {
		name string
		run  func(*testing.T, []*agent)
	}{
		{"Ironic powers off and deploys all together", redeployTogether},
		{"Ironic powers off and deploys one after the other", redeployInTurn},
		{"Ironic deploys each while the others run", redeployRolling},
		{"boot installs all again, with imports that end at different times", p.bootWithStaggeredImports},
	} {
		require.True(t, t.Run(step.name, func(t *testing.T) {
			p.followMembers(t)
			step.run(t, agents)
			p.waitHealthy(t)
			require.Zero(t, p.refusals(t))
		}))
	}
	t.Run("fence_redfish during a drain", p.testFencingDuringADrain)
	require.Equal(t, "1", p.lab.Kubectl(t, "get", "vcp", "cp", "-n", namespace, "-o", "jsonpath={.metadata.generation}{.spec.bmc.resetProtection}"))
}

// provisionAll starts a transition on all nodes, and waits until they are in a provision state.
func provisionAll(t *testing.T, agents []*agent, verb, want string) {
	t.Helper()
	for _, a := range agents {
		a.call(t, "PUT /states/provision", object{"target": verb})
	}
	poll.Until(t, func() bool {
		done := true
		for _, a := range agents {
			if !a.isIn(t, want) {
				a.heartbeat(t)
				done = false
			}
		}
		return done
	}, harness.Timeout, time.Second, "the nodes do not become %s", want)
}

// redeploy erases and writes the disks, and requires that each node has booted the agent and then its new system.
func redeploy(t *testing.T, agents ...*agent) {
	t.Helper()
	var before [][]string
	for _, a := range agents {
		before = append(before, a.boots(t))
	}
	provisionAll(t, agents, "deleted", "available")
	provisionAll(t, agents, "active", "active")
	for i, a := range agents {
		a.waitBoots(t, append(before[i], "cd", "root")...)
	}
}

func redeployTogether(t *testing.T, agents []*agent) {
	for _, a := range agents {
		a.call(t, "PUT /states/power", object{"target": "power off"})
	}
	for _, a := range agents {
		require.Nil(t, a.waitIdle(t).at("last_error"))
		a.requireOff(t)
	}
	redeploy(t, agents...)
}

func redeployInTurn(t *testing.T, agents []*agent) {
	for i, a := range agents {
		if i == len(agents)-1 { // quorum is gone
			a.waitPhase(t, "Unknown", "Unhealthy")
		}
		a.change(t, "power", "power off")
		a.requireOff(t)
	}
	redeployRolling(t, agents)
}

// redeployRolling does not wait until a member is healthy before it goes on to the next.
func redeployRolling(t *testing.T, agents []*agent) {
	for _, a := range agents {
		redeploy(t, a)
	}
}

// bootWithStaggeredImports lets an import end only when the controller has seen the previous member go down. The server's
// second check therefore finds a control plane that has no member to spare, and then one without quorum.
func (p *controlPlane) bootWithStaggeredImports(t *testing.T, _ []*agent) {
	iso, finishOneImport := serveISOInTurns(t, "installer after=0s then=stay")
	var before [][]string
	for _, m := range p.members {
		before = append(before, m.boots(t))
	}
	boot := harness.Product(t).Start(t, nil, "boot", "cp", "-n", namespace, "--iso", iso, "--accept-risk", "DataOverwritten,GuestRunning,QuorumLoss",
		"--kubeconfig", p.lab.Kubeconfig, "--bmc-url", p.URL, "--insecure", "--username", username, "--password-file", harness.File(t, password))
	for waiting := slices.Clone(p.members); len(waiting) > 0; {
		finishOneImport()
		next := -1
		harness.Eventually(t, func() bool {
			hasExited := boot.HasExited()
			next = slices.IndexFunc(waiting, func(m *machine) bool { return m.runsFromCD(t) })
			require.False(t, hasExited && next < 0, "boot has left out a member:\n%s", boot.Text())
			return next >= 0
		}, "no further member boots the ISO")
		waiting[next].waitPhase(t, "Installing")
		waiting = slices.Delete(waiting, next, next+1)
	}
	require.Equal(t, len(p.members), strings.Count(boot.Finish(t, 0), ": started"))

	for i, m := range p.members {
		harness.Eventually(t, func() bool { return m.vmi(t).Annotations[guest.KeyInstalled] != "" }, "%s is not installed", m.name)
		require.NoError(t, m.tellGuest(t.Context(), "reboot"))
		m.waitBoots(t, append(before[i], "cd", "root")...)
	}
}

func (m *machine) runsFromCD(t *testing.T) bool {
	t.Helper()
	vmi := m.vmi(t)
	return vmi != nil && vmi.Annotations[guest.KeyBootedFrom] == markers.CdDisk
}

// serveISOInTurns serves an image that each VM imports for itself. Each call of finishOne lets one more download proceed.
func serveISOInTurns(t *testing.T, content string) (url string, finishOne func()) {
	t.Helper()
	turns := make(chan struct{}, 3)
	image := harness.GuestImage(content).Unshared()
	server := harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if harness.IsDownload(r) {
			select {
			case <-turns:
			case <-t.Context().Done():
				return
			}
		}
		image.ServeHTTP(w, r)
	}))
	return server.URL + "/boot.iso", func() { turns <- struct{}{} }
}

func (p *controlPlane) testFencingDuringADrain(t *testing.T) {
	drained, hung, healthy := p.members[0], p.members[1], p.members[2]
	fence := func(m *machine, options ...string) *harness.Process {
		return p.fence(t, "off", append(options, "systems_uri="+m.memberURI())...)
	}
	requireRefused := func(m *machine) {
		t.Helper()
		vmi, refusals := m.vmi(t).UID, p.refusals(t)
		fence(m, shortPowerTimeout).Finish(t, 1)
		require.Greater(t, p.refusals(t), refusals)
		require.Equal(t, vmi, m.vmi(t).UID)
		m.waitPhase(t, "Healthy")
	}
	p.waitHealthy(t)
	p.lab.Kubectl(t, "drain", drained.vmi(t).Status.NodeName, "--ignore-daemonsets", "--delete-emptydir-data")
	drained.waitPhase(t, "Pending")
	requireRefused(hung) // it does not hang yet
	fence(drained).Finish(t, 0)
	drained.waitPhase(t, "Off")
	requireRefused(hung) // the node is not back

	p.target.Report(harness.OpenShiftState{UnhealthyEtcd: hung.name})
	hung.waitPhase(t, "Unhealthy")
	requireRefused(healthy)
	fence(hung).Finish(t, 0)
	hung.requireOff(t)
	requireRefused(healthy)
}
