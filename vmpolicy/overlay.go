package vmpolicy

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	kubevirtv1 "kubevirt.io/api/core/v1"
	strictjson "sigs.k8s.io/json"
)

// applyOverlay applies a strategic merge patch to a template. It rejects unknown fields and changes that would defeat
// the PDB or the guard.
func applyOverlay(base *kubevirtv1.VirtualMachineInstanceTemplateSpec, patch *runtime.RawExtension) (*kubevirtv1.VirtualMachineInstanceTemplateSpec, error) {
	if patch == nil || len(patch.Raw) == 0 {
		return base, nil
	}
	if len(patch.Raw) > maxOverlayBytes {
		return nil, fmt.Errorf("larger than %d bytes; move guest data to Secrets", maxOverlayBytes)
	}
	merged, err := strategicMerge([]byte(toJSON(base)), patch.Raw)
	if err != nil {
		return nil, err
	}
	t, err := decodeTemplate(merged)
	switch {
	case err != nil:
		return nil, err
	case t.ObjectMeta.Labels[ClusterLabel] != base.ObjectMeta.Labels[ClusterLabel]:
		return nil, errors.New("the label " + ClusterLabel + " cannot be changed")
	case t.Spec.EvictionStrategy == nil || *t.Spec.EvictionStrategy != EvictionStrategy:
		return nil, errors.New("evictionStrategy cannot be changed")
	case t.Spec.VirtualMachineState != nil: // the controller keeps, checks and deletes only the claim that KubeVirt creates by itself
		return nil, errors.New("virtualMachineState is not supported")
	case t.Spec.ReadinessProbe == nil && base.Spec.ReadinessProbe != nil || t.Spec.Domain.Firmware == nil || t.Spec.Domain.Firmware.Bootloader == nil:
		return nil, errors.New("readinessProbe, firmware and bootloader cannot be removed")
	}
	// The merge puts added devices first, but guests name devices by their order.
	before, after := &base.Spec.Domain.Devices, &t.Spec.Domain.Devices
	restoreOrder(before.Disks, after.Disks, func(d kubevirtv1.Disk) string { return d.Name })
	restoreOrder(before.Interfaces, after.Interfaces, func(i kubevirtv1.Interface) string { return i.Name })
	return t, nil
}

func decodeTemplate(text []byte) (*kubevirtv1.VirtualMachineInstanceTemplateSpec, error) {
	if number := hugeNumber.Find(decode[map[string]json.RawMessage](string(text))["spec"]); number != nil {
		return nil, fmt.Errorf("the number %.40s is out of range", number)
	}
	type spec kubevirtv1.VirtualMachineInstanceSpec // drops UnmarshalJSON, which accepts unknown fields
	var t struct {
		Metadata struct {
			Labels      map[string]string `json:"labels"`
			Annotations map[string]string `json:"annotations"`
		} `json:"metadata"`
		Spec spec `json:"spec"`
	}
	unknown, err := strictjson.UnmarshalStrict(text, &t)
	if err != nil {
		return nil, err
	}
	if len(unknown) > 0 {
		return nil, unknown[0]
	}
	return &kubevirtv1.VirtualMachineInstanceTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: t.Metadata.Labels, Annotations: t.Metadata.Annotations}, Spec: kubevirtv1.VirtualMachineInstanceSpec(t.Spec),
	}, nil
}

// maxOverlayBytes bounds merge time, which is quadratic in list length.
const maxOverlayBytes = 16 << 10

// hugeNumber matches a quantity that could take hours to parse, after any kind of whitespace.
var hugeNumber = regexp.MustCompile(`"[^!-~]*[-+]?([0-9.]*[eE][-+]?[0-9]{5,}[^!-~]*"|[0-9.]{100})`)

// strategicMerge recovers from the library's panics on some malformed patches.
func strategicMerge(original, patch []byte) (merged []byte, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("invalid strategic merge patch: %v", cause)
		}
	}()
	return strategicpatch.StrategicMergePatchUsingLookupPatchMeta(original, patch, mergeByName{})
}

func restoreOrder[T any](before, after []T, name func(T) string) {
	position := func(device T) int {
		if i := slices.IndexFunc(before, func(w T) bool { return name(w) == name(device) }); i >= 0 {
			return i
		}
		return len(before)
	}
	slices.SortStableFunc(after, func(a, b T) int { return position(a) - position(b) })
}

// mergeByName merges device lists by name; KubeVirt's types declare no merge keys. Other lists are replaced.
type mergeByName struct{}

func (mergeByName) Name() string { return "template" }

func (mergeByName) LookupPatchMetadataForStruct(string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	return mergeByName{}, strategicpatch.PatchMeta{}, nil
}

func (mergeByName) LookupPatchMetadataForSlice(key string) (strategicpatch.LookupPatchMeta, strategicpatch.PatchMeta, error) {
	var meta strategicpatch.PatchMeta
	if slices.Contains([]string{"disks", "interfaces", "volumes", "networks"}, key) {
		meta.SetPatchStrategies([]string{"merge"})
		meta.SetPatchMergeKey("name")
	}
	return mergeByName{}, meta, nil
}
