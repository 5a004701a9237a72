package record

import "slices"

// VeleroRestoreLabel is on the objects that Velero has restored.
const VeleroRestoreLabel = "velero.io/restore-name"

// RestoreAnnotations are set on a claim by KubeVirt's restore controller, and by backup tools to tell CDI that it has its data.
var RestoreAnnotations = []string{"restore.kubevirt.io/name", "cdi.kubevirt.io/storage.populatedFor", "cdi.kubevirt.io/storage.prePopulated"}

// IsRestoredClaim reports whether something has filled a PersistentVolumeClaim with existing data. sourceKind is that of
// its dataSource, or "".
func IsRestoredClaim(sourceKind string, labels, annotations map[string]string) bool {
	isCopy := slices.Contains([]string{"VolumeSnapshot", "PersistentVolumeClaim", "VolumeCloneSource"}, sourceKind)
	isMarked := slices.ContainsFunc(RestoreAnnotations, func(key string) bool { return annotations[key] != "" })
	return isCopy || isMarked || labels[VeleroRestoreLabel] != ""
}
