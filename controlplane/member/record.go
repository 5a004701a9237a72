package member

import (
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// RecordAnnotation holds a [Record] on a PersistentVolumeClaim. CDI copies the first one from the DataVolume.
	RecordAnnotation = markers.Prefix + "disk"
	// UsedAnnotation on a VirtualizedControlPlane lists, separated by commas, the members that have been used.
	UsedAnnotation = markers.Prefix + "used-members"
)

// Record says what a disk holds.
type Record struct {
	Version int   `json:"v"`
	State   State `json:"state"`
	// For limits the states Blank and Installing to one object: the member's VM, because only that shows whether a guest
	// has run while the controller was down. Before there is a VM it is the control plane, and after the deletion of one
	// that never ran it is the claim. A restore changes all these UIDs, so a copy never counts as blank.
	For types.UID `json:"for,omitempty"`
	// Since is when the state Installing began. The state Used keeps it if the installation has timed out without a boot
	// from the disk.
	Since time.Time `json:"since,omitzero"`
	// Volume is the PersistentVolume that the states Used and Installed describe.
	Volume string `json:"volume,omitempty"`
}

const recordVersion = 1

// State is the life cycle of a disk. Once a guest may have run, it never returns to an earlier state.
type State string

const (
	// Blank means that the controller created the disk and no guest has run on it.
	Blank State = "Blank"
	// Installing means that the first guests run, or are about to, on a disk that was blank, and that none has booted it.
	Installing State = "Installing"
	// Used means that the disk may contain data.
	Used State = "Used"
	// Installed means that the member has been healthy on this root disk.
	Installed State = "Installed"
)

// BlankRecord returns the annotation of a disk that the control plane is about to create.
func BlankRecord(plane types.UID) string {
	return Record{Version: recordVersion, State: Blank, For: plane}.String()
}

// recordOf returns the zero value if the claim has no valid record. One of a newer version reads as used.
func recordOf(claim *corev1.PersistentVolumeClaim) Record {
	if claim == nil {
		return Record{}
	}
	var r Record
	err := json.Unmarshal([]byte(claim.Annotations[RecordAnnotation]), &r) // sets the version despite a field of another type
	switch {
	case r.Version > recordVersion:
		return Record{Version: r.Version, State: Used}
	case err != nil, r.Version < recordVersion:
		return Record{}
	case r.Volume != "" && r.Volume != claim.Spec.VolumeName && !isRestored(claim): // only its manifest was copied
		return Record{}
	default:
		return r
	}
}

// String returns the value of the annotation.
func (r Record) String() string {
	text, _ := json.Marshal(r) // fails only for a year beyond 9999
	return string(text)
}

// isUsed reports whether the record proves that the disk, or the one that it was copied from, has held data.
func (r Record) isUsed() bool { return r.State == Used || r.State == Installed }

// IsUnpopulated reports whether CDI has yet to finish a claim that a controller has asked for. claim may be nil.
func IsUnpopulated(claim *corev1.PersistentVolumeClaim) bool {
	return recordOf(claim).State == Blank && claimFields(claim).AwaitsPopulation()
}

// HasUnusedRecord reports whether a claim still says that it is blank or in its first installation.
func (e *Evidence) HasUnusedRecord() bool {
	return slices.ContainsFunc(e.Disks, func(d Disk) bool { return d.record.State == Blank || d.record.State == Installing })
}

// NextRecord returns the record that the controller should write to the disk's claim, or "" if there is nothing to
// write. leaving is true if the VM is about to be deleted.
func (e *Evidence) NextRecord(d *Disk, leaving bool) string {
	if d.Claim == nil || d.Fault != "" || d.awaitsStatus || d.record.Version > recordVersion {
		return ""
	}
	next := d.current
	switch {
	case d.Unpopulated && next.State == Blank && !leaving: // also if the member is installed on its other disks
	case e.Installed && d.isRoot:
		next = Record{State: Installed, Volume: d.Claim.Spec.VolumeName}
	case e.Installed:
		next = Record{State: Used, Volume: d.Claim.Spec.VolumeName}
	case next.isUsed():
		next = Record{State: Used, Volume: d.Claim.Spec.VolumeName, Since: next.Since}
	case leaving && e.isStillBlank(next):
		next = Record{State: Blank, For: d.Claim.UID}
	}
	next.Version = recordVersion
	if next == d.record {
		return ""
	}
	return next.String()
}

// isStillBlank includes a disk whose record is ahead of its first guest, which has yet to get a node.
func (e *Evidence) isStillBlank(r Record) bool {
	awaitsNode := r.State == Installing && e.Data == v1alpha1.DataBlank
	return r.State == Blank || awaitsNode
}
