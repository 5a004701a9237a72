package vcp

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// reconcileOwners makes the namespace a second owner of the VMs, the PDB and the generated Secrets. The garbage
// collector then keeps them however the control plane disappears, and only [scope.finalize] deletes them.
func (s *scope) reconcileOwners(ctx context.Context) (err error) {
	for _, o := range slices.Concat(s.memberVMs(), s.ownPDB()) {
		if metav1.IsControlledBy(o, s.Plane) {
			if failure := s.ensureOwners(ctx, o); !isConflict(failure) { // the watch delivers the change
				err = errors.Join(err, failure)
			}
		}
	}
	for _, secret := range s.generatedSecrets {
		if failure := s.ensureOwners(ctx, secret); failure != nil {
			s.logins.until = s.now // only a reconcile that reads the Secret tries again
			err = errors.Join(err, failure)
		}
	}
	return err
}

// memberVMs returns the labelled VMs that have a member's name, whoever owns them.
func (s *scope) memberVMs() (all []client.Object) {
	for i := range s.VMs {
		if vmpolicy.IndexOf(s.Plane, s.VMs[i].Name) >= 0 {
			all = append(all, &s.VMs[i])
		}
	}
	return all
}

// ownPDB returns the PDB with the control plane's name, if any.
func (s *scope) ownPDB() []client.Object {
	if pdb := s.findPDB(); pdb != nil {
		return []client.Object{pdb}
	}
	return nil
}

// ensureOwners adds the namespace to an object's owners, and takes the object over if a previous control plane of the
// same name left it.
func (s *scope) ensureOwners(ctx context.Context, o client.Object) error {
	owners := o.GetOwnerReferences()
	controller := metav1.GetControllerOfNoCopy(o)
	orphaned := controller == nil || controller.UID != s.Plane.UID && s.namesPlane(*controller)
	shared := isOwnedByNamespace(o)
	if shared && !orphaned || o.GetDeletionTimestamp() != nil {
		return nil
	}
	owners = slices.Clone(owners)
	if orphaned {
		if err := s.verifyGeneration(ctx); err != nil { // it may be this control plane that orphaned it
			return err
		}
		owners = append(slices.DeleteFunc(owners, s.namesPlane), vmpolicy.Owner(s.Plane))
	}
	if shared {
		return s.setOwners(ctx, o, owners)
	}
	return s.setOwnersAndNamespace(ctx, o, owners)
}

func isOwnedByNamespace(o client.Object) bool { return hasOwnerOfKind(o, "Namespace") }

func hasOwnerOfKind(o client.Object, kind string) bool {
	return slices.ContainsFunc(o.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.Kind == kind })
}

func (s *scope) setOwnersAndNamespace(ctx context.Context, o client.Object, owners []metav1.OwnerReference) error {
	namespace, err := s.namespaceOwner(ctx)
	if err != nil {
		return err
	}
	return s.setOwners(ctx, o, append(slices.Clone(owners), namespace))
}

// takeControl labels a VM that is about to be written, and replaces its controller reference. Other owners stay. The
// namespace joins them in the same write, or the garbage collector could delete the VM before the next one.
func (s *scope) takeControl(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	if !isOwnedByNamespace(vm) {
		namespace, err := s.namespaceOwner(ctx)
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

func (s *scope) namespaceOwner(ctx context.Context) (metav1.OwnerReference, error) {
	var namespace corev1.Namespace
	if err := s.Live.Get(ctx, client.ObjectKey{Name: s.Namespace}, &namespace); err != nil {
		return metav1.OwnerReference{}, fmt.Errorf("failed to read namespace: %w", err)
	}
	return metav1.OwnerReference{APIVersion: "v1", Kind: "Namespace", Name: namespace.Name, UID: namespace.UID}, nil
}

// namesPlane reports whether r refers to this control plane or a previous one of the same name.
func (s *scope) namesPlane(r metav1.OwnerReference) bool {
	owner := vmpolicy.Owner(s.Plane)
	return r.APIVersion == owner.APIVersion && r.Kind == owner.Kind && r.Name == owner.Name
}

func (s *scope) setOwners(ctx context.Context, o client.Object, owners []metav1.OwnerReference) error {
	if err := hosting.Change(ctx, s.Client, o, func(o client.Object) { o.SetOwnerReferences(owners) }); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to set the owners of %s: %w", o.GetName(), err)
	}
	return nil
}
