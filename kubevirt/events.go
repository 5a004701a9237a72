package kubevirt

import (
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// transitionBuffer is ample, since a transition takes microseconds to process.
const transitionBuffer = 8192

// deadlineTick is how often to check for status changes that time alone causes.
const deadlineTick = 10 * time.Second

// Follow implements [redfish.Backend]. The initial list of VMs causes no events.
func (b *Backend) Follow(notify func(redfish.VMEvent)) (stop func()) {
	transitions, done := make(chan store.Transition, transitionBuffer), make(chan struct{})
	var wg sync.WaitGroup
	wg.Go(func() {
		tick, last := time.NewTicker(deadlineTick), b.Now()
		defer tick.Stop()
		for {
			select {
			case t := <-transitions:
				for _, event := range b.transitionEvents(t) {
					notify(event)
				}
			case <-tick.C:
				now := b.Now()
				for _, event := range b.deadlineEvents(last, now) {
					notify(event)
				}
				last = now
			case <-done:
				return
			}
			if b.store.TakeDropped() {
				notify(redfish.VMEvent{At: b.Now(), Lost: true})
			}
		}
	})
	b.store.Subscribe(transitions)
	return func() {
		b.store.Subscribe(nil)
		close(done)
		wg.Wait()
	}
}

// deadlineEvents returns the events that the passing of time has caused.
func (b *Backend) deadlineEvents(after, until time.Time) []redfish.VMEvent {
	var list []redfish.VMEvent
	for _, m := range b.store.WithDeadlineBetween(after, until) {
		list = append(list, b.diffEvents(store.Transition{Before: m, After: m}, after, until)...)
	}
	return list
}

func (b *Backend) transitionEvents(t store.Transition) []redfish.VMEvent {
	now := b.Now()
	if !t.IsSameVM() {
		return b.membershipEvents(t, now)
	}
	list := b.diffEvents(t, now, now)
	if !slices.Equal(t.Before.Chassis, t.After.Chassis) {
		list = append(b.membershipEvents(t, now), list...)
	}
	return list
}

// membershipEvents reports a VM to the clients whose Systems collection it has left or entered.
func (b *Backend) membershipEvents(t store.Transition, now time.Time) []redfish.VMEvent {
	var list []redfish.VMEvent
	if t.Before.HasVM() && len(t.Before.Chassis) > 0 {
		list = append(list, redfish.VMEvent{At: now, Removed: true, Seen: func(principal auth.Principal) (redfish.SystemID, bool) {
			before, after := t.Visibility(principal)
			return b.store.FormerID(principal, t.Before.Key, b.Convention), before && (!after || !t.IsSameVM())
		}})
	}
	if t.After.HasVM() && len(t.After.Chassis) > 0 {
		resolve := b.systemIDResolver(t.After)
		list = append(list, redfish.VMEvent{At: now, Created: true, Seen: func(principal auth.Principal) (redfish.SystemID, bool) {
			if before, after := t.Visibility(principal); !after || before && t.IsSameVM() {
				return "", false
			}
			return resolve(principal)
		}})
	}
	return list
}

// diffEvents compares what a client would read before and after a transition.
func (b *Backend) diffEvents(t store.Transition, then, now time.Time) []redfish.VMEvent {
	var list []redfish.VMEvent
	add := func(event redfish.VMEvent) {
		event.At, event.Seen = now, b.systemIDResolver(t.After)
		list = append(list, event)
	}
	for _, task := range changedTasks(t, now) {
		add(redfish.VMEvent{Task: &task})
	}
	oldPower, oldStatus := render.Health(t.Before, then)
	power, status := render.Health(t.After, now)
	if power != oldPower {
		add(redfish.VMEvent{Power: power})
	}
	if status.Health != oldStatus.Health {
		add(redfish.VMEvent{Health: status.Health})
	}
	if bootChanged(t) {
		add(redfish.VMEvent{Boot: true})
	}
	if hasMoved(t) {
		add(redfish.VMEvent{Moved: true})
	}
	if t.Outage || memberChanged(t, then, now) {
		add(redfish.VMEvent{Member: true})
	}
	for _, device := range model.MediaDevices {
		old, current := render.VirtualMedia(t.Before, device, false, then), render.VirtualMedia(t.After, device, false, now)
		if old.Status.Health != current.Status.Health {
			add(redfish.VMEvent{Media: device, Health: current.Status.Health})
		}
		if old.Image != current.Image || old.Inserted != current.Inserted || old.Status.State != current.Status.State {
			add(redfish.VMEvent{Media: device})
		}
	}
	return list
}

// systemIDResolver returns a function that looks up the VM's ID for a principal at delivery time.
func (b *Backend) systemIDResolver(m *model.Machine) func(auth.Principal) (redfish.SystemID, bool) {
	k, uid := m.Key, m.VM.UID
	return func(principal auth.Principal) (redfish.SystemID, bool) {
		f := b.store.Find(principal, k.EnhancedID(), b.Convention)
		if !f.IsVM(uid) {
			return "", false
		}
		return f.SystemID, true
	}
}

// memberChanged leaves joining and leaving a control plane to hasMoved.
func memberChanged(t store.Transition, then, now time.Time) bool {
	plane := t.After.ControlPlane()
	return plane != "" && plane == t.Before.ControlPlane() && *render.Member(t.Before, nil, then) != *render.Member(t.After, nil, now)
}

// hasMoved reports whether the VM has joined or left a control plane, or its VMI has migrated. The node of a new VMI
// comes with a power event.
func hasMoved(t store.Transition) bool {
	old, current := t.Before.VMI, t.After.VMI
	migrated := old != nil && current != nil && old.UID == current.UID && old.Node != "" && old.Node != current.Node
	return migrated || t.Before.VM.Labels[markers.Cluster] != t.After.VM.Labels[markers.Cluster]
}

// bootChanged reports whether the override, boot order or firmware has changed.
func bootChanged(t store.Transition) bool {
	old, current := render.Boot(t.Before), render.Boot(t.After)
	oldEFI, oldSecure := t.Before.Firmware()
	efi, secure := t.After.Firmware()
	return old.Enabled != current.Enabled || old.Target != current.Target || old.Next != current.Next ||
		oldEFI != efi || oldSecure != secure || !slices.Equal(old.Devices, current.Devices)
}

// changedTasks returns the tasks that have started or finished.
func changedTasks(t store.Transition, now time.Time) []redfish.Task {
	if t.Before.PendingStart == t.After.PendingStart && t.Before.Media == t.After.Media {
		return nil
	}
	before := render.Tasks(t.Before, now)
	return slices.DeleteFunc(render.Tasks(t.After, now), func(task redfish.Task) bool {
		return slices.ContainsFunc(before, func(old redfish.Task) bool { return old.ID == task.ID && old.State == task.State })
	})
}
