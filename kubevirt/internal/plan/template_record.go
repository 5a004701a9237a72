package plan

import (
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

const templatePath = "/spec/template"

// planRecord writes [model.BootRecordAnnotation], and adds or removes the map that holds it.
func (p *templatePlanner) planRecord() {
	record := p.boot.Record(p.devices)
	if record == p.m.VM.OptionalFields().BootRecord {
		return
	}
	annotations := map[string]string{model.BootRecordAnnotation: record}
	op := Operation{Op: "add"}
	switch p.h.Present.Metadata {
	case model.OtherAnnotations:
		op.Path, op.Value = templatePath+annotationPath(model.BootRecordAnnotation), record
	case model.NoOtherAnnotations:
		op.Path, op.Value = templatePath+"/metadata/annotations", annotations
	case model.NoMetadata:
		op.Path, op.Value = templatePath+"/metadata", map[string]any{"annotations": annotations}
	}
	if record == "" {
		op.Op, op.Value = "remove", nil
	}
	p.added = append(p.added, op)
}

// avoidNICOrders gives a virtual CD that boots last an order that no interface of the VMI has. A snapshot of a running
// VM combines the template's disks with the interfaces that the VMI started with (pkg/storage/snapshot/source.go), and
// KubeVirt refuses to restore duplicate orders.
func (p *templatePlanner) avoidNICOrders() {
	i := slices.IndexFunc(p.devices, func(d *model.BootDevice) bool { return d.VirtualCD })
	if i < 0 || !p.m.IsActive() {
		return
	}
	cd := p.devices[i]
	if cd.DesiredOrder == 0 || slices.ContainsFunc(p.devices, func(d *model.BootDevice) bool { return d.DesiredOrder > cd.DesiredOrder }) {
		return
	}
	for slices.ContainsFunc(p.m.VMI.Hardware.NICs, func(n model.NIC) bool { return n.BootOrder == cd.DesiredOrder }) {
		cd.DesiredOrder++
	}
}
