package render

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func withVMCondition(kind, status, reason, message string) func(m *model.Machine) {
	return func(m *model.Machine) {
		m.VM.Conditions = append(m.VM.Conditions,
			model.PackConditions(model.Condition{Kind: kind, Status: status, Reason: reason, Message: message, Since: modeltest.Noon.Add(-time.Minute)})...)
	}
}

// renderSystem returns the system as a client reads it. pvcs holds the cached PVC sizes in bytes.
func renderSystem(m *model.Machine, pvcs map[string]int64, change ...func(*Input)) *redfish.System {
	in := Input{ID: "cp1.node-0", Now: modeltest.Noon, PVCSize: func(k model.Key) int64 { return pvcs[k.Name] }}
	for _, f := range change {
		f(&in)
	}
	return System(m, in)
}

// withHardware gives the VM, and its VMI if there is one, typical hardware.
func withHardware(m *model.Machine) *model.Machine {
	hw := model.Hardware{
		UUID: "AAAAAAAA-0000-4000-8000-00000000000A", Serial: "SN-1", Asset: "RACK-7", SKU: "CP-1", Architecture: "amd64", CPUModel: "EPYC",
		Topology: model.Topology{Sockets: 2, Cores: 4, Threads: 1}, Memory: 16 * modeltest.GiB, EFI: true, SecureBoot: true, GracePeriod: 180,
		Disks: []model.Disk{
			{Name: "root", Bus: "virtio", Serial: "D-1", BootOrder: 1, VolumeKind: "dataVolume", PVC: "node-0-root", Bytes: 10 * modeltest.GiB},
			{Name: "cd", Bus: "sata", CDROM: true, VolumeKind: "dataVolume", PVC: "iso"},
			{Name: "scratch", Bus: "virtio", VolumeKind: "emptyDisk", Bytes: modeltest.GiB},
			{Name: "init", Bus: "virtio", VolumeKind: "cloudInit"},
		},
		NICs: []model.NIC{{Name: "machine", MAC: "02:00:00:c1:00:00", BootOrder: 2}, {Name: "fast", MAC: "02-00-00-c1-00-01"}, {Name: "pod"}},
	}
	m.VM.Template = hw
	if m.VMI != nil {
		m.VMI.Hardware = hw
	}
	return m
}

// renderSystemAfter returns the system as a client reads it some time after noon.
func renderSystemAfter(m *model.Machine, d time.Duration) *redfish.System {
	return renderSystem(m, nil, func(in *Input) { in.Now = modeltest.Noon.Add(d) })
}
