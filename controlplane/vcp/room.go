package vcp

import (
	"context"
	"fmt"
	"maps"
	"reflect"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// nextStep returns the next step of the rollout that takes no member down for a new pod that might find no node.
func (s *scope) nextStep(ctx context.Context) (step, error) {
	for {
		next := s.rollout.next()
		c := s.rollout.stoppedForNewTemplate(next)
		if c == nil || s.Plane.Annotations[markers.Confirm] == s.roomToken() {
			return next, nil
		}
		lack, err := s.checkRoom(ctx, c.Member)
		if err != nil {
			return step{reason: v1alpha1.ReasonRollingOut, message: c.Name + " is waiting: it is not known whether it would fit"}, err
		}
		if lack == "" {
			return next, nil
		}
		c.roomHold = s.hold(v1alpha1.ReasonInsufficientCapacity, c.Name+" keeps running, because with the new spec "+lack,
			s.roomToken(), []string{"The rollout goes on by itself once there is room."})
	}
}

// roomToken extends the spec's token, because it replaces that one in the annotation.
func (s *scope) roomToken() string { return s.specToken() + "-room" }

// checkRoom returns what the member's next pod would lack and a remedy, or "". It makes no API call for a member that fits into
// the room that it leaves.
func (s *scope) checkRoom(ctx context.Context, m *quorum.Member) (string, error) {
	var kubeVirts kubevirtv1.KubeVirtList
	if err := s.Client.List(ctx, &kubeVirts, client.UnsafeDisableDeepCopy); err != nil {
		return "", err
	}
	config := &kubevirtv1.KubeVirtConfiguration{}
	if len(kubeVirts.Items) > 0 {
		config = &kubeVirts.Items[0].Spec.Configuration
	}
	r, err := s.restartOf(ctx, m, config)
	if err != nil {
		return "", err
	}
	if lack, err := s.checkQuotas(ctx, m, config); lack != "" || err != nil {
		return lack, err
	}
	if node := s.Hosts[m.Host]; node != nil && !r.next.AsksMoreThan(r.running, node) {
		return "", nil
	}
	if err := s.setPriorityClass(ctx, r.next); err != nil {
		return "", err
	}
	short, err := s.admit(ctx, r, config)
	return describeShortage(short), err
}

// setPriorityClass reads nothing for the default class, which does not preempt.
func (s *scope) setPriorityClass(ctx context.Context, pod *capacity.Pod) error {
	name := s.desired[pod.VM].Spec.Template.Spec.PriorityClassName
	if name == "" {
		return nil
	}
	var class schedulingv1.PriorityClass
	if err := s.Live.Get(ctx, client.ObjectKey{Name: name}, &class); err != nil {
		return fmt.Errorf("failed to get PriorityClass %s: %w", name, err)
	}
	pod.SetPriorityClass(&class)
	return nil
}

func describeShortage(short capacity.Shortage) string {
	switch short.Cause {
	case capacity.Fits:
		return ""
	case capacity.NoNode:
		return short.String() + "; add a suitable node or correct the spec"
	default:
		return short.String() + "; free up " + short.Lacking() + ", add a node or correct the spec"
	}
}

// checkQuotas is [scope.checkRoom] for the ResourceQuotas. It leaves out those with scopes, which may not count the member.
func (s *scope) checkQuotas(ctx context.Context, m *quorum.Member, config *kubevirtv1.KubeVirtConfiguration) (string, error) {
	launcher := capacity.LauncherOfVM(s.desired[m.Name], config)
	growth := func() quota.Amounts {
		return launcher.Resources().Usage().Plus(-1, launcher.Running(m.VMI).Resources().Usage())
	}
	if growth().Shortfalls(nil) == nil {
		return "", nil
	}
	var quotas corev1.ResourceQuotaList
	if err := s.Live.List(ctx, &quotas, client.InNamespace(s.Namespace)); err != nil {
		return "", fmt.Errorf("failed to list ResourceQuotas: %w", err)
	}
	launcher.Quotas = quotas.Items
	for i := range quotas.Items {
		q := &quotas.Items[i]
		if lacks := quota.Lacks(q, growth(), nil); lacks != nil && !quota.IsScoped(q) {
			s.requeueIn(roomRecheck)
			return "ResourceQuota " + q.Name + " lacks " + strings.Join(lacks, ", ") + "; raise the quota or correct the spec", nil
		}
	}
	return "", nil
}

// restart has the estimates of a member's pods before and after. running is nil if it has no VMI.
type restart struct{ running, next *capacity.Pod }

// newRestart takes the VM with the template that the member gets.
func newRestart(m *quorum.Member, vm *kubevirtv1.VirtualMachine, config *kubevirtv1.KubeVirtConfiguration) restart {
	launcher := capacity.LauncherOfVM(vm, config)
	r := restart{next: launcher.Pod()}
	r.next.Claims = capacity.NextClaims(m.VM, m.VMI)
	if m.VMI != nil {
		r.running = launcher.Running(m.VMI).Pod()
	}
	return r
}

// restartOf reads the NetworkAttachmentDefinitions only if the networks change.
func (s *scope) restartOf(ctx context.Context, m *quorum.Member, config *kubevirtv1.KubeVirtConfiguration) (restart, error) {
	r := newRestart(m, s.desired[m.Name], config)
	before, after := m.VMI.Spec.Networks, s.desired[m.Name].Spec.Template.Spec.Networks
	if reflect.DeepEqual(before, after) {
		return r, nil
	}
	if err := s.addNetworkDevices(ctx, r.running, before); err != nil {
		return r, err
	}
	return r, s.addNetworkDevices(ctx, r.next, after)
}

func (s *scope) addNetworkDevices(ctx context.Context, pod *capacity.Pod, networks []kubevirtv1.Network) error {
	for _, network := range networks {
		if network.Multus == nil {
			continue
		}
		a, err := hosting.ReadAttachment(ctx, s.Live, s.Namespace, network.Multus.NetworkName)
		isUnknown := apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || meta.IsNoMatchError(err)
		if err != nil && !isUnknown {
			return fmt.Errorf("failed to get NetworkAttachmentDefinition %s: %w", a.Key, err)
		}
		if a.Device != "" {
			pod.Requests[a.Device]++
		}
	}
	return nil
}

// podIn adds to the estimate what the member's real pod requests beyond its own, as for sidecars and devices.
func (r restart) podIn(cluster *capacity.Cluster) *capacity.Pod {
	pod, actual := *r.next, cluster.PodOf(r.next.Member)
	if actual == nil || r.running == nil {
		return &pod
	}
	beyond := actual.Requests.Plus(-1, r.running.Requests)
	maps.DeleteFunc(beyond, func(_ corev1.ResourceName, amount int64) bool { return amount <= 0 })
	pod.Requests = pod.Requests.Plus(1, beyond)
	return &pod
}
