package maintenance

import (
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// act makes the one write of a decision; that of a decision to wait is its reason, when that is new.
func (r *Reconciler) act(ctx context.Context, s *state, d decision, lease *coordinationv1.Lease) (err error) {
	switch d.verb {
	case takeTurn:
		return r.writeLease(ctx, lease, coordinationv1.LeaseSpec{HolderIdentity: &s.Name, AcquireTime: &metav1.MicroTime{Time: s.now}})
	case endTurn:
		return r.writeLease(ctx, lease, coordinationv1.LeaseSpec{})
	case letGo:
		return hosting.SetFinalizer(ctx, r.Client, s.HostMaintenance, false)
	case cordon:
		err = hosting.Change(ctx, r.Client, s.Hosts[d.host], func(n *corev1.Node) {
			n.Spec.Unschedulable = true
			metav1.SetMetaDataAnnotation(&n.ObjectMeta, markers.CordonedBy, s.Name)
		})
	case uncordon:
		err = hosting.Change(ctx, r.Client, s.Hosts[d.host], func(n *corev1.Node) {
			n.Spec.Unschedulable = false
			delete(n.Annotations, markers.CordonedBy)
		})
	case shutDown:
		err = hosting.Delete(ctx, r.Client, d.member.VMI)
	case evict:
		r.evict(ctx, s, d)
		return nil
	default:
		return r.report(ctx, s, d)
	}
	if err == nil {
		r.tell(s.HostMaintenance, corev1.EventTypeNormal, string(d.verb), d.reason)
	}
	return err
}

func (r *Reconciler) writeLease(ctx context.Context, lease *coordinationv1.Lease, spec coordinationv1.LeaseSpec) error {
	lease.Spec = spec
	if lease.ResourceVersion == "" {
		return r.Client.Create(ctx, lease)
	}
	return r.Client.Update(ctx, lease)
}

// evict remembers the answer for a moment, so that one pod that stays does not keep the others.
func (r *Reconciler) evict(ctx context.Context, s *state, d decision) {
	last := refusal{"it has just been evicted", r.Now().Add(askAgainAfter)}
	if err := hosting.Evict(ctx, r.Core, d.pod); err != nil {
		last.why = fmt.Sprintf("%.300s", err)
		if d.member != nil { // by our own rule it may go: budget or guard are a moment behind
			last.until = r.Now().Add(time.Second)
		}
	} else if r.evicted = r.Now(); d.member != nil {
		r.tell(s.HostMaintenance, corev1.EventTypeNormal, string(d.verb), d.reason)
	}
	r.refusals[d.pod.UID] = last
}

// mostWarnings bounds the status.
const mostWarnings = 20

func (r *Reconciler) report(ctx context.Context, s *state, d decision) error {
	m := s.DeepCopy()
	if d.status != nil {
		m.Status = *d.status
	}
	var left []string
	for _, h := range m.Status.Hosts {
		if h.Step != v1alpha1.HostDone {
			left = append(left, h.Name)
		}
	}
	m.Status.ObservedGeneration, m.Status.Message, m.Status.Warnings = m.Generation, d.reason, nil
	m.Status.Progress = fmt.Sprintf("%d/%d", len(m.Status.Hosts)-len(left), len(m.Status.Hosts))
	if !m.Status.Phase.Ended() {
		warnings := s.Warnings(left)
		m.Status.Warnings = warnings[:min(len(warnings), mostWarnings)]
	}
	if equality.Semantic.DeepEqual(m.Status, s.Status) {
		return nil
	}
	if err := r.Client.Status().Update(ctx, m); err != nil {
		return err
	}
	if d.verb == record {
		r.announce(s.HostMaintenance, m)
	}
	return nil
}

// announce tells the phase, or else the step, that was entered.
func (r *Reconciler) announce(was, is *v1alpha1.HostMaintenance) {
	kind, reason := corev1.EventTypeNormal, string(is.Status.Phase)
	if h := Current(was); h != nil && was.Status.Phase == is.Status.Phase {
		reason = string(is.Status.Hosts[slices.IndexFunc(is.Status.Hosts, func(o v1alpha1.HostStatus) bool { return o.Name == h.Name })].Step)
	}
	if reason == string(v1alpha1.HostFailed) {
		kind = corev1.EventTypeWarning
	}
	r.tell(is, kind, reason, is.Status.Message)
}

func (r *Reconciler) tell(m *v1alpha1.HostMaintenance, kind, reason, message string) {
	hosting.Tell(r.Recorder, m, corev1.Event{Type: kind, Reason: reason, Message: message})
	r.Logger.Info("maintenance", "maintenance", m.Name, "reason", reason, "message", message)
}
