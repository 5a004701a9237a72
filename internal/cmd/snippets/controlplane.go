package snippets

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/members"
)

// Selection selects members of a VirtualizedControlPlane, worker VMs in its namespace, or both.
type Selection struct {
	// Selection has an empty Name to select only workers.
	members.Selection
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
	Members, Workers []*machine
}

// machine is a member or a worker, with its BMC credentials.
type machine struct {
	*members.Member
	bmc.Login
	// loginErr is why the VM does not accept the login in the Secret that it names.
	loginErr error
}

// Read gets the selected VMs, with one API request for the control plane, one for all workers, up to two per VM and
// one per disk.
func Read(ctx context.Context, c client.Reader, s Selection) (*ControlPlane, error) {
	plane, err := s.planeOrPlaceholder(ctx, c)
	if err != nil {
		return nil, err
	}
	p := &ControlPlane{VirtualizedControlPlane: plane}
	workers, err := p.listWorkers(ctx, c, s.Workers)
	if err != nil {
		return nil, err
	}
	if s.Name == "" {
		p.borrowAddresses(ctx, c, workers)
	}
	known := members.Names(plane)
	for i := range workers {
		known = append(known, workers[i].Name)
	}
	if err := s.CheckNames(known); err != nil {
		return nil, err
	}
	if err := p.readMembers(ctx, c, s); err != nil {
		return nil, err
	}
	if err := p.readWorkers(ctx, c, s, workers); err != nil {
		return nil, err
	}
	return p, nil
}

func (s Selection) planeOrPlaceholder(ctx context.Context, c client.Reader) (*v1alpha1.VirtualizedControlPlane, error) {
	if s.Name == "" && s.Workers != nil {
		return &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: s.Namespace}}, nil
	}
	return s.ReadPlane(ctx, c)
}

func (p *ControlPlane) readMembers(ctx context.Context, c client.Reader, s Selection) error {
	for _, name := range members.Names(p.VirtualizedControlPlane) {
		if !s.Includes(name) {
			continue
		}
		m, err := p.readMember(ctx, c, name, s.BMC)
		if err != nil {
			return fmt.Errorf("member %s: %w", name, err)
		}
		p.Members = append(p.Members, m)
	}
	return nil
}

// readMember gets the VM, its claims and its Secret.
func (p *ControlPlane) readMember(ctx context.Context, c client.Reader, name string, service bmc.Service) (*machine, error) {
	member, err := members.Read(ctx, c, p.VirtualizedControlPlane, name)
	if err != nil {
		return nil, err
	}
	m := &machine{Member: member}
	m.Address.Service = cmp.Or(service, m.Address.Service)
	m.BMCAddress = m.Address.String()
	if err := m.ReadDisks(ctx, c, p.VirtualizedControlPlane); err != nil {
		return nil, err
	}
	return m, m.readLogin(ctx, c, bmc.MemberLogin)
}

// readLogin sets the credentials from the VM's Secret, if the rule accepts that.
func (m *machine) readLogin(ctx context.Context, c client.Reader, rule func(*corev1.Secret) (bmc.Login, error)) (err error) {
	var secret corev1.Secret
	if err := c.Get(ctx, client.ObjectKey{Namespace: m.VM.Namespace, Name: m.BMCSecretName}, &secret); err != nil {
		return err
	}
	if m.Login, err = rule(&secret); err != nil {
		return fmt.Errorf("the Secret %s %w", secret.Name, err)
	}
	return nil
}
