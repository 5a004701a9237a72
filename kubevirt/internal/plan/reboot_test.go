package plan

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

// installerMachine runs a VMI that has consumed a one-time boot from the network, without rebootPolicy.
func installerMachine() *model.Machine {
	m := modeltest.Machine(model.Always, "running")
	m.VM.Template.Disks = []model.Disk{{Name: "root", VolumeKind: "dataVolume", BootOrder: 1}}
	m.VM.Template.NICs = []model.NIC{{Name: "net", BootOrder: 2}}
	m.VMI.Hardware.Disks = []model.Disk{{Name: "root", VolumeKind: "dataVolume", BootOrder: 2}}
	m.VMI.Hardware.NICs = []model.NIC{{Name: "net", BootOrder: 1}}
	m.VMI.Hardware.BIOSSerial = true
	m.VM.Annotations.InstallerBoot = `{"v":1,"vmi":"vmi-1"}`
	return m
}

var guestOutput = map[string][]string{
	"net":    {"SeaBIOS (version 1.16.3)", "Booting from ROM..."},
	"disk":   {"SeaBIOS (version 1.16.3)", "Booting from Hard Disk..."},
	"kernel": {"Linux version 6.14.0"},
}

// followLog returns the number of the event at which the VM is restarted, or 0. Events are a second apart.
func followLog(t *testing.T, m *model.Machine, events string) int {
	t.Helper()
	var log []bootlog.Line
	now, history := modeltest.Noon, BootHistory(m)
	for i, event := range strings.Fields(events) {
		now = now.Add(time.Second)
		switch event {
		case "wait":
			now = now.Add(time.Hour)
		case "migrate":
			log = nil
		case "replica": // a new one reads the log from its start
			history = BootHistory(m)
			for _, line := range log {
				history.Add(line)
			}
		default:
			require.Contains(t, guestOutput, event)
			for _, text := range guestOutput[event] {
				log = append(log, bootlog.Line{At: now, Text: text})
				history.Add(log[len(log)-1])
			}
		}
		patch, restart := RecordBoot(m, history.Current())
		if restart {
			return i + 1
		}
		if !patch.IsEmpty() {
			m.VM.Annotations.InstallerBoot = patch.annotations[record.InstallationAnnotation]
		}
	}
	return 0
}

func TestRestartDoesNotDependOnTheReplicaOrThePod(t *testing.T) {
	for events, want := range map[string]int{
		"net kernel net":                                 3,
		"net kernel replica net":                         4,
		"net wait migrate replica net":                   5,
		"net kernel disk wait migrate replica net":       7,
		"net net net":                                    3,
		"net replica net replica net":                    5,
		"net migrate replica net migrate replica net":    7,
		"net wait replica":                               0,
		"net replica net replica":                        0,
		"net kernel disk wait migrate replica disk disk": 0,
		"disk kernel wait migrate replica net":           0,
	} {
		require.Equal(t, want, followLog(t, installerMachine(), events), events)
	}
}

func TestEmptyLogDoesNotUndoABootFromDisk(t *testing.T) {
	m := installerMachine()
	followLog(t, m, "net kernel disk migrate replica")
	require.True(t, m.InstallerBoot().Disk)
}

func TestRepeatedBootThatAnEarlierReleaseRecordedCounts(t *testing.T) {
	m := installerMachine()
	m.VM.Annotations.InstallerBoot = `{"v":1,"vmi":"vmi-1","repeated":"2026-07-01T12:00:00Z"}`
	require.Equal(t, 1, followLog(t, m, "net"))
}
