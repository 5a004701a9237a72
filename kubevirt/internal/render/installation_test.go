package render

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// vmWith returns a VM whose template has that spec.
func vmWith(t *testing.T, spec string) *model.VM {
	t.Helper()
	return modeltest.Decode[model.WireVM, *model.VM](t, `{"metadata":{"resourceVersion":"1"},"spec":{"runStrategy":"Manual","template":{"spec":`+spec+`}}}`)
}

func withoutClaims(in *Input) {
	in.Claims = func(model.Key) record.ClaimOrigin { return record.ClaimOrigin{} }
}

// warnsOfBoot reports whether BootImage has that risk with that text, and needs no consent to it.
func warnsOfBoot(s *redfish.System, id risk.ID, text string) bool {
	return slices.ContainsFunc(s.KubeVirt.Report.Risks, func(r risk.Risk) bool {
		return r.ID == id && r.Consent == "" && slices.Contains(r.Actions, risk.BootImage) && strings.Contains(r.String(), text)
	})
}

func hasCondition(s *redfish.System, text string) bool {
	return strings.Contains(fmt.Sprint(s.Status.Conditions), text)
}

func TestDevicesThatEndangerAnInstallationAreWarnings(t *testing.T) {
	const (
		volatile   = `{"tpm":{}}`
		persistent = `{"tpm":{"persistent":true}}`
		drive      = `{"hostDevices":[{"name":"nvme"}]}`
	)
	for name, tc := range map[string]struct {
		// expanded is empty without an instance type and a preference.
		template, expanded string
		tpm, hostDevice    bool
	}{
		"TPM":                             {template: volatile, tpm: true},
		"persistent TPM":                  {template: persistent},
		"disabled TPM":                    {template: `{"tpm":{"enabled":false}}`},
		"preferred TPM":                   {template: "{}", expanded: volatile, tpm: true},
		"preferred persistent TPM":        {template: "{}", expanded: persistent},
		"TPM made persistent since":       {template: persistent, expanded: volatile},
		"host device":                     {template: drive, hostDevice: true},
		"host device of an instance type": {template: "{}", expanded: drive, hostDevice: true},
		"GPU":                             {template: `{"gpus":[{"name":"gpu"}],"hostDevices":[]}`},
	} {
		for _, state := range []string{"never", "running"} {
			t.Run(name+", "+state, func(t *testing.T) {
				m := modeltest.Machine(model.Manual, state)
				m.VM = vmWith(t, `{"domain":{"devices":`+tc.template+`}}`)
				if tc.expanded != "" {
					m.VM.Instancetype, m.VM.Preference = "large", "windows"
					expanded := vmWith(t, `{"domain":{"devices":`+tc.expanded+`}}`).Template
					if m.IsActive() {
						m.VMI.Hardware = expanded
					} else {
						m.Expanded = &expanded
					}
				}
				s := renderSystem(m, nil, withoutClaims)
				require.Equal(t, tc.tpm, warnsOfBoot(s, risk.BootEntriesLost, "tpm.persistent"))
				require.Equal(t, tc.hostDevice, warnsOfBoot(s, risk.DataOverwritten, "hostDevices"))
				require.Equal(t, m.IsActive(), riskOf(s, risk.DataOverwritten).Consent != "")
				require.Empty(t, s.Status.Conditions)

				m.Boot = &model.BootState{Enabled: redfish.BootContinuous, Target: redfish.BootCd}
				require.Equal(t, tc.tpm, hasCondition(renderSystem(m, nil), "tpm.persistent"))
			})
		}
	}
}

func TestOnlyALivenessProbeEndangersAnInstaller(t *testing.T) {
	for spec, warns := range map[string]bool{
		`{"livenessProbe":{"guestAgentPing":{}}}`:     true,
		`{"livenessProbe":{"tcpSocket":{"port":22}}}`: true,
		`{"livenessProbe":null}`:                      false,
		`{"readinessProbe":{"guestAgentPing":{}}}`:    false,
	} {
		m := &model.Machine{VM: vmWith(t, spec)}
		s := renderSystem(m, nil)
		require.Equal(t, warns, warnsOfBoot(s, risk.InstallerInterrupted, "livenessProbe"), spec)
		require.NotContains(t, riskOf(s, risk.InstallerInterrupted).Actions, risk.Stop)
		require.Empty(t, s.Status.Conditions)

		m.Boot = model.OnceFromCD
		require.Equal(t, warns, hasCondition(renderSystem(m, nil), "livenessProbe"), spec)
	}
}

func TestStateThatANewVMILosesIsAWarningHoweverTheRebootIsHandled(t *testing.T) {
	for devices, want := range map[string]string{
		`{"interfaces":[{"name":"a"}]}`:                                  "interface a,",
		`{"interfaces":[{"name":"a","state":"down"}]}`:                   "interface a,",
		`{"interfaces":[{"name":"a","state":"absent"}]}`:                 "",
		`{"interfaces":[{"name":"a","macAddress":"02:00:00:00:00:01"}]}`: "",
		`{}`:                               "interface default,",
		`{"autoattachPodInterface":false}`: "",
	} {
		for _, caps := range []*model.Capabilities{nil, {}, {ConsoleLog: true, ReadLogs: true}, {RebootPolicy: true}} {
			detected := func(in *Input) { in.Capabilities = caps }
			m := &model.Machine{VM: vmWith(t, `{"domain":{"devices":`+devices+`},"volumes":[{"name":"root","emptyDisk":{}}]}`)}
			s := renderSystem(m, nil, detected)
			require.Equal(t, want != "", warnsOfBoot(s, risk.MACAddressChanges, want), "%s %+v", devices, caps)
			require.Empty(t, s.Status.Conditions)

			m.Boot = model.OnceFromCD
			s = renderSystem(m, nil, detected)
			require.Equal(t, want != "", hasCondition(s, "MAC address of "+want), "%s %+v", devices, caps)
			require.True(t, hasCondition(s, "is lost when the VM stops"), "%+v", caps)
		}
	}
}
