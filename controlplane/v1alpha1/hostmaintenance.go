package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// HostMaintenance drains hosts one after another, holds each for the work on it and gives it back, so that no control plane
// has more than one member down. Of all these objects one has a host at a time. Deleting one aborts it.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Cluster,shortName=hm
// +kubebuilder:printcolumn:name=Phase,type=string,JSONPath=`.status.phase`
// +kubebuilder:printcolumn:name=Done,type=string,JSONPath=`.status.progress`
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name=Message,type=string,JSONPath=`.status.message`
type HostMaintenance struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec HostMaintenanceSpec `json:"spec"`
	// +optional
	Status HostMaintenanceStatus `json:"status,omitzero"`
}

// HostMaintenanceList is a list of them.
//
// +kubebuilder:object:root=true
type HostMaintenanceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []HostMaintenance `json:"items"`
}

// HostMaintenanceSpec says which hosts, and how. All but the hosts and their order may be changed while it runs.
//
// +kubebuilder:validation:XValidation:rule="has(self.hosts) != has(self.hostSelector)",message="needs either hosts or hostSelector"
// +kubebuilder:validation:XValidation:rule="has(self.hosts) == has(oldSelf.hosts)",message="the hosts cannot be changed"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort",message="abort cannot be taken back"
type HostMaintenanceSpec struct {
	// Hosts are names of nodes.
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	Hosts []string `json:"hosts,omitempty"`
	// HostSelector selects nodes, once, at the beginning.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	HostSelector *metav1.LabelSelector `json:"hostSelector,omitempty"`
	// Order is Listed (selected hosts: by name) or FewestMembers, which does spare hosts first, so that members move to hosts
	// that are done.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	// +kubebuilder:default=Listed
	Order HostOrder `json:"order,omitempty"`
	// +kubebuilder:default={until: Released}
	// +optional
	Hold Hold `json:"hold,omitzero"`
	// +kubebuilder:default={}
	// +optional
	Timeouts Timeouts `json:"timeouts,omitzero"`
	// OnFailure says whether the hosts after a failed one are done. One that stays cordoned stops it in any case.
	// +kubebuilder:default=Stop
	OnFailure FailurePolicy `json:"onFailure,omitempty"`
	// AllowDowntime lets control planes of one member go down with their host.
	AllowDowntime bool `json:"allowDowntime,omitempty"`
	// Rebalance restarts, at the end and one at a time, members that share a host while another host is free.
	Rebalance bool `json:"rebalance,omitempty"`
	// Paused begins no other host; the one that is begun is finished.
	Paused bool `json:"paused,omitempty"`
	// Abort ends it and takes its cordon away.
	Abort bool `json:"abort,omitempty"`
}

// HostOrder is the order in which hosts are done.
//
// +kubebuilder:validation:Enum=Listed;FewestMembers
type HostOrder string

// The orders.
const (
	OrderListed        HostOrder = "Listed"
	OrderFewestMembers HostOrder = "FewestMembers"
)

// FailurePolicy is what follows a failed host.
//
// +kubebuilder:validation:Enum=Stop;Skip
type FailurePolicy string

// The policies.
const (
	StopOnFailure FailurePolicy = "Stop"
	SkipOnFailure FailurePolicy = "Skip"
)

// Hold says how long a drained host stays cordoned. The annotation kubevirt-redfish.io/release of this object, with the
// host's name, ends each kind of hold.
//
// +kubebuilder:validation:XValidation:rule="(self.until == 'Elapsed') == has(self.duration)",message="until: Elapsed and duration go together"
type Hold struct {
	// Until is Released (by the annotation alone), Elapsed (duration) or Rebooted (the node has another boot ID).
	// +kubebuilder:default=Released
	Until    HoldEnd  `json:"until,omitempty"`
	Duration Duration `json:"duration,omitempty"`
}

// HoldEnd is what ends a hold.
//
// +kubebuilder:validation:Enum=Released;Elapsed;Rebooted
type HoldEnd string

// The ends.
const (
	UntilReleased HoldEnd = "Released"
	UntilElapsed  HoldEnd = "Elapsed"
	UntilRebooted HoldEnd = "Rebooted"
)

// Timeouts are how long each step of a host may take before the host has failed; 0s is for ever.
type Timeouts struct {
	// Check is for control planes to be able to spare the host.
	// +kubebuilder:default="2h"
	Check Duration `json:"check,omitempty"`
	// Drain is for its pods to go. After it the host is uncordoned.
	// +kubebuilder:default="30m"
	Drain Duration `json:"drain,omitempty"`
	// Hold is for the hold to end. After it the host stays cordoned.
	// +kubebuilder:default="0s"
	Hold Duration `json:"hold,omitempty"`
	// Return is for the host to be ready and its members to be healthy.
	// +kubebuilder:default="1h"
	Return Duration `json:"return,omitempty"`
}

// HostMaintenanceStatus is all that a controller needs to go on.
type HostMaintenanceStatus struct {
	// ObservedGeneration is that of the spec which this is about.
	ObservedGeneration int64            `json:"observedGeneration,omitempty"`
	Phase              MaintenancePhase `json:"phase,omitempty"`
	// Progress is the hosts that are done, of all, as 1/3.
	Progress string `json:"progress,omitempty"`
	// Message says what it does or waits for.
	Message string `json:"message,omitempty"`
	// Warnings are about what may get in its way.
	// +listType=atomic
	Warnings []string `json:"warnings,omitempty"`
	// Hosts are in the order in which they are done.
	// +listType=atomic
	Hosts []HostStatus `json:"hosts,omitempty"`
	// Rebalanced are the members that were chosen for a restart at the end.
	// +listType=atomic
	Rebalanced []DisplacedMember `json:"rebalanced,omitempty"`
}

// MaintenancePhase is Running, Paused, or one of the ends Succeeded, Failed and Aborted.
type MaintenancePhase string

// The phases.
const (
	MaintenanceRunning   MaintenancePhase = "Running"
	MaintenancePaused    MaintenancePhase = "Paused"
	MaintenanceSucceeded MaintenancePhase = "Succeeded"
	MaintenanceFailed    MaintenancePhase = "Failed"
	MaintenanceAborted   MaintenancePhase = "Aborted"
)

// Ended reports whether no other host will be begun.
func (p MaintenancePhase) Ended() bool {
	return p == MaintenanceSucceeded || p == MaintenanceFailed || p == MaintenanceAborted
}

// HostStatus is how far one host is.
type HostStatus struct {
	Name string   `json:"name"`
	Step HostStep `json:"step"`
	// Since is when the step began.
	Since *metav1.MicroTime `json:"since,omitempty"`
	// Message says why it has failed.
	Message string `json:"message,omitempty"`
	// WasCordoned is true when somebody else had cordoned it. That cordon stays.
	WasCordoned bool `json:"wasCordoned,omitempty"`
	// BootID is the node's at the beginning of the hold.
	BootID string `json:"bootID,omitempty"`
	// Members are those that ran on it.
	// +listType=atomic
	Members []DisplacedMember `json:"members,omitempty"`
}

// HostStep is Queued, Checking, Draining, Holding, Returning, or one of the ends Done and Failed.
type HostStep string

// The steps, in their order.
const (
	HostQueued    HostStep = "Queued"
	HostChecking  HostStep = "Checking"
	HostDraining  HostStep = "Draining"
	HostHolding   HostStep = "Holding"
	HostReturning HostStep = "Returning"
	HostDone      HostStep = "Done"
	HostFailed    HostStep = "Failed"
)

// DisplacedMember is a member of a control plane that a maintenance restarts.
type DisplacedMember struct {
	Namespace    string `json:"namespace"`
	ControlPlane string `json:"controlPlane"`
	Name         string `json:"name"`
	// Instance is the UID of the VirtualMachineInstance that has to go.
	Instance types.UID `json:"instance,omitempty"`
	// Sick is true of one that was so before: it is not waited for.
	Sick bool `json:"sick,omitempty"`
}
