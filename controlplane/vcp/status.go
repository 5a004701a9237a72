package vcp

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// report writes the status when it has changed, and then an Event for each transition.
func (p *pass) report(ctx context.Context, next step, failure error) error {
	compliant, err := p.compliant(ctx)
	if err != nil {
		return err
	}
	status := p.status(p.provisioned(next, failure), p.placed(), p.installing(), p.available(), p.degraded(), p.progressing(next), compliant)
	if equality.Semantic.DeepEqual(status, p.Plane.Status) {
		return nil
	}
	plane := p.Plane.DeepCopy()
	status.DeepCopyInto(&plane.Status)
	if err := p.Client.Status().Update(ctx, plane); err != nil {
		return client.IgnoreNotFound(err)
	}
	p.announce(plane)
	return nil
}

func (p *pass) status(conditions ...metav1.Condition) v1alpha1.VirtualizedControlPlaneStatus {
	s := v1alpha1.VirtualizedControlPlaneStatus{ObservedGeneration: p.Plane.Generation, Conditions: slices.Clone(p.Plane.Status.Conditions)}
	if p.group.DisruptionAllowed() {
		s.DisruptionsAllowed = 1
	}
	for _, m := range p.group.Members {
		s.Members = append(s.Members, p.memberStatus(m))
		if m.Healthy() {
			s.HealthyMembers++
		}
	}
	for _, c := range conditions {
		c.ObservedGeneration, c.LastTransitionTime, c.Message = p.Plane.Generation, *stamp(p.now), fmt.Sprintf("%.4000s", c.Message)
		meta.SetStatusCondition(&s.Conditions, c)
	}
	return s
}

// mostAddresses bounds what a guest can make us write.
const mostAddresses = 16

func (p *pass) memberStatus(m *quorum.Member) v1alpha1.MemberStatus {
	was := p.reported(m.Name)
	s := v1alpha1.MemberStatus{
		Name: m.Name, Phase: m.Phase, Message: m.Problem, Host: m.Host, Instance: m.Instance, ReadySince: stamp(m.Ready), GuestAgent: m.Agent,
		Installed: m.Installed, InstallingSince: stamp(m.InstallingSince), LastDisruption: was.LastDisruption,
	}
	if was.Phase == v1alpha1.MemberHealthy && (!m.Healthy() || was.Instance != m.Instance) {
		s.LastDisruption = stamp(p.now)
	}
	if m.Instance != "" {
		for _, nic := range m.VMI.Status.Interfaces {
			if nic.Name != "" { // the others are the guest's own
				s.Addresses = append(s.Addresses, nic.IPs[:min(len(nic.IPs), mostAddresses)]...)
			}
		}
	}
	if p.Controls(m) {
		if nics := m.VM.Spec.Template.Spec.Domain.Devices.Interfaces; len(nics) > 0 {
			s.MACAddress = nics[0].MacAddress
		}
		url := strings.TrimSuffix(cmp.Or(p.Plane.Spec.BMC.URL, p.BMCURL), "/")
		s.BMCAddress = "redfish-virtualmedia+" + url + "/redfish/v1/Systems/" + p.Plane.Namespace + "." + m.Name
		s.BMCSecretName, _ = p.secretName(m.Name)
	}
	return s
}

// reported is what the status has said of a member so far.
func (p *pass) reported(name string) v1alpha1.MemberStatus {
	for _, s := range p.Plane.Status.Members {
		if s.Name == name {
			return s
		}
	}
	return v1alpha1.MemberStatus{Phase: v1alpha1.MemberMissing}
}

// stamp is a time as the API keeps it; nil for zero.
func stamp(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.Truncate(time.Second)}
}

func (p *pass) announce(plane *v1alpha1.VirtualizedControlPlane) {
	for _, c := range plane.Status.Conditions {
		was := meta.FindStatusCondition(p.Plane.Status.Conditions, c.Type)
		if was == nil && !alarming(c) || was != nil && was.Status == c.Status && was.Reason == c.Reason {
			continue
		}
		p.tell(plane, eventType(alarming(c)), c.Reason, strings.TrimSuffix(fmt.Sprintf("%s is %s: %s", c.Type, c.Status, c.Message), ": "))
	}
	for _, m := range p.group.Members {
		if p.reported(m.Name).Phase != m.Phase {
			bad := m.Phase == v1alpha1.MemberUnhealthy || m.Phase == v1alpha1.MemberStalled || m.Phase == v1alpha1.MemberLost
			p.tell(plane, eventType(bad), "Member"+string(m.Phase), p.group.Describe(m, time.Time{}))
		}
	}
}

func eventType(alarming bool) string {
	if alarming {
		return corev1.EventTypeWarning
	}
	return corev1.EventTypeNormal
}

func (p *pass) tell(plane *v1alpha1.VirtualizedControlPlane, kind, reason, message string) {
	hosting.Tell(p.Recorder, plane, corev1.Event{Type: kind, Reason: reason, Message: message})
	p.Logger.Info("control plane", "namespace", plane.Namespace, "controlPlane", plane.Name, "reason", reason, "message", message)
}
