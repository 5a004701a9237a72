package clients

import (
	"encoding/json"
	"io"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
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

	n.runAgent(t)
	n.requireOff(t)
	require.Equal(t, resets, n.resets(), "Ironic had to force the VM off")
	n.waitEjected(t)
	require.Equal(t, "Off", n.get(t, systemPath).at("PowerState"))
	require.Equal(t, append(before, "cd"), n.boots(t))

	n.change(t, "power", "power on")
	n.waitBoots(t, append(before, "cd", "root")...)
	require.Equal(t, strategy, *n.vm(t).Spec.RunStrategy)
}

// runAgent stands in for ironic-python-agent, which a simulated guest cannot run, until the node is active.
func (n *node) runAgent(t *testing.T) {
	t.Helper()
	agent := harness.Serve(t, http.HandlerFunc(n.serveAgentCommand))
	defer agent.Close()
	token := n.ironic.call(t, "GET /lookup?node_uuid="+n.uuid, nil).at("config", "agent_token")
	poll.Until(t, func() bool {
		if n.isIn(t, "wait call-back") {
			n.ironic.call(t, "POST /heartbeat/"+n.uuid, object{"callback_url": agent.URL, "agent_token": token, "agent_version": "9.4.0"})
		}
		return n.isIn(t, "active")
	}, harness.Timeout, time.Second, "the deployment does not finish")
}

// serveAgentCommand implements an agent that has no deploy steps of its own.
func (n *node) serveAgentCommand(w http.ResponseWriter, r *http.Request) {
	const noSteps = `{"command_name": "get_deploy_steps", "command_status": "SUCCEEDED",
		"command_result": {"deploy_steps": {}, "hardware_manager_version": {"generic": "1"}}}`
	var command struct{ Name string }
	_ = json.NewDecoder(r.Body).Decode(&command) // a GET has no body
	switch command.Name {
	case "":
		_, _ = io.WriteString(w, `{"commands": [`+noSteps+`]}`)
	case "deploy.get_deploy_steps":
		_, _ = io.WriteString(w, noSteps)
	case "standby.power_off":
		_, err := n.virt.KubevirtV1().VirtualMachineInstances(namespace).Patch(r.Context(), n.name, types.MergePatchType,
			annotationPatch(guest.KeyDo, "shutdown"), metav1.PatchOptions{})
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		_, _ = io.WriteString(w, `{"command_name": "power_off", "command_status": "RUNNING"}`)
	default:
		http.Error(w, "unknown command "+command.Name, http.StatusNotFound)
	}
}
