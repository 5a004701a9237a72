package vcp

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// adoptionError explains why nothing is created while an unmanaged control plane has the same name, or returns nil.
func (s *scope) adoptionError() error {
	names := vmpolicy.Unadopted(s.Plane, s.VMs)
	if len(names) == 0 {
		return nil
	}
	advice := "use another name, or delete this object and run"
	if len(s.Plane.Spec.Members) > 0 {
		advice = "to adopt them, run"
	}
	command := fmt.Sprintf("%s adopt -n %s %s %s", markers.Product, s.Plane.Namespace, s.Plane.Name, strings.Join(names, " "))
	return provisionError{v1alpha1.ReasonAwaitingAdoption, fmt.Sprintf("nothing is created, because VMs that are not members have the label %s=%s; %s: %s",
		markers.Cluster, s.Plane.Name, advice, command)}
}

// adoptVMs takes control of the VMs that consent to it. It changes no spec, and takes the first only if it can take all.
func (s *scope) adoptVMs(ctx context.Context) error {
	if s.Plane.Spec.Paused || s.group.First(s.isAdoptable) == nil ||
		s.adoptionError() != nil && s.group.Count(s.isAdoptable) < len(s.VMs) {
		return nil
	}
	adopted := map[*kubevirtv1.VirtualMachine]*kubevirtv1.VirtualMachine{}
	for _, m := range s.group.Members {
		if !s.isAdoptable(m) {
			continue
		}
		vm, err := vmpolicy.Adopt(s.desired[m.Name], m.VM)
		if err != nil {
			return s.reportAdoption(m.VM, err)
		}
		if err := s.takeControl(ctx, vm); err != nil {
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
func (s *scope) isAdoptable(m *quorum.Member) bool {
	want := s.desired[m.Name]
	if want == nil || m.VM == nil || m.VM.Annotations[markers.Adopt] != string(s.Plane.UID) || metav1.GetControllerOfNoCopy(m.VM) != nil {
		return false
	}
	revision := vmpolicy.Revision(want)
	current := m.VMIUID == "" && !m.VM.Status.Ready || m.VMIUID != "" && m.VMI.Annotations[markers.Revision] == revision
	return current && vmpolicy.Revision(m.VM) == revision && m.Installed == s.previousStatus(m.Name).Installed
}

// reportAdoption emits an Event and returns err. The Provisioned condition only says that the adoption is outstanding.
func (s *scope) reportAdoption(vm *kubevirtv1.VirtualMachine, err error) error {
	switch {
	case err == nil:
		s.recordEvent(s.Plane, corev1.EventTypeNormal, "AdoptMember", vm.Name+" is adopted")
	case !isConflict(err):
		s.recordEvent(s.Plane, corev1.EventTypeWarning, "AdoptionFailed", vm.Name+": "+err.Error())
	}
	return err
}
