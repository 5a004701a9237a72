package node

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	v1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/guest/console"
)

// guests tracks the running guests. After a restart of fakenode, they are restored from VMI annotations.
type guests struct {
	mu    sync.Mutex
	byUID map[types.UID]*runningGuest
}

// runningGuest is a guest with state that its VMI may not reflect yet.
type runningGuest struct {
	*guest.Guest
	lastAction string // the guest.KeyDo value already handled, which the VMI may still carry
	terminal   console.Terminal
	log        console.Log
}

func (g *guests) forget(uid types.UID) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if r := g.byUID[uid]; r != nil {
		r.terminal.Close()
		r.log.Close()
	}
	delete(g.byUID, uid)
}

// withGuest calls act with exclusive access to a VMI's guest, after refreshing the guest's configuration. An unknown
// guest is restored or powered on.
func (f *Fleet) withGuest(vmi *v1.VirtualMachineInstance, act func(r *runningGuest, now time.Time) error) {
	m, b, parseErr := f.guestConfig(vmi)
	f.guests.mu.Lock()
	defer f.guests.mu.Unlock()
	now, r := time.Now(), f.guests.byUID[vmi.UID]
	if r == nil {
		r = &runningGuest{Guest: startOrRestore(vmi, m, b, now)}
		if f.guests.byUID == nil {
			f.guests.byUID = map[types.UID]*runningGuest{}
		}
		f.guests.byUID[vmi.UID] = r
	}
	r.Attach(m)
	r.Behave(b)
	r.RecordError(now, errors.Join(parseErr, act(r, now)))
	r.terminal.Update(r.ReadConsole(now), r.Responsive(now))
	r.log.Append(now, r.ReadSerialLog(now))
	if r.State(now).Final() {
		r.terminal.Close()
		r.log.Close()
	}
}

func startOrRestore(vmi *v1.VirtualMachineInstance, m guest.Machine, b guest.Behaviour, now time.Time) *guest.Guest {
	g, found := guest.Restore(m, b, vmi.Annotations)
	if !found {
		g = guest.Start(m, b, now)
	}
	if hasCondition(vmi, v1.VirtualMachineInstancePaused) {
		g.Pause(now)
	}
	return g
}

// guestStatus is the node's view of a guest.
type guestStatus struct {
	state        guest.State
	agent        bool
	results      map[string]string
	action       string // the guest.KeyDo value already handled
	events       []guest.Event
	requeueAfter time.Duration // time until the next transition; 0 if none
}

// syncGuest applies the VMI's annotations and deletion to its guest and returns the guest's status.
func (f *Fleet) syncGuest(vmi *v1.VirtualMachineInstance) guestStatus {
	var s guestStatus
	stop := f.pendingStop(vmi)
	f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
		err := r.runAction(vmi.Annotations[guest.KeyDo], now)
		if stop != nil {
			r.PowerButton(now)
		}
		if stop != nil && stop.remaining <= 0 && !r.State(now).Final() {
			r.End(now, guest.Killed, stop.reason)
		}
		s = guestStatus{state: r.State(now), agent: r.Agent(now), results: r.Results(now), action: r.lastAction, events: slices.Clone(r.PendingEvents())}
		if at := r.NextChange(now); !at.IsZero() {
			s.requeueAfter = max(at.Sub(now), time.Millisecond)
		}
		return err
	})
	if stop != nil {
		s.requeueAfter = sooner(s.requeueAfter, stop.remaining)
	}
	return s
}

// runAction performs a guest.KeyDo action only once, even though the cached VMI keeps the annotation for a while.
func (r *runningGuest) runAction(action string, now time.Time) error {
	if action == r.lastAction {
		return nil
	}
	r.lastAction = ""
	if action == "" {
		return nil
	}
	done, err := r.Do(now, action)
	if done {
		r.lastAction = action
	}
	return err
}

// applyGuestEvents records installations on their PVCs and appends all events to the guest log.
func (f *Fleet) applyGuestEvents(ctx context.Context, vmi *v1.VirtualMachineInstance, events []guest.Event) error {
	if len(events) == 0 {
		return nil
	}
	for _, e := range events {
		slog.Info("guest", "node", vmi.Status.NodeName, "vmi", vmi.Namespace+"/"+vmi.Name, "event", e.Text)
		if volume := volumeNamed(vmi, e.Disk); volume != nil && pvcName(volume) != "" {
			if err := f.markInstalled(ctx, vmi.Namespace, pvcName(volume), e.From); err != nil {
				return fmt.Errorf("install on %s: %w", pvcName(volume), err)
			}
		}
	}
	if err := f.appendGuestLog(ctx, vmi, events); err != nil {
		return err
	}
	f.withGuest(vmi, func(r *runningGuest, _ time.Time) error {
		r.AckEvents(len(events))
		return nil
	})
	return nil
}

// markInstalled records on a PVC that it contains an OS.
func (f *Fleet) markInstalled(ctx context.Context, namespace, pvc, from string) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"annotations": map[string]string{guest.KeyContent: string(guest.OS), guest.KeyInstalledFrom: from},
	}})
	if err != nil {
		return err
	}
	_, err = f.kube.CoreV1().PersistentVolumeClaims(namespace).Patch(ctx, pvc, types.MergePatchType, patch, metav1.PatchOptions{})
	if apierrors.IsNotFound(err) {
		return nil // the PVC was deleted while in use
	}
	return err
}

// reportGuest copies the guest's status to the VMI.
func reportGuest(vmi *v1.VirtualMachineInstance, s guestStatus) {
	if vmi.Annotations == nil {
		vmi.Annotations = map[string]string{}
	}
	if vmi.Annotations[guest.KeyDo] == s.action {
		delete(vmi.Annotations, guest.KeyDo)
	}
	for key, value := range s.results {
		if vmi.Annotations[key] = value; value == "" {
			delete(vmi.Annotations, key)
		}
	}
	if s.agent != hasCondition(vmi, v1.VirtualMachineInstanceAgentConnected) {
		setAgent(vmi, s.agent)
	}
}

func setAgent(vmi *v1.VirtualMachineInstance, connected bool) {
	if !connected {
		removeCondition(vmi, v1.VirtualMachineInstanceAgentConnected)
		return
	}
	addCondition(vmi, v1.VirtualMachineInstanceAgentConnected, "", "")
	vmi.Status.GuestOSInfo = v1.VirtualMachineInstanceGuestOSInfo{
		ID: "fedora", Name: "Fedora Linux", PrettyName: "Fedora Linux 42", Version: "42", VersionID: "42", KernelRelease: "6.14.0", Machine: "x86_64",
	}
	for i := range vmi.Status.Interfaces {
		vmi.Status.Interfaces[i].InfoSource = "domain, guest-agent"
		vmi.Status.Interfaces[i].InterfaceName = fmt.Sprintf("eth%d", i)
	}
}

// probeGuest evaluates a readiness probe.
func (f *Fleet) probeGuest(vmi *v1.VirtualMachineInstance, probe *corev1.Probe) (ready bool) {
	if vmi == nil || vmi.Status.Phase != v1.Running {
		return false
	}
	f.withGuest(vmi, func(r *runningGuest, now time.Time) error {
		ready = r.Ready(now, probe.Exec != nil) // KubeVirt converts guest agent probes to exec probes
		return nil
	})
	return ready
}
