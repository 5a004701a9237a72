package vcp

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Ready, Reconciling and Stalled follow the kstatus convention, which Helm and Flux wait by. Both stop at the first status
// that is Ready or Stalled, so neither may be true for only a moment.

// severity says when an obstacle becomes Stalled. A higher value does so sooner.
type severity int

const (
	noObstacle severity = iota
	// inProgress never stalls.
	inProgress
	// blockedByCluster stalls after the timeout, which does not run during a maintenance.
	blockedByCluster
	// blocked stalls after the timeout.
	blocked
	// needsPerson stalls at once.
	needsPerson
)

// obstacle is something that keeps the control plane from being Ready. The zero value is nothing.
type obstacle struct {
	severity        severity
	reason, message string
}

// readinessInput is all that decides the three conditions.
type readinessInput struct {
	progressing, placed metav1.Condition
	// failure has the reason and message of Provisioned if the spec could not be applied, and is zero otherwise.
	failure metav1.Condition
	// disks is zero unless a disk has yet to be created or populated.
	disks obstacle
	// members are those that the spec declares.
	members []*quorum.Member
	// hasChange is true if a member or the size of a disk differs from the spec, or a restart has been requested.
	hasChange bool
	// holdMayEnd is true if the confirmation or restart that Progressing asks for may become unnecessary.
	holdMayEnd bool
	// hasImage is true if new members need no installer.
	hasImage           bool
	isUnderMaintenance bool

	// wasReady is true if the last status was Ready, for whichever generation.
	wasReady        bool
	isNewGeneration bool
	// blockedSince is from the last status.
	blockedSince time.Time
	now          time.Time
	timeout      time.Duration
}

// readiness is the result of [assessReadiness].
type readiness struct {
	// state is the type of the one condition that is true.
	state           string
	reason, message string
	// blockedSince is zero unless the timeout runs or has passed.
	blockedSince time.Time
}

// assessReadiness decides whether the controller has done what the spec asks.
func assessReadiness(in readinessInput) readiness {
	worst := mostSevere(in.failureObstacle(), in.disks, in.rolloutObstacle(), in.memberObstacle())
	r := readiness{state: v1alpha1.Reconciling, reason: worst.reason, message: worst.message}
	switch worst.severity {
	case noObstacle:
		r.state, r.reason = v1alpha1.Ready, v1alpha1.ReasonReconciled
	case inProgress:
	case blockedByCluster, blocked:
		if worst.severity == blockedByCluster && in.isUnderMaintenance {
			return r
		}
		r.blockedSince = cmp.Or(in.blockedSince, in.now)
		if in.isNewGeneration { // it may be the fix, which has yet to take effect
			r.blockedSince = in.now
		}
		if !in.now.Before(r.blockedSince.Add(in.timeout)) {
			r.state = v1alpha1.Stalled
		}
	case needsPerson:
		r.state = v1alpha1.Stalled
	}
	return r
}

// mostSevere returns the first of several that are equally severe.
func mostSevere(obstacles ...obstacle) obstacle {
	return slices.MaxFunc(obstacles, func(a, b obstacle) int { return cmp.Compare(a.severity, b.severity) })
}

func (in readinessInput) failureObstacle() obstacle {
	o := obstacle{blocked, in.failure.Reason, in.failure.Message} // what is missing, such as a Secret, may be applied next
	isSettled := in.wasReady && !in.isNewGeneration
	switch {
	case o.reason == "", o.reason == v1alpha1.ReasonRequestFailed && isSettled:
		return obstacle{}
	case in.progressing.Reason == v1alpha1.ReasonInvalidSpec, o.reason == v1alpha1.ReasonCrossNamespaceReference:
		o.severity = needsPerson
	case o.reason == v1alpha1.ReasonCreating, o.reason == v1alpha1.ReasonAwaitingDisks:
		o.severity = inProgress
	}
	return o
}

func (in readinessInput) rolloutObstacle() obstacle {
	o := obstacle{inProgress, in.progressing.Reason, in.progressing.Message}
	// The restart of a member that hangs, or the repair of the PDB, is no change.
	onlyRepairs := in.wasReady && !in.hasChange
	switch {
	case o.reason == v1alpha1.ReasonInsufficientCapacity:
		o.severity = blockedByCluster
	case o.reason == v1alpha1.ReasonConfirmationRequired:
		o.severity = in.holdSeverity()
	case o.reason == v1alpha1.ReasonAddressesLost, o.reason == v1alpha1.ReasonAwaitingEtcdRemoval:
		// A guest may get its address late, and the target cluster may show that a member has left.
		o.severity = blocked
	case in.progressing.Status != metav1.ConditionTrue, onlyRepairs:
		return obstacle{}
	case o.reason == v1alpha1.ReasonRestartRequired:
		o.severity = in.holdSeverity()
	}
	return o
}

func (in readinessInput) holdSeverity() severity {
	if in.holdMayEnd {
		return blocked
	}
	return needsPerson
}

// memberObstacle applies only until the control plane is Ready. What happens to its members afterwards is no change.
func (in readinessInput) memberObstacle() (worst obstacle) {
	if in.wasReady {
		return obstacle{}
	}
	failedStarts := []problem.Cause{problem.VMFailure, problem.VMIFailure, problem.CrashLoop}
	for _, m := range in.members {
		isPending := m.Phase == v1alpha1.MemberPending
		bootsImage := in.hasImage && !m.Installed && !m.Installer && m.Phase != v1alpha1.MemberOff
		o := obstacle{inProgress, v1alpha1.ReasonAwaitingMember, m.Name + " has yet to start"}
		switch {
		case m.Unschedulable:
			o = obstacle{blockedByCluster, in.placed.Reason, in.placed.Message}
		case isPending && in.disks.severity == noObstacle && slices.Contains(failedStarts, m.Cause()):
			o.severity, o.message = blockedByCluster, m.Name+" cannot start: "+m.HealthProblem.String()
		case isPending:
		case bootsImage:
			o.message = m.Name + " has yet to become healthy from its image; see the Installing condition"
		default:
			continue
		}
		worst = mostSevere(worst, o)
	}
	return worst
}

// conditions leaves out the message where it would only repeat that of Ready.
func (r readiness) conditions() []metav1.Condition {
	var all []metav1.Condition
	for _, kind := range []string{v1alpha1.Ready, v1alpha1.Reconciling, v1alpha1.Stalled} {
		switch kind {
		case r.state:
			all = append(all, condTrue(kind, r.reason, r.message))
		case v1alpha1.Ready:
			all = append(all, condFalse(kind, r.reason, r.message))
		default:
			all = append(all, condFalse(kind, r.reason, ""))
		}
	}
	return all
}
