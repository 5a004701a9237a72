package members

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// fixture is a control plane and the objects that the controller creates for it.
type fixture struct {
	Selection
	plane   *v1alpha1.VirtualizedControlPlane
	vms     []*kubevirtv1.VirtualMachine
	secrets []*corev1.Secret
	others  []client.Object
}

func newFixture(t *testing.T, changes ...func(*v1alpha1.VirtualizedControlPlane)) *fixture {
	t.Helper()
	d := &fixture{Selection: Selection{Namespace: "default", Name: "prod"}, plane: &v1alpha1.VirtualizedControlPlane{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "prod"},
		Spec: v1alpha1.VirtualizedControlPlaneSpec{
			Replicas: 3, CPU: 2, Memory: "4Gi", Architecture: "amd64", Firmware: v1alpha1.FirmwareUEFI, TerminationGracePeriodSeconds: 300,
			RootDisk: v1alpha1.Disk{Size: "1Gi"}, Placement: v1alpha1.Placement{TopologyKey: corev1.LabelHostname},
			Networks: []v1alpha1.Network{{Name: "machines", NetworkAttachmentDefinition: "machines"}, {Name: "pods"}},
			Cluster:  v1alpha1.Cluster{Domain: "east.example.com", APIVIPs: []v1alpha1.IP{"192.0.2.5", "2001:db8::5"}, IngressVIPs: []v1alpha1.IP{"192.0.2.6"}},
		},
	}}
	for _, change := range changes {
		change(d.plane)
	}
	d.Name = d.plane.Name
	for i := range 3 {
		vm, err := vmpolicy.Machine(d.plane, i, vmpolicy.Capabilities{RebootPolicy: true, EmptyTray: true, PersistentEFI: true})
		require.NoError(t, err)
		vm.OwnerReferences = nil // the simulator has no control planes
		d.vms = append(d.vms, vm)
		d.secrets = append(d.secrets, &corev1.Secret{
			ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: vm.Name + "-bmc", Labels: map[string]string{markers.Credentials: "true"}},
			Data:       map[string][]byte{"username": []byte(vm.Name), "password": []byte("example: #" + vm.Name)},
		})
		d.plane.Status.Members = append(d.plane.Status.Members, v1alpha1.MemberStatus{
			Name: vm.Name, Phase: v1alpha1.MemberOff, BMCSecretName: vm.Name + "-bmc", BMCAddress: "redfish-virtualmedia+https://bmc.example.com/redfish/v1/Systems/default." + vm.Name,
		})
	}
	return d
}

// addRootClaim gives a member a claim with this record.
func (d *fixture) addRootClaim(index int, record string) {
	d.others = append(d.others, &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{
		Namespace: "default", Name: vmpolicy.RootClaim(d.vms[index]), UID: "claim", Annotations: map[string]string{member.RecordAnnotation: record},
	}})
}

func (d *fixture) read(t *testing.T) (*ControlPlane, error) {
	t.Helper()
	return Read(t.Context(), d.builder().Build(), d.Selection)
}

func (d *fixture) builder() *fake.ClientBuilder {
	cluster := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(d.plane).WithObjects(d.others...)
	for i := range d.vms {
		cluster.WithObjects(d.vms[i], d.secrets[i])
	}
	return cluster
}

func TestReadErrorsNameTheMissingObject(t *testing.T) {
	for want, change := range map[string]func(*fixture){
		"namespace other":                        func(d *fixture) { d.Namespace = "other" },
		"the members are prod-0, prod-1, prod-2": func(d *fixture) { d.Members = []string{"prod-3"} },
		"prod-3: not created yet":                func(d *fixture) { d.plane.Spec.Replicas = 5 },
		"prod-1-bmc has no label":                func(d *fixture) { d.secrets[1].Labels = nil },
		"prod-1-bmc needs a password of 8 to 72": func(d *fixture) { d.secrets[1].Data["password"] = []byte("0123") },
		"prod-1-bmc needs a username":            func(d *fixture) { d.secrets[1].Data["username"] = []byte("admin\n") },
		"prod-1-bmc lacks username or password":  func(d *fixture) { d.secrets[1].Data = nil },
	} {
		d := newFixture(t)
		change(d)
		_, err := d.read(t)
		require.ErrorContains(t, err, want)
	}
}
