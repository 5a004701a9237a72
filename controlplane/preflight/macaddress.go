package preflight

import (
	kubevirtv1 "kubevirt.io/api/core/v1"
)

// macsOf are the addresses with which a VM meets others: not those behind a NAT of their own.
func macsOf(vm *kubevirtv1.VirtualMachine) (macs []string) {
	if vm.Spec.Template == nil {
		return nil
	}
	for _, nic := range vm.Spec.Template.Spec.Domain.Devices.Interfaces {
		if mac := canonical(nic.MacAddress); mac != "" && nic.Masquerade == nil {
			macs = append(macs, mac)
		}
	}
	return macs
}

func (f *Facts) macAddresses() (r Report) {
	own := map[string][]string{}
	for _, vm := range f.members {
		for _, mac := range macsOf(vm) {
			if others := append(f.strangers(mac), own[mac]...); len(others) > 0 {
				r = append(r, Failed.Because("Another interface has the address %s of %s.", mac, vm.Name).
					WithFix("give unused ones in spec.networks[].macAddresses").withDetail(few(others)))
			}
			own[mac] = append(own[mac], "member "+vm.Name)
		}
	}
	return r.orPassed("No other VM has the address of a member.")
}
