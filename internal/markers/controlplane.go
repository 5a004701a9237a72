package markers

// Cluster is the label, on a VM and its template, that names the cluster whose control plane the VM belongs to.
const Cluster = "vcp-cluster"

// CdDisk is the name of the CD-ROM drive of virtual media in a VirtualMachine's template.
const CdDisk = "kubevirt-redfish-cd"

// Annotations that users set on control-plane VMs.
const (
	// Guard, set to "true" on any member of an unmanaged control plane, enables the eviction guard for all members.
	Guard = Prefix + "guard"
	// Stabilization (a duration) and TargetSecret accompany Guard. They correspond to health.stabilization and
	// health.target.secretName of a VirtualizedControlPlane.
	Stabilization = Prefix + "stabilization"
	TargetSecret  = Prefix + "target-secret"
	// LeftEtcd, set to "true", allows deleting a member beyond spec.replicas.
	LeftEtcd = Prefix + "left-etcd"
	// ResetProtection (Warn or Refuse) selects how the BMC handles a reset that takes this member down while another
	// member is down. The controller sets it on installed members.
	ResetProtection = Prefix + "reset-protection"
)

// Annotations on a VirtualizedControlPlane.
const (
	// Confirm holds the token from the Progressing condition that lets a held rollout continue.
	Confirm = Prefix + "confirm"
	// Restart lists, separated by commas, the UIDs of the VMIs to restart one at a time.
	Restart = Prefix + "restart"
	// Replacing records the progress of a member's replacement.
	Replacing = Prefix + "replacing"
	// IdentityNamespace is the namespace from which the members' UUIDs and MAC addresses derive. The controller sets it once
	// a member has been used, so that a restore into another namespace does not change them.
	IdentityNamespace = Prefix + "identity-namespace"
)

// ResetClaim is the annotation on the first protected member of a control plane that announces a reset or an eviction
// in progress. Its value is the UID of the affected VMI, a space and an RFC 3339 time.
const ResetClaim = Prefix + "reset-claim"

// Annotations that the controller sets on control-plane VMs.
const (
	// Applied is the last applied configuration. It separates the controller's fields from those of others.
	Applied = Prefix + "applied"
	// Revision is a hash of the applied template. VMIs inherit it from the template.
	Revision = Prefix + "revision"
	// TargetHealth is the member's health as reported by the target cluster.
	TargetHealth = Prefix + "target-health"
	// HealthyVMI is the UID of a VMI that passes its checks although it has no guest agent to pass its readiness probe.
	HealthyVMI = Prefix + "healthy-vmi"
	// AwaitsHost is "true" while the member is unschedulable and a suitable node is cordoned.
	AwaitsHost = Prefix + "awaits-host"
)

// Member is the label on a disk's DataVolume and PersistentVolumeClaim that names its VM.
const Member = Prefix + "member"

const (
	// Release is the annotation on a HostMaintenance that names the held node to release.
	Release = Prefix + "release"
	// CordonedBy is the annotation on a node that names the HostMaintenance that cordoned it, in the same write.
	CordonedBy = Prefix + "cordoned-by"
	// Override is the annotation on a node that lets its members be evicted whatever their control plane's state.
	Override = Prefix + "override"
	// ControlPlaneOverrides is the annotation on every node that does so for whole control planes, one member at a time.
	ControlPlaneOverrides = Prefix + "control-plane-overrides"
	// MaintenanceUID is the annotation on a HostMaintenance with its UID. A copy of the object has another UID.
	MaintenanceUID = Prefix + "maintenance-uid"
	// Finalizer blocks the deletion of a VirtualizedControlPlane or HostMaintenance until cleanup is done.
	Finalizer = Prefix + "cleanup"
)

// Controller is the value of the Component label on controller pods.
const Controller = "controller"

// LeaderLease names the controllers' leader election Lease.
const LeaderLease = "kubevirt-redfish-controller"

// TargetHealthLease names the Lease that shows whether the [TargetHealth] annotations are current.
const TargetHealthLease = "kubevirt-redfish-target-health"

// MemberPriorityClass names the default PriorityClass of members.
const MemberPriorityClass = "kubevirt-redfish-control-plane"
