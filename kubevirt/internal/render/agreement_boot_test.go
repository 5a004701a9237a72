package render

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestAllAgreeWhatTheNextStartCanBoot(t *testing.T) {
	// Those without a description cannot boot.
	devices := map[string]string{
		"root": "disk root", "old": "CD-ROM old", "nic": "interface nic (PXE)",
		"seed": "", "tray": "", "placeholder": "", "seedcd": "", "answers": "", "down": "",
	}
	for first := range devices {
		for second := range devices {
			for third := range devices {
				names := []string{first, second, third}
				areDistinct := first != second && second != third && first != third
				if !areDistinct || !slices.Contains(names, "root") {
					continue
				}
				t.Run(strings.Join(names, " "), func(t *testing.T) {
					want := slices.DeleteFunc([]string{devices[first], devices[second], devices[third]}, func(d string) bool { return d == "" })
					o := fixture.ControlPlane("cp1")
					setDevices(&o.VMs[0].Spec.Template.Spec, fmt.Sprintf("%s:3 %s:1 %s:2", third, first, second))
					s := renderSystem(asServerSees(t, &o.VMs[0], &o.VMIs[0]), nil)
					require.Equal(t, want, s.KubeVirt.Report.NextBoot)
					require.Equal(t, want[0], s.KubeVirt.Report.BootsAfterImage)
					missesDisk := want[0] != "disk root"
					require.Equal(t, missesDisk, riskOf(s, risk.BootsOtherDevice).ID != "", "the server's warning")
					require.Equal(t, missesDisk, asControllerSees(o).RestartProblem.Cause == problem.BootsInstaller, "the guard")
				})
			}
		}
	}
}

func TestStartingAnArmedInstallerRisksTheData(t *testing.T) {
	const (
		cd, root, old, nic = "the virtual CD", "disk root", "CD-ROM old", "interface nic (PXE)"
		onceCd, none       = `"enabled":"Once","target":"Cd"`, `"enabled":"Disabled","target":"None"`
		bootNext           = `"enabled":"Once","target":"UefiBootNext","next":`
	)
	for name, tc := range map[string]struct {
		devices, medium, boot string
		next                  []string
		// Whether a start, and an insertion into the virtual CD, have the risk.
		start, insert bool
	}{
		"no override":               {"root:1 image:2", "ready", none, []string{root, cd}, false, false},
		"once":                      {"root:1 image:2", "ready", onceCd, []string{cd, root}, true, true},
		"continuous":                {"root:1 image:2", "ready", `"enabled":"Continuous","target":"Cd"`, []string{cd, root}, true, true},
		"HTTP boot":                 {"root:1 image:2", "ready", onceCd + `,"http":true`, []string{cd, root}, true, true},
		"behind the disk":           {"root:1 image:2", "ready", onceCd + `,"yields":true`, []string{root, cd}, true, true},
		"first in BootOrder":        {"root:1 image:2", "ready", none + `,"rank":0`, []string{cd, root}, true, true},
		"BootNext is the CD":        {"root:1 image:2", "ready", bootNext + `{"name":"` + markers.CdDisk + `","kind":"Cd"}`, []string{cd, root}, true, true},
		"BootNext is the disk":      {"root:1 image:2", "ready", bootNext + `{"name":"root","kind":"Hdd"}`, []string{root, cd}, false, false},
		"disk":                      {"root:1 image:2", "ready", `"enabled":"Continuous","target":"Hdd"`, []string{root, cd}, false, false},
		"after the user's network":  {"nic:1 root:2 image:3", "ready", none + `,"rank":1`, []string{nic, cd, root}, true, true},
		"still importing":           {"root:1 old:2", "importing", onceCd, []string{cd, root, old}, true, true},
		"old installer":             {"root:1 old:2 image:3", "ready", onceCd, []string{cd, root, old}, true, true},
		"disabled old installer":    {"root:1 old image:2", "ready", onceCd, []string{cd, root}, true, true},
		"only the old installer":    {"root:1 old:2 ejected:3", "empty", onceCd, []string{old, root}, true, true},
		"empty tray":                {"root:1 ejected:2", "empty", onceCd, []string{root}, false, true},
		"placeholder":               {"placeholder:1 root:2", "none", onceCd, []string{root}, false, true},
		"network":                   {"root:1 nic", "none", `"enabled":"Once","target":"Pxe"`, []string{nic, root}, true, false},
		"network without a link":    {"root:1 down", "none", `"enabled":"Once","target":"Pxe"`, []string{root}, false, false},
		"the user's own boot order": {"nic:1 root:2", "none", none, []string{nic, root}, false, false},
	} {
		t.Run(name, func(t *testing.T) {
			o := fixture.ControlPlane("cp1")
			vm := &o.VMs[0]
			setDevices(&vm.Spec.Template.Spec, tc.devices)
			vm.Annotations[markers.Boot] = fmt.Sprintf(`{"v":1,"instance":%q,%s}`, o.VMIs[0].UID, tc.boot)
			system := func(vmi *kubevirtv1.VirtualMachineInstance) *redfish.System {
				return renderSystem(modeltest.WithCD(asServerSees(t, vm, vmi), modeltest.Medium(tc.medium)), nil)
			}
			require.True(t, overwritesData(system(&o.VMIs[0]), risk.Insert), "the VMI has an empty tray in its boot order")
			setDevices(&o.VMIs[0].Spec, "root:1")
			running := system(&o.VMIs[0])
			require.Equal(t, tc.next, running.KubeVirt.Report.NextBoot)
			require.Equal(t, tc.start, overwritesData(running, risk.Restart))
			require.Equal(t, tc.insert, overwritesData(running, risk.Insert))
			require.False(t, overwritesData(running, risk.Start), "On does nothing to a running guest")
			require.False(t, overwritesData(running, risk.Stop))
			require.Empty(t, riskOf(running, risk.InstallerNeedsImage).ID, "the guest runs from its disk")

			vm.Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
			require.Equal(t, tc.start, overwritesData(system(nil), risk.Start))

			blank := record.MemberReport{VM: string(vm.UID), ControlPlane: "prod", Unused: &record.UnusedDisks{Claims: map[string]string{"prod-0-root": ""}}}
			vm.Annotations[record.MemberAnnotation] = blank.String()
			require.Empty(t, riskOf(system(nil), risk.DataOverwritten).ID, "blank disks have nothing to lose")
		})
	}
}

// A new member has consumed a one-time boot, and its guest has an agent. Without rebootPolicy, its blank disk comes first.
func TestAllAgreeWhetherAGuestHasBootedItsDisk(t *testing.T) {
	logs := map[string]string{
		"silent":                  ``,
		"image":                   `,"image":"Started"`,
		"installer":               `,"booted":"2026-01-01T00:00:01Z"`,
		"installer again":         `,"repeated":"2026-01-01T00:00:01Z"`,
		"disk":                    `,"disk":true`,
		"disk after an installer": `,"image":"Started","booted":"2026-01-01T00:00:01Z","disk":true`,
		"disk instead":            `,"image":"PassedOver","disk":true`,
	}
	// The VMI's devices, and then the template's. Without hotplugging, an eject changes only the latter.
	for _, devices := range [][2]string{
		{"image:1 root:2", "root:1 image:2"}, {"root:1 image:2", "root:1 image:2"},
		{"ejected:1 root:2", "root:1 ejected:2"}, {"root:1 ejected:2", "root:1 ejected:2"},
		{"root:1 image:2", "root:1 ejected:2"},
		{"nic:1 root:2", "root:1 nic"}, {"root:1 nic:2", "root:1 nic"},
	} {
		for log, fields := range logs {
			for _, policy := range []kubevirtv1.RebootPolicy{"Reboot", model.RebootPolicyTerminate} {
				t.Run(fmt.Sprint(devices, " ", log, " ", policy), func(t *testing.T) {
					o := fixture.ControlPlane("cp1")
					o.Plane.Status.Members = nil
					vm, vmi := &o.VMs[0], &o.VMIs[0]
					setDevices(&vmi.Spec, devices[0])
					setDevices(&vm.Spec.Template.Spec, devices[1])
					vmi.Spec.Domain.RebootPolicy = &policy
					vm.Annotations[record.InstallationAnnotation] = fmt.Sprintf(`{"v":1,"vm":%q,"vmi":%q%s}`, vm.UID, vmi.UID, fields)

					bootedDisk := strings.HasPrefix(log, "disk")
					onlyEjectTells := log == "silent" && strings.Contains(devices[1], "ejected")
					observed := asControllerSees(o)
					require.Equal(t, bootedDisk || onlyEjectTells, observed.Installed, "the controller")
					require.Equal(t, !observed.Installed, observed.Phase == v1alpha1.MemberInstalling)

					m := asServerSees(t, vm, vmi)
					require.Equal(t, observed.Installer, m.MemberPhase() == record.MemberInstalling, "the server's phase")
					require.Equal(t, !bootedDisk, m.Installation().MayRunInstaller(afterStabilization), "the server's risks")
					require.True(t, bootedDisk || m.ShouldFollowLog(), "the server must see the disk boot")
				})
			}
		}
	}
}

// A new member has the image behind its blank disk, and its guest has an agent. There is no log.
func TestMemberIsInstalledOnlyOnceItsInstallerHasFinished(t *testing.T) {
	for name, tc := range map[string]struct {
		template, medium     string
		restarted, installed bool
	}{
		"restarted from outside":         {"root:1 image:2", `"state":"ready","once":true,"installing":true`, true, false},
		"rebooted by itself":             {"root:1 image", `"state":"ready","once":true`, true, true},
		"the image has left the order":   {"root:1 image", `"state":"ready","once":true`, false, false},
		"the user has ejected the image": {"root:1 ejected:2", `"state":"empty"`, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			o := fixture.ControlPlane("cp1")
			o.Plane.Status.Members = nil
			vm := &o.VMs[0]
			setDevices(&o.VMIs[0].Spec, "root:1 image:2")
			setDevices(&vm.Spec.Template.Spec, tc.template)
			vm.Annotations[markers.MediaCd] = `{"v":1,"id":"task",` + tc.medium + `}`
			if tc.restarted {
				earlier := record.Installation{Version: 1, VM: string(vm.UID), VMI: "earlier", Since: fixture.Started.Add(-time.Minute), End: record.InstallerRestarted}
				vm.Annotations[record.InstallationAnnotation] = earlier.String()
			}
			require.Equal(t, tc.installed, asControllerSees(o).Installed)
		})
	}
}
