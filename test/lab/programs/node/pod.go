package node

import (
	"context"
	"fmt"
	"hash/fnv"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	v1 "kubevirt.io/api/core/v1"
)

// syncPod reconciles a pod like the kubelet.
func (f *Fleet) syncPod(ctx context.Context, key string) (time.Duration, error) {
	o, ok, _ := f.pods.GetByKey(key)
	if !ok {
		return 0, nil
	}
	p := o.(*corev1.Pod)
	if !f.isUp(p.Spec.NodeName) {
		return 0, nil
	}
	switch {
	case p.DeletionTimestamp != nil:
		return f.terminatePod(ctx, p)
	case isTerminated(p):
		f.timers.forget(p.UID)
		return 0, nil
	case p.Status.Phase != corev1.PodRunning:
		return f.startPod(ctx, p)
	}
	if vmi := f.vmiOf(p); vmi != nil && vmi.IsFinal() {
		return 0, f.finishPod(ctx, p) // the domain is gone, virt-launcher exits
	}
	p = p.DeepCopy()
	if !f.setReadiness(p) {
		return 0, nil
	}
	return 0, f.writePod(ctx, p)
}

// terminatePod simulates SIGTERM. virt-launcher shuts its guest down (see pendingStop); other pods exit immediately.
func (f *Fleet) terminatePod(ctx context.Context, p *corev1.Pod) (time.Duration, error) {
	if !isLauncher(p) || isTerminated(p) {
		return 0, f.removePod(ctx, p)
	}
	vmi := f.vmiOf(p)
	if vmi == nil || vmi.IsFinal() || vmi.Status.NodeName == "" {
		return 0, f.finishPod(ctx, p)
	}
	f.vmiLoop.Add(vmi) // syncVMI stops the guest and then requeues this pod
	return 0, nil
}

func (f *Fleet) removePod(ctx context.Context, p *corev1.Pod) error {
	err := f.kube.CoreV1().Pods(p.Namespace).Delete(ctx, p.Name, metav1.DeleteOptions{
		GracePeriodSeconds: new(int64), Preconditions: &metav1.Preconditions{UID: &p.UID},
	})
	f.timers.forget(p.UID)
	if apierrors.IsNotFound(err) || apierrors.IsConflict(err) {
		return nil // already deleted or replaced
	}
	return err
}

func (f *Fleet) startPod(ctx context.Context, p *corev1.Pod) (time.Duration, error) {
	if remaining := f.Delays.PodStart - f.timers.elapsed(p.UID, "start"); remaining > 0 {
		return remaining, nil
	}
	if f.awaitsVolume(p) {
		return attachRetry, nil
	}
	p = p.DeepCopy()
	started := metav1.Now()
	p.Status.Phase, p.Status.StartTime, p.Status.HostIP = corev1.PodRunning, &started, f.address[p.Spec.NodeName]
	p.Status.PodIP = f.podIP(p)
	p.Status.PodIPs = []corev1.PodIP{{IP: p.Status.PodIP}}
	running := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: started}}
	p.Status.InitContainerStatuses = initStatuses(p, running)
	p.Status.ContainerStatuses = containerStatuses(p, running, true)
	setPodCondition(p, corev1.PodCondition{Type: corev1.PodInitialized, Status: corev1.ConditionTrue})
	f.setReadiness(p)
	return 0, f.writePod(ctx, p)
}

// noAttach, set to "true" on a PVC, keeps its pods from starting, as a volume that does not attach does.
const noAttach = "lab.kubevirt-redfish.io/no-attach"

const attachRetry = 250 * time.Millisecond

func (f *Fleet) awaitsVolume(p *corev1.Pod) bool {
	return slices.ContainsFunc(p.Spec.Volumes, func(v corev1.Volume) bool {
		if v.PersistentVolumeClaim == nil {
			return false
		}
		pvc := f.pvc(p.Namespace, v.PersistentVolumeClaim.ClaimName)
		return pvc != nil && pvc.Annotations[noAttach] == "true"
	})
}

// podIP returns a fake address, except for virt-handler pods, which get the address of their endpoint.
func (f *Fleet) podIP(p *corev1.Pod) string {
	if p.Labels[v1.AppLabel] == "virt-handler" {
		return f.address[p.Spec.NodeName]
	}
	h := fnv.New32a()
	_, _ = h.Write([]byte(p.UID))
	sum := h.Sum32()
	return fmt.Sprintf("10.244.%d.%d", sum>>8&0xff, 1+sum%250)
}

func (f *Fleet) finishPod(ctx context.Context, p *corev1.Pod) error {
	p = p.DeepCopy()
	p.Status.Phase = corev1.PodSucceeded
	p.Status.ContainerStatuses = containerStatuses(p, corev1.ContainerState{
		Terminated: &corev1.ContainerStateTerminated{Reason: "Completed", FinishedAt: metav1.Now()},
	}, false)
	for _, t := range []corev1.PodConditionType{corev1.ContainersReady, corev1.PodReady} {
		setPodCondition(p, corev1.PodCondition{Type: t, Status: corev1.ConditionFalse, Reason: "PodCompleted"})
	}
	return f.writePod(ctx, p)
}

func (f *Fleet) writePod(ctx context.Context, p *corev1.Pod) error {
	_, err := f.kube.CoreV1().Pods(p.Namespace).UpdateStatus(ctx, p, metav1.UpdateOptions{})
	return err
}

// setReadiness probes the guest, sets the pod's ready conditions, and reports whether they changed.
func (f *Fleet) setReadiness(p *corev1.Pod) bool {
	for i, c := range p.Spec.Containers {
		if isLauncher(p) && c.Name == "compute" && c.ReadinessProbe != nil && i < len(p.Status.ContainerStatuses) {
			p.Status.ContainerStatuses[i].Ready = f.probeGuest(f.vmiOf(p), c.ReadinessProbe)
		}
	}
	containers, pod := readiness(p)
	changed := setPodCondition(p, containers)
	return setPodCondition(p, pod) || changed
}

// vmiOf returns a launcher pod's VMI, or nil.
func (f *Fleet) vmiOf(p *corev1.Pod) *v1.VirtualMachineInstance {
	owner := metav1.GetControllerOf(p)
	if owner == nil || !isLauncher(p) {
		return nil
	}
	vmi := f.vmi(p.Namespace + "/" + owner.Name)
	if vmi == nil || vmi.UID != owner.UID {
		return nil
	}
	return vmi
}
