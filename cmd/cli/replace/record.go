package replace

import (
	"context"
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// saveRecord fails with a conflict if plane has changed, so that two replacements cannot both begin.
func saveRecord(ctx context.Context, c client.Client, plane *v1alpha1.VirtualizedControlPlane, r member.Replacement) error {
	text, err := json.Marshal(r)
	if err != nil {
		return fmt.Errorf("failed to encode annotation: %w", err)
	}
	return hosting.Change(ctx, c, plane, func(plane *v1alpha1.VirtualizedControlPlane) {
		metav1.SetMetaDataAnnotation(&plane.ObjectMeta, markers.Replacing, string(text))
	})
}

func (r *replacement) advance(ctx context.Context, s *state, to member.Stage) error {
	next := *s.stored
	next.Stage = to
	return saveRecord(ctx, r.client, s.Plane, next)
}
