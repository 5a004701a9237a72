package v1alpha1

// `make generate` writes docs/reference/conditions.md from the comments in this file, so write them for users. It leaves
// out the first sentence above each group, which links to the conditions that have those reasons.

// Reasons of the [Ready], [Reconciling] and [Stalled] conditions. Exactly one of the three is true, and all have the same
// reason. Apart from the two below, that is the reason of `Provisioned`, `Placed` or `Progressing` that explains the wait.
// [The guide to GitOps](../guides/gitops.md#what-a-tool-waits-for) says when a wait becomes `Stalled`.
const (
	// ReasonReconciled, with status True for `Ready`, means that no change is waiting.
	ReasonReconciled = "Reconciled"
	// ReasonAwaitingMember, with status True for `Reconciling` or `Stalled`, means that the VMs are as the spec asks, but a
	// member that is powered on does not run yet, or one that starts from a disk image has yet to become healthy.
	ReasonAwaitingMember = "AwaitingMember"
)

// Reasons of the [PreflightPassed] condition.
const (
	// ReasonPreflightPassed, with status True, means that every check has passed.
	ReasonPreflightPassed = "Passed"
	// ReasonPreflightPassedWithWarnings, with status True, means that no check has failed, but one has a warning or could
	// not read what it checks. The message lists them.
	ReasonPreflightPassedWithWarnings = "PassedWithWarnings"
	// ReasonPreflightFailed, with status False, means that a check has failed, and the message says which. The controller
	// repeats the checks until none fails.
	ReasonPreflightFailed = "Failed"
)

// Reasons of the [Provisioned] condition. If several things fail, the condition shows the one that the controller met
// first.
const (
	// ReasonProvisioned, with status True, means that every member has its VM, and no disk keeps one from starting. There
	// is a message only if parts of the spec have no effect, such as a size to which the PVCs cannot grow.
	ReasonProvisioned = "Provisioned"
	// ReasonCreating, with status False, means that a member does not have its VM yet, or its VM is being deleted.
	ReasonCreating = "Creating"
	// ReasonAwaitingDisks, with status False, means that the VMs exist, but a member's DataVolume is not ready yet, or a
	// member has lost a disk. A DataVolume that only waits for its VM to start does not count.
	ReasonAwaitingDisks = "AwaitingDisks"
	// ReasonImportFailed, with status False, means that CDI fails to fill a disk, or the DataSource in
	// `spec.rootDisk.sourceRef` cannot be resolved.
	ReasonImportFailed = "ImportFailed"
	// ReasonUserDataUnusable, with status False, means that a Secret in `spec.userData` is missing or has no user data.
	ReasonUserDataUnusable = "UserDataUnusable"
	// ReasonAwaitingAdoption, with status False, means that the controller creates nothing, because VMs that are not
	// members already have this control plane's name in their `vcp-cluster` label. Choose another name, or adopt them with
	// the command in the message.
	ReasonAwaitingAdoption = "AwaitingAdoption"
	// ReasonNameTaken, with status False, means that the controller cannot create a VM, DataVolume, PVC,
	// PodDisruptionBudget or Secret, because an object that does not belong to the control plane already has that name.
	ReasonNameTaken = "NameTaken"
	// ReasonMACAddressTaken, with status False, means that two interfaces in the spec have the same MAC address, or a
	// member would get the address of another control plane VM in the namespace.
	ReasonMACAddressTaken = "MACAddressTaken"
	// ReasonInvalidTemplate, with status False, means that the controller cannot build the members' VMs from the spec,
	// usually because of a mistake in `spec.template`.
	ReasonInvalidTemplate = "InvalidTemplate"
	// ReasonCredentialsUnusable, with status False, means that a Secret in `spec.bmc.secretNames` is missing, or a
	// member's Secret is being deleted, or lacks the label `kubevirt-redfish.io/bmc-credentials=true` or a valid user
	// name and password.
	ReasonCredentialsUnusable = "CredentialsUnusable"
	// ReasonCrossNamespaceReference, with status False, means that a name in `spec.bmc.secretNames` contains a slash. The
	// Secrets must be in the control plane's own namespace.
	ReasonCrossNamespaceReference = "CrossNamespaceReference"
	// ReasonNewerVersion, with status False, means that a member's VM needs an update, but a newer version of the
	// controller has written it, so this version leaves it alone. That can happen after a rollback.
	ReasonNewerVersion = "NewerVersion"
	// ReasonRequestFailed, with status False, means that something else has failed, usually a request to the Kubernetes
	// API, and the message has the error. This includes the requests with which the controller moves a member for a drain.
	ReasonRequestFailed = "RequestFailed"
)

// Reasons of the [Placed] condition.
const (
	// ReasonPlaced, with status True, means that every member is on a node that has no other member of this control plane.
	// The message lists the nodes.
	ReasonPlaced = "Placed"
	// ReasonAwaitingHost, with status False, means that a member cannot be scheduled until a node returns from
	// maintenance. This is normal during a drain if there is no spare node.
	ReasonAwaitingHost = "AwaitingHost"
	// ReasonNoFreeHost, with status False, means that a member cannot be scheduled, and no maintenance explains that. The
	// message has the scheduler's explanation and a remedy.
	ReasonNoFreeHost = "NoFreeHost"
	// ReasonSharedHost, with status False, means that two members are on the same node, so the failure of that node would
	// take down both.
	ReasonSharedHost = "SharedHost"
	// ReasonNotRunning, with status False, means that a member has no node for another reason, for example because it is
	// powered off.
	ReasonNotRunning = "NotRunning"
)

// Reasons of the [FailoverReady] condition. The message names the members, and what they would lack.
const (
	// ReasonRoomAvailable, with status True, means that every running member would get another node, in whatever order the
	// pods from its node start. Members that are off are not judged.
	ReasonRoomAvailable = "RoomAvailable"
	// ReasonRoomUsedUp, with status False, means that a member has other nodes on which it may run, but that other pods have
	// taken the room there, or might take it first. Free up resources or add a node. Only this reason raises an alert.
	ReasonRoomUsedUp = "RoomUsedUp"
	// ReasonNodeCordoned, with status False, means that a member would find no other node while a node on which it could
	// run is cordoned. That is normal during a maintenance. A cordoned node that has failed does not count.
	ReasonNodeCordoned = "NodeCordoned"
	// ReasonNoSpareNode, with status False, means that no other node would take a member even if it were empty, as when
	// each node has a member already.
	ReasonNoSpareNode = "NoSpareNode"
	// ReasonLocalDisks, with status False, means that a member cannot move, because only its own node can reach its volumes.
	ReasonLocalDisks = "LocalDisks"
	// ReasonNoMemberRunning, with status Unknown, means that no member is on a node.
	ReasonNoMemberRunning = "NoMemberRunning"
	// ReasonFailoverNotChecked, with status Unknown, means that the controller has been unable to list the nodes and pods for
	// several minutes.
	ReasonFailoverNotChecked = "NotChecked"
)

// Reasons of the [Installing] condition. If several reasons apply, the condition has the first of them.
const (
	// ReasonGuestAgentNotConnected, with status True, means that a new member has run from its disk for
	// `health.startTimeout`, and its guest agent has not connected. Check that the guest runs qemu-guest-agent.
	ReasonGuestAgentNotConnected = "GuestAgentNotConnected"
	// ReasonInstalling, with status True, means that a member runs an installer, or it runs and has never been healthy.
	ReasonInstalling = "Installing"
	// ReasonInstallTimeout, with status False, means that a member is still not installed after `health.installTimeout`.
	// Its phase is then `Stalled`.
	ReasonInstallTimeout = "InstallTimeout"
	// ReasonDisksMayHoldData, with status False, means that a member is not known to be installed, but its disks have been
	// used, for example before a restore. An installer would overwrite them.
	ReasonDisksMayHoldData = "DisksMayHoldData"
	// ReasonAwaitingInstaller, with status True, means that a member has yet to be installed, for example because it has
	// never been powered on. A member that starts from a disk image needs no installer, and counts as installed once it
	// has been healthy.
	ReasonAwaitingInstaller = "AwaitingInstaller"
	// ReasonInstalled, with status False, means that every member is installed, apart from any that a scale-down is
	// removing.
	ReasonInstalled = "Installed"
)

// Reasons of the [Available] condition. If several reasons apply, the condition has the first of them. Members that
// have left etcd for a scale-down do not count. The metrics and `kubevirt-redfish status` show this reason as the
// state of the control plane.
const (
	// ReasonHealthy, with status True, means that all members are healthy. If etcd has voters that are not members, none
	// of those fails either.
	ReasonHealthy = "Healthy"
	// ReasonQuorumHeld, with status True, means that the control plane still has its quorum, although not everything is
	// healthy. An installed member counts towards the quorum if it passes its checks, if it is being live-migrated, or if
	// the target cluster shows that its etcd works.
	ReasonQuorumHeld = "QuorumHeld"
	// ReasonNotInstalled, with status False, means that too few members are installed to form a quorum. Every new control
	// plane begins like this.
	ReasonNotInstalled = "NotInstalled"
	// ReasonStopped, with status False, means that the control plane has been shut down. Every member that has a VM is
	// powered off or is powering off, and there are enough of them to form a quorum again.
	ReasonStopped = "Stopped"
	// ReasonStarting, with status False, means that the control plane was stopped, and members have been powered on again.
	// This lasts until they have a quorum, and at most for `health.startTimeout`.
	ReasonStarting = "Starting"
	// ReasonUnknown, with status Unknown, means that the controller cannot tell whether there is a quorum. Either that
	// depends on members that are still booting or have the phase `Unknown`, or the target cluster answers although a
	// majority of the members seems to be down.
	ReasonUnknown = "Unknown"
	// ReasonQuorumLost, with status False, means that the control plane was installed, and a majority of its members is
	// known to be down. The target cluster's etcd does not work until enough of them are back.
	ReasonQuorumLost = "QuorumLost"
)

// Reasons of the [Degraded] condition. A member is degraded if it is installed but not healthy, or if its installation
// has timed out. Members that have left etcd for a scale-down do not count. A reason that starts with `Member` names
// the phase of the first degraded member that is not down because of a drain.
const (
	// ReasonAsExpected, with status False, means that no member is degraded, or the whole control plane has been shut
	// down. No member has lost a disk.
	ReasonAsExpected = "AsExpected"
	// ReasonDiskLost, with status True, means that a PVC that may hold a member's data is missing, is being deleted, or is
	// not the one that the member ran on. This reason takes precedence over the others.
	ReasonDiskLost = "DiskLost"
	// ReasonHostMaintenance, with status True, means that a drain explains why members are down: each is stopping on a
	// cordoned node or waiting for one, or the only degraded member is starting again afterwards. This applies to any
	// drain, and not only to that of a HostMaintenance. It does not apply if the member could run on a node that has
	// failed.
	ReasonHostMaintenance = "HostMaintenance"
	// ReasonEtcdVoterFailing, with status True, means that no member is degraded, but the target cluster has another
	// control plane Node that fails a check and may still vote in etcd.
	ReasonEtcdVoterFailing = "EtcdVoterFailing"
	// ReasonMemberMissing, with status True, means that an installed member has no VM.
	ReasonMemberMissing = "MemberMissing"
	// ReasonMemberOff, with status True, means that an installed member is powered off.
	ReasonMemberOff = "MemberOff"
	// ReasonMemberPending, with status True, means that an installed member is powered on but does not run yet, for
	// example because it has no node.
	ReasonMemberPending = "MemberPending"
	// ReasonMemberStalled, with status True, means that a member has been installing for longer than
	// `health.installTimeout`.
	ReasonMemberStalled = "MemberStalled"
	// ReasonMemberStarting, with status True, means that an installed member runs, but has not yet passed its checks for
	// `health.stabilization`.
	ReasonMemberStarting = "MemberStarting"
	// ReasonMemberUnhealthy, with status True, means that an installed member fails a check, although it was healthy
	// before or has had `health.startTimeout` to start.
	ReasonMemberUnhealthy = "MemberUnhealthy"
	// ReasonMemberUnknown, with status True, means that an installed member looks fine from the hosting cluster, but the
	// target cluster gives no conclusive answer about it.
	ReasonMemberUnknown = "MemberUnknown"
	// ReasonMemberMigrating, with status True, means that an installed member is being live-migrated.
	ReasonMemberMigrating = "MemberMigrating"
	// ReasonMemberStopping, with status True, means that an installed member is shutting down on a node that is not
	// being drained.
	ReasonMemberStopping = "MemberStopping"
	// ReasonMemberLost, with status True, means that an installed member is on a node that is not ready.
	ReasonMemberLost = "MemberLost"
)

// Reasons of the [Drainable] condition. While the condition is false, its message is the one that a drain would get.
// The metrics use the same reasons.
const (
	// ReasonNoMemberBlocked, with status True, means that you could drain the node of any one member now.
	ReasonNoMemberBlocked = "NoMemberBlocked"
	// ReasonMemberRestarting, with status False, means that a drain would wait for a member that is expected back: it is
	// stopping, starting or migrating within its time limit, or it waits for a node that is being drained.
	ReasonMemberRestarting = "MemberRestarting"
	// ReasonMemberInstalling, with status False, means that a drain would wait for a member's installation, for at most
	// `health.installTimeout`.
	ReasonMemberInstalling = "MemberInstalling"
	// ReasonMemberUnavailable, with status False, means that a drain would wait for a member that is not healthy and may
	// need your help. The message says what is wrong with it.
	ReasonMemberUnavailable = "MemberUnavailable"
	// ReasonTargetClusterNotConnected, with status False, means that the control plane is installed, but nothing shows
	// whether etcd can spare a member. Run `kubevirt-redfish connect`, or add `etcd-health` to `spec.acceptedRules`.
	ReasonTargetClusterNotConnected = "TargetClusterNotConnected"
	// ReasonNoEvidenceAboutEtcd, with status False, means that the target cluster is connected, but does not show whether
	// etcd can spare a member. The message says why, and what to do.
	ReasonNoEvidenceAboutEtcd = "NoEvidenceAboutEtcd"
	// ReasonTargetClusterUpdating, with status False, means that the target cluster may be about to take a member down
	// itself, because it is updating that member or has cordoned its Node.
	ReasonTargetClusterUpdating = "TargetClusterUpdating"
	// ReasonEtcdVoterUnavailable, with status False, means that the target cluster has a control plane Node that is not a
	// member, may vote in etcd, and is not known to work. If that server is gone for good, remove it from etcd and then
	// delete its Node.
	ReasonEtcdVoterUnavailable = "EtcdVoterUnavailable"
	// ReasonReplacementInProgress, with status False, means that `kubevirt-redfish replace` with `--target-kubeconfig` has begun and
	// not finished. If it is no longer running, run it again.
	ReasonReplacementInProgress = "ReplacementInProgress"
	// ReasonDowntimeNotAllowed, with status False, means that the control plane has no member to spare, so a drain would
	// stop the target cluster. Set `spec.allowDowntime` to accept that.
	ReasonDowntimeNotAllowed = "DowntimeNotAllowed"
	// ReasonMemberCannotRestart, with status False, means that a member would not come back with its data on another node,
	// for example because of its run strategy or its disks.
	ReasonMemberCannotRestart = "MemberCannotRestart"
	// ReasonDisruptionBudget, with status False, means that PodDisruptionBudgets would deny every eviction, because one
	// can never be met or several select the members.
	ReasonDisruptionBudget = "DisruptionBudget"
	// ReasonEvictionStrategy, with status False, means that KubeVirt would refuse a member's eviction because of its
	// eviction strategy, and would not get it off its node either.
	ReasonEvictionStrategy = "EvictionStrategy"
)

// Reasons of the [Progressing] condition.
const (
	// ReasonUpToDate, with status False, means that the controller has no change left to make. This says nothing about the
	// members' health. There is a message only if a member's EFI and TPM state is on another storage class than you may
	// expect.
	ReasonUpToDate = "UpToDate"
	// ReasonDisksDiffer, with status False, means that the controller has no change left to make, but a disk has another
	// size, storage class or source than the spec asks for. The message names it. Usually only `kubevirt-redfish replace`
	// can change that.
	ReasonDisksDiffer = "DisksDiffer"
	// ReasonExpandingDisks, with status True, means that the storage has yet to give a PVC its larger size. The message
	// names the PVC.
	ReasonExpandingDisks = "ExpandingDisks"
	// ReasonInvalidSpec, with status False, means that the members stay as they are, because their VMs cannot be built
	// from the spec or would share a MAC address. The `Provisioned` condition has the details.
	ReasonInvalidSpec = "InvalidSpec"
	// ReasonPaused, with status True or False, means that `spec.paused` is set. The status is true if that holds back a
	// change.
	ReasonPaused = "Paused"
	// ReasonBudgeting, with status True, means that the controller is creating or updating the PodDisruptionBudget, which
	// it does before any other step.
	ReasonBudgeting = "Budgeting"
	// ReasonCreatingMember, with status True, means that the controller is about to create a member's VM, or to take back
	// a VM that was a member before.
	ReasonCreatingMember = "Creating"
	// ReasonRollingOut, with status True, means that the controller is updating or restarting the members one at a time,
	// or is waiting until it may. It does so after a change of the spec, on request, or for a member that hangs. The
	// reason stays until the last member has recovered.
	ReasonRollingOut = "RollingOut"
	// ReasonRestartRequired, with status True, means that a member needs a restart, but that would take the control plane
	// down. Restart it yourself at a suitable time, or set `spec.allowDowntime`.
	ReasonRestartRequired = "RestartRequired"
	// ReasonConfirmationRequired, with status True, means that the next step could cost a member its data or its identity,
	// so the controller waits for you to confirm it. That happens if the spec changes the networks, firmware or disks of a
	// member that may contain data, or if such a member would get a new VM, or has a different or a restored disk. It
	// also happens if the spec adds a setting whose effect on a member's pod is unknown. The message has the command that confirms.
	ReasonConfirmationRequired = "ConfirmationRequired"
	// ReasonInsufficientCapacity, with status True, means that the rollout waits, because a member might find no
	// node with its new size or placement, or would exceed a quota. It goes on when there is room. The message says what is short, and has the command
	// that confirms the restart anyway.
	ReasonInsufficientCapacity = "InsufficientCapacity"
	// ReasonAddressesLost, with status True, means that the rollout has stopped, because a member looks healthy but has
	// none of its earlier IP addresses. Correct the network, or confirm the new addresses with the command in the message.
	ReasonAddressesLost = "AddressesLost"
	// ReasonAwaitingEtcdRemoval, with status True, means that you have lowered `spec.replicas`, and a surplus member is
	// not yet known to have left etcd. Its VM stays until it has.
	ReasonAwaitingEtcdRemoval = "AwaitingEtcdRemoval"
	// ReasonScalingDown, with status True, means that the controller is deleting a surplus member, or waits for the
	// remaining members to be healthy before it does.
	ReasonScalingDown = "ScalingDown"
	// ReasonDeleting, with status True, means that a member's VM is being deleted, by the controller or by someone else, or
	// that the control plane itself is. The message then says what its deletion waits for.
	ReasonDeleting = "Deleting"
)

// Reasons of the [Compliant] condition.
const (
	// ReasonNoFindings, with status True, means that the members break no rule, apart from those in `spec.acceptedRules`.
	ReasonNoFindings = "NoFindings"
	// ReasonFindings, with status False, means that a member breaks a rule that is not in `spec.acceptedRules`. The
	// message lists the findings.
	ReasonFindings = "Findings"
	// ReasonMembersMissing, with status Unknown, means that the rules are not checked, because a member has no VM.
	ReasonMembersMissing = "MembersMissing"
)

// Reasons of the [EtcdVerified] condition.
const (
	// ReasonEtcdVerified, with status True, means that the last check of the target cluster would have noticed a failed
	// etcd. It does not mean that etcd is healthy. There is a message only if the target cluster has a control plane Node
	// that is neither a member nor an etcd voter.
	ReasonEtcdVerified = "EtcdVerified"
	// ReasonAwaitingInstallation, with status False, means that there is no target cluster to connect yet, because too
	// few members are installed. A stalled member that may have booted its disk counts as installed here, since it may only
	// lack a guest agent.
	ReasonAwaitingInstallation = "AwaitingInstallation"
	// ReasonEtcdNotVerified, with status False, means that a failed etcd could go unnoticed. The target cluster is not
	// connected, does not answer or shows only its Nodes, or the connection lacks a permission. The message says which.
	ReasonEtcdNotVerified = "EtcdNotVerified"
)

// Reasons of [ConditionComplete], [ConditionFailed] and [ConditionHeld], which are the [MaintenancePhase]. These
// reasons repeat `status.phase`. `Held` has them only while the maintenance is not working on a node. A condition that
// the table does not name as true is false.
const (
	// ReasonMaintenanceRunning, with status False, means that the maintenance has neither paused nor ended.
	ReasonMaintenanceRunning = string(MaintenanceRunning)
	// ReasonMaintenancePaused, with status False, means that `spec.paused` keeps the maintenance from starting its next
	// node, or its next restart of a member.
	ReasonMaintenancePaused = string(MaintenancePaused)
	// ReasonMaintenanceSucceeded, with status True for `Complete`, means that all nodes are done, and so are any restarts
	// that `spec.rebalance` asks for.
	ReasonMaintenanceSucceeded = string(MaintenanceSucceeded)
	// ReasonMaintenanceFailed, with status True for `Failed`, means that the maintenance has ended, because its nodes
	// could not be selected, a node has failed, or the restarts for `spec.rebalance` have timed out.
	ReasonMaintenanceFailed = string(MaintenanceFailed)
	// ReasonMaintenanceAborted, with status True for `Failed`, means that `spec.abort` has ended the maintenance, and its
	// cordons are removed.
	ReasonMaintenanceAborted = string(MaintenanceAborted)
)

// Reasons of [ConditionHeld], which are a [HostStep]. While the maintenance is working on a node, the reason is that
// node's step.
const (
	// ReasonHostChecking, with status False, means that the maintenance waits until the node is safe to drain.
	ReasonHostChecking = string(HostChecking)
	// ReasonHostDraining, with status False, means that the maintenance is cordoning the node and evicting its pods.
	ReasonHostDraining = string(HostDraining)
	// ReasonHostHolding, with status True, means that the node is drained, and you can work on it.
	ReasonHostHolding = string(HostHolding)
	// ReasonHostReturning, with status False, means that the node is returning to service, and the maintenance waits for
	// its members to recover.
	ReasonHostReturning = string(HostReturning)
)
