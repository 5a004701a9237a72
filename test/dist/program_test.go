package dist

import (
	"crypto/tls"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	timeout  = time.Minute
	interval = 50 * time.Millisecond
)

// requireWorkingProgram checks the program's version, and follows the README's quick start in an empty directory.
// licenses are those of the console libraries that the program must serve, or empty if it must have none.
func requireWorkingProgram(t *testing.T, program, licenses string) {
	t.Helper()
	s := shell{dir: t.TempDir()}
	require.Contains(t, s.run(t, program, "version"), "kubevirt-redfish "+version+" ")

	serve := s.command(t, program, "serve", "--simulate", "--listen", "127.0.0.1:0", "--metrics-listen", "127.0.0.1:0")
	serve.Env = []string{"HOME=" + s.dir}
	banner := startUntil(t, serve, `(?s)https://(\S+)/redfish/v1/.*\n +password +(\S+)\n`)
	vm := "https://admin:" + banner[2] + "@" + banner[1] + "/redfish/v1/Systems/cp1.node-1"
	powerIs := func(state string) func() bool {
		return func() bool {
			_, body := send(t, http.MethodGet, vm, "")
			return strings.Contains(body, `"PowerState":"`+state+`"`)
		}
	}
	poll.Until(t, powerIs("Off"), timeout, interval, "the VM is not served")
	status, body := send(t, http.MethodPost, vm+"/Actions/ComputerSystem.Reset", `{"ResetType": "On"}`)
	require.Equal(t, http.StatusNoContent, status, body)
	poll.Until(t, powerIs("On"), timeout, interval, "the VM does not power on")
	requireWebUI(t, "https://"+banner[1]+"/ui/", licenses)
}

func requireWebUI(t *testing.T, url, licenses string) {
	t.Helper()
	library := http.StatusNotFound
	if licenses != "" {
		library = http.StatusOK
		_, served := send(t, http.MethodGet, url+"lib/LICENSES.txt", "")
		require.Equal(t, licenses, served)
	}
	for name, want := range map[string]int{
		"": http.StatusOK, "console/console.js": http.StatusOK,
		"lib/LICENSES.txt": library, "lib/novnc/core/rfb.js": library, "lib/novnc/vendor/pako/lib/zlib/inflate.js": library,
		"lib/xterm/xterm.js": library, "lib/xterm/xterm.css": library, "lib/xterm/addon-fit.js": library,
	} {
		status, _ := send(t, http.MethodGet, url+name, "")
		require.Equal(t, want, status, url+name)
	}
}

// startUntil starts a server, waits until its output matches pattern, and returns the submatches. The server is killed
// when the test ends.
func startUntil(t *testing.T, server *exec.Cmd, pattern string) (match []string) {
	t.Helper()
	output, err := os.Create(filepath.Join(t.TempDir(), "output"))
	require.NoError(t, err)
	server.Stdout, server.Stderr = output, output
	require.NoError(t, server.Start())
	t.Cleanup(func() {
		_, _ = server.Wait(), output.Close()
		if t.Failed() {
			t.Logf("output of %v:\n%s", server.Args, readFile(t, output.Name()))
		}
	})
	poll.Until(t, func() bool {
		match = regexp.MustCompile(pattern).FindStringSubmatch(string(readFile(t, output.Name())))
		return match != nil
	}, timeout, interval, "the server does not start")
	return match
}

var client = &http.Client{Timeout: timeout, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}

func send(t *testing.T, method, url, body string) (int, string) {
	t.Helper()
	request, err := http.NewRequestWithContext(t.Context(), method, url, strings.NewReader(body))
	require.NoError(t, err)
	request.Header.Set("Content-Type", "application/json")
	response, err := client.Do(request)
	require.NoError(t, err)
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	require.NoError(t, err)
	return response.StatusCode, string(text)
}
