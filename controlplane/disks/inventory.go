package disks

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Inventory adds a control plane's DataVolumes to the scope of a reconcile.
type Inventory struct {
	*managed.Scope
	// volumes are sorted by name.
	volumes []cdiv1.DataVolume
}

// Read makes no API call.
func Read(ctx context.Context, s *managed.Scope) (*Inventory, error) {
	var list cdiv1.DataVolumeList
	ofPlane := client.MatchingLabels(vmpolicy.Labels(s.Name))
	if err := s.Client.List(ctx, &list, client.InNamespace(s.Namespace), ofPlane, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("failed to list DataVolumes: %w", err)
	}
	volumes := slices.DeleteFunc(list.Items, func(v cdiv1.DataVolume) bool { return v.Labels[markers.Member] == "" })
	slices.SortFunc(volumes, func(a, b cdiv1.DataVolume) int { return cmp.Compare(a.Name, b.Name) })
	return &Inventory{Scope: s, volumes: volumes}, nil
}

// findVolume returns the control plane's DataVolume of that name, or nil.
func (s *Inventory) findVolume(name string) *cdiv1.DataVolume {
	if i := slices.IndexFunc(s.volumes, func(v cdiv1.DataVolume) bool { return v.Name == name }); i >= 0 {
		return &s.volumes[i]
	}
	return nil
}

// HasImage reports whether the claim is, or is about to be, populated from an image.
func (s *Inventory) HasImage(claimName string) bool {
	if v := s.findVolume(claimName); v != nil {
		return !isBlank(&v.Spec)
	}
	return member.HasImage(s.Plane)
}

// generatedVolume returns the DataVolume that the spec describes for a member's claim, or nil. Unlike [Provisioner.specVolumes], it
// ignores templates.
func generatedVolume(plane *v1alpha1.VirtualizedControlPlane, name, claimName string) *cdiv1.DataVolume {
	for _, volume := range vmpolicy.DataVolumes(plane, vmpolicy.IndexOf(plane, name)) {
		if volume.Name == claimName {
			return volume
		}
	}
	return nil
}

// changeClaim ignores a conflict: CDI writes claims too, and the watch delivers the change.
func (s *Inventory) changeClaim(ctx context.Context, claim *corev1.PersistentVolumeClaim, edit func(*corev1.PersistentVolumeClaim)) error {
	if err := hosting.Change(ctx, s.Client, claim, edit); client.IgnoreNotFound(err) != nil && !managed.IsConflict(err) {
		return fmt.Errorf("failed to update PersistentVolumeClaim %s: %w", claim.Name, err)
	}
	return nil
}

// setAssignment also sets the labels by which the controller and users find a member's claims.
func (s *Inventory) setAssignment(claim *corev1.PersistentVolumeClaim, m *quorum.Member, assignment string) {
	metav1.SetMetaDataAnnotation(&claim.ObjectMeta, member.AssignmentAnnotation, assignment)
	claim.Labels = labels.Merge(claim.Labels, labels.Set{markers.Cluster: s.Name, markers.Member: m.Name})
}

// deleteDisk deletes in the foreground, so that a DataVolume is gone only once its claim is.
func (s *Inventory) deleteDisk(ctx context.Context, disk client.Object) error {
	unchanged := client.Preconditions{UID: new(disk.GetUID()), ResourceVersion: new(disk.GetResourceVersion())}
	return client.IgnoreNotFound(s.Client.Delete(ctx, disk, unchanged, client.PropagationPolicy(metav1.DeletePropagationForeground)))
}

// FindOldClaim returns the name of a claim that the replacement deletes, or "" if all are gone.
func (s *Inventory) FindOldClaim(ctx context.Context, record *member.Replacement) (string, error) {
	var claims corev1.PersistentVolumeClaimList
	err := s.Client.List(ctx, &claims, client.InNamespace(s.Plane.Namespace), client.UnsafeDisableDeepCopy)
	for _, uid := range record.Volumes {
		if i := slices.IndexFunc(claims.Items, func(c corev1.PersistentVolumeClaim) bool { return c.UID == uid }); i >= 0 {
			return claims.Items[i].Name, nil
		}
	}
	return "", err
}
