package eviction

import (
	"context"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// CausePodDeletionStarted marks the guard's 429 for an eviction that it has admitted, and carries out by deleting the pod.
const CausePodDeletionStarted metav1.CauseType = "PodDeletionStarted"

// Evict takes down a member that the caller has found free to go. A denial is a TooManyRequests error.
func (g Gate) Evict(ctx context.Context, core rest.Interface, group *quorum.Group, m *quorum.Member) error {
	// Outside its namespaces, the controller may not delete pods.
	if group.OutOfScope || !group.PDBBlocks(m) {
		// If the guard deletes the pod, as under an override, only a deletion of our own shows whether that works.
		if err := hosting.Evict(ctx, core, m.Pod); !apierrors.HasStatusCause(err, CausePodDeletionStarted) {
			return err
		}
	}
	return g.Delete(ctx, group, m)
}

// Delete is [Gate.Evict] for a member whose eviction the PDB denies. The guard does not see the controller's deletions, so
// this one gets an admission of its own.
func (g Gate) Delete(ctx context.Context, group *quorum.Group, m *quorum.Member) error {
	d, err := g.Admit(ctx, Request{Plane: group.Key(), Pod: m.Pod, Removal: quorum.Deletion})
	if err != nil || d.Member == nil {
		return err
	}
	if d.Problem.Exists() {
		return apierrors.NewTooManyRequests(d.Blocker, 0)
	}
	return g.DeletePod(ctx, d)
}

// DeletePod does what an eviction does after the PDB check, for an admitted deletion. It gives up when the admission
// stops holding back other members, so a process that was suspended in between deletes nothing.
func (g Gate) DeletePod(ctx context.Context, d Decision) error {
	ctx, cancel := context.WithTimeout(ctx, d.madeAt.Add(quorum.RequestTime).Sub(g.Now()))
	defer cancel()
	if err := g.Client.Delete(ctx, d.Pod, client.Preconditions{UID: &d.Pod.UID}); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to delete pod %s: %w", d.Pod.Name, err)
	}
	return nil
}
