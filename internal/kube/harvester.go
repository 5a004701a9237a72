package kube

import (
	"slices"
	"strings"

	storagev1 "k8s.io/api/storage/v1"
	"k8s.io/apimachinery/pkg/types"
)

// HarvesterRunStrategyAnnotation holds the run strategy that Harvester gives a VM when it leaves Halted, whichever was requested.
// Without it, that is RerunOnFailure.
const HarvesterRunStrategyAnnotation = "harvesterhci.io/vmRunStrategy"

// IsHarvester looks for the storage class that Harvester creates and does not let anyone delete.
func IsHarvester(classes []storagev1.StorageClass) bool {
	return slices.ContainsFunc(classes, func(c storagev1.StorageClass) bool { return c.Name == "harvester-longhorn" })
}

const ownedByVMs = "owned by these VMs: "

// IsLeftToGarbageCollector reports whether Harvester has refused to delete a PVC because a VM owns it. That is its last
// check, so it has no other objection (pkg/webhook/resources/persistentvolumeclaim/validator.go, 1.6 to 1.10).
func IsLeftToGarbageCollector(err error) bool {
	return err != nil && strings.Contains(err.Error(), ownedByVMs)
}

// IsProtectedFor reports whether err, which may be nil, is Harvester's refusal to delete a claim or a DataVolume before
// the VM that uses or owns it. Only the message tells that from other refusals.
func IsProtectedFor(err error, vm types.NamespacedName) bool {
	endings := []string{"attached to VM: " + vm.String(), "attached to VM " + vm.String(), ownedByVMs + vm.Name}
	return err != nil && slices.ContainsFunc(endings, func(ending string) bool { return strings.HasSuffix(err.Error(), ending) })
}

// HarvesterAddsNodeRequirement reports whether Harvester adds a requirement on this label to each term of a VM's node affinity, as
// it does for VM networks and dedicated CPUs.
func HarvesterAddsNodeRequirement(label string) bool {
	return strings.HasPrefix(label, "network.harvesterhci.io/") || IsCPUManagerLabel(label)
}

// IsCPUManagerLabel reports whether KubeVirt marks the nodes for dedicated CPUs with this label. It has had a prefix since 1.8.
func IsCPUManagerLabel(label string) bool {
	return label == "kubevirt.io/cpumanager" || label == "cpumanager"
}
