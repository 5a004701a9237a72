package kubevirt

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func editReport(vm *kubevirtv1.VirtualMachine, edit func(*record.MemberReport)) {
	report := record.ParseMemberReport(vm.Annotations[record.MemberAnnotation])
	edit(report)
	vm.Annotations[record.MemberAnnotation] = report.String()
}

// protectedMembers is [observeMembers] with that value of spec.bmc.resetProtection, and with voters that are no members.
func protectedMembers(protection, states string, others record.OtherVoters) *quorum.Objects {
	o, _ := observeMembers(strings.Fields(states)...)
	for i := range o.VMs {
		vm := &o.VMs[i]
		vm.Annotations[markers.ResetProtection] = protection
		if protection == "" {
			vm.Annotations[markers.ResetProtection] = "Warn"
		}
		editReport(vm, func(r *record.MemberReport) {
			r.DefaultProtection = protection == ""
			r.OtherVoters = others
		})
	}
	return o
}

// requireRefusal checks the response to a ForceOff of prod-0, and that a refusal is announced and yields to consent.
func requireRefusal(t *testing.T, o *quorum.Objects, want bool) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		b := newBackendWithMembers(t, o)
		needsConsent := slices.ContainsFunc(b.systemNamed(t, "prod-0").Describe().KubeVirt.Report.Risks, func(r risk.Risk) bool {
			return r.ID == risk.QuorumLoss && r.MinSystems == 0
		})
		_, _, err := b.systemNamed(t, "prod-0").Reset(t.Context(), redfish.ResetForceOff, nil)
		require.Equal(t, want, errors.Is(err, redfish.ErrConflict), err)
		if want {
			require.True(t, needsConsent, "the risk is published")
			require.ErrorContains(t, err, remedy.AcceptRisks.Text())
			_, _, err = b.systemNamed(t, "prod-0").Reset(t.Context(), redfish.ResetForceOff, risk.Accepted{risk.QuorumLoss})
		}
		require.ErrorIs(t, err, redfish.ErrUnavailable, "the reset has got as far as a write")
	})
}

func TestDefaultProtectionRefusesOnlyBehindAMemberThatShouldWork(t *testing.T) {
	t.Parallel()
	for states, refused := range map[string]bool{
		"healthy healthy healthy":   false,
		"healthy migrating healthy": false,
		// Another member is evicted, restarting, unhealthy or lost.
		"healthy evicted healthy":          true,
		"healthy ended healthy":            true,
		"healthy scheduling healthy":       true,
		"healthy restarting healthy":       true,
		"healthy stabilizing healthy":      true,
		"healthy failed healthy":           true,
		"healthy hung healthy":             true,
		"healthy paused healthy":           true,
		"healthy migrating+failed healthy": true,
		"healthy migrating+hung healthy":   true,
		"healthy lost healthy":             true,
		"healthy failed halted+ended":      true,
		// It is off or being powered off, not installed, or unknown.
		"healthy halted+ended healthy":       false,
		"healthy halted healthy":             false,
		"healthy lost+halted healthy":        false,
		"healthy halted+ended halted+ended":  false,
		"healthy missing+ended healthy":      false,
		"healthy new+failed healthy":         false,
		"healthy new+ended healthy":          false,
		"healthy new+failed+evicted healthy": false,
		"healthy unchecked healthy":          false,
		// The member itself is not healthy.
		"failed evicted healthy":    false,
		"hung evicted healthy":      false,
		"unchecked evicted healthy": false,
		"lost evicted healthy":      false,
		// It is only stabilizing.
		"stabilizing evicted healthy":      true,
		"stabilizing evicted stabilizing":  true,
		"stabilizing healthy healthy":      false,
		"stabilizing halted+ended healthy": false,
	} {
		t.Run(states, func(t *testing.T) { requireRefusal(t, protectedMembers("", states, record.OtherVoters{}), refused) })
	}
}

func TestDefaultProtectionSeesWhatTheControllerHasNotReported(t *testing.T) {
	t.Parallel()
	for state, refused := range map[string]bool{
		"evicted": true, "ended": true, "scheduling": true, "restarting": true, "hung": true, "lost": true, "paused": true, "halted": false,
	} {
		t.Run(state, func(t *testing.T) {
			o := protectedMembers("", "healthy healthy healthy", record.OtherVoters{})
			memberEdits[state](memberObjects{vm: &o.VMs[1], vmi: &o.VMIs[1]})
			o.VMIs = slices.DeleteFunc(o.VMIs, func(vmi kubevirtv1.VirtualMachineInstance) bool { return vmi.Name == "" })
			requireRefusal(t, o, refused)
		})
	}
	t.Run("booting", func(t *testing.T) {
		o := protectedMembers("", "healthy healthy healthy", record.OtherVoters{})
		o.VMIs[1].UID = "next"
		o.VMIs[1].Status.Conditions = nil
		requireRefusal(t, o, true)
	})
}

func TestOnlyAnOverrideForAnInstallerExcusesARestartingMember(t *testing.T) {
	t.Parallel()
	for target, refused := range map[redfish.BootSource]bool{redfish.BootCd: false, redfish.BootPxe: false, redfish.BootHdd: true} {
		t.Run(string(target), func(t *testing.T) {
			o := protectedMembers("", "healthy ended healthy", record.OtherVoters{})
			override := model.BootState{Version: model.BootStateVersion, Enabled: redfish.BootContinuous, Target: target}
			o.VMs[1].Annotations[markers.Boot] = override.String()
			requireRefusal(t, o, refused)
		})
	}
}

func TestMemberThatIsBeingReplacedRefusesAlthoughItIsOff(t *testing.T) {
	t.Parallel()
	o := protectedMembers("", "healthy halted+ended healthy", record.OtherVoters{})
	editReport(&o.VMs[1], func(r *record.MemberReport) { r.Replacing = true })
	requireRefusal(t, o, true)
}

func TestStabilizingMemberCanBeFencedIfItFailsWhileTheControllerIsDown(t *testing.T) {
	t.Parallel()
	for _, lost := range []kubevirtv1.VirtualMachineInstanceConditionType{"Ready", "AgentConnected"} {
		t.Run(string(lost), func(t *testing.T) {
			o := protectedMembers("", "stabilizing evicted healthy", record.OtherVoters{})
			status := &o.VMIs[0].Status
			isLost := func(c kubevirtv1.VirtualMachineInstanceCondition) bool { return c.Type == lost }
			status.Conditions = slices.DeleteFunc(status.Conditions, isLost)
			requireRefusal(t, o, false)
		})
	}
}

func TestMemberBehindADrainRefusesAlthoughItIsOff(t *testing.T) {
	t.Parallel()
	markDrained := func(r *record.MemberReport) { r.DrainedNodes = []string{"node-1"} }
	for states, refused := range map[string]bool{
		"healthy halted+ended healthy":      true,
		"healthy halted+evicted healthy":    true,
		"healthy halted+scheduling healthy": true,
		"stabilizing halted+ended healthy":  true,
		"healthy healthy healthy":           false,
		"healthy healthy halted+ended":      false,
		"healthy unchecked healthy":         false,
		"healthy new+halted+ended healthy":  false,
		"failed halted+ended healthy":       false,
	} {
		t.Run(states, func(t *testing.T) {
			o := protectedMembers("", states, record.OtherVoters{})
			editReport(&o.VMs[1], markDrained)
			requireRefusal(t, o, refused)
		})
	}
	t.Run("the controller has seen only the cordon", func(t *testing.T) {
		o := protectedMembers("", "healthy healthy healthy", record.OtherVoters{})
		editReport(&o.VMs[1], markDrained)
		memberEdits["halted"](memberObjects{vm: &o.VMs[1]})
		o.VMIs = slices.Delete(o.VMIs, 1, 2)
		requireRefusal(t, o, true)
	})
	t.Run("it has an override for an installer", func(t *testing.T) {
		o := protectedMembers("", "healthy ended healthy", record.OtherVoters{})
		editReport(&o.VMs[1], markDrained)
		override := model.BootState{Version: model.BootStateVersion, Enabled: redfish.BootContinuous, Target: redfish.BootPxe}
		o.VMs[1].Annotations[markers.Boot] = override.String()
		requireRefusal(t, o, true)
	})
}

func TestProtectionAndWarningCountAllVoters(t *testing.T) {
	t.Parallel()
	const healthy, oneFailed, none = "healthy healthy healthy", "healthy failed healthy", "^$"
	for name, c := range map[string]struct {
		states              string
		others              record.OtherVoters
		byDefault, byRefuse bool
		warning             string
	}{
		"two of five fail":             {healthy, record.OtherVoters{Failing: 2}, true, true, "no quorum.*needs 3 of its 5 etcd voters.*2 others"},
		"one of four fails":            {healthy, record.OtherVoters{Failing: 1}, true, true, "no quorum.*needs 3 of its 4"},
		"one of five fails":            {healthy, record.OtherVoters{Working: 1, Failing: 1}, false, true, "keeps quorum"},
		"two of five are unknown":      {healthy, record.OtherVoters{Unknown: 2}, false, true, "no quorum"},
		"all five work":                {healthy, record.OtherVoters{Working: 2}, false, false, none},
		"they make up for a member":    {oneFailed, record.OtherVoters{Working: 2}, false, true, "keeps quorum"},
		"one does not make up for it":  {oneFailed, record.OtherVoters{Working: 1}, true, true, "no quorum"},
		"a failed member can be reset": {"failed healthy healthy", record.OtherVoters{Failing: 2}, false, false, "no quorum"},
		"the counts are out of range":  {healthy, record.OtherVoters{Working: -1, Failing: 256}, true, true, "no quorum"},
	} {
		t.Run(name, func(t *testing.T) {
			requireRefusal(t, protectedMembers("", c.states, c.others), c.byDefault)
			requireRefusal(t, protectedMembers("Refuse", c.states, c.others), c.byRefuse)
			o := protectedMembers("Warn", c.states, c.others)
			requireRefusal(t, o, false)
			synctest.Test(t, func(t *testing.T) {
				published, _ := askServer(t, o)
				require.Regexp(t, c.warning, published.DisruptionWarning)
				require.Equal(t, 3, published.Members)
			})
		})
	}
}

func TestProtectionSeesAnEvictionBeforeKubeVirtDoes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		member  int
		node    string
		refused bool
	}{
		"of another member":       {member: 1, refused: true},
		"of the member itself":    {member: 0},
		"of a migration's target": {member: 1, node: "-other"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o := protectedMembers("", "healthy healthy healthy", record.OtherVoters{})
				vmi := &o.VMIs[c.member]
				pod := `{"metadata":{"deletionTimestamp":"2000-01-01T00:00:00Z","labels":{"kubevirt.io/created-by":"` + string(vmi.UID) + `"}},` +
					`"spec":{"nodeName":"` + vmi.Status.NodeName + c.node + `"},"status":{"phase":"Running"}}`
				b := newBackendWithMembers(t, o, json.RawMessage(pod))
				err := b.tryReset(t, "prod-0", redfish.ResetForceOff)
				require.Equal(t, c.refused, errors.Is(err, redfish.ErrConflict), err)
			})
		})
	}
}
