package render

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/schemas"
)

// riskOf returns the zero value if the system does not have the risk.
func riskOf(s *redfish.System, id risk.ID) risk.Risk {
	risks := s.KubeVirt.Report.Risks
	if i := slices.IndexFunc(risks, func(r risk.Risk) bool { return r.ID == id }); i >= 0 {
		return risks[i]
	}
	return risk.Risk{}
}

// requireCompleteReport checks that the system has the lists without which clients refuse every change, and that its
// typed values agree with its texts.
func requireCompleteReport(t *testing.T, s *redfish.System) {
	t.Helper()
	report := s.KubeVirt.Report
	require.NotNil(t, report.Risks)
	require.NotNil(t, report.Activities)
	saysShuttingDown := slices.ContainsFunc(s.Status.Conditions, func(c redfish.Condition) bool { return c.Message == "The guest is shutting down." })
	require.Equal(t, saysShuttingDown, report.Has(risk.ShuttingDown))
	startsWithDisk := len(report.NextBoot) > 0 && strings.HasPrefix(report.NextBoot[0], "disk ")
	require.Equal(t, startsWithDisk, report.NextBootDisk != "")
	if startsWithDisk {
		require.Equal(t, report.NextBoot[0], "disk "+report.NextBootDisk)
	}
}

// The tests of the web UI take their lists from the schema.
func TestSchemaListsEveryRiskAndRemedy(t *testing.T) {
	var schema struct {
		Definitions struct {
			Risk struct {
				Properties struct{ ID struct{ Enum []risk.ID } }
			}
			Refusal struct {
				Properties struct{ RemedyID struct{ Enum []remedy.ID } }
			}
		}
	}
	require.NoError(t, json.Unmarshal(schemas.Oem, &schema))
	require.Equal(t, risk.All(), schema.Definitions.Risk.Properties.ID.Enum)
	require.Equal(t, remedy.All(), schema.Definitions.Refusal.Properties.RemedyID.Enum)
}

func TestEveryBootOrderSaysWhatFollowsTheImage(t *testing.T) {
	disks := map[string]model.Disk{
		"root": {VolumeKind: "dataVolume", PVC: "root"}, "data": {VolumeKind: "dataVolume", PVC: "data"},
		"old": {CDROM: true, VolumeKind: "dataVolume", PVC: "old"}, "tray": {CDROM: true},
		"live": {VolumeKind: "containerDisk"}, "seed": {VolumeKind: "cloudInit"},
	}
	// Each device is followed by its bootOrder, if it has one.
	for devices, want := range map[string]struct{ boots, warning string }{
		"root":                {"disk root", ""},
		"old root":            {"disk root", ""},
		"root:1 old:2":        {"disk root", ""},
		"root data:1":         {"disk data", ""},
		"tray:1 root:2":       {"disk root", ""},
		"seed:1 root:2":       {"disk root", ""},
		"down:1 root:2":       {"disk root", ""},
		"live":                {"disk live", ""},
		"old:1 root:2":        {"CD-ROM old", "and not from disk root. Give that disk the lowest bootOrder"},
		"old:1 root":          {"CD-ROM old", "and not from disk root."},
		"nic:1 root:2":        {"interface nic (PXE)", "and not from disk root."},
		"live root":           {"disk live", "and not from disk root."},
		"tray:1 root":         {"the virtual CD", "and not from disk root. Give that disk the lowest bootOrder"},
		"root:1 virtualfirst": {"the virtual CD", "Put that disk first in Boot.BootOrder"},
		"nic":                 {"the virtual CD", "because it has no disk."},
	} {
		t.Run(devices, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, "never")
			m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}
			template := &m.VM.Template
			for device := range strings.FieldsSeq(devices) {
				name, number, _ := strings.Cut(device, ":")
				order, _ := strconv.ParseInt(number, 10, 64)
				if disk, isDisk := disks[name]; isDisk {
					disk.Name, disk.BootOrder = name, order
					template.Disks = append(template.Disks, disk)
				} else if name == "virtualfirst" {
					m.Boot.CDPosition = new(0)
				} else {
					template.NICs = append(template.NICs, model.NIC{Name: name, BootOrder: order, Unbootable: name == "down"})
				}
			}
			s := renderSystem(m, nil)
			requireCompleteReport(t, s)
			require.Equal(t, want.boots, s.KubeVirt.Report.BootsAfterImage)
			warning := riskOf(s, risk.BootsOtherDevice).String()
			require.Contains(t, warning, want.warning)
			require.Equal(t, want.warning == "", warning == "", warning)
			isCondition := slices.ContainsFunc(s.Status.Conditions, func(c redfish.Condition) bool { return c.Message == warning })
			require.Equal(t, warning != "", isCondition, "the override is armed")
		})
	}
}

func TestDisksAreBlankOnlyWithCurrentEvidence(t *testing.T) {
	readable := func(in *Input) { in.Claims = func(model.Key) record.ClaimOrigin { return record.ClaimOrigin{} } }
	outage := func(in *Input) { in.UnreachableSince = modeltest.Noon }
	vm := newPlainVM()
	bootedNothing("vm-1", 3)(vm)
	m := asServerSees(t, vm.VirtualMachine, nil)
	require.False(t, overwritesData(renderSystem(m, nil, readable), risk.BootImage))
	require.True(t, overwritesData(renderSystem(m, nil), risk.BootImage), "no permission to read claims")
	require.True(t, overwritesData(renderSystem(m, nil, readable, outage), risk.BootImage), "outage")

	m.VMI = modeltest.VMI(model.PhaseRunning)
	require.True(t, overwritesData(renderSystem(m, nil, readable), risk.BootImage), "another VMI runs")
}

func TestMembersDiskFaultsAreCriticalWhileItsVMILasts(t *testing.T) {
	for want, change := range map[string]func(*record.MemberReport){
		"PersistentVolumeClaim root is being deleted":            func(r *record.MemberReport) { r.DeletedClaim = "root" },
		"lost a disk: PersistentVolumeClaim root does not exist": func(r *record.MemberReport) { r.LostDisk = "PersistentVolumeClaim root does not exist" },
	} {
		m := newMember("healthy", "node-0")
		change(m.VM.Optional.Member)
		s := renderSystem(m, nil)
		require.Equal(t, redfish.HealthCritical, s.Status.Health)
		require.Contains(t, s.Status.Conditions[0].Message, want)
		require.Equal(t, m.VM.Optional.Member.DeletedClaim != "", riskOf(s, risk.DiskDeleted).ID != "")
		memberChanges["restarted"](m)
		require.Equal(t, redfish.HealthOK, renderSystem(m, nil).Status.Health)
	}
}

func TestQuorumRiskCountsMembersThatGoDownTogether(t *testing.T) {
	for want, q := range map[string]model.Quorum{
		"QuorumLoss/2":                 {Members: 3, Voting: 3},
		"QuorumLoss/0":                 {Members: 3, Voting: 3, Restarting: 1},
		"QuorumLoss/3":                 {Members: 5, Voting: 5},
		"QuorumReduced/0 QuorumLoss/2": {Members: 5, Voting: 4},
	} {
		var got []string
		q.State = record.QuorumHeld
		for _, r := range quorumRisks(newMember("healthy"), q) {
			got = append(got, string(r.ID)+"/"+strconv.Itoa(r.MinSystems))
		}
		require.Equal(t, want, strings.Join(got, " "))
	}
}

func TestImageIsNeededOnlyWhileAnInstallerMayRun(t *testing.T) {
	for changes, want := range map[string]bool{
		"healthy": false, "healthy+installer": false, "Installing": true, "Stalled": true, "Installing+diskbooted": false, "Installing+off": false,
		"Unhealthy": false, "Unhealthy+installer": true, "unmanaged": false, "unmanaged+installer": true, "unmanaged+diskbooted": false,
	} {
		m := newMember(changes, "node-0")
		require.Empty(t, riskOf(renderSystem(m, nil), risk.InstallerNeedsImage).ID, "the drive is empty")
		if m.IsActive() {
			m.VMI.Hardware.Disks = []model.Disk{{Name: "root", VolumeKind: "dataVolume", BootOrder: 1}, {Name: "cd", VolumeKind: "dataVolume", CDROM: true, BootOrder: 2}}
		}
		m = m.WithMedium(redfish.MediaCd, &model.Medium{State: model.MediaReady, Image: "http://images.example.test/a.iso"})
		require.Equal(t, want, riskOf(renderSystem(m, nil), risk.InstallerNeedsImage).ID != "", changes)
	}
}
