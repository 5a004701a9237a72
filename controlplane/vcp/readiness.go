package vcp

import (
	"cmp"
	"slices"
	"time"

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
	progress step
	placed   report
	// failure is zero unless the spec could not be applied.
	failure obstacle
	// disks is zero unless a disk has yet to be created or populated.
	disks obstacle
	// members are those that the spec declares.
	members []*quorum.Member
	// hasChange is true if a member or the size of a disk differs from the spec, or a restart has been requested.
	hasChange bool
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
	state string
	obstacle
	// blockedSince is zero unless the timeout runs or has passed.
	blockedSince time.Time
}

// assessReadiness decides whether the controller has done what the spec asks.
func assessReadiness(in readinessInput) readiness {
	worst := mostSevere(in.failure, in.disks, in.rolloutObstacle(), in.memberObstacle())
	r := readiness{state: v1alpha1.Reconciling, obstacle: worst}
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

func (in readinessInput) rolloutObstacle() obstacle {
	p := in.progress
	onlyRepairs := p.mayBeRepair && in.wasReady && !in.hasChange
	if p.severity == noObstacle || onlyRepairs {
		return obstacle{}
	}
	return obstacle{severity: p.severity, reason: p.reason, message: p.message}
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
		o := obstacle{severity: inProgress, reason: v1alpha1.ReasonAwaitingMember, message: m.Name + " has yet to start"}
		switch {
		case m.Unschedulable:
			o = obstacle{severity: blockedByCluster, reason: in.placed.reason, message: in.placed.message}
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

func (r readiness) ready() report { return r.report(v1alpha1.Ready, r.message) }

// reconciling and stalled leave out the message where it would only repeat that of Ready.
func (r readiness) reconciling() report { return r.report(v1alpha1.Reconciling, "") }

func (r readiness) stalled() report {
	hasOwnEvent := r.reason == v1alpha1.ReasonConfirmationRequired // from Progressing, at the same moment
	return r.report(v1alpha1.Stalled, "").warningIf(r.state == v1alpha1.Stalled && !hasOwnEvent)
}

// report returns the zero value if nothing has been assessed.
func (r readiness) report(kind, messageIfFalse string) report {
	switch r.state {
	case "":
		return report{}
	case kind:
		return isTrue(r.reason, r.message)
	default:
		return isFalse(r.reason, messageIfFalse)
	}
}
