package vmpolicy

import (
	"slices"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/util/version"
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// Abilities are what some hosting clusters can do and others cannot.
type Abilities struct {
	// RebootPolicy lets an instance end when its guest reboots, which a boot override for one boot needs.
	RebootPolicy bool
	// EmptyTray lets a CD-ROM drive be empty, and its disc be changed while the guest runs.
	EmptyTray bool
	// PersistentEFI keeps the boot entries that an installer writes from one instance to the next.
	PersistentEFI bool
}

// AbilitiesOf are those of a cluster with this KubeVirt and these storage classes. Both gates are on by default since
// KubeVirt 1.9 (pkg/virt-config/featuregate); a version that cannot be read is taken for an older one.
func AbilitiesOf(k *kubevirtv1.KubeVirt, classes []storagev1.StorageClass) Abilities {
	var listed, disabled []string
	if d := k.Spec.Configuration.DeveloperConfiguration; d != nil {
		listed, disabled = d.FeatureGates, d.DisabledFeatureGates
	}
	v, err := version.ParseGeneric(k.Status.ObservedKubeVirtVersion)
	beta := err == nil && v.AtLeast(version.MajorMinor(1, 9))
	on := func(gate string) bool {
		return slices.Contains(listed, gate) || beta && !slices.Contains(disabled, gate)
	}
	return Abilities{
		RebootPolicy:  on("RebootPolicy"),
		EmptyTray:     on("DeclarativeHotplugVolumes") && !slices.Contains(listed, "HotplugVolumes"),
		PersistentEFI: StorageClass(classes, k.Spec.Configuration.VMStateStorageClass) != nil,
	}
}

// StorageClass is the class of that name, without a name the default for VMs; nil when there is none.
func StorageClass(classes []storagev1.StorageClass, name string) *storagev1.StorageClass {
	for _, annotation := range []string{"storageclass.kubevirt.io/is-default-virt-class", "storageclass.kubernetes.io/is-default-class"} {
		for i := range classes {
			if c := &classes[i]; c.Name == name || name == "" && c.Annotations[annotation] == "true" {
				return c
			}
		}
	}
	return nil
}
