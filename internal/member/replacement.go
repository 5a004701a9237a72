package member

import (
	"encoding/json"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Replacement is the value of the annotation [markers.Replacing]. Only the objects whose UIDs it lists are ever deleted.
type Replacement struct {
	Version int       `json:"v"`
	Member  string    `json:"member"`
	Since   time.Time `json:"since"`
	Stage   Stage     `json:"stage"`
	VM      types.UID `json:"vm"`
	// Volumes are DataVolumes and PersistentVolumeClaims.
	Volumes []types.UID `json:"volumes"`
}

// ReplacementVersion is the format version of [Replacement].
const ReplacementVersion = 1

// Stage is how far a replacement has come.
type Stage string

const (
	// StageDeleting lasts until the new VM is ready for an installer.
	StageDeleting Stage = "Deleting"
	// StageCreated means that a VM that is powered on may be running an installer.
	StageCreated Stage = "Created"
	// StageBooted means that the image is never booted again, even if the installer has powered the VM off.
	StageBooted Stage = "Booted"
)

// ReplacementOf returns nil if no replacement is in progress.
func ReplacementOf(plane *v1alpha1.VirtualizedControlPlane) (*Replacement, error) {
	text, found := plane.Annotations[markers.Replacing]
	if !found {
		return nil, nil
	}
	var r Replacement
	if json.Unmarshal([]byte(text), &r) != nil || r.Version != ReplacementVersion || r.VM == "" {
		return nil, fmt.Errorf("the annotation %s is malformed or from a newer version; to discard it: %s", markers.Replacing, AbandonCommand(plane))
	}
	return &r, nil
}

// AbandonCommand returns the command that discards the control plane's replacement.
func AbandonCommand(plane *v1alpha1.VirtualizedControlPlane) string {
	return fmt.Sprintf("kubectl annotate vcp -n %s %s %s-", plane.Namespace, plane.Name, markers.Replacing)
}
