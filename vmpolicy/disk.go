package vmpolicy

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/component-helpers/scheduling/corev1/nodeaffinity"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// diskIndex holds the PVCs that are known to be pinned.
type diskIndex struct {
	// nodes maps each to its node.
	nodes map[pvcKey]string
	// states maps a VM to the name of its state PVC.
	states map[pvcKey]string
}

type pvcKey struct{ namespace, name string }

func indexDisks(inventory *Inventory) diskIndex {
	pinned := map[string]string{}
	nodes := vmNodes(inventory.Nodes)
	for i := range inventory.Volumes {
		if node := pinnedNode(&inventory.Volumes[i], nodes); node != "" {
			pinned[inventory.Volumes[i].Name] = node
		}
	}
	index := diskIndex{map[pvcKey]string{}, map[pvcKey]string{}}
	for i := range inventory.Claims {
		c := &inventory.Claims[i]
		if node := pinned[c.Spec.VolumeName]; node != "" {
			index.nodes[pvcKey{c.Namespace, c.Name}] = node
			if vm := c.Labels[record.PersistentStateLabel]; vm != "" {
				index.states[pvcKey{c.Namespace, vm}] = c.Name
			}
		}
	}
	return index
}

// pinnedNode returns the only node, out of several, that can use the volume, or "".
func pinnedNode(volume *corev1.PersistentVolume, nodes []*corev1.Node) string {
	affinity := volume.Spec.NodeAffinity
	if affinity == nil || affinity.Required == nil || len(nodes) < 2 {
		return ""
	}
	selector := nodeaffinity.NewLazyErrorNodeSelector(affinity.Required)
	var matching []string
	for _, node := range nodes {
		// As in the scheduler, a term that is empty or invalid matches no node, and the other terms still count.
		if matches, _ := selector.Match(node); matches {
			matching = append(matching, node.Name)
		}
	}
	if len(matching) != 1 {
		return ""
	}
	return matching[0]
}

// pinnedDisks returns a VM's pinned disks by node.
func (a *audit) pinnedDisks(m *member) map[string][]string {
	pins := map[string][]string{}
	for _, v := range m.template.Spec.Volumes {
		if node := a.disks.nodes[pvcKey{m.vm.Namespace, ClaimName(v)}]; node != "" {
			pins[node] = append(pins[node], v.Name)
		}
	}
	return pins
}

// StateClaim returns the name of the PVC with a VMI's EFI variables and TPM state, or "". No volume of the spec names it.
func StateClaim(vmi *kubevirtv1.VirtualMachineInstance) string {
	for i := range vmi.Status.VolumeStatus {
		if claim := vmi.Status.VolumeStatus[i].PersistentVolumeClaimInfo; claim != nil && strings.HasPrefix(claim.ClaimName, record.PersistentStateLabel+"-") {
			return claim.ClaimName
		}
	}
	return ""
}

// pinnedState returns a member's state PVC and the node that it is pinned to. The node is "" if there is none.
func (a *audit) pinnedState(m *member) (claim, node string) {
	if m.vmi != nil {
		claim = StateClaim(m.vmi)
	}
	if claim == "" && persistsState(&m.template.Spec.Domain) {
		claim = a.disks.states[pvcKey{m.vm.Namespace, m.vm.Name}]
	}
	return claim, a.disks.nodes[pvcKey{m.vm.Namespace, claim}]
}

func persistsState(d *kubevirtv1.DomainSpec) bool {
	if f := d.Firmware; f != nil && f.Bootloader != nil && f.Bootloader.EFI != nil && ptr.Deref(f.Bootloader.EFI.Persistent, false) {
		return true
	}
	return d.Devices.TPM != nil && ptr.Deref(d.Devices.TPM.Persistent, false)
}

// ClaimName returns a volume's PVC name, or "". A DataVolume and its PVC share a name.
func ClaimName(v kubevirtv1.Volume) string {
	switch {
	case v.DataVolume != nil:
		return v.DataVolume.Name
	case v.PersistentVolumeClaim != nil:
		return v.PersistentVolumeClaim.ClaimName
	default:
		return ""
	}
}

func (a *audit) checkPinnedDisks(m *member) (problems []problem) {
	pins := a.pinnedDisks(m)
	for _, node := range slices.Sorted(maps.Keys(pins)) {
		problems = append(problems, problem{RulePinnedDisk,
			fmt.Sprintf("Disk %s is pinned to %s: the member cannot run elsewhere while that node is down.", joinNames(pins[node]), node),
			"use shared storage or, if you need local disk speed, accept this rule"})
	}
	if claim, node := a.pinnedState(m); node != "" && pins[node] == nil {
		problems = append(problems, problem{RulePinnedDisk,
			fmt.Sprintf("Its EFI and TPM state in PVC %s is pinned to %s: the member cannot run elsewhere while that node is down.", claim, node),
			"set KubeVirt's vmStateStorageClass to shared storage and, while the member is off, delete the PVC, which loses that state; or accept this rule"})
	}
	return problems
}

func (a *audit) checkSharedDiskNodes(p *controlPlane) (problems []problem) {
	byNode := map[string][]*member{}
	for _, m := range p.members {
		pins := a.pinnedDisks(m)
		for node := range pins {
			byNode[node] = append(byNode[node], m)
		}
		if _, node := a.pinnedState(m); node != "" && pins[node] == nil {
			byNode[node] = append(byNode[node], m)
		}
	}
	for _, node := range slices.Sorted(maps.Keys(byNode)) {
		if sharing := byNode[node]; len(sharing) > 1 {
			problems = append(problems, problem{RuleSharedDiskHost,
				fmt.Sprintf("Disks of %s are pinned to %s: the members cannot be separated, and all fail with that node.", joinNames(names(sharing)), node),
				"recreate the disks of all but one of them on other nodes"})
		}
	}
	return problems
}
