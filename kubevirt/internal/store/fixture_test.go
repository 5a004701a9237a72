package store

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

func newStore(chassis []auth.Chassis, vms ...*model.VM) *Store {
	s := New(auth.NewExposure(chassis))
	for _, vm := range vms {
		s.SetVM(vm.Key, vm)
	}
	return s
}

// canFind reports whether the principal can find the machine.
func (s *Store) canFind(principal auth.Principal, id string) bool {
	return s.Find(principal, id, Enhanced).Machine != nil
}
