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
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// updateStatus writes a changed status, then records each transition.
func (s *scope) updateStatus(ctx context.Context, next step, failure error) error {
	compliant, err := s.compliant(ctx)
	if err != nil {
		return err
	}
	notes := s.describeIneffective()
	progressing := s.progressing(next, notes.disks)
	if progressing.Reason == v1alpha1.ReasonUpToDate {
		if progressing.Message, err = s.describeStateClasses(ctx); err != nil {
			return err
		}
	}
	placed := s.placed()
	in := s.readinessInput(next, failure)
	in.progressing, in.placed = progressing, placed
	readiness := assessReadiness(in)
	if !readiness.blockedSince.IsZero() && readiness.state != v1alpha1.Stalled {
		s.requeueIn(readiness.blockedSince.Add(in.timeout).Sub(s.now))
	}
	status := s.buildStatus(append(readiness.conditions(), s.provisioned(next, failure, notes), placed, s.installing(), s.available(),
		s.degraded(), s.drainable(), progressing, compliant, s.etcdVerified())...)
	status.BlockedSince = apiTime(readiness.blockedSince)
	for i, m := range s.group.Members {
		m.Evidence.Remember(&status.Members[i], m.VM)
		status.Members[i].Disks = slices.DeleteFunc(slices.Clone(status.Members[i].Disks), func(d v1alpha1.MemberDisk) bool { return s.isDiscarded(m, d.Name) })
		status.Members[i].KnownAddresses = s.knownAddresses(m, next)
		status.Members[i].RestartedInstance = restartedVMI(m, next)
	}
	if equality.Semantic.DeepEqual(status, s.Plane.Status) {
		return nil
	}
	plane := s.Plane.DeepCopy()
	status.DeepCopyInto(&plane.Status)
	if err := s.Client.Status().Update(ctx, plane); err != nil {
		return client.IgnoreNotFound(err)
	}
	s.recordTransitions(plane)
	return nil
}

func (s *scope) buildStatus(conditions ...metav1.Condition) v1alpha1.VirtualizedControlPlaneStatus {
	status := v1alpha1.VirtualizedControlPlaneStatus{ObservedGeneration: s.Plane.Generation, Conditions: slices.Clone(s.Plane.Status.Conditions)}
	status.BMCCertificate = s.certificate.current()
	if s.group.DisruptionAllowed() {
		status.DisruptionsAllowed = 1
	}
	for _, m := range s.group.Members {
		status.Members = append(status.Members, s.memberStatus(m))
	}
	status.StartingSince = apiTime(s.group.StartingSince())
	status.HealthyMembers = int32(s.group.Count((*quorum.Member).Healthy)) //nolint:gosec // a control plane has few members
	for _, c := range append(conditions, s.failoverReady()...) {
		c.ObservedGeneration, c.LastTransitionTime, c.Message = s.Plane.Generation, *apiTime(s.now), fmt.Sprintf("%.4000s", c.Message)
		meta.SetStatusCondition(&status.Conditions, c)
	}
	status.Message = s.message(status.Conditions)
	return status
}

// maxAddresses limits guest-controlled data in the status.
const maxAddresses = 16

func (s *scope) memberStatus(m *quorum.Member) v1alpha1.MemberStatus {
	previous := s.previousStatus(m.Name)
	status := v1alpha1.MemberStatus{
		Name: m.Name, Phase: m.Phase, Message: m.HealthProblem.String(), Host: m.Node, Instance: m.VMIUID, ReadySince: apiTime(m.Ready), GuestAgent: m.Agent,
		Agentless: m.Agentless, Installed: m.Installed, InstallingSince: apiTime(m.InstallingSince), LastDisruption: previous.LastDisruption,
		Cause: string(m.Cause()), TransitSince: apiTime(m.TransitSince), HungSince: apiTime(m.HungSince), UserDataProblem: s.userDataProblem(m),
	}
	if previous.Phase == v1alpha1.MemberHealthy && (!m.Healthy() || previous.Instance != m.VMIUID) {
		status.LastDisruption = apiTime(s.now)
	}
	if m.VMIUID != "" {
		for _, nic := range m.VMI.Status.Interfaces {
			if nic.Name != "" { // unnamed interfaces are internal to the guest
				status.Addresses = append(status.Addresses, nic.IPs[:min(len(nic.IPs), maxAddresses)]...)
			}
		}
	}
	if s.Controls(m) {
		if nics := m.VM.Spec.Template.Spec.Domain.Devices.Interfaces; len(nics) > 0 {
			status.MACAddress = nics[0].MacAddress
		}
		service := bmc.Service(strings.TrimSuffix(cmp.Or(s.Plane.Spec.BMC.URL, s.BMCURL), "/")) // the CRD and the flag have validated it
		status.BMCAddress = bmc.AddressOf(service, s.Plane.Namespace, m.Name).String()
		status.BMCSecretName, _ = s.secretName(m.Name)
	}
	return status
}

func (s *scope) previousStatus(name string) v1alpha1.MemberStatus {
	for _, status := range s.Plane.Status.Members {
		if status.Name == name {
			return status
		}
	}
	return v1alpha1.MemberStatus{Phase: v1alpha1.MemberMissing}
}

// previousCondition returns the zero value if the status has no such condition.
func (s *scope) previousCondition(kind string) metav1.Condition {
	return ptr.Deref(meta.FindStatusCondition(s.Plane.Status.Conditions, kind), metav1.Condition{})
}

// apiTime truncates t to the API's precision. It returns nil for the zero time.
func apiTime(t time.Time) *metav1.Time {
	if t.IsZero() {
		return nil
	}
	return &metav1.Time{Time: t.Truncate(time.Second)}
}

func (s *scope) recordTransitions(plane *v1alpha1.VirtualizedControlPlane) {
	for _, c := range plane.Status.Conditions {
		if !isTransition(s.previousCondition(c.Type), c) {
			continue
		}
		message := strings.TrimSuffix(fmt.Sprintf("%s is %s: %s", c.Type, c.Status, c.Message), ": ")
		// Events for the ordinary changes would bury the few that need attention.
		if isWarning(c) {
			s.recordEvent(plane, corev1.EventTypeWarning, c.Reason, message)
		} else {
			s.log(plane, c.Reason, message)
		}
	}
	for i, m := range s.group.Members {
		if chosen := plane.Status.Members[i].RestartedInstance; chosen != "" && chosen != s.previousStatus(m.Name).RestartedInstance {
			s.recordEvent(plane, corev1.EventTypeWarning, "RestartHungMember",
				fmt.Sprintf("%s is restarted, because it has hung for longer than health.restartAfter (%s): %s", m.Name, plane.Spec.Health.RestartAfter, m.HealthProblem.String()))
		}
		if s.previousStatus(m.Name).Phase != m.Phase {
			warning := slices.Contains([]v1alpha1.MemberPhase{v1alpha1.MemberUnhealthy, v1alpha1.MemberUnknown, v1alpha1.MemberStalled, v1alpha1.MemberLost}, m.Phase)
			s.recordEvent(plane, eventType(warning), memberReason(m.Phase), s.group.Describe(m, time.Time{}))
		}
	}
}

func isTransition(previous, c metav1.Condition) bool {
	switch {
	case previous.Type == "":
		return isWarning(c)
	case c.Reason == v1alpha1.ReasonConfirmationRequired, c.Reason == v1alpha1.ReasonAddressesLost, c.Reason == v1alpha1.ReasonInsufficientCapacity: // the message has the token
		return previous.Message != c.Message
	default:
		return previous.Status != c.Status || previous.Reason != c.Reason
	}
}

func eventType(warning bool) string {
	if warning {
		return corev1.EventTypeWarning
	}
	return corev1.EventTypeNormal
}

func (s *scope) recordEvent(plane *v1alpha1.VirtualizedControlPlane, kind, reason, message string) {
	hosting.RecordEvent(s.Recorder, plane, corev1.Event{Type: kind, Reason: reason, Message: message})
	s.log(plane, reason, message)
}

func (s *scope) log(plane *v1alpha1.VirtualizedControlPlane, reason, message string) {
	s.Logger.Info("control plane", "namespace", plane.Namespace, "controlPlane", plane.Name, "reason", reason, "message", message)
}
