package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
)

// Disk is a DataVolume for each member. Any change but a larger size applies only to disks that CDI has yet to
// populate, and to those that are created later, as by `kubevirt-redfish replace`.
type Disk struct {
	// Size can be raised, which expands the members' PVCs if their storage class allows it. A lower size
	// applies only to new disks.
	// +kubebuilder:default="120Gi"
	Size Size `json:"size,omitempty"`
	// StorageClassName defaults to the cluster's default class.
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
	// AccessMode defaults to ReadWriteOnce, which rules out live migration.
	// +kubebuilder:validation:Enum=ReadWriteOnce;ReadWriteOncePod;ReadWriteMany
	AccessMode corev1.PersistentVolumeAccessMode `json:"accessMode,omitempty"`
	// VolumeMode defaults from the class's StorageProfile.
	// +kubebuilder:validation:Enum=Block;Filesystem
	VolumeMode corev1.PersistentVolumeMode `json:"volumeMode,omitempty"`
	// Source is the image that a new disk starts from, as in a DataVolume. Only rootDisk takes one.
	Source *DiskSource `json:"source,omitempty"`
	// SourceRef names a DataSource instead of a source. Only rootDisk takes one.
	SourceRef *DiskSourceRef `json:"sourceRef,omitempty"`
}

// DiskSource holds one of CDI's sources.
//
// +kubebuilder:validation:MinProperties=1
// +kubebuilder:validation:MaxProperties=1
type DiskSource struct {
	// HTTP downloads a raw or qcow2 image, which may be compressed.
	HTTP *cdiv1.DataVolumeSourceHTTP `json:"http,omitempty"`
	// Registry pulls a container disk.
	Registry *cdiv1.DataVolumeSourceRegistry `json:"registry,omitempty"`
	// S3 downloads an image from S3.
	S3 *cdiv1.DataVolumeSourceS3 `json:"s3,omitempty"`
	// GCS downloads an image from Google Cloud Storage.
	GCS *cdiv1.DataVolumeSourceGCS `json:"gcs,omitempty"`
	// PVC clones a PersistentVolumeClaim.
	PVC *SourceObject `json:"pvc,omitempty"`
	// Snapshot clones a VolumeSnapshot.
	Snapshot *SourceObject `json:"snapshot,omitempty"`
}

// DiskSourceRef names a DataSource, whose PVC or snapshot must be in the DataSource's own namespace.
type DiskSourceRef struct {
	// Kind is always DataSource.
	// +kubebuilder:validation:Enum=DataSource
	// +kubebuilder:default=DataSource
	Kind         string `json:"kind,omitempty"`
	SourceObject `json:",inline"`
}

// SourceObject names an object to clone.
type SourceObject struct {
	// Namespace defaults to the control plane's. Whoever names another must be allowed to clone from it.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Namespace string `json:"namespace,omitempty"`
	// Name of the object.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	Name string `json:"name"`
}

// DataDisk is an additional disk.
//
// +kubebuilder:validation:XValidation:rule="!has(self.source) && !has(self.sourceRef)",message="only rootDisk takes a source"
type DataDisk struct {
	// Name is also the disk's serial number.
	// +kubebuilder:validation:MaxLength=20
	// +kubebuilder:validation:Pattern=`^[a-z]([-a-z0-9]*[a-z0-9])?$`
	// +kubebuilder:validation:XValidation:rule="self != 'root' && !self.startsWith('kubevirt-redfish')",message="root and kubevirt-redfish* are reserved"
	Name string `json:"name"`
	Disk `json:",inline"`
}

// UserData refers to the Secrets that configure the guests. KubeVirt reads them at each start of a member, so a change
// of their content restarts nothing, and a member cannot start without its Secret.
type UserData struct {
	// SecretNames lists one Secret for all members, or one for each. They must be in this namespace and have the key
	// userdata. The key networkdata is optional.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=5
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$`
	SecretNames []string `json:"secretNames"`
	// DataSource is the format of the disk that holds the data: NoCloud for cloud-init and Talos, ConfigDrive for Ignition.
	// +kubebuilder:default=NoCloud
	DataSource UserDataSource `json:"dataSource,omitempty"`
}

// UserDataSource is a data source of cloud-init.
//
// +kubebuilder:validation:Enum=NoCloud;ConfigDrive
type UserDataSource string

// UserDataSource values.
const (
	UserDataNoCloud     UserDataSource = "NoCloud"
	UserDataConfigDrive UserDataSource = "ConfigDrive"
)
