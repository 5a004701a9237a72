package kubevirt

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

func storeOf(chassis []auth.Chassis, vms ...*model.VM) *store.Store {
	s := store.New(auth.NewExposure(chassis))
	for _, vm := range vms {
		s.SetVM(vm.Key, vm)
	}
	return s
}
