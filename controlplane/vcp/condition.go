package vcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func yes(kind, reason, message string) metav1.Condition {
	return metav1.Condition{Type: kind, Status: metav1.ConditionTrue, Reason: reason, Message: message}
}

func no(kind, reason, message string) metav1.Condition {
	return metav1.Condition{Type: kind, Status: metav1.ConditionFalse, Reason: reason, Message: message}
}

// alarming reports whether somebody should look at a condition.
func alarming(c metav1.Condition) bool {
	switch c.Type {
	case v1alpha1.Degraded:
		return c.Status == metav1.ConditionTrue && c.Reason != "HostMaintenance"
	case v1alpha1.Provisioned:
		return c.Status == metav1.ConditionFalse && c.Reason != "Creating" && c.Reason != "AwaitingDisks"
	default:
		return slices.Contains([]string{"QuorumLost", "SharedHost", "NoFreeHost", "GuestAgentNotConnected", "Findings"}, c.Reason)
	}
}

// describe says how those members are of which it is true.
func (p *pass) describe(is func(*quorum.Member) bool) string {
	var all []string
	for _, m := range p.group.Members {
		if is(m) {
			all = append(all, p.group.Describe(m, time.Time{}))
		}
	}
	return strings.Join(all, "; ")
}

func (p *pass) provisioned(next step, failure error) metav1.Condition {
	if failure != nil {
		known, _ := errors.AsType[problem](failure)
		return no(v1alpha1.Provisioned, cmp.Or(known.reason, "RequestFailed"), failure.Error())
	}
	if p.group.First(func(m *quorum.Member) bool {
		return p.wanted[m.Name] != nil && (!p.Controls(m) || m.VM.DeletionTimestamp != nil)
	}) != nil {
		return no(v1alpha1.Provisioned, "Creating", next.message)
	}
	if volume := p.unusableVolume(); volume != "" {
		return no(v1alpha1.Provisioned, "AwaitingDisks", volume)
	}
	return yes(v1alpha1.Provisioned, "Provisioned", "")
}

func (p *pass) placed() metav1.Condition {
	if m := p.group.First(func(m *quorum.Member) bool { return m.Unschedulable }); m != nil {
		if p.Hosts.Awaited(p.group, m) {
			return no(v1alpha1.Placed, "AwaitingHost", m.Name+" waits for a cordoned host, as is expected without a spare one")
		}
		return no(v1alpha1.Placed, "NoFreeHost", "all hosts are taken or unfit for "+m.Name+": "+m.SchedulerSays())
	}
	if m := p.group.First(func(m *quorum.Member) bool { return len(p.group.On(m.Host)) > 1 }); m != nil {
		return no(v1alpha1.Placed, "SharedHost", "more than one member is on "+m.Host)
	}
	var hosts []string
	for _, m := range p.group.Members {
		if m.Host == "" {
			return no(v1alpha1.Placed, "NotRunning", m.Name+" does not run")
		}
		hosts = append(hosts, m.Host)
	}
	return yes(v1alpha1.Placed, "Placed", strings.Join(hosts, ", "))
}

func (p *pass) installing() metav1.Condition {
	if silent := p.describe(p.agentOverdue); silent != "" {
		return yes(v1alpha1.Installing, "GuestAgentNotConnected", silent+"; does the image have qemu-guest-agent?")
	}
	if running := p.describe(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberInstalling }); running != "" {
		return yes(v1alpha1.Installing, "Installing", running)
	}
	if stalled := p.describe(func(m *quorum.Member) bool { return m.Phase == v1alpha1.MemberStalled }); stalled != "" {
		return no(v1alpha1.Installing, "InstallTimeout", stalled)
	}
	if waiting := p.describe(func(m *quorum.Member) bool { return !m.Installed && m.Phase != v1alpha1.MemberLeaving }); waiting != "" {
		return yes(v1alpha1.Installing, "AwaitingInstaller", waiting)
	}
	return no(v1alpha1.Installing, "Installed", "")
}

// agentOverdue reports whether a new system has run from its disk for startTimeout without an agent.
func (p *pass) agentOverdue(m *quorum.Member) bool {
	if m.Phase != v1alpha1.MemberInstalling || m.Installer || m.Agent {
		return false
	}
	left := m.Started.Add(p.Plane.Spec.Health.StartTimeout.Value()).Sub(p.now)
	if left > 0 {
		p.wake(left)
	}
	return left <= 0
}

func (p *pass) available() metav1.Condition {
	healthy := p.group.Count((*quorum.Member).Healthy)
	message := fmt.Sprintf("%d of %d members are healthy", healthy, p.group.Size())
	if healthy < p.group.Quorum() {
		return no(v1alpha1.Available, string(p.group.State()), message)
	}
	return yes(v1alpha1.Available, string(p.group.State()), message)
}

func missed(m *quorum.Member) bool {
	return m.Phase == v1alpha1.MemberStalled || m.Installed && !m.Healthy() && m.Phase != v1alpha1.MemberLeaving
}

func (p *pass) degraded() metav1.Condition {
	if p.group.First(missed) == nil {
		return no(v1alpha1.Degraded, "AsExpected", "")
	}
	reason := "HostMaintenance"
	if m := p.group.First(func(m *quorum.Member) bool { return missed(m) && !p.drained(m) }); m != nil {
		reason = "Member" + string(m.Phase)
	}
	return yes(v1alpha1.Degraded, reason, p.describe(missed)+"; no healthy member may be evicted meanwhile")
}

// drained reports whether a member is away because of a cordon, or is the one on its way back from that.
func (p *pass) drained(m *quorum.Member) bool {
	if m.Phase == v1alpha1.MemberStopping && p.Hosts.Cordoned(m.Host) || p.Hosts.Awaited(p.group, m) {
		return true
	}
	was := meta.FindStatusCondition(p.Plane.Status.Conditions, v1alpha1.Degraded)
	returning := m.Phase == v1alpha1.MemberStarting || m.Phase == v1alpha1.MemberPending && (m.Problem == "" || m.Unschedulable)
	return returning && was != nil && was.Reason == "HostMaintenance" && p.group.Count(missed) == 1
}

// progressing holds until the last member of a rollout is back.
func (p *pass) progressing(next step) metav1.Condition {
	if p.invalid != nil {
		return no(v1alpha1.Progressing, "InvalidSpec", "the members stay as they are")
	}
	if next.reason != "" {
		return yes(v1alpha1.Progressing, next.reason, next.message)
	}
	if was := meta.FindStatusCondition(p.Plane.Status.Conditions, v1alpha1.Progressing); was != nil && was.Reason == "RollingOut" {
		if away := p.describe(func(m *quorum.Member) bool { return m.Installed && missed(m) && m.Phase != v1alpha1.MemberOff }); away != "" {
			return yes(v1alpha1.Progressing, was.Reason, away)
		}
	}
	return no(v1alpha1.Progressing, "UpToDate", "")
}

// compliant holds the findings of lint. It is shown nothing of other namespaces, which they might name.
func (p *pass) compliant(ctx context.Context) (metav1.Condition, error) {
	if len(p.Machines) < len(p.group.Members) {
		return metav1.Condition{Type: v1alpha1.Compliant, Status: metav1.ConditionUnknown, Reason: "MembersMissing"}, nil
	}
	inventory, err := p.inventory(ctx)
	if err != nil {
		return metav1.Condition{}, err
	}
	var found []string
	for _, f := range vmpolicy.Audit(inventory, vmpolicy.Options{}).Findings {
		if !slices.Contains(p.Plane.Spec.AcceptedRules, string(f.Rule)) {
			found = append(found, fmt.Sprintf("%s %s: %s: %s", f.Kind, f.Name, f.Rule, f.Reason))
		}
	}
	if len(found) > 0 {
		return no(v1alpha1.Compliant, "Findings", strings.Join(found, "\n")), nil
	}
	return yes(v1alpha1.Compliant, "NoFindings", ""), nil
}

func (p *pass) inventory(ctx context.Context) (*vmpolicy.Inventory, error) {
	shared := client.UnsafeDisableDeepCopy
	var kubeVirts kubevirtv1.KubeVirtList
	var nodes corev1.NodeList
	err := cmp.Or(p.Client.List(ctx, &kubeVirts, shared), p.Client.List(ctx, &nodes, shared))
	in := &vmpolicy.Inventory{Machines: p.Machines, Instances: p.Instances, Budgets: p.Budgets, KubeVirts: kubeVirts.Items, Nodes: nodes.Items}
	in.Claims, in.Volumes = make([]corev1.PersistentVolumeClaim, len(p.volumes)), make([]corev1.PersistentVolume, len(p.volumes))
	for i := range p.volumes {
		err = cmp.Or(err, client.IgnoreNotFound(p.Client.Get(ctx, client.ObjectKeyFromObject(&p.volumes[i]), &in.Claims[i], shared)))
		if name := in.Claims[i].Spec.VolumeName; name != "" {
			err = cmp.Or(err, client.IgnoreNotFound(p.Client.Get(ctx, client.ObjectKey{Name: name}, &in.Volumes[i], shared)))
		}
	}
	return in, err
}
