package members

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Member holds a VM's current state. Commands also use it for a VM outside a control plane, and fill in what they know.
type Member struct {
	v1alpha1.MemberStatus
	VM *kubevirtv1.VirtualMachine
	// Address is that of the BMC, or zero if it is unknown.
	Address bmc.Address

	// Claims holds those of the VM's disks that [Member.ReadDisks] could read, by name.
	Claims map[string]*corev1.PersistentVolumeClaim
	// DataReason says why Data is not Blank. ReadDisks sets it.
	DataReason record.DataReason
}

// Names returns the VM names of all members, including those that are not created yet.
func Names(plane *v1alpha1.VirtualizedControlPlane) []string {
	names := make([]string, plane.Spec.Replicas)
	for i := range names {
		names[i] = vmpolicy.NameOf(plane, i)
	}
	return names
}

// Read returns a member's status, BMC address and VM, with one API request.
func Read(ctx context.Context, c client.Reader, plane *v1alpha1.VirtualizedControlPlane, name string) (*Member, error) {
	i := slices.IndexFunc(plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == name && m.BMCAddress != "" })
	if i < 0 {
		return nil, errors.New("not created yet; see the condition " + v1alpha1.Provisioned)
	}
	address, err := bmc.ParseAddress(plane.Status.Members[i].BMCAddress)
	if err != nil {
		return nil, fmt.Errorf("bmcAddress: %w", err)
	}
	m := &Member{MemberStatus: plane.Status.Members[i], Address: address, VM: &kubevirtv1.VirtualMachine{}}
	return m, c.Get(ctx, client.ObjectKey{Namespace: plane.Namespace, Name: name}, m.VM)
}
