package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// VirtualizedControlPlane is the control-plane VMs of one target cluster, NAME-0, NAME-1 and so on, with their disks,
// their disruption budget and the credentials of their BMCs.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=vcp
// +kubebuilder:validation:XValidation:rule="self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')",message="the name becomes part of host names: at most 40 letters, digits and dashes"
// +kubebuilder:printcolumn:name=Replicas,type=integer,JSONPath=`.spec.replicas`
// +kubebuilder:printcolumn:name=Healthy,type=integer,JSONPath=`.status.healthyMembers`
// +kubebuilder:printcolumn:name=Disruptions,type=integer,JSONPath=`.status.disruptionsAllowed`
// +kubebuilder:printcolumn:name=Provisioned,type=string,JSONPath=`.status.conditions[?(@.type=="Provisioned")].status`
// +kubebuilder:printcolumn:name=State,type=string,JSONPath=`.status.conditions[?(@.type=="Available")].reason`
// +kubebuilder:printcolumn:name=Preflight,type=string,JSONPath=`.status.conditions[?(@.type=="PreflightPassed")].reason`
// +kubebuilder:printcolumn:name=Hosts,type=string,JSONPath=`.status.conditions[?(@.type=="Placed")].message`,priority=1
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
type VirtualizedControlPlane struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec VirtualizedControlPlaneSpec `json:"spec"`
	// +optional
	Status VirtualizedControlPlaneStatus `json:"status,omitzero"`
}

// VirtualizedControlPlaneList is a list of them.
//
// +kubebuilder:object:root=true
type VirtualizedControlPlaneList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []VirtualizedControlPlane `json:"items"`
}

// VirtualizedControlPlaneSpec says what the members are. A change that needs their restart is rolled out one member at a
// time, while all others are healthy.
//
// +kubebuilder:validation:XValidation:rule="self.networks.all(n, !has(n.macAddresses) || size(n.macAddresses) >= self.replicas)",message="macAddresses needs an address for each member"
// +kubebuilder:validation:XValidation:rule="!has(self.bmc.secretNames) || size(self.bmc.secretNames) == 1 || size(self.bmc.secretNames) >= self.replicas",message="bmc.secretNames needs one Secret for all members, or one for each"
// +kubebuilder:validation:XValidation:rule="self.architecture != 'arm64' || self.firmware == 'UEFI'",message="arm64 has the firmware UEFI alone"
// +kubebuilder:validation:XValidation:rule="self.architecture != 's390x' || self.firmware == 'BIOS'",message="s390x has no UEFI: set firmware to BIOS"
type VirtualizedControlPlaneSpec struct {
	// Replicas is the number of members. When it is lowered, a VM is deleted only once it has left etcd: the target says so
	// (health.target), or the VM's annotation kubevirt-redfish.io/left-etcd is "true".
	// +kubebuilder:validation:Enum=1;3;5
	// +kubebuilder:default=3
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	Replicas int32 `json:"replicas,omitempty"`
	// CPU is the number of cores of each member.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=512
	// +kubebuilder:default=8
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	CPU uint32 `json:"cpu,omitempty"`
	// DedicatedCPUs pins each core to one of the host, which needs its CPU manager.
	DedicatedCPUs bool `json:"dedicatedCPUs,omitempty"`
	// Memory is what each guest sees.
	// +kubebuilder:default="16Gi"
	Memory Size `json:"memory,omitempty"`
	// Hugepages is the size of the host's huge pages that back the memory; ordinary pages without.
	// +kubebuilder:validation:Enum="2Mi";"1Gi"
	Hugepages string `json:"hugepages,omitempty"`
	// Architecture of members and their hosts.
	// +kubebuilder:validation:Enum=amd64;arm64;s390x
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	// +kubebuilder:default=amd64
	Architecture string `json:"architecture,omitempty"`
	// Firmware is written when a member is made and when this field changes; in between Redfish clients may choose another.
	// +kubebuilder:default=UEFI
	Firmware Firmware `json:"firmware,omitempty"`
	// RootDisk is the blank disk that the installer writes, /dev/vda.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed; to have more room, expand the members' claims"
	// +kubebuilder:default={}
	// +optional
	RootDisk Disk `json:"rootDisk,omitzero"`
	// DataDisks are more blank disks, as one for etcd. The guest finds each as /dev/disk/by-id/virtio-NAME.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	DataDisks []DataDisk `json:"dataDisks,omitempty"`
	// Networks give each member an interface. Installers know a member by the first one.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule="size(self.filter(n, !has(n.networkAttachmentDefinition))) <= 1",message="there is one pod network: the others need a networkAttachmentDefinition"
	// +kubebuilder:default={{name: default}}
	Networks []Network `json:"networks,omitempty"`
	// +kubebuilder:default={}
	// +optional
	Placement Placement `json:"placement,omitzero"`
	// PriorityClassName is that of the members' pods.
	PriorityClassName string `json:"priorityClassName,omitempty"`
	// TerminationGracePeriodSeconds is how long a guest may take to shut down.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:default=300
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	TerminationGracePeriodSeconds int64 `json:"terminationGracePeriodSeconds,omitempty"`
	// +optional
	Readiness Readiness `json:"readiness,omitzero"`
	// +kubebuilder:default={}
	// +optional
	Health Health `json:"health,omitzero"`
	// +kubebuilder:default={}
	// +optional
	BMC BMC `json:"bmc,omitzero"`
	// +optional
	Cluster Cluster `json:"cluster,omitzero"`
	// Template is a strategic merge patch over spec.template of each VM, for all that has no field here. Disks, interfaces,
	// volumes and networks are merged by their names.
	// +kubebuilder:pruning:PreserveUnknownFields
	Template *runtime.RawExtension `json:"template,omitempty"`
	// Start powers members on when they are made. Without it they wait for a Redfish client, as installers expect.
	Start bool `json:"start,omitempty"`
	// DeletionPolicy says what becomes of the disks of members that are deleted, with this object or by scaling down. A later
	// member of the same name uses retained disks again.
	// +kubebuilder:default=Retain
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
	// AcceptedRules are rules of `kubevirt-redfish lint`, as pinned-disk, that the condition Compliant leaves out.
	// +listType=set
	// +kubebuilder:validation:items:Enum=members;disruption-budget;shared-host;shared-disk-host;live-migration;eviction-strategy;run-strategy;template-labels;readiness-probe;anti-affinity;firmware;mac-address;pinned-disk;termination-grace-period
	AcceptedRules []string `json:"acceptedRules,omitempty"`
}

// Size is an amount of bytes with its unit, as 16Gi.
//
// +kubebuilder:validation:MaxLength=12
// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$`
type Size string

// Quantity is the amount; 0 for the empty one, and for what the API server would have refused.
func (s Size) Quantity() resource.Quantity {
	q, _ := resource.ParseQuantity(string(s))
	return q
}

// Firmware is what members boot with.
//
// +kubebuilder:validation:Enum=UEFI;UEFISecureBoot;BIOS
type Firmware string

// The firmwares.
const (
	FirmwareUEFI       Firmware = "UEFI"
	FirmwareSecureBoot Firmware = "UEFISecureBoot"
	FirmwareBIOS       Firmware = "BIOS"
)

// DeletionPolicy says whether disks outlive their members.
//
// +kubebuilder:validation:Enum=Retain;Delete
type DeletionPolicy string

// The policies.
const (
	RetainDisks DeletionPolicy = "Retain"
	DeleteDisks DeletionPolicy = "Delete"
)

// Disk is a blank DataVolume for each member.
type Disk struct {
	// +kubebuilder:default="120Gi"
	Size Size `json:"size,omitempty"`
	// StorageClassName is the cluster's default unless it is set.
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// AccessMode is that of the class's StorageProfile unless it is set.
	// +kubebuilder:validation:Enum=ReadWriteOnce;ReadWriteOncePod;ReadWriteMany
	AccessMode corev1.PersistentVolumeAccessMode `json:"accessMode,omitempty"`
	// VolumeMode is that of the class's StorageProfile unless it is set.
	// +kubebuilder:validation:Enum=Block;Filesystem
	VolumeMode corev1.PersistentVolumeMode `json:"volumeMode,omitempty"`
}

// DataDisk is a disk beside the root disk.
//
// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed; to have more room, expand the members' claims"
type DataDisk struct {
	// Name is the disk's serial number too.
	// +kubebuilder:validation:MaxLength=20
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self != 'root' && !self.startsWith('kubevirt-redfish')",message="is the name of another disk"
	Name string `json:"name"`
	Disk `json:",inline"`
}

// Network is an interface of each member.
//
// +kubebuilder:validation:XValidation:rule="!has(self.binding) || self.binding != 'masquerade' || !has(self.networkAttachmentDefinition)",message="masquerade is for the pod network"
// +kubebuilder:validation:XValidation:rule="!has(self.binding) || self.binding != 'sriov' || has(self.networkAttachmentDefinition)",message="sriov needs a networkAttachmentDefinition"
type Network struct {
	// Name of the interface in the VM.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// NetworkAttachmentDefinition is NAME or NAMESPACE/NAME; the pod network without.
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$`
	NetworkAttachmentDefinition string `json:"networkAttachmentDefinition,omitempty"`
	// Binding is bridge, masquerade, sriov or the name of a binding plugin, as l2bridge. The default is bridge, on the pod
	// network masquerade.
	// +kubebuilder:validation:MaxLength=63
	Binding string `json:"binding,omitempty"`
	// MACAddresses are those of the members, in their order. Without them each follows from the namespace and the names of
	// member and network.
	// +listType=set
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:Pattern=`^[0-9a-fA-F][02468aceACE](:[0-9a-fA-F]{2}){5}$`
	MACAddresses []string `json:"macAddresses,omitempty"`
}

// Placement says on which hosts members run.
type Placement struct {
	// NodeSelector is labels that their hosts have.
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:XValidation:rule="self.all(t, !has(t.tolerationSeconds) || t.tolerationSeconds >= 0 && t.tolerationSeconds <= 1000000000)",message="tolerationSeconds is out of range"
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`
	// AntiAffinity Required never puts two members into one domain: without a spare one a drained member waits for its host.
	// Preferred starts it beside another member then, and the loss of that host takes both.
	// +kubebuilder:default=Required
	AntiAffinity AntiAffinity `json:"antiAffinity,omitempty"`
	// TopologyKey is the label of nodes whose values are the domains.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:default="kubernetes.io/hostname"
	TopologyKey string `json:"topologyKey,omitempty"`
	// TopologySpreadConstraints without a labelSelector select the members.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.maxSkew > 0 && c.maxSkew <= 1000 && (!has(c.minDomains) || c.minDomains > 0 && c.minDomains <= 1000))",message="maxSkew and minDomains are between 1 and 1000"
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`
}

// AntiAffinity says how strictly members keep apart.
//
// +kubebuilder:validation:Enum=Required;Preferred
type AntiAffinity string

// The anti-affinities.
const (
	AntiAffinityRequired  AntiAffinity = "Required"
	AntiAffinityPreferred AntiAffinity = "Preferred"
)

// Readiness is the probe of each guest, through its agent. The disruption budget counts the members that pass it.
type Readiness struct {
	// Exec is a command that the agent runs in the guest, as a check of etcd. Without it the agent is pinged.
	// +listType=atomic
	Exec []string `json:"exec,omitempty"`
	// InitialDelaySeconds is 120 unless it is set.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	InitialDelaySeconds int32 `json:"initialDelaySeconds,omitempty"`
	// PeriodSeconds is 20 unless it is set.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	PeriodSeconds int32 `json:"periodSeconds,omitempty"`
	// TimeoutSeconds is 10 unless it is set.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
	// FailureThreshold is 3 unless it is set.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	FailureThreshold int32 `json:"failureThreshold,omitempty"`
	// SuccessThreshold is 3 unless it is set.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	SuccessThreshold int32 `json:"successThreshold,omitempty"`
}

// Health says when a member counts, so that another one may be disturbed.
type Health struct {
	// Stabilization is how long a member has to be ready, with its guest agent connected.
	// +kubebuilder:default="1m"
	Stabilization Duration `json:"stabilization,omitempty"`
	// StartTimeout is how long a guest may run without being ready before that is reported.
	// +kubebuilder:default="10m"
	StartTimeout Duration `json:"startTimeout,omitempty"`
	// InstallTimeout is how long a member that is being installed keeps its host from being drained.
	// +kubebuilder:default="1h"
	InstallTimeout Duration `json:"installTimeout,omitempty"`
	// Target has the target cluster asked as well, about its API server and each member's etcd.
	Target *Target `json:"target,omitempty"`
}

// Target is how the target cluster is asked.
type Target struct {
	// SecretName names a Secret of this namespace whose key kubeconfig is that of a user who may only read.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName"`
	// Interval is the time between two looks, a second at least.
	// +kubebuilder:default="10s"
	Interval Duration `json:"interval,omitempty"`
}

// BMC says how Redfish clients reach the members.
type BMC struct {
	// URL is where installers reach the Redfish service, as https://bmc.apps.example.com; the controller's --bmc-url without.
	// +kubebuilder:validation:MaxLength=300
	// +kubebuilder:validation:Pattern=`^https?://[-a-zA-Z0-9.:\[\]]+/?$`
	URL string `json:"url,omitempty"`
	// SecretNames name Secrets of this namespace with username and password, labelled kubevirt-redfish.io/bmc-credentials=true:
	// one for all members, or one for each. Without them each member gets a Secret MEMBER-bmc with a random password.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	SecretNames []string `json:"secretNames,omitempty"`
	// Labels are put on the VMs, for the vm_selector of a chassis.
	// +kubebuilder:default={"redfish-enabled": "true"}
	Labels map[string]string `json:"labels,omitempty"`
	// ResetProtection says what the BMC does when a client powers a ready member off, restarts or pauses it while another
	// one is down: nothing, log a warning, or refuse with 409.
	// +kubebuilder:validation:Enum="Off";Warn;Refuse
	// +kubebuilder:default=Warn
	ResetProtection string `json:"resetProtection,omitempty"`
}

// Cluster is what preflight checks, and snippets say, of the target cluster. It changes no VM.
type Cluster struct {
	// Domain is the target's name with its base domain: api, api-int and *.apps are looked up below it.
	// +kubebuilder:validation:MaxLength=230
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Domain string `json:"domain,omitempty"`
	// APIVIPs are the addresses of api and api-int.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	APIVIPs []IP `json:"apiVIPs,omitempty"`
	// IngressVIPs are the addresses of *.apps.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	IngressVIPs []IP `json:"ingressVIPs,omitempty"`
}

// IP is an address of IPv4 or IPv6.
//
// +kubebuilder:validation:MaxLength=45
// +kubebuilder:validation:XValidation:rule="isIP(self)",message="is no IP address"
type IP string
