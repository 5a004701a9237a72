package vcp

import (
	"context"
	"errors"

	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// machines writes the members' VMs.
type machines struct{ *scope }

// reconcile does what needs no step: it takes VMs back or adopts them, reverts drift, and ends a replacement. It continues after
// a failure.
func (s machines) reconcile(ctx context.Context) error {
	err := errors.Join(s.reclaimHeldVMs(ctx), s.adoptVMs(ctx))
	for _, m := range s.Group.Members {
		if !s.Controls(m) || m.VM.DeletionTimestamp != nil {
			continue
		}
		err = errors.Join(err, s.syncVM(ctx, m))
		if failure := s.EnsureOwners(ctx, m.VM); !managed.IsConflict(failure) { // the watch delivers the change
			err = errors.Join(err, failure)
		}
	}
	return errors.Join(err, s.finishReplacement(ctx))
}

// desiredVMs builds the declared members without cluster capabilities, which do not affect whether a VM has drifted.
func desiredVMs(plane *v1alpha1.VirtualizedControlPlane) (map[string]*kubevirtv1.VirtualMachine, error) {
	all := map[string]*kubevirtv1.VirtualMachine{}
	taken := map[string]bool{}
	for i := range int(plane.Spec.Replicas) {
		vm, err := vmpolicy.Machine(plane, i, vmpolicy.Capabilities{})
		if err != nil {
			return nil, managed.Fail(v1alpha1.ReasonInvalidTemplate, err.Error())
		}
		for _, mac := range vmpolicy.MACAddresses(vm) {
			if taken[mac] {
				return nil, managed.Fail(v1alpha1.ReasonMACAddressTaken, "two interfaces have the MAC address "+mac)
			}
			taken[mac] = true
		}
		all[vm.Name] = vm
	}
	return all, nil
}

// prepareVM checks a member's MAC addresses, ensures its disks and builds its VM.
func (s machines) prepareVM(ctx context.Context, name string) (*kubevirtv1.VirtualMachine, error) {
	if err := s.checkMACs(ctx, s.desired[name]); err != nil {
		return nil, err
	}
	if err := s.provisioner().Ensure(ctx, name); err != nil {
		return nil, err
	}
	return s.buildVM(ctx, name)
}

// buildVM returns a member's VM for this cluster.
func (s machines) buildVM(ctx context.Context, name string) (*kubevirtv1.VirtualMachine, error) {
	var kubeVirts kubevirtv1.KubeVirtList
	var classes storagev1.StorageClassList
	if err := s.Client.List(ctx, &kubeVirts); err != nil {
		return nil, err
	}
	if err := s.Client.List(ctx, &classes); err != nil {
		return nil, err
	}
	var capabilities vmpolicy.Capabilities
	if len(kubeVirts.Items) > 0 {
		capabilities = vmpolicy.CapabilitiesOf(&kubeVirts.Items[0], classes.Items)
	}
	if kube.IsHarvester(classes.Items) && s.Plane.Spec.Architecture != "amd64" {
		capabilities.EmptyTray = false // Harvester admits an empty drive only on SATA, which other architectures lack
	}
	vm, err := vmpolicy.Machine(s.Plane, vmpolicy.IndexOf(s.Plane, name), capabilities)
	if err != nil {
		return nil, err
	}
	s.spreadDisks(vm, classes.Items)
	return vm, nil
}

// createVM creates a VM, or reclaims an existing one.
func (s machines) createVM(ctx context.Context, name string) error {
	if err := s.AdoptionError(); err != nil {
		return err
	}
	if err := s.VerifyGeneration(ctx); err != nil {
		return err
	}
	vm := &kubevirtv1.VirtualMachine{}
	err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Plane.Namespace, Name: name}, vm)
	if err == nil {
		return s.reclaimVM(ctx, vm)
	}
	if !apierrors.IsNotFound(err) {
		return err
	}
	if s.desired[name] == nil { // an orphan beyond spec.replicas that has been deleted since
		return managed.ErrStale
	}
	defaults, err := s.readDefaults(ctx)
	if err != nil {
		return err
	}
	if vm, err = s.prepareVM(ctx, name); err != nil {
		return err
	}
	s.Group.Member(name).Evidence.UseLastClaims(vm)
	defaults.Set(&vm.Spec.Template.Spec, &s.desired[name].Spec.Template.Spec)
	if err := s.TakeControl(ctx, vm); err != nil {
		return err
	}
	return s.Client.Create(ctx, vm)
}

// reclaimVM takes back a member that lost its label or its owner, as in a restore or a reinstallation.
func (s machines) reclaimVM(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	switch controlled := metav1.IsControlledBy(vm, s.Plane); {
	case controlled && s.IsManaged(vm):
		return managed.ErrStale
	case controlled, isOrphan(s.Plane, vm):
		next := vm.DeepCopy()
		if err := s.TakeControl(ctx, next); err != nil {
			return err
		}
		return hosting.Change(ctx, s.Client, vm, next.DeepCopyInto)
	default:
		return managed.NameTaken("VirtualMachine", vm.Name)
	}
}

// reclaimHeldVMs looks for VMs that only seem absent because they lost their label. Taking them back needs no consent.
func (s machines) reclaimHeldVMs(ctx context.Context) (err error) {
	for _, m := range s.Group.Members {
		if !m.AwaitsConfirmedVM() || s.desired[m.Name] == nil || s.Plane.Spec.Paused {
			continue
		}
		var vm kubevirtv1.VirtualMachine
		failure := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: m.Name}, &vm)
		if failure == nil {
			failure = s.reclaimVM(ctx, &vm)
		}
		err = errors.Join(err, client.IgnoreNotFound(failure))
	}
	return err
}

// isOrphan reports whether vm, which may be nil, was a member of an earlier control plane with the same name.
func isOrphan(plane *v1alpha1.VirtualizedControlPlane, vm *kubevirtv1.VirtualMachine) bool {
	if vm == nil || !vmpolicy.IsManaged(plane, vm) || vmpolicy.IndexOf(plane, vm.Name) < 0 || metav1.IsControlledBy(vm, plane) {
		return false
	}
	owner, current := vmpolicy.Owner(plane), metav1.GetControllerOf(vm)
	return current == nil || current.APIVersion == owner.APIVersion && current.Kind == owner.Kind && current.Name == owner.Name
}

// updateVM writes the spec's template and the defaults to a member that is stopped or may restart.
func (s machines) updateVM(ctx context.Context, m *quorum.Member) error {
	want, err := s.prepareVM(ctx, m.Name)
	if err != nil {
		return err
	}
	drift := vmpolicy.Drift(want, m.VM)
	if len(drift) == 0 {
		return managed.Fail(v1alpha1.ReasonNewerVersion, "the VM was written by a newer controller version")
	}
	_, err = s.patchWithDefaults(ctx, m.VM, drift)
	return err
}
