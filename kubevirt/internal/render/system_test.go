package render

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

func emptyDevice(device redfish.MediaID) redfish.VirtualMedia {
	return redfish.VirtualMedia{ID: device, Verify: true, Status: redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthOK}}
}

func TestStoppedVMIsRenderedFromItsTemplate(t *testing.T) {
	m := withHardware(modeltest.Machine(model.Halted, "ended"))
	m.VM.PrintableStatus = "Stopped"
	s := renderSystem(m, nil)
	want := &redfish.System{
		ID: "cp1.node-0", UUID: "aaaaaaaa-0000-4000-8000-00000000000a", SerialNumber: "SN-1", AssetTag: "RACK-7", SKU: "CP-1",
		Manufacturer: "KubeVirt", Model: "None", Power: redfish.PowerOff, Resets: model.ResetTypes, HostName: "node-0",
		Status:     redfish.Status{State: redfish.StateEnabled, Health: redfish.HealthOK},
		Firmware:   redfish.Firmware{UEFI: true, SecureBoot: true, Version: "edk2"},
		Processors: redfish.Processors{Sockets: 2, CoresPerSocket: 4, ThreadsPerCore: 1, Architecture: "amd64", Model: "EPYC"},
		MemoryMiB:  16 * 1024,
		Boot: redfish.Boot{
			Enabled: redfish.BootDisabled, Target: redfish.BootNone,
			Targets: []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootPxe, redfish.BootHdd, redfish.BootNext, redfish.BootHTTP},
			Devices: []redfish.BootDevice{{ID: "root", Source: redfish.BootHdd}, {ID: "machine", Source: redfish.BootPxe}},
		},
		Interfaces: []redfish.NetworkInterface{
			{ID: "machine", MAC: "02:00:00:C1:00:00", BootOrder: 2}, {ID: "fast", MAC: "02:00:00:C1:00:01"}, {ID: "pod"},
		},
		Disks: []redfish.Disk{
			{ID: "root", Bus: "virtio", CapacityBytes: 10 * modeltest.GiB, SerialNumber: "D-1", BootOrder: 1, Source: "dataVolume node-0-root"},
			{ID: "scratch", Bus: "virtio", CapacityBytes: modeltest.GiB, Source: "emptyDisk"},
			{ID: "init", Bus: "virtio", Source: "cloudInit"},
		},
		Media:     []redfish.VirtualMedia{emptyDevice(redfish.MediaCd), emptyDevice(redfish.MediaUSB)},
		VirtualCD: redfish.VirtualCD{Drive: markers.CdDisk},
		KubeVirt:  oem.System{Namespace: "cp1", Name: "node-0", UID: "vm-1", RunStrategy: "Halted", PrintableStatus: "Stopped", LosesBootEntries: true},
	}
	want.KubeVirt.Report = s.KubeVirt.Report // see risk_test.go
	require.Equal(t, want, s)
}

func TestHostNameOfTheTemplateReplacesTheVMName(t *testing.T) {
	m := modeltest.Machine(model.Halted, "ended")
	m.VM.Optional = &model.OptionalFields{Hostname: "master-0"}
	require.Equal(t, "master-0", renderSystem(m, nil).HostName)
}

func TestRunStrategySaysWhetherAVMReturnsAfterAPowerLoss(t *testing.T) {
	for strategy, staysOff := range map[model.RunStrategy]bool{model.Always: false, model.RerunOnFailure: false, model.Manual: true, model.Once: true} {
		require.Equal(t, staysOff, renderSystem(modeltest.Machine(strategy, "running"), nil).StaysOffAfterPowerLoss, strategy)

		stopped := modeltest.Machine(model.Halted, "ended")
		stopped.VM.Annotations.StoppedRunStrategy = strategy
		require.Equal(t, staysOff, renderSystem(stopped, nil).StaysOffAfterPowerLoss, "a power-off does not change it: %s", strategy)
	}
}

func TestRunningVMIsRenderedFromItsVMI(t *testing.T) {
	m := withHardware(modeltest.Machine(model.Always, "running", modeltest.WithVMICondition("Ready", "True", "", ""),
		modeltest.WithVMICondition("AgentConnected", "True", "", ""), withVMCondition("RestartRequired", "True", "", "")))
	m.VM.Template.Topology, m.VM.Template.Memory, m.VM.Template.SecureBoot = model.Topology{Sockets: 1, Cores: 1, Threads: 1}, modeltest.GiB, false // edited after the start
	m.VMI.Topology, m.VMI.Memory = model.Topology{Sockets: 3, Cores: 4, Threads: 1}, 32*modeltest.GiB                                               // hotplugged
	m.VMI.RunningSince, m.VMI.GuestOS = modeltest.Noon.Add(-time.Minute), "Fedora Linux 44"
	m.VMI.Volumes = []model.VolumeStatus{{Name: "root", Bytes: 12 * modeltest.GiB}, {Name: "init", Bytes: modeltest.MiB}, {Name: "scratch", Bytes: 0}}
	m.VMI.NICs = []model.NICStatus{
		{Name: "machine", MAC: "02:00:00:c1:00:00", Addresses: []string{"192.0.2.10"}},
		{Name: "fast", MAC: "02:00:00:c1:00:01", Down: true},
		{Name: "pod", MAC: "0a:58:0a:00:00:01"},
		{MAC: "6e:00:00:00:00:01"}, // created inside the guest
	}
	s := renderSystem(m, map[string]int64{"node-0-root": 11 * modeltest.GiB})
	require.Equal(t, redfish.PowerOn, s.Power)
	require.Equal(t, redfish.Processors{Sockets: 3, CoresPerSocket: 4, ThreadsPerCore: 1, Architecture: "amd64", Model: "EPYC"}, s.Processors)
	require.EqualValues(t, 32*1024, s.MemoryMiB)
	require.Equal(t, modeltest.Noon.Add(-time.Minute), s.LastReset)
	require.Equal(t, redfish.Firmware{UEFI: true, SecureNow: true, Version: "edk2"}, s.Firmware, "the template applies to the next start")
	require.Equal(t, []redfish.NetworkInterface{
		{ID: "machine", MAC: "02:00:00:C1:00:00", Connected: true, Addresses: []string{"192.0.2.10"}, BootOrder: 2},
		{ID: "fast", MAC: "02:00:00:C1:00:01"},
		{ID: "pod", MAC: "0A:58:0A:00:00:01", Connected: true},
	}, s.Interfaces)
	require.Equal(t, []int64{12 * modeltest.GiB, modeltest.GiB, modeltest.MiB},
		[]int64{s.Disks[0].CapacityBytes, s.Disks[1].CapacityBytes, s.Disks[2].CapacityBytes})
	require.Equal(t, oem.System{
		Namespace: "cp1", Name: "node-0", UID: "vm-1", RunStrategy: "Always", RestartRequired: true, Node: "host-1", InstanceUID: "vmi-1", Phase: "Running",
		LosesBootEntries: true, Report: s.KubeVirt.Report,
		GuestAgent: true, GuestOS: "Fedora Linux 44", Conditions: []oem.Condition{{Type: "RestartRequired", Status: "True"}},
	}, s.KubeVirt)
}

func TestFinishedVMIIsIgnored(t *testing.T) {
	m := withHardware(modeltest.Machine(model.Manual, "succeeded"))
	m.VM.Template.Topology, m.VM.Template.Memory = model.Topology{Sockets: 1, Cores: 2, Threads: 1}, modeltest.GiB
	m.VMI.NICs = []model.NICStatus{{Name: "pod", MAC: "0a:58:0a:00:00:01", Addresses: []string{"192.0.2.10"}}}
	m.VMI.RunningSince = modeltest.Noon
	s := renderSystem(m, nil)
	require.Equal(t, 2, s.Processors.CoresPerSocket)
	require.EqualValues(t, 1024, s.MemoryMiB)
	require.Zero(t, s.LastReset)
	require.False(t, s.Interfaces[0].Connected)
	require.Empty(t, s.Interfaces[2].MAC, "the next VMI gets a different MAC")
	require.False(t, s.Firmware.SecureNow)
}

func TestUUIDAndSerialAreNeverEmpty(t *testing.T) {
	const legacy = "64b7b60f-6d3b-5157-bcbf-7c281949040d" // uuid5 of "node-0" in KubeVirt's name space
	tests := map[string]struct {
		state         string
		template, vmi string
		serial        string
		uuid          string
		wantSerial    string
	}{
		"from the template": {"ended", "AAAAAAAA-0000-4000-8000-00000000000A", "", "SN-1", "aaaaaaaa-0000-4000-8000-00000000000a", "SN-1"},
		"from the VMI": {
			"running", "", "BBBBBBBB-0000-4000-8000-00000000000B", "", "bbbbbbbb-0000-4000-8000-00000000000b",
			"bbbbbbbb-0000-4000-8000-00000000000b",
		},
		"VMI wins over the template": {
			"running", "AAAAAAAA-0000-4000-8000-00000000000A", "bbbbbbbb-0000-4000-8000-00000000000b", "", "bbbbbbbb-0000-4000-8000-00000000000b",
			"bbbbbbbb-0000-4000-8000-00000000000b",
		},
		"default":          {"ended", "", "", "", legacy, legacy},
		"default, running": {"running", "", "", "", legacy, legacy},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Always, tc.state)
			m.VM.Template.UUID, m.VM.Template.Serial = tc.template, tc.serial
			if m.VMI != nil {
				m.VMI.Hardware.UUID, m.VMI.Hardware.Serial = tc.vmi, tc.serial
			}
			s := renderSystem(m, nil)
			require.Equal(t, tc.uuid, s.UUID)
			require.Equal(t, tc.wantSerial, s.SerialNumber)
		})
	}
}

func TestUUIDIsTheSameOnAndOff(t *testing.T) {
	off, on := modeltest.Machine(model.Halted, "ended"), modeltest.Machine(model.Always, "running")
	on.VMI.Hardware.UUID = renderSystem(off, nil).UUID // KubeVirt's default for a VM without a UUID
	require.Equal(t, renderSystem(off, nil).UUID, renderSystem(on, nil).UUID)
}

func TestUnexpandedInstancetypeHidesCPUAndMemory(t *testing.T) {
	withInstancetype := func(state string) *model.Machine {
		m := withHardware(modeltest.Machine(model.Manual, state))
		m.VM.Instancetype, m.VM.Preference = "VirtualMachineInstancetype/u1", "fedora"
		m.VM.Template.Topology, m.VM.Template.Memory = model.Topology{Sockets: 1, Cores: 1, Threads: 1}, 0
		return m
	}
	unexpanded := renderSystem(withInstancetype("ended"), nil)
	require.Zero(t, unexpanded.Processors, "the template's defaults would be wrong")
	require.Zero(t, unexpanded.MemoryMiB)
	require.Len(t, unexpanded.Interfaces, 3, "devices do not depend on the instance type")
	require.Len(t, unexpanded.Disks, 3)
	require.EqualValues(t, "VirtualMachineInstancetype/u1", unexpanded.KubeVirt.Instancetype)

	expanded := withInstancetype("ended")
	expanded.Expanded, expanded.ExpandedFor = &model.Hardware{
		Topology: model.Topology{Sockets: 8, Cores: 1, Threads: 1}, Memory: 4 * modeltest.GiB,
	}, expanded.VM.ExpansionKey()
	require.Equal(t, 8, renderSystem(expanded, nil).Processors.Sockets)
	require.EqualValues(t, 4096, renderSystem(expanded, nil).MemoryMiB)
	require.Equal(t, 2, renderSystem(withInstancetype("running"), nil).Processors.Sockets, "the VMI is already expanded")
}

func TestDiskSizePrefersVMIThenPVCThenSpec(t *testing.T) {
	tests := map[string]struct {
		state   string
		vmi     int64
		pvcs    map[string]int64
		spec    int64
		pvcName string
		want    int64
	}{
		"from the VMI":            {"running", 3, map[string]int64{"c": 2}, 1, "c", 3},
		"from the PVC, running":   {"running", 0, map[string]int64{"c": 2}, 1, "c", 2},
		"from the PVC, off":       {"ended", 3, map[string]int64{"c": 2}, 1, "c", 2},
		"from the spec":           {"ended", 0, nil, 1, "c", 1},
		"unrelated PVC":           {"ended", 0, map[string]int64{"d": 2}, 1, "c", 1},
		"unknown":                 {"ended", 0, nil, 0, "c", 0},
		"no PVC":                  {"ended", 0, map[string]int64{"": 2}, 1, "", 1},
		"finished VMI is ignored": {"succeeded", 3, map[string]int64{"c": 2}, 1, "c", 2},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Manual, tc.state)
			disks := []model.Disk{{Name: "root", PVC: tc.pvcName, Bytes: tc.spec}}
			m.VM.Template.Disks = disks
			if m.VMI != nil {
				m.VMI.Hardware.Disks, m.VMI.Volumes = disks, []model.VolumeStatus{{Name: "root", Bytes: tc.vmi}}
			}
			require.Equal(t, tc.want, renderSystem(m, tc.pvcs).Disks[0].CapacityBytes)
		})
	}
}

func TestVMWithoutDevicesHasEmptyLists(t *testing.T) {
	s := renderSystem(modeltest.Machine(model.Halted, "ended"), nil)
	require.NotNil(t, s.Interfaces)
	require.Empty(t, s.Interfaces)
	require.NotNil(t, s.Disks)
	require.Empty(t, s.Disks)
	require.Equal(t, []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootHTTP}, s.Boot.Targets)
	require.Empty(t, s.Boot.Devices)
	require.Equal(t, "SeaBIOS", s.Firmware.Version)
}

func TestSocketCountIsCapped(t *testing.T) {
	m := withHardware(modeltest.Machine(model.Halted, "ended"))
	m.VM.Template.Topology.Sockets = math.MaxInt32
	require.Equal(t, 4096, renderSystem(m, nil).Processors.Sockets)
}

func TestStatusReportsAnUnreachableAPIServer(t *testing.T) {
	unreachable := func(in *Input) { in.UnreachableSince = modeltest.Noon.Add(-time.Minute) }
	s := renderSystem(modeltest.Machine(model.Always, "running"), nil, unreachable)
	require.Equal(t, redfish.PowerOn, s.Power)
	require.Equal(t, redfish.HealthWarning, s.Status.Health)
	require.Equal(t, modeltest.Noon.Add(-time.Minute), s.Status.Conditions[0].Since)
	require.Equal(t, redfish.HealthCritical,
		renderSystem(modeltest.Machine(model.Always, "running", modeltest.WithVMICondition("Paused", "True", "PausedIOError", "")), nil, unreachable).Status.Health,
		"the worst health wins")
	require.Equal(t, redfish.PowerUnknown, renderSystem(modeltest.Machine(model.Halted, "ended"), nil, unreachable).Power)
}
