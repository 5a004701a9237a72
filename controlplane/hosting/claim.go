package hosting

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// readClaims gets the claims of one control plane's disks, and lists those that its members have used before.
func readClaims(ctx context.Context, r client.Reader, o *quorum.Objects) error {
	var labelled corev1.PersistentVolumeClaimList
	err := r.List(ctx, &labelled, client.InNamespace(o.Namespace), client.MatchingLabels{markers.Cluster: o.Name}, client.UnsafeDisableDeepCopy)
	claims := map[string]*corev1.PersistentVolumeClaim{}
	for i := range labelled.Items {
		claims[labelled.Items[i].Name] = &labelled.Items[i]
	}
	if err == nil {
		err = getClaims(ctx, r, o, claims)
	}
	switch {
	case apierrors.IsForbidden(err):
		o.ClaimsDenied = true
	case err != nil:
		return fmt.Errorf("failed to read claims: %w", err)
	default:
		o.Claims = claims
	}
	return nil
}

// getClaims also replaces the claims that have been listed, because a reader may list from a cache and get live.
func getClaims(ctx context.Context, r client.Reader, o *quorum.Objects, claims map[string]*corev1.PersistentVolumeClaim) error {
	for _, name := range o.ClaimNames() {
		if !isName(name) {
			continue
		}
		var claim corev1.PersistentVolumeClaim
		switch err := r.Get(ctx, client.ObjectKey{Namespace: o.Namespace, Name: name}, &claim, client.UnsafeDisableDeepCopy); {
		case err == nil:
			claims[name] = &claim
		case apierrors.IsNotFound(err):
			delete(claims, name)
		default:
			return err
		}
	}
	return nil
}

// listClaims is readClaims for many control planes, with one call.
func listClaims(ctx context.Context, r client.Reader, namespace string, planes map[client.ObjectKey]*quorum.Objects) error {
	var list corev1.PersistentVolumeClaimList
	err := r.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)
	if apierrors.IsForbidden(err) {
		for _, o := range planes {
			o.ClaimsDenied = true
		}
		return nil
	}
	if err != nil {
		return fmt.Errorf("failed to list claims: %w", err)
	}
	byNamespace := map[string]map[string]*corev1.PersistentVolumeClaim{}
	for key, o := range planes {
		if byNamespace[key.Namespace] == nil {
			byNamespace[key.Namespace] = map[string]*corev1.PersistentVolumeClaim{}
		}
		o.Claims = byNamespace[key.Namespace]
	}
	for i := range list.Items {
		if claims := byNamespace[list.Items[i].Namespace]; claims != nil {
			claims[list.Items[i].Name] = &list.Items[i]
		}
	}
	return nil
}

// readPinnedClaims sets o.PinnedClaims. It reads nothing unless a VM has a claim in a CD-ROM drive.
func readPinnedClaims(ctx context.Context, r client.Reader, o *quorum.Objects) error {
	for i := range o.Machines {
		template := o.Machines[i].Spec.Template
		if template == nil || !hasClaimInDrive(&template.Spec) {
			continue
		}
		if o.PinnedClaims == nil {
			o.PinnedClaims = map[string]bool{}
		}
		for _, volume := range template.Spec.Volumes {
			name := vmpolicy.ClaimName(volume)
			if pinned, err := isPinned(ctx, r, client.ObjectKey{Namespace: o.Namespace, Name: name}); err != nil {
				return fmt.Errorf("failed to read the volume of claim %s: %w", name, err)
			} else if pinned {
				o.PinnedClaims[name] = true
			}
		}
	}
	return nil
}

func hasClaimInDrive(spec *kubevirtv1.VirtualMachineInstanceSpec) bool {
	return slices.ContainsFunc(spec.Domain.Devices.Disks, func(d kubevirtv1.Disk) bool {
		return d.CDRom != nil && slices.ContainsFunc(spec.Volumes, func(v kubevirtv1.Volume) bool { return v.Name == d.Name && vmpolicy.ClaimName(v) != "" })
	})
}

// isPinned reports whether a claim is bound to a volume with node affinity. It is false if reading either is forbidden,
// as with the maintainer role of an earlier release.
func isPinned(ctx context.Context, r client.Reader, key client.ObjectKey) (bool, error) {
	if !isName(key.Name) {
		return false, nil
	}
	var claim corev1.PersistentVolumeClaim
	var volume corev1.PersistentVolume
	err := r.Get(ctx, key, &claim, client.UnsafeDisableDeepCopy)
	if name := claim.Spec.VolumeName; err == nil && isName(name) {
		err = r.Get(ctx, client.ObjectKey{Name: name}, &volume, client.UnsafeDisableDeepCopy)
	}
	if apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return false, nil
	}
	return volume.Spec.NodeAffinity != nil && volume.Spec.NodeAffinity.Required != nil, err
}

// isName is false for references that a live client refuses to request. One tenant's typo must not fail [Groups].
func isName(name string) bool { return name != "" && len(rest.IsValidPathSegmentName(name)) == 0 }
