package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
)

// VirtualizedControlPlane manages the control plane VMs (members) of one target cluster, named NAME-0, NAME-1 and so
// on, with their disks, PodDisruptionBudget and BMC credentials.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:shortName=vcp
// +kubebuilder:validation:XValidation:rule="self.metadata.name.matches('^[a-z0-9]([-a-z0-9]{0,38}[a-z0-9])?$')",message="the name is used in hostnames: use at most 40 lowercase letters, digits and dashes"
// +kubebuilder:printcolumn:name=Replicas,type=integer,JSONPath=`.spec.replicas`
// +kubebuilder:printcolumn:name=Healthy,type=integer,JSONPath=`.status.healthyMembers`
// +kubebuilder:printcolumn:name=Drainable,type=string,JSONPath=`.status.conditions[?(@.type=="Drainable")].status`
// +kubebuilder:printcolumn:name=Provisioned,type=string,JSONPath=`.status.conditions[?(@.type=="Provisioned")].status`
// +kubebuilder:printcolumn:name=State,type=string,JSONPath=`.status.conditions[?(@.type=="Available")].reason`
// +kubebuilder:printcolumn:name=Preflight,type=string,JSONPath=`.status.conditions[?(@.type=="PreflightPassed")].reason`,priority=1
// +kubebuilder:printcolumn:name=Hosts,type=string,JSONPath=`.status.conditions[?(@.type=="Placed")].message`,priority=1
// +kubebuilder:printcolumn:name=Age,type=date,JSONPath=`.metadata.creationTimestamp`
// +kubebuilder:printcolumn:name=Ready,type=string,JSONPath=`.status.conditions[?(@.type=="Ready")].status`,priority=1
// +kubebuilder:printcolumn:name=Progressing,type=string,JSONPath=`.status.conditions[?(@.type=="Progressing")].reason`,priority=1
// +kubebuilder:printcolumn:name=Message,type=string,JSONPath=`.status.message`
type VirtualizedControlPlane struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec VirtualizedControlPlaneSpec `json:"spec"`
	// +optional
	// +kubebuilder:default={}
	Status VirtualizedControlPlaneStatus `json:"status,omitzero"`
}

// VirtualizedControlPlaneList is a list of VirtualizedControlPlanes.
//
// +kubebuilder:object:root=true
type VirtualizedControlPlaneList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []VirtualizedControlPlane `json:"items"`
}

// VirtualizedControlPlaneSpec describes the members. A change that needs a restart is rolled out one member at a time,
// while all others are healthy.
//
// +kubebuilder:validation:XValidation:rule="self.networks.all(n, !has(n.macAddresses) || size(n.macAddresses) >= self.replicas)",message="macAddresses needs an address for each member"
// +kubebuilder:validation:XValidation:rule="!has(self.bmc.secretNames) || size(self.bmc.secretNames) == 1 || size(self.bmc.secretNames) >= self.replicas",message="bmc.secretNames needs one Secret for all members, or one for each"
// +kubebuilder:validation:XValidation:rule="!has(self.userData) || size(self.userData.secretNames) == 1 || size(self.userData.secretNames) >= self.replicas",message="userData.secretNames needs one Secret for all members, or one for each"
// +kubebuilder:validation:XValidation:rule="self.architecture != 'arm64' || self.firmware == 'UEFI'",message="arm64 requires firmware UEFI"
// +kubebuilder:validation:XValidation:rule="self.architecture != 's390x' || self.firmware == 'BIOS'",message="s390x requires firmware BIOS"
// +kubebuilder:validation:XValidation:rule="has(self.members) == has(oldSelf.members)",message="the field members cannot be added or removed after creation, because the names of the VMs cannot be changed"
type VirtualizedControlPlaneSpec struct {
	// Replicas is the number of members. On scale-down a VM is deleted only after it has left etcd, as detected by
	// health.target or confirmed by the VM annotation kubevirt-redfish.io/left-etcd=true.
	// +kubebuilder:validation:Enum=1;3;5
	// +kubebuilder:default=3
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	Replicas int32 `json:"replicas,omitempty"`
	// Members gives the first VMs names of your own, instead of NAME-0, NAME-1 and so on. `kubevirt-redfish adopt` also
	// records here how to recreate an adopted VM. The names of the VMs and of their PVCs are fixed once the control plane
	// exists. You can still resize the VMs, change their templates and scale.
	// +listType=atomic
	// +kubebuilder:validation:XValidation:rule="self.all(m, self.exists_one(other, other.name == m.name))",message="names must be unique"
	// +kubebuilder:validation:XValidation:rule="self.map(m, m.name) == oldSelf.map(m, m.name)",message="names cannot be changed"
	// +kubebuilder:validation:XValidation:rule="self.map(m, has(m.volumes) ? m.volumes.map(v, v.claimName) : []) == oldSelf.map(m, has(m.volumes) ? m.volumes.map(v, v.claimName) : [])",message="the claims of volumes cannot be changed"
	// +kubebuilder:validation:MaxItems=5
	Members []Member `json:"members,omitempty"`
	// CPU is the number of cores of each member.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=512
	// +kubebuilder:default=8
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	CPU uint32 `json:"cpu,omitempty"`
	// DedicatedCPUs pins each core to a node CPU. It requires the CPU manager.
	DedicatedCPUs bool `json:"dedicatedCPUs,omitempty"`
	// Memory is the guest memory of each member, such as 16Gi.
	// +kubebuilder:default="16Gi"
	Memory Size `json:"memory,omitempty"`
	// Hugepages backs guest memory with huge pages of this size.
	// +kubebuilder:validation:Enum="2Mi";"1Gi"
	Hugepages string `json:"hugepages,omitempty"`
	// Architecture of the members and their nodes.
	// +kubebuilder:validation:Enum=amd64;arm64;s390x
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="cannot be changed"
	// +kubebuilder:default=amd64
	Architecture string `json:"architecture,omitempty"`
	// Firmware is applied at creation and when this field changes. Redfish clients may change it in between.
	// +kubebuilder:default=UEFI
	Firmware Firmware `json:"firmware,omitempty"`
	// RootDisk is the boot disk, /dev/vda. Without a source it is blank, for an installer to write.
	// +kubebuilder:validation:XValidation:rule="!has(self.source) || !has(self.sourceRef)",message="set either source or sourceRef"
	// +kubebuilder:validation:XValidation:rule="!has(self.source) || !has(self.source.http) || self.source.http.url.startsWith('http://') || self.source.http.url.startsWith('https://')",message="source.http.url must start with http:// or https://"
	// +kubebuilder:default={}
	// +optional
	RootDisk Disk `json:"rootDisk,omitzero"`
	// DataDisks are additional blank disks, for example for etcd. Each appears as /dev/disk/by-id/virtio-NAME.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=8
	DataDisks []DataDisk `json:"dataDisks,omitempty"`
	// UserData gives the guests cloud-init or Ignition data from Secrets.
	UserData *UserData `json:"userData,omitempty"`
	// Networks lists each member's interfaces. Installers identify a member by the first.
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=8
	// +kubebuilder:validation:XValidation:rule="size(self.filter(n, !has(n.networkAttachmentDefinition))) <= 1",message="only one pod network is allowed; the others need a networkAttachmentDefinition"
	// +kubebuilder:default={{name: default}}
	Networks []Network `json:"networks,omitempty"`
	// +kubebuilder:default={}
	// +optional
	Placement Placement `json:"placement,omitzero"`
	// PriorityClassName is set on the members' pods. It defaults to kubevirt-redfish-control-plane if that class exists.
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
	// Template is a strategic merge patch for each VM's spec.template, for settings that have no field here. Disks,
	// interfaces, volumes and networks merge by name.
	// +kubebuilder:pruning:PreserveUnknownFields
	Template *runtime.RawExtension `json:"template,omitempty"`
	// Start creates members powered on. It has no effect on existing VMs. By default they wait for a Redfish client, as
	// installers expect.
	Start bool `json:"start,omitempty"`
	// DeletionPolicy applies on deletion or scale-down, to the disks that this control plane has created, taken over
	// from one of the same name, or had confirmed in their place, and to blank DataVolumes in members. Any other claim,
	// such as one from template, is kept. A later member of the same name reuses retained disks.
	// +kubebuilder:default=Retain
	DeletionPolicy DeletionPolicy `json:"deletionPolicy,omitempty"`
	// DeletionProtection refuses the deletion of this object and of its namespace, also while the controller is down. If
	// this object is deleted anyway, its members keep running.
	DeletionProtection bool `json:"deletionProtection,omitempty"`
	// Paused stops the controller from creating, changing, restarting and deleting VMs and disks. The status, the
	// PodDisruptionBudget, credentials and drains are not affected.
	Paused bool `json:"paused,omitempty"`
	// AllowDowntime lets drains and rollouts take down a control plane that has a single member.
	AllowDowntime bool `json:"allowDowntime,omitempty"`
	// AcceptedRules lists `kubevirt-redfish lint` rules, such as pinned-disk, that lint and the Compliant condition ignore.
	// With etcd-health, drains and rollouts go on although etcd is not verified, and can then end its quorum.
	// +listType=set
	// +kubebuilder:validation:items:Enum=members;disruption-budget;shared-host;shared-disk-host;live-migration;eviction-strategy;run-strategy;template-labels;readiness-probe;anti-affinity;firmware;mac-address;pinned-disk;termination-grace-period;priority-class;cpu-overcommit;etcd-health;descheduler
	AcceptedRules []string `json:"acceptedRules,omitempty"`
}

// Member is one VM.
type Member struct {
	// Name of the VirtualMachine.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// Volumes lists the PVCs of an adopted VM's disks, boot disk first. They replace rootDisk, except for its
	// source. A missing one is created only after a confirmation or a replacement.
	// +listType=map
	// +listMapKey=claimName
	// +kubebuilder:validation:MaxItems=16
	Volumes []MemberVolume `json:"volumes,omitempty"`
	// Template is a strategic merge patch for this VM, applied before spec.template. For an adopted VM it holds the UUID,
	// MAC addresses, disks and other settings that no field expresses.
	// +kubebuilder:pruning:PreserveUnknownFields
	Template *runtime.RawExtension `json:"template,omitempty"`
}

// MemberVolume is the storage behind a disk in a member's template.
//
// +kubebuilder:validation:XValidation:rule="!has(self.source) && !has(self.sourceRef)",message="only rootDisk takes a source"
type MemberVolume struct {
	// ClaimName names the PersistentVolumeClaim, and its DataVolume if it has one.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClaimName string `json:"claimName"`
	Disk      `json:",inline"`
}

// Size is a number of bytes with a unit, such as 16Gi.
//
// +kubebuilder:validation:MaxLength=12
// +kubebuilder:validation:Pattern=`^[1-9][0-9]{0,5}(\.[0-9]{1,3})?[MGT]i?$`
// +kubebuilder:validation:XValidation:rule="self.matches('[MGT]i?$')",message="must end in M, Mi, G, Gi, T or Ti, for example 16Gi"
type Size string

// Quantity returns the parsed size, or 0 if s is empty or invalid.
func (s Size) Quantity() resource.Quantity {
	q, _ := resource.ParseQuantity(string(s))
	return q
}

// Firmware is what members boot with.
//
// +kubebuilder:validation:Enum=UEFI;UEFISecureBoot;BIOS
type Firmware string

// Firmware values.
const (
	FirmwareUEFI       Firmware = "UEFI"
	FirmwareSecureBoot Firmware = "UEFISecureBoot"
	FirmwareBIOS       Firmware = "BIOS"
)

// DeletionPolicy says whether disks outlive their members.
//
// +kubebuilder:validation:Enum=Retain;Delete
type DeletionPolicy string

// DeletionPolicy values.
const (
	RetainDisks DeletionPolicy = "Retain"
	DeleteDisks DeletionPolicy = "Delete"
)

// Network is an interface of each member.
//
// +kubebuilder:validation:XValidation:rule="!has(self.binding) || self.binding != 'masquerade' || !has(self.networkAttachmentDefinition)",message="masquerade requires the pod network"
// +kubebuilder:validation:XValidation:rule="!has(self.binding) || self.binding != 'sriov' || has(self.networkAttachmentDefinition)",message="sriov needs a networkAttachmentDefinition"
type Network struct {
	// Name of the interface in the VM.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Name string `json:"name"`
	// NetworkAttachmentDefinition is NAME or NAMESPACE/NAME. Omit it for the pod network.
	// +kubebuilder:validation:MaxLength=317
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9]*/)?[a-z0-9][-a-z0-9.]*$`
	NetworkAttachmentDefinition string `json:"networkAttachmentDefinition,omitempty"`
	// Binding is bridge, masquerade, sriov or a binding plugin such as l2bridge. It defaults to masquerade on the pod
	// network and bridge elsewhere.
	// +kubebuilder:validation:MaxLength=63
	Binding string `json:"binding,omitempty"`
	// MACAddresses lists one address per member, in order. By default they are derived from the namespace, member and
	// network names.
	// +listType=set
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:Pattern=`^[0-9a-fA-F][02468aceACE](:[0-9a-fA-F]{2}){5}$`
	MACAddresses []string `json:"macAddresses,omitempty"`
}

// Placement controls which nodes members run on.
type Placement struct {
	// NodeSelector lists required node labels.
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`
	// Tolerations are added to the default ones, which keep members on a not-ready or unreachable node without a time
	// limit. A toleration of one of these taints replaces its default.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:XValidation:rule="self.all(t, !has(t.tolerationSeconds) || t.tolerationSeconds >= 0 && t.tolerationSeconds <= 1000000000)",message="tolerationSeconds must be between 0 and 1000000000"
	Tolerations []corev1.Toleration `json:"tolerations,omitempty"`
	// AntiAffinity Required never puts two members in one topology domain, so without a spare domain an evicted member
	// waits for its node. Preferred lets it share a node, whose failure then takes down both.
	// +kubebuilder:default=Required
	AntiAffinity AntiAffinity `json:"antiAffinity,omitempty"`
	// TopologyKey is the node label that defines the domains.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:default="kubernetes.io/hostname"
	TopologyKey string `json:"topologyKey,omitempty"`
	// TopologySpreadConstraints without a labelSelector select the members.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=16
	// +kubebuilder:validation:XValidation:rule="self.all(c, c.maxSkew > 0 && c.maxSkew <= 1000 && (!has(c.minDomains) || c.minDomains > 0 && c.minDomains <= 1000))",message="maxSkew and minDomains must be between 1 and 1000"
	TopologySpreadConstraints []corev1.TopologySpreadConstraint `json:"topologySpreadConstraints,omitempty"`
}

// AntiAffinity is how strictly members are separated.
//
// +kubebuilder:validation:Enum=Required;Preferred
type AntiAffinity string

// AntiAffinity values.
const (
	AntiAffinityRequired  AntiAffinity = "Required"
	AntiAffinityPreferred AntiAffinity = "Preferred"
)

// Readiness configures the guest agent probe. The PodDisruptionBudget counts members that pass it.
type Readiness struct {
	// Disabled removes the probe, for guests without a guest agent. Health then rests on health.target alone.
	Disabled bool `json:"disabled,omitempty"`
	// Exec is a command to run in the guest, such as an etcd check. By default the agent is pinged.
	// +listType=atomic
	Exec []string `json:"exec,omitempty"`
	// InitialDelaySeconds defaults to 120.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	InitialDelaySeconds int32 `json:"initialDelaySeconds,omitempty"`
	// PeriodSeconds defaults to 20.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	PeriodSeconds int32 `json:"periodSeconds,omitempty"`
	// TimeoutSeconds defaults to 10.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
	// FailureThreshold defaults to 3.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	FailureThreshold int32 `json:"failureThreshold,omitempty"`
	// SuccessThreshold defaults to 3.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:XValidation:rule="self <= 1000000",message="is too large"
	SuccessThreshold int32 `json:"successThreshold,omitempty"`
}

// Health defines when a member is healthy, so that another may be disrupted.
type Health struct {
	// Stabilization is how long a member must pass all checks before it is healthy.
	// +kubebuilder:default="1m"
	Stabilization Duration `json:"stabilization,omitempty"`
	// StartTimeout is how long a guest may take to become ready before it is reported. It also applies to a member that is
	// pending, migrating, or still stopping after its grace period.
	// +kubebuilder:default="10m"
	StartTimeout Duration `json:"startTimeout,omitempty"`
	// InstallTimeout is how long an installing member may block a drain.
	// +kubebuilder:default="3h"
	InstallTimeout Duration `json:"installTimeout,omitempty"`
	// RestartAfter restarts a member that has failed its guest agent or readiness checks for this long, while all others
	// are healthy. If the target cluster is connected, it must also report the member as down. The member is restarted
	// once, until it has been healthy again. By default, and with 0s, no member is restarted.
	RestartAfter Duration `json:"restartAfter,omitempty"`
	// Target also checks the target cluster's API server and each member's etcd.
	Target *Target `json:"target,omitempty"`
}

// Target configures target cluster health checks.
type Target struct {
	// SecretName names a Secret in this namespace with a read-only kubeconfig under the key kubeconfig.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	SecretName string `json:"secretName"`
	// Interval is the time between checks, at least 1s.
	// +kubebuilder:default="10s"
	Interval Duration `json:"interval,omitempty"`
}

// BMC configures Redfish access to the members.
type BMC struct {
	// URL is where installers reach the Redfish service, such as https://bmc.apps.example.com. It defaults to the
	// controller's --bmc-url.
	// +kubebuilder:validation:MaxLength=300
	// +kubebuilder:validation:Pattern=`^https?://[-a-zA-Z0-9.:\[\]]+/?$`
	URL string `json:"url,omitempty"`
	// SecretNames lists one Secret for all members, or one for each. They must be in this namespace, have the keys
	// username and password, and be labelled kubevirt-redfish.io/bmc-credentials=true. By default each member gets a
	// generated Secret MEMBER-bmc.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	SecretNames []string `json:"secretNames,omitempty"`
	// Labels are added to the VMs, to match a chassis vm_selector.
	// +kubebuilder:default={"redfish-enabled": "true"}
	Labels map[string]string `json:"labels,omitempty"`
	// ResetProtection applies when a Redfish client powers off, restarts or pauses a member. If it is not set, the reset
	// of a healthy or stabilizing member gets 409 if that leaves no quorum while another voter is evicted, restarting or
	// has failed, or was powered off while it waited for a drained node.
	// Refuse responds 409 for a ready member whenever another voter is down, Warn only logs that, and Off does neither.
	// A request that accepts the risk QuorumLoss always passes.
	// +kubebuilder:validation:Enum="Off";Warn;Refuse
	ResetProtection string `json:"resetProtection,omitempty"`
}
