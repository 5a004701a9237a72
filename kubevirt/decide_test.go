package kubevirt

import "github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"

var allRights = plan.PowerPermissions{Start: true, Stop: true, Restart: true, DeletePods: true}
