package creation

import (
	"context"
	"slices"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/userdata"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// checkVolumes finds the volumes that a member needs, but that neither exist nor are created by the controller. Most
// control planes have none of that kind, and get no result.
func (c *checker) checkVolumes(ctx context.Context) (all Results, err error) {
	var references []reference
	for _, vm := range c.Desired {
		for _, result := range c.checkClaims(vm) {
			if !slices.Contains(all, result) { // spec.template is the same for all members
				all = append(all, result)
			}
		}
		for _, v := range vm.Spec.Template.Spec.Volumes {
			references = append(references, c.referencesOf(v)...)
		}
	}
	missing, err := c.getAll(ctx, references)
	return append(all, missing...), err
}

func (r *Request) checkClaims(vm *kubevirtv1.VirtualMachine) (all Results) {
	created := DataVolumes(r.Plane, vm)
	for _, name := range vmpolicy.DiskClaims(vm) {
		claim := r.findClaim(name)
		exists := claim != nil && claim.DeletionTimestamp == nil
		isCreated := slices.ContainsFunc(created, func(v *cdiv1.DataVolume) bool { return v.Name == name })
		if !exists && !isCreated {
			all = append(all, Missing.because("the PersistentVolumeClaim %s, which a template names, does not exist", name).withFix("create it, or correct the template"))
		}
	}
	return all
}

// referencesOf returns the Secret or ConfigMap without which the member's pod does not start.
func (r *Request) referencesOf(v kubevirtv1.Volume) []reference {
	const field = "the template"
	switch {
	case v.Name == userdata.Disk:
		return nil
	case v.Secret != nil && !ptr.Deref(v.Secret.Optional, false):
		return []reference{r.secret(v.Secret.SecretName, field)}
	case v.ConfigMap != nil && !ptr.Deref(v.ConfigMap.Optional, false):
		return []reference{r.configMap(v.ConfigMap.Name, field)}
	case v.CloudInitNoCloud != nil && v.CloudInitNoCloud.UserDataSecretRef != nil:
		return []reference{r.secret(v.CloudInitNoCloud.UserDataSecretRef.Name, field)}
	case v.CloudInitConfigDrive != nil && v.CloudInitConfigDrive.UserDataSecretRef != nil:
		return []reference{r.secret(v.CloudInitConfigDrive.UserDataSecretRef.Name, field)}
	default:
		return nil
	}
}
