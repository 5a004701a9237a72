package lab_test

import (
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/kube"
)

// TestLabLifecycle runs a second lab, with the optional gates off, next to the shared one.
func TestLabLifecycle(t *testing.T) {
	requireOwnLab(t)
	o := lab.DefaultOptions()
	o.State, o.Nodes, o.Gates = t.TempDir(), 1, false
	kubeconfig, err := lab.Up(t.Context(), suite.programs, o)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, lab.Down(o.State, true)) })

	t.Run("rejects gated features", func(t *testing.T) {
		s := newNamespaceIn(t, kubeconfig)
		for _, c := range []struct {
			vm   vmSpec
			want string
		}{
			{vmSpec{reboot: "Terminate"}, "RebootPolicy is specified but the RebootPolicy feature gate is not enabled"},
			{vmSpec{cd: "empty"}, "DeclarativeHotplugVolumes feature gate not enabled, cannot define an empty CD-ROM disk"},
		} {
			code, err := s.Do(t.Context(), http.MethodPost, s.path(kubevirt, vms, ""), c.vm.object("vm"), nil)
			require.Equal(t, http.StatusUnprocessableEntity, code)
			require.ErrorContains(t, err, c.want)
		}
	})
	t.Run("is isolated from the first lab", func(t *testing.T) {
		s := newNamespaceIn(t, kubeconfig)
		s.createVM("vm", vmSpec{})
		s.waitRunning("vm")
		first := newNamespace(t)
		require.Equal(t, http.StatusNotFound, kube.Code(first.fetch(s.path(kubevirt, vms, "vm"))))
	})
	t.Run("cannot be started twice", func(t *testing.T) {
		_, err := lab.Up(t.Context(), suite.programs, o)
		require.ErrorContains(t, err, "already running")
	})
	t.Run("keeps its ports", func(t *testing.T) {
		other := o
		other.State, other.PortBase = t.TempDir(), apiServerPort(t, kubeconfig)-43
		_, err := lab.Up(t.Context(), suite.programs, other)
		require.ErrorContains(t, err, "address already in use")
	})
	t.Run("restarts a crashed program", func(t *testing.T) { testCrashRecovery(t, newNamespaceIn(t, kubeconfig), o.State) })
	t.Run("stops and keeps its logs", func(t *testing.T) { testStop(t, o.State) })
	t.Run("does not resume with a different node count", func(t *testing.T) {
		other := o
		other.Nodes = 2
		_, err := lab.Up(t.Context(), suite.programs, other)
		require.ErrorContains(t, err, "remove it with down --clean")
	})
	t.Run("resumes with its data", func(t *testing.T) {
		resumed, err := lab.Up(t.Context(), suite.programs, o)
		require.NoError(t, err)
		s := newNamespaceIn(t, resumed)
		s.createVM("vm", vmSpec{})
		s.waitRunning("vm")
	})
}

func apiServerPort(t *testing.T, kubeconfig string) int {
	t.Helper()
	config, err := kube.ReadConfig(kubeconfig)
	require.NoError(t, err)
	server, err := url.Parse(config.Clusters[0].Cluster.Server)
	require.NoError(t, err)
	n, err := strconv.Atoi(server.Port())
	require.NoError(t, err)
	return n
}

// fetch requests a path and discards the response body.
func (s testNamespace) fetch(path string) error {
	_, err := s.Do(s.Context(), http.MethodGet, path, nil, nil)
	return err
}

// testCrashRecovery kills fakenode and virt-api, and checks that a running guest survives.
func testCrashRecovery(t *testing.T, s testNamespace, state string) {
	s.createVM("vm", vmSpec{})
	s.eventually("agent", "True", func() string { return conditionStatus(s.vmi("vm"), "AgentConnected") })
	before := s.vmi("vm")
	killed := map[string]int{"fakenode": 0, "virt-api": 0}
	programs, err := lab.Status(state)
	require.NoError(t, err)
	for _, p := range programs {
		if _, ok := killed[p.Name]; ok {
			killed[p.Name] = p.PID
			require.NoError(t, syscall.Kill(p.PID, syscall.SIGKILL))
		}
	}
	require.Eventually(t, func() bool { return onlyRestarted(state, killed) }, waitTimeout, waitTimeout/1000)
	s.eventually("virt-api serves", "409", func() string {
		code, _ := s.Do(t.Context(), http.MethodPut, s.path(subresources, vms, "vm")+"/start", kube.Object{}, nil)
		return strconv.Itoa(code) // 409: the VM is already running
	})

	s.annotate("vm", "do", "reboot")
	s.eventually("the same guest boots again", uid(before)+" 2", func() string { return uid(s.vmi("vm")) + " " + guestAnnotation(s.vmi("vm"), "boots") })
	require.Equal(t, 2, strings.Count(s.guestLog("vm"), "boot="))
}

// onlyRestarted reports whether exactly the killed programs were restarted.
func onlyRestarted(state string, killed map[string]int) bool {
	programs, err := lab.Status(state)
	if err != nil {
		return false
	}
	for _, p := range programs {
		pid, wasKilled := killed[p.Name]
		if !p.Alive || (p.Restarts == 1) != wasKilled || (wasKilled && p.PID == pid) {
			return false
		}
	}
	return true
}

func testStop(t *testing.T, state string) {
	programs, err := lab.Status(state)
	require.NoError(t, err)
	require.Len(t, programs, 7)
	for _, p := range programs {
		require.True(t, p.Alive, p.Name)
		require.Positive(t, p.RSS, p.Name)
	}
	require.NoError(t, lab.Down(state, false))
	for _, p := range programs {
		_, err := os.Stat(p.Log)
		require.NoError(t, err, "logs are kept")
		exited := func() bool { return syscall.Kill(p.PID, 0) != nil } // once our goroutine has reaped it
		require.Eventually(t, exited, waitTimeout, waitTimeout/1000, "%s must have exited", p.Name)
	}
}

func TestOptionsAreValidated(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		change func(*lab.Options)
		want   string
	}{
		"no state":       {func(o *lab.Options) { o.State = "" }, "state directory is required"},
		"no nodes":       {func(o *lab.Options) { o.Nodes = 0 }, "node count 0"},
		"port base":      {func(o *lab.Options) { o.PortBase = 80 }, "port base 80"},
		"high ports":     {func(o *lab.Options) { o.PortBase = 65500 }, "port base 65500"},
		"too many nodes": {func(o *lab.Options) { o.Nodes = 100 }, "node count 100"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := lab.DefaultOptions()
			o.State = "state"
			require.NoError(t, o.Validate())
			c.change(&o)
			require.ErrorContains(t, o.Validate(), c.want)
		})
	}
}
