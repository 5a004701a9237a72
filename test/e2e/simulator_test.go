package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stmcginnis/gofish"
	"github.com/stmcginnis/gofish/schemas"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// startDefaultCluster starts a server and a simulator with the default fleet.
func startDefaultCluster(t testing.TB, change ...func(*Config)) (*Product, *sim.Server) {
	t.Helper()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet()})
	c := Config{
		Cluster: cluster.RESTConfig(),
		Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users:   []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	}
	for _, f := range change {
		f(&c)
	}
	return Start(t, c), cluster
}

func TestGofishReadsAndPowerCycles(t *testing.T) {
	t.Parallel()
	p, _ := startDefaultCluster(t)
	gofishReadsAndPowerCycles(t, p, "cp1.node-1")
}

func gofishReadsAndPowerCycles(t *testing.T, p *Product, id string) {
	client := p.Gofish(t, Admin)
	systems, err := client.Service.Systems()
	require.NoError(t, err)
	var system *schemas.ComputerSystem
	for _, s := range systems {
		if s.ID == id {
			system = s
		}
	}
	require.NotNil(t, system, "the VM is listed")
	readEverything(t, system)
	readServices(t, client.Service)
	require.NoError(t, resetSystem(system, schemas.OnResetType))
	p.WaitPower(t, Admin, id, "On")
	require.NoError(t, resetSystem(system, schemas.ForceRestartResetType))
	p.WaitPower(t, Admin, id, "On")
	require.NoError(t, resetSystem(system, schemas.ForceOffResetType))
	p.WaitPower(t, Admin, id, "Off")
}

func resetSystem(system *schemas.ComputerSystem, resetType schemas.ResetType) error {
	_, err := system.Reset(resetType)
	return err
}

// readEverything reads every resource that a system links to.
func readEverything(t *testing.T, system *schemas.ComputerSystem) {
	t.Helper()
	processors, err := system.Processors()
	require.NoError(t, err)
	require.NotEmpty(t, processors)
	memory, err := system.Memory()
	require.NoError(t, err)
	require.NotEmpty(t, memory)
	interfaces, err := system.EthernetInterfaces()
	require.NoError(t, err)
	require.NotEmpty(t, interfaces)
	storage, err := system.Storage()
	require.NoError(t, err)
	for _, s := range storage {
		drives, err := s.Drives()
		require.NoError(t, err)
		require.NotEmpty(t, drives)
		_, err = s.Volumes()
		require.NoError(t, err)
	}
	_, err = system.SimpleStorage()
	require.NoError(t, err)
	_, err = system.Bios()
	require.NoError(t, err)
	_, err = system.BootOptions()
	require.NoError(t, err)
	_, err = system.SecureBoot()
	require.NoError(t, err)
	_, err = system.VirtualMedia()
	require.NoError(t, err)
	managers, err := system.ManagedBy()
	require.NoError(t, err)
	require.Len(t, managers, 1)
	chassis, err := system.Chassis()
	require.NoError(t, err)
	require.NotEmpty(t, chassis)
}

// readServices reads the other services. It skips JsonSchemas, because gofish decodes Location as an object although
// the schema defines an array.
func readServices(t *testing.T, root *gofish.Service) {
	t.Helper()
	managers, err := root.Managers()
	require.NoError(t, err)
	require.NotEmpty(t, managers)
	for _, m := range managers {
		_, err = m.EthernetInterfaces()
		require.NoError(t, err)
		_, err = m.NetworkProtocol()
		require.NoError(t, err)
		_, err = m.LogServices()
		require.NoError(t, err)
		drives, err := m.VirtualMedia()
		require.NoError(t, err)
		require.NotEmpty(t, drives)
		servers, err := m.ManagerForServers()
		require.NoError(t, err)
		require.Len(t, servers, 1)
	}
	chassis, err := root.Chassis()
	require.NoError(t, err)
	require.NotEmpty(t, chassis)
	for _, c := range chassis {
		systems, err := c.ComputerSystems()
		require.NoError(t, err)
		require.NotEmpty(t, systems)
	}
	sessions, err := root.SessionService()
	require.NoError(t, err)
	_, err = sessions.Sessions()
	require.NoError(t, err)
	accounts, err := root.AccountService()
	require.NoError(t, err)
	users, err := accounts.Accounts()
	require.NoError(t, err)
	require.NotEmpty(t, users)
	roles, err := accounts.Roles()
	require.NoError(t, err)
	require.Len(t, roles, 3)
	_, err = accounts.PrivilegeMap()
	require.NoError(t, err)
	events, err := root.EventService()
	require.NoError(t, err)
	_, err = events.Subscriptions()
	require.NoError(t, err)
	tasks, err := root.Tasks()
	require.NoError(t, err)
	_, err = tasks.Tasks()
	require.NoError(t, err)
	updates, err := root.UpdateService()
	require.NoError(t, err)
	versions, err := updates.FirmwareInventory()
	require.NoError(t, err)
	require.NotEmpty(t, versions)
	_, err = root.CertificateService()
	require.NoError(t, err)
}

// readAll follows all links as the administrator and returns the number of resources.
func readAll(t *testing.T, p *Product) int {
	t.Helper()
	read := map[string]bool{}
	for queue := []string{"/redfish/v1/"}; len(queue) > 0; queue = queue[1:] {
		if read[queue[0]] {
			continue
		}
		read[queue[0]] = true
		a := p.Do(t, Admin, http.MethodGet, queue[0], nil)
		require.Equal(t, http.StatusOK, a.Status, queue[0])
		for _, part := range strings.Split(a.Text, `"@odata.id":"`)[1:] {
			uri, _, _ := strings.Cut(part, `"`)
			queue = append(queue, uri)
		}
	}
	return len(read)
}

// liveReads is the number of API requests on which a change is decided.
const liveReads = 2

func TestResetTakesOneWriteAndGETOnlyConfirmsOff(t *testing.T)    { onSimulator(t, runRequestCounts) }
func TestLabResetTakesOneWriteAndGETOnlyConfirmsOff(t *testing.T) { onLab(t, runRequestCounts) }

// A reset to the current state writes nothing.
func runRequestCounts(t *testing.T, s *Space) {
	var log callLog
	s.Account.Wrap(log.wrap)
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{})
	s.createVM(t, "node-1", vmSpec{})
	s.waitStatus(t, p, s.createVM(t, "running", vmSpec{strategy: runAlways}), "On Enabled OK")
	s.waitStatus(t, p, id, "Off Enabled OK")
	b := &testVM{Product: p, namespace: s.Name, name: "node-0", virt: s.virt}
	reset := func(resetType string, writes int) {
		t.Helper()
		b.waitNoStateChanges(t) // withdrawing a request would be another write
		requireOnlyConfirmations(t, log.take(), "node-0", "node-1")
		require.Equal(t, http.StatusNoContent, s.reset(t, p, id, resetType).Status)
		calls := log.take()
		if !s.isSimulated() {
			calls = withoutRetries(calls)
		}
		require.Len(t, withoutLateRead(calls), liveReads+writes, "%s: %v", resetType, calls)
	}
	requireNoChange := func(resetTypes ...string) {
		t.Helper()
		vm, uid := b.vm(t), s.vmiUID("node-0")
		for _, resetType := range resetTypes {
			reset(resetType, 0)
		}
		time.Sleep(s.quietPeriod()) // catch late writes
		now := b.vm(t)
		require.Equal(t, vm.Spec, now.Spec)
		require.Equal(t, vm.Annotations[markers.PowerOn], now.Annotations[markers.PowerOn])
		require.Equal(t, uid, s.vmiUID("node-0"))
	}
	requireNoChange("ForceOff", "GracefulShutdown")
	require.Greater(t, readAll(t, p), 100)
	start := func(resetType string) {
		t.Helper()
		before := s.vmiUID("node-0")
		reset(resetType, 1)
		s.waitNextVMI(t, "node-0", before)
		s.waitStatus(t, p, id, "On Enabled OK")
	}
	start("On")
	requireNoChange("On", "ForceOn", "Resume")
	reset("Pause", 1)
	reset("Resume", 1)
	s.waitStatus(t, p, id, "On Enabled OK")
	start("ForceRestart")
	start("GracefulRestart")
	reset("ForceOff", 1)
	s.waitStatus(t, p, id, "Off Enabled OK")
	start("On")
	reset("GracefulShutdown", 1)
	s.waitStatus(t, p, id, "Off Enabled OK")
}
