package vmpolicy

import (
	"strings"

	kubevirtv1 "kubevirt.io/api/core/v1"
)

// qualifyNetworks adds the VM's namespace to each NetworkAttachmentDefinition that is named without one.
func qualifyNetworks(vm *kubevirtv1.VirtualMachine) {
	for _, n := range vm.Spec.Template.Spec.Networks {
		if n.Multus != nil && !strings.Contains(n.Multus.NetworkName, "/") {
			n.Multus.NetworkName = vm.Namespace + "/" + n.Multus.NetworkName
		}
	}
}

// spellNetworks rewrites the attachments in the managed fields of want. One that have already uses keeps its spelling, with
// or without the namespace, because KubeVirt would take another for a change. Any other is spelled as in want.
func spellNetworks(managed object, want, have *kubevirtv1.VirtualMachine) {
	spec := objectOf(objectOf(objectOf(managed["spec"])["template"])["spec"])
	for _, network := range objectsOf(spec["networks"]) {
		name, _ := network["name"].(string)
		spelling := multusName(want, name)
		if attachmentName(have, name) == attachmentName(want, name) {
			spelling = multusName(have, name)
		}
		if multus := objectOf(network["multus"]); multus != nil {
			multus["networkName"] = spelling
		}
	}
}

// multusName returns the NetworkAttachmentDefinition of a network as the VM spells it, or "".
func multusName(vm *kubevirtv1.VirtualMachine, network string) string {
	if vm.Spec.Template == nil {
		return ""
	}
	for _, n := range vm.Spec.Template.Spec.Networks {
		if n.Name == network && n.Multus != nil {
			return n.Multus.NetworkName
		}
	}
	return ""
}

// attachmentName is the same for both spellings.
func attachmentName(vm *kubevirtv1.VirtualMachine, network string) string {
	name := multusName(vm, network)
	if name == "" {
		return "pod network"
	}
	return strings.TrimPrefix(name, vm.Namespace+"/")
}
