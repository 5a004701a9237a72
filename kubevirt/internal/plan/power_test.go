package plan

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A start request that nobody serves does not make an ended machine a starting one, and a power-on gets past it.
func TestAnUnservedStartRequestStartsNothing(t *testing.T) {
	m := &model.Machine{
		Key: model.Key{Namespace: "ns", Name: "vm"},
		VM:  &model.VM{RunStrategy: model.Manual, Requests: []model.ChangeRequest{{Action: model.ActionStart}}},
		VMI: &model.VMI{Meta: model.Meta{UID: "u"}, Phase: model.PhaseSucceeded},
	}
	state, _ := render.PowerState(m, time.Time{})
	require.Equal(t, redfish.PowerOff, state)
	p := Reset(m, redfish.ResetOn, ResetInput{Allowed: PowerPermissions{Start: true, Stop: true, Restart: true}})
	require.Equal(t, []Call{{Verb: RequestStart}}, p.Calls)
	m.StoppingUID = "u" // with a stop request beside it, the ended instance goes and the start follows
	state, _ = render.PowerState(m, time.Time{})
	require.Equal(t, redfish.PowerPoweringOn, state)
}

// The VM's own watch can tell of a start that is done before the other one brings the instance: the machine is
// starting all the time, and a power-off meanwhile has something to stop.
func TestAMachineWhoseInstanceIsNotSeenYetIsStarting(t *testing.T) {
	requested := func(vm *model.VM) { vm.Requests = []model.ChangeRequest{{Action: model.ActionStart}} }
	tests := map[string]struct {
		run     model.RunStrategy
		started func(vm *model.VM) // as it is until its instance is made
		off     string
	}{
		"by a request":             {model.Manual, requested, "Halted(Manual)"},
		"by the run strategy":      {model.RerunOnFailure, func(vm *model.VM) { vm.StatusStrategy = model.Halted }, "Halted(RerunOnFailure)"},
		"by both, after a failure": {model.RerunOnFailure, requested, "Halted(RerunOnFailure)"},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(tc.run, "ended")
			s := storeOf([]auth.Chassis{{Name: "c", Namespace: "cp1"}})
			vm := func(change func(vm *model.VM)) {
				next := *m.VM
				next.ResourceVersion++
				next.HasVMI, next.Requests, next.StatusStrategy = false, nil, tc.run
				change(&next)
				m.VM = &next
				s.SetVM(m.Key, m.VM)
			}
			state := func() redfish.PowerState { power, _ := render.PowerState(s.Get(m.Key), modeltest.Noon); return power }
			vm(func(*model.VM) {})
			require.Equal(t, redfish.PowerOff, state())
			vm(tc.started)
			require.Equal(t, redfish.PowerPoweringOn, state())
			for range 2 {
				vm(func(vm *model.VM) { vm.HasVMI = true })
				require.Equal(t, redfish.PowerPoweringOn, state())
				require.Equal(t, tc.off, brief(Reset(s.Get(m.Key), redfish.ResetForceOff, ResetInput{Allowed: allRights, Now: modeltest.Noon})))
			}
			s.SetVMI(m.Key, modeltest.VMI(model.PhaseRunning))
			require.Equal(t, redfish.PowerOn, state())
			s.SetVMI(m.Key, nil)
			require.Equal(t, redfish.PowerOff, state(), "it has been seen")
			vm(tc.started)
			vm(func(*model.VM) {})
			require.Equal(t, redfish.PowerOff, state(), "the start was withdrawn")
		})
	}
}
