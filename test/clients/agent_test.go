package clients

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// agent stands in for ironic-python-agent, which a simulated guest cannot run. It erases and writes the node's root disk,
// and powers the guest off.
type agent struct {
	*node
	url string
	// token outlasts a restart of the guest, like one that is part of the ISO.
	token any

	// boot is the VMI in which the agent has looked its node up.
	boot types.UID

	mu sync.Mutex
	// commands are those of this boot.
	commands []object
}

func (n *node) startAgent(t *testing.T) *agent {
	t.Helper()
	a := &agent{node: n}
	a.url = harness.Serve(t, a).URL
	return a
}

// runUntil reports to Ironic until the node is in a provision state.
func (a *agent) runUntil(t *testing.T, want string) {
	t.Helper()
	poll.Until(t, func() bool {
		if a.isIn(t, want) {
			return true
		}
		a.heartbeat(t)
		return false
	}, harness.Timeout, time.Second, "%s does not become %s", a.name, want)
}

// heartbeat does nothing unless the guest runs from the CD. Ironic refuses both requests in some states, so it ignores errors.
func (a *agent) heartbeat(t *testing.T) {
	t.Helper()
	vmi := a.vmi(t)
	if vmi == nil || vmi.Annotations[guest.KeyBootedFrom] != markers.CdDisk {
		return
	}
	if vmi.UID != a.boot && !a.lookUp(t) {
		return
	}
	a.boot = vmi.UID
	a.ironic.api.Do(t, "POST /heartbeat/"+a.uuid, object{"callback_url": a.url, "agent_token": a.token, "agent_version": "9.4.0"})
}

// lookUp is what an agent does after each boot.
func (a *agent) lookUp(t *testing.T) (found bool) {
	t.Helper()
	response := a.ironic.api.Do(t, "GET /lookup?node_uuid="+a.uuid, nil)
	if response.Status != http.StatusOK {
		return false
	}
	if token := (document{response.Body}).at("config", "agent_token"); token != "******" { // Ironic reveals a token once
		a.token = token
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.commands = []object{}
	return true
}

// agentCommand is a request from Ironic.
type agentCommand struct {
	Name   string
	Params struct{ Step object }
}

// ServeHTTP runs a command, or lists those that have run.
func (a *agent) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	response := object{"commands": a.commands}
	if r.Method == http.MethodPost {
		var command agentCommand
		err := json.NewDecoder(r.Body).Decode(&command)
		if err == nil {
			response, err = a.run(r.Context(), command)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		a.commands = append(a.commands, response)
	}
	if err := json.NewEncoder(w).Encode(response); err != nil {
		panic(http.ErrAbortHandler)
	}
}

func (a *agent) run(ctx context.Context, command agentCommand) (object, error) {
	succeeded := func(name string, result object) object {
		return object{"command_name": name, "command_status": "SUCCEEDED", "command_result": result}
	}
	oneStep := func(kind, step string, priority int) object {
		steps := object{"generic": []object{{"interface": "deploy", "step": step, "priority": priority}}}
		return succeeded("get_"+kind+"_steps", object{kind + "_steps": steps, "hardware_manager_version": object{"generic": "1"}})
	}
	switch command.Name {
	case "clean.get_clean_steps":
		return oneStep("clean", "erase_devices_metadata", 99), nil
	case "deploy.get_deploy_steps":
		return oneStep("deploy", "write_image", 80), nil
	case "clean.execute_clean_step":
		return succeeded("execute_clean_step", object{"clean_step": command.Params.Step}), a.writeDisk(ctx, "blank")
	case "deploy.execute_deploy_step":
		return succeeded("execute_deploy_step", object{"deploy_step": command.Params.Step}), a.writeDisk(ctx, "os")
	case "standby.power_off":
		return object{"command_name": "power_off", "command_status": "RUNNING"}, a.tellGuest(ctx, "shutdown")
	default:
		return nil, fmt.Errorf("unknown command %s", command.Name)
	}
}

// tellGuest makes the guest do something by itself; see [guest.KeyDo].
func (m *machine) tellGuest(ctx context.Context, action string) error {
	_, err := m.virt.KubevirtV1().VirtualMachineInstances(namespace).Patch(ctx, m.name, types.MergePatchType,
		annotationPatch(guest.KeyDo, action), metav1.PatchOptions{})
	return err
}

func (m *machine) rootClaim() string { return m.name + "-root" }

func (a *agent) writeDisk(ctx context.Context, content string) error {
	_, err := a.kube.CoreV1().PersistentVolumeClaims(namespace).Patch(ctx, a.rootClaim(), types.MergePatchType,
		annotationPatch(guest.KeyContent, content), metav1.PatchOptions{})
	return err
}
