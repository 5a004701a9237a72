package adopt

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const mebibyte, gibibyte = 1 << 20, 1 << 30

// diskSize returns a size that the claim already satisfies, because the controller would expand it otherwise. volume may be nil.
func diskSize(claim *corev1.PersistentVolumeClaimSpec, volume *cdiv1.DataVolume) v1alpha1.Size {
	request := claim.Resources.Requests.Storage()
	if volume == nil || volume.Spec.Storage == nil || volume.Spec.Storage.Resources.Requests.Storage().IsZero() {
		return sizeWithin(request.Value())
	}
	// CDI has added the file system's overhead to the request, which may have been raised since.
	size := volume.Spec.Storage.Resources.Requests.Storage().Value()
	for next := (size/gibibyte + 1) * gibibyte; ; next += gibibyte {
		if needed := capacity.StorageRequest(resource.NewQuantity(next, resource.BinarySI), claim.VolumeMode); needed.Cmp(*request) > 0 {
			return sizeWithin(size)
		}
		size = next
	}
}

// sizeWithin rounds bytes down to what a [v1alpha1.Size], with its unit and six digits, can express.
func sizeWithin(bytes int64) v1alpha1.Size {
	const megabyte, sixDigits = 1_000_000, 1_000_000
	switch {
	case bytes%mebibyte != 0 && bytes%megabyte == 0 && bytes/megabyte < sixDigits:
		return v1alpha1.Size(resource.NewQuantity(bytes, resource.DecimalSI).String())
	case bytes/mebibyte < sixDigits:
		return sizeOf(max(bytes-bytes%mebibyte, 1), mebibyte)
	default:
		return sizeOf(bytes-bytes%gibibyte, gibibyte)
	}
}
