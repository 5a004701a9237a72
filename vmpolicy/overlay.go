package vmpolicy

import (
	"errors"
	"fmt"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	kubevirtv1 "kubevirt.io/api/core/v1"
	strictjson "sigs.k8s.io/json"
)

// overlay applies a strategic merge patch to a template. A field that KubeVirt does not have is an error, and so is a
// change of what budget and guard rest on.
func overlay(base *kubevirtv1.VirtualMachineInstanceTemplateSpec, patch *runtime.RawExtension) (*kubevirtv1.VirtualMachineInstanceTemplateSpec, error) {
	if patch == nil || len(patch.Raw) == 0 {
		return base, nil
	}
	merged, err := strategicMerge([]byte(literal(base)), patch.Raw)
	if err != nil {
		return nil, err
	}
	if number := vastNumber.Find(merged); number != nil {
		return nil, fmt.Errorf("the exponent of %.40s is out of range", number)
	}
	var t kubevirtv1.VirtualMachineInstanceTemplateSpec
	unknown, err := strictjson.UnmarshalStrict(merged, &t)
	switch {
	case err != nil:
		return nil, err
	case len(unknown) > 0:
		return nil, unknown[0]
	case t.ObjectMeta.Labels[ClusterLabel] != base.ObjectMeta.Labels[ClusterLabel]:
		return nil, errors.New("the label " + ClusterLabel + " cannot be changed")
	case t.Spec.EvictionStrategy == nil || *t.Spec.EvictionStrategy != EvictionStrategy:
		return nil, errors.New("evictionStrategy cannot be changed")
	case t.Spec.ReadinessProbe == nil || t.Spec.Domain.Firmware == nil || t.Spec.Domain.Firmware.Bootloader == nil:
		return nil, errors.New("readinessProbe, firmware and bootloader cannot be removed")
	}
	// The merge puts what a patch adds first. Guests name devices by their order, which has to stay.
	was, is := &base.Spec.Domain.Devices, &t.Spec.Domain.Devices
	keepOrder(was.Disks, is.Disks, func(d kubevirtv1.Disk) string { return d.Name })
	keepOrder(was.Interfaces, is.Interfaces, func(i kubevirtv1.Interface) string { return i.Name })
	return &t, nil
}

// vastNumber is a quantity that would take hours to parse.
var vastNumber = regexp.MustCompile(`"\s*[-+]?[0-9.]+[eE][-+]?[0-9]{4,}\s*"`)

// strategicMerge makes an error of the panics with which the library answers some malformed patches.
func strategicMerge(original, patch []byte) (merged []byte, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("no strategic merge patch: %v", cause)
		}
	}()
	return strategicpatch.StrategicMergePatchUsingLookupPatchMeta(original, patch, byName{})
}

func keepOrder[T any](was, is []T, name func(T) string) {
	place := func(device T) int {
		if i := slices.IndexFunc(was, func(w T) bool { return name(w) == name(device) }); i >= 0 {
			return i
		}
		return len(was)
	}
	slices.SortStableFunc(is, func(a, b T) int { return place(a) - place(b) })
}

// byName has the lists of devices merged by name, which KubeVirt's types do not ask for. Other lists are replaced.
type byName struct{}

func (byName) Name() string { return "template" }

func (byName) LookupPatchMetadataForStruct(string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	return byName{}, strategicpatch.PatchMeta{}, nil
}

func (byName) LookupPatchMetadataForSlice(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	var meta strategicpatch.PatchMeta
	if slices.Contains([]string{"disks", "interfaces", "volumes", "networks"}, key) {
		meta.SetPatchStrategies([]string{"merge"})
		meta.SetPatchMergeKey("name")
	}
	return byName{}, meta, nil
}
