package members

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Selection selects members of a VirtualizedControlPlane, worker VMs in its namespace, or both.
type Selection struct {
	// Name is that of the control plane. It is empty to select only workers.
	Namespace, Name string
	// Members, if set, limits the selection to these VM names.
	Members []string
	// BMC, if set, replaces the server in the BMC addresses.
	BMC bmc.Service
	// Workers, if set, selects other VMs by their labels.
	Workers labels.Selector
	// Login is for workers without their own BMC credentials.
	bmc.Login
}

// ControlPlane is a control plane with the selected members and workers. If only workers were selected, it has no replicas and
// is named after their namespace.
type ControlPlane struct {
	*v1alpha1.VirtualizedControlPlane
	Members, Workers []*Member
}

// Member holds a VM's current state and BMC credentials.
type Member struct {
	v1alpha1.MemberStatus
	bmc.Login

	// address is zero if it is unknown. Otherwise BMCAddress is its text.
	address bmc.Address
	vm      *kubevirtv1.VirtualMachine
	// claims holds those of the VM's disks that could be read, by name.
	claims map[string]*corev1.PersistentVolumeClaim
	// doomed is a disk that only the running guest keeps from being deleted, or nil.
	doomed *member.Disk
}

// Read gets the selected VMs, with one API request for the control plane, one for all workers, up to two per VM and
// one per disk.
func Read(ctx context.Context, c client.Reader, s Selection) (*ControlPlane, error) {
	p, err := readPlane(ctx, c, s)
	if err != nil {
		return nil, err
	}
	workers, err := p.listWorkers(ctx, c, s.Workers)
	if err != nil {
		return nil, err
	}
	members := p.memberNames()
	if err := s.checkNames(members, workers); err != nil {
		return nil, err
	}
	if err := p.readMembers(ctx, c, s, members); err != nil {
		return nil, err
	}
	if err := p.readWorkers(ctx, c, s, workers); err != nil {
		return nil, err
	}
	return p, nil
}

// readPlane reads no VM.
func readPlane(ctx context.Context, c client.Reader, s Selection) (*ControlPlane, error) {
	p := &ControlPlane{VirtualizedControlPlane: &v1alpha1.VirtualizedControlPlane{}}
	if s.Name == "" && s.Workers != nil {
		p.Namespace, p.Name = s.Namespace, s.Namespace
	} else if err := c.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: s.Name}, p.VirtualizedControlPlane); err != nil {
		return nil, fmt.Errorf("namespace %s: %w", s.Namespace, err)
	}
	return p, nil
}

func (p *ControlPlane) memberNames() []string {
	names := make([]string, p.Spec.Replicas)
	for i := range names {
		names[i] = vmpolicy.NameOf(p.VirtualizedControlPlane, i)
	}
	return names
}

func (s Selection) checkNames(members []string, workers []kubevirtv1.VirtualMachine) error {
	known := slices.Clone(members)
	for i := range workers {
		known = append(known, workers[i].Name)
	}
	for _, name := range s.Members {
		if !slices.Contains(known, name) {
			return fmt.Errorf("unknown member %q; the members are %s", name, strings.Join(known, ", "))
		}
	}
	return nil
}

func (s Selection) includes(name string) bool {
	return len(s.Members) == 0 || slices.Contains(s.Members, name)
}

func (p *ControlPlane) readMembers(ctx context.Context, c client.Reader, s Selection, names []string) error {
	for _, name := range names {
		if !s.includes(name) {
			continue
		}
		m, err := p.readMember(ctx, c, name, s.BMC)
		if err == nil {
			err = m.read(ctx, c, p.VirtualizedControlPlane)
		}
		if err != nil {
			return fmt.Errorf("member %s: %w", name, err)
		}
		p.Members = append(p.Members, m)
	}
	return nil
}

// readMember returns the status and the VM.
func (p *ControlPlane) readMember(ctx context.Context, c client.Reader, name string, service bmc.Service) (*Member, error) {
	i := slices.IndexFunc(p.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Name == name && m.BMCAddress != "" })
	if i < 0 {
		return nil, errors.New("not created yet; see the condition " + v1alpha1.Provisioned)
	}
	address, err := bmc.ParseAddress(p.Status.Members[i].BMCAddress)
	if err != nil {
		return nil, fmt.Errorf("bmcAddress: %w", err)
	}
	address.Service = cmp.Or(service, address.Service)
	m := &Member{MemberStatus: p.Status.Members[i], address: address, vm: &kubevirtv1.VirtualMachine{}}
	m.BMCAddress = address.String()
	return m, c.Get(ctx, client.ObjectKey{Namespace: p.Namespace, Name: name}, m.vm)
}

// read fills in m from its claims and Secret.
func (m *Member) read(ctx context.Context, c client.Reader, plane *v1alpha1.VirtualizedControlPlane) error {
	if err := m.readDisks(ctx, c, plane); err != nil {
		return err
	}
	return m.readLogin(ctx, c, bmc.MemberLogin)
}

// readLogin sets the credentials from the VM's Secret, if the rule accepts that.
func (m *Member) readLogin(ctx context.Context, c client.Reader, rule func(*corev1.Secret) (bmc.Login, error)) (err error) {
	var secret corev1.Secret
	if err := c.Get(ctx, client.ObjectKey{Namespace: m.vm.Namespace, Name: m.BMCSecretName}, &secret); err != nil {
		return err
	}
	if m.Login, err = rule(&secret); err != nil {
		return fmt.Errorf("the Secret %s %w", secret.Name, err)
	}
	return nil
}
