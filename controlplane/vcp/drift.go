package vcp

import (
	"context"
	"encoding/json"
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

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// driftOf returns the patch that gives a VM the spec's template, in terms that this cluster accepts.
func (s machines) driftOf(ctx context.Context, vm *kubevirtv1.VirtualMachine) ([]vmpolicy.Operation, error) {
	if len(vmpolicy.Drift(s.desired[vm.Name], vm)) == 0 { // the usual case, for which the capabilities do not matter
		return nil, nil
	}
	want, err := s.buildVM(ctx, vm.Name)
	if err != nil {
		return nil, err
	}
	return vmpolicy.Drift(want, vm), nil
}

// syncVM reverts drift, and gives a member that is between two runs the defaults for the next. It treats any response
// as synced, so that it never fights a mutating webhook and makes no call until the VM changes or stops.
func (s machines) syncVM(ctx context.Context, m *quorum.Member) error {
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
func (s machines) revertDrift(ctx context.Context, vm *kubevirtv1.VirtualMachine) (*kubevirtv1.VirtualMachine, error) {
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

// applyDefaults writes the defaults that a member's VM lacks, and the spec's template if it was adopted without it.
// Call it only just before restarting the member.
func (s machines) applyDefaults(ctx context.Context, m *quorum.Member) (changed bool, err error) {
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
func (s machines) patchWithDefaults(ctx context.Context, vm *kubevirtv1.VirtualMachine, drift []vmpolicy.Operation) (changed bool, err error) {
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

// writeMissingDefaults returns the patched VM. It makes no call if the VM has all defaults.
func (s machines) writeMissingDefaults(ctx context.Context, vm *kubevirtv1.VirtualMachine) (*kubevirtv1.VirtualMachine, error) {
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

// cachedDefaults assumes that the PriorityClass exists, and so makes no API call.
func (s machines) cachedDefaults(ctx context.Context) (vmpolicy.Defaults, error) {
	var classes storagev1.StorageClassList
	err := s.Client.List(ctx, &classes, client.UnsafeDisableDeepCopy)
	return vmpolicy.Defaults{PriorityClass: true, ClaimVolumes: kube.IsHarvester(classes.Items)}, err
}

// readDefaults makes one API call. The permission for it is missing if only the image was upgraded.
func (s machines) readDefaults(ctx context.Context) (vmpolicy.Defaults, error) {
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
func (s machines) patchVM(ctx context.Context, vm *kubevirtv1.VirtualMachine, patch []vmpolicy.Operation) (*kubevirtv1.VirtualMachine, error) {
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
		return nil, managed.ErrStale
	}
	return patched, err
}
