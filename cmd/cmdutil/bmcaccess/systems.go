package bmcaccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// ErrNeedsKubernetes completes a sentence about what cannot be done with BMC credentials alone.
var ErrNeedsKubernetes = errors.New("needs access to Kubernetes (see --kubeconfig and --context)")

// ErrNoSystem means that the server shows the login nothing of that name.
var ErrNoSystem = errors.New("not found, or hidden from this login (see kubevirt-redfish list)")

// ErrNoNamespace is returned even if only one VM has the name, because that could be another tenant's.
var ErrNoNamespace = errors.New("with BMC credentials alone, --namespace is required, as in: vm/NAME -n NAMESPACE")

// pageSize stays below the number of links that the server expands in one response.
const pageSize = 10_000

// system has what selecting VMs through Redfish needs of a ComputerSystem.
type system struct {
	Oem oem.Object[oem.System]
}

const systemFields = "Members/Oem/KubeVirt/Namespace,Members/Oem/KubeVirt/Name,Members/Oem/KubeVirt/UID," +
	"Members/Oem/KubeVirt/ControlPlane,Members/Oem/KubeVirt/Member/Members"

func (s system) target() Target {
	vm := s.Oem.KubeVirt
	return Target{VM: &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: vm.Namespace, Name: vm.Name, UID: types.UID(vm.UID)}}}
}

// selectSystems is [Finder.Select] without Kubernetes.
func (f *Finder) selectSystems(ctx context.Context, s Selection, namespace string) (targets []Target, err error) {
	if s.Labels != nil {
		return nil, fmt.Errorf("--selector %w", ErrNeedsKubernetes)
	}
	var systems []system
	if len(s.Names) > 0 {
		systems, err = f.getSystems(ctx, namespace, s.sortedNames())
	} else {
		systems, err = f.listSystems(ctx, namespace)
	}
	for _, found := range systems {
		targets = append(targets, found.target())
	}
	return targets, err
}

// SelectMembers returns those members of a control plane that the server shows to the login, and how many it has in all.
func (f *Finder) SelectMembers(ctx context.Context, namespace, plane string) (targets []Target, size int, err error) {
	if namespace == "" {
		return nil, 0, ErrNoNamespace
	}
	systems, err := f.listSystems(ctx, namespace)
	for _, s := range systems {
		if vm := s.Oem.KubeVirt; string(vm.ControlPlane) == plane {
			targets = append(targets, s.target())
			size = max(size, vm.ControlPlaneSize())
		}
	}
	return targets, size, err
}

func (f *Finder) getSystems(ctx context.Context, namespace string, names []string) ([]system, error) {
	if namespace == "" {
		return nil, ErrNoNamespace
	}
	c, err := f.sharedClient(ctx)
	if err != nil {
		return nil, err
	}
	systems := make([]system, len(names))
	get := func(i int, name string) error {
		if err := c.Get(ctx, bmc.AddressOf(c.Service(), namespace, name).Path(), &systems[i]); err != nil && !bmcclient.HasStatus(err, http.StatusNotFound) {
			return err
		}
		if vm := systems[i].Oem.KubeVirt; vm.Namespace != namespace || vm.Name != name {
			return fmt.Errorf("VM %s in namespace %s: %w", name, namespace, ErrNoSystem)
		}
		return nil
	}
	if err := get(0, names[0]); err != nil { // alone, so that a wrong password is sent only once
		return nil, err
	}
	if err := parallel.Each(names[1:], func(i int, name string) error { return get(i+1, name) }); err != nil {
		return nil, err
	}
	return systems, nil
}

// listSystems returns those of all namespaces if namespace is empty.
func (f *Finder) listSystems(ctx context.Context, namespace string) (all []system, err error) {
	c, err := f.sharedClient(ctx)
	if err != nil {
		return nil, err
	}
	for more := true; more; {
		var page struct{ Members []system }
		query := url.Values{"$select": {systemFields}, "$top": {strconv.Itoa(pageSize)}, "$skip": {strconv.Itoa(len(all))}}
		if err := c.GetExpanded(ctx, bmc.ServiceRoot+"Systems", 1, query, &page); err != nil {
			return nil, err
		}
		all = append(all, page.Members...)
		more = len(page.Members) == pageSize
	}
	all = slices.DeleteFunc(all, func(s system) bool {
		isGone := s.Oem.KubeVirt.Name == "" // it was deleted during the expansion
		return isGone || namespace != "" && s.Oem.KubeVirt.Namespace != namespace
	})
	slices.SortFunc(all, compareSystems)
	return slices.CompactFunc(all, func(a, b system) bool { return compareSystems(a, b) == 0 }), nil // a new VM shifts the pages
}

func compareSystems(a, b system) int {
	return cmp.Or(cmp.Compare(a.Oem.KubeVirt.Namespace, b.Oem.KubeVirt.Namespace), cmp.Compare(a.Oem.KubeVirt.Name, b.Oem.KubeVirt.Name))
}
