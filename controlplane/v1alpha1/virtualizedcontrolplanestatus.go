package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// VirtualizedControlPlaneStatus is what the controller has seen last.
type VirtualizedControlPlaneStatus struct {
	// ObservedGeneration is that of the spec which this is about.
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
	// HealthyMembers is how many members have the phase Healthy.
	// +optional
	HealthyMembers int32 `json:"healthyMembers"`
	// DisruptionsAllowed is 1 while a healthy member may be evicted, else 0.
	// +optional
	DisruptionsAllowed int32 `json:"disruptionsAllowed"`
	// +listType=map
	// +listMapKey=name
	Members []MemberStatus `json:"members,omitempty"`
	// Conditions are PreflightPassed, Provisioned, Placed, Installing, Available, Degraded, Progressing and Compliant.
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// The conditions of a VirtualizedControlPlane.
const (
	// PreflightPassed says that the hosting cluster has what the spec needs. Nothing waits for it.
	PreflightPassed = "PreflightPassed"
	// Provisioned says that VMs, disks, budget and credentials are there.
	Provisioned = "Provisioned"
	// Placed says that each member has a host of its own.
	Placed = "Placed"
	// Installing says that members are being installed, or wait for that.
	Installing = "Installing"
	// Available says that a quorum of members is healthy.
	Available = "Available"
	// Degraded says that a member which should be healthy by now is not.
	Degraded = "Degraded"
	// Progressing says that a change of the spec has not reached all members.
	Progressing = "Progressing"
	// Compliant says that lint finds nothing.
	Compliant = "Compliant"
)

// MemberStatus is one VM.
type MemberStatus struct {
	// Name of the VM.
	Name  string      `json:"name"`
	Phase MemberPhase `json:"phase"`
	// Message says what keeps it from being healthy.
	Message string `json:"message,omitempty"`
	// Host is the node that it runs on.
	Host string `json:"host,omitempty"`
	// Instance is the UID of its VirtualMachineInstance.
	Instance types.UID `json:"instance,omitempty"`
	// ReadySince is since when it passes all checks.
	ReadySince *metav1.Time `json:"readySince,omitempty"`
	// GuestAgent is true while that is connected.
	GuestAgent bool `json:"guestAgent,omitempty"`
	// Installed is true once it has been healthy from its disk, until it boots an installer again.
	Installed bool `json:"installed,omitempty"`
	// InstallingSince is when installTimeout began to run.
	InstallingSince *metav1.Time `json:"installingSince,omitempty"`
	// LastDisruption is when it last stopped being healthy.
	LastDisruption *metav1.Time `json:"lastDisruption,omitempty"`
	// Addresses are the IP addresses of its interfaces.
	// +listType=atomic
	Addresses []string `json:"addresses,omitempty"`
	// MACAddress is that of its first interface: the installers' bootMACAddress.
	MACAddress string `json:"macAddress,omitempty"`
	// BMCAddress is as Metal3 takes it: redfish-virtualmedia+https://HOST/redfish/v1/Systems/NAMESPACE.NAME.
	BMCAddress string `json:"bmcAddress,omitempty"`
	// BMCSecretName names the Secret of this namespace with its username and password.
	BMCSecretName string `json:"bmcSecretName,omitempty"`
}

// MemberPhase is what a member does: Missing, Off, Pending, Installing, Stalled, Starting, Healthy, Unhealthy, Migrating,
// Stopping, Lost or Leaving.
type MemberPhase string

// The phases.
const (
	// MemberMissing has no VM.
	MemberMissing MemberPhase = "Missing"
	// MemberOff is powered off on purpose.
	MemberOff MemberPhase = "Off"
	// MemberPending is to run and does not yet, as without a host.
	MemberPending MemberPhase = "Pending"
	// MemberInstalling runs an installer, or has never been healthy.
	MemberInstalling MemberPhase = "Installing"
	// MemberStalled has been installing for longer than installTimeout.
	MemberStalled MemberPhase = "Stalled"
	// MemberStarting runs, and is not ready yet or not for long enough.
	MemberStarting MemberPhase = "Starting"
	// MemberHealthy has passed all checks for the time of stabilization.
	MemberHealthy MemberPhase = "Healthy"
	// MemberUnhealthy runs and fails a check.
	MemberUnhealthy MemberPhase = "Unhealthy"
	// MemberMigrating is being moved while it runs.
	MemberMigrating MemberPhase = "Migrating"
	// MemberStopping shuts down.
	MemberStopping MemberPhase = "Stopping"
	// MemberLost is on a host that is not ready. It may well run.
	MemberLost MemberPhase = "Lost"
	// MemberLeaving is beyond spec.replicas and has left etcd.
	MemberLeaving MemberPhase = "Leaving"
)
