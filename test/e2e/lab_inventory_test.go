package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
	instancetypev1beta1 "kubevirt.io/api/instancetype/v1beta1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const instancetypeName = "three-and-five"

// createInstancetype creates one with 3 CPUs and 5 GiB.
func createInstancetype(t *testing.T, virt kubevirtclient.Interface, namespace string) {
	t.Helper()
	_, err := virt.InstancetypeV1beta1().VirtualMachineInstancetypes(namespace).Create(t.Context(), &instancetypev1beta1.VirtualMachineInstancetype{
		ObjectMeta: metav1.ObjectMeta{Name: instancetypeName},
		Spec: instancetypev1beta1.VirtualMachineInstancetypeSpec{
			CPU:    instancetypev1beta1.CPUInstancetype{Guest: 3},
			Memory: instancetypev1beta1.MemoryInstancetype{Guest: resource.MustParse("5Gi")},
		},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}

func withInstancetype(vm *virtv1.VirtualMachine) {
	vm.Spec.Instancetype = &virtv1.InstancetypeMatcher{Kind: "VirtualMachineInstancetype", Name: instancetypeName}
	vm.Spec.Template.Spec.Domain.Memory = nil
}

func systemSizes(t *testing.T, p *Product, id string) (cpus, memory any) {
	t.Helper()
	body := p.Get(t, Admin, "/redfish/v1/Systems/"+id)
	return body["ProcessorSummary"].(map[string]any)["CoreCount"], body["MemorySummary"].(map[string]any)["TotalSystemMemoryGiB"]
}

// Without permission for expand-spec, the sizes are known only after the first start.
func TestLabInstanceTypesShowWhileOff(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		p := s.Serve(t)
		createInstancetype(t, s.virt, s.Name)
		id := s.createVM(t, "node-0", vmSpec{mutate: withInstancetype})
		s.waitStatus(t, p, id, "Off Enabled OK")
		if s.role == ShippedRole {
			harness.Eventually(t, func() bool { cpus, _ := systemSizes(t, p, id); return cpus != nil }, "the sizes are known")
		} else {
			harness.Eventually(t, func() bool { return len(p.Log.Records(permissionDeniedMessage)) > 0 }, "expand-spec is denied")
			cpus, memory := systemSizes(t, p, id)
			require.Nil(t, cpus)
			require.Nil(t, memory)
			s.mustReset(t, p, id, "On")
			s.waitStatus(t, p, id, "On Enabled OK")
			s.mustReset(t, p, id, "ForceOff")
			s.waitStatus(t, p, id, "Off Enabled OK")
		}
		cpus, memory := systemSizes(t, p, id)
		require.EqualValues(t, 3, cpus)
		require.EqualValues(t, 5, memory)
	})
}

// VMs with the same name in different namespaces have distinct UUIDs, which are stable across power cycles.
func TestLabUUIDMatchesTheGuest(t *testing.T) {
	t.Parallel()
	s, other := NewSpace(t, ShippedRole), NewSpace(t, ShippedRole)
	require.NoError(t, s.apply(t.Context(), s.bindingIn(other.Name)))
	s.waitPermissions(t, watchVMsAccess(other.Name))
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

// NICs are listed in spec order. One without a MAC address gets it from KubeVirt.
func TestLabInterfacesAreTheSameOnAndOff(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{strategy: runManual, mutate: withThreeNICs})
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
			all = append(all, body["MACAddress"])
		}
		return all
	}
	require.Equal(t, []string{"second", "first", "third"}, memberIDs(t, p, Admin, list))
	require.Equal(t, []any{"02:00:00:AA:BB:02", "02:00:00:AA:BB:01", nil}, macs())
	s.mustReset(t, p, id, "On")
	s.waitStatus(t, p, id, "On Enabled OK")
	require.Equal(t, []string{"second", "first", "third"}, memberIDs(t, p, Admin, list))
	harness.Eventually(t, func() bool { return macs()[2] != nil }, "KubeVirt reports the third MAC")
	require.Equal(t, []any{"02:00:00:AA:BB:02", "02:00:00:AA:BB:01"}, macs()[:2])
}

// withThreeNICs adds two NICs with MAC addresses and one without, not in alphabetical order.
func withThreeNICs(vm *virtv1.VirtualMachine) {
	spec := &vm.Spec.Template.Spec
	bridge := virtv1.InterfaceBindingMethod{Bridge: &virtv1.InterfaceBridge{}}
	masquerade := virtv1.InterfaceBindingMethod{Masquerade: &virtv1.InterfaceMasquerade{}}
	spec.Domain.Devices.Interfaces = []virtv1.Interface{
		{Name: "second", MacAddress: "02:00:00:AA:BB:02", InterfaceBindingMethod: bridge},
		{Name: "first", MacAddress: "02:00:00:aa:bb:01", InterfaceBindingMethod: bridge},
		{Name: "third", InterfaceBindingMethod: masquerade},
	}
	multus := func(name string) virtv1.Network {
		return virtv1.Network{Name: name, NetworkSource: virtv1.NetworkSource{Multus: &virtv1.MultusNetwork{NetworkName: name}}}
	}
	spec.Networks = []virtv1.Network{multus("second"), multus("first"), {Name: "third", NetworkSource: virtv1.NetworkSource{Pod: &virtv1.PodNetwork{}}}}
}

func TestLabCollectionFollowsCreateAndDelete(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	p := s.Serve(t)
	require.Empty(t, memberIDs(t, p, Admin, "/redfish/v1/Systems"))
	id := s.createVM(t, "node-0", vmSpec{})
	harness.Eventually(t, func() bool { return len(memberIDs(t, p, Admin, "/redfish/v1/Systems")) == 1 }, "it is listed")
	p.Get(t, Admin, "/redfish/v1/Systems/"+id)
	require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	harness.Eventually(t, func() bool { return len(memberIDs(t, p, Admin, "/redfish/v1/Systems")) == 0 }, "it is no longer listed")
}
