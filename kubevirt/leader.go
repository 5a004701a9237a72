package kubevirt

import (
	"context"
	"log/slog"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/leaderelection"
	"k8s.io/client-go/tools/leaderelection/resourcelock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

// eventLease is the Lease whose holder delivers events to subscriptions.
const eventLease = "kubevirt-redfish-events"

// Leader elects the replica that delivers events.
type Leader struct {
	client    kubernetes.Interface
	namespace string
	identity  string
	logger    *slog.Logger
}

// NewLeader uses a Lease in the namespace. The identity must be unique to this replica.
func NewLeader(client kubernetes.Interface, namespace, identity string, logger *slog.Logger) *Leader {
	return &Leader{client, namespace, identity, logger}
}

// The same timing as in Kubernetes' own controllers.
const (
	leaseDuration = 15 * time.Second
	renewDeadline = 10 * time.Second
	retryPeriod   = 2 * time.Second
)

// Lead calls notify whenever this replica gains or loses leadership, until ctx ends. Without RBAC permission for
// Leases, every replica leads.
func (l *Leader) Lead(ctx context.Context, notify func(leading bool)) {
	leases := l.client.CoordinationV1()
	if _, err := leases.Leases(l.namespace).Get(ctx, eventLease, metav1.GetOptions{}); err != nil && kubeapi.IsRBACDenied(err) {
		l.logger.Warn("permission to use Lease denied; every replica delivers events", "err", err)
		notify(true)
		<-ctx.Done()
		notify(false)
		return
	}
	for ctx.Err() == nil { // elect returns when the Lease is lost
		l.elect(ctx, &resourcelock.LeaseLock{
			LeaseMeta: metav1.ObjectMeta{Namespace: l.namespace, Name: eventLease}, Client: leases,
			LockConfig: resourcelock.ResourceLockConfig{Identity: l.identity},
		}, notify)
	}
}

// elect waits for the Lease and holds it for as long as it can.
func (l *Leader) elect(ctx context.Context, lock resourcelock.Interface, notify func(leading bool)) {
	var mu sync.Mutex
	stopped := false
	leaderelection.RunOrDie(ctx, leaderelection.LeaderElectionConfig{
		Lock: lock, LeaseDuration: leaseDuration, RenewDeadline: renewDeadline, RetryPeriod: retryPeriod, ReleaseOnCancel: true, Name: eventLease,
		Callbacks: leaderelection.LeaderCallbacks{
			OnStartedLeading: func(context.Context) { // runs in its own goroutine, possibly after OnStoppedLeading
				mu.Lock()
				defer mu.Unlock()
				if !stopped {
					notify(true)
				}
			},
			OnStoppedLeading: func() {
				mu.Lock()
				defer mu.Unlock()
				stopped = true
				notify(false)
			},
		},
	})
}
