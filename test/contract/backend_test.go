package contract

import (
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// gateSetting says whether a backend has the feature gates RebootPolicy and DeclarativeHotplugVolumes.
type gateSetting struct {
	gates, nodes       string // flags of a dedicated lab
	kubeconfigVariable string // points to a running lab
}

var (
	withGates    = gateSetting{"on", "3", harness.LabKubeconfigVariable}
	withoutGates = gateSetting{"off", "1", "LAB_KUBECONFIG_OFF"}
	gateSettings = []gateSetting{withGates, withoutGates}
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

	quietPeriod time.Duration // how long to check that something does not happen

	// expire invalidates the resource versions issued so far. It is a no-op on the lab, where the earliest ones have
	// already expired.
	expire func(kind)

	// accountNamespace holds the limited accounts, and login returns a client for one of them.
	accountNamespace string
	login            func(s *testNS, acct account) *client
	token            func(s *testNS, acct account) string
}

// backends lacks a setting if only the other one has a running lab.
var backends = map[gateSetting]*backend{}

// gatesOn returns a namespace on the backend with the gates on. Gate-independent rows run here too.
func gatesOn(t *testing.T) *testNS {
	t.Helper()
	t.Parallel()
	return newNamespace(t, requireBackend(t, withGates))
}

// gatesOff returns a namespace on the backend with the gates off.
func gatesOff(t *testing.T) *testNS {
	t.Helper()
	t.Parallel()
	return newNamespace(t, requireBackend(t, withoutGates))
}

// requireBackend skips the test if its lab is not configured.
func requireBackend(t *testing.T, setting gateSetting) *backend {
	t.Helper()
	require.NoError(t, startBackends())
	if backends[setting] == nil {
		t.Skip(setting.kubeconfigVariable + " is not set")
	}
	return backends[setting]
}

// startBackends starts or connects to both clusters. The first test calls it, because Go's test cache does not see the
// variables that TestMain reads.
var startBackends = sync.OnceValue(func() (err error) {
	hasRunningLab := os.Getenv(withGates.kubeconfigVariable) != "" || os.Getenv(withoutGates.kubeconfigVariable) != ""
	for _, setting := range gateSettings {
		kubeconfig := os.Getenv(setting.kubeconfigVariable)
		switch {
		case kubeconfig != "":
			backends[setting], err = labBackend(harness.ConnectLab(kubeconfig))
		case hasRunningLab:
			continue
		case os.Getenv(harness.LabVariable) != "":
			backends[setting], err = labBackend(harness.StartLab("--nodes", setting.nodes, "--gates", setting.gates))
		default:
			backends[setting], err = startSimulator(context.Background(), setting == withGates)
		}
		if err != nil {
			return err
		}
	}
	return nil
})

// startSimulator starts a simulator with millisecond delays. It runs until ctx ends.
func startSimulator(ctx context.Context, gates bool, faults ...sim.Rule) (*backend, error) {
	delays := sim.Delays{Schedule: time.Millisecond, Launch: time.Millisecond, Import: time.Millisecond, Hotplug: 10 * time.Millisecond, BackOff: 4 * time.Second,
		Boot: time.Millisecond, Agent: time.Millisecond, Shutdown: 10 * time.Millisecond}
	server, err := sim.Start(ctx, sim.Options{
		Delays: &delays, Users: simulatedUsers(), KubeVirt: harness.KubeVirtRelease(),
		Gates: map[string]bool{"RebootPolicy": gates, "DeclarativeHotplugVolumes": gates},
	})
	if err != nil {
		return nil, fmt.Errorf("simulator: %w", err)
	}
	for _, fault := range faults {
		server.Faults().Add(fault)
	}
	b := &backend{
		name: simulator, ephemeral: true, admin: server.RESTConfig(),
		immediateClass: "standard", wffcClass: "local",
		quietPeriod:      100 * time.Millisecond,
		expire:           func(k kind) { server.Faults().Expire(k.plural) },
		accountNamespace: simAccountNamespace,
		login: func(s *testNS, acct account) *client {
			c, err := newClient(server.RESTConfigFor(acct.user(simAccountNamespace)))
			require.NoError(s, err)
			return c
		},
		token: func(_ *testNS, acct account) string { return acct.name },
	}
	b.client, err = newClient(b.admin)
	return b, err
}

// labBackend takes the results of starting a lab or connecting to one.
func labBackend(cluster *harness.Lab, err error) (*backend, error) {
	if err != nil {
		return nil, err
	}
	b := &backend{
		name: lab, ephemeral: cluster.Temporary, admin: cluster.Config,
		immediateClass: "lab-rwo", wffcClass: "lab-local",
		quietPeriod:      time.Second,
		expire:           func(kind) {},
		accountNamespace: "contract-" + strings.ToLower(rand.Text()[:6]),
		login:            (*testNS).createServiceAccount,
		token:            (*testNS).serviceAccountToken,
	}
	b.client, err = newClient(b.admin)
	return b, err
}
