// Package memberstest builds a control plane for the tests of commands. Only tests may import it.
package memberstest

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Fixture is a control plane and the objects that the controller creates for it.
type Fixture struct {
	Plane   *v1alpha1.VirtualizedControlPlane
	VMs     []*kubevirtv1.VirtualMachine
	Secrets []*corev1.Secret
	Others  []client.Object
}

// New returns the control plane default/prod and three members. The changes apply before the members are built.
func New(t *testing.T, changes ...func(*v1alpha1.VirtualizedControlPlane)) *Fixture {
	t.Helper()
	d := &Fixture{Plane: &v1alpha1.VirtualizedControlPlane{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "prod"},
		Spec: v1alpha1.VirtualizedControlPlaneSpec{
			Replicas: 3, CPU: 2, Memory: "4Gi", Architecture: "amd64", Firmware: v1alpha1.FirmwareUEFI, TerminationGracePeriodSeconds: 300,
			RootDisk: v1alpha1.Disk{Size: "1Gi"}, Placement: v1alpha1.Placement{TopologyKey: corev1.LabelHostname},
			Networks: []v1alpha1.Network{{Name: "machines", NetworkAttachmentDefinition: "machines"}, {Name: "pods"}},
			Cluster:  v1alpha1.Cluster{Domain: "east.example.com", APIVIPs: []v1alpha1.IP{"192.0.2.5", "2001:db8::5"}, IngressVIPs: []v1alpha1.IP{"192.0.2.6"}},
		},
	}}
	for _, change := range changes {
		change(d.Plane)
	}
	for i := range 3 {
		vm, err := vmpolicy.Machine(d.Plane, i, vmpolicy.Capabilities{RebootPolicy: true, EmptyTray: true, PersistentEFI: true})
		require.NoError(t, err)
		vm.OwnerReferences = nil // the simulator has no control planes
		d.VMs = append(d.VMs, vm)
		d.Secrets = append(d.Secrets, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: vm.Name + "-bmc", Labels: map[string]string{markers.Credentials: "true"}},
			Data:       map[string][]byte{"username": []byte(vm.Name), "password": []byte("example: #" + vm.Name)},
		})
		d.Plane.Status.Members = append(d.Plane.Status.Members, v1alpha1.MemberStatus{
			Name: vm.Name, Phase: v1alpha1.MemberOff, BMCSecretName: vm.Name + "-bmc", BMCAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default." + vm.Name,
		})
	}
	return d
}

// AddRootClaim gives a member a claim with this record.
func (d *Fixture) AddRootClaim(index int, record string) {
	d.Others = append(d.Others, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: vmpolicy.RootClaim(d.VMs[index]), UID: "claim", Annotations: map[string]string{member.RecordAnnotation: record},
	}})
}

// Builder returns the builder of a fake client that holds all objects.
func (d *Fixture) Builder() *fake.ClientBuilder {
	cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(d.Plane).WithObjects(d.Others...)
	for i := range d.VMs {
		cluster.WithObjects(d.VMs[i], d.Secrets[i])
	}
	return cluster
}
