package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func TestDiskThatGoesFirstWithoutBeingKnownAsBlankIsAWarning(t *testing.T) {
	separateClaim := func(p *plainVM) { p.Spec.DataVolumeTemplates = nil }
	annotatedAndUsed := func(p *plainVM) {
		p.Annotations[markers.BootDiskFirst] = "true"
		p.Status.ObservedGeneration = 1
	}
	for name, tc := range map[string]struct {
		change func(*plainVM)
		caps   model.Capabilities
		warns  bool
	}{
		"blank":                     {change: func(*plainVM) {}},
		"guessed":                   {change: separateClaim, warns: true},
		"with the log":              {change: separateClaim, caps: model.Capabilities{ConsoleLog: true, ReadLogs: true}},
		"with rebootPolicy":         {change: separateClaim, caps: model.Capabilities{RebootPolicy: true}},
		"annotated":                 {change: annotatedAndUsed, warns: true},
		"annotation without effect": {change: annotatedAndUsed, caps: model.Capabilities{RebootPolicy: true}},
	} {
		t.Run(name, func(t *testing.T) {
			const warning = "Disk root comes first"
			p := newPlainVM()
			tc.change(p)
			m := asServerSees(t, p.VirtualMachine, nil)
			m.VM.Template.EFI = true
			detected := func(in *Input) { in.Capabilities = &tc.caps }
			require.Equal(t, tc.warns, warnsOfBoot(renderSystem(m, nil, detected), risk.BootsOtherDevice, warning))

			m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootCd}
			m.Boot.AfterDisk = m.ShouldBootAfterDisk(m.Boot, tc.caps, true)
			require.Equal(t, tc.warns, hasCondition(renderSystem(m.AsStarted(), nil, detected), warning), "once the override is set")
		})
	}
}

func TestInstallerRepeatsOnAReusedVolumeThatIsDeclaredBlank(t *testing.T) {
	s := renderSystem(asServerSees(t, newPlainVM().VirtualMachine, nil), nil, func(in *Input) {
		in.Capabilities = &model.Capabilities{}
		in.Claims = func(model.Key) record.ClaimOrigin { return record.ClaimOrigin{Exists: true} }
	})
	require.NotEmpty(t, riskOf(s, risk.InstallerRepeats).ID)
	require.True(t, s.KubeVirt.RebootRepeatsInstaller)
}

func TestInstallerLoopNeedsConsentOnlyIfItIsKnownAndHasADisk(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*plainVM)
		caps   *model.Capabilities
		want   bool
	}{
		"no log":             {func(*plainVM) {}, &model.Capabilities{}, true},
		"not detected yet":   {func(*plainVM) {}, nil, false},
		"with the log":       {func(*plainVM) {}, &model.Capabilities{ConsoleLog: true, ReadLogs: true}, false},
		"with rebootPolicy":  {func(*plainVM) {}, &model.Capabilities{RebootPolicy: true}, false},
		"the disk is first":  {func(p *plainVM) { p.Annotations[markers.BootDiskFirst] = "true" }, &model.Capabilities{}, false},
		"the VM has no disk": {func(p *plainVM) { setDevices(&p.Spec.Template.Spec, "nic") }, &model.Capabilities{}, false},
	} {
		p := newPlainVM()
		tc.change(p)
		s := renderSystem(asServerSees(t, p.VirtualMachine, nil).AsStarted(), nil, func(in *Input) { in.Capabilities = tc.caps })
		require.Equal(t, tc.want, riskOf(s, risk.InstallerRepeats).Consent != "", name)
	}
}
