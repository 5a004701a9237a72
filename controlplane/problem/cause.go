package problem

// Cause identifies the rule that has found a problem. Causes are stored and printed, so their values must not change.
type Cause string

// Unspecified is the cause of a problem of which only the text is known.
const Unspecified Cause = "Unspecified"

// The member does not run.
const (
	// VMMissing means that the member has no VM.
	VMMissing Cause = "VMMissing"
	// PoweredOff means that the member is powered off.
	PoweredOff Cause = "PoweredOff"
	// Pending means that the member is powered on and about to start.
	Pending Cause = "Pending"
	// Stopping means that the member is shutting down.
	Stopping Cause = "Stopping"
	// Evicting means that an eviction or deletion of the member's pod has been allowed, so it is about to shut down.
	Evicting Cause = "Evicting"
	// NodeLost means that the member's node is not ready. The guest may still be running there.
	NodeLost Cause = "NodeLost"
	// VMFailure means that KubeVirt cannot create the member's VMI. The message has KubeVirt's error.
	VMFailure Cause = "VMFailure"
	// VMIFailure means that the member's VMI exists, but KubeVirt cannot start it. The message has KubeVirt's error.
	VMIFailure Cause = "VMIFailure"
	// CrashLoop means that the member's VMI has failed several times in a row.
	CrashLoop Cause = "CrashLoop"
	// StorageMigrationInterrupted means that a move of the member's disks to other storage was interrupted. KubeVirt does
	// not start the VM until it has its original PVCs again.
	StorageMigrationInterrupted Cause = "StorageMigrationInterrupted"
	// PVCNotFound means that the member waits for a PVC that does not exist yet, for a new disk or an ISO.
	PVCNotFound Cause = "PVCNotFound"
	// AwaitingConfirmation means that the member may have had data, and the controller waits until you restore its VM or
	// disks, or confirm that it may go on. The `Progressing` condition has the details.
	AwaitingConfirmation Cause = "AwaitingConfirmation"
	// DiskImporting means that CDI is still filling one of the member's disks.
	DiskImporting Cause = "DiskImporting"
	// DiskImportFailed means that CDI fails to fill one of the member's disks. The `Provisioned` condition has the error.
	DiskImportFailed Cause = "DiskImportFailed"
	// AwaitingUserData means that the member cannot start, because the Secret with its user data is missing or empty.
	AwaitingUserData Cause = "AwaitingUserData"
	// StartTimeout means that the member is powered on, but still does not run after `health.startTimeout`.
	StartTimeout Cause = "StartTimeout"
	// StopTimeout means that the member is still shutting down, although its grace period ended more than
	// `health.startTimeout` ago.
	StopTimeout Cause = "StopTimeout"
)

// The member cannot be scheduled.
const (
	// NodeUnderMaintenance means that the member waits for a node that is cordoned, or tainted for a drain.
	NodeUnderMaintenance Cause = "NodeUnderMaintenance"
	// NodeFailed means that the member waits for a node that has failed.
	NodeFailed Cause = "NodeFailed"
	// LocalDisks means that only certain nodes can reach the member's disks, and it cannot be scheduled on any of them.
	LocalDisks Cause = "LocalDisks"
	// LocalISO means that the member's ISO is on node-local storage, which ties the member to one node. This also keeps a
	// running member from being evicted. Eject the ISO.
	LocalISO Cause = "LocalISO"
	// NoNode means that no node fits the member for another reason, such as a lack of memory.
	NoNode Cause = "NoNode"
)

// The hosting cluster finds a problem in a running member.
const (
	// InstallerRunning means that the member has booted from a CD or the network, so it is taken to run an installer.
	InstallerRunning Cause = "InstallerRunning"
	// InstallerMayBeRunning means that the controller cannot tell whether the member runs an installer or the installed
	// system.
	InstallerMayBeRunning Cause = "InstallerMayBeRunning"
	// Stabilizing means that the member passes every check. It becomes healthy once it has done so for
	// `health.stabilization`.
	Stabilizing Cause = "Stabilizing"
	// Migrating means that the member is being live-migrated.
	Migrating Cause = "Migrating"
	// MigrationTimeout means that the member's live migration has taken longer than `health.startTimeout`.
	MigrationTimeout Cause = "MigrationTimeout"
	// Paused means that the member's VM is paused.
	Paused Cause = "Paused"
	// IOError means that the member's VM is paused after an I/O error. KubeVirt resumes it once its storage works again.
	IOError Cause = "IOError"
	// AgentDisconnected means that the member's guest agent is not connected.
	AgentDisconnected Cause = "AgentDisconnected"
	// ProbeFailing means that the member's readiness probe fails.
	ProbeFailing Cause = "ProbeFailing"
	// DiskLost means that one of the member's PVCs is missing, is being deleted or is not the one that it ran on.
	DiskLost Cause = "DiskLost"
	// DiskRestored means that the member runs on a disk from a snapshot or a backup, whose etcd data may be out of date.
	DiskRestored Cause = "DiskRestored"
	// Replacing means that `kubevirt-redfish replace` has begun to replace the member, which has left etcd or is about to.
	Replacing Cause = "Replacing"
	// ReplacementInProgress means that `kubevirt-redfish replace` with `--target-kubeconfig` has yet to see its last member vote in etcd.
	ReplacementInProgress Cause = "ReplacementInProgress"
	// NotAMember means that the VM has the control plane's label but is not one of its members. A clone of a member is an
	// example.
	NotAMember Cause = "NotAMember"
)

// The target cluster gives no conclusive answer.
const (
	// TargetNotConnected means that the control plane is installed, but nothing checks its etcd. Run
	// `kubevirt-redfish connect`, or add `etcd-health` to `spec.acceptedRules`.
	TargetNotConnected Cause = "TargetNotConnected"
	// TargetConnectionLimited means that the connection lacks permissions that the checks of etcd need, because an old
	// release has made it. Run `kubevirt-redfish connect` again.
	TargetConnectionLimited Cause = "TargetConnectionLimited"
	// TargetShowsNoEtcd means that the target cluster is connected, but would not show a member's failed etcd. To rely on
	// the checks of its API server and Nodes, add `etcd-health` to `spec.acceptedRules`.
	TargetShowsNoEtcd Cause = "TargetShowsNoEtcd"
	// TargetOutOfScope means that the controller does not check the target cluster, because it does not manage this
	// namespace. Add the namespace to the chart value `managedNamespaces`.
	TargetOutOfScope Cause = "TargetOutOfScope"
	// TargetNotChecked means that the controller has not checked the target cluster since the member started. Wait for the
	// next check.
	TargetNotChecked Cause = "TargetNotChecked"
	// TargetCheckExpired means that the last check of the target cluster is too old to rely on. Check that the controller
	// runs.
	TargetCheckExpired Cause = "TargetCheckExpired"
	// TargetQueryFailed means that the controller cannot query the target cluster, because the Secret with its kubeconfig
	// is unusable or a request has failed.
	TargetQueryFailed Cause = "TargetQueryFailed"
	// TargetNotWatchedYet means that the controller has only just begun to watch the target cluster, and cannot tell yet
	// whether the Leases there are being renewed. Wait for the next check.
	TargetNotWatchedYet Cause = "TargetNotWatchedYet"
	// TargetHasNoNodes means that the target cluster answers, but lists no control plane Nodes.
	TargetHasNoNodes Cause = "TargetHasNoNodes"
	// NoEtcdRole means that the member's Node lacks the role `etcd` while other Nodes have it, so the member runs no etcd.
	NoEtcdRole Cause = "NoEtcdRole"
	// KubeletSilent means that the member's kubelet has stopped renewing its Lease, so the status of its Node and pods may
	// be out of date.
	KubeletSilent Cause = "KubeletSilent"
	// EtcdOperatorSilent means that OpenShift's etcd operator has stopped renewing its Lease, so its report on etcd may be
	// out of date.
	EtcdOperatorSilent Cause = "EtcdOperatorSilent"
	// EtcdOperatorDegraded means that OpenShift's etcd operator cannot check the members.
	EtcdOperatorDegraded Cause = "EtcdOperatorDegraded"
	// EtcdDegraded means that OpenShift's etcd operator reports a failure, but the controller cannot tell which Node it
	// concerns.
	EtcdDegraded Cause = "EtcdDegraded"
)

// The target cluster finds a problem.
const (
	// TargetNodeMissing means that none of the target cluster's control plane Nodes belongs to the member.
	TargetNodeMissing Cause = "TargetNodeMissing"
	// TargetNodeNotReady means that the member's Node in the target cluster is not ready.
	TargetNodeNotReady Cause = "TargetNodeNotReady"
	// TargetNodeOldBoot means that the member's Node has not reported since the VM restarted, so its status is that of the
	// previous boot.
	TargetNodeOldBoot Cause = "TargetNodeOldBoot"
	// APIServerSilent means that the member's API server has stopped renewing its Lease. It writes that Lease to etcd, so
	// either of the two may have failed.
	APIServerSilent Cause = "APIServerSilent"
	// EtcdPodNotReady means that the member's etcd pod is not ready.
	EtcdPodNotReady Cause = "EtcdPodNotReady"
	// EtcdGuardNotReady means that the guard pod with which OpenShift watches the member's etcd is not ready.
	EtcdGuardNotReady Cause = "EtcdGuardNotReady"
	// EtcdVoterConditionFalse means that the member's etcd is unhealthy or does not vote, according to k3s or RKE2.
	EtcdVoterConditionFalse Cause = "EtcdVoterConditionFalse"
	// EtcdMemberUnavailable means that OpenShift's etcd operator reports the member as unavailable.
	EtcdMemberUnavailable Cause = "EtcdMemberUnavailable"
	// EtcdMemberNotListed means that OpenShift does not list the member among etcd's voters.
	EtcdMemberNotListed Cause = "EtcdMemberNotListed"
	// TargetUpdating means that the target cluster may be about to take the member down itself, for example because it is
	// updating the member or has cordoned its Node.
	TargetUpdating Cause = "TargetUpdating"
	// TargetNodeDegraded means that OpenShift's machine-config operator has failed to update a control plane Node, and
	// may still restart it. The MachineConfigPool `master`, or `arbiter`, in the target cluster has the error.
	TargetNodeDegraded Cause = "TargetNodeDegraded"
	// OtherVoterFailing means that a control plane Node that is not a member fails a check. It may still vote in etcd, so
	// etcd may have no other voter to spare.
	OtherVoterFailing Cause = "OtherVoterFailing"
	// OtherVoterUnknown means that the checks of a control plane Node that is not a member give no conclusive answer.
	OtherVoterUnknown Cause = "OtherVoterUnknown"
	// OtherVoterUpdating means that the target cluster may be about to take down a control plane Node that is not a
	// member.
	OtherVoterUpdating Cause = "OtherVoterUpdating"
	// OtherVotersNotChecked means that a member has left the control plane since the last check, and its Node may still
	// vote in etcd.
	OtherVotersNotChecked Cause = "OtherVotersNotChecked"
	// NonVoter means that a control plane Node that is not a member is known not to vote in etcd. This is only a warning,
	// and blocks nothing.
	NonVoter Cause = "NonVoter"
)

// The member might not come back from a restart.
const (
	// NoVM means that the member runs as a VMI, but there is no VM with the control plane's label that would start it
	// again.
	NoVM Cause = "NoVM"
	// DisksUnreadable means that the member's disks cannot be checked, because the permission to get and list PVCs is
	// missing.
	DisksUnreadable Cause = "DisksUnreadable"
	// DiskCopying means that one of the member's disks is being moved to other storage, and has not been copied yet.
	DiskCopying Cause = "DiskCopying"
	// NextDiskMissing means that the member's VM names a PVC that is missing or being deleted, so its next start would
	// fail.
	NextDiskMissing Cause = "NextDiskMissing"
	// DiskRemoved means that the member runs on a PVC that has since been removed from its VM, so it would restart without
	// that disk.
	DiskRemoved Cause = "DiskRemoved"
	// InstallationUnrecorded means that the member looks stalled but may be installed, because the controller cannot
	// record an installation in a namespace that it does not manage. Add the namespace to the chart value
	// `managedNamespaces`.
	InstallationUnrecorded Cause = "InstallationUnrecorded"
	// RunStrategy means that the member would stay off after an eviction, because its run strategy is not `Always`.
	RunStrategy Cause = "RunStrategy"
	// BootsInstaller means that the member's next start would boot from a CD or the network, and could install it again.
	BootsInstaller Cause = "BootsInstaller"
	// UserDataUnusable means that the Secret with the member's user data is missing or empty, and KubeVirt needs it for
	// every start.
	UserDataUnusable Cause = "UserDataUnusable"
	// ToleratesCordon means that the member tolerates a cordon, so it would return to the node that is being drained.
	ToleratesCordon Cause = "ToleratesCordon"
)

// Something else blocks an eviction or a drain.
const (
	// NoMemberToSpare means that the control plane has fewer than three members, so it loses its quorum without any one of
	// them.
	NoMemberToSpare Cause = "NoMemberToSpare"
	// PDBUnsatisfiable means that a PodDisruptionBudget of the members would allow no eviction even if all of them were
	// ready. For VMs, it needs a `minAvailable` that is an integer and leaves one member to spare.
	PDBUnsatisfiable Cause = "PDBUnsatisfiable"
	// PDBDenies means that the control plane's PodDisruptionBudget keeps the member, and the eviction guard, which would take
	// the member past it, is unreachable.
	PDBDenies Cause = "PDBDenies"
	// SeveralPDBs means that more than one PodDisruptionBudget selects the members, and Kubernetes evicts no such pod.
	// Keep only one.
	SeveralPDBs Cause = "SeveralPDBs"
	// NotMigratable means that KubeVirt refuses the member's eviction, because its eviction strategy is `LiveMigrate` and
	// it cannot be live-migrated.
	NotMigratable Cause = "NotMigratable"
	// NoMigrationTarget means that KubeVirt would live-migrate the member instead of evicting it, but no other node can
	// take it.
	NoMigrationTarget Cause = "NoMigrationTarget"
	// ExternalEviction means that KubeVirt refuses the member's eviction, because its eviction strategy is `External`. A
	// drain ends only if another controller stops the VM. A HostMaintenance warns of this, and waits for that controller.
	ExternalEviction Cause = "ExternalEviction"
	// AwaitingTurn means that another member on the node that is being drained cannot be evicted. The drain could not
	// finish anyway, so this member keeps running.
	AwaitingTurn Cause = "AwaitingTurn"
	// StartedDuringDrain means that another member has started on the node during its drain. The controller evicts that
	// one first.
	StartedDuringDrain Cause = "StartedDuringDrain"
	// GuardFailed means that the eviction guard could not read the members or record its decision, so it refuses. The
	// controller's log has the error.
	GuardFailed Cause = "GuardFailed"
	// NodeNotFound means that the node to drain does not exist.
	NodeNotFound Cause = "NodeNotFound"
	// NodeNotReady means that the node to drain is not ready, so its pods cannot terminate.
	NodeNotReady Cause = "NodeNotReady"
	// NodeBusy means that other software is working on the node, such as OpenShift's machine-config operator.
	NodeBusy Cause = "NodeBusy"
	// SeveralNodes means that the nodes that you want to drain together have more than one member of the same control
	// plane. Drain them one at a time.
	SeveralNodes Cause = "SeveralNodes"
	// SharedNodeUnprotected means that two members of a control plane are on the node, and nothing would keep a drain from
	// evicting both at once.
	SharedNodeUnprotected Cause = "SharedNodeUnprotected"
	// ShutdownOutOfScope means that a HostMaintenance would have to shut the member down, but the controller does not
	// manage its namespace. Power the member off yourself.
	ShutdownOutOfScope Cause = "ShutdownOutOfScope"
	// DryRunDenied means that the API server has denied a dry run of the member's eviction, for example because of another
	// webhook.
	DryRunDenied Cause = "DryRunDenied"
)

// A rollout waits.
const (
	// OwnNodeCordoned means that the member's node is cordoned, or tainted for a drain. The rollout leaves the restart to
	// the drain of that node.
	OwnNodeCordoned Cause = "OwnNodeCordoned"
	// PeerNodeCordoned means that another member's node is cordoned, or tainted for a drain. The rollout lets that
	// maintenance finish first.
	PeerNodeCordoned Cause = "PeerNodeCordoned"
	// PodNotFound means that the member's launcher pod was not found, so there is nothing to evict.
	PodNotFound Cause = "PodNotFound"
	// SpecUserDataUnusable means that the user data Secret that the spec names is missing, empty or unreadable, so the
	// member could not start with it.
	SpecUserDataUnusable Cause = "SpecUserDataUnusable"
	// CanaryNotHealthy means that a member that already has the new template is not healthy. The change may be at fault,
	// so no other member gets it.
	CanaryNotHealthy Cause = "CanaryNotHealthy"
)
