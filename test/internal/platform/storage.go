package platform

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// requireDirectoryModes follows local-path-provisioner v0.0.29, provisioner.go. That would leave the claim pending; a
// denial shows the same fault sooner.
var requireDirectoryModes = newRule("persistentvolumeclaims", func(_ context.Context, _ *cluster, r *review[corev1.PersistentVolumeClaim]) error {
	isShared := func(mode corev1.PersistentVolumeAccessMode) bool {
		return mode != corev1.ReadWriteOnce && mode != corev1.ReadWriteOncePod
	}
	if spec := r.object.Spec; slices.ContainsFunc(spec.AccessModes, isShared) || ptr.Deref(spec.VolumeMode, "") == corev1.PersistentVolumeBlock {
		return errors.New("a volume is a directory on one node")
	}
	return nil
}, registrationv1.Create)

// limitAttachments keeps a pod pending if one of its claims would be in use on more nodes than the limit. The lab attaches
// no volumes, so the rule applies to the scheduler's binding.
func limitAttachments(limit int) rule {
	var mu sync.Mutex
	nodeOf := map[string]string{} // a pod does not show a binding that was admitted a moment ago
	return newRule("pods/binding", func(ctx context.Context, c *cluster, r *review[corev1.Binding]) error {
		mu.Lock()
		defer mu.Unlock()
		var pods corev1.PodList
		if err := c.List(ctx, &pods, client.InNamespace(c.namespace)); err != nil {
			return err
		}
		nodeOf[r.Name] = r.object.Target.Name
		for claim, nodes := range attachments(pods.Items, nodeOf) {
			if nodes.Len() > limit {
				delete(nodeOf, r.Name)
				return fmt.Errorf("claim %s cannot be attached to more than %d nodes", claim, limit)
			}
		}
		return nil
	}, registrationv1.Create)
}

// attachments returns the nodes on which each claim is in use.
func attachments(pods []corev1.Pod, nodeOf map[string]string) map[string]sets.Set[string] {
	nodes := map[string]sets.Set[string]{}
	for _, pod := range pods {
		hasEnded := pod.Status.Phase == corev1.PodSucceeded || pod.Status.Phase == corev1.PodFailed
		if hasEnded || nodeOf[pod.Name] == "" {
			continue
		}
		for _, v := range pod.Spec.Volumes {
			if claim := v.PersistentVolumeClaim; claim != nil {
				nodes[claim.ClaimName] = sets.New(nodeOf[pod.Name]).Union(nodes[claim.ClaimName])
			}
		}
	}
	return nodes
}
