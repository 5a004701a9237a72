package replace

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// record is the value of the annotation [markers.Replacing]. Only the objects whose UIDs it lists are ever deleted.
type record struct {
	Version int       `json:"v"`
	Member  string    `json:"member"`
	Since   time.Time `json:"since"`
	Stage   stage     `json:"stage"`
	VM      types.UID `json:"vm"`
	// Volumes are DataVolumes and PersistentVolumeClaims.
	Volumes []types.UID `json:"volumes"`
}

const recordVersion = 1

type stage string

const (
	// stageDeleting lasts until the new VM is ready for an installer.
	stageDeleting stage = "Deleting"
	// In stageCreated, a VM that is powered on may be running an installer.
	stageCreated stage = "Created"
	// In stageBooted the image is never booted again, even if the installer has powered the VM off.
	stageBooted stage = "Booted"
)

// recordOf returns nil if no replacement is in progress.
func recordOf(plane *v1alpha1.VirtualizedControlPlane) (*record, error) {
	text, found := plane.Annotations[markers.Replacing]
	if !found {
		return nil, nil
	}
	var r record
	if json.Unmarshal([]byte(text), &r) != nil || r.Version != recordVersion || r.VM == "" {
		return nil, fmt.Errorf("the annotation %s is malformed or from a newer version; to discard it: %s", markers.Replacing, abandonCommand(plane))
	}
	return &r, nil
}

func abandonCommand(plane *v1alpha1.VirtualizedControlPlane) string {
	return fmt.Sprintf("kubectl annotate vcp -n %s %s %s-", plane.Namespace, plane.Name, markers.Replacing)
}

// save fails with a conflict if plane has changed, so that two replacements cannot both begin.
func (r record) save(ctx context.Context, c client.Client, plane *v1alpha1.VirtualizedControlPlane) error {
	text, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("failed to encode annotation: %w", err)
	}
	return hosting.Change(ctx, c, plane, func(plane *v1alpha1.VirtualizedControlPlane) {
		metav1.SetMetaDataAnnotation(&plane.ObjectMeta, markers.Replacing, string(text))
	})
}
