package managed

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// IsManaged reports whether o was created for this control plane or a previous one of the same name.
func (s *Scope) IsManaged(o client.Object) bool { return vmpolicy.IsManaged(s.Plane, o) }

// ControlledVMs returns the VMs of the members for which [quorum.Objects.Controls] is true.
func (s *Scope) ControlledVMs() (all []*kubevirtv1.VirtualMachine) {
	for i := range s.VMs {
		if vm := &s.VMs[i]; s.Controls(&quorum.Member{Name: vm.Name, VM: vm}) {
			all = append(all, vm)
		}
	}
	return all
}

// FindPDB returns the PDB named after the control plane, or nil.
func (s *Scope) FindPDB() *policyv1.PodDisruptionBudget {
	for i := range s.PDBs {
		if s.PDBs[i].Name == s.Name {
			return &s.PDBs[i]
		}
	}
	return nil
}

// MemberVMs returns the labelled VMs that have a member's name, whoever owns them.
func (s *Scope) MemberVMs() (all []client.Object) {
	for i := range s.VMs {
		if vmpolicy.IndexOf(s.Plane, s.VMs[i].Name) >= 0 {
			all = append(all, &s.VMs[i])
		}
	}
	return all
}

// EnsureOwners adds the namespace to an object's owners. The garbage collector then keeps the object however the control
// plane disappears, and only the finalizer deletes it. It also takes the object over if a previous control plane of the
// same name left it.
func (s *Scope) EnsureOwners(ctx context.Context, o client.Object) error {
	owners := o.GetOwnerReferences()
	controller := metav1.GetControllerOfNoCopy(o)
	orphaned := controller == nil || controller.UID != s.Plane.UID && s.NamesPlane(*controller)
	shared := IsOwnedByNamespace(o)
	if shared && !orphaned || o.GetDeletionTimestamp() != nil {
		return nil
	}
	owners = slices.Clone(owners)
	if orphaned {
		if err := s.VerifyGeneration(ctx); err != nil { // it may be this control plane that orphaned it
			return err
		}
		owners = append(slices.DeleteFunc(owners, s.NamesPlane), vmpolicy.Owner(s.Plane))
	}
	if shared {
		return s.SetOwners(ctx, o, owners)
	}
	return s.SetOwnersAndNamespace(ctx, o, owners)
}

// IsOwnedByNamespace reports whether the object outlasts its other owners.
func IsOwnedByNamespace(o client.Object) bool { return HasOwnerOfKind(o, "Namespace") }

// HasOwnerOfKind reports whether one of the object's owners has that kind.
func HasOwnerOfKind(o client.Object, kind string) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.Kind == kind })
}

// SetOwnersAndNamespace is [Scope.SetOwners] with the namespace as a further owner.
func (s *Scope) SetOwnersAndNamespace(ctx context.Context, o client.Object, owners []metav1.OwnerReference) error {
	namespace, err := s.NamespaceOwner(ctx)
	if err != nil {
		return err
	}
	return s.SetOwners(ctx, o, append(slices.Clone(owners), namespace))
}

// TakeControl labels a VM that is about to be written, and replaces its controller reference. Other owners stay. The
// namespace joins them in the same write, or the garbage collector could delete the VM before the next one.
func (s *Scope) TakeControl(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	if !IsOwnedByNamespace(vm) {
		namespace, err := s.NamespaceOwner(ctx)
		if err != nil {
			return err
		}
		vm.OwnerReferences = append(vm.OwnerReferences, namespace)
	}
	vm.Labels = labels.Merge(vm.Labels, vmpolicy.Labels(s.Plane.Name))
	others := slices.DeleteFunc(vm.OwnerReferences, func(o metav1.OwnerReference) bool { return ptr.Deref(o.Controller, false) })
	vm.OwnerReferences = append([]metav1.OwnerReference{vmpolicy.Owner(s.Plane)}, others...)
	return nil
}

// NamespaceOwner returns a reference to the namespace. It makes one API call.
func (s *Scope) NamespaceOwner(ctx context.Context) (metav1.OwnerReference, error) {
	var namespace corev1.Namespace
	if err := s.Live.Get(ctx, client.ObjectKey{Name: s.Namespace}, &namespace); err != nil {
		return metav1.OwnerReference{}, fmt.Errorf("failed to read namespace: %w", err)
	}
	return metav1.OwnerReference{APIVersion: "v1", Kind: "Namespace", Name: namespace.Name, UID: namespace.UID}, nil
}

// NamesPlane reports whether r refers to this control plane or a previous one of the same name.
func (s *Scope) NamesPlane(r metav1.OwnerReference) bool {
	owner := vmpolicy.Owner(s.Plane)
	return r.APIVersion == owner.APIVersion && r.Kind == owner.Kind && r.Name == owner.Name
}

// SetOwners fails with a conflict if the object has changed.
func (s *Scope) SetOwners(ctx context.Context, o client.Object, owners []metav1.OwnerReference) error {
	if err := hosting.Change(ctx, s.Client, o, func(o client.Object) { o.SetOwnerReferences(owners) }); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to set the owners of %s: %w", o.GetName(), err)
	}
	return nil
}

// AdoptionError explains why nothing is created while an unmanaged control plane has the same name, or returns nil.
func (s *Scope) AdoptionError() error {
	names := vmpolicy.Unadopted(s.Plane, s.VMs)
	if len(names) == 0 {
		return nil
	}
	advice := "use another name, or delete this object and run"
	if len(s.Plane.Spec.Members) > 0 {
		advice = "to adopt them, run"
	}
	command := fmt.Sprintf("`kubevirt-redfish adopt -n %s %s %s`", s.Plane.Namespace, s.Plane.Name, strings.Join(names, " "))
	return Fail(v1alpha1.ReasonAwaitingAdoption, fmt.Sprintf("nothing is created, because VMs that are not members have the label %s=%s; %s %s",
		markers.Cluster, s.Plane.Name, advice, command))
}
