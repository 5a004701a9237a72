package doctor

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
)

func (in *installation) checkServer(ctx context.Context) report {
	switch {
	case errors.Is(in.serverErr, blockedBy("server")):
		return report{failed.Because("Deployment %s/%s does not exist.", in.namespace, serverName).
			WithFix("name the installation's namespace with --namespace, or install the Helm chart")}
	case in.serverErr != nil:
		return in.notChecked(in.serverErr)
	}
	return in.checkReplicas(ctx, in.server)
}

func (in *installation) checkController(ctx context.Context) report {
	switch {
	case in.controller != nil:
		return append(in.checkReplicas(ctx, in.controller), in.checkUnmanagedPlanes()...)
	case in.planesErr != nil:
		return in.notChecked(in.planesErr)
	case len(in.planes) > 0:
		return report{failed.Because("Deployment %s/%s does not exist, so VirtualizedControlPlanes such as %s/%s are neither managed nor guarded.",
			in.namespace, controllerName, in.planes[0].Namespace, in.planes[0].Name).
			WithFix("set the chart's controller.enabled to true, or apply manifests/base")}
	}
	return report{passed.Because("It is not installed, and there is no VirtualizedControlPlane that needs it.")}
}

func (in *installation) checkUnmanagedPlanes() report {
	unmanaged := slices.DeleteFunc(in.planeNamespaces(), in.isManaged)
	if len(unmanaged) == 0 {
		return nil
	}
	return report{warning.Because("The controller does not manage the control planes in %s.", describeNamespaces(unmanaged)).
		WithFix("delete them, or add their namespaces to the chart value managedNamespaces, or to --namespaces with manifests/rbac/controller-namespace.yaml applied in each")}
}

func (in *installation) checkReplicas(ctx context.Context, w *install.Workload) report {
	desired, status := ptr.Deref(w.Spec.Replicas, 1), &w.Status
	state := fmt.Sprintf("Deployment %s/%s has %d of %d replicas available", w.Namespace, w.Name, min(status.AvailableReplicas, desired), desired)
	var r result
	switch {
	case desired == 0:
		return report{failed.Because("Deployment %s/%s is scaled to zero.", w.Namespace, w.Name).
			WithFix(fmt.Sprintf("kubectl scale deployment %s -n %s --replicas=2", w.Name, w.Namespace))}
	case status.AvailableReplicas == 0:
		r = failed.Because("%s.", state)
	case status.AvailableReplicas < desired:
		r = warning.Because("%s.", state)
	case status.UpdatedReplicas < status.Replicas || status.ObservedGeneration < w.Generation:
		r = warning.Because("%s, but its rollout has not finished.", state)
	default:
		return report{passed.Because("%s.", state)}
	}
	r.Detail, r.Fix = in.diagnose(ctx, w)
	return report{r}
}

// diagnose looks for the reason why replicas are missing.
func (in *installation) diagnose(ctx context.Context, w *install.Workload) (seen, fix string) {
	var pods corev1.PodList
	_ = in.client.List(ctx, &pods, client.InNamespace(w.Namespace), client.MatchingLabels(w.Spec.Selector.MatchLabels)) // the finding stands without them
	for _, pod := range pods.Items {
		for _, c := range pod.Status.ContainerStatuses {
			switch reason := ptr.Deref(c.State.Waiting, corev1.ContainerStateWaiting{}).Reason; reason {
			case "ErrImagePull", "ImagePullBackOff", "InvalidImageName":
				return "pod " + pod.Name + ": " + reason, fmt.Sprintf("push the image %s, or correct its name or pull secret", c.Image)
			case "CrashLoopBackOff":
				return "pod " + pod.Name + ": " + reason, fmt.Sprintf("correct the error in: kubectl logs %s -n %s -c %s --previous", pod.Name, pod.Namespace, c.Name)
			}
		}
	}
	return "", fmt.Sprintf("wait for the rollout, or correct the cause in: kubectl events -n %s --types=Warning", w.Namespace)
}
