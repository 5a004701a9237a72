package vcp

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/credentials"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// updateStatus writes the fields that are not protection's, and then records each transition.
func (s *scope) updateStatus(ctx context.Context, w work) error {
	f, err := s.find(ctx, w)
	if err != nil {
		return err
	}
	status := s.Plane.Status
	conditions, transitions := s.setConditions(f)
	status.Conditions = conditions
	status.Message = s.message(f)
	status.BMCCertificate = s.reconciler.certificate.current()
	status.Members = s.memberStatuses(w)

	memory := s.last
	memory.MemberDrained = f.degraded.reason == v1alpha1.ReasonHostMaintenance
	if !w.isIncomplete {
		memory.State = f.spec.progress.state
		memory.Settled = f.spec.readiness.state == v1alpha1.Ready
		memory.ImportFailed = f.spec.provisioned.reason == v1alpha1.ReasonImportFailed
		status.BlockedSince = managed.APITime(f.spec.readiness.blockedSince)
		status.ObservedGeneration = s.Plane.Generation
	}
	status.Rollout = &memory

	isWritten, err := s.UpdateStatus(ctx, &status)
	if isWritten {
		s.recordTransitions(transitions, status.Members)
	}
	return err
}

// memberStatuses adds the rollout's fields to what protection has recorded, which has the same members as the group.
func (s *scope) memberStatuses(w work) []v1alpha1.MemberStatus {
	// The CRD and the flag have validated it.
	service := bmc.Service(strings.TrimSuffix(cmp.Or(s.Plane.Spec.BMC.URL, s.reconciler.options.BMCURL), "/"))
	all := slices.Clone(s.Plane.Status.Members)
	for i, m := range s.Group.Members {
		status := &all[i]
		status.KnownAddresses = planner{s}.knownAddresses(m, w.plan)
		status.RestartedInstance = restartedVMI(m, w.plan.next)
		status.UserDataProblem = userData{s}.problemOf(m)
		switch {
		case !s.Controls(m):
			status.BMCAddress, status.BMCSecretName = "", ""
		case !w.isIncomplete: // whoever reads these goes on to read the Secret
			status.BMCAddress = bmc.AddressOf(service, s.Namespace, m.Name).String()
			status.BMCSecretName = credentials.SecretName(s.Plane, m.Name)
		}
	}
	return all
}

func (s *scope) recordTransitions(transitions []corev1.Event, members []v1alpha1.MemberStatus) {
	for _, e := range transitions {
		// Events for the ordinary changes would bury the few that need attention.
		if e.Type == corev1.EventTypeWarning {
			s.RecordEvent(e.Type, e.Reason, e.Message)
		} else {
			s.Log(e.Reason, e.Message)
		}
	}
	for i, m := range s.Group.Members {
		if chosen := members[i].RestartedInstance; chosen != "" && chosen != s.PreviousStatus(m.Name).RestartedInstance {
			s.RecordEvent(corev1.EventTypeWarning, "RestartHungMember", fmt.Sprintf(
				"%s is restarted, because it has hung for longer than health.restartAfter (%s): %s",
				m.Name, s.Plane.Spec.Health.RestartAfter, m.HealthProblem))
		}
	}
}
