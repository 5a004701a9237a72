package member

import (
	"encoding/json"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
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
	// Target is nil if the user takes the member out of the target cluster. Otherwise the command does, and only the command
	// ends the replacement, once etcd has shown it the new member.
	Target *TargetObjects `json:"target,omitempty"`
	// Again is true if the command that began this attempt had --again. Repeating that command then resumes it.
	Again bool `json:"again,omitempty"`
	// Finished names the members that the same command has replaced before this one.
	Finished []string `json:"finished,omitempty"`
}

// TargetObjects identifies the old member in the target cluster, where the new one gets the same name.
type TargetObjects struct {
	// EtcdMember is an ID as etcdctl prints it. It is empty if etcd did not list the member.
	EtcdMember string      `json:"etcdMember,omitempty"`
	Nodes      []types.UID `json:"nodes,omitempty"`
}

// The format versions of [Replacement]. One with a Target has its own, because a controller that does not know that field
// would end the replacement too early.
const (
	ReplacementVersion           = 1
	ReplacementWithTargetVersion = 2
)

// IsReplacing reports whether the member's replacement has begun and is not finished. r may be nil.
func (r *Replacement) IsReplacing(name string) bool {
	return r != nil && r.Member == name && r.Stage != StageJoined
}

// Stage is how far a replacement has come.
type Stage string

const (
	// StageDeleting lasts until the new VM is ready for an installer.
	StageDeleting Stage = "Deleting"
	// StageCreated means that a VM that is powered on may be running an installer.
	StageCreated Stage = "Created"
	// StageBooted means that the image is never booted again, even if the installer has powered the VM off.
	StageBooted Stage = "Booted"
	// StageJoined means that etcd has listed the new member as a healthy voter. The record stays until the next member's
	// takes its place, so that no drain begins in between.
	StageJoined Stage = "Joined"
)

// ReplacementOf returns nil if no replacement is in progress.
func ReplacementOf(plane *v1alpha1.VirtualizedControlPlane) (*Replacement, error) {
	text, found := plane.Annotations[markers.Replacing]
	if !found {
		return nil, nil
	}
	var r Replacement
	err := json.Unmarshal([]byte(text), &r)
	isKnownVersion := r.Version == ReplacementVersion || r.Version == ReplacementWithTargetVersion
	if err != nil || !isKnownVersion || r.VM == "" {
		return nil, fmt.Errorf("the annotation %s is malformed or from a newer version; to discard it: %s", markers.Replacing, AbandonCommand(plane))
	}
	return &r, nil
}

// AbandonCommand returns the command that discards the control plane's replacement.
func AbandonCommand(plane *v1alpha1.VirtualizedControlPlane) string {
	return fmt.Sprintf("kubectl annotate vcp -n %s %s %s-", plane.Namespace, plane.Name, markers.Replacing)
}
