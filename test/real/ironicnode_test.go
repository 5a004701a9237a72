package real

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"github.com/stretchr/testify/require"
)

// ironicNode is a VM that Ironic manages. The node has the VM's name.
type ironicNode struct {
	*vm
	mac string
}

// nodeState has the fields that the tests read of a node.
type nodeState struct {
	ProvisionState string                `json:"provision_state"`
	PowerState     string                `json:"power_state"`
	LastError      string                `json:"last_error"`
	DeployStep     struct{ Step string } `json:"deploy_step"`
}

// enroll creates the node and its port, as Metal3 does for a BareMetalHost.
func enroll(v *vm) ironicNode {
	v.t.Helper()
	mac := kubectl(v.t, "-n", v.namespace, "get", "vm", v.name, "-o", "jsonpath={.spec.template.spec.domain.devices.interfaces[0].macAddress}")
	var created struct{ UUID string }
	require.NoError(v.t, json.Unmarshal(ironicCall(v.t, http.MethodPost, "/nodes", object{
		"name":   v.name,
		"driver": "redfish",
		"driver_info": object{
			"redfish_address":   v.cluster.bmc,
			"redfish_system_id": v.system().Path,
			"redfish_username":  "admin",
			"redfish_password":  v.cluster.password,
			"redfish_verify_ca": false,
		},
		// Without a hint, the agent ignores disks below 4 GB.
		"properties": object{"capabilities": "boot_mode:uefi", "root_device": object{"name": "/dev/vda"}},
	}), &created))
	ironicCall(v.t, http.MethodPost, "/ports", object{"node_uuid": created.UUID, "address": mac})
	return ironicNode{v, mac}
}

// ask sends a request whose path is relative to the node.
func (n ironicNode) ask(method, path string, body any) []byte {
	n.t.Helper()
	return ironicCall(n.t, method, "/nodes/"+n.name+path, body)
}

// state fails the test if the node has an error.
func (n ironicNode) state() nodeState {
	n.t.Helper()
	var s nodeState
	require.NoError(n.t, json.Unmarshal(n.ask(http.MethodGet, "?fields=provision_state,power_state,last_error,deploy_step", nil), &s))
	require.Empty(n.t, s.LastError, "in the state %s", s.ProvisionState)
	return s
}

func (n ironicNode) lastHeartbeat() string {
	n.t.Helper()
	var node struct {
		Info struct {
			Heartbeat string `json:"agent_last_heartbeat"`
		} `json:"driver_internal_info"`
	}
	require.NoError(n.t, json.Unmarshal(n.ask(http.MethodGet, "?fields=driver_internal_info", nil), &node))
	return node.Info.Heartbeat
}

// provision starts a transition and waits for a provision state. The timeout applies to each step on the way.
func (n ironicNode) provision(verb, want string) {
	n.t.Helper()
	start := time.Now()
	n.ask(http.MethodPut, "/states/provision", object{"target": verb})
	for s := n.state(); s.ProvisionState != want; {
		previous := s
		s = await(n.t, "the node to become "+want, n.state, func(s nodeState) bool { return s != previous })
	}
	n.t.Logf("%s took %s", verb, time.Since(start).Round(time.Second))
}

// setImage names the disk image for the next deployment. Ironic forgets it at the end of each.
func (n ironicNode) setImage() {
	n.t.Helper()
	image, err := os.ReadFile(filepath.Join(labState, "ironic/images/disk.img"))
	require.NoError(n.t, err)
	n.ask(http.MethodPatch, "", []object{{"op": "add", "path": "/instance_info", "value": object{
		"image_source":        "http://" + ironicFilesAddress + "/images/disk.img",
		"image_type":          "whole-disk",
		"image_disk_format":   "raw",
		"image_os_hash_algo":  "sha256",
		"image_os_hash_value": fmt.Sprintf("%x", sha256.Sum256(image)),
	}}})
}
