package clients

import (
	"testing"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Ironic boots its agent once from the CD, ejects it, sets the boot device and has the agent power the guest off. The
// server must not take that power-off for an installer's reboot and start the VM again.
func (i *ironic) testAgentDeployment(t *testing.T, strategy virtv1.VirtualMachineRunStrategy) {
	n := i.enroll(t, newMachine(t, runStrategy(strategy)))
	before := n.boots(t) // RerunOnFailure starts a new VM
	n.set(t, "/deploy_interface", "custom-agent")
	n.provision(t, "provide", "available")
	// Priority 0 leaves out the last step, a power-on, which would hide a start by the server.
	n.call(t, "PUT /states/provision", object{"target": "active", "deploy_steps": []object{
		{"interface": "deploy", "step": "boot_instance", "args": object{}, "priority": 0},
	}})
	harness.Eventually(t, func() bool { return n.isIn(t, "wait call-back") }, "Ironic does not wait for its agent")
	n.waitBoots(t, append(before, "cd")...)
	resets := n.resets()

	n.startAgent(t).runUntil(t, "active")
	n.requireOff(t)
	require.Equal(t, resets, n.resets(), "Ironic had to force the VM off")
	n.waitEjected(t)
	require.Equal(t, "Off", n.get(t, systemPath).at("PowerState"))
	require.Equal(t, append(before, "cd"), n.boots(t))

	n.change(t, "power", "power on")
	n.waitBoots(t, append(before, "cd", "root")...)
	require.Equal(t, strategy, *n.vm(t).Spec.RunStrategy)
}
