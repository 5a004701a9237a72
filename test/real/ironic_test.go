package real

import (
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The agent runs from memory and ignores the power button. Ironic finds its node by the MAC address.
const ironicVMPatch = `
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 5
      domain:
        memory: {guest: 1Gi}
        devices: {interfaces: [{name: pod, masquerade: {}, macAddress: "02:00:00:1c:00:01"}]}
`

func TestIronicDeploysWithGatesOn(t *testing.T)  { testIronic(t, gatesOn) }
func TestIronicDeploysWithGatesOff(t *testing.T) { testIronic(t, gatesOff) }

// Both VMs get the run strategy Always, under which KubeVirt starts a VM again after the agent has powered it off.
func testIronic(t *testing.T, disabled gates) {
	c := newCluster(t, disabled)
	startIronic(t)
	t.Run("member", func(t *testing.T) {
		t.Parallel()
		create(t, c.namespace, singleMemberManifest+"  terminationGracePeriodSeconds: 5\n")
		awaitControlPlane := func(condition string) {
			kubectl(t, "-n", c.namespace, "wait", "vcp/single", "--for", condition, "--timeout", timeout.String())
		}
		awaitControlPlane("condition=Provisioned")
		v := &vm{t, c, c.namespace, "single-0"}
		t.Cleanup(func() {
			if t.Failed() {
				t.Logf("guest: %q\n%s", v.guestLog(), kubectl(t, "-n", v.namespace, "get", "vcp/single", "vm/"+v.name, "-o", "yaml"))
			}
			v.reset("ForceOff")
		})
		enroll(v).testLifecycle(func() { awaitControlPlane("jsonpath={.status.healthyMembers}=1") })
	})
	t.Run("plain VM", func(t *testing.T) {
		t.Parallel()
		v := c.newVM(t, vmOptions{domain: "firmware: {bootloader: {efi: {secureBoot: false}}}"})
		kubectl(t, "-n", v.namespace, "patch", "vm", v.name, "--type=merge", "-p", ironicVMPatch)
		enroll(v).testLifecycle(func() {})
	})
}

// testLifecycle calls awaitHealthy whenever a deployed system runs.
func (n ironicNode) testLifecycle(awaitHealthy func()) {
	n.provision("manage", "manageable")
	n.provision("inspect", "manageable")
	n.requireInventory()
	n.provision("provide", "available")
	n.deploy()
	awaitHealthy()

	// This proves that the counter survives a power cycle, and so that the next deployment writes the disk again.
	n.ask(http.MethodPut, "/states/power", object{"target": "rebooting"})
	n.awaitGuest("boot system 2")

	n.provision("undeploy", "available")
	n.awaitGuest("disk empty")
	log := n.bootLog()
	require.Equal(n.t, []string{"boot agent", "disk partitioned", "disk empty"}, log[len(log)-3:], "the cleaning")

	n.restartSpare()
	before := len(n.guestLogs())
	n.deploy()
	require.Len(n.t, n.guestLogs(), before+1, "the restarted agent must have done the deployment")
	awaitHealthy()
}

// restartSpare ends the pod of a waiting agent, as a drain does. The next VMI falls through its empty disk to the ISO.
func (n ironicNode) restartSpare() {
	before := len(n.guestLogs())
	// KubeVirt 1.9 can stall for minutes if the pod is killed before its guest, so the pod gets its whole grace period.
	kubectl(n.t, "-n", n.namespace, "delete", "pod", "-l", "kubevirt.io/created-by="+string(n.vmi().UID), "--wait=false")
	await(n.t, "the agent's next boot", n.guestLogs, func(logs [][]string) bool {
		return len(logs) > before && slices.Contains(logs[before], "boot agent")
	})
	previous := n.lastHeartbeat()
	await(n.t, "a heartbeat of the restarted agent", n.lastHeartbeat, func(at string) bool { return at != previous })
}

// requireInventory checks what only the agent can have reported.
func (n ironicNode) requireInventory() {
	var inspection struct {
		Inventory struct {
			Disks      []struct{ Name string }
			Interfaces []struct {
				MAC string `json:"mac_address"`
			}
		}
	}
	require.NoError(n.t, json.Unmarshal(n.ask(http.MethodGet, "/inventory", nil), &inspection))
	require.Len(n.t, inspection.Inventory.Disks, 1)
	require.Equal(n.t, "/dev/vda", inspection.Inventory.Disks[0].Name)
	require.Len(n.t, inspection.Inventory.Interfaces, 1)
	require.Equal(n.t, n.mac, inspection.Inventory.Interfaces[0].MAC)
}

// deploy requires that one VMI follows the agent's, and that the system boots once in it.
// The counter alone would miss a VMI that is stopped while its firmware runs.
func (n ironicNode) deploy() {
	n.setImage()
	n.provision("deploy", "active")
	n.awaitAgent("system")
	await(n.t, "the system's report", n.guestLog, func(log []string) bool { return strings.HasPrefix(log[len(log)-1], "boot system") })

	logs := n.guestLogs()
	require.Equal(n.t, []string{"boot system 1"}, logs[len(logs)-1], "all VMIs: %q", logs)
	require.Contains(n.t, logs[len(logs)-2], "boot agent", "the system's first boot was cut short; all VMIs: %q", logs)
	require.Equal(n.t, "power on", n.state().PowerState)
	kubectl(n.t, "-n", n.namespace, "wait", "vm", n.name, "--for", "jsonpath={.spec.runStrategy}=Always", "--timeout", timeout.String())
}
