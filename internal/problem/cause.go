package problem

// Cause identifies the rule that has found a problem. Causes are stored and printed, so their values must not change.
type Cause string

// Unspecified is the cause of a problem of which only the text is known.
const Unspecified Cause = "Unspecified"

// The member does not run.
const (
	// VMMissing means that it has no VM.
	VMMissing Cause = "VMMissing"
	// PoweredOff means that it is powered off.
	PoweredOff Cause = "PoweredOff"
	// Pending means that it is about to start.
	Pending Cause = "Pending"
	// Stopping means that it is shutting down.
	Stopping Cause = "Stopping"
	// Evicting means that its eviction has just been admitted.
	Evicting Cause = "Evicting"
	// NodeLost means that its node is not ready.
	NodeLost Cause = "NodeLost"
	// VMFailure means that KubeVirt cannot create its VMI.
	VMFailure Cause = "VMFailure"
	// VMIFailure means that KubeVirt cannot start its VMI.
	VMIFailure Cause = "VMIFailure"
	// CrashLoop means that its VMI has failed repeatedly.
	CrashLoop Cause = "CrashLoop"
	// StorageMigrationInterrupted means that KubeVirt does not start it after an interrupted storage migration.
	StorageMigrationInterrupted Cause = "StorageMigrationInterrupted"
	// PVCNotFound means that its VMI waits for the PVC of a new disk or an ISO.
	PVCNotFound Cause = "PVCNotFound"
	// AwaitingConfirmation means that it waits for its VM or disks to be restored, or for a confirmation.
	AwaitingConfirmation Cause = "AwaitingConfirmation"
	// DiskImporting means that CDI is still populating one of its disks.
	DiskImporting Cause = "DiskImporting"
	// DiskImportFailed means that CDI fails to populate its disks.
	DiskImportFailed Cause = "DiskImportFailed"
	// AwaitingUserData means that it cannot start until its user data Secret is usable.
	AwaitingUserData Cause = "AwaitingUserData"
	// StartTimeout means that it has been pending for longer than `health.startTimeout`.
	StartTimeout Cause = "StartTimeout"
	// StopTimeout means that it is still stopping when its grace period and then `health.startTimeout` have passed.
	StopTimeout Cause = "StopTimeout"
)

// The member cannot be scheduled.
const (
	// NodeUnderMaintenance means that it needs a node that is cordoned or tainted for a drain.
	NodeUnderMaintenance Cause = "NodeUnderMaintenance"
	// NodeFailed means that it needs a node that has failed.
	NodeFailed Cause = "NodeFailed"
	// LocalDisks means that the nodes that can reach its disks do not take it.
	LocalDisks Cause = "LocalDisks"
	// LocalISO means that an ISO on node-local storage ties it to one node, which also keeps a running member from being evicted.
	LocalISO Cause = "LocalISO"
	// NoNode means that no node fits for another reason.
	NoNode Cause = "NoNode"
)

// The hosting cluster finds a problem in a running member.
const (
	// InstallerRunning means that it has booted from CD or network.
	InstallerRunning Cause = "InstallerRunning"
	// InstallerMayBeRunning means that nothing shows whether it runs an installer or the installed system.
	InstallerMayBeRunning Cause = "InstallerMayBeRunning"
	// Stabilizing means that it passes every check, but has not done so for `health.stabilization`.
	Stabilizing Cause = "Stabilizing"
	// Migrating means that it is being live-migrated.
	Migrating Cause = "Migrating"
	// MigrationTimeout means that its live migration has taken longer than `health.startTimeout`.
	MigrationTimeout Cause = "MigrationTimeout"
	// Paused means that its VM is paused.
	Paused Cause = "Paused"
	// IOError means that its VM is paused after an I/O error.
	IOError Cause = "IOError"
	// AgentDisconnected means that its guest agent is not connected.
	AgentDisconnected Cause = "AgentDisconnected"
	// ProbeFailing means that its readiness probe fails.
	ProbeFailing Cause = "ProbeFailing"
	// DiskLost means that one of its PVCs is missing, is being deleted or is not the one that it ran on.
	DiskLost Cause = "DiskLost"
	// DiskRestored means that it runs on a restored disk, whose etcd data may be out of date.
	DiskRestored Cause = "DiskRestored"
	// NotAMember means that the VM only has the control plane's label, as a clone does.
	NotAMember Cause = "NotAMember"
)

// The target cluster gives no conclusive answer.
const (
	// TargetOutOfScope means that the controller is limited to other namespaces.
	TargetOutOfScope Cause = "TargetOutOfScope"
	// TargetNotChecked means that no check has run since the member started.
	TargetNotChecked Cause = "TargetNotChecked"
	// TargetCheckExpired means that the last check is too old.
	TargetCheckExpired Cause = "TargetCheckExpired"
	// TargetQueryFailed means that the kubeconfig Secret is unusable, or a request has failed.
	TargetQueryFailed Cause = "TargetQueryFailed"
	// TargetNotWatchedYet means that the controller has not yet seen the Leases change.
	TargetNotWatchedYet Cause = "TargetNotWatchedYet"
	// TargetHasNoNodes means that the target cluster has no control plane nodes.
	TargetHasNoNodes Cause = "TargetHasNoNodes"
	// KubeletSilent means that the member's kubelet has stopped renewing its Lease.
	KubeletSilent Cause = "KubeletSilent"
	// EtcdOperatorSilent means that OpenShift's etcd operator has stopped renewing its Lease.
	EtcdOperatorSilent Cause = "EtcdOperatorSilent"
	// EtcdOperatorDegraded means that OpenShift's etcd operator cannot check the members.
	EtcdOperatorDegraded Cause = "EtcdOperatorDegraded"
	// EtcdDegraded means that OpenShift's etcd operator reports a failure that belongs to no Node.
	EtcdDegraded Cause = "EtcdDegraded"
)

// The target cluster finds a problem.
const (
	// TargetNodeMissing means that the member has no control plane Node.
	TargetNodeMissing Cause = "TargetNodeMissing"
	// TargetNodeNotReady means that the member's Node is not ready.
	TargetNodeNotReady Cause = "TargetNodeNotReady"
	// TargetNodeOldBoot means that the member's Node has not reported since the VM restarted.
	TargetNodeOldBoot Cause = "TargetNodeOldBoot"
	// APIServerSilent means that the member's API server has stopped renewing its Lease.
	APIServerSilent Cause = "APIServerSilent"
	// EtcdPodNotReady means that the member's etcd pod is not ready.
	EtcdPodNotReady Cause = "EtcdPodNotReady"
	// EtcdGuardNotReady means that the member's etcd guard pod on OpenShift is not ready.
	EtcdGuardNotReady Cause = "EtcdGuardNotReady"
	// EtcdVoterConditionFalse means that the member's etcd is unhealthy or does not vote, according to k3s or RKE2.
	EtcdVoterConditionFalse Cause = "EtcdVoterConditionFalse"
	// EtcdMemberUnavailable means that OpenShift's etcd operator reports the member as unavailable.
	EtcdMemberUnavailable Cause = "EtcdMemberUnavailable"
	// EtcdMemberNotListed means that OpenShift does not list the member among etcd's voters.
	EtcdMemberNotListed Cause = "EtcdMemberNotListed"
	// TargetUpdating means that the target cluster may be about to take the member down itself.
	TargetUpdating Cause = "TargetUpdating"
	// OtherVoterFailing means that a control plane Node that is not a member fails a check.
	OtherVoterFailing Cause = "OtherVoterFailing"
	// OtherVoterUnknown means that the checks of such a Node are inconclusive.
	OtherVoterUnknown Cause = "OtherVoterUnknown"
	// OtherVoterUpdating means that the target cluster may be about to take such a Node down.
	OtherVoterUpdating Cause = "OtherVoterUpdating"
	// OtherVotersNotChecked means that a member has left since the last check, and its Node may still vote.
	OtherVotersNotChecked Cause = "OtherVotersNotChecked"
	// NonVoter means that such a Node is shown not to vote, which is only a warning.
	NonVoter Cause = "NonVoter"
)

// The member might not come back from a restart.
const (
	// NoVM means that no VM would start it again.
	NoVM Cause = "NoVM"
	// DisksUnreadable means that the permission to read its PVCs is missing.
	DisksUnreadable Cause = "DisksUnreadable"
	// DiskCopying means that a storage migration has yet to copy one of its disks.
	DiskCopying Cause = "DiskCopying"
	// NextDiskMissing means that its VM refers to a PVC that is missing or being deleted.
	NextDiskMissing Cause = "NextDiskMissing"
	// DiskRemoved means that its VM no longer has a PVC that it runs on.
	DiskRemoved Cause = "DiskRemoved"
	// InstallationUnrecorded means that it is stalled outside the controller's namespaces, so it may be installed.
	InstallationUnrecorded Cause = "InstallationUnrecorded"
	// RunStrategy means that its run strategy would leave it off.
	RunStrategy Cause = "RunStrategy"
	// BootsInstaller means that its next start would boot from CD or network.
	BootsInstaller Cause = "BootsInstaller"
	// UserDataUnusable means that its user data Secret is missing or empty.
	UserDataUnusable Cause = "UserDataUnusable"
	// ToleratesCordon means that it would return to the cordoned node.
	ToleratesCordon Cause = "ToleratesCordon"
)

// Something else blocks an eviction or a drain.
const (
	// NoMemberToSpare means that the control plane has fewer than three members.
	NoMemberToSpare Cause = "NoMemberToSpare"
	// PDBUnsatisfiable means that a PodDisruptionBudget can never be met.
	PDBUnsatisfiable Cause = "PDBUnsatisfiable"
	// SeveralPDBs means that more than one PodDisruptionBudget selects the members.
	SeveralPDBs Cause = "SeveralPDBs"
	// AwaitingTurn means that another member on the cordoned node is blocked, so its drain could not finish.
	AwaitingTurn Cause = "AwaitingTurn"
	// StartedDuringDrain means that another member has started on the node during its drain, and must leave first.
	StartedDuringDrain Cause = "StartedDuringDrain"
	// GuardFailed means that the eviction guard could not read the members or record its decision.
	GuardFailed Cause = "GuardFailed"
	// NodeNotFound means that the node to drain does not exist.
	NodeNotFound Cause = "NodeNotFound"
	// NodeNotReady means that the node to drain is not ready.
	NodeNotReady Cause = "NodeNotReady"
	// NodeBusy means that another operator is working on the node.
	NodeBusy Cause = "NodeBusy"
	// SeveralNodes means that the nodes to drain together have more than one member of a control plane.
	SeveralNodes Cause = "SeveralNodes"
	// SharedNodeUnprotected means that nothing makes two members on the node take turns.
	SharedNodeUnprotected Cause = "SharedNodeUnprotected"
	// ShutdownOutOfScope means that a maintenance would have to shut the member down outside the controller's namespaces.
	ShutdownOutOfScope Cause = "ShutdownOutOfScope"
	// DryRunDenied means that the API server has denied a dry-run eviction.
	DryRunDenied Cause = "DryRunDenied"
)

// A rollout waits.
const (
	// OwnNodeCordoned means that the member's node is cordoned.
	OwnNodeCordoned Cause = "OwnNodeCordoned"
	// PeerNodeCordoned means that another member's node is cordoned.
	PeerNodeCordoned Cause = "PeerNodeCordoned"
	// PodNotFound means that the member's launcher pod was not found.
	PodNotFound Cause = "PodNotFound"
	// SpecUserDataUnusable means that the user data Secret in the spec is missing, empty or unreadable.
	SpecUserDataUnusable Cause = "SpecUserDataUnusable"
	// CanaryNotHealthy means that a member that already has the new template is not healthy.
	CanaryNotHealthy Cause = "CanaryNotHealthy"
)
