package real

import (
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

type object = map[string]any

// resource has the properties that the tests read of any Redfish resource.
type resource struct {
	Path                  string `json:"@odata.id"`
	PowerState            string
	Boot                  struct{ BootSourceOverrideEnabled, BootSourceOverrideTarget string }
	Image                 string
	Inserted              bool
	SecureBootEnable      bool
	TaskState, TaskStatus string
	Messages              messages
	Status                struct {
		Health     string
		Conditions messages
	}
	SerialConsole struct{ WebSocket struct{ ConsoleURI string } }
	Oem           struct {
		KubeVirt struct{ GraphicalConsoleURI, ScreenshotURI string }
	}
}

type messages []struct{ Message string }

func (m messages) mention(text string) bool { return strings.Contains(fmt.Sprint(m), text) }

// bmcClient keeps its connections, so that the benchmarks time no handshake.
var bmcClient = &http.Client{Timeout: time.Minute, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

// request logs in as admin. A relative path is below the VM's ComputerSystem.
func (v *vm) request(method, path string, body any) harness.Response {
	v.t.Helper()
	if !strings.HasPrefix(path, "/") {
		path = strings.TrimSuffix("/redfish/v1/Systems/"+v.namespace+"."+v.name+"/"+path, "/")
	}
	return harness.Client{URL: v.cluster.bmc, HTTP: bmcClient}.As("admin", v.cluster.password).Do(v.t, method+" "+path, body)
}

// call is a request that has to succeed.
func (v *vm) call(method, path string, body any) resource {
	v.t.Helper()
	response := v.request(method, path, body)
	require.Less(v.t, response.Status, http.StatusMultipleChoices, "%s %s: %s", method, path, response.Text)
	var r resource
	if response.Text != "" {
		require.NoError(v.t, json.Unmarshal([]byte(response.Text), &r))
	}
	return r
}

func (v *vm) system() resource { return v.call(http.MethodGet, "", nil) }
func (v *vm) cd() resource     { return v.call(http.MethodGet, "VirtualMedia/Cd", nil) }

func (v *vm) reset(resetType string) {
	v.t.Helper()
	v.call(http.MethodPost, "Actions/ComputerSystem.Reset", object{"ResetType": resetType})
}

// resetUntil resets the VM and waits for a power state.
func (v *vm) resetUntil(resetType, state string) {
	v.t.Helper()
	v.reset(resetType)
	await(v.t, "PowerState "+state, v.system, func(r resource) bool { return r.PowerState == state })
}

// insert returns a function that reads the task.
func (v *vm) insert(media object) func() resource {
	v.t.Helper()
	task := v.call(http.MethodPost, "VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia", media)
	require.NotEmpty(v.t, task.Path)
	return func() resource { return v.call(http.MethodGet, task.Path, nil) }
}

func (v *vm) eject() {
	v.t.Helper()
	v.call(http.MethodPost, "VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", object{})
}

func (v *vm) override(enabled, target string) {
	v.t.Helper()
	v.call(http.MethodPatch, "", object{"Boot": object{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}})
}

func taskEnded(task resource) bool { return task.TaskState != "Running" && task.TaskState != "Pending" }

// bootOnce sends InsertMedia, Once Cd and On without a pause, as installers do, and then waits for the import.
func (v *vm) bootOnce(media object) {
	v.t.Helper()
	task := v.insert(media)
	v.override("Once", "Cd")
	v.reset("On")
	v.awaitImport(task)
}

func (v *vm) awaitImport(task func() resource) {
	v.t.Helper()
	ended := await(v.t, "the import", task, taskEnded)
	require.Equal(v.t, "Completed", ended.TaskState, "%+v", ended.Messages)
}
