package preflight

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (f *Facts) checkMACs() (r Report) {
	own := map[string][]string{}
	for _, vm := range f.members {
		for _, mac := range vmpolicy.MACAddresses(vm) {
			if others := slices.Concat(f.otherOwners(mac).names(), f.otherMembersWith(mac), own[mac]); len(others) > 0 {
				r = append(r, Failed.Because("MAC address %s of %s is already in use.", mac, vm.Name).
					WithFix("set unused addresses in spec.networks[].macAddresses").withDetail(joinTruncated(others)))
			}
			own[mac] = append(own[mac], "member "+vm.Name)
		}
	}
	return r.orPassed("The members' MAC addresses are unique.")
}

// otherMembersWith names the users of a MAC address in the other control planes that are checked.
func (f *Facts) otherMembersWith(mac string) (names []string) {
	for _, user := range f.together.macUsers[mac] {
		if user.facts != f {
			names = append(names, "member "+user.facts.plane.Namespace+"/"+user.member)
		}
	}
	return names
}
