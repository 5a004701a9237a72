package members

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// listWorkers returns the matching VMs by name. It omits those of any control plane, which often share the label that
// exposes a VM and must not be installed as workers.
func (p *ControlPlane) listWorkers(ctx context.Context, c client.Reader, selector labels.Selector) ([]kubevirtv1.VirtualMachine, error) {
	if selector == nil {
		return nil, nil
	}
	var list kubevirtv1.VirtualMachineList
	if err := c.List(ctx, &list, client.InNamespace(p.Namespace), client.MatchingLabelsSelector{Selector: selector}); err != nil {
		return nil, fmt.Errorf("namespace %s: %w", p.Namespace, err)
	}
	members := p.memberNames()
	vms := slices.DeleteFunc(list.Items, func(vm kubevirtv1.VirtualMachine) bool {
		return vm.Labels[markers.Cluster] != "" || slices.Contains(members, vm.Name)
	})
	if len(vms) == 0 {
		return nil, fmt.Errorf("no worker VM in namespace %s matches %s; VMs with the label %s are control plane members", p.Namespace, selector, markers.Cluster)
	}
	slices.SortFunc(vms, func(a, b kubevirtv1.VirtualMachine) int { return cmp.Compare(a.Name, b.Name) })
	return vms, nil
}

// readWorkers leaves the BMC address and credentials empty if they are unknown, because not every snippet needs them.
func (p *ControlPlane) readWorkers(ctx context.Context, c client.Reader, s Selection, vms []kubevirtv1.VirtualMachine) error {
	service := cmp.Or(s.BMC, p.service())
	for i := range vms {
		vm := &vms[i]
		if !s.includes(vm.Name) {
			continue
		}
		m := &Member{Username: s.Username, Password: s.Password, vm: vm}
		m.Name, m.BMCSecretName = vm.Name, vm.Annotations[markers.Credentials]
		if service != nil {
			m.system = &url.URL{Scheme: service.Scheme, Host: service.Host, Path: "/redfish/v1/Systems/" + vm.Namespace + "." + vm.Name}
			m.BMCAddress = driverPrefix + m.system.String()
		}
		if err := m.readOwnCredentials(ctx, c); err != nil {
			return fmt.Errorf("VM %s: %w", vm.Name, err)
		}
		p.Workers = append(p.Workers, m)
	}
	return nil
}

// service returns a URL on the members' BMC server, or nil.
func (p *ControlPlane) service() *url.URL {
	for _, status := range p.Status.Members {
		if m, err := p.memberFromStatus(status.Name, nil); err == nil {
			return m.system
		}
	}
	return nil
}

// readOwnCredentials reads the Secret that a worker's annotation names, and rejects what the server would.
func (m *Member) readOwnCredentials(ctx context.Context, c client.Reader) error {
	if m.BMCSecretName == "" {
		return nil
	}
	switch secretType, err := m.readSecret(ctx, c); {
	case err != nil:
		return err
	case secretType != markers.Credentials && secretType != corev1.SecretTypeBasicAuth:
		return fmt.Errorf("the Secret %s needs the type %s or %s", m.BMCSecretName, markers.Credentials, corev1.SecretTypeBasicAuth)
	case !auth.ValidName(m.Username):
		return fmt.Errorf("the Secret %s needs a username of up to 63 letters, digits, underscores, hyphens and dots", m.BMCSecretName)
	}
	return nil
}
