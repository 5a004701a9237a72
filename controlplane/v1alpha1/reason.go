package v1alpha1

// Reasons of the [PreflightPassed] condition.
const (
	// ReasonPreflightPassed is set, with status True, when every check passed.
	ReasonPreflightPassed = "Passed"
	// ReasonPreflightPassedWithWarnings is set, with status True, when no check failed, but one has a warning or could
	// not read its input.
	ReasonPreflightPassedWithWarnings = "PassedWithWarnings"
	// ReasonPreflightFailed is set, with status False, when a check failed. The checks are repeated until none fails.
	ReasonPreflightFailed = "Failed"
)

// Reasons of the [Provisioned] condition. Its status is False for all but the first. Of several failures, it shows the
// one that the controller met first.
const (
	// ReasonProvisioned is set when every member has its VM, no DataVolume blocks a start, and no request failed.
	// It has a message only if parts of the spec have no effect, such as a size that the claims cannot get.
	ReasonProvisioned = "Provisioned"
	// ReasonCreating is set while a member of the spec has no VM that the control plane owns, or that VM is being deleted.
	ReasonCreating = "Creating"
	// ReasonAwaitingDisks is set while the VMs exist, but a member's DataVolume is neither ready nor waiting for its
	// first consumer, or a member has lost a disk.
	ReasonAwaitingDisks = "AwaitingDisks"
	// ReasonImportFailed is set while CDI fails to populate a disk, or spec.rootDisk.sourceRef cannot be resolved.
	ReasonImportFailed = "ImportFailed"
	// ReasonUserDataUnusable is set when a Secret in spec.userData is missing or has no user data.
	ReasonUserDataUnusable = "UserDataUnusable"
	// ReasonAwaitingAdoption is set while nothing is created, because the VMs of an unmanaged control plane have this
	// one's name in their vcp-cluster label.
	ReasonAwaitingAdoption = "AwaitingAdoption"
	// ReasonNameTaken is set when a VM, DataVolume, PVC, PDB or generated Secret cannot be created, because an object
	// that does not belong to the control plane has its name.
	ReasonNameTaken = "NameTaken"
	// ReasonMACAddressTaken is set when two interfaces in the spec have the same MAC address, or a member to be created
	// or updated would get that of another control-plane VM in the namespace.
	ReasonMACAddressTaken = "MACAddressTaken"
	// ReasonInvalidTemplate is set when the members' VMs cannot be built from the spec.
	ReasonInvalidTemplate = "InvalidTemplate"
	// ReasonCredentialsUnusable is set when a Secret in spec.bmc.secretNames is missing, or a member's Secret lacks the
	// credentials label or a valid user name and password.
	ReasonCredentialsUnusable = "CredentialsUnusable"
	// ReasonCrossNamespaceReference is set when a name in spec.bmc.secretNames contains a slash, as in NAMESPACE/NAME.
	ReasonCrossNamespaceReference = "CrossNamespaceReference"
	// ReasonNewerVersion is set when a member needs an update, but a newer version of the controller wrote its VM.
	ReasonNewerVersion = "NewerVersion"
	// ReasonRequestFailed is set after any other failure, usually of an API request. The message has the error.
	// That includes a request with which the controller tried to move a member for a drain.
	ReasonRequestFailed = "RequestFailed"
)

// Reasons of the [Placed] condition. Its status is False for all but the first.
const (
	// ReasonPlaced is set when every member has a node that it shares with no other member.
	ReasonPlaced = "Placed"
	// ReasonAwaitingHost is set while a member is unschedulable and a node where it could run is under maintenance, as
	// in a drain without a spare node.
	ReasonAwaitingHost = "AwaitingHost"
	// ReasonNoFreeHost is set while a member is unschedulable and no such node explains that.
	ReasonNoFreeHost = "NoFreeHost"
	// ReasonSharedHost is set while no member is unschedulable, but two are on the same node.
	ReasonSharedHost = "SharedHost"
	// ReasonNotRunning is set while a member has no node for any other reason, for example because it is off.
	ReasonNotRunning = "NotRunning"
)

// Reasons of the [Installing] condition. The first that applies is set.
const (
	// ReasonGuestAgentNotConnected is set, with status True, when a member in phase Installing has run from its disk for
	// startTimeout without a guest agent.
	ReasonGuestAgentNotConnected = "GuestAgentNotConnected"
	// ReasonInstalling is set, with status True, while a member is in phase Installing.
	ReasonInstalling = "Installing"
	// ReasonInstallTimeout is set, with status False, while a member is in phase Stalled.
	ReasonInstallTimeout = "InstallTimeout"
	// ReasonDisksMayHoldData is set, with status False, while a member that is not known to be installed has used disks,
	// for example after a restore. An installer would overwrite them.
	ReasonDisksMayHoldData = "DisksMayHoldData"
	// ReasonAwaitingInstaller is set, with status True, while a member is neither installed nor leaving, for example
	// because it has never been powered on.
	ReasonAwaitingInstaller = "AwaitingInstaller"
	// ReasonInstalled is set, with status False, when every member that is not leaving is installed.
	ReasonInstalled = "Installed"
)

// Reasons of the [Available] condition. The first that applies is set. Leaving members do not count. These are also the
// states of a control plane in the metrics and in the output of the status command.
const (
	// ReasonHealthy is set, with status True, while all members are healthy and no other etcd voter fails.
	ReasonHealthy = "Healthy"
	// ReasonQuorumHeld is set, with status True, while a quorum of members is installed, and passes every check, is migrating
	// or has an etcd that the target cluster shows to work.
	ReasonQuorumHeld = "QuorumHeld"
	// ReasonNotInstalled is set, with status False, while less than a quorum of members is installed.
	ReasonNotInstalled = "NotInstalled"
	// ReasonStopped is set, with status False, while all members that have a VM are powered off or shutting down to stay
	// off, and they are a quorum.
	ReasonStopped = "Stopped"
	// ReasonUnknown is set, with status Unknown, while quorum depends on members in phase Unknown, or on starting ones that
	// do not pass their checks yet. It is also set if the target cluster answers although a majority of the members is down.
	ReasonUnknown = "Unknown"
	// ReasonQuorumLost is set, with status False, while a quorum of members is installed, but a majority is known to be down.
	ReasonQuorumLost = "QuorumLost"
)

// Reasons of the [Degraded] condition. Its status is True for all but the first. A member is degraded if it is stalled,
// or installed and neither healthy nor leaving. A reason that starts with Member ends with the [MemberPhase] of the
// first degraded member that no drain explains.
const (
	// ReasonAsExpected is set while no member has lost a disk, and none is degraded or all are powered off.
	ReasonAsExpected = "AsExpected"
	// ReasonDiskLost is set while a claim of a used member is terminating, missing or not the one that it ran on. It
	// outranks the other reasons.
	ReasonDiskLost = "DiskLost"
	// ReasonHostMaintenance is set while every degraded member is stopping on a cordoned node or waiting for one, and
	// while the only degraded member starts again after that. The drain need not come from a HostMaintenance. It is not
	// set if a member could run on a node that has failed.
	ReasonHostMaintenance = "HostMaintenance"
	// ReasonEtcdVoterFailing is set while no member is degraded, but a control plane node of the target cluster that is not a
	// member fails a check and may vote in etcd.
	ReasonEtcdVoterFailing = "EtcdVoterFailing"
	// ReasonMemberMissing is set while an installed member has no VM.
	ReasonMemberMissing = "MemberMissing"
	// ReasonMemberOff is set while an installed member is powered off.
	ReasonMemberOff = "MemberOff"
	// ReasonMemberPending is set while an installed member is waiting to run.
	ReasonMemberPending = "MemberPending"
	// ReasonMemberStalled is set while a member has been installing for longer than installTimeout.
	ReasonMemberStalled = "MemberStalled"
	// ReasonMemberStarting is set while an installed member runs, but is not yet ready and stable.
	ReasonMemberStarting = "MemberStarting"
	// ReasonMemberUnhealthy is set while an installed member fails a check, after it was healthy or startTimeout passed.
	ReasonMemberUnhealthy = "MemberUnhealthy"
	// ReasonMemberUnknown is set while an installed member passes its own checks, but the target cluster gives no conclusive answer.
	ReasonMemberUnknown = "MemberUnknown"
	// ReasonMemberMigrating is set while an installed member is being live-migrated.
	ReasonMemberMigrating = "MemberMigrating"
	// ReasonMemberStopping is set while an installed member shuts down on a node that is not cordoned.
	ReasonMemberStopping = "MemberStopping"
	// ReasonMemberLost is set while an installed member is on a node that is not ready.
	ReasonMemberLost = "MemberLost"
)

// Reasons of the [Drainable] condition. Its status is False for all but the first. The message is the one that a drain
// would get. These are also the reasons in the metrics.
const (
	// ReasonNoMemberBlocked is set while a drain of any member's node could finish.
	ReasonNoMemberBlocked = "NoMemberBlocked"
	// ReasonMemberRestarting is set while drains would wait for a member that stops, starts, migrates or waits for a
	// cordoned node, and is within its time limit.
	ReasonMemberRestarting = "MemberRestarting"
	// ReasonMemberInstalling is set while they would wait for an installation, which installTimeout limits.
	ReasonMemberInstalling = "MemberInstalling"
	// ReasonMemberUnavailable is set while they would wait for a member that is not healthy for any other reason.
	ReasonMemberUnavailable = "MemberUnavailable"
	// ReasonTargetClusterUpdating is set while the target cluster updates a member, or has cordoned its node.
	ReasonTargetClusterUpdating = "TargetClusterUpdating"
	// ReasonEtcdVoterUnavailable is set while a control plane node of the target cluster that is not a member may vote in etcd,
	// and is not known to work.
	ReasonEtcdVoterUnavailable = "EtcdVoterUnavailable"
	// ReasonDowntimeNotAllowed is set while the control plane has no member to spare, and spec.allowDowntime is not set.
	ReasonDowntimeNotAllowed = "DowntimeNotAllowed"
	// ReasonMemberCannotRestart is set while a member would not come back with its data on another node, for example
	// because of its run strategy or its disks.
	ReasonMemberCannotRestart = "MemberCannotRestart"
	// ReasonDisruptionBudget is set while PodDisruptionBudgets would deny every eviction.
	ReasonDisruptionBudget = "DisruptionBudget"
)

// Reasons of the [Progressing] condition. Its status is True unless stated otherwise.
const (
	// ReasonUpToDate is set, with status False, when no change is waiting and spec.paused is not set.
	ReasonUpToDate = "UpToDate"
	// ReasonInvalidSpec is set, with status False, when the members' VMs cannot be built from the spec, or would share a
	// MAC address. The Provisioned condition has the details.
	ReasonInvalidSpec = "InvalidSpec"
	// ReasonPaused is set while spec.paused is set. The status is True if that holds back a change, and otherwise False.
	ReasonPaused = "Paused"
	// ReasonBudgeting is set while the PDB is being created or updated, which precedes every other step.
	ReasonBudgeting = "Budgeting"
	// ReasonCreatingMember is set while the next step is to create a member's VM, or to take an existing one back.
	ReasonCreatingMember = "Creating"
	// ReasonRollingOut is set while a member is updated or restarted, or waits for that, for a changed spec, on
	// request or because it hangs. It stays until the last member has recovered.
	ReasonRollingOut = "RollingOut"
	// ReasonRestartRequired is set when a member needs a restart that would take the control plane down, and
	// spec.allowDowntime does not permit that.
	ReasonRestartRequired = "RestartRequired"
	// ReasonConfirmationRequired is set while a rollout waits for a confirmation, because the spec changes the identity
	// or disks of a member that may contain data, or because such a member would get a new VM, or has another or a restored disk.
	ReasonConfirmationRequired = "ConfirmationRequired"
	// ReasonAddressesLost is set while a rollout waits for a confirmation, because a healthy member has none of its
	// known addresses.
	ReasonAddressesLost = "AddressesLost"
	// ReasonAwaitingEtcdRemoval is set while a member beyond spec.replicas is not known to have left etcd.
	ReasonAwaitingEtcdRemoval = "AwaitingEtcdRemoval"
	// ReasonScalingDown is set when the deletion of a member that has left etcd is requested, and while that waits for
	// another installed member to be healthy.
	ReasonScalingDown = "ScalingDown"
	// ReasonDeleting is set while a member's VM is terminating, whoever deleted it.
	ReasonDeleting = "Deleting"
)

// Reasons of the [Compliant] condition.
const (
	// ReasonNoFindings is set, with status True, when lint finds nothing outside spec.acceptedRules.
	ReasonNoFindings = "NoFindings"
	// ReasonFindings is set, with status False, when lint finds something outside spec.acceptedRules.
	ReasonFindings = "Findings"
	// ReasonMembersMissing is set, with status Unknown, while lint does not run because a member has no VM.
	ReasonMembersMissing = "MembersMissing"
)

// Reasons of the [EtcdVerified] condition. Its status is False for all but the first.
const (
	// ReasonEtcdVerified is set when the last check of the target cluster would have noticed a failed etcd. It does not mean
	// that etcd is healthy. It has a message only if a control plane node is neither a member nor an etcd voter.
	ReasonEtcdVerified = "EtcdVerified"
	// ReasonAwaitingInstallation is set while no target cluster is connected, and less than a quorum of members is
	// installed or stalled.
	ReasonAwaitingInstallation = "AwaitingInstallation"
	// ReasonEtcdNotVerified is set while no target cluster is connected, it does not answer, it shows only its nodes or the
	// connection lacks permissions, although a quorum of members is installed or stalled.
	ReasonEtcdNotVerified = "EtcdNotVerified"
)

// Reasons of [ConditionComplete] and [ConditionFailed], which are the [MaintenancePhase]. [ConditionHeld] has the same
// reason while no node is being worked on. The status is False unless stated otherwise.
const (
	// ReasonMaintenanceRunning is set while the maintenance has neither paused nor ended.
	ReasonMaintenanceRunning = string(MaintenanceRunning)
	// ReasonMaintenancePaused is set while spec.paused keeps the maintenance from starting its next node or restart.
	ReasonMaintenancePaused = string(MaintenancePaused)
	// ReasonMaintenanceSucceeded is set when all nodes are done and any rebalancing has ended. Complete is then True.
	ReasonMaintenanceSucceeded = string(MaintenanceSucceeded)
	// ReasonMaintenanceFailed is set when the maintenance has ended because its nodes could not be selected, a node
	// failed, or rebalancing timed out. Failed is then True.
	ReasonMaintenanceFailed = string(MaintenanceFailed)
	// ReasonMaintenanceAborted is set once spec.abort has ended the maintenance and its cordons are removed. Failed is
	// then True.
	ReasonMaintenanceAborted = string(MaintenanceAborted)
)

// Reasons of [ConditionHeld] while a node is being worked on, which are that node's [HostStep].
const (
	// ReasonHostChecking is set, with status False, while the maintenance waits until the node is safe to drain.
	ReasonHostChecking = string(HostChecking)
	// ReasonHostDraining is set, with status False, while the node is cordoned and its pods are evicted.
	ReasonHostDraining = string(HostDraining)
	// ReasonHostHolding is set, with status True, while the node is drained and held.
	ReasonHostHolding = string(HostHolding)
	// ReasonHostReturning is set, with status False, while the node returns to service and its members recover.
	ReasonHostReturning = string(HostReturning)
)
