package bmcaccess

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/prefetch"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
)

// Target is a VM that a command works on.
type Target struct {
	// VM has only its namespace, name and UID if the command has no access to Kubernetes.
	VM *kubevirtv1.VirtualMachine
	// Plane is the control plane that manages the VM, or nil.
	Plane *v1alpha1.VirtualizedControlPlane
}

// Status returns what the control plane says about the VM. For another VM it has only the name.
func (t Target) Status() v1alpha1.MemberStatus {
	if t.Plane != nil {
		for _, status := range t.Plane.Status.Members {
			if status.Name == t.VM.Name {
				return status
			}
		}
	}
	return v1alpha1.MemberStatus{Name: t.VM.Name}
}

// Selection selects VMs by their names or by their labels.
type Selection struct {
	Names  []string
	Labels labels.Selector
}

// IsSet is false for the zero value.
func (s Selection) IsSet() bool { return len(s.Names) > 0 || s.Labels != nil }

func (s Selection) sortedNames() []string {
	return slices.Compact(slices.Sorted(slices.Values(s.Names)))
}

// IsUnavailable reports whether err says that an object cannot be selected, as opposed to a request that has failed.
func IsUnavailable(err error) bool {
	isAbsent := apierrors.IsNotFound(err) || meta.IsNoMatchError(err) || errors.Is(err, ErrNoSystem)
	return isAbsent || apierrors.IsForbidden(err) || errors.Is(err, ErrNoNamespace)
}

// Require is [Finder.Select] for a command that needs at least one VM.
func (f *Finder) Require(ctx context.Context, s Selection, namespace string) ([]Target, error) {
	targets, err := f.Select(ctx, s, namespace)
	if err == nil && len(targets) == 0 {
		return nil, fmt.Errorf("no VM in namespace %s matches %s", namespace, s.Labels)
	}
	return targets, err
}

// Select returns each VM once, sorted. Without names, an empty namespace stands for all, and so do nil labels.
func (f *Finder) Select(ctx context.Context, s Selection, namespace string) ([]Target, error) {
	if f.reader == nil {
		return f.selectSystems(ctx, s, namespace)
	}
	var targets []Target
	err := parallel.Do(
		func() (err error) {
			targets, err = s.readTargets(ctx, prefetch.New(f.reader.Reader), namespace) // a selection is never answered from memory
			return err
		},
		func() error { f.findServerEarly(ctx); return nil },
	)
	return targets, err
}

func (s Selection) readTargets(ctx context.Context, c *prefetch.Reader, namespace string) ([]Target, error) {
	vms, err := s.readVMs(ctx, c, namespace)
	if err != nil {
		return nil, err
	}
	planes := make([]client.ObjectKey, len(vms))
	for i := range vms {
		planes[i] = planeOf(&vms[i])
	}
	c.Load(ctx, prefetch.ControlPlanes, planes)
	targets := make([]Target, len(vms))
	for i := range vms {
		targets[i].VM = &vms[i]
		if targets[i].Plane, err = readPlane(ctx, c, planes[i]); err != nil {
			return nil, fmt.Errorf("failed to read the control plane of VM %s: %w", vms[i].Name, err)
		}
	}
	return targets, nil
}

func (s Selection) readVMs(ctx context.Context, c *prefetch.Reader, namespace string) ([]kubevirtv1.VirtualMachine, error) {
	if len(s.Names) == 0 {
		var list kubevirtv1.VirtualMachineList
		err := c.List(ctx, &list, &client.ListOptions{Namespace: namespace, LabelSelector: s.Labels})
		slices.SortFunc(list.Items, func(a, b kubevirtv1.VirtualMachine) int {
			return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
		})
		return list.Items, err
	}
	names := s.sortedNames()
	c.Load(ctx, prefetch.VMs, prefetch.Keys(namespace, names...))
	vms := make([]kubevirtv1.VirtualMachine, len(names))
	for i, name := range names {
		if err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, &vms[i]); err != nil {
			return nil, fmt.Errorf("namespace %s: %w", namespace, err)
		}
	}
	return vms, nil
}

// planeOf goes by the owner or else the label, because a member may have lost either. The name is empty for another VM.
func planeOf(vm *kubevirtv1.VirtualMachine) client.ObjectKey {
	name := vm.Labels[markers.Cluster]
	if owner := metav1.GetControllerOf(vm); owner != nil && owner.Kind == "VirtualizedControlPlane" {
		name = owner.Name
	}
	return client.ObjectKey{Namespace: vm.Namespace, Name: name}
}

// readPlane returns nil if there is none to see. A tenant may use a member without being allowed to read its control plane.
func readPlane(ctx context.Context, c client.Reader, key client.ObjectKey) (*v1alpha1.VirtualizedControlPlane, error) {
	if key.Name == "" {
		return nil, nil
	}
	var plane v1alpha1.VirtualizedControlPlane
	err := c.Get(ctx, key, &plane)
	if IsUnavailable(err) {
		return nil, nil
	}
	return &plane, err
}
