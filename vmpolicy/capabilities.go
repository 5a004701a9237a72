package vmpolicy

import (
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/util/version"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

// Capabilities are the optional features of a hosting cluster.
type Capabilities struct {
	// RebootPolicy ends a VMI when its guest reboots, which one-time boot overrides need.
	RebootPolicy bool
	// EmptyTray allows empty CD-ROM drives and media hotplug.
	EmptyTray bool
	// PersistentEFI keeps EFI boot entries across restarts.
	PersistentEFI bool
	// QualifiedNetworks names each NetworkAttachmentDefinition with its namespace. Harvester looks for any other in "default".
	QualifiedNetworks bool
}

// CapabilitiesOf detects a cluster's capabilities. Both feature gates default to on since KubeVirt 1.9
// (pkg/virt-config/featuregate). An unparsable version counts as older.
func CapabilitiesOf(k *kubevirtv1.KubeVirt, classes []storagev1.StorageClass) Capabilities {
	var listed, disabled []string
	if d := k.Spec.Configuration.DeveloperConfiguration; d != nil {
		listed, disabled = d.FeatureGates, d.DisabledFeatureGates
	}
	v, err := version.ParseGeneric(k.Status.ObservedKubeVirtVersion)
	beta := err == nil && v.AtLeast(version.MajorMinor(1, 9))
	enabled := func(gate string) bool {
		return slices.Contains(listed, gate) || beta && !slices.Contains(disabled, gate)
	}
	return Capabilities{
		RebootPolicy:      enabled("RebootPolicy"),
		EmptyTray:         enabled("DeclarativeHotplugVolumes") && !slices.Contains(listed, "HotplugVolumes"),
		PersistentEFI:     StorageClass(classes, k.Spec.Configuration.VMStateStorageClass) != nil,
		QualifiedNetworks: kube.IsHarvester(classes),
	}
}

// StorageClass returns the named class, or the default for VMs if name is empty. It returns nil if there is none.
func StorageClass(classes []storagev1.StorageClass, name string) *storagev1.StorageClass {
	return kube.FindStorageClass(classes, name)
}
