package preflight

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkVolumes finds the volumes that a member needs, but that neither exist nor are created by the controller. Most
// control planes have none of that kind, and get no result.
func (c *checker) checkVolumes(ctx context.Context) (all Report, err error) {
	seen := sets.New[string]() // spec.template is the same for all members
	for _, vm := range c.members {
		var references []reference
		for _, v := range vm.Spec.Template.Spec.Volumes {
			references = append(references, c.referencesOf(v)...)
		}
		references = slices.DeleteFunc(references, func(r reference) bool { return seen.Has(r.String()) })
		results, err := c.getAll(ctx, references)
		if err != nil {
			return nil, err
		}
		for _, r := range references {
			seen.Insert(r.String())
		}
		for _, result := range append(c.checkClaims(vm, seen), results...) {
			all = append(all, c.about(vm, result))
		}
	}
	return all, nil
}

// checkClaims passes over the claims in seen, and adds those that it reports.
func (f *Facts) checkClaims(vm *kubevirtv1.VirtualMachine, seen sets.Set[string]) (all Report) {
	created := vmpolicy.DataVolumesOf(f.plane, vm)
	for _, name := range vmpolicy.DiskClaims(vm) {
		claim := f.findPVC(name)
		exists := claim != nil && claim.DeletionTimestamp == nil
		isCreated := slices.ContainsFunc(created, func(v *cdiv1.DataVolume) bool { return v.Name == name })
		if !exists && !isCreated && !seen.Has(name) {
			seen.Insert(name)
			all = append(all, missing("The PersistentVolumeClaim %s, which a template names, does not exist.", name).WithFix("create it, or correct the template"))
		}
	}
	return all
}

// referencesOf returns the Secret or ConfigMap without which the member's pod does not start.
func (f *Facts) referencesOf(v kubevirtv1.Volume) []reference {
	const field = "the template"
	switch {
	case v.Name == vmpolicy.UserDataDisk:
		return nil
	case v.Secret != nil && !ptr.Deref(v.Secret.Optional, false):
		return []reference{f.secret(v.Secret.SecretName, field)}
	case v.ConfigMap != nil && !ptr.Deref(v.ConfigMap.Optional, false):
		return []reference{f.configMap(v.ConfigMap.Name, field)}
	case v.CloudInitNoCloud != nil && v.CloudInitNoCloud.UserDataSecretRef != nil:
		return []reference{f.secret(v.CloudInitNoCloud.UserDataSecretRef.Name, field)}
	case v.CloudInitConfigDrive != nil && v.CloudInitConfigDrive.UserDataSecretRef != nil:
		return []reference{f.secret(v.CloudInitConfigDrive.UserDataSecretRef.Name, field)}
	default:
		return nil
	}
}
