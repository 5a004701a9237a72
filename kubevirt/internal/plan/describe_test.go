package plan

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// described returns the system as a client reads it. pvcs holds the cached PVC sizes in bytes.
func described(m *model.Machine, pvcs map[string]int64, change ...func(*render.Input)) *redfish.System {
	in := render.Input{ID: "cp1.node-0", Now: modeltest.Noon, PVCSize: func(k model.Key) int64 { return pvcs[k.Name] }}
	for _, f := range change {
		f(&in)
	}
	return render.System(m, in)
}
