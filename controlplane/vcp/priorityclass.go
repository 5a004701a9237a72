package vcp

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// memberPriority is the highest value outside the system classes, so only those can preempt a member.
const memberPriority = 1_000_000_000

// keepPriorityClass restores the members' PriorityClass until ctx ends.
func (r *Reconciler) keepPriorityClass(ctx context.Context) error {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		attempt, cancel := context.WithTimeout(ctx, managed.RetryAfter)
		defer cancel()
		if err := ensurePriorityClass(attempt, r.Env); err != nil && ctx.Err() == nil {
			r.Logger.Warn("failed to ensure PriorityClass", "err", err)
		}
	}, time.Minute)
	return nil
}

// ensurePriorityClass creates the members' PriorityClass, and never changes an existing one. The class is not in the
// manifests because it must outlive an uninstallation: the API server rejects pods whose class is missing, so no member
// could restart.
func ensurePriorityClass(ctx context.Context, env *managed.Env) error {
	err := env.Live.Get(ctx, client.ObjectKey{Name: markers.MemberPriorityClass}, &schedulingv1.PriorityClass{})
	if apierrors.IsNotFound(err) {
		err = env.Client.Create(ctx, &schedulingv1.PriorityClass{
			ObjectMeta: metav1.ObjectMeta{Name: markers.MemberPriorityClass, Labels: map[string]string{markers.ManagedBy: markers.Product}},
			Value:      memberPriority,
			// Otherwise anyone who can create a control plane could shut down other tenants' VMs.
			PreemptionPolicy: new(corev1.PreemptNever),
			Description:      "Members of virtualized control planes. They cannot restart if this class is deleted.",
		})
	}
	if client.IgnoreAlreadyExists(err) != nil {
		return fmt.Errorf("PriorityClass %s: %w", markers.MemberPriorityClass, err)
	}
	return nil
}
