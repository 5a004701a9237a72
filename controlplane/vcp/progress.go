package vcp

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/disks"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// specProgress reports how far the controller has done what the spec asks.
type specProgress struct {
	*scope
	work
}

// specFindings is the result of [specProgress.find].
type specFindings struct {
	provisioned report
	// progress is the next step, or what remains if there is none.
	progress  step
	readiness readiness
}

func (s specProgress) find(ctx context.Context, placed report) (f specFindings, err error) {
	volumes, notes := s.provisioner().Progress(s.importErrors), s.describeIneffective()
	f.provisioned = s.provisioned(volumes, notes)
	f.progress = s.progress(notes.disks)
	if f.progress.stage == upToDate {
		if f.progress.message, err = s.provisioner().DescribeStateClasses(ctx); err != nil {
			return f, err
		}
	}
	in := readinessInput{
		progress: f.progress, placed: placed, failure: s.failureObstacle(), disks: diskObstacle(volumes),
		members:   slices.DeleteFunc(slices.Clone(s.Group.Members), func(m *quorum.Member) bool { return s.desired[m.Name] == nil }),
		hasChange: len(s.sizes.Growing) > 0 || s.plan.hasChange(),
		hasImage:  member.HasImage(s.Plane), isUnderMaintenance: s.Nodes.UnderMaintenance(s.At),
		wasReady: s.last.Settled, isNewGeneration: s.isNewGeneration(),
		blockedSince: ptr.Deref(s.Plane.Status.BlockedSince, metav1.Time{}).Time,
		now:          s.At, timeout: s.Plane.Spec.Health.StartTimeout.Value(),
	}
	f.readiness = assessReadiness(in)
	if !f.readiness.blockedSince.IsZero() && f.readiness.state != v1alpha1.Stalled {
		s.RequeueAt(f.readiness.blockedSince.Add(in.timeout))
	}
	return f, nil
}

func (s specProgress) isNewGeneration() bool {
	return s.Plane.Status.ObservedGeneration != s.Plane.Generation
}

func (s specProgress) provisioned(volumes disks.Progress, notes ineffective) report {
	isAwaited := func(m *quorum.Member) bool {
		return s.desired[m.Name] != nil && (!s.Controls(m) || m.VM.DeletionTimestamp != nil)
	}
	failedMove, lost := s.describeFailedMove(), health{s.scope}.describeDiskFaults()
	var r report
	switch {
	case s.failure != nil:
		r = isFalse(reasonOf(s.failure), s.failure.Error())
	case failedMove != "":
		r = isFalse(v1alpha1.ReasonRequestFailed, failedMove)
	case s.Group.First(isAwaited) != nil:
		r = isFalse(v1alpha1.ReasonCreating, s.plan.next.message)
	case lost != "":
		r = isFalse(v1alpha1.ReasonAwaitingDisks, lost)
	case volumes.Reason != "":
		r = isFalse(volumes.Reason, volumes.Message)
	default:
		return isTrue(v1alpha1.ReasonProvisioned, strings.Join(slices.Concat(notes.disks, notes.others), "; "))
	}
	return r.warningIf(failureSeverity(r.reason) != inProgress)
}

// describeFailedMove returns the error of an attempt to move a member for a drain, or "". It is no failure of the spec.
func (s specProgress) describeFailedMove() (message string) {
	for _, m := range s.Group.Members {
		message = cmp.Or(message, hosting.FailedMove(s.Group, s.Nodes, m))
	}
	return message
}

func reasonOf(failure error) string {
	known, _ := errors.AsType[managed.Failure](failure)
	return cmp.Or(known.Reason, v1alpha1.ReasonRequestFailed)
}

// failureSeverity takes a reason of Provisioned.
func failureSeverity(reason string) severity {
	switch reason {
	case v1alpha1.ReasonCreating, v1alpha1.ReasonAwaitingDisks:
		return inProgress
	case v1alpha1.ReasonCrossNamespaceReference:
		return needsPerson
	default:
		return blocked // what is missing, such as a Secret, may be applied next
	}
}

func (s specProgress) failureObstacle() obstacle {
	isSettled := s.last.Settled && !s.isNewGeneration()
	if s.failure == nil || !managed.NeedsUser(s.failure) && isSettled { // a request that fails now and then is no change
		return obstacle{}
	}
	o := obstacle{reason: reasonOf(s.failure), message: s.failure.Error(), severity: needsPerson}
	if s.invalid == nil {
		o.severity = failureSeverity(o.reason)
	}
	return o
}

// diskObstacle leaves out the disks that members have lost. That is a failure, or Progressing asks for a confirmation.
func diskObstacle(volumes disks.Progress) obstacle {
	switch {
	case volumes.IsStuck:
		return obstacle{severity: blockedByCluster, reason: volumes.Reason, message: volumes.Message}
	case volumes.Reason != "":
		return obstacle{severity: inProgress, reason: volumes.Reason, message: volumes.Message}
	case volumes.AwaitedClaim != "":
		message := "PersistentVolumeClaim " + volumes.AwaitedClaim + " has yet to be created"
		return obstacle{severity: inProgress, reason: v1alpha1.ReasonAwaitingDisks, message: message}
	default:
		return obstacle{}
	}
}

// progress stays at a rollout until its last member has recovered.
func (s specProgress) progress(differingDisks []string) step {
	var recovering string
	if s.plan.underWay {
		recovering = health{s.scope}.describeMembers(func(m *quorum.Member) bool {
			return m.Installed && isDegraded(m) && m.Phase != v1alpha1.MemberOff
		})
	}
	growing := strings.Join(s.sizes.Growing, "; ")
	switch {
	case s.invalid != nil:
		return step{stage: invalidSpec, message: "members are unchanged; see the Provisioned condition"}
	case s.plan.next != step{}:
		return s.plan.next
	case recovering != "":
		return step{stage: rollingOut, message: recovering}
	case s.Plane.Spec.Paused && growing != "":
		return step{stage: pausedChange, message: pausedMessage + growing}
	case s.Plane.Spec.Paused:
		return step{stage: pausedIdle, message: pausedMessage + "no change is waiting"}
	case growing != "":
		return step{stage: expandingDisks, message: growing}
	case len(differingDisks) > 0:
		return step{stage: disksDiffer, message: strings.Join(differingDisks, "; ")}
	default:
		return step{stage: upToDate}
	}
}

// report returns the Progressing condition, or the zero value for the zero step.
func (s step) report() report {
	switch {
	case s == step{}:
		return report{}
	case s.severity == noObstacle:
		return isFalse(s.reason, s.message)
	default:
		r := isTrue(s.reason, s.message).warningIf(s.needsConfirmation)
		r.hasToken = s.needsConfirmation
		return r
	}
}
