package e2e

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
	instancetypev1beta1 "kubevirt.io/api/instancetype/v1beta1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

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
