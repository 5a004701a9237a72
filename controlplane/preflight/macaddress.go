package preflight

import (
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// macsOf returns a VM's MAC addresses, except those behind masquerade. vm is nil if its template is invalid.
func macsOf(vm *kubevirtv1.VirtualMachine) (macs []string) {
	if vm == nil || vm.Spec.Template == nil {
		return nil
	}
	for _, nic := range vm.Spec.Template.Spec.Domain.Devices.Interfaces {
		if mac := canonical(nic.MacAddress); mac != "" && nic.Masquerade == nil {
			macs = append(macs, mac)
		}
	}
	return macs
}

func (f *Facts) checkMACs() (r Report) {
	own := map[string][]string{}
	for _, other := range f.together {
		for _, vm := range other.members {
			for _, mac := range macsOf(vm) {
				own[mac] = append(own[mac], "member "+vm.Namespace+"/"+vm.Name)
			}
		}
	}
	for _, vm := range f.members {
		for _, mac := range macsOf(vm) {
			if others := append(f.otherOwners(mac).names(), own[mac]...); len(others) > 0 {
				r = append(r, Failed.Because("MAC address %s of %s is already in use.", mac, vm.Name).
					WithFix("set unused addresses in spec.networks[].macAddresses").withDetail(joinTruncated(others)))
			}
			own[mac] = append(own[mac], "member "+vm.Name)
		}
	}
	return r.orPassed("The members' MAC addresses are unique.")
}
