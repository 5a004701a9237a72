package vmpolicy

import (
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/util/version"
	"k8s.io/utils/ptr"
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
	// Harvester looks for a NetworkAttachmentDefinition without a namespace in "default", and refuses a new VM that has a
	// requirement on the CPU manager's label.
	Harvester bool
}

// CapabilitiesOf detects a cluster's capabilities.
func CapabilitiesOf(k *kubevirtv1.KubeVirt, classes []storagev1.StorageClass) Capabilities {
	hasOlderHotplug := slices.Contains(developerConfig(k).FeatureGates, "HotplugVolumes")
	return Capabilities{
		RebootPolicy:  HasGate(k, "RebootPolicy"),
		EmptyTray:     HasGate(k, "DeclarativeHotplugVolumes") && !hasOlderHotplug,
		PersistentEFI: StorageClass(classes, k.Spec.Configuration.VMStateStorageClass) != nil,
		Harvester:     kube.IsHarvester(classes),
	}
}

// HasGate reports whether a beta feature gate is on, which is the default since KubeVirt 1.9 (pkg/virt-config/featuregate).
func HasGate(k *kubevirtv1.KubeVirt, gate string) bool {
	config := developerConfig(k)
	return slices.Contains(config.FeatureGates, gate) || IsKubeVirtAtLeast(k, 9) && !slices.Contains(config.DisabledFeatureGates, gate)
}

// IsKubeVirtAtLeast reports whether the deployed version is 1.minor or later. One that cannot be parsed counts as older.
func IsKubeVirtAtLeast(k *kubevirtv1.KubeVirt, minor uint) bool {
	v, err := version.ParseGeneric(k.Status.ObservedKubeVirtVersion)
	return err == nil && v.AtLeast(version.MajorMinor(1, minor))
}

func developerConfig(k *kubevirtv1.KubeVirt) kubevirtv1.DeveloperConfiguration {
	return ptr.Deref(k.Spec.Configuration.DeveloperConfiguration, kubevirtv1.DeveloperConfiguration{})
}

// StorageClass returns the named class, or the default for VMs if name is empty. It returns nil if there is none.
func StorageClass(classes []storagev1.StorageClass, name string) *storagev1.StorageClass {
	return kube.FindStorageClass(classes, name)
}
