package e2e

import (
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func memberIDs(t testing.TB, p *Product, user auth.UserName, path string) []string {
	t.Helper()
	body := p.Get(t, user, path)
	list, ok := body["Members"].([]any)
	require.True(t, ok, "Members is an array")
	require.EqualValues(t, len(list), body["Members@odata.count"])
	ids := make([]string, len(list))
	for i, m := range list {
		require.Len(t, m, 1)
		uri := m.(map[string]any)["@odata.id"].(string)
		ids[i] = uri[strings.LastIndexByte(uri, '/')+1:]
	}
	return ids
}

func TestEverySystemHasItsOwnUUIDAndASerialNumber(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	seen := map[string]string{}
	for _, id := range memberIDs(t, p, Admin, "/redfish/v1/Systems") {
		system := p.Get(t, Admin, "/redfish/v1/Systems/"+id)
		uuid := system["UUID"].(string)
		require.NotContains(t, seen, uuid, "of %s", id)
		seen[uuid] = id
		require.NotEmpty(t, system["SerialNumber"], id)
	}
	rich := p.Get(t, Admin, "/redfish/v1/Systems/cp2.rich.node.example")
	require.Equal(t, "5d307ca9-b3ef-428c-8861-06e72d69f223", rich["UUID"])
	require.Equal(t, "SN-0001", rich["SerialNumber"])
	require.Equal(t, "RACK-7", rich["AssetTag"])
}

func TestUUIDMatchesTheGuest(t *testing.T)    { onSimulator(t, runUUIDs) }
func TestLabUUIDMatchesTheGuest(t *testing.T) { onLab(t, runUUIDs) }

// VMs with the same name in different namespaces have distinct UUIDs, which are stable across power cycles.
func runUUIDs(t *testing.T, s *Space) {
	other := s.newNamespace(t)
	if !s.isSimulated() {
		require.NoError(t, s.apply(t.Context(), s.bindingIn(other.Name)))
		s.waitPermissions(t, watchVMsAccess(other.Name))
	}
	p := Start(t, Config{
		Cluster: s.Account,
		Chassis: []auth.Chassis{{Name: "one", Namespace: s.Name}, {Name: "two", Namespace: other.Name}},
		Users:   []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
	})
	const given = "5d307ca9-b3ef-428c-8861-06e72d69f223"
	id := s.createVM(t, "node-0", vmSpec{strategy: runManual})
	named := other.createVM(t, "node-0", vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		vm.Spec.Template.Spec.Domain.Firmware = &virtv1.Firmware{UUID: given, Serial: "SN-1"}
	}})
	s.waitStatus(t, p, id, "Off Enabled OK")
	s.waitStatus(t, p, named, "Off Enabled OK")
	body := p.Get(t, Admin, "/redfish/v1/Systems/"+named)
	require.Equal(t, given, body["UUID"])
	require.Equal(t, "SN-1", body["SerialNumber"])

	off := p.Get(t, Admin, "/redfish/v1/Systems/"+id)
	require.NotEmpty(t, off["SerialNumber"])
	require.NotEqual(t, given, off["UUID"])
	for range 2 {
		s.mustReset(t, p, id, "On")
		s.waitStatus(t, p, id, "On Enabled OK")
		require.EqualValues(t, s.waitRunning(t, "node-0").Spec.Domain.Firmware.UUID, off["UUID"], "what the guest sees")
		require.Equal(t, off["UUID"], p.Get(t, Admin, "/redfish/v1/Systems/"+id)["UUID"])
		s.mustReset(t, p, id, "ForceOff")
		s.waitStatus(t, p, id, "Off Enabled OK")
	}
}

func TestInterfacesAreTheSameOnAndOff(t *testing.T)    { onSimulator(t, runInterfaces) }
func TestLabInterfacesAreTheSameOnAndOff(t *testing.T) { onLab(t, runInterfaces) }

// NICs are listed in spec order. One without a MAC address gets it from KubeVirt.
func runInterfaces(t *testing.T, s *Space) {
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{strategy: runManual, mutate: withFourNICs})
	bare := s.createVM(t, "bare", vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		spec := &vm.Spec.Template.Spec
		spec.Networks, spec.Domain.Devices.Interfaces, spec.Domain.Devices.AutoattachPodInterface = nil, nil, new(bool)
	}})
	s.waitStatus(t, p, id, "Off Enabled OK")
	s.waitStatus(t, p, bare, "Off Enabled OK")
	require.Empty(t, memberIDs(t, p, Admin, "/redfish/v1/Systems/"+bare+"/EthernetInterfaces"))
	list := "/redfish/v1/Systems/" + id + "/EthernetInterfaces"
	macs := func() (all []any) {
		for _, nic := range memberIDs(t, p, Admin, list) {
			body := p.Get(t, Admin, list+"/"+nic)
			require.Equal(t, nic, body["Id"])
			require.Equal(t, body["MACAddress"], body["PermanentMACAddress"])
			status := body["Status"].(map[string]any)
			require.Equal(t, []any{"Enabled", "OK"}, []any{status["State"], status["Health"]})
			all = append(all, body["MACAddress"])
		}
		return all
	}
	require.Equal(t, []string{"second", "first", "fast", "default"}, memberIDs(t, p, Admin, list))
	require.Equal(t, []any{"02:00:00:AA:BB:02", "02:00:00:AA:BB:01", "02:00:00:AA:BB:03", nil}, macs())
	s.mustReset(t, p, id, "On")
	s.waitStatus(t, p, id, "On Enabled OK")
	require.Equal(t, []string{"second", "first", "fast", "default"}, memberIDs(t, p, Admin, list))
	harness.Eventually(t, func() bool { return macs()[3] != nil }, "KubeVirt reports the last MAC")
	require.Equal(t, []any{"02:00:00:AA:BB:02", "02:00:00:AA:BB:01", "02:00:00:AA:BB:03"}, macs()[:3])
}

// withFourNICs adds three NICs with MAC addresses and one without, not in alphabetical order.
func withFourNICs(vm *virtv1.VirtualMachine) {
	spec := &vm.Spec.Template.Spec
	bridge := virtv1.InterfaceBindingMethod{Bridge: &virtv1.InterfaceBridge{}}
	masquerade := virtv1.InterfaceBindingMethod{Masquerade: &virtv1.InterfaceMasquerade{}}
	spec.Domain.Devices.Interfaces = []virtv1.Interface{
		{Name: "second", MacAddress: "02:00:00:AA:BB:02", InterfaceBindingMethod: bridge},
		{Name: "first", MacAddress: "02:00:00:aa:bb:01", InterfaceBindingMethod: bridge},
		{Name: "fast", MacAddress: "02:00:00:AA:BB:03", InterfaceBindingMethod: virtv1.InterfaceBindingMethod{SRIOV: &virtv1.InterfaceSRIOV{}}},
		{Name: "default", InterfaceBindingMethod: masquerade},
	}
	multus := func(name string) virtv1.Network {
		return virtv1.Network{Name: name, NetworkSource: virtv1.NetworkSource{Multus: &virtv1.MultusNetwork{NetworkName: name}}}
	}
	spec.Networks = []virtv1.Network{multus("second"), multus("first"), multus("fast"), *virtv1.DefaultPodNetwork()}
}

func TestUnknownValuesAreNullAndMissingDevicesAreEmpty(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	nic := p.Get(t, Admin, "/redfish/v1/Systems/cp2.node-0/EthernetInterfaces/default")
	require.Contains(t, nic, "MACAddress")
	require.Nil(t, nic["MACAddress"])
	require.Empty(t, memberIDs(t, p, Admin, "/redfish/v1/Systems/cp2.bare/EthernetInterfaces"))
	require.Empty(t, memberIDs(t, p, Admin, "/redfish/v1/Systems/cp2.bare/Storage"))
}

// A system, its one manager and its chassis point at each other.
func TestLinksAreConsistent(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	for _, id := range memberIDs(t, p, Admin, "/redfish/v1/Systems") {
		links := p.Get(t, Admin, "/redfish/v1/Systems/"+id)["Links"].(map[string]any)
		require.Equal(t, []any{map[string]any{"@odata.id": "/redfish/v1/Managers/" + id}}, links["ManagedBy"])
		require.Equal(t, []any{map[string]any{"@odata.id": "/redfish/v1/Chassis/" + id}}, links["Chassis"])
		manager := p.Get(t, Admin, "/redfish/v1/Managers/"+id)["Links"].(map[string]any)
		require.Equal(t, []any{map[string]any{"@odata.id": "/redfish/v1/Systems/" + id}}, manager["ManagerForServers"])
		p.Get(t, Admin, "/redfish/v1/Chassis/"+id)
	}
}

// The collection follows creation, deletion and label changes.
func TestExposedVMsAreListedAndReadable(t *testing.T) {
	t.Parallel()
	p, cluster := Odd(t)
	p.SettleOdd(t)
	client := simcluster.Virt(t, cluster).KubevirtV1().VirtualMachines("cp2")
	listed := memberIDs(t, p, Admin, "/redfish/v1/Systems")
	require.Equal(t, []string{
		"cp1.node-0", "cp1.node-1", "cp1.node-2", "cp2.bare", "cp2.crashing", "cp2.homeless", "cp2.node-0", "cp2.once",
		"cp2.rich.node.example", "cp2.stubborn", "cp2.typed-off", "cp2.typed-on",
	}, listed)
	for _, id := range listed {
		p.Get(t, Admin, "/redfish/v1/Systems/"+id)
	}
	require.Equal(t, http.StatusNotFound, p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.private", nil).Status)

	fresh := readVM(t, simcluster.Virt(t, cluster), "cp2", "bare").DeepCopy()
	fresh.ObjectMeta = metav1.ObjectMeta{Name: "fresh", Labels: fresh.Labels}
	fresh.Status = virtv1.VirtualMachineStatus{}
	_, err := client.Create(t.Context(), fresh, metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.fresh", nil).Status == http.StatusOK
	})
	require.Contains(t, memberIDs(t, p, Admin, "/redfish/v1/Systems"), "cp2.fresh")

	require.NoError(t, client.Delete(t.Context(), "stubborn", metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool {
		resp := p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.stubborn", nil)
		return resp.Status == http.StatusNotFound ||
			resp.Body["Status"].(map[string]any)["State"] == "Disabled" && powerOf(resp.Body) == ShuttingDown
	})
	require.Equal(t, http.StatusConflict, p.Reset(t, Admin, "cp2.stubborn", "On").Status)

	_, err = client.Patch(t.Context(), "typed-off", types.MergePatchType, []byte(`{"metadata":{"labels":{"exposed":null}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/cp2.typed-off", nil).Status == http.StatusNotFound
	})
}

func TestSizesComeFromInstanceTypes(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	for _, id := range []string{"cp2.typed-off", "cp2.typed-on"} {
		harness.Eventually(t, func() bool {
			system := p.Get(t, Admin, "/redfish/v1/Systems/"+id)
			return system["MemorySummary"].(map[string]any)["TotalSystemMemoryGiB"] == 32.0 &&
				system["ProcessorSummary"].(map[string]any)["LogicalProcessorCount"] == 8.0
		}, id)
	}
	off := p.Get(t, Admin, "/redfish/v1/Systems/cp2.typed-off")
	require.Equal(t, "UEFI", off["Boot"].(map[string]any)["BootSourceOverrideMode"], "the preference asks for it")
	require.InDelta(t, 1, off["ProcessorSummary"].(map[string]any)["Count"], 0, "the preference asks for cores")
}

// A drive is omitted until its size is known.
func TestDrivesHaveTheirSizes(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	const gib = 1 << 30
	sizes := map[string]float64{}
	for _, storage := range memberIDs(t, p, Admin, "/redfish/v1/Systems/cp2.rich.node.example/Storage") {
		path := "/redfish/v1/Systems/cp2.rich.node.example/Storage/" + storage
		drives := p.Get(t, Admin, path)["Drives"].([]any)
		require.NotEmpty(t, drives)
		for _, d := range drives {
			drive := p.Get(t, Admin, d.(map[string]any)["@odata.id"].(string))
			sizes[drive["Id"].(string)] = drive["CapacityBytes"].(float64)
		}
	}
	require.Equal(t, map[string]float64{"root": 120 * gib, "lun": 20 * gib, "data": 10 * gib}, sizes)
}

func TestUserSeesOnlyGrantedChassis(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	require.Equal(t, []string{"cp1.node-1"}, memberIDs(t, p, Operator, "/redfish/v1/Systems"))
	require.Equal(t, []string{"cp1.node-1"}, memberIDs(t, p, Operator, "/redfish/v1/Managers"))
	require.ElementsMatch(t, []string{"cp1.node-1", "single"}, memberIDs(t, p, Operator, "/redfish/v1/Chassis"))
	for _, path := range []string{
		"/redfish/v1/Systems/cp1.node-0", "/redfish/v1/Systems/node-0", "/redfish/v1/Managers/cp1.node-0", "/redfish/v1/Chassis/cp1.node-0",
		"/redfish/v1/Chassis/cp1", "/redfish/v1/Chassis/cp1/Systems/node-1", "/redfish/v1/Systems/cp2.private",
	} {
		hidden, absent := p.Do(t, Operator, http.MethodGet, path, nil), p.Do(t, Operator, http.MethodGet, path+"-absent", nil)
		require.Equal(t, http.StatusNotFound, hidden.Status, path)
		require.Equal(t, absent.Status, hidden.Status, "a hidden resource must look absent")
	}
	require.Equal(t, http.StatusNotFound, p.Reset(t, Operator, "cp1.node-0", "ForceOff").Status)
	require.Equal(t, "On", p.Power(t, Admin, "cp1.node-0"))
	require.Equal(t, http.StatusOK, p.Do(t, Operator, http.MethodGet, "/redfish/v1/Chassis/single/Systems/node-1", nil).Status)
}

func TestParallelResetsOfDifferentVMsAreIndependent(t *testing.T) {
	t.Parallel()
	p, _ := Odd(t)
	var group sync.WaitGroup
	for i, user := range []auth.UserName{Admin, Operator, Admin} {
		id := []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"}[i]
		group.Go(func() {
			for _, resetType := range []string{"ForceOff", "On"} {
				if resp := p.Reset(t, user, id, resetType); resp.Status >= http.StatusMultipleChoices {
					t.Errorf("%s of %s: %s", resetType, id, resp.Text)
				}
				want := map[string]string{"ForceOff": "Off", "On": "On"}[resetType]
				p.WaitPower(t, user, id, want)
			}
		})
	}
	group.Wait()
	for _, id := range []string{"cp1.node-0", "cp1.node-1", "cp1.node-2"} {
		require.Equal(t, "On", p.Power(t, Admin, id))
	}
}

func TestFiveHundredVMsAreServedFromMemory(t *testing.T) {
	tier.Full(t, "500 VMs")
	t.Parallel()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.Generate(500)})
	var chassis []auth.Chassis
	for _, ns := range []string{"fleet-0", "fleet-1", "fleet-2", "fleet-3"} {
		chassis = append(chassis, auth.Chassis{Name: auth.ChassisName(ns), Namespace: ns})
	}
	p := Start(t, Config{Cluster: cluster.RESTConfig(), Chassis: chassis, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}})
	ids := memberIDs(t, p, Admin, "/redfish/v1/Systems")
	require.Len(t, ids, 500)
	before := p.Calls.Load()
	var group sync.WaitGroup
	for worker := range 20 {
		group.Go(func() {
			for i := range 25 {
				if p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+ids[worker*25+i], nil).Status != http.StatusOK {
					t.Error("a listed system cannot be read")
				}
				p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems", nil)
			}
		})
	}
	group.Wait()
	require.Equal(t, before+250, p.Calls.Load(), "one read confirms each system that is off")
}
