package e2e

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stmcginnis/gofish"
	"github.com/stmcginnis/gofish/schemas"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// ironCoreServer is one of IronCore's Servers, which it identifies by a BMC's login and a position in Systems.
type ironCoreServer struct {
	*testVM
	client *gofish.APIClient
	index  int
}

// The example's workers follow the two rules of hosted.md: each has its own login, and its NIC is in the boot order.
func TestIronCoreActsOnTheSameVMsAfterAnotherIsCreated(t *testing.T) {
	t.Parallel()
	env := newTenantEnv(t)
	first, second := env.addIronCoreServer(t, 1), env.addIronCoreServer(t, 2)
	for _, server := range []ironCoreServer{first, second} {
		server.requireInventory(t)
		server.claim(t)
		server.waitBootHistory(t, "new:machines")
	}

	earlier := env.addIronCoreServer(t, 0)
	ids := memberIDs(t, env.Product, Operator, "/redfish/v1/Systems")
	require.Less(t, slices.Index(ids, earlier.id()), slices.Index(ids, first.id()), "a shared login would see the positions shift")

	system := first.discover(t)
	system.IndicatorLED = schemas.BlinkingIndicatorLED //nolint:staticcheck // IronCore sets this property
	require.NoError(t, system.Update())
	require.Equal(t, "Blinking", first.system(t)["IndicatorLED"])
	first.send(t, schemas.ForceRestartResetType)
	first.waitBootHistory(t, "new:machines new:machines") // without an override, as after an eviction

	second.send(t, schemas.GracefulShutdownResetType)
	second.WaitPower(t, Admin, second.id(), "Off")
	second.claim(t)
	second.waitBootHistory(t, "new:machines new:machines")

	require.Equal(t, "new:machines new:machines", first.bootHistory(t))
	require.Equal(t, "On", env.Power(t, Admin, first.id()))
	require.Empty(t, earlier.bootHistory(t))
	require.Equal(t, "Off", env.Power(t, Admin, earlier.id()))
	require.Equal(t, "Off", earlier.system(t)["IndicatorLED"])
}

// addIronCoreServer creates a VM of the example pool, and finds it with its own login.
func (env *tenantEnv) addIronCoreServer(t *testing.T, number int) ironCoreServer {
	t.Helper()
	vm := &virtv1.VirtualMachine{}
	require.NoError(t, yaml.UnmarshalStrict([]byte(strings.Split(fixture.WorkerPool(), "\n---\n")[number]), vm))
	template := vm.Spec.Template
	template.ObjectMeta.Annotations = map[string]string{guest.KeyContentOf + "machines": "live"}
	template.Spec.Domain.Devices.Disks[0].BootOrder = new(uint(1))
	template.Spec.Domain.Devices.Interfaces[0].BootOrder = new(uint(2))
	password := fmt.Sprint("password of worker ", number)
	env.createSecret(bmcSecret(vm.Annotations[markers.Credentials], vm.Name, password))
	_, err := env.virt.KubevirtV1().VirtualMachines("cp1").Create(t.Context(), vm, metav1.CreateOptions{})
	require.NoError(t, err)
	server := ironCoreServer{testVM: &testVM{Product: env.Product, namespace: "cp1", name: vm.Name, virt: env.virt, kube: env.kube}}
	server.waitVisible(t)
	env.waitStatus(http.StatusOK, vm.Name, password, "Systems/"+server.id())

	server.client, err = gofish.ConnectContext(t.Context(), gofish.ClientConfig{
		Endpoint: env.URL, Username: vm.Name, Password: password, BasicAuth: true, HTTPClient: env.Client(),
	})
	require.NoError(t, err)
	server.index = slices.IndexFunc(server.systems(t), func(s *schemas.ComputerSystem) bool { return s.ID == server.id() })
	require.NotEqual(t, -1, server.index)
	return server
}

// systems leaves out those without a boot override target, as IronCore does.
func (s ironCoreServer) systems(t *testing.T) []*schemas.ComputerSystem {
	t.Helper()
	systems, err := s.client.Service.Systems()
	require.NoError(t, err)
	return slices.DeleteFunc(systems, func(system *schemas.ComputerSystem) bool { return system.Boot.BootSourceOverrideTarget == "" })
}

// discover finds the system by its position again, as IronCore does whenever it reconciles the BMC.
func (s ironCoreServer) discover(t *testing.T) *schemas.ComputerSystem {
	t.Helper()
	system, err := schemas.GetComputerSystem(s.client, s.systems(t)[s.index].ODataID)
	require.NoError(t, err)
	return system
}

func (s ironCoreServer) requireInventory(t *testing.T) {
	t.Helper()
	managers, err := s.client.Service.Managers()
	require.NoError(t, err)
	require.NotEmpty(t, managers)
	system := s.discover(t)
	require.NotEmpty(t, system.UUID)
	require.InDelta(t, 16, *system.MemorySummary.TotalSystemMemoryGiB, 0)
	processors, err := system.Processors()
	require.NoError(t, err)
	require.Len(t, processors, 1)
	storage, err := system.Storage()
	require.NoError(t, err)
	require.Len(t, storage, 1)
	_, err = storage[0].Volumes()
	require.NoError(t, err)
	drives, err := storage[0].Drives()
	require.NoError(t, err)
	require.Len(t, drives, 1)
}

// claim boots a server that is off from the network.
func (s ironCoreServer) claim(t *testing.T) {
	t.Helper()
	system := s.discover(t)
	require.Equal(t, schemas.OffPowerState, system.PowerState)
	require.NoError(t, system.SetBoot(&schemas.Boot{
		BootSourceOverrideEnabled: schemas.OnceBootSourceOverrideEnabled, BootSourceOverrideTarget: schemas.PxeBootSource,
	}))
	require.Contains(t, s.overrideState(t), "Once Pxe")
	s.send(t, schemas.OnResetType)
	harness.Eventually(t, func() bool { return strings.HasPrefix(s.overrideState(t), "Disabled") }, "the override is consumed")
}

func (s ironCoreServer) send(t *testing.T, reset schemas.ResetType) {
	t.Helper()
	_, err := s.discover(t).Reset(reset)
	require.NoError(t, err)
}
