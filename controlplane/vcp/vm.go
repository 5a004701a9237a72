package vcp

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net"
	"slices"
	"strings"

	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// desiredVMs builds the declared members without cluster capabilities, which do not affect drift.
func desiredVMs(plane *v1alpha1.VirtualizedControlPlane) (map[string]*kubevirtv1.VirtualMachine, error) {
	all := map[string]*kubevirtv1.VirtualMachine{}
	taken := map[string]bool{}
	for i := range int(plane.Spec.Replicas) {
		vm, err := vmpolicy.Machine(plane, i, vmpolicy.Capabilities{})
		if err != nil {
			return nil, provisionError{"InvalidTemplate", err.Error()}
		}
		for _, mac := range macsOf(vm) {
			if taken[mac] {
				return nil, provisionError{"MACAddressTaken", "two interfaces have the MAC address " + mac}
			}
			taken[mac] = true
		}
		all[vm.Name] = vm
	}
	return all, nil
}

// prepareVM checks a member's MAC addresses, ensures its disks and builds its VM for this cluster.
func (s *scope) prepareVM(ctx context.Context, name string) (*kubevirtv1.VirtualMachine, error) {
	var kubeVirts kubevirtv1.KubeVirtList
	var classes storagev1.StorageClassList
	if err := cmp.Or(s.Client.List(ctx, &kubeVirts), s.Client.List(ctx, &classes), s.checkMACs(ctx, s.desired[name])); err != nil {
		return nil, err
	}
	if err := s.ensureVolumes(ctx, name); err != nil {
		return nil, err
	}
	var capabilities vmpolicy.Capabilities
	if len(kubeVirts.Items) > 0 {
		capabilities = vmpolicy.CapabilitiesOf(&kubeVirts.Items[0], classes.Items)
	}
	return vmpolicy.Machine(s.Plane, vmpolicy.IndexOf(s.Plane, name), capabilities)
}

// createVM creates a VM, or adopts one that lost its label or its owner reference, as in a restore.
func (s *scope) createVM(ctx context.Context, name string) error {
	if err := s.verifyGeneration(ctx); err != nil {
		return err
	}
	vm := &kubevirtv1.VirtualMachine{}
	switch err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Plane.Namespace, Name: name}, vm); {
	case apierrors.IsNotFound(err):
		if vm, err = s.prepareVM(ctx, name); err != nil {
			return err
		}
		return s.Client.Create(ctx, vm)
	case err != nil:
		return err
	case metav1.IsControlledBy(vm, s.Plane) && s.isManaged(vm):
		return errStale
	case metav1.IsControlledBy(vm, s.Plane):
		return hosting.Change(ctx, s.Client, vm, func(vm *kubevirtv1.VirtualMachine) {
			vm.Labels = labels.Merge(vm.Labels, vmpolicy.Labels(s.Plane.Name))
		})
	case s.isManaged(vm) && metav1.GetControllerOf(vm) == nil:
		return hosting.Change(ctx, s.Client, vm, func(vm *kubevirtv1.VirtualMachine) {
			vm.OwnerReferences = append(vm.OwnerReferences, vmpolicy.Owner(s.Plane))
		})
	default:
		return nameTaken("VirtualMachine", name)
	}
}

func (s *scope) updateVM(ctx context.Context, m *quorum.Member) error {
	want, err := s.prepareVM(ctx, m.Name)
	if err != nil {
		return err
	}
	drift := vmpolicy.Drift(want, m.VM)
	if len(drift) == 0 {
		return provisionError{"NewerVersion", "the VM was written by a newer controller version"}
	}
	return s.patchVM(ctx, m.VM, drift)
}

// patchVM treats any response as synced, so that it never fights a mutating webhook.
func (s *scope) patchVM(ctx context.Context, vm *kubevirtv1.VirtualMachine, drift []vmpolicy.Operation) error {
	if len(drift) > 0 {
		text, err := json.Marshal(drift)
		if err != nil {
			return fmt.Errorf("failed to encode patch: %w", err)
		}
		vm = vm.DeepCopy()
		err = s.Client.Patch(ctx, vm, client.RawPatch(types.JSONPatchType, text))
		if apierrors.IsInvalid(err) && strings.Contains(err.Error(), "due to an error in our request") { // how a failed test operation is reported
			return errStale
		}
		if err != nil {
			return err
		}
	}
	s.synced[vm.Name] = vm.ResourceVersion
	return nil
}

// reconcileVMs reverts drift and sets the annotations that the BMC server reads.
func (s *scope) reconcileVMs(ctx context.Context) (err error) {
	for _, m := range s.group.Members {
		if !s.Controls(m) || m.VM.DeletionTimestamp != nil {
			continue
		}
		if want := s.desired[m.Name]; want != nil && s.synced[m.Name] != m.VM.ResourceVersion && vmpolicy.Revision(want) == vmpolicy.Revision(m.VM) {
			err = cmp.Or(err, s.patchVM(ctx, m.VM, vmpolicy.Drift(want, m.VM)))
		}
		err = cmp.Or(err, hosting.Annotate(ctx, s.Client, m.VM, s.bmcAnnotations(m)))
	}
	return err
}

// macsOf returns a VM's MAC addresses, except those behind masquerade.
func macsOf(vm *kubevirtv1.VirtualMachine) (all []string) {
	if template := vm.Spec.Template; template != nil {
		for _, nic := range template.Spec.Domain.Devices.Interfaces {
			if mac, err := net.ParseMAC(nic.MacAddress); err == nil && nic.Masquerade == nil {
				all = append(all, mac.String())
			}
		}
	}
	return all
}

// checkMACs looks for duplicates only among members in the same namespace, so that another tenant cannot block
// creation. Preflight checks all other VMs.
func (s *scope) checkMACs(ctx context.Context, want *kubevirtv1.VirtualMachine) error {
	var all kubevirtv1.VirtualMachineList
	err := s.Client.List(ctx, &all, client.InNamespace(want.Namespace), client.UnsafeDisableDeepCopy)
	users := map[string][]string{}
	for i := range all.Items {
		for _, mac := range macsOf(&all.Items[i]) {
			users[mac] = append(users[mac], all.Items[i].Name)
		}
	}
	for _, mac := range macsOf(want) {
		if len(users[mac]) > 0 && !slices.Contains(users[mac], want.Name) {
			return provisionError{"MACAddressTaken", slices.Min(users[mac]) + " already uses MAC address " + mac}
		}
	}
	return err
}
