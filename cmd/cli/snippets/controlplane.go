package snippets

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/prefetch"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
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

// Read gets the selected VMs with their Secrets and claims, in a number of round trips that does not grow with them.
func Read(ctx context.Context, reader client.Reader, s Selection) (*ControlPlane, error) {
	c := prefetch.New(reader)
	plane, err := s.planeOrPlaceholder(ctx, c)
	if err != nil {
		return nil, err
	}
	p := &ControlPlane{VirtualizedControlPlane: plane}
	workers, err := p.listWorkers(ctx, c, s.Workers)
	if err != nil {
		return nil, err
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
	p.addWorkers(s, workers)
	var reading sync.WaitGroup
	secrets, claims := p.referencedObjects()
	reading.Go(func() { c.Load(ctx, prefetch.BMCSecrets, secrets) })
	reading.Go(func() { c.Load(ctx, prefetch.Claims, claims) })
	if s.Name == "" {
		p.borrowAddresses(ctx, c, workers)
	}
	reading.Wait()
	if err := p.readLoginsAndDisks(ctx, c); err != nil {
		return nil, err
	}
	return p, nil
}

// referencedObjects returns what readLoginsAndDisks reads.
func (p *ControlPlane) referencedObjects() (secrets, claims []client.ObjectKey) {
	add := func(machines []*machine, plane *v1alpha1.VirtualizedControlPlane) {
		for _, m := range machines {
			secrets = append(secrets, client.ObjectKey{Namespace: p.Namespace, Name: m.BMCSecretName})
			claims = append(claims, prefetch.Keys(p.Namespace, m.ClaimNames(plane)...)...)
		}
	}
	add(p.Members, p.VirtualizedControlPlane)
	add(p.Workers, nil)
	return secrets, claims
}

func (p *ControlPlane) readLoginsAndDisks(ctx context.Context, c client.Reader) error {
	for _, m := range p.Members {
		if err := m.ReadDisks(ctx, c, p.VirtualizedControlPlane); err != nil {
			return fmt.Errorf("member %s: %w", m.Name, err)
		}
		if err := m.readLogin(ctx, c, vmpolicy.MemberLogin); err != nil {
			return fmt.Errorf("member %s: %w", m.Name, err)
		}
	}
	for _, m := range p.Workers {
		if m.BMCSecretName != "" {
			if err := m.readLogin(ctx, c, vmpolicy.VMLogin); err != nil {
				return fmt.Errorf("VM %s: %w", m.Name, err)
			}
		}
		if err := m.ReadDisks(ctx, c, nil); err != nil {
			return fmt.Errorf("VM %s: %w", m.Name, err)
		}
	}
	return nil
}

func (s Selection) planeOrPlaceholder(ctx context.Context, c client.Reader) (*v1alpha1.VirtualizedControlPlane, error) {
	if s.Name == "" && s.Workers != nil {
		return &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: s.Namespace, Name: s.Namespace}}, nil
	}
	return s.ReadPlane(ctx, c)
}

// readMembers gets only the VMs.
func (p *ControlPlane) readMembers(ctx context.Context, c *prefetch.Reader, s Selection) error {
	names := slices.DeleteFunc(members.Names(p.VirtualizedControlPlane), func(name string) bool { return !s.Includes(name) })
	c.Load(ctx, prefetch.VMs, prefetch.Keys(p.Namespace, names...))
	for _, name := range names {
		member, err := members.Read(ctx, c, p.VirtualizedControlPlane, name)
		if err != nil {
			return fmt.Errorf("member %s: %w", name, err)
		}
		m := &machine{Member: member}
		m.Address.Service = cmp.Or(s.BMC, m.Address.Service)
		m.BMCAddress = m.Address.String()
		p.Members = append(p.Members, m)
	}
	return nil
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
