package process

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Default passwords do not work. The kubelet's symlink swap triggers a reload, and an invalid file is ignored.
func TestAccountsFollowTheConfigurationFile(t *testing.T) {
	t.Parallel()
	kubeconfig := startCluster(t, "").kubeconfig
	mount := t.TempDir()
	publish := func(name, password string) {
		require.NoError(t, os.Mkdir(filepath.Join(mount, name), 0o700))
		writeFile(t, filepath.Join(mount, name, "config.yaml"), configYAML(password))
		require.NoError(t, os.Symlink(name, filepath.Join(mount, "..tmp")))
		require.NoError(t, os.Rename(filepath.Join(mount, "..tmp"), filepath.Join(mount, "..data")))
	}
	publish("..first", "password-A")
	require.NoError(t, os.Symlink(filepath.Join("..data", "config.yaml"), filepath.Join(mount, "config.yaml")))
	s := harness.Product(t).Serve(t, []string{"CONFIG_PATH=" + filepath.Join(mount, "config.yaml")}, "--kubeconfig", kubeconfig)

	operator(s).Get(t, "/Systems")
	for user, password := range map[string]string{"admin": "password", "root": "calvin", "operator1": "operator1", "Administrator": "admin"} {
		require.Equal(t, http.StatusUnauthorized, login(s, user, password).Do(t, "GET /Systems", nil).Status, user)
	}
	publish("..second", "password-B")
	// Each attempt before the reload counts toward a lockout.
	poll.Until(t, func() bool {
		return login(s, "operator1", "password-B").Do(t, "GET /Systems", nil).Status == http.StatusOK
	}, harness.Timeout, 100*time.Millisecond)
	require.Equal(t, http.StatusUnauthorized, operator(s).Do(t, "GET /Systems", nil).Status)

	require.NoError(t, os.Mkdir(filepath.Join(mount, "..third"), 0o700))
	writeFile(t, filepath.Join(mount, "..third", "config.yaml"), "chassis: [")
	require.NoError(t, os.Symlink("..third", filepath.Join(mount, "..tmp")))
	require.NoError(t, os.Rename(filepath.Join(mount, "..tmp"), filepath.Join(mount, "..data")))
	waitForOutput(t, s.Log, "failed to reload configuration")
	login(s, "operator1", "password-B").Get(t, "/Systems")
	waitForMetric(t, s, "\nkubevirt_redfish_config_reload_failed 1")
	publish("..fourth", "password-B")
	waitForMetric(t, s, "\nkubevirt_redfish_config_reload_failed 0")
	require.NotContains(t, s.Log.String(), "password-", "no credential is logged")
	require.Equal(t, 0, s.Terminate(t))
}

func TestInvalidConfigurationPreventsStartup(t *testing.T) {
	t.Parallel()
	cluster := startCluster(t, "")
	cluster.config = filepath.Join(t.TempDir(), "config.yaml")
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
			_ = os.Remove(cluster.config)
			if c.text != "" {
				writeFile(t, cluster.config, c.text)
			}
			p := harness.Product(t).Start(t, nil, cluster.serveArgs(t)...)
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
	c := startCluster(t, configYAML("password-A")+"datavolume: {storage_clas: fast}\nserver: {port: 1}\n")
	env := []string{
		"KUBEVIRT_REDFISH_SERVER_PORT=2", "KUBEVIRT_REDFISH_SERVICE_HOST=10.0.0.1", "KUBEVIRT_REDFISH_PORT=tcp://10.0.0.1:8443", "LOG_LEVEL=info",
	}
	s := c.serve(t, env...)
	operator(s).Get(t, "/Systems")
	waitForOutput(t, s.Log, "storage_class")
}

// Liveness and the service root work throughout, and metrics report the outage.
func TestReadinessWaitsForSyncAndSurvivesAnAPIOutage(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	allow := c.Faults().Add(sim.Rule{Verb: "list", Resource: "virtualmachineinstances", Status: http.StatusServiceUnavailable})
	s := harness.Product(t).Listen(t, harness.FreeAddress(t), nil, "serve", "--config", c.config, "--kubeconfig", c.kubeconfig)
	harness.Eventually(t, func() bool { return s.Metrics.Try(t, "GET /healthz", nil).Status == http.StatusOK }, "the server is live")
	harness.Eventually(t, func() bool { return s.Try(t, "GET /redfish/v1/", nil).Status == http.StatusOK }, "the service root responds")
	require.Equal(t, http.StatusServiceUnavailable, s.Metrics.Try(t, "GET /readyz", nil).Status)
	require.Equal(t, http.StatusServiceUnavailable, operator(s).Do(t, "GET /Systems", nil).Status)
	allow()
	s.WaitReady(t)
	operator(s).Get(t, "/Systems/cp1.node-0")

	c.Faults().Add(sim.Rule{Drop: true})
	var text string
	harness.Eventually(t, func() bool {
		simcluster.DropWatches(c.Server)
		text = s.Metrics.Get(t, "/metrics").Text
		return strings.Contains(text, "\nkubevirt_redfish_api_up 0\n")
	}, "the server detects the outage")
	require.Equal(t, http.StatusOK, s.Metrics.Try(t, "GET /readyz", nil).Status)
	require.Equal(t, http.StatusOK, s.Metrics.Try(t, "GET /healthz", nil).Status)
	operator(s).Get(t, "/Systems/cp1.node-0")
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
	c := startCluster(t, configYAML("password-A"))
	address := harness.FreeAddress(t)
	s := c.serve(t, "KUBEVIRT_REDFISH_METRICS_PPROF="+address)
	profiles := harness.Client{URL: "http://" + address}
	require.Contains(t, profiles.Get(t, "/debug/pprof/goroutine?debug=1").Text, "goroutine profile")
	for _, other := range []harness.Client{s.Metrics, s.Client} {
		require.Equal(t, http.StatusNotFound, other.As("operator1", "password-A").Do(t, "GET /debug/pprof/", nil).Status)
	}
	require.Equal(t, 0, s.Terminate(t))
	rejected := harness.Product(t).Start(t, []string{"KUBEVIRT_REDFISH_METRICS_PPROF=:6060"}, c.serveArgs(t)...)
	require.Equal(t, 2, rejected.Exit(t))
	require.Contains(t, rejected.Log.String(), "loopback")
}

func TestNothingAcceptedIsLostWhenTheProcessIsKilled(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	client := simcluster.Virt(t, c.Server)
	s := c.serve(t)
	reset := func(resetType string) int {
		return operator(s).Must(t, "POST /Systems/cp2.stubborn/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType}).Status
	}
	require.Equal(t, http.StatusNoContent, reset("GracefulShutdown"))
	require.Equal(t, http.StatusAccepted, reset("On"))
	before := simcluster.VMIUID(t, client, "cp2", "stubborn")
	s.Kill()

	s = c.serve(t)
	require.Contains(t, operator(s).Get(t, "/Systems/cp2.stubborn").Text, "The power-on waits")
	shutDown := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"shutdown"}}}`, guest.KeyDo)
	_, err := client.KubevirtV1().VirtualMachineInstances("cp2").Patch(t.Context(), "stubborn", types.MergePatchType, shutDown, metav1.PatchOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		text := operator(s).Try(t, "GET /Systems/cp2.stubborn", nil).Text
		return strings.Contains(text, `"PowerState":"On"`) && !strings.Contains(text, "The power-on waits") // the old guest is On too
	})
	require.NotEqual(t, before, simcluster.VMIUID(t, client, "cp2", "stubborn"))
}

func TestSimulationPrintsABanner(t *testing.T) {
	t.Parallel()
	file := harness.File(t, "open sesame\n")
	s := harness.Product(t).Serve(t, nil, "--simulate", "--admin-password-file", file)
	login(s, "admin", "open sesame").Get(t, "/Systems/cp1.node-0")
	for _, text := range []string{s.URL + "/redfish/v1/", "cp1.node-0", "cp1.node-1", "cp1.node-2", "admin", "curl"} {
		waitForOutput(t, s.Out, text)
	}
	require.Equal(t, 0, s.Terminate(t))
}
