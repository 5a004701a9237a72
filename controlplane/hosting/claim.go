package hosting

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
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

// listedClaims are the claims of many control planes.
type listedClaims struct {
	items    []corev1.PersistentVolumeClaim
	isDenied bool
}

// listClaims is readClaims for many control planes, with one call.
func listClaims(ctx context.Context, r client.Reader, namespace string) (listedClaims, error) {
	var list corev1.PersistentVolumeClaimList
	err := r.List(ctx, &list, client.InNamespace(namespace), client.UnsafeDisableDeepCopy)
	if err != nil && !apierrors.IsForbidden(err) {
		return listedClaims{}, fmt.Errorf("failed to list claims: %w", err)
	}
	return listedClaims{items: list.Items, isDenied: err != nil}, nil
}

// assignTo gives each control plane the claims that readClaims would, and those that its VMs and VMIs use. Each member's
// assessment goes through all of them, so they must not be those of the whole namespace.
func (l listedClaims) assignTo(planes map[client.ObjectKey]*quorum.Objects) {
	if l.isDenied {
		for _, o := range planes {
			o.ClaimsDenied = true
		}
		return
	}
	for _, o := range planes {
		o.Claims = map[string]*corev1.PersistentVolumeClaim{}
	}
	named := make(map[client.ObjectKey]*corev1.PersistentVolumeClaim, len(l.items))
	for i := range l.items {
		claim := &l.items[i]
		named[client.ObjectKeyFromObject(claim)] = claim
		if key := KeyOf(claim); key.Name != "" && planes[key] != nil {
			planes[key].Claims[claim.Name] = claim
		}
	}
	for _, o := range planes {
		for _, name := range append(o.ClaimNames(), usedClaims(o)...) {
			if claim := named[client.ObjectKey{Namespace: o.Namespace, Name: name}]; claim != nil {
				o.Claims[name] = claim
			}
		}
	}
}

// isName is false for references that a live client refuses to request. One tenant's typo must not fail [Groups].
func isName(name string) bool { return name != "" && len(rest.IsValidPathSegmentName(name)) == 0 }
