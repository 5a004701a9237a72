package vcp

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// adoptVMs takes control of the VMs that consent to it. It changes no spec, and takes the first only if it can take all.
func (s machines) adoptVMs(ctx context.Context) error {
	if s.Plane.Spec.Paused || s.Group.First(s.isAdoptable) == nil ||
		s.AdoptionError() != nil && s.Group.Count(s.isAdoptable) < len(s.VMs) {
		return nil
	}
	adopted := map[*kubevirtv1.VirtualMachine]*kubevirtv1.VirtualMachine{}
	for _, m := range s.Group.Members {
		if !s.isAdoptable(m) {
			continue
		}
		vm, err := vmpolicy.Adopt(s.desired[m.Name], m.VM)
		if err != nil {
			return s.reportAdoption(m.VM, err)
		}
		if err := s.TakeControl(ctx, vm); err != nil {
			return s.reportAdoption(m.VM, err)
		}
		adopted[m.VM] = vm
	}
	for vm, next := range adopted {
		delete(next.Annotations, markers.Adopt)
		if err := s.reportAdoption(vm, hosting.Change(ctx, s.Client, vm, next.DeepCopyInto)); err != nil {
			return err
		}
	}
	return nil
}

// isAdoptable reports whether a VM consents and can become a member as it is. With another revision a rollout would
// restart it, and the status must already record that it is installed, which it is assumed to be while unmanaged.
func (s machines) isAdoptable(m *quorum.Member) bool {
	want := s.desired[m.Name]
	if want == nil || m.VM == nil || m.VM.Annotations[markers.Adopt] != string(s.Plane.UID) || metav1.GetControllerOfNoCopy(m.VM) != nil {
		return false
	}
	revision := vmpolicy.Revision(want)
	current := m.VMIUID == "" && !m.VM.Status.Ready || m.VMIUID != "" && m.VMI.Annotations[markers.Revision] == revision
	return current && vmpolicy.Revision(m.VM) == revision && m.Installed == s.PreviousStatus(m.Name).Installed
}

// reportAdoption emits an Event and returns err. The Provisioned condition only says that the adoption is outstanding.
func (s machines) reportAdoption(vm *kubevirtv1.VirtualMachine, err error) error {
	switch {
	case err == nil:
		s.RecordEvent(corev1.EventTypeNormal, "AdoptMember", vm.Name+" is adopted")
	case !managed.IsConflict(err):
		s.RecordEvent(corev1.EventTypeWarning, "AdoptionFailed", vm.Name+": "+err.Error())
	}
	return err
}
