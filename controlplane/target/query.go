package target

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// KubeconfigKey is the key of the kubeconfig in its Secret.
const KubeconfigKey = "kubeconfig"

// query reads the target's state. Each attempt has a new connection, which a load balancer may send to another API server.
func query(ctx context.Context, secret *corev1.Secret, attempts int) (state *snapshot, err error) {
	cluster, err := connect(secret.Data[KubeconfigKey])
	if err != nil {
		return nil, fmt.Errorf("invalid target kubeconfig Secret %s: %w", secret.Name, err)
	}
	for range attempts {
		if state, err = cluster.readState(ctx); err == nil {
			break
		}
	}
	return state, err
}

const maxAttempts = 3

// attemptsFor allows retries only while a failure is expected: a load balancer takes a while to drop a member that is away, and
// drains wait for that member anyway. At other times, a failure may be the first sign of a dead etcd and must count at once.
func attemptsFor(group *quorum.Group) int {
	passesChecks := func(m *quorum.Member) bool { return !m.Ready.IsZero() }
	isAway := func(m *quorum.Member) bool {
		return !passesChecks(m) && m.Phase != v1alpha1.MemberLeaving && m.Phase != v1alpha1.MemberMigrating
	}
	if group.First(isAway) != nil && group.First(passesChecks) != nil {
		return maxAttempts
	}
	return 1
}
