package protection

import (
	"context"
	"fmt"
	"maps"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// addFinalizer lists the used members in the same write. With the finalizer alone, a new control plane would look like a
// restored one: see [member.UsedMembers].
func addFinalizer(ctx context.Context, s *managed.Scope) error {
	used := strings.Join(member.UsedMembers(s.Plane), ",")
	return client.IgnoreNotFound(hosting.Change(ctx, s.Client, s.Plane, func(plane *v1alpha1.VirtualizedControlPlane) {
		plane.Finalizers = append(plane.Finalizers, markers.Finalizer)
		metav1.SetMetaDataAnnotation(&plane.ObjectMeta, member.UsedAnnotation, used)
	}))
}

// recordUsedMembers lists the used members on the control plane. A backup keeps that, so a restored control plane waits
// for their disks and VMs in whatever order these arrive. It keeps their identities too, also in another namespace.
//
// Call it just before the status update, so that a backup protects every member that the status has shown as used.
func (s scope) recordUsedMembers(ctx context.Context) error {
	var names []string
	for _, m := range s.Group.Members {
		if m.Evidence.Data == v1alpha1.DataUsed && (quorum.Declared(s.Plane, m.Name) || s.Controls(m)) {
			names = append(names, m.Name)
		}
	}
	annotations := labels.Merge(s.Plane.Annotations, labels.Set{member.UsedAnnotation: strings.Join(names, ",")})
	if len(names) > 0 {
		annotations[markers.IdentityNamespace] = vmpolicy.IdentityNamespace(s.Plane)
	} else {
		delete(annotations, markers.IdentityNamespace)
	}
	if maps.Equal(annotations, s.Plane.Annotations) {
		return nil
	}
	plane := s.Plane.DeepCopy()
	plane.Annotations = annotations
	// The status update takes its resourceVersion from the response, so this lock protects the status too.
	if err := s.Client.Patch(ctx, plane, client.MergeFromWithOptions(s.Plane, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to update the annotation %s: %w", member.UsedAnnotation, err)
	}
	s.Plane = plane
	return nil
}
