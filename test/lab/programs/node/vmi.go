package node

import (
	"context"
	"fmt"
	"log/slog"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
)

// vmi returns the cached VMI, or nil. The caller must not modify it.
func (f *Fleet) vmi(key string) *v1.VirtualMachineInstance {
	if o, ok, _ := f.vmis.GetByKey(key); ok {
		return o.(*v1.VirtualMachineInstance)
	}
	return nil
}

func (f *Fleet) writeVMI(ctx context.Context, vmi *v1.VirtualMachineInstance) error {
	client := f.handlers[vmi.Status.NodeName]
	if client == nil {
		return fmt.Errorf("no virt-handler on node %q", vmi.Status.NodeName)
	}
	_, err := client.KubevirtV1().VirtualMachineInstances(vmi.Namespace).Update(ctx, vmi, metav1.UpdateOptions{})
	return err
}

// syncVMI reconciles a VMI like virt-handler.
func (f *Fleet) syncVMI(ctx context.Context, key string) (time.Duration, error) {
	vmi := f.vmi(key)
	if vmi == nil || !f.isUp(vmi.Status.NodeName) {
		return 0, nil
	}
	f.enqueuePods(vmi)
	switch vmi.Status.Phase {
	case v1.Scheduled:
		return f.startVMI(ctx, vmi)
	case v1.Running:
		return f.syncRunningVMI(ctx, vmi)
	}
	return 0, nil // not scheduled yet, or already final
}

// enqueuePods requeues a VMI's pods, whose readiness and termination depend on it.
func (f *Fleet) enqueuePods(vmi *v1.VirtualMachineInstance) {
	for _, p := range f.podsOf(vmi) {
		f.podLoop.Add(p)
	}
}

func (f *Fleet) podsOf(vmi *v1.VirtualMachineInstance) []*corev1.Pod {
	var out []*corev1.Pod
	objects, _ := f.pods.ByIndex(byOwner, string(vmi.UID))
	for _, o := range objects {
		if p := o.(*corev1.Pod); isLauncher(p) {
			out = append(out, p)
		}
	}
	return out
}

// startVMI takes a Scheduled VMI to Running.
func (f *Fleet) startVMI(ctx context.Context, cached *v1.VirtualMachineInstance) (time.Duration, error) {
	vmi := cached.DeepCopy()
	if f.pendingStop(vmi) != nil {
		return 0, f.finishVMI(ctx, vmi, v1.Succeeded, "stopped before it ran")
	}
	changed, requeueAfter := f.syncHotplug(vmi)
	if changed || vmi.Status.SelinuxContext == "" {
		vmi.Status.SelinuxContext = "none" // virt-controller creates no attachment pod while this is empty
		return requeueAfter, f.writeVMI(ctx, vmi)
	}
	if !allMounted(vmi) {
		return requeueAfter, nil
	}
	if remaining := f.Delays.Launch - f.timers.elapsed(vmi.UID, "launch"); remaining > 0 {
		return remaining, nil
	}
	if _, b, _ := f.guestConfig(vmi); b.StartFail {
		return 0, f.finishVMI(ctx, vmi, v1.Failed, "start-fail annotation")
	}
	f.setRunning(vmi)
	return f.syncGuestStatus(ctx, cached, vmi)
}

// setRunning sets the status that virt-handler reports for a started domain.
func (f *Fleet) setRunning(vmi *v1.VirtualMachineInstance) {
	setPhase(vmi, v1.Running)
	addCondition(vmi, v1.VirtualMachineInstanceIsMigratable, "", "")
	addCondition(vmi, v1.VirtualMachineInstanceIsStorageLiveMigratable, "", "")
	if s := vmi.Spec.StartStrategy; s != nil && *s == v1.StartStrategyPaused {
		addCondition(vmi, v1.VirtualMachineInstancePaused, "PausedByUser", "VMI was paused by user")
	}
	vmi.Status.MigrationMethod = v1.BlockMigration
	vmi.Status.Machine = &v1.Machine{Type: "pc-q35-rhel9.6.0"}
	ip := ""
	for _, p := range f.podsOf(vmi) {
		ip = p.Status.PodIP
	}
	vmi.Status.Interfaces = nil
	for i, n := range vmi.Spec.Domain.Devices.Interfaces {
		mac := n.MacAddress
		if mac == "" {
			mac = fmt.Sprintf("02:%s:%s:%s:%s:%02x", vmi.UID[0:2], vmi.UID[2:4], vmi.UID[4:6], vmi.UID[6:8], i) // a UID begins with eight hex digits
		}
		vmi.Status.Interfaces = append(vmi.Status.Interfaces, v1.VirtualMachineInstanceNetworkInterface{
			Name: n.Name, IP: ip, IPs: []string{ip}, MAC: mac, InfoSource: "domain", QueueCount: 1, PodInterfaceName: "eth0",
		})
	}
}

// syncRunningVMI reconciles the volumes first, then the guest.
func (f *Fleet) syncRunningVMI(ctx context.Context, cached *v1.VirtualMachineInstance) (time.Duration, error) {
	vmi := cached.DeepCopy()
	changed, requeueAfter := f.syncHotplug(vmi)
	if changed {
		return requeueAfter, f.writeVMI(ctx, vmi)
	}
	nextChange, err := f.syncGuestStatus(ctx, cached, vmi)
	return sooner(requeueAfter, nextChange), err
}

// syncGuestStatus advances the guest, applies its side effects, and writes the VMI if it differs from the cached one.
func (f *Fleet) syncGuestStatus(ctx context.Context, cached, vmi *v1.VirtualMachineInstance) (time.Duration, error) {
	status := f.syncGuest(vmi)
	if err := f.applyGuestEvents(ctx, vmi, status.events); err != nil {
		return 0, err
	}
	reportGuest(vmi, status)
	if status.state.Final() {
		return 0, f.finishVMI(ctx, vmi, f.finalPhase(vmi, status.state), string(status.state))
	}
	if equality.Semantic.DeepEqual(cached, vmi) {
		return status.requeueAfter, nil
	}
	return status.requeueAfter, f.writeVMI(ctx, vmi)
}

// finishVMI moves a VMI to a final phase.
func (f *Fleet) finishVMI(ctx context.Context, vmi *v1.VirtualMachineInstance, phase v1.VirtualMachineInstancePhase, reason string) error {
	delete(vmi.Annotations, guest.KeyDo)
	removeCondition(vmi, v1.VirtualMachineInstanceAgentConnected)
	setPhase(vmi, phase)
	err := f.writeVMI(ctx, vmi)
	if apierrors.IsNotFound(err) {
		return nil
	}
	if err != nil {
		return err
	}
	slog.Info("VMI terminated", "node", vmi.Status.NodeName, "vmi", vmi.Namespace+"/"+vmi.Name, "phase", phase, "why", reason)
	return nil
}
