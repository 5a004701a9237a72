package contract

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// These environment variables select the lab instead of the simulator. Any value of LAB starts dedicated labs.
// LAB_KUBECONFIG points to a running lab, and LAB_KUBECONFIG_OFF to one with the gates off.
const (
	labVariable              = "LAB"
	labKubeconfigVariable    = "LAB_KUBECONFIG"
	labKubeconfigOffVariable = "LAB_KUBECONFIG_OFF"
)

type backendName string

const (
	simulator backendName = "simulator"
	lab       backendName = "lab"
)

// backend is a cluster that the rows run on.
type backend struct {
	*client
	name      backendName
	admin     *rest.Config
	ephemeral bool // destroyed after the tests, so it needs no cleanup

	immediateClass, wffcClass string // storage classes: Immediate and WaitForFirstConsumer

	timeout     time.Duration // generous; most waits take about a second
	quietPeriod time.Duration // how long to check that something does not happen

	// expire invalidates the resource versions issued so far. It is a no-op on the lab, where the earliest ones have
	// already expired.
	expire func(kind)

	// accountNamespace holds the limited accounts, and login returns a client for one of them.
	accountNamespace string
	login            func(s *testNS, acct account) *client
	token            func(s *testNS, acct account) string
}

// backends have the feature gates RebootPolicy and DeclarativeHotplugVolumes on and off.
var backends struct{ on, off *backend }

// gatesOn returns a namespace on the backend with the gates on. Gate-independent rows run here too.
func gatesOn(t *testing.T) *testNS {
	t.Helper()
	t.Parallel()
	return newNamespace(t, requireBackend(t, backends.on, labKubeconfigVariable))
}

// gatesOff returns a namespace on the backend with the gates off.
func gatesOff(t *testing.T) *testNS {
	t.Helper()
	t.Parallel()
	return newNamespace(t, requireBackend(t, backends.off, labKubeconfigOffVariable))
}

// requireBackend skips the test if its lab is not configured.
func requireBackend(t *testing.T, b *backend, variable string) *backend {
	t.Helper()
	if b == nil {
		t.Skip(variable + " is not set")
	}
	return b
}

// startBackends starts or connects to both clusters.
func startBackends(ctx context.Context) (stop func(passed bool) error, err error) {
	on, off := os.Getenv(labKubeconfigVariable), os.Getenv(labKubeconfigOffVariable)
	switch {
	case on != "" || off != "":
		return func(bool) error { return nil }, connectLabs(on, off, false)
	case os.Getenv(labVariable) != "":
		return startLabs()
	}
	return startSimulators(ctx)
}

func startSimulators(ctx context.Context) (stop func(bool) error, err error) {
	var servers []*sim.Server
	stop = func(bool) error {
		for _, server := range servers {
			server.Close()
		}
		return nil
	}
	for _, b := range []struct {
		backend **backend
		gates   bool
	}{{&backends.on, true}, {&backends.off, false}} {
		server, err := startSimulator(ctx, b.gates)
		if err != nil {
			return stop, err
		}
		servers = append(servers, server)
		if *b.backend, err = newSimulator(server); err != nil {
			return stop, err
		}
	}
	return stop, nil
}

// startSimulator starts a simulator with millisecond delays.
func startSimulator(ctx context.Context, gates bool) (*sim.Server, error) {
	delays := sim.Delays{Schedule: time.Millisecond, Launch: time.Millisecond, Import: time.Millisecond, Hotplug: 10 * time.Millisecond, BackOff: 4 * time.Second,
		Boot: time.Millisecond, Agent: time.Millisecond, Shutdown: 10 * time.Millisecond}
	server, err := sim.Start(ctx, sim.Options{
		Delays: &delays, Users: simulatedUsers(),
		Gates: map[string]bool{"RebootPolicy": gates, "DeclarativeHotplugVolumes": gates},
	})
	if err != nil {
		return nil, fmt.Errorf("simulator: %w", err)
	}
	return server, nil
}

func newSimulator(server *sim.Server) (*backend, error) {
	b := &backend{
		name: simulator, ephemeral: true, admin: server.RESTConfig(),
		immediateClass: "standard", wffcClass: "local",
		timeout: testwait.Timeout, quietPeriod: 100 * time.Millisecond,
		expire:           func(k kind) { server.Faults().Expire(k.plural) },
		accountNamespace: simAccountNamespace,
		login: func(s *testNS, acct account) *client {
			c, err := newClient(server.RESTConfigFor(acct.user(simAccountNamespace)))
			require.NoError(s, err)
			return c
		},
		token: func(_ *testNS, acct account) string { return acct.name },
	}
	var err error
	b.client, err = newClient(b.admin)
	return b, err
}

// startLabs starts one lab with the gates on and one with them off.
func startLabs() (stop func(passed bool) error, err error) {
	dir, err := os.MkdirTemp("", "kubevirt-redfish-contract-")
	if err != nil {
		return func(bool) error { return nil }, fmt.Errorf("create lab state directory: %w", err)
	}
	stop = func(passed bool) error {
		var stopErr error
		for _, gates := range []string{"on", "off"} {
			_, err := labCommand("down", "--state", filepath.Join(dir, gates), "--clean")
			stopErr = errors.Join(stopErr, err)
		}
		if passed && stopErr == nil {
			return os.RemoveAll(dir)
		}
		fmt.Fprintln(os.Stderr, "the labs' logs are in", dir)
		return stopErr
	}
	kubeconfigs := map[string]string{}
	for gates, nodes := range map[string]string{"on": "3", "off": "1"} {
		kubeconfigs[gates], err = labCommand("up", "--state", filepath.Join(dir, gates), "--nodes", nodes, "--gates", gates)
		if err != nil {
			return stop, err
		}
	}
	return stop, connectLabs(kubeconfigs["on"], kubeconfigs["off"], true)
}

// labCommand runs the lab command, which is in another Go module, and returns its output.
func labCommand(args ...string) (string, error) {
	_, file, _, _ := runtime.Caller(0)
	command := exec.Command("go", append([]string{"run", "-C", filepath.Join(filepath.Dir(file), "../lab"), "./cmd/lab"}, args...)...)
	var out bytes.Buffer
	command.Stdout, command.Stderr = &out, os.Stderr
	if err := command.Run(); err != nil {
		return "", fmt.Errorf("lab %s: %w", args[0], err)
	}
	return strings.TrimSpace(out.String()), nil
}

// connectLabs sets the backends to running labs. An empty kubeconfig leaves its backend nil.
func connectLabs(on, off string, ephemeral bool) error {
	var err, errOff error
	if on != "" {
		backends.on, err = connectLab(on, ephemeral)
	}
	if off != "" {
		backends.off, errOff = connectLab(off, ephemeral)
	}
	return errors.Join(err, errOff)
}

func connectLab(kubeconfig string, ephemeral bool) (*backend, error) {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("kubeconfig: %w", err)
	}
	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	b := &backend{
		name: lab, ephemeral: ephemeral, admin: config,
		immediateClass: "lab-rwo", wffcClass: "lab-local",
		timeout: testwait.Timeout, quietPeriod: time.Second,
		expire:           func(kind) {},
		accountNamespace: "contract-" + strings.ToLower(rand.Text()[:6]),
		login:            (*testNS).createServiceAccount,
		token:            (*testNS).serviceAccountToken,
	}
	b.client, err = newClient(config)
	return b, err
}
