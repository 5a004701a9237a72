package model

import "time"

// podTerminating is the reason of a VMI's Ready condition once its pod has been deleted or evicted. It replaces the
// pod's own reason.
const podTerminating = "PodTerminating"

// terminationMargin exceeds the 30 seconds that KubeVirt adds to a VMI's grace period for its pod.
const terminationMargin = time.Minute

// NodeLostSince returns since when the node of the running VMI has not responded, or zero. The service may not read
// Nodes, so it infers that from the VMI.
func (m *Machine) NodeLostSince(now time.Time) time.Time {
	if m.nodeLost {
		return m.VMI.Conditions.Find("Ready").Since
	}
	if deadline := m.terminationDeadline(); !deadline.IsZero() && !now.Before(deadline) {
		return deadline
	}
	return time.Time{}
}

// terminationDeadline returns when a working kubelet would have ended the VMI's terminating pod, or zero.
func (m *Machine) terminationDeadline() time.Time {
	ready := m.notReady()
	if ready == nil || ready.Reason != podTerminating {
		return time.Time{}
	}
	return ready.Since.Add(m.VMI.graceDuration() + terminationMargin)
}

// notReady returns the Ready condition of a running VMI if it is False, or nil.
func (m *Machine) notReady() *Condition {
	if m.VMI == nil || m.VMI.Phase != PhaseRunning || m.VMI.Conditions.IsTrue("Ready") {
		return nil
	}
	if ready := m.VMI.Conditions.Find("Ready"); ready.HasStatus("False") {
		return ready
	}
	return nil
}

// trackLostNode remembers a lost node while the VMI's pod terminates. Only the node controller sets a pod's Ready
// condition to False without a reason (kubernetes pkg/controller/util/node: MarkPodsNotReady).
func (m *Machine) trackLostNode() {
	ready := m.notReady()
	if ready == nil {
		m.nodeLost = false
		return
	}
	wasLost := m.nodeLost && m.origin.uid == m.VMI.UID
	m.nodeLost = ready.Reason == "" || ready.Reason == podTerminating && wasLost
}

// AsEvicted returns the machine as it will be once KubeVirt has noticed that the pod of its VMI is terminating.
func (m *Machine) AsEvicted(since time.Time) *Machine {
	vmi, next := *m.VMI, *m
	vmi.Conditions = PackConditions(Condition{Kind: "Ready", Status: "False", Reason: podTerminating, Since: since})
	next.VMI = &vmi
	return &next
}
