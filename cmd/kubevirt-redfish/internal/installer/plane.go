package installer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// driverPrefix precedes the system URL in a Metal3 BMC address.
const driverPrefix = "redfish-virtualmedia+"

// Selection selects members of a VirtualizedControlPlane.
type Selection struct {
	Namespace, Name string
	// Members lists VM names. The default is all within spec.replicas.
	Members []string
	// BMC, if set, replaces the scheme and host of the BMC addresses.
	BMC *url.URL
}

// Plane is a control plane with the selected members.
type Plane struct {
	*v1alpha1.VirtualizedControlPlane
	Members []*Member
}

// Member holds a VM's current state and BMC credentials.
type Member struct {
	v1alpha1.MemberStatus
	Username, Password string

	system *url.URL
	spec   *kubevirtv1.VirtualMachineInstanceSpec
}

// Read gets the selected members, with one API request plus two per member.
func Read(ctx context.Context, c client.Reader, s Selection) (*Plane, error) {
	p := &Plane{VirtualizedControlPlane: &v1alpha1.VirtualizedControlPlane{}}
	if err := c.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: s.Name}, p.VirtualizedControlPlane); err != nil {
		return nil, fmt.Errorf("namespace %s: %w", s.Namespace, err)
	}
	names, err := p.selectMembers(s.Members)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		m, err := p.memberFromStatus(name, s.BMC)
		if err == nil {
			err = m.read(ctx, c, s.Namespace)
		}
		if err != nil {
			return nil, fmt.Errorf("member %s: %w", name, err)
		}
		p.Members = append(p.Members, m)
	}
	return p, nil
}

func (p *Plane) selectMembers(names []string) ([]string, error) {
	all := make([]string, p.Spec.Replicas)
	for i := range all {
		all[i] = vmpolicy.MemberName(p.Name, i)
	}
	for _, name := range names {
		if !slices.Contains(all, name) {
			return nil, fmt.Errorf("unknown member %q; the members are %s", name, strings.Join(all, ", "))
		}
	}
	return slices.DeleteFunc(all, func(name string) bool { return len(names) > 0 && !slices.Contains(names, name) }), nil
}

func (p *Plane) memberFromStatus(name string, bmc *url.URL) (*Member, error) {
	i := slices.IndexFunc(p.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == name && m.BMCAddress != "" })
	if i < 0 {
		return nil, errors.New("not created yet; see the condition " + v1alpha1.Provisioned)
	}
	system, err := url.Parse(strings.TrimPrefix(p.Status.Members[i].BMCAddress, driverPrefix))
	if err != nil {
		return nil, fmt.Errorf("bmcAddress: %w", err)
	}
	if bmc != nil {
		system.Scheme, system.Host = bmc.Scheme, bmc.Host
	}
	m := &Member{MemberStatus: p.Status.Members[i], system: system}
	m.BMCAddress = driverPrefix + system.String()
	return m, nil
}

// read fills in m from its VM and Secret.
func (m *Member) read(ctx context.Context, c client.Reader, namespace string) error {
	var vm kubevirtv1.VirtualMachine
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: m.Name}, &vm); err != nil {
		return err
	}
	m.spec = &vm.Spec.Template.Spec
	if nics := m.Interfaces(); len(nics) > 0 {
		m.MACAddress = nics[0].MacAddress
	}
	var secret corev1.Secret
	if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: m.BMCSecretName}, &secret); err != nil {
		return err
	}
	// Without the label, the spec's author could have any Secret sent to any server.
	if secret.Labels[markers.Credentials] != "true" {
		return fmt.Errorf("the Secret %s has no label %s=true", secret.Name, markers.Credentials)
	}
	m.Username, m.Password = string(secret.Data[corev1.BasicAuthUsernameKey]), string(secret.Data[corev1.BasicAuthPasswordKey])
	if m.Username == "" || m.Password == "" {
		return fmt.Errorf("the Secret %s lacks username or password", secret.Name)
	}
	if err := auth.CheckLogin(m.Username, m.Password); err != nil {
		return fmt.Errorf("the Secret %s %w", secret.Name, err)
	}
	return nil
}

// Interfaces returns the interfaces with a fixed MAC address.
func (m *Member) Interfaces() []kubevirtv1.Interface {
	return slices.DeleteFunc(slices.Clone(m.spec.Domain.Devices.Interfaces), func(nic kubevirtv1.Interface) bool { return nic.MacAddress == "" })
}

// BootMode returns the firmware of the next start, which a Redfish client may have changed.
func (m *Member) BootMode() vmpolicy.Firmware {
	return cmp.Or(vmpolicy.BootMode(m.spec), vmpolicy.FirmwareBIOS)
}

// RootDeviceHint identifies the root disk by device name if that is predictable, else by serial number.
func (m *Member) RootDeviceHint() map[string]string {
	for i, d := range m.spec.Domain.Devices.Disks {
		first := i == 0 && d.Disk != nil && d.Disk.Bus == kubevirtv1.DiskBusVirtio
		if d.Name == vmpolicy.RootDisk && !first {
			return map[string]string{"serialNumber": d.Serial}
		}
	}
	return map[string]string{"deviceName": "/dev/vda"}
}
