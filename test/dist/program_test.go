package dist

import (
	"net/http"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// requireWorkingProgram follows the README's quick start in an empty directory. The program and its Redfish service must
// report the version want.
// licenses are those of the console libraries that the program must serve, or empty if it must have none.
func requireWorkingProgram(t *testing.T, program, want, licenses string) {
	t.Helper()
	require.Contains(t, harness.Isolated(t).Run(t, program, "version"), "kubevirt-redfish "+want+" ")

	serve := harness.Program(program).Start(t, nil, "serve", "--simulate", "--listen", "127.0.0.1:0", "--metrics-listen", "127.0.0.1:0")
	banner := waitForOutput(t, serve, `(?s)(https://\S+)/redfish/v1/.*\n +password +(\S+)\n`)
	server := harness.Client{URL: banner[1]}
	vm := server.As("admin", banner[2]).At("/redfish/v1/Systems/cp1.node-1")
	powerState := func() any { return vm.Do(t, "GET", nil).Body["PowerState"] }
	harness.Eventually(t, func() bool { return powerState() == "Off" }, "the VM is not served")
	manager := server.As("admin", banner[2]).Get(t, "/redfish/v1/Managers/cp1.node-1")
	require.Equal(t, want, manager.Body["FirmwareVersion"])
	require.Contains(t, vm.Do(t, "GET", nil).Text, `"ServerVersion":"`+version+`"`)
	reset := vm.Do(t, "POST /Actions/ComputerSystem.Reset", harness.Raw(`{"ResetType": "On"}`))
	require.Equal(t, http.StatusNoContent, reset.Status, reset.Text)
	harness.Eventually(t, func() bool { return powerState() == "On" }, "the VM does not power on")
	requireWebUI(t, server.At("/ui/"), licenses)
}

func requireWebUI(t *testing.T, ui harness.Client, licenses string) {
	t.Helper()
	library := http.StatusNotFound
	if licenses != "" {
		library = http.StatusOK
		require.Equal(t, licenses, ui.Get(t, "lib/LICENSES.txt").Text)
	}
	for name, want := range map[string]int{
		"": http.StatusOK, "console/console.js": http.StatusOK,
		"lib/LICENSES.txt": library, "lib/novnc/core/rfb.js": library, "lib/novnc/vendor/pako/lib/zlib/inflate.js": library,
		"lib/xterm/xterm.js": library, "lib/xterm/xterm.css": library, "lib/xterm/addon-fit.js": library,
	} {
		require.Equal(t, want, ui.Do(t, "GET "+name, nil).Status, ui.URL+name)
	}
}

// waitForOutput waits until a server's output matches pattern, and returns the submatches.
func waitForOutput(t *testing.T, server *harness.Process, pattern string) (match []string) {
	t.Helper()
	harness.Eventually(t, func() bool {
		match = regexp.MustCompile(pattern).FindStringSubmatch(server.Text())
		return match != nil
	}, "the server does not start:\n%s", server.Out)
	return match
}
