package target

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// KubeconfigKey is the key of the kubeconfig in its Secret.
const KubeconfigKey = "kubeconfig"

const maxAttempts = 3

// query reads the target's state. Each attempt has a new connection, which a load balancer may send to another API server.
func (r *reconciler) query(ctx context.Context, plane client.ObjectKey, secret *corev1.Secret) (*snapshot, error) {
	cluster, err := connect(secret.Data[KubeconfigKey])
	if err != nil {
		return nil, fmt.Errorf("invalid target kubeconfig Secret %s: %w", secret.Name, err)
	}
	for attempt := 1; ; attempt++ {
		state, err := cluster.readState(ctx)
		if err == nil || attempt == maxAttempts || !r.expectsFailure(ctx, plane) {
			return state, err
		}
	}
}

// expectsFailure reports whether a member is away while others work. A load balancer takes a while to drop that member, and
// drains wait for it anyway. At other times, a failed query may be the first sign of a dead etcd and must count at once.
func (r *reconciler) expectsFailure(ctx context.Context, plane client.ObjectKey) bool {
	objects, err := hosting.Read(ctx, r.client, plane) // again, because the member may have begun to stop during the query
	if err != nil {
		return false
	}
	group := quorum.Observe(objects, r.now())
	passesChecks := func(m *quorum.Member) bool { return !m.Ready.IsZero() }
	isAway := func(m *quorum.Member) bool {
		return !passesChecks(m) && m.Phase != v1alpha1.MemberLeaving && m.Phase != v1alpha1.MemberMigrating
	}
	return group.First(isAway) != nil && group.First(passesChecks) != nil
}
