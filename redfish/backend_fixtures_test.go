package redfish_test

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

var testTime = time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)

// runningMachine returns a running VM with one disk and one interface.
func runningMachine(namespace, name string) *fakeMachine {
	id := redfish.SystemID(namespace + "." + name)
	return &fakeMachine{System: redfish.System{
		ID: id, UUID: "6a1f0c56-3d1e-5f0c-9a38-0d6f2c1b7e01", SerialNumber: "SN-" + name, Manufacturer: "KubeVirt", Model: "None", SKU: "None",
		HostName: name + ".example.test", Power: redfish.PowerOn, Status: redfish.Status{State: redfish.StateEnabled, Health: redfish.HealthOK},
		Resets: []redfish.ResetType{
			redfish.ResetOn, redfish.ResetForceOn, redfish.ResetForceOff, redfish.ResetGracefulShutdown, redfish.ResetGracefulRestart,
			redfish.ResetForceRestart, redfish.ResetPowerCycle, redfish.ResetPushPowerButton, redfish.ResetPause, redfish.ResetResume,
		},
		VirtualCD: redfish.VirtualCD{Drive: fakeCD},
		Boot: redfish.Boot{
			Enabled: redfish.BootDisabled, Target: redfish.BootNone,
			Targets: []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootHdd, redfish.BootPxe, redfish.BootNext},
			Devices: []redfish.BootDevice{{ID: "root", Source: redfish.BootHdd}, {ID: "default", Source: redfish.BootPxe}},
		},
		Firmware:   redfish.Firmware{UEFI: true, SecureBoot: true, SecureNow: true, Version: "edk2-20250523"},
		Processors: redfish.Processors{Sockets: 2, CoresPerSocket: 4, ThreadsPerCore: 1, Architecture: "amd64", Model: "host-model"},
		MemoryMiB:  16384,
		Interfaces: []redfish.NetworkInterface{{ID: "default", MAC: "02:00:00:00:00:01", Connected: true, Addresses: []string{"10.0.0.5", "fd00::5"}}},
		Disks:      []redfish.Disk{{ID: "root", Bus: redfish.BusVirtio, CapacityBytes: 120 << 30, SerialNumber: "D1", BootOrder: 1, Source: "persistentVolumeClaim root"}},
		LastReset:  testTime.Add(time.Hour),
		Media:      emptyMedia(),
		KubeVirt: oem.System{
			Namespace: namespace, Name: name, UID: "vm-1", RunStrategy: "Always", PrintableStatus: "Running", Node: "host-1", InstanceUID: "i-1",
			Phase: "Running", GuestAgent: true, GuestOS: "Fedora", Instancetype: "u1.large", Preference: "fedora",
			Conditions: []oem.Condition{{Type: "Ready", Status: "True"}, {Type: "LiveMigratable", Status: "False", Reason: "HostModel", Message: "not possible"}},
		},
	}}
}

// iso is the URL of an image.
const iso = "https://img.example.test/p/agent.x86_64.iso?arch=x86_64&api_key=hunter2"

func emptyMedia() []redfish.VirtualMedia {
	off := redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthOK}
	return []redfish.VirtualMedia{{ID: redfish.MediaCd, Verify: true, Status: off}, {ID: redfish.MediaUSB, Verify: true, Status: off}}
}

// bareMachine returns a new VM of which only the name is known.
func bareMachine(namespace, name string) *fakeMachine {
	m := runningMachine(namespace, name)
	m.System = redfish.System{
		ID: m.ID(), SerialNumber: m.SerialNumber, Power: redfish.PowerOff, Status: m.Status, Resets: m.Resets,
		VirtualCD: m.VirtualCD,
		Boot:      redfish.Boot{Enabled: redfish.BootDisabled, Target: redfish.BootNone, Targets: []redfish.BootSource{redfish.BootNone, redfish.BootCd}},
		Media:     emptyMedia(),
		KubeVirt:  oem.System{Namespace: namespace, Name: name},
	}
	return m
}

func (m *fakeMachine) with(change func(*fakeMachine)) *fakeMachine { change(m); return m }

// newBackend returns a backend with VMs in every state and hardware configuration.
func newBackend() *fakeBackend {
	f := &fakeBackend{
		chassis: []auth.Chassis{
			{Name: "cp1", Namespace: "cp1", Description: "Control planes"}, {Name: "cp2", Namespace: "cp2"},
			{Name: "empty", Namespace: "nowhere"}, {Name: "cp1.named-like-a-chassis", Namespace: "cp1"},
		},
		tasks: []redfish.Task{
			{ID: "cp1.held.a1", System: "cp1.held", Name: "Reset On", Work: risk.Work{Action: risk.Start}, State: redfish.TaskPending, Started: testTime, Message: "Waits for the end of the shutdown."},
			{ID: "cp1.held.a2", System: "cp1.held", Name: "Reset On", State: redfish.TaskCompleted, Started: testTime, Ended: testTime.Add(time.Minute)},
			{ID: "cp1.held.a3", System: "cp1.held", Name: "Reset On", State: redfish.TaskCancelled, Started: testTime, Ended: testTime.Add(time.Minute), Message: "A later ForceOff replaced it."},
			{ID: "cp2.node-0.b1", System: "cp2.node-0", Name: "Reset On", State: redfish.TaskException, Failed: true, Started: testTime, Ended: testTime.Add(time.Minute), Message: "The import failed."},
		},
	}
	f.machines = append(machinesByState(), machinesByHardware()...)
	for i, m := range f.machines {
		m.version.Object = uint64(i + 1)
		if m.KubeVirt.Name == "node-0" {
			m.events = sampleEvents()
		}
	}
	return f
}

// sampleEvents returns Events, newest first.
func sampleEvents() []redfish.PlatformEvent {
	return []redfish.PlatformEvent{
		{ID: "e2", Reason: "FailedCreate", Message: "no room", Component: "virtualmachine-controller", Warning: true, First: testTime, Last: testTime.Add(time.Minute), Count: 3},
		{ID: "e1", Reason: "Started", First: testTime, Last: testTime, Count: 1},
	}
}

func machinesByState() []*fakeMachine {
	off := func(m *fakeMachine) {
		m.Power, m.LastReset, m.HostName, m.Firmware.SecureNow = redfish.PowerOff, time.Time{}, "", false
		m.Interfaces[0].Connected, m.Interfaces[0].Addresses = false, nil
		m.KubeVirt.PrintableStatus, m.KubeVirt.Node, m.KubeVirt.InstanceUID, m.KubeVirt.Phase, m.KubeVirt.GuestAgent = "Stopped", "", "", "", false
	}
	return []*fakeMachine{
		runningMachine("cp1", "node-0"),
		runningMachine("cp1", "off").with(off),
		runningMachine("cp1", "paused").with(func(m *fakeMachine) { m.Power = redfish.PowerPaused }),
		runningMachine("cp1", "held").with(off).with(func(m *fakeMachine) {
			m.Power, m.Status.State = redfish.PowerPoweringOn, redfish.StateStarting
		}),
		runningMachine("cp1", "unschedulable").with(off).with(func(m *fakeMachine) {
			m.Power = redfish.PowerPoweringOn
			m.Status = redfish.Status{State: redfish.StateStarting, Health: redfish.HealthWarning, Conditions: []redfish.Condition{
				{Severity: redfish.HealthWarning, Message: "0/3 nodes are available: insufficient memory.", Since: testTime},
				{Severity: redfish.HealthOK, Message: "A restart is required for changes to take effect."},
			}}
		}),
		runningMachine("cp1", "lost").with(func(m *fakeMachine) {
			m.KubeVirt.ControlPlane = "prod"
			m.KubeVirt.Member = &oem.Member{
				Phase: "Lost", Members: 3, HealthyMembers: 2, Quorum: oem.QuorumHeld, Maintenance: "Node host-1 is cordoned.", MayHoldData: true,
			}
			m.Status = redfish.Status{State: redfish.StateUnavailableOffline, Health: redfish.HealthCritical, Conditions: []redfish.Condition{{Severity: redfish.HealthCritical, Message: "The host does not answer."}}}
		}),
		runningMachine("cp1", "deleted").with(func(m *fakeMachine) { m.Power, m.Status.State = redfish.PowerPoweringOff, redfish.StateDisabled }),
		runningMachine("cp1", "media").with(func(m *fakeMachine) {
			m.Media[0] = redfish.VirtualMedia{
				ID: redfish.MediaCd, Image: iso, Inserted: true, UserName: "reader", Verify: true,
				Status: redfish.Status{State: redfish.StateEnabled, Health: redfish.HealthOK},
			}
			m.Media[1] = redfish.VirtualMedia{ID: redfish.MediaUSB, Image: "http://[2001:db8::10]:8080/", Status: redfish.Status{
				State: redfish.StateDisabled, Health: redfish.HealthCritical,
				Conditions: []redfish.Condition{{Severity: redfish.HealthCritical, Message: "The server answers 404.", Since: testTime}},
			}}
		}),
		runningMachine("cp1", "override").with(func(m *fakeMachine) { m.Boot.Enabled, m.Boot.Target = redfish.BootOnce, redfish.BootCd }),
	}
}

func machinesByHardware() []*fakeMachine {
	return []*fakeMachine{
		runningMachine("cp1", "bios").with(func(m *fakeMachine) { m.Firmware = redfish.Firmware{Version: "1.16.3"} }),
		runningMachine("cp1", "insecure").with(func(m *fakeMachine) { m.Firmware.SecureBoot, m.Firmware.SecureNow = false, false }),
		runningMachine("cp1", "arm").with(func(m *fakeMachine) { m.Processors.Architecture = "arm64" }),
		runningMachine("cp1", "mainframe").with(func(m *fakeMachine) { m.Processors.Architecture = "s390x" }),
		runningMachine("cp1", "no-nics").with(func(m *fakeMachine) { m.Interfaces = nil }),
		runningMachine("cp1", "no-disks").with(func(m *fakeMachine) { m.Disks, m.Boot.Devices = nil, nil }),
		runningMachine("cp1", "nics").with(func(m *fakeMachine) {
			m.Interfaces = []redfish.NetworkInterface{
				{ID: "zulu", MAC: "02:00:00:00:00:0A", Connected: true, Addresses: []string{"10.0.0.6/24", "fd00::6/64", "fe80::1%eth0", "not an address", "0.0.0.0", "::"}},
				{ID: "alfa"}, {ID: "mike", MAC: "02:00:00:00:00:0C", Addresses: []string{"::ffff:10.0.0.7"}},
			}
		}),
		runningMachine("cp1", "disks").with(func(m *fakeMachine) {
			m.Disks = []redfish.Disk{
				{ID: "data", Bus: redfish.BusSCSI, CapacityBytes: 1 << 40}, {ID: "unknown", Bus: redfish.BusVirtio},
				{ID: "root", Bus: redfish.BusSATA, CapacityBytes: 20 << 30, SerialNumber: "R"}, {ID: "more", Bus: redfish.BusSCSI, CapacityBytes: 2 << 40},
				{ID: "stick", Bus: redfish.BusUSB, CapacityBytes: 1 << 30}, {ID: "odd", Bus: "nvme", CapacityBytes: 1 << 30},
			}
		}),
		runningMachine("cp1", "unknown-sizes").with(func(m *fakeMachine) { m.Disks[0].CapacityBytes = 0 }),
		runningMachine("cp1", "dotted.name.v1"),
		runningMachine("cp1", "named-like-a-chassis"),
		runningMachine("cp1", "legacy").with(func(m *fakeMachine) { m.System.ID = "legacy" }),
		bareMachine("cp1", "bare"),
		runningMachine("cp2", "node-0").with(func(m *fakeMachine) { m.UUID = "0d4b5a5e-90ce-5c53-a1f5-7d4b66f4b002" }),
	}
}
