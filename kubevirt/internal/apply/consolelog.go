package apply

import (
	"context"
	"fmt"
	"io"

	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// consoleLogContainer is the container of a launcher pod that prints the guest's serial output.
const consoleLogContainer = "guest-console-log"

// OpenConsoleLog returns the log of the active VMI's serial console, with timestamps. It makes two requests.
func (c *Client) OpenConsoleLog(ctx context.Context, m *model.Machine, options corev1.PodLogOptions) (io.ReadCloser, error) {
	log, err := c.openConsoleLog(ctx, m, options)
	if denied := kubeapi.IsRBACDenied(err); denied || err == nil {
		c.recordLogAccess(m.Namespace, !denied)
	}
	return log, err
}

func (c *Client) openConsoleLog(ctx context.Context, m *model.Machine, options corev1.PodLogOptions) (io.ReadCloser, error) {
	pods := c.Kube.CoreV1().Pods(m.Namespace)
	// A migration leaves pods on other nodes, and one that has ended on this node.
	list, err := pods.List(ctx, metav1.ListOptions{
		LabelSelector: virtv1.CreatedByLabel + "=" + m.VMI.UID,
		FieldSelector: "status.phase=Running,spec.nodeName=" + m.VMI.Node,
	})
	if err != nil {
		return nil, fmt.Errorf("failed to find the launcher pod: %w", err)
	}
	if len(list.Items) != 1 {
		return nil, fmt.Errorf("found %d running launcher pods on the VMI's node", len(list.Items))
	}
	options.Container, options.Timestamps = consoleLogContainer, true
	log, err := pods.GetLogs(list.Items[0].Name, &options).Stream(ctx)
	if err != nil {
		return nil, fmt.Errorf("failed to get the log of pod %s: %w", list.Items[0].Name, err)
	}
	return log, nil
}

// ReviewLogAccess finds out whether the service may read serial console logs in a namespace. Boot overrides are planned
// before there is a log to try.
func (c *Client) ReviewLogAccess(ctx context.Context, namespace string) error {
	for _, needed := range []authorizationv1.ResourceAttributes{
		{Namespace: namespace, Verb: "get", Resource: "pods", Subresource: "log"},
		{Namespace: namespace, Verb: "list", Resource: "pods"},
	} {
		review := &authorizationv1.SelfSubjectAccessReview{Spec: authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: &needed}}
		review.APIVersion, review.Kind = authorizationv1.SchemeGroupVersion.String(), "SelfSubjectAccessReview"
		if err := c.CreateCore(ctx, "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review, review); err != nil {
			return fmt.Errorf("failed to review the permission to read pod logs: %w", err)
		}
		if !review.Status.Allowed {
			c.recordLogAccess(namespace, false)
			return nil
		}
	}
	c.recordLogAccess(namespace, true)
	return nil
}

func (c *Client) recordLogAccess(namespace string, allowed bool) {
	wasAllowed := !c.Permissions.IsDenied(kubeapi.ReadConsoleLogs, namespace)
	if allowed {
		c.Permissions.RecordAllowed(kubeapi.ReadConsoleLogs, namespace)
	} else {
		c.Permissions.RecordDenied(kubeapi.ReadConsoleLogs, namespace)
	}
	if allowed != wasAllowed {
		c.Store.Invalidate() // the systems' warnings depend on it
	}
}
