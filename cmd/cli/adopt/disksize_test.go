package adopt

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
)

func TestAdoptedDiskGetsASizeThatNeedsNoExpansion(t *testing.T) {
	requesting := func(size string) corev1.VolumeResourceRequirements {
		return corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse(size)}}
	}
	for name, c := range map[string]struct{ request, created, want string }{
		"plain claim":            {"20Gi", "", "20Gi"},
		"decimal unit":           {"50G", "", "50G"},
		"odd number of bytes":    {"1610612737", "", "1536Mi"},
		"too many digits for Mi": {"2T", "", "1862Gi"},
		"with CDI's overhead":    {"22845570724", "20Gi", "20Gi"},
		"expanded by hand":       {"40Gi", "20Gi", "37Gi"},
	} {
		var volume *cdiv1.DataVolume
		if c.created != "" {
			volume = &cdiv1.DataVolume{Spec: cdiv1.DataVolumeSpec{Storage: &cdiv1.StorageSpec{Resources: requesting(c.created)}}}
		}
		require.EqualValues(t, c.want, diskSize(&corev1.PersistentVolumeClaimSpec{Resources: requesting(c.request)}, volume), name)
	}
}
