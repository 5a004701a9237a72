package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// VirtualizedControlPlaneStatus is the last observed state.
type VirtualizedControlPlaneStatus struct {
	// ObservedGeneration is the generation last reconciled. It is -1 until the controller has seen the object, so that Helm
	// and Flux do not take a new one for ready.
	// +kubebuilder:default=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// HealthyMembers counts members in phase Healthy.
	// +optional
	HealthyMembers int32 `json:"healthyMembers"`
	// DisruptionsAllowed is 1 while a member is healthy and none would block a drain, else 0.
	// +optional
	DisruptionsAllowed int32 `json:"disruptionsAllowed"`
	// Message is one line about the most urgent thing: lost quorum, then a drain that waits, then a member that has failed, and
	// then a change that waits. A command in it stands last.
	Message string `json:"message,omitempty"`
	// BlockedSince is when health.startTimeout started for a change that cannot go on. After that time, Stalled is true.
	BlockedSince *metav1.Time `json:"blockedSince,omitempty"`
	// Quorum is what was last known about etcd's quorum, as the reason of Available says it.
	Quorum string `json:"quorum,omitempty"`
	// Rollout is what the controller remembers between two steps of a change. Programs should read the conditions instead.
	Rollout *RolloutStatus `json:"rollout,omitempty"`
	// StartingSince is when the stopped control plane was powered on. It is set while Available has the reason Starting.
	StartingSince *metav1.Time `json:"startingSince,omitempty"`
	// BMCCertificate is the server's current TLS certificate in PEM, with which clients can verify the members' BMCs. It is
	// absent if the controller has not been given the certificate.
	BMCCertificate string `json:"bmcCertificate,omitempty"`
	// Members has the state of each member.
	// +listType=map
	// +listMapKey=name
	Members []MemberStatus `json:"members,omitempty"`
	// Conditions are Ready, Reconciling, Stalled, PreflightPassed, Provisioned, Placed, FailoverReady, Installing, Available,
	// Degraded, Drainable, Progressing, Compliant and EtcdVerified.
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// The conditions of a VirtualizedControlPlane.
const (
	// Ready means that the controller has done what the spec asks. The members may still wait for an installer, be powered
	// off or have failed since, so see `Available` for their health.
	Ready = "Ready"
	// Reconciling means that the controller is working on the spec, or waits for something that may end by itself.
	Reconciling = "Reconciling"
	// Stalled means that the controller cannot do what the spec asks until a person acts.
	Stalled = "Stalled"
	// PreflightPassed means that the hosting cluster has what the spec needs, according to the preflight checks. The
	// controller creates the members even if a check fails.
	PreflightPassed = "PreflightPassed"
	// Provisioned means that the members' VMs, disks and BMC credentials exist, and so does their PodDisruptionBudget.
	Provisioned = "Provisioned"
	// Placed means that each member has a node of its own.
	Placed = "Placed"
	// FailoverReady means that each running member could start on another node if its own were lost, although the other
	// pods from that node compete for the room. It follows the cluster within five minutes.
	FailoverReady = "FailoverReady"
	// Installing means that a member is being installed, or is waiting for an installer.
	Installing = "Installing"
	// Available means that a quorum of members is known to work. The status is unknown if there is no evidence either way.
	Available = "Available"
	// Degraded means that a member that should be healthy is not, or an etcd voter that is not a member fails.
	Degraded = "Degraded"
	// Drainable means that no member would make a drain of its node wait.
	Drainable = "Drainable"
	// Progressing means that a change of the spec or a requested restart has not yet reached all members.
	Progressing = "Progressing"
	// Compliant means that the members follow the rules of `kubevirt-redfish lint`. Its warnings do not count.
	Compliant = "Compliant"
	// EtcdVerified means that the controller asks the target cluster about etcd, so a member with a failed etcd does not
	// count as healthy.
	EtcdVerified = "EtcdVerified"
)

// MemberStatus is the state of one VM.
type MemberStatus struct {
	// Name of the VM.
	Name  string      `json:"name"`
	Phase MemberPhase `json:"phase"`
	// Cause identifies why the member is not healthy, for example AgentDisconnected.
	Cause string `json:"cause,omitempty"`
	// Message explains why the member is not healthy.
	Message string `json:"message,omitempty"`
	// Host is the node that it runs on.
	Host string `json:"host,omitempty"`
	// Instance is the UID of its VirtualMachineInstance.
	Instance types.UID `json:"instance,omitempty"`
	// ReadySince is when it began to pass all checks.
	ReadySince *metav1.Time `json:"readySince,omitempty"`
	// GuestAgent is true while the guest agent is connected.
	GuestAgent bool `json:"guestAgent,omitempty"`
	// Agentless is true if the guest has never run a guest agent, so that its health rests on the target cluster alone.
	Agentless bool `json:"agentless,omitempty"`
	// VM is the UID of its VirtualMachine. It outlasts the VM's deletion.
	VM types.UID `json:"vm,omitempty"`
	// Revision is the template revision of that VirtualMachine.
	Revision string `json:"revision,omitempty"`
	// Data is what its disks may contain.
	Data MemberData `json:"data,omitempty"`
	// Disks are the PVCs that it must come back with.
	// +listType=atomic
	Disks []MemberDisk `json:"disks,omitempty"`
	// RootVolume is the UID of the PersistentVolumeClaim that Installed refers to.
	RootVolume types.UID `json:"rootVolume,omitempty"`
	// Installed is true from its first healthy boot from disk until it boots an installer again or gets a blank root disk.
	Installed bool `json:"installed,omitempty"`
	// InstallingSince is when installTimeout started.
	InstallingSince *metav1.Time `json:"installingSince,omitempty"`
	// LastDisruption is when it last stopped being healthy.
	LastDisruption *metav1.Time `json:"lastDisruption,omitempty"`
	// TransitSince is when health.startTimeout started for a pending, stopping or migrating member, unless its pod shows that.
	TransitSince *metav1.Time `json:"transitSince,omitempty"`
	// HungSince is when health.restartAfter started: since then it has been unhealthy and has failed its guest checks.
	HungSince *metav1.Time `json:"hungSince,omitempty"`
	// RestartedInstance is the UID of the VirtualMachineInstance that health.restartAfter has chosen to restart. No other
	// is chosen until the member has been healthy again.
	RestartedInstance types.UID `json:"restartedInstance,omitempty"`
	// UserDataProblem is why the Secret with its user data would keep it from starting.
	UserDataProblem string `json:"userDataProblem,omitempty"`
	// Addresses are the IP addresses of its interfaces.
	// +listType=atomic
	Addresses []string `json:"addresses,omitempty"`
	// KnownAddresses are the addresses that it should keep across a restart. A rollout stops if it has none of them.
	// +listType=atomic
	KnownAddresses []string `json:"knownAddresses,omitempty"`
	// MACAddress belongs to the first interface. Use it as the installer's bootMACAddress.
	MACAddress string `json:"macAddress,omitempty"`
	// BMCAddress is in Metal3 format: redfish-virtualmedia+https://HOST/redfish/v1/Systems/NAMESPACE.NAME. Like BMCSecretName,
	// it may appear a moment after a new member, and is there once Provisioned is true.
	BMCAddress string `json:"bmcAddress,omitempty"`
	// BMCSecretName names the Secret in this namespace with its BMC credentials.
	BMCSecretName string `json:"bmcSecretName,omitempty"`
}

// MemberDisk identifies the PersistentVolumeClaim of one disk.
type MemberDisk struct {
	// Name of the disk in the VM.
	Name string `json:"name"`
	// ClaimName names its PersistentVolumeClaim.
	ClaimName string `json:"claimName"`
	// UID of the PVC. It is empty if the PVC was already missing when the member was first observed.
	UID types.UID `json:"uid,omitempty"`
	// Instance is the UID of the VirtualMachineInstance that runs on the PVC.
	Instance types.UID `json:"instance,omitempty"`
}

// MemberData is Blank, FirstInstallation or Used.
type MemberData string

// MemberData values.
const (
	// DataBlank means that the controller created the disks and no guest has run on them.
	DataBlank MemberData = "Blank"
	// DataFirstInstallation means that the disks were blank less than installTimeout ago, and that no system has booted from them.
	DataFirstInstallation MemberData = "FirstInstallation"
	// DataUsed means that the disks may contain data. It includes every case that is not known to be one of the others.
	DataUsed MemberData = "Used"
)

// MemberPhase is Missing, Off, Pending, Installing, Stalled, Starting, Healthy, Unhealthy, Unknown, Migrating, Stopping,
// Lost or Leaving.
type MemberPhase string

// MemberPhase values.
const (
	// MemberMissing has no VM.
	MemberMissing MemberPhase = "Missing"
	// MemberOff is powered off on purpose.
	MemberOff MemberPhase = "Off"
	// MemberPending is waiting to run, for example for a node.
	MemberPending MemberPhase = "Pending"
	// MemberInstalling runs an installer, or has never been healthy.
	MemberInstalling MemberPhase = "Installing"
	// MemberStalled has been installing for longer than installTimeout.
	MemberStalled MemberPhase = "Stalled"
	// MemberStarting is running but not yet ready and stable.
	MemberStarting MemberPhase = "Starting"
	// MemberHealthy has passed all checks for the stabilization period.
	MemberHealthy MemberPhase = "Healthy"
	// MemberUnhealthy runs and fails a check.
	MemberUnhealthy MemberPhase = "Unhealthy"
	// MemberUnknown passes its own checks, but the target cluster gives no conclusive answer.
	MemberUnknown MemberPhase = "Unknown"
	// MemberMigrating is being live-migrated.
	MemberMigrating MemberPhase = "Migrating"
	// MemberStopping is shutting down.
	MemberStopping MemberPhase = "Stopping"
	// MemberLost is on a node that is not ready. It may still be running.
	MemberLost MemberPhase = "Lost"
	// MemberLeaving is beyond spec.replicas and has left etcd.
	MemberLeaving MemberPhase = "Leaving"
)

// Reason returns the reason of the Event for a member that enters the phase. For the phases of a degraded member, it is also
// one of the Degraded condition's, such as [ReasonMemberOff].
func (p MemberPhase) Reason() string { return "Member" + string(p) }
