package vcp

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	schedulingv1 "k8s.io/api/scheduling/v1"
	storagev1 "k8s.io/api/storage/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// desiredVMs builds the declared members without cluster capabilities, which do not affect whether a VM has drifted.
func desiredVMs(plane *v1alpha1.VirtualizedControlPlane) (map[string]*kubevirtv1.VirtualMachine, error) {
	all := map[string]*kubevirtv1.VirtualMachine{}
	taken := map[string]bool{}
	for i := range int(plane.Spec.Replicas) {
		vm, err := vmpolicy.Machine(plane, i, vmpolicy.Capabilities{})
		if err != nil {
			return nil, provisionError{v1alpha1.ReasonInvalidTemplate, err.Error()}
		}
		for _, mac := range macsOf(vm) {
			if taken[mac] {
				return nil, provisionError{v1alpha1.ReasonMACAddressTaken, "two interfaces have the MAC address " + mac}
			}
			taken[mac] = true
		}
		all[vm.Name] = vm
	}
	return all, nil
}

// prepareVM checks a member's MAC addresses, ensures its disks and builds its VM.
func (s *scope) prepareVM(ctx context.Context, name string) (*kubevirtv1.VirtualMachine, error) {
	if err := s.checkMACs(ctx, s.desired[name]); err != nil {
		return nil, err
	}
	if err := s.ensureVolumes(ctx, name); err != nil {
		return nil, err
	}
	return s.buildVM(ctx, name)
}

// buildVM returns a member's VM for this cluster.
func (s *scope) buildVM(ctx context.Context, name string) (*kubevirtv1.VirtualMachine, error) {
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

// driftOf returns the patch that gives a VM the spec's template, in terms that this cluster accepts.
func (s *scope) driftOf(ctx context.Context, vm *kubevirtv1.VirtualMachine) ([]vmpolicy.Operation, error) {
	if len(vmpolicy.Drift(s.desired[vm.Name], vm)) == 0 { // the usual case, for which the capabilities do not matter
		return nil, nil
	}
	want, err := s.buildVM(ctx, vm.Name)
	if err != nil {
		return nil, err
	}
	return vmpolicy.Drift(want, vm), nil
}

// createVM creates a VM, or reclaims an existing one.
func (s *scope) createVM(ctx context.Context, name string) error {
	if err := s.adoptionError(); err != nil {
		return err
	}
	if err := s.verifyGeneration(ctx); err != nil {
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
		return errStale
	}
	defaults, err := s.readDefaults(ctx)
	if err != nil {
		return err
	}
	if vm, err = s.prepareVM(ctx, name); err != nil {
		return err
	}
	s.group.Member(name).Evidence.UseLastClaims(vm)
	defaults.Set(&vm.Spec.Template.Spec, &s.desired[name].Spec.Template.Spec)
	if err := s.takeControl(ctx, vm); err != nil {
		return err
	}
	return s.Client.Create(ctx, vm)
}

// reclaimVM takes back a member that lost its label or its owner, as in a restore or a reinstallation.
func (s *scope) reclaimVM(ctx context.Context, vm *kubevirtv1.VirtualMachine) error {
	switch controlled := metav1.IsControlledBy(vm, s.Plane); {
	case controlled && s.isManaged(vm):
		return errStale
	case controlled, s.isOrphan(vm):
		next := vm.DeepCopy()
		if err := s.takeControl(ctx, next); err != nil {
			return err
		}
		return hosting.Change(ctx, s.Client, vm, next.DeepCopyInto)
	default:
		return nameTaken("VirtualMachine", vm.Name)
	}
}

// isOrphan reports whether vm, which may be nil, was a member of an earlier control plane with the same name.
func (s *scope) isOrphan(vm *kubevirtv1.VirtualMachine) bool {
	if vm == nil || !s.isManaged(vm) || vmpolicy.IndexOf(s.Plane, vm.Name) < 0 || metav1.IsControlledBy(vm, s.Plane) {
		return false
	}
	owner, current := vmpolicy.Owner(s.Plane), metav1.GetControllerOf(vm)
	return current == nil || current.APIVersion == owner.APIVersion && current.Kind == owner.Kind && current.Name == owner.Name
}

// updateVM writes the spec's template and the defaults to a member that is stopped or may restart.
func (s *scope) updateVM(ctx context.Context, m *quorum.Member) error {
	want, err := s.prepareVM(ctx, m.Name)
	if err != nil {
		return err
	}
	drift := vmpolicy.Drift(want, m.VM)
	if len(drift) == 0 {
		return provisionError{v1alpha1.ReasonNewerVersion, "the VM was written by a newer controller version"}
	}
	_, err = s.patchWithDefaults(ctx, m.VM, drift)
	return err
}

// applyDefaults writes the defaults that a member's VM lacks, and the spec's template if it was adopted without it.
// Call it only just before restarting the member.
func (s *scope) applyDefaults(ctx context.Context, m *quorum.Member) (changed bool, err error) {
	want := s.desired[m.Name]
	if want == nil || !s.Controls(m) {
		return false, nil
	}
	var drift []vmpolicy.Operation
	if vmpolicy.HasOriginalTemplate(m.VM) && vmpolicy.Revision(m.VM) == vmpolicy.Revision(want) {
		if drift, err = s.driftOf(ctx, m.VM); err != nil {
			return false, err
		}
	}
	return s.patchWithDefaults(ctx, m.VM, drift)
}

// patchWithDefaults applies drift and then the defaults, which depend on its result.
func (s *scope) patchWithDefaults(ctx context.Context, vm *kubevirtv1.VirtualMachine, drift []vmpolicy.Operation) (changed bool, err error) {
	defaults, err := s.readDefaults(ctx)
	if err != nil {
		return false, err
	}
	patched, err := s.patchVM(ctx, vm, drift)
	if err == nil {
		patched, err = s.patchVM(ctx, patched, defaults.Patch(s.desired[vm.Name], patched))
	}
	return err == nil && patched.ResourceVersion != vm.ResourceVersion, err
}

// cachedDefaults assumes that the PriorityClass exists, and so makes no API call.
func (s *scope) cachedDefaults(ctx context.Context) (vmpolicy.Defaults, error) {
	var classes storagev1.StorageClassList
	err := s.Client.List(ctx, &classes, client.UnsafeDisableDeepCopy)
	return vmpolicy.Defaults{PriorityClass: true, ClaimVolumes: kube.IsHarvester(classes.Items)}, err
}

// readDefaults makes one API call. The permission for it is missing if only the image was upgraded.
func (s *scope) readDefaults(ctx context.Context) (vmpolicy.Defaults, error) {
	defaults, err := s.cachedDefaults(ctx)
	if err != nil {
		return defaults, err
	}
	err = s.Live.Get(ctx, client.ObjectKey{Name: markers.MemberPriorityClass}, &schedulingv1.PriorityClass{})
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err) {
		defaults.PriorityClass = false
		return defaults, nil
	}
	return defaults, err
}

// patchVM returns the patched VM. It makes no call for an empty patch.
func (s *scope) patchVM(ctx context.Context, vm *kubevirtv1.VirtualMachine, patch []vmpolicy.Operation) (*kubevirtv1.VirtualMachine, error) {
	if len(patch) == 0 {
		return vm, nil
	}
	var classes storagev1.StorageClassList
	if err := s.Client.List(ctx, &classes, client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}
	if kube.IsHarvester(classes.Items) {
		patch = vmpolicy.ForHarvester(vm, patch)
	}
	text, err := json.Marshal(patch)
	if err != nil {
		return nil, fmt.Errorf("failed to encode patch: %w", err)
	}
	patched := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: vm.Namespace, Name: vm.Name}}
	err = s.Client.Patch(ctx, patched, client.RawPatch(types.JSONPatchType, text))
	if apierrors.IsInvalid(err) && strings.Contains(err.Error(), "due to an error in our request") { // how a failed test operation is reported
		return nil, errStale
	}
	return patched, err
}

// reconcileVMs adopts VMs, reverts drift, sets the annotations that the BMC server reads and ends a replacement. It
// continues after a failure, because reset protection depends on those annotations.
func (s *scope) reconcileVMs(ctx context.Context) error {
	err := s.adoptVMs(ctx)
	for _, m := range s.group.Members {
		if s.Controls(m) && m.VM.DeletionTimestamp == nil {
			err = errors.Join(err, s.syncVM(ctx, m), hosting.Annotate(ctx, s.Client, m.VM, s.bmcAnnotations(m)))
		}
	}
	return errors.Join(err, s.finishReplacement(ctx))
}

// syncVM reverts drift, and gives a member that is between two runs the defaults for the next. It treats any response
// as synced, so that it never fights a mutating webhook and makes no call until the VM changes or stops.
func (s *scope) syncVM(ctx context.Context, m *quorum.Member) error {
	stopped := m.VMIUID == "" || m.Phase == v1alpha1.MemberStopping
	state := func(vm *kubevirtv1.VirtualMachine) string {
		return vm.ResourceVersion + "/" + strconv.FormatBool(stopped)
	}
	if s.Plane.Spec.Paused || s.desired[m.Name] == nil || s.synced[m.Name] == state(m.VM) {
		return nil
	}
	vm, err := s.revertDrift(ctx, m.VM)
	if err == nil && stopped {
		vm, err = s.writeMissingDefaults(ctx, vm)
	}
	if err == nil {
		s.synced[m.Name] = state(vm)
	}
	return err
}

// revertDrift returns the corrected VM. It leaves one of another revision to the rollout.
func (s *scope) revertDrift(ctx context.Context, vm *kubevirtv1.VirtualMachine) (*kubevirtv1.VirtualMachine, error) {
	want := s.desired[vm.Name]
	if vmpolicy.Revision(want) != vmpolicy.Revision(vm) {
		return vm, nil
	}
	drift, err := s.driftOf(ctx, vm)
	if err != nil {
		return nil, err
	}
	if len(drift) > 0 && vmpolicy.HasOriginalTemplate(vm) { // its template waits for a restart
		drift = slices.DeleteFunc(drift, func(o vmpolicy.Operation) bool { return !strings.HasPrefix(o.Path, "/metadata/labels/") })
	}
	return s.patchVM(ctx, vm, drift)
}

// writeMissingDefaults returns the patched VM. It makes no call if the VM has all defaults.
func (s *scope) writeMissingDefaults(ctx context.Context, vm *kubevirtv1.VirtualMachine) (*kubevirtv1.VirtualMachine, error) {
	want := s.desired[vm.Name]
	if all, err := s.cachedDefaults(ctx); err != nil || len(all.Patch(want, vm)) == 0 {
		return vm, err
	}
	defaults, err := s.readDefaults(ctx)
	if err != nil {
		return nil, err
	}
	return s.patchVM(ctx, vm, defaults.Patch(want, vm))
}
