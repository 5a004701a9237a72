package vmpolicy

import (
	"fmt"
	"maps"
	"net"

	kubevirtv1 "kubevirt.io/api/core/v1"
)

// macIndex maps a MAC address to its VMs, as namespace/name. It omits masquerade interfaces.
type macIndex map[string][]string

func indexMACs(vms []kubevirtv1.VirtualMachine) macIndex {
	index := macIndex{}
	for i := range vms {
		if vms[i].Spec.Template == nil {
			continue
		}
		for _, nic := range vms[i].Spec.Template.Spec.Domain.Devices.Interfaces {
			if mac := canonicalMAC(nic.MacAddress); mac != "" && nic.Masquerade == nil {
				index[mac] = append(index[mac], vms[i].Namespace+"/"+vms[i].Name)
			}
		}
	}
	return index
}

// SharedMACs returns the MAC addresses that several interfaces have, in canonical form, each with its VMs as
// NAMESPACE/NAME. Interfaces behind masquerade do not count.
func SharedMACs(vms []kubevirtv1.VirtualMachine) map[string][]string {
	index := indexMACs(vms)
	maps.DeleteFunc(index, func(_ string, users []string) bool { return len(users) == 1 })
	return index
}

// canonicalMAC normalizes an address, or returns "" if it is invalid.
func canonicalMAC(text string) string {
	mac, err := net.ParseMAC(text)
	if err != nil {
		return ""
	}
	return mac.String()
}

// checkMACs requires fixed, unique addresses, because installers identify machines by them.
func (a *audit) checkMACs(m *member) (problems []problem) {
	nics := m.template.Spec.Domain.Devices.Interfaces
	if len(nics) == 0 {
		return []problem{{RuleMACAddress, "It lists no network interface. The default one gets a new MAC address on every start, and installers identify machines by it.",
			"list its interface in " + specPath + "domain.devices.interfaces, with a macAddress"}}
	}
	for i, nic := range nics {
		path := fmt.Sprintf("%sdomain.devices.interfaces[%d].macAddress", specPath, i)
		if nic.MacAddress == "" {
			problems = append(problems, problem{RuleMACAddress,
				fmt.Sprintf("Interface %s has no fixed MAC address. It may change on every start, and installers identify machines by it.", nic.Name),
				"set " + path + " to the installer's bootMACAddress"})
			continue
		}
		mac := canonicalMAC(nic.MacAddress)
		if users := a.macs[mac]; len(users) > 1 && nic.Masquerade == nil {
			problems = append(problems, problem{RuleMACAddress,
				fmt.Sprintf("Interface %s has MAC address %s, which %d interfaces share: %s.", nic.Name, mac, len(users), joinFirstNames(users, len(users))),
				"set " + path + " to a unique address"})
		}
	}
	return problems
}

// MACAddresses returns a VM's MAC addresses in canonical form, except those behind masquerade. vm may be nil.
func MACAddresses(vm *kubevirtv1.VirtualMachine) (all []string) {
	if vm == nil || vm.Spec.Template == nil {
		return nil
	}
	for _, nic := range vm.Spec.Template.Spec.Domain.Devices.Interfaces {
		if mac, err := net.ParseMAC(nic.MacAddress); err == nil && nic.Masquerade == nil {
			all = append(all, mac.String())
		}
	}
	return all
}
