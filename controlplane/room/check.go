package room

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// checkAlone judges a request as if no other member looked for a node. With the zero verdict it returns the member's next pod,
// or nil if that fits into the room that the member leaves.
func (r *round) checkAlone(ctx context.Context, request *Request) (*capacity.Pod, Verdict) {
	if request.growth(nil).Shortfalls(nil) != nil {
		quotas, err := r.quotas()
		if lack := request.quotaLack(quotas[request.Plane.Namespace]); lack != "" || err != nil {
			return nil, Verdict{Lack: lack, Err: err}
		}
	}
	next, err := r.withNetworkDevices(ctx, request)
	if err != nil || !request.asksMore && !next.addsNetworkDevice {
		return nil, Verdict{Err: err}
	}
	cluster, err := r.cluster()
	if err := cmp.Or(err, r.groupsErr); err != nil {
		return nil, Verdict{Err: err}
	}
	pod := next.podIn(cluster)
	if err := r.setPriorityClass(ctx, pod, request.next.Spec.Template.Spec.PriorityClassName); err != nil {
		return nil, Verdict{Err: err}
	}
	short := cluster.Start(pod).Shortage(pod)
	if next.addsNetworkDevice && !cluster.RequestsNetworkDevices(request.kubeVirt) {
		short = capacity.Shortage{Cause: capacity.NoInjector}
	}
	if short.Exists() {
		return nil, Verdict{Lack: request.lack(short)}
	}
	return pod, Verdict{}
}

// readQuotas returns them by namespace.
func readQuotas(ctx context.Context, live client.Reader) (map[string][]corev1.ResourceQuota, error) {
	all := map[string][]corev1.ResourceQuota{}
	add := func(q *corev1.ResourceQuota) { all[q.Namespace] = append(all[q.Namespace], *q) }
	if err := hosting.ForEach(ctx, live, &corev1.ResourceQuotaList{}, add); err != nil {
		return nil, fmt.Errorf("failed to list ResourceQuotas: %w", err)
	}
	return all, nil
}

// setPriorityClass reads nothing for the default class, which does not preempt.
func (r *round) setPriorityClass(ctx context.Context, pod *capacity.Pod, name string) error {
	if name == "" {
		return nil
	}
	if r.classes[name] == nil {
		class := &schedulingv1.PriorityClass{}
		if err := r.env.Live.Get(ctx, client.ObjectKey{Name: name}, class); err != nil {
			return fmt.Errorf("failed to get PriorityClass %s: %w", name, err)
		}
		r.classes[name] = class
	}
	pod.SetPriorityClass(r.classes[name])
	return nil
}

// withNetworkDevices completes the request's pods. It reads the NetworkAttachmentDefinitions only if the networks change.
func (r *round) withNetworkDevices(ctx context.Context, request *Request) (restart, error) {
	result := request.restart
	if !request.changesNetworks() {
		return result, nil
	}
	before, err := r.networkDevices(ctx, request.Plane.Namespace, presentSpec(request.member).Networks)
	if err != nil {
		return result, err
	}
	after, err := r.networkDevices(ctx, request.Plane.Namespace, request.next.Spec.Template.Spec.Networks)
	present, next := *result.present, *result.next // the request is used again in the next round
	present.Requests, next.Requests = present.Requests.Plus(1, before), next.Requests.Plus(1, after)
	result.present, result.next = &present, &next
	result.addsNetworkDevice = after.Shortfalls(before) != nil
	return result, err
}

func (r *round) networkDevices(ctx context.Context, namespace string, networks []kubevirtv1.Network) (capacity.Amounts, error) {
	devices := capacity.Amounts{}
	for _, network := range networks {
		if network.Multus == nil {
			continue
		}
		key := client.ObjectKey{Namespace: namespace, Name: network.Multus.NetworkName}
		if _, isRead := r.attachments[key]; !isRead {
			a, err := hosting.ReadAttachment(ctx, r.env.Live, namespace, key.Name)
			isUnknown := apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err)
			if err != nil && !isUnknown {
				return nil, fmt.Errorf("failed to get NetworkAttachmentDefinition %s: %w", a.Key, err)
			}
			r.attachments[key] = a
		}
		if device := r.attachments[key].Device; device != "" {
			devices[device]++
		}
	}
	return devices, nil
}
