package vcp

import "github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"

// stage is what a rollout does or waits for, with all that follows from that in the status.
type stage struct {
	// reason is that of Progressing, which is true unless the severity is noObstacle.
	reason   string
	state    v1alpha1.RolloutState
	severity severity
	// mayBeRepair is true if it can happen without a change, as when a member hangs. A settled control plane then stays Ready.
	mayBeRepair bool
	// needsConfirmation is true if the message has a token. Each new message is a Warning Event.
	needsConfirmation bool
}

const (
	idle       = v1alpha1.RolloutIdle
	busy       = v1alpha1.RolloutBusy
	restarting = v1alpha1.RolloutRestarting
)

// finished returns a stage in which the controller has nothing to do.
func finished(reason string, state v1alpha1.RolloutState) stage {
	return stage{reason: reason, state: state}
}

// working returns a stage in which the controller is at work, or waits for something that ends by itself.
func working(reason string, state v1alpha1.RolloutState) stage {
	return stage{reason: reason, state: state, severity: inProgress, mayBeRepair: true}
}

// confirming returns a stage that a confirmation ends.
func confirming(reason string, state v1alpha1.RolloutState, s severity) stage {
	return stage{reason: reason, state: state, severity: s, needsConfirmation: true}
}

// These are all the stages.
var (
	upToDate    = finished(v1alpha1.ReasonUpToDate, idle)
	disksDiffer = finished(v1alpha1.ReasonDisksDiffer, idle)
	invalidSpec = finished(v1alpha1.ReasonInvalidSpec, busy)
	pausedIdle  = finished(v1alpha1.ReasonPaused, busy)

	budgeting      = working(v1alpha1.ReasonBudgeting, busy)
	creating       = working(v1alpha1.ReasonCreatingMember, busy)
	scalingDown    = working(v1alpha1.ReasonScalingDown, busy)
	deleting       = working(v1alpha1.ReasonDeleting, busy)
	expandingDisks = working(v1alpha1.ReasonExpandingDisks, idle)
	rollingOut     = working(v1alpha1.ReasonRollingOut, restarting)
	pausedChange   = working(v1alpha1.ReasonPaused, restarting)

	confirmingSpec = confirming(v1alpha1.ReasonConfirmationRequired, busy, needsPerson)
	// A restore may bring a VM or disk back, and the target cluster may vouch for a restored one.
	confirmingDisks = confirming(v1alpha1.ReasonConfirmationRequired, busy, blocked)
	// A guest may get its address late.
	addressesLost = confirming(v1alpha1.ReasonAddressesLost, restarting, blocked)
	lackingRoom   = confirming(v1alpha1.ReasonInsufficientCapacity, restarting, blockedByCluster)

	// The target cluster may show that the member has left.
	awaitingEtcdRemoval = stage{reason: v1alpha1.ReasonAwaitingEtcdRemoval, state: busy, severity: blocked}
	restartRequired     = stage{reason: v1alpha1.ReasonRestartRequired, state: restarting, severity: needsPerson, mayBeRepair: true}
	// The user may have just restarted the member.
	restartBegun = stage{reason: v1alpha1.ReasonRestartRequired, state: restarting, severity: blocked, mayBeRepair: true}
)
