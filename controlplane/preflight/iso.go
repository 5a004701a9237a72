package preflight

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
)

// ISO describes an installer's image.
type ISO struct {
	// Size is in bytes, and 0 if it is unknown.
	Size int64
}

// assumedISOSize is enough for the usual installers.
const assumedISOSize = 2 * gibibyte

// HasLimits reports whether the namespace has a ResourceQuota or a LimitRange. Otherwise the size of the ISO does not matter.
func (f *Facts) HasLimits() bool { return len(f.quotas)+len(f.limitRanges) > 0 }

// countInstallations returns the number of members that have yet to boot an ISO.
func (f *Facts) countInstallations() int {
	switch {
	case f.replacement != nil && (f.ISO != nil || !member.HasImage(f.plane)):
		return 1
	case member.HasImage(f.plane):
		return 0
	}
	waiting := len(f.members)
	for _, m := range f.plane.Status.Members {
		if m.Installed || m.InstallingSince != nil {
			waiting--
		}
	}
	return max(waiting, 0)
}

// needsISO reports whether an ISO is certain to be imported. Unless one is given, members may boot from the network.
func (f *Facts) needsISO() bool { return f.ISO != nil && f.countInstallations() > 0 }

// isoVolume returns the DataVolume that the server creates for the ISO with its default settings. An upload needs the same
// claims as this import.
func (f *Facts) isoVolume() *cdiv1.DataVolume {
	size := int64(assumedISOSize)
	if f.ISO != nil && f.ISO.Size > 0 {
		size = f.ISO.Size
	}
	request := resource.NewQuantity(imagesource.VolumeSize(size, 0), resource.BinarySI)
	return &cdiv1.DataVolume{Spec: cdiv1.DataVolumeSpec{
		Source: &cdiv1.DataVolumeSource{HTTP: &cdiv1.DataVolumeSourceHTTP{}},
		Storage: &cdiv1.StorageSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{""}, // any that the class offers
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *request}},
		},
	}}
}

// isoUsage returns what the ISO takes of a quota once it is imported.
func (f *Facts) isoUsage() capacity.Amounts {
	return f.cluster.storage().Resolve(f.isoVolume().Spec.Storage).Usage().Plus(1, capacity.Amounts{countDataVolumes: 1})
}
