package render

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func withConditions(conditions ...model.Condition) func(*model.Machine) {
	return func(m *model.Machine) { m.VMI.Conditions = model.PackConditions(conditions...) }
}

func withInstallation(fields string) func(*model.Machine) {
	return func(m *model.Machine) { m.VM.Annotations.InstallerBoot = `{"v":1,"vm":"vm-1",` + fields + `}` }
}

// memberChanges turn a healthy member into another.
var memberChanges = map[string]func(m *model.Machine){
	"healthy":    func(*model.Machine) {},
	"unmanaged":  func(m *model.Machine) { m.VM.Optional = nil },
	"copied":     func(m *model.Machine) { m.VM.UID = "copy" },
	"relabelled": func(m *model.Machine) { m.VM.Labels[markers.Cluster] = "other" },
	"restarted":  func(m *model.Machine) { m.VMI.UID = "next" },
	"halted":     func(m *model.Machine) { m.VM.RunStrategy = model.Halted },
	"off":        func(m *model.Machine) { m.VM.RunStrategy, m.VMI = model.Halted, nil },
	"used":       func(m *model.Machine) { *m = *m.AsStarted() },
	"deleted":    func(m *model.Machine) { m.VM.Deleted = modeltest.Noon },
	"scheduling": func(m *model.Machine) { m.VMI.Phase = "Scheduling" },
	"paused":     modeltest.WithVMICondition("Paused", "True", "", ""),
	"unready":    withConditions(model.Condition{Kind: "AgentConnected", Status: "True"}),
	"silent":     withConditions(model.Condition{Kind: "Ready", Status: "True"}),
	"lost":       withConditions(model.Condition{Kind: "Ready", Status: "False"}),
	"evicted":    withConditions(model.Condition{Kind: "Ready", Status: "False", Reason: "PodTerminating"}),
	"agentless":  func(m *model.Machine) { m.VM.HealthyVMI, m.VMI.Conditions = m.VMI.UID, nil },
	"new":        func(m *model.Machine) { m.VM.Optional.Member.Established = false },
	"blank": func(m *model.Machine) {
		m.VM.Optional.Member.Unused = &record.UnusedDisks{Claims: map[string]string{"root": "a"}}
	},
	"first": func(m *model.Machine) {
		m.VM.Optional.Member.Unused.Since = m.VMI.Created
		m.VM.Optional.Member.Unused.Until = modeltest.Noon.Add(time.Second)
	},
	"later":      func(m *model.Machine) { m.VMI.Created = m.VMI.Created.Add(time.Minute) },
	"image":      func(m *model.Machine) { m.VM.Optional.Member.Unused.Image = true },
	"nolog":      withInstallation(`"vmi":"vmi-1"`),
	"late":       func(m *model.Machine) { m.VM.Optional.Member.Unused.Until = modeltest.Noon },
	"swapped":    func(m *model.Machine) { m.VM.Template.Disks[0].PVC = "restored" },
	"plugged":    func(m *model.Machine) { m.VMI.Hardware.Disks = []model.Disk{{Name: "data", PVC: "data"}} },
	"installer":  withInstallation(`"vmi":"vmi-1","image":"Started"`),
	"diskbooted": withInstallation(`"vmi":"vmi-1","disk":true`),
	"rebooted":   withInstallation(`"vmi":"vmi-0","end":"Restarted"`),
	"aborted":    withInstallation(`"vmi":"vmi-0","end":"Stopped","image":"Started"`),
	"restoring":  func(m *model.Machine) { m.VM.Optional.Restore = "restore" },
}

// newMember applies changes that are joined by "+". One that is not in memberChanges is the reported phase.
func newMember(changes string, members ...string) *model.Machine {
	m := modeltest.Machine(model.Always, "running",
		withConditions(model.Condition{Kind: "Ready", Status: "True"}, model.Condition{Kind: "AgentConnected", Status: "True"}))
	report := &record.MemberReport{VM: m.VM.UID, ControlPlane: "prod", Members: members, Established: true, VMI: m.VMI.UID, Phase: record.MemberHealthy}
	m.VM.Labels = map[string]string{markers.Cluster: "prod"}
	m.VM.Optional = &model.OptionalFields{Member: report}
	m.VM.Template.Disks = []model.Disk{{Name: "root", PVC: "root"}, {Name: "cd", PVC: "iso", CDROM: true}}
	for name := range strings.SplitSeq(changes, "+") {
		if change := memberChanges[name]; change != nil {
			change(m)
		} else {
			report.Phase = record.MemberPhase(name)
		}
	}
	m.TrackHistory()
	return m
}

func TestMemberIsHealthyOnlyIfReportAndVMIAgree(t *testing.T) {
	for changes, want := range map[string]string{
		"healthy": "Healthy", "agentless": "Healthy", "Installing": "Installing", "Unhealthy": "Unhealthy", "Lost+halted": "Lost",
		"copied": "Unknown", "relabelled": "Unknown", "restarted": "Unknown", "restarted+unready": "Starting",
		"unready": "Unhealthy", "silent": "Unhealthy", "paused": "Unhealthy", "agentless+lost": "Lost", "agentless+evicted": "Stopping",
		"halted": "Stopping", "off": "Off", "off+deleted": "Missing", "scheduling": "Pending",
		"unmanaged": "Healthy", "unmanaged+unready": "Unhealthy", "unmanaged+restarted+unready": "Starting",
	} {
		got := Member(newMember(changes), nil, modeltest.Noon)
		require.Equal(t, want, got.Phase, changes)
		require.Equal(t, want == "Healthy", got.Healthy, changes)
	}
}

func TestMemberMayHoldDataUnlessTheReportStillApplies(t *testing.T) {
	for changes, want := range map[string]bool{
		"blank+off": false, "blank+first": false, "blank+first+later": true,
		"off": true, "unmanaged+off": true, "blank": true, "blank+off+used": true, "blank+off+copied": true, "blank+off+swapped": true,
		"blank+off+restoring": true, "blank+late": true, "blank+first+copied": true, "blank+first+plugged": true,
		"blank+first+installer": false, "blank+first+aborted+off": false, "blank+image+off": false, "blank+first+image+scheduling": false,
		"blank+first+aborted+restarted": true, "blank+first+diskbooted+unready": true, "blank+first+rebooted+unready": true,
		"blank+first+nolog+unready": true, "blank+first+nolog+off": true, "blank+first+image+unready": true, "blank+first+image+off": true,
		"blank+first+diskbooted": true, "blank+first+rebooted": true, "blank+first+diskbooted+off": true, "blank+first+rebooted+restarted+unready": true,
	} {
		require.Equal(t, want, Member(newMember(changes), nil, modeltest.Noon).MayHoldData, changes)
	}
	m := newMember("blank+first")
	require.NotEqual(t, m.DeadlinesPassed(modeltest.Noon), m.DeadlinesPassed(modeltest.Noon.Add(time.Second)), "the cached response must expire")
}

func TestQuorumAndWarningOfTheFirstMember(t *testing.T) {
	const none, breaks = "^$", "has no quorum without this member"
	for vms, c := range map[string]struct {
		members, healthy int
		quorum           oem.Quorum
		warning          string
	}{
		"healthy healthy healthy":                               {3, 3, "Held", none},
		"healthy healthy off":                                   {3, 2, "Held", "it needs 2 of its 3 members, and 1 other is known"},
		"healthy healthy":                                       {3, 2, "Held", breaks},
		"healthy healthy Migrating":                             {3, 2, "Held", none},
		"healthy healthy Migrating+unready":                     {3, 2, "Held", breaks},
		"unready healthy healthy":                               {3, 2, "Held", none},
		"unready healthy off":                                   {3, 1, "Lost", breaks},
		"off healthy off":                                       {3, 1, "Lost", none},
		"healthy restarted off":                                 {3, 1, "Unknown", breaks},
		"copied copied copied":                                  {3, 0, "Unknown", breaks},
		"healthy healthy healthy copied+off":                    {3, 3, "Held", none},
		"healthy healthy off copied copied":                     {3, 2, "Held", breaks},
		"healthy healthy healthy Leaving":                       {3, 3, "Held", none},
		"healthy healthy healthy healthy off":                   {5, 4, "Held", "Another member is down"},
		"healthy":                                               {1, 1, "Held", "the only member"},
		"new+Installing+installer new+off new+off":              {3, 0, "NotEstablished", none},
		"new+Installing+blank+first new+off new+off":            {3, 0, "NotEstablished", none},
		"new+Installing+blank+first+diskbooted new+off new+off": {3, 0, "NotEstablished", breaks},
		"new+Installing+blank+first+nolog new+off new+off":      {3, 0, "NotEstablished", breaks},
		"new+Installing new+Installing new+Installing":          {3, 0, "NotEstablished", breaks},
		"new+Stalled new+Stalled new+off":                       {3, 0, "NotEstablished", breaks},
		"unmanaged unmanaged":                                   {2, 2, "Held", breaks},
		"unmanaged unmanaged+off":                               {2, 1, "NotEstablished", none},
		"unmanaged unmanaged+off+used":                          {2, 1, "Lost", breaks},
	} {
		t.Run(vms, func(t *testing.T) {
			var machines []*model.Machine
			for i, changes := range strings.Fields(vms) {
				m := newMember(changes, []string{"0", "1", "2", "3", "4"}[:c.members]...)
				m.Name = strconv.Itoa(i)
				machines = append(machines, m)
			}
			machines[0].Quorum = model.CountQuorum(machines)
			got := Member(machines[0], nil, modeltest.Noon)
			require.Equal(t, []any{c.members, c.healthy, c.quorum}, []any{got.Members, got.HealthyMembers, got.Quorum})
			require.Regexp(t, c.warning, got.DisruptionWarning)
		})
	}
}

func TestOutageMakesAMemberUnknown(t *testing.T) {
	m := newMember("blank+first")
	m.Quorum = model.Quorum{State: record.QuorumHeld, Members: 3, Healthy: 3, Voting: 3}
	in := Input{Now: modeltest.Noon, UnreachableSince: modeltest.Noon, PVCSize: func(model.Key) int64 { return 0 }}
	want := &oem.Member{Phase: "Unknown", Members: 3, Quorum: oem.QuorumUnknown, MayHoldData: true, DisruptionWarning: unknownQuorumWarning}
	require.Equal(t, want, System(m, in).KubeVirt.Member)
	require.Nil(t, System(modeltest.Machine(model.Always, "running"), in).KubeVirt.Member)
}

func TestQuorumLossIsPublishedForAsManyMembersAsRefuseRefuses(t *testing.T) {
	const never = 0
	for vms, want := range map[string]int{
		"healthy":                                 never,
		"healthy off":                             1,
		"healthy healthy healthy":                 2,
		"healthy healthy Unhealthy":               1,
		"Unknown healthy off":                     1,
		"Unhealthy healthy off":                   never,
		"paused healthy off":                      never,
		"lost healthy off":                        never,
		"new new+Installing new+off":              never,
		"healthy healthy healthy healthy healthy": 2,
		"healthy healthy healthy healthy off":     1,
	} {
		var machines []*model.Machine
		for i, changes := range strings.Fields(vms) {
			m := newMember(changes)
			m.Name = strconv.Itoa(i)
			machines = append(machines, m)
		}
		first := machines[0]
		first.VM.Protection = model.ProtectionWarn
		require.Empty(t, protectionRisks(first, model.CountQuorum(machines)), vms)
		first.VM.Protection = model.ProtectionRefuse
		first.Quorum = model.CountQuorum(machines)
		require.Equal(t, want == 1, first.Quorum.RefusesReset(first), vms)
		if want == never {
			require.Empty(t, protectionRisks(first, first.Quorum), vms)
			continue
		}
		var needsConsentFrom []int
		for _, r := range memberRisks(first, Input{}) {
			if r.ID == risk.QuorumLoss {
				needsConsentFrom = append(needsConsentFrom, max(r.MinSystems, 1))
			}
		}
		require.Equal(t, want, slices.Min(needsConsentFrom), vms)
	}
}

// The controller may be down until the VMI is gone, or until another installer has replaced the record.
func TestRecordOfAFirstInstallerKeepsThatTheDiskMayHaveBooted(t *testing.T) {
	require.True(t, newMember("blank+first+aborted").InstallerBoot().DiskTried, "a later VMI has run")
	require.False(t, newMember("blank+first+aborted+scheduling").InstallerBoot().DiskTried)
	require.False(t, newMember("aborted").InstallerBoot().DiskTried, "the controller knows that the disks are used")

	for earlier, want := range map[string]bool{`"image":"Started"`: false, `"image":"Started","disk":true`: true, `"end":"Stopped"`: true} {
		m := newMember("blank+first")
		withInstallation(`"vmi":"vmi-0",` + earlier)(m)
		m.Boot = model.ParseBootState(`{"v":1,"enabled":"Once","target":"Cd"}`)
		m.VMI.Hardware.Disks = []model.Disk{{Name: "cd", PVC: "iso", CDROM: true, BootOrder: 1}}
		require.Equal(t, "vmi-1", m.InstallerBoot().VMI)
		require.Equal(t, want, m.InstallerBoot().DiskTried, earlier)
	}
}
