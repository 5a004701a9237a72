package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// HostMaintenance drains nodes one at a time, holds each for maintenance and returns it to service, so that no control
// plane has more than one member down. Only one HostMaintenance works on a node at any time. Deleting it aborts it.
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

// HostMaintenanceList is a list of HostMaintenances.
//
// +kubebuilder:object:root=true
type HostMaintenanceList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []HostMaintenance `json:"items"`
}

// HostMaintenanceSpec selects nodes and how to maintain them. Only hosts, hostSelector and order are immutable.
//
// +kubebuilder:validation:XValidation:rule="has(self.hosts) != has(self.hostSelector)",message="set exactly one of hosts and hostSelector"
// +kubebuilder:validation:XValidation:rule="has(self.hosts) == has(oldSelf.hosts)",message="hosts cannot be changed"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.abort) || !oldSelf.abort || has(self.abort) && self.abort",message="abort cannot be undone"
type HostMaintenanceSpec struct {
	// Hosts lists node names.
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	Hosts []string `json:"hosts,omitempty"`
	// HostSelector selects nodes by label. It is evaluated once, at the start.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	HostSelector *metav1.LabelSelector `json:"hostSelector,omitempty"`
	// Order is Listed (by name with hostSelector) or FewestMembers, which starts with spare nodes so that members move
	// to finished ones.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	// +kubebuilder:default=Listed
	Order HostOrder `json:"order,omitempty"`
	// +kubebuilder:default={until: Released}
	// +optional
	Hold Hold `json:"hold,omitzero"`
	// +kubebuilder:default={}
	// +optional
	Timeouts Timeouts `json:"timeouts,omitzero"`
	// OnFailure is Stop or Skip. Skip goes on after a failed node, and moves blocked nodes behind those that can be
	// drained. A node left cordoned always stops the maintenance.
	// +kubebuilder:default=Stop
	OnFailure FailurePolicy `json:"onFailure,omitempty"`
	// AllowDowntime permits shutting down members of control planes that have a single member, or no quorum.
	AllowDowntime bool `json:"allowDowntime,omitempty"`
	// DeleteBarePods permits evicting pods that nothing would create again: those without a controller, and those of
	// VMIs that have no VM and would not migrate. Otherwise a node waits until such pods are gone.
	DeleteBarePods bool `json:"deleteBarePods,omitempty"`
	// Rebalance finishes by restarting, one at a time, members that share a node while another node is free.
	Rebalance bool `json:"rebalance,omitempty"`
	// Paused finishes the current node and does not start the next.
	Paused bool `json:"paused,omitempty"`
	// Abort ends the maintenance and removes its cordon.
	Abort bool `json:"abort,omitempty"`
}

// HostOrder is the order in which nodes are drained.
//
// +kubebuilder:validation:Enum=Listed;FewestMembers
type HostOrder string

// HostOrder values.
const (
	OrderListed        HostOrder = "Listed"
	OrderFewestMembers HostOrder = "FewestMembers"
)

// FailurePolicy is what happens after a node fails.
//
// +kubebuilder:validation:Enum=Stop;Skip
type FailurePolicy string

// FailurePolicy values.
const (
	StopOnFailure FailurePolicy = "Stop"
	SkipOnFailure FailurePolicy = "Skip"
)

// Hold sets how long a drained node stays cordoned. Annotating the HostMaintenance with
// kubevirt-redfish.io/release=NODE ends any hold.
//
// +kubebuilder:validation:XValidation:rule="(self.until == 'Elapsed') == has(self.duration)",message="duration must be set if and only if until is Elapsed"
type Hold struct {
	// Until is Released (by annotation only), Elapsed (after duration) or Rebooted (the node's boot ID changes).
	// +kubebuilder:default=Released
	Until    HoldEnd  `json:"until,omitempty"`
	Duration Duration `json:"duration,omitempty"`
}

// HoldEnd is what ends a hold.
//
// +kubebuilder:validation:Enum=Released;Elapsed;Rebooted
type HoldEnd string

// HoldEnd values.
const (
	UntilReleased HoldEnd = "Released"
	UntilElapsed  HoldEnd = "Elapsed"
	UntilRebooted HoldEnd = "Rebooted"
)

// Timeouts limits each step. A node that exceeds one fails. 0s means no limit.
type Timeouts struct {
	// Check limits the wait until the node is safe to drain. With onFailure Skip, it runs only while all remaining
	// nodes are blocked, and then fails them all.
	// +kubebuilder:default="2h"
	Check Duration `json:"check,omitempty"`
	// Drain limits pod eviction. On timeout the node is uncordoned.
	// +kubebuilder:default="30m"
	Drain Duration `json:"drain,omitempty"`
	// Hold limits the hold. On timeout the node stays cordoned.
	// +kubebuilder:default="0s"
	Hold Duration `json:"hold,omitempty"`
	// Return limits the wait for a ready node and healthy members.
	// +kubebuilder:default="1h"
	Return Duration `json:"return,omitempty"`
}

// HostMaintenanceStatus records progress, from which a restarted controller resumes.
type HostMaintenanceStatus struct {
	// ObservedGeneration is the generation last reconciled.
	ObservedGeneration int64            `json:"observedGeneration,omitempty"`
	Phase              MaintenancePhase `json:"phase,omitempty"`
	// Progress counts finished nodes, such as 1/3.
	Progress string `json:"progress,omitempty"`
	// Message describes the current action or wait.
	Message string `json:"message,omitempty"`
	// Warnings lists risks and possible delays.
	// +listType=atomic
	Warnings []string `json:"warnings,omitempty"`
	// Hosts lists the nodes in processing order, which onFailure Skip can change.
	// +listType=atomic
	Hosts []HostStatus `json:"hosts,omitempty"`
	// Rebalanced lists the members chosen for a final restart.
	// +listType=atomic
	Rebalanced []DisplacedMember `json:"rebalanced,omitempty"`
	// Conditions are Held, Complete and Failed.
	// +listType=map
	// +listMapKey=type
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// The conditions of a HostMaintenance.
const (
	// ConditionHeld means that a node is drained, and stays cordoned for your work. The message names it.
	ConditionHeld = "Held"
	// ConditionComplete means that all nodes are done.
	ConditionComplete = "Complete"
	// ConditionFailed means that the maintenance has failed or was aborted. The reason says which.
	ConditionFailed = "Failed"
)

// MaintenancePhase is Running, Paused, Succeeded, Failed or Aborted.
type MaintenancePhase string

// MaintenancePhase values.
const (
	MaintenanceRunning   MaintenancePhase = "Running"
	MaintenancePaused    MaintenancePhase = "Paused"
	MaintenanceSucceeded MaintenancePhase = "Succeeded"
	MaintenanceFailed    MaintenancePhase = "Failed"
	MaintenanceAborted   MaintenancePhase = "Aborted"
)

// Ended reports whether no further node will be started.
func (p MaintenancePhase) Ended() bool {
	return p == MaintenanceSucceeded || p == MaintenanceFailed || p == MaintenanceAborted
}

// HostStatus is the progress of one node.
type HostStatus struct {
	// Name of the node.
	Name string   `json:"name"`
	Step HostStep `json:"step"`
	// Since is when the step began.
	Since *metav1.MicroTime `json:"since,omitempty"`
	// Message explains a failure.
	Message string `json:"message,omitempty"`
	// WasCordoned is true if the node was already cordoned. That cordon is kept.
	WasCordoned bool `json:"wasCordoned,omitempty"`
	// BootID is the node's boot ID when the hold began.
	BootID string `json:"bootID,omitempty"`
	// Members lists the members that ran on the node.
	// +listType=atomic
	Members []DisplacedMember `json:"members,omitempty"`
}

// HostStep is Queued, Checking, Draining, Holding, Returning, Done or Failed.
type HostStep string

// HostStep values, in order.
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
	// Namespace of the VM.
	Namespace string `json:"namespace"`
	// ControlPlane is the name of its control plane.
	ControlPlane string `json:"controlPlane"`
	// Name of the VM.
	Name string `json:"name"`
	// Instance is the UID of the VMI to evict.
	Instance types.UID `json:"instance,omitempty"`
	// Sick is true if the member was already unhealthy or stalled, or is evicted without regard to quorum. Its recovery
	// is not awaited.
	Sick bool `json:"sick,omitempty"`
}
