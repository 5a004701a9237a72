package markers

// Cluster is the documented label that names, on a VirtualMachine and on its template, the target cluster whose control
// plane it is a member of.
const Cluster = "vcp-cluster"

// CdDisk is the name of the CD-ROM drive of virtual media in a VirtualMachine's template.
const CdDisk = "kubevirt-redfish-cd"

// Annotations that users put on the VirtualMachines of control planes.
const (
	// Guard, "true" on any member of a control plane that is made by hand, has the eviction guard protect all of them.
	Guard = Prefix + "guard"
	// Stabilization (a duration) and TargetSecret, beside Guard, are what health.stabilization and health.target.secretName
	// are to a VirtualizedControlPlane.
	Stabilization = Prefix + "stabilization"
	TargetSecret  = Prefix + "target-secret"
	// LeftEtcd, "true", lets a member beyond spec.replicas be deleted.
	LeftEtcd = Prefix + "left-etcd"
	// ResetProtection is Warn or Refuse: what the BMC does about a reset that takes this member down while another one with
	// the annotation is down. The controller sets it on the members that are installed.
	ResetProtection = Prefix + "reset-protection"
)

// Annotations that the controller puts on them.
const (
	// Applied is what it has written last, by which it tells its own from what others have added.
	Applied = Prefix + "applied"
	// Revision, on the template and so on instances, is a hash of what it has written there.
	Revision = Prefix + "revision"
	// TargetHealth is what the target cluster has said of the member.
	TargetHealth = Prefix + "target-health"
	// AwaitsHost is "true" while the member finds no host and one that it could use is cordoned.
	AwaitsHost = Prefix + "awaits-host"
)

// Member, a label of the DataVolume of a disk, names the VirtualMachine that it was made for.
const Member = Prefix + "member"

const (
	// Release, an annotation of a HostMaintenance, names the host whose hold is to end.
	Release = Prefix + "release"
	// CordonedBy, an annotation of a Node, names the HostMaintenance whose cordon it has. Both are written together.
	CordonedBy = Prefix + "cordoned-by"
	// Finalizer keeps a VirtualizedControlPlane or a HostMaintenance until what it has done is cleared away.
	Finalizer = Prefix + "cleanup"
)

// Controller is the value of the label Component on the pods of the controllers.
const Controller = "controller"

// LeaderLease is the name of the Lease that their leader holds.
const LeaderLease = "kubevirt-redfish-controller"
