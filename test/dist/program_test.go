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
func requireWorkingProgram(t *testing.T, program string) {
	t.Helper()
	s := shell{dir: t.TempDir()}
	require.Contains(t, s.run(t, program, "version"), "kubevirt-redfish "+version+" ")

	serve := s.command(t, program, "serve", "--simulate", "--listen", "127.0.0.1:0", "--metrics-listen", "127.0.0.1:0")
	serve.Env = []string{"HOME=" + s.dir}
	banner := startUntil(t, serve, `(?s)https://(\S+/redfish/v1/).*\n +password +(\S+)\n`)
	vm := "https://admin:" + banner[2] + "@" + banner[1] + "Systems/cp1.node-1"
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
