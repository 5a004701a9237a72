package clients

import (
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// ansibleCommand runs Debian's Ansible, or the current one if ANSIBLE_ROOT is the output of install-ansible.sh.
func ansibleCommand(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	root := os.Getenv("ANSIBLE_ROOT")
	if root == "" {
		own := []string{installed(t, "usr/bin/ansible"), "--extra-vars", "ansible_python_interpreter=" + installed(t, "usr/bin/python3")}
		return python(t, append(own, args...)...)
	}
	testdata, err := filepath.Abs("testdata")
	require.NoError(t, err)
	shell := harness.Isolated(t)
	shell = shell.With("PATH=/usr/bin:/bin", "TMPDIR="+shell.Dir, "LC_ALL=C.UTF-8", "PYTHONPATH="+testdata, "PYTHONPYCACHEPREFIX="+root+"/pycache")
	own := []string{root + "/bin/ansible", "--extra-vars", "ansible_python_interpreter=" + root + "/bin/python3"}
	command := shell.Command(t.Context(), root+"/bin/python3", append(own, args...)...)
	command.WaitDelay = time.Second // a child of a killed client may keep its output open
	return command
}

// ansible runs a module of community.general, requires success and returns the module's result.
func (r replica) ansible(t *testing.T, module string, args object) document {
	t.Helper()
	all := object{"baseuri": r.address(), "timeout": 60}
	if args["auth_token"] == nil {
		all["username"], all["password"] = username, password
	}
	maps.Copy(all, args)
	command := ansibleCommand(t, "localhost", "--inventory", "localhost,", "--connection", "local", "--tree", "results",
		"--module-name", "community.general."+module, "--args", toJSON(t, all))
	config := filepath.Join(command.Dir, "ansible.cfg") // Ansible requires the extension
	require.NoError(t, os.WriteFile(config, nil, 0o600))
	command.Env = append(command.Env, "ANSIBLE_CONFIG="+config, "ANSIBLE_REMOTE_TMP="+command.Dir, "ANSIBLE_NO_TARGET_SYSLOG=1")
	harness.Start(t, command).Finish(t, 0)
	return parse(t, readFile(t, filepath.Join(command.Dir, "results", "localhost")))
}

// ansibleChange runs a command on the system or its manager, and returns whether the module reports a change.
func (r replica) ansibleChange(t *testing.T, module, command string, args object) bool {
	t.Helper()
	all := object{"category": "Systems", "resource_id": systemID, "command": command}
	maps.Copy(all, args)
	return r.ansible(t, module, all).at("changed") == true
}

func TestAnsibleSwitchesPower(t *testing.T) {
	m := newMachine(t)
	require.True(t, m.ansibleChange(t, "redfish_command", "SetOneTimeBoot", object{"bootdevice": "Pxe"}))
	require.True(t, m.ansibleChange(t, "redfish_command", "PowerOn", nil))
	m.waitBoots(t, "nic")
	require.False(t, m.ansibleChange(t, "redfish_command", "PowerOn", nil))
	require.True(t, m.ansibleChange(t, "redfish_command", "PowerReboot", nil))
	m.waitBoots(t, "nic", "root")
	m.requireCleanShutdown(t)
	require.True(t, m.ansibleChange(t, "redfish_command", "PowerForceOff", nil))
	m.waitOff(t)
}

func TestAnsibleInstallsFromAnISO(t *testing.T) {
	for _, category := range []string{"Systems", "Manager"} {
		t.Run(category, func(t *testing.T) {
			m := newMachine(t)
			iso := serveISO(t, "installer after=2s then=reboot")
			insert := object{"category": category, "virtual_media": object{"image_url": iso, "media_types": []string{"CD", "DVD"}}}
			require.True(t, m.ansibleChange(t, "redfish_command", "VirtualMediaInsert", insert))
			require.False(t, m.ansibleChange(t, "redfish_command", "VirtualMediaInsert", insert))
			require.True(t, m.ansibleChange(t, "redfish_command", "SetOneTimeBoot,PowerOn", object{"bootdevice": "Cd"}))
			m.waitBoots(t, "cd", "root")
			require.Contains(t, m.guestLog(t), "installed=root")
			require.True(t, m.ansibleChange(t, "redfish_command", "VirtualMediaEject", object{"category": category, "virtual_media": object{"image_url": iso}}))
			m.waitEjected(t)
		})
	}
}

func TestAnsibleSetsTheIndicator(t *testing.T) {
	m := newMachine(t)
	require.True(t, m.ansibleChange(t, "redfish_command", "IndicatorLedBlink", nil))
	m.requireStored(t, "IndicatorLED", "Blinking")
	require.False(t, m.ansibleChange(t, "redfish_command", "IndicatorLedBlink", nil))
	require.True(t, m.ansibleChange(t, "redfish_command", "IndicatorLedOff", nil))
	require.Equal(t, "Off", m.get(t, systemPath).at("IndicatorLED"))
}

func TestAnsibleUsesSessions(t *testing.T) {
	m := newMachine(t)
	session := m.ansible(t, "redfish_command", object{"category": "Sessions", "command": "CreateSession"})
	token, uri := session.at("session", "token"), session.at("session", "uri")
	require.True(t, m.ansibleChange(t, "redfish_command", "PowerOn", object{"auth_token": token}))
	m.waitBoots(t, "root")
	require.Equal(t, uri, m.get(t, "/SessionService/Sessions").at("Members", 0, "@odata.id"))
	m.ansible(t, "redfish_command", object{"category": "Sessions", "command": "DeleteSession", "auth_token": token, "session_uri": uri})
	require.Equal(t, http.StatusNotFound, m.Do(t, "GET "+uri.(string), nil).Status)
}

func TestAnsibleGathersAllSystemFacts(t *testing.T) {
	m := newMachine(t, running)
	facts := document{m.ansible(t, "redfish_info", object{"category": "Systems", "command": "all"}).at("redfish_facts")}
	// Debian's release finds no storage controllers, because it reads only the deprecated property StorageControllers.
	for fact, want := range map[string]string{
		"system": `"SerialNumber":"SN-0001"`, "cpu": `"TotalCores":4`, "memory": `"CapacityMiB":16384`, "nic": `"MACAddress":"02:00:00:00:00:01"`,
		"disk": `"CapacityBytes":128849018880`, "bios_attribute": `"BootMode":"UEFI"`, "boot_order": "root",
		"boot_override": `"BootSourceOverrideEnabled":"Disabled"`, "health_report": `"Health":"OK"`, "virtual_media": `"CD"`,
	} {
		require.Equal(t, true, facts.at(fact, "ret"), "%s: %v", fact, facts.at(fact))
		require.Contains(t, toJSON(t, facts.at(fact, "entries", 0)), want, fact)
	}
}

// Current releases fail if one of two optional properties is absent.
func TestAnsibleGathersEverything(t *testing.T) {
	for category, want := range map[string]map[string]string{
		"Systems": {"power_restore_policy": `"LastState"`},
		"Manager": {"service_id": `"service_identification":null`},
		"all":     {"power_restore_policy": `"LastState"`, "service_id": `"service_identification":null`},
	} {
		t.Run(category, func(t *testing.T) {
			if os.Getenv("ANSIBLE_ROOT") == "" {
				t.Skip("needs a current Ansible: make test-clients")
			}
			m := newMachine(t, running, func(vm *virtv1.VirtualMachine) { vm.Annotations = map[string]string{markers.Credentials: "node-bmc"} })
			harness.Eventually(t, func() bool { return m.As("node", password).Do(t, "GET "+systemURI, nil).Status == http.StatusOK }, "the VM's login is not loaded")
			// The module needs the option manager if the user sees several.
			for _, args := range []object{{"manager": systemID}, {"username": "node"}} {
				maps.Copy(args, object{"category": category, "command": "all"})
				facts := m.ansible(t, "redfish_info", args)
				for fact, value := range want {
					require.Contains(t, toJSON(t, facts.at("redfish_facts", fact)), value)
				}
			}
		})
	}
}

func TestAnsibleReadsLogs(t *testing.T) {
	m := newMachine(t)
	m.reset(t, "On")
	// The module reads the first manager.
	logs := m.ansible(t, "redfish_info", object{"category": "Manager", "command": "GetLogs"})
	require.Contains(t, logs.at("redfish_facts", "log", "entries", 0, "Entries", 0, "Message"), "Reset", toJSON(t, logs.value))
}

func TestAnsibleConfiguresFirmware(t *testing.T) {
	m := newMachine(t)
	legacy := object{"bios_attributes": object{"BootMode": "Legacy"}}
	require.True(t, m.ansibleChange(t, "redfish_config", "SetBiosAttributes", legacy))
	m.reset(t, "On")
	m.waitBoots(t, "root")
	require.False(t, m.vmi(t).IsBootloaderEFI())
	require.False(t, m.ansibleChange(t, "redfish_config", "SetBiosAttributes", legacy))
}

func TestAnsibleSetsTheBootOrder(t *testing.T) {
	m := newMachine(t, func(vm *virtv1.VirtualMachine) {
		vm.Spec.Template.Spec.Domain.Devices.Interfaces[0].BootOrder = new(uint(2))
	})
	order := m.get(t, systemPath).at("Boot", "BootOrder").([]any)
	require.Len(t, order, 2)
	require.True(t, m.ansibleChange(t, "redfish_config", "SetBootOrder", object{"boot_order": []any{order[1], order[0]}}))
	m.reset(t, "On")
	m.waitBoots(t, "nic")
}
