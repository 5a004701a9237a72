package e2e

import (
	"crypto/tls"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// configYAML returns a configuration for namespaces cp1 and cp2.
func configYAML(password string) string {
	return fmt.Sprintf(`
system_id_convention: enhanced
chassis:
  - {name: cp1, namespace: cp1, service_account: unused}
  - {name: cp2, namespace: cp2, service_account: unused, vm_selector: {labels: {exposed: "yes"}}}
authentication:
  users:
    - {username: operator1, password: %q, chassis: [cp1, cp2]}
`, password)
}

// writeFile replaces the file in one step, so that a running server never reads it empty.
func writeFile(t testing.TB, path, text string) {
	t.Helper()
	require.NoError(t, os.WriteFile(path+".new", []byte(text), 0o600))
	require.NoError(t, os.Rename(path+".new", path))
}

// waitForOutput waits for text, which reaches the test some time after the program has written it.
func waitForOutput(t testing.TB, output *Log, text string) {
	t.Helper()
	poll.Until(t, func() bool { return strings.Contains(output.String(), text) }, waitTimeout, 10*time.Millisecond, "no output has %q", text)
}

// startOddCluster simulates OddFleet and writes its kubeconfig.
func startOddCluster(t testing.TB) (server *sim.Server, kubeconfig string) {
	t.Helper()
	server, err := sim.Start(t.Context(), sim.Options{Fleet: OddFleet(t)})
	require.NoError(t, err)
	t.Cleanup(server.Close)
	text, err := server.Kubeconfig()
	require.NoError(t, err)
	kubeconfig = filepath.Join(t.TempDir(), "kubeconfig")
	writeFile(t, kubeconfig, string(text))
	return server, kubeconfig
}

// Default passwords do not work. The kubelet's symlink swap triggers a reload, and an invalid file is ignored.
func TestAccountsFollowTheConfigurationFile(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	mount := t.TempDir()
	publish := func(name, password string) {
		require.NoError(t, os.Mkdir(filepath.Join(mount, name), 0o700))
		writeFile(t, filepath.Join(mount, name, "config.yaml"), configYAML(password))
		require.NoError(t, os.Symlink(name, filepath.Join(mount, "..tmp")))
		require.NoError(t, os.Rename(filepath.Join(mount, "..tmp"), filepath.Join(mount, "..data")))
	}
	publish("..first", "password-A")
	require.NoError(t, os.Symlink(filepath.Join("..data", "config.yaml"), filepath.Join(mount, "config.yaml")))
	p, e := Serving(t, []string{"CONFIG_PATH=" + filepath.Join(mount, "config.yaml")}, "--kubeconfig", kubeconfig)

	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-A"))
	for user, password := range map[auth.UserName]string{"admin": "password", "root": "calvin", "operator1": "operator1", "Administrator": "admin"} {
		require.Equal(t, http.StatusUnauthorized, e.Status(t, "/Systems", user, password), user)
	}
	publish("..second", "password-B")
	poll.Until(t, func() bool { return e.Status(t, "/Systems", "operator1", "password-B") == http.StatusOK }, waitTimeout, 100*time.Millisecond)
	require.Equal(t, http.StatusUnauthorized, e.Status(t, "/Systems", "operator1", "password-A"))

	require.NoError(t, os.Mkdir(filepath.Join(mount, "..third"), 0o700))
	writeFile(t, filepath.Join(mount, "..third", "config.yaml"), "chassis: [")
	require.NoError(t, os.Symlink("..third", filepath.Join(mount, "..tmp")))
	require.NoError(t, os.Rename(filepath.Join(mount, "..tmp"), filepath.Join(mount, "..data")))
	poll.Until(t, func() bool { return strings.Contains(p.Log.String(), "failed to reload configuration") }, waitTimeout, 50*time.Millisecond)
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-B"))
	reloadFailedIs := func(value string) bool {
		_, text := e.get(t, e.Metrics+"/metrics", "", "")
		return strings.Contains(text, "\nkubevirt_redfish_config_reload_failed "+value)
	}
	poll.Until(t, func() bool { return reloadFailedIs("1") }, waitTimeout, 100*time.Millisecond)
	publish("..fourth", "password-B")
	poll.Until(t, func() bool { return reloadFailedIs("0") }, waitTimeout, 100*time.Millisecond)
	require.NotContains(t, p.Log.String(), "password-", "no credential is logged")
	require.Equal(t, 0, p.Terminate(t))
}

func TestInvalidConfigurationPreventsStartup(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	dir := t.TempDir()
	path := filepath.Join(dir, "config.yaml")
	cases := map[string]struct {
		text, wantMessage string
		code              int
	}{
		"no file":            {"", "config.yaml", 2},
		"no users":           {"chassis: [{name: a, namespace: a}]\nauthentication: {users: []}\n", "authentication.users", 2},
		"unknown chassis":    {strings.Replace(configYAML("password-A"), "[cp1, cp2]", "[cp3]", 1), "cp3", 2},
		"typo in a user":     {strings.Replace(configYAML("password-A"), "password:", "pasword:", 1), "pasword", 2},
		"typo in tls":        {configYAML("password-A") + "server: {tls: {enable: false}}\n", "enable", 2},
		"missing key files":  {configYAML("password-A") + "server: {tls: {enabled: true, cert_file: /absent/tls.crt, key_file: /absent/tls.key}}\n", "/absent/tls.crt", 1},
		"unknown convention": {strings.Replace(configYAML("password-A"), "enhanced", "modern", 1), "system_id_convention", 2},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			_ = os.Remove(path)
			if c.text != "" {
				writeFile(t, path, c.text)
			}
			p := Run(t, nil, "serve", "--config", path, "--kubeconfig", kubeconfig, "--listen", FreeAddress(t), "--metrics-listen", FreeAddress(t))
			require.Equal(t, c.code, p.Exit(t), p.Log.String())
			require.Contains(t, p.Log.String(), c.wantMessage)
			require.Contains(t, p.Log.String(), "kubevirt-redfish: ")
			require.NotContains(t, p.Log.String(), "goroutine")
		})
	}
}

// The warning names the nearest known key. Flags override the environment and the file.
func TestUnknownKeysWarnAndFlagsWin(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A")+"datavolume: {storage_clas: fast}\nserver: {port: 1}\n")
	env := []string{
		"KUBEVIRT_REDFISH_SERVER_PORT=2", "KUBEVIRT_REDFISH_SERVICE_HOST=10.0.0.1", "KUBEVIRT_REDFISH_PORT=tcp://10.0.0.1:8443", "LOG_LEVEL=info",
	}
	p, e := Serving(t, env, "--config", path, "--kubeconfig", kubeconfig)
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-A"))
	waitForOutput(t, p.Log, "storage_class")
}

// Liveness and the service root work throughout, and metrics report the outage.
func TestReadinessWaitsForSyncAndSurvivesAnAPIOutage(t *testing.T) {
	t.Parallel()
	server, kubeconfig := startOddCluster(t)
	allow := server.Faults().Add(sim.Rule{Verb: "list", Resource: "virtualmachineinstances", Status: http.StatusServiceUnavailable})
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A"))
	address, metrics := FreeAddress(t), FreeAddress(t)
	Run(t, nil, "serve", "--config", path, "--kubeconfig", kubeconfig, "--listen", address, "--metrics-listen", metrics)
	e := Endpoint{URL: "https://" + address, Metrics: "http://" + metrics}
	statusOf := func(url string) int { status, _ := e.get(t, url, "", ""); return status }
	eventually(t, "the server is live", func() bool { return statusOf(e.Metrics+"/healthz") == http.StatusOK })
	eventually(t, "the service root responds", func() bool { return statusOf(e.URL+"/redfish/v1/") == http.StatusOK })
	require.Equal(t, http.StatusServiceUnavailable, statusOf(e.Metrics+"/readyz"))
	require.Equal(t, http.StatusServiceUnavailable, e.Status(t, "/Systems", "operator1", "password-A"))
	allow()
	e.waitReady(t)
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems/cp1.node-0", "operator1", "password-A"))

	server.Faults().Add(sim.Rule{Drop: true})
	var text string
	eventually(t, "the server detects the outage", func() bool {
		dropWatches(server)
		_, text = e.get(t, e.Metrics+"/metrics", "", "")
		return strings.Contains(text, "\nkubevirt_redfish_api_up 0\n")
	})
	require.Equal(t, http.StatusOK, statusOf(e.Metrics+"/readyz"))
	require.Equal(t, http.StatusOK, statusOf(e.Metrics+"/healthz"))
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems/cp1.node-0", "operator1", "password-A"))
	for _, metric := range []string{
		`kubevirt_redfish_http_requests_total{method="GET",route="/redfish/v1/Systems/{SystemId}",status="200"}`,
		"kubevirt_redfish_http_request_duration_seconds_count{", "kubevirt_redfish_api_requests_total{", "kubevirt_redfish_watch_lag_seconds_count ",
		"kubevirt_redfish_build_info{version=",
	} {
		require.Contains(t, text, metric)
	}
}

func TestPprofIsServedOnlyOnLoopback(t *testing.T) {
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A"))
	address := FreeAddress(t)
	p, e := Serving(t, []string{"KUBEVIRT_REDFISH_METRICS_PPROF=" + address}, "--config", path, "--kubeconfig", kubeconfig)
	status, text := e.get(t, "http://"+address+"/debug/pprof/goroutine?debug=1", "", "")
	require.Equal(t, http.StatusOK, status)
	require.Contains(t, text, "goroutine profile")
	for _, other := range []string{e.Metrics, e.URL} {
		status, _ := e.get(t, other+"/debug/pprof/", "operator1", "password-A")
		require.Equal(t, http.StatusNotFound, status)
	}
	require.Equal(t, 0, p.Terminate(t))
	rejected := Run(t, []string{"KUBEVIRT_REDFISH_METRICS_PPROF=:6060"}, "serve", "--config", path, "--kubeconfig", kubeconfig)
	require.Equal(t, 2, rejected.Exit(t))
	require.Contains(t, rejected.Log.String(), "loopback")
}

// slowReset starts a power-on that blocks until allow is called. result receives its status.
func (e Endpoint) slowReset(t testing.TB, server *sim.Server) (allow func(), result <-chan int) {
	t.Helper()
	allow = server.Faults().Add(sim.Rule{Resource: "virtualmachines/start", Latency: time.Hour})
	status := make(chan int, 1)
	go func() {
		//nolint:testifylint // it only asserts that the request could be made
		code, _ := e.do(t, http.MethodPost, e.URL+"/redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", "operator1", "password-A", `{"ResetType":"On"}`)
		status <- code
	}()
	poll.Until(t, func() bool {
		_, text := e.get(t, e.Metrics+"/metrics", "", "")
		return strings.Contains(text, "kubevirt_redfish_http_requests_running 1")
	}, waitTimeout, 10*time.Millisecond)
	return allow, status
}

func TestSIGTERMDrainsRequests(t *testing.T) {
	t.Parallel()
	server, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A"))
	p, e := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems", "operator1", "password-A"))
	allow, result := e.slowReset(t, server)
	require.NoError(t, p.Signal(syscall.SIGTERM))
	poll.Until(t, func() bool { return strings.Contains(p.Log.String(), "draining requests") }, waitTimeout, 10*time.Millisecond)
	allow()
	require.Equal(t, 0, p.Exit(t))
	require.Equal(t, http.StatusNoContent, <-result)
}

func TestNothingAcceptedIsLostWhenTheProcessIsKilled(t *testing.T) {
	t.Parallel()
	server, kubeconfig := startOddCluster(t)
	client := virtClient(t, server)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A"))
	args := []string{"--config", path, "--kubeconfig", kubeconfig}
	p, e := Serving(t, nil, args...)
	reset := func(resetType string) int {
		status, text := e.do(t, http.MethodPost, e.URL+"/redfish/v1/Systems/cp2.stubborn/Actions/ComputerSystem.Reset", "operator1", "password-A", `{"ResetType":"`+resetType+`"}`)
		require.Less(t, status, 300, text)
		return status
	}
	require.Equal(t, http.StatusNoContent, reset("GracefulShutdown"))
	require.Equal(t, http.StatusAccepted, reset("On"))
	before := vmiUID(t, client, "cp2", "stubborn")
	p.Kill()

	_, e = Serving(t, nil, args...)
	status, text := e.get(t, e.URL+"/redfish/v1/Systems/cp2.stubborn", "operator1", "password-A")
	require.Equal(t, http.StatusOK, status)
	require.Contains(t, text, "The power-on waits")
	shutDown := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"shutdown"}}}`, guest.KeyDo)
	_, err := client.KubevirtV1().VirtualMachineInstances("cp2").Patch(t.Context(), "stubborn", types.MergePatchType, shutDown, metav1.PatchOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool {
		_, text := e.get(t, e.URL+"/redfish/v1/Systems/cp2.stubborn", "operator1", "password-A")
		return strings.Contains(text, `"PowerState":"On"`) && !strings.Contains(text, "The power-on waits") // the old guest is On too
	}, waitTimeout, 20*time.Millisecond)
	require.NotEqual(t, before, vmiUID(t, client, "cp2", "stubborn"))
}

// Shutdown takes bounded time and still exits with 0.
func TestSIGTERMDisconnectsAStuckClient(t *testing.T) {
	tier.Full(t, "waits for the shutdown timeout")
	t.Parallel()
	_, kubeconfig := startOddCluster(t)
	path := filepath.Join(t.TempDir(), "config.yaml")
	writeFile(t, path, configYAML("password-A"))
	p, e := Serving(t, nil, "--config", path, "--kubeconfig", kubeconfig)
	connection, err := (&tls.Dialer{Config: &tls.Config{InsecureSkipVerify: true}}).DialContext(t.Context(), "tcp", strings.TrimPrefix(e.URL, "https://"))
	require.NoError(t, err)
	defer func() { _ = connection.Close() }()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, e.URL+"/redfish/v1/Systems/cp1.node-1/Actions/ComputerSystem.Reset", nil)
	require.NoError(t, err)
	r.SetBasicAuth("operator1", "password-A")
	_, err = fmt.Fprintf(connection, "POST %s HTTP/1.1\r\nHost: bmc\r\nAuthorization: %s\r\nContent-Length: 50\r\n\r\n{", r.URL.Path, r.Header.Get("Authorization"))
	require.NoError(t, err)
	poll.Until(t, func() bool {
		_, text := e.get(t, e.Metrics+"/metrics", "", "")
		return strings.Contains(text, "kubevirt_redfish_http_requests_running 1")
	}, waitTimeout, 10*time.Millisecond)
	require.Equal(t, 0, p.Terminate(t))
	require.Contains(t, p.Log.String(), "drain timed out")
}

func TestSimulationPrintsABanner(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "password")
	writeFile(t, file, "open sesame\n")
	p, e := Serving(t, nil, "--simulate", "--admin-password-file", file)
	require.Equal(t, http.StatusOK, e.Status(t, "/Systems/cp1.node-0", "admin", "open sesame"))
	for _, text := range []string{e.URL + "/redfish/v1/", "cp1.node-0", "cp1.node-1", "cp1.node-2", "admin", "curl"} {
		waitForOutput(t, p.Out, text)
	}
	require.Equal(t, 0, p.Terminate(t))
}
