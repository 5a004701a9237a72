package vmpolicy

import (
	"cmp"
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

// overlay applies a strategic merge patch to a template. A field that KubeVirt does not have is an error, and so is a
// change of what budget and guard rest on.
func overlay(base *kubevirtv1.VirtualMachineInstanceTemplateSpec, patch *runtime.RawExtension) (*kubevirtv1.VirtualMachineInstanceTemplateSpec, error) {
	if patch == nil || len(patch.Raw) == 0 {
		return base, nil
	}
	if len(patch.Raw) > longestOverlay {
		return nil, fmt.Errorf("it is larger than %d bytes; data for guests can stand in Secrets", longestOverlay)
	}
	merged, err := strategicMerge([]byte(literal(base)), patch.Raw)
	if err != nil {
		return nil, err
	}
	t, err := strictTemplate(merged)
	switch {
	case err != nil:
		return nil, err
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
	return t, nil
}

func strictTemplate(text []byte) (*kubevirtv1.VirtualMachineInstanceTemplateSpec, error) {
	if number := vastNumber.Find(decode[map[string]json.RawMessage](string(text))["spec"]); number != nil {
		return nil, fmt.Errorf("the number %.40s is out of range", number)
	}
	type spec kubevirtv1.VirtualMachineInstanceSpec // without its UnmarshalJSON, which takes unknown fields
	var t struct {
		Metadata struct {
			Labels      map[string]string `json:"labels"`
			Annotations map[string]string `json:"annotations"`
		} `json:"metadata"`
		Spec spec `json:"spec"`
	}
	if unknown, err := strictjson.UnmarshalStrict(text, &t); err != nil || len(unknown) > 0 {
		return nil, cmp.Or(append(unknown, err)...)
	}
	return &kubevirtv1.VirtualMachineInstanceTemplateSpec{
		ObjectMeta: metav1.ObjectMeta{Labels: t.Metadata.Labels, Annotations: t.Metadata.Annotations}, Spec: kubevirtv1.VirtualMachineInstanceSpec(t.Spec),
	}, nil
}

// longestOverlay bounds the time of a merge, which grows with the square of its lists.
const longestOverlay = 16 << 10

// vastNumber begins a quantity that could take hours to parse, behind any kind of space.
var vastNumber = regexp.MustCompile(`"[^!-~]*[-+]?([0-9.]*[eE][-+]?[0-9]{5,}[^!-~]*"|[0-9.]{100})`)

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
