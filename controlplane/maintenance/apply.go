package maintenance

import (
	"context"
	"fmt"
	"slices"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// applyDecision performs the decision's single write. For a wait, that is the status message.
func (r *Reconciler) applyDecision(ctx context.Context, s *state, d decision, lease *coordinationv1.Lease) (err error) {
	switch d.verb {
	case acquireLease:
		return r.writeLease(ctx, lease, coordinationv1.LeaseSpec{HolderIdentity: &s.Name, AcquireTime: &metav1.MicroTime{Time: s.now}})
	case releaseLease:
		return r.writeLease(ctx, lease, coordinationv1.LeaseSpec{})
	case removeFinalizer:
		return hosting.SetFinalizer(ctx, r.Client, s.HostMaintenance, false)
	case cordon:
		err = hosting.Change(ctx, r.Client, s.Nodes[d.node], func(n *corev1.Node) {
			n.Spec.Unschedulable = true
			metav1.SetMetaDataAnnotation(&n.ObjectMeta, markers.CordonedBy, s.Name)
			excludeFromRemediation(n, s.Name)
		})
	case uncordon:
		err = hosting.Change(ctx, r.Client, s.Nodes[d.node], func(n *corev1.Node) {
			n.Spec.Unschedulable = false
			delete(n.Annotations, markers.CordonedBy)
			restoreRemediation(n, s.Name)
		})
	case preventRemediation:
		err = hosting.Change(ctx, r.Client, s.Nodes[d.node], func(n *corev1.Node) { excludeFromRemediation(n, s.Name) })
	case allowRemediation:
		err = hosting.Change(ctx, r.Client, s.Nodes[d.node], func(n *corev1.Node) { restoreRemediation(n, s.Name) })
	case shutDown:
		err = hosting.Delete(ctx, r.Client, d.member.VMI)
	case evict:
		r.evictPod(ctx, s, d)
		return nil
	default:
		return r.updateStatus(ctx, s, d)
	}
	if err == nil {
		r.recordEvent(s.HostMaintenance, corev1.EventTypeNormal, string(d.verb), d.reason)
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

// evictPod backs off per pod, so that one blocked pod does not delay the others.
func (r *Reconciler) evictPod(ctx context.Context, s *state, d decision) {
	last := backoff{"eviction already requested", r.Now().Add(evictionBackoff)}
	if err := r.requestEviction(ctx, d); err != nil {
		last.reason = fmt.Sprintf("%.300s", err)
		if d.member != nil { // the quorum rule allows it, so the PDB or the guard is just lagging
			last.until = r.Now().Add(time.Second)
		}
	} else if r.lastEviction = r.Now(); d.member != nil {
		r.recordEvent(s.HostMaintenance, corev1.EventTypeNormal, string(d.verb), d.reason)
	}
	r.backoffs[d.pod.UID] = last
}

// requestEviction always asks the guard first, because that records the use of an override. It then deletes the pod of a member
// that has to get past its PDB. The guard may be unreachable, and if it deletes the pod too, it does not say whether that has worked.
func (r *Reconciler) requestEviction(ctx context.Context, d decision) error {
	err := hosting.Evict(ctx, r.Core, d.pod)
	isMembersOwnPod := d.member != nil && d.member.Pod != nil && d.member.Pod.UID == d.pod.UID
	if apierrors.IsTooManyRequests(err) && isMembersOwnPod && d.group.NeedsDeletion(d.member) {
		return r.gate().Delete(ctx, d.group, d.member)
	}
	return err
}

const maxWarnings = 20

func (r *Reconciler) updateStatus(ctx context.Context, s *state, d decision) error {
	m := s.DeepCopy()
	if d.status != nil {
		m.Status = *d.status
	}
	var remaining []string
	for _, h := range m.Status.Hosts {
		if h.Step != v1alpha1.HostDone {
			remaining = append(remaining, h.Name)
		}
	}
	m.Status.ObservedGeneration, m.Status.Message, m.Status.Warnings = m.Generation, d.reason, nil
	m.Status.Progress = fmt.Sprintf("%d/%d", len(m.Status.Hosts)-len(remaining), len(m.Status.Hosts))
	if !m.Status.Phase.Ended() {
		warnings := s.Warnings(remaining)
		m.Status.Warnings = warnings[:min(len(warnings), maxWarnings)]
	}
	setConditions(m, s.now)
	if equality.Semantic.DeepEqual(m.Status, s.Status) {
		return nil
	}
	if err := r.Client.Status().Update(ctx, m); err != nil {
		return err
	}
	if d.verb == record {
		r.recordTransition(s.HostMaintenance, m)
	}
	return nil
}

// recordTransition emits an Event for the new phase or, if that is unchanged, the new step.
func (r *Reconciler) recordTransition(before, after *v1alpha1.HostMaintenance) {
	eventType, reason := corev1.EventTypeNormal, string(after.Status.Phase)
	if h := Current(before); h != nil && before.Status.Phase == after.Status.Phase {
		reason = string(after.Status.Hosts[slices.IndexFunc(after.Status.Hosts, func(o v1alpha1.HostStatus) bool { return o.Name == h.Name })].Step)
	}
	if reason == string(v1alpha1.HostFailed) {
		eventType = corev1.EventTypeWarning
	}
	r.recordEvent(after, eventType, reason, after.Status.Message)
}

func (r *Reconciler) recordEvent(m *v1alpha1.HostMaintenance, eventType, reason, message string) {
	hosting.RecordEvent(r.Recorder, m, corev1.Event{Type: eventType, Reason: reason, Message: message})
	r.Logger.Info("maintenance", "maintenance", m.Name, "reason", reason, "message", message)
}
