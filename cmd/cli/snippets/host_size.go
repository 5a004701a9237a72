package snippets

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// minimum is the smallest host that OpenShift installs on. assisted-service waits for ever for a larger one; the
// figures are those of its data/default_hw_requirements.json.
type minimum struct {
	cpus      uint32
	cpuNote   string
	memoryGiB int64
}

const (
	minimumDiskGB = 100
	// memoryTolerance is how many bytes assisted-service lets a host lack.
	memoryTolerance = 100 << 20
	// usableFraction is what remains of a Filesystem volume for the disk image, at the smallest overhead that CDI has
	// reserved by default.
	usableFraction = 0.945
)

func (s *snippet) minimumFor(h *host) minimum {
	switch {
	case h.Role == worker:
		return minimum{cpus: 2, memoryGiB: 8}
	case s.Spec.Replicas == 1:
		return minimum{cpus: 8, cpuNote: " (4 from release 4.22)", memoryGiB: 16}
	default:
		return minimum{cpus: 4, memoryGiB: 16}
	}
}

// sizeProblem names the minimums that a host is known to miss, or returns "".
func (s *snippet) sizeProblem(h *host) string {
	var needs []string
	want := s.minimumFor(h)
	if h.VM.Spec.Instancetype == nil {
		if vmpolicy.GuestCPUs(&h.spec.Domain) < want.cpus {
			needs = append(needs, fmt.Sprintf("%d CPUs%s", want.cpus, want.cpuNote))
		}
		if vmpolicy.GuestMemory(&h.spec.Domain) < want.memoryGiB<<30-memoryTolerance {
			needs = append(needs, fmt.Sprintf("%dGi of memory", want.memoryGiB))
		}
	}
	if size := s.rootDiskSize(h); size > 0 && size < minimumDiskGB*1e9 {
		needs = append(needs, fmt.Sprintf("a root disk of %dG", minimumDiskGB))
	}
	if needs == nil {
		return ""
	}
	return "OpenShift needs " + strings.Join(needs, ", ") + "; it does not install on less"
}

// rootDiskSize returns the bytes that the guest sees, or 0 if that is unknown. The claim counts first, because it may
// have been expanded or retained.
func (s *snippet) rootDiskSize(h *host) int64 {
	root, _ := h.rootDisk()
	volume := slices.IndexFunc(h.spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == root.Name })
	name := vmpolicy.ClaimName(h.spec.Volumes[volume])
	if claim := h.Claims[name]; claim != nil {
		return usableSize(&claim.Spec)
	}
	for _, template := range h.VM.Spec.DataVolumeTemplates {
		switch spec := template.Spec; {
		case template.Name != name:
		case spec.Storage != nil: // CDI adds the overhead
			return spec.Storage.Resources.Requests.Storage().Value()
		case spec.PVC != nil:
			return usableSize(spec.PVC)
		}
	}
	if h.Role == worker {
		return 0
	}
	size := s.Spec.RootDisk.Size.Quantity()
	return size.Value()
}

func usableSize(claim *corev1.PersistentVolumeClaimSpec) int64 {
	size := claim.Resources.Requests.Storage().Value()
	if ptr.Deref(claim.VolumeMode, corev1.PersistentVolumeFilesystem) == corev1.PersistentVolumeBlock {
		return size
	}
	return int64(float64(size) * usableFraction)
}
