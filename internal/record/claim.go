package record

import "slices"

// VeleroRestoreLabel is on the objects that Velero has restored.
const VeleroRestoreLabel = "velero.io/restore-name"

const (
	// creatorLabel holds a VM's UID. KubeVirt puts it on the DataVolumes that it makes from dataVolumeTemplates, and CDI
	// copies it to their claims.
	creatorLabel = "kubevirt.io/created-by"
	// provisionerAnnotation is set by Kubernetes when no existing PersistentVolume suits a claim.
	provisionerAnnotation = "volume.kubernetes.io/storage-provisioner"
	// importSourceAnnotation is "none" for a blank disk. CDI leaves it out when it uses a volume populator.
	importSourceAnnotation  = "cdi.kubevirt.io/storage.import.source"
	importerPhaseAnnotation = "cdi.kubevirt.io/storage.pod.phase"
	// contentTypeAnnotation is on every claim that CDI creates.
	contentTypeAnnotation = "cdi.kubevirt.io/storage.contentType"
	// cloneRequestAnnotation names the source of a clone, likewise only without a volume populator.
	cloneRequestAnnotation = "k8s.io/CloneRequest"
	// staticVolumeAnnotation makes CDI take a PersistentVolume that is reserved for the claim as it is.
	staticVolumeAnnotation = "cdi.kubevirt.io/storage.checkStaticVolume"
)

// PrePopulatedAnnotation on a DataVolume keeps CDI from creating and populating its claim.
const PrePopulatedAnnotation = "cdi.kubevirt.io/storage.prePopulated"

// restoreAnnotations are set on a claim by KubeVirt's restore controller, and by backup tools to tell CDI that it has its data.
var restoreAnnotations = []string{"restore.kubevirt.io/name", "cdi.kubevirt.io/storage.populatedFor", PrePopulatedAnnotation}

// ClaimKeys lists the labels and annotations that the methods of [Claim] read.
var ClaimKeys = append([]string{
	VeleroRestoreLabel, creatorLabel, provisionerAnnotation, importSourceAnnotation, importerPhaseAnnotation,
	contentTypeAnnotation, cloneRequestAnnotation,
}, restoreAnnotations...)

// Claim holds the fields of a PersistentVolumeClaim that tell where its content comes from.
type Claim struct {
	Labels, Annotations map[string]string
	// SourceKind is that of its dataSource, or "".
	SourceKind string
	VolumeName string
}

// IsRestored reports whether a snapshot, a clone or a backup has filled the claim.
func (c Claim) IsRestored() bool {
	isCopy := slices.Contains([]string{"VolumeSnapshot", "PersistentVolumeClaim", "VolumeCloneSource"}, c.SourceKind)
	return isCopy || isMarkedRestored(c.Annotations) || c.Labels[VeleroRestoreLabel] != ""
}

func isMarkedRestored(annotations map[string]string) bool {
	return slices.ContainsFunc(restoreAnnotations, func(key string) bool { return annotations[key] != "" })
}

// AwaitsPopulation reports whether CDI has yet to finish the claim of a DataVolume. KubeVirt starts no guest on it until then.
func (c Claim) AwaitsPopulation() bool {
	isRestored := isMarkedRestored(c.Annotations) || c.Labels[VeleroRestoreLabel] != ""
	if c.Annotations[contentTypeAnnotation] == "" || isRestored {
		return false
	}
	// A volume populator binds the claim last. Without one, a pod writes to the bound claim.
	isWrittenInPlace := c.Annotations[importSourceAnnotation] != "" || c.Annotations[cloneRequestAnnotation] != ""
	return c.VolumeName == "" || isWrittenInPlace && c.Annotations[importerPhaseAnnotation] != "Succeeded"
}

// ClaimOrigin is all that [Disk.BeganEmpty] needs to know of a claim. The zero value is one that does not exist.
type ClaimOrigin struct {
	Exists bool
	// NewFor is the UID of the VM from whose dataVolumeTemplates the claim was made. It is empty if there is none, or if
	// the claim shows that its volume has content from elsewhere.
	NewFor string
}

// Origin returns the origin of a claim that exists.
func (c Claim) Origin() ClaimOrigin {
	source := c.Annotations[importSourceAnnotation]
	isImported := source != "" && source != "none"
	if isImported || c.IsRestored() || c.hasExistingVolume() {
		return ClaimOrigin{Exists: true}
	}
	return ClaimOrigin{Exists: true, NewFor: c.Labels[creatorLabel]}
}

// hasExistingVolume reports whether the claim is bound to a static or retained PersistentVolume.
func (c Claim) hasExistingVolume() bool {
	isProvisioned := c.Annotations[provisionerAnnotation] != ""
	// CDI's populator gets the volume through a claim of its own. It starts no importer for a claim that is already bound.
	isPopulated := c.SourceKind == "VolumeImportSource" && c.Annotations[importerPhaseAnnotation] != ""
	return c.VolumeName != "" && !isProvisioned && !isPopulated
}
