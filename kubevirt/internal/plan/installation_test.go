package plan

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

// asMember gives the VM a report of the controller.
func asMember(m *model.Machine) {
	optional := m.VM.OptionalFields()
	optional.Member = &record.MemberReport{VM: m.VM.UID, ControlPlane: "prod"}
	m.VM.Labels = map[string]string{markers.Cluster: "prod"}
	m.VM.Optional = &optional
}

func TestRecordOutlivesTheInstallerOnlyOnAMember(t *testing.T) {
	const (
		fields    = `{"v":1,"vm":"vm-1","vmi":"vmi-1","since":"2026-07-01T12:00:00Z"`
		stored    = fields + `}`
		restarted = fields + `,"end":"Restarted"}`
		stopped   = fields + `,"end":"Stopped"}`
	)
	type changes = []func(*model.Machine)
	next := func(m *model.Machine) { m.VMI.UID = "vmi-2" }
	copied := func(m *model.Machine) { m.VM.UID = "copy" }
	held := func(m *model.Machine) { m.VM.Annotations.Hold = `{"v":1,"vmi":"vmi-1"}` }
	for name, c := range map[string]struct {
		strategy     model.RunStrategy
		state        string
		changes      changes
		stored, want string
	}{
		"running":                         {model.Always, "running", nil, stored, stored},
		"field of a later release":        {model.Always, "running", nil, fields + `,"new":1}`, fields + `,"new":1}`},
		"earlier release":                 {model.Always, "running", nil, `{"v":1,"vmi":"vmi-1"}`, stored},
		"plain VM":                        {model.Always, "running", changes{next}, stored, ""},
		"rebooting":                       {model.Always, "succeeded", changes{asMember}, stored, stored},
		"restarting by force":             {model.Always, "killed", changes{asMember}, stored, stored},
		"held":                            {model.Manual, "succeeded", changes{asMember, held}, stored, stored},
		"start is pending":                {model.Halted, "pending", changes{asMember}, stored, stored},
		"next VMI is starting":            {model.Always, "scheduling", changes{asMember, next}, stored, stored},
		"next VMI runs":                   {model.Always, "running", changes{asMember, next}, stored, restarted},
		"stopped":                         {model.Halted, "ended", changes{asMember}, stored, stopped},
		"crashed":                         {model.Always, "failed", changes{asMember}, stored, stopped},
		"started after a stop":            {model.Always, "running", changes{asMember, next}, stopped, stopped},
		"stopped after the reboot":        {model.Halted, "ended", changes{asMember}, restarted, restarted},
		"copy of a member":                {model.Halted, "ended", changes{copied, asMember}, restarted, ""},
		"ended under an earlier release":  {model.Halted, "ended", changes{asMember}, `{"v":1,"vmi":"vmi-1"}`, ""},
		"the controller has removed it":   {model.Always, "running", changes{asMember, next}, "", ""},
		"the controller has left the VM":  {model.Halted, "ended", nil, restarted, ""},
		"newer format is left as it came": {model.Halted, "ended", nil, `{"v":2}`, `{"v":2}`},
	} {
		m := modeltest.Machine(c.strategy, c.state, c.changes...)
		m.VM.Annotations.InstallerBoot = c.stored
		if value, changed := installationPatch(m).annotations[record.InstallationAnnotation]; changed {
			m.VM.Annotations.InstallerBoot = value
		}
		require.Equal(t, c.want, m.VM.Annotations.InstallerBoot, name)
		require.True(t, installationPatch(m).IsEmpty(), name)
	}
}

// armedMember returns a member whose VMI has run with a one-time boot from the network. Nothing has stored that yet.
func armedMember(t *testing.T) *model.Machine {
	t.Helper()
	d := newFakeVM(t, []string{"root=disk:1", "net=nic", "Always"})
	d.runStep([]string{"Once", "Pxe"})
	m := d.machine()
	m.VMI = modeltest.VMI(model.PhaseRunning)
	m.VMI.ResourceVersion = m.VM.ResourceVersion + 1
	m.VMI.RunningSince = modeltest.Noon
	m.VMI.Hardware = m.VM.Template
	asMember(m)
	m.TrackHistory()
	return m
}

func TestInstallerIsRecordedWithTheEndOfItsOverride(t *testing.T) {
	for want, change := range map[string]func(*model.Machine){
		`{"v":1,"vm":"vm-1","vmi":"vmi-1","since":"2026-07-01T12:00:00Z"}`: func(m *model.Machine) { m.VMI.Phase = model.PhaseSucceeded },
		`{"v":1,"vm":"vm-1","vmi":"deleted"}`:                              func(m *model.Machine) { m.VMI = nil },
		`{"v":1,"vm":"vm-1","vmi":"vmi-1","since":"2026-07-01T12:00:00Z","again":true}`: func(m *model.Machine) {
			m.VM.Annotations.InstallerBoot = `{"v":1,"vm":"vm-1","vmi":"vmi-0","disk":true,"end":"Stopped"}`
		},
	} {
		m := armedMember(t)
		change(m)
		patch := Template(m, nil, nil, model.Capabilities{RebootPolicy: true})
		require.Equal(t, want, patch.annotations[record.InstallationAnnotation])
	}
}
