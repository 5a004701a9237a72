package clients

import (
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// ironic is a standalone Ironic, with its API and conductor in one process.
type ironic struct {
	api harness.Client
	log *harness.Log
}

func startIronic(t *testing.T) *ironic {
	t.Helper()
	address := harness.FreeAddress(t)
	_, port, err := net.SplitHostPort(address)
	require.NoError(t, err)
	config := harness.File(t, strings.NewReplacer("$PORT", port, "$DIR", t.TempDir()).Replace(readFile(t, "testdata/ironic.conf")))
	harness.Start(t, python(t, "-c", "from ironic.cmd.dbsync import main; main()", "--config-file", config, "create_schema")).Finish(t, 0)

	api := harness.Client{URL: "http://" + address + "/v1", Header: http.Header{"X-Openstack-Ironic-Api-Version": {"1.82"}}}
	i := &ironic{api: api, log: &harness.Log{}}
	// PR_SET_PDEATHSIG with SIGKILL ends Ironic even if the test process crashes.
	command := python(t, "-c", "import ctypes; ctypes.CDLL(None).prctl(1, 9); from ironic.cmd.singleprocess import main; main()", "--config-file", config)
	command.Env = append(command.Env, "PYTHONWARNINGS=ignore")
	command.Stdout, command.Stderr = i.log, i.log
	process := harness.Start(t, command)
	harness.Eventually(t, func() bool {
		require.False(t, process.HasExited(), "Ironic has exited:\n%s", i.log)
		connection, err := net.Dial("tcp", address)
		return err == nil && connection.Close() == nil
	}, "Ironic does not start:\n%s", i.log)
	return i
}

// call sends a request such as "GET /nodes" and requires success. It repeats the request while the node is locked.
func (i *ironic) call(t *testing.T, request string, body any) document {
	t.Helper()
	var r harness.Response
	harness.Eventually(t, func() bool {
		r = i.api.Do(t, request, body)
		return r.Status != http.StatusConflict
	}, "%s: the node stays locked", request)
	require.Less(t, r.Status, http.StatusMultipleChoices, "%s: %s", request, r.Text)
	if r.Text == "" {
		return document{}
	}
	return parse(t, r.Text)
}

// node is a machine that Ironic manages.
type node struct {
	*machine
	ironic *ironic
	uuid   string
}

// enroll creates a node and makes it manageable.
func (i *ironic) enroll(t *testing.T, m *machine) *node {
	t.Helper()
	return i.enrollAs(t, m, username, password)
}

func (i *ironic) enrollAs(t *testing.T, m *machine, username, password string) *node {
	t.Helper()
	n := i.create(t, m, object{"driver": "redfish", "deploy_interface": "ramdisk", "driver_info": object{
		"redfish_address": m.URL, "redfish_system_id": systemURI, "redfish_username": username, "redfish_password": password, "redfish_verify_ca": false,
		"deploy_iso": serveISO(t, "installer after=0s then=stay"),
	}})
	n.provision(t, "manage", "manageable")
	return n
}

func (i *ironic) create(t *testing.T, m *machine, fields object) *node {
	t.Helper()
	n := &node{machine: m, ironic: i, uuid: i.call(t, "POST /nodes", fields).at("uuid").(string)}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("Ironic's log of the node:\n%s", n.ironicLog())
		}
	})
	return n
}

func (n *node) ironicLog() string {
	var own strings.Builder
	for line := range strings.Lines(n.ironic.log.String()) {
		if strings.Contains(line, n.uuid) && !strings.Contains(line, "wsgi.server") {
			own.WriteString(line)
		}
	}
	return own.String()
}

// call sends a request such as "GET /states", relative to the node.
func (n *node) call(t *testing.T, request string, body any) document {
	t.Helper()
	method, path, _ := strings.Cut(request, " ")
	return n.ironic.call(t, method+" /nodes/"+n.uuid+path, body)
}

func (n *node) set(t *testing.T, path string, value any) {
	t.Helper()
	n.call(t, "PATCH", []object{{"op": "add", "path": path, "value": value}})
}

// waitIdle waits until the conductor has released the node, and returns it.
func (n *node) waitIdle(t *testing.T) (state document) {
	t.Helper()
	poll.Until(t, func() bool {
		state = n.call(t, "GET", nil)
		return state.at("reservation") == nil
	}, harness.Timeout, 300*time.Millisecond, "the conductor does not finish")
	return state
}

// change requests a target for one of the node's states, requires success and returns the node.
func (n *node) change(t *testing.T, state string, target any) document {
	t.Helper()
	n.call(t, "PUT /states/"+state, object{"target": target})
	after := n.waitIdle(t)
	require.Nil(t, after.at("last_error"), "%s: %v", state, target)
	return after
}

// provision starts a transition and waits for a provision state.
func (n *node) provision(t *testing.T, verb, want string) {
	t.Helper()
	n.call(t, "PUT /states/provision", object{"target": verb})
	harness.Eventually(t, func() bool { return n.isIn(t, want) }, "the node does not become %s", want)
}

// isIn reports whether the node rests in a provision state. It fails the test if the node has an error.
func (n *node) isIn(t *testing.T, provisionState string) bool {
	t.Helper()
	state := n.waitIdle(t)
	require.Nil(t, state.at("last_error"))
	return state.at("provision_state") == provisionState
}

// requirePowerFailure requires that a power-off times out, and that Ironic still takes the node for on.
func (n *node) requirePowerFailure(t *testing.T, target string) {
	t.Helper()
	n.call(t, "PUT /states/power", object{"target": target, "timeout": 8})
	state := n.waitIdle(t)
	require.Equal(t, "power on", state.at("power_state"), "after %q", target)
	require.Contains(t, state.at("last_error"), "Failed to set node power state to power off")
}
