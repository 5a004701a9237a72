package checker

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// mutation puts a deliberate fault into a planner.
type mutation func(planner) planner

// inCalls returns a mutation of the calls of every plan.
func inCalls(change func([]plan.Call) []plan.Call) mutation {
	return func(original planner) planner {
		return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
			p, ok := original(w, j, m)
			p.Calls = change(p.Calls)
			return p, ok
		}
	}
}

// overlooking returns a mutation in which the job with that name does not see the annotations that hide removes.
func overlooking(name string, hide func(*model.Annotations)) mutation {
	return func(original planner) planner {
		return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
			if j.name == name {
				vm := *m.VM
				hide(&vm.Annotations)
				m = new(*m)
				m.SetVM(&vm)
			}
			return original(w, j, m)
		}
	}
}

// misreading returns a mutation in which every job sees what change makes of a copy of the machine.
func misreading(change func(*model.Machine) *model.Machine) mutation {
	return func(original planner) planner {
		return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) { return original(w, j, change(new(*m))) }
	}
}

// misreadingPermit returns a mutation of what every job knows about when the image in the CD may start.
func misreadingPermit(change func(*record.BootPermit)) mutation {
	return misreading(func(m *model.Machine) *model.Machine {
		cd := m.Medium(redfish.MediaCd)
		if cd == nil {
			return m
		}
		cd = new(*cd)
		change(&cd.BootPermit)
		return m.WithMedium(redfish.MediaCd, cd)
	})
}

// takingForBIOS is a mutation in which no job knows that the firmware searches all drives.
var takingForBIOS = misreading(func(m *model.Machine) *model.Machine {
	m.VM = new(*m.VM)
	m.VM.Template.EFI = false
	m.VM.Template.BIOSSerial = true
	return m
})

// misreadingBootAction returns a mutation in which the second check of a BootImage sees another record.
func misreadingBootAction(change func(*model.BootAction)) mutation {
	return func(original planner) planner {
		return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
			step := plan.Again(plan.BootActionRule, m, w.input(m))
			if j.name != string(plan.BootActionRule) || !step.BootsImage {
				return original(w, j, m)
			}
			action, vm := *m.BootAction(), *m.VM
			change(&action)
			vm.Annotations.BootAction = action.String()
			return plan.Plan{Calls: w.checkPendingBoot(m.WithVM(&vm), step).Calls}, true
		}
	}
}

// inPendingStarts returns a mutation of every pending start that a plan writes.
func inPendingStarts(change func(*record.PendingStart)) mutation {
	return inCalls(func(calls []plan.Call) []plan.Call {
		for i, call := range calls {
			if call.PendingStart != nil {
				calls[i].PendingStart = new(*call.PendingStart)
				change(calls[i].PendingStart)
			}
		}
		return calls
	})
}

// A search that finds nothing proves little, unless it finds each safeguard missing.
func TestSearchFindsDeliberateFaults(t *testing.T) {
	for name, tc := range map[string]struct {
		mutate mutation
		scope  scope
		want   string
	}{
		"a pending start forgets the run strategy": {
			inPendingStarts(func(start *record.PendingStart) { start.Strategy = "" }),
			scope{bound{calm: 2}, "Manual VM: off, importing; with reb", "^On|Halted"}, stopHolds,
		},
		"a pending start forgets the grace period": {
			inPendingStarts(func(start *record.PendingStart) { start.Graceful = "" }),
			scope{bound{calm: 3}, "Always VM: running; with reb", "^On|stop"}, stopHolds,
		},
		"a pending start is not locked": {
			inPendingStarts(func(start *record.PendingStart) { start.NotBefore = time.Time{} }),
			scope{bound{racing: 1}, "Once VM: running; with reb", ""}, startEndsOn,
		},
		"a restart stores its start last": {
			inCalls(func(calls []plan.Call) []plan.Call {
				if len(calls) > 1 && calls[0].Verb == plan.SetStrategy {
					calls[0].PendingStart = nil
				}
				return calls
			}),
			scope{bound{racing: 1, faults: 1}, "Once VM: running; with reb", ""}, interruptedEndsOn,
		},
		"a start is requested without its last run": {
			inCalls(func(calls []plan.Call) []plan.Call {
				storesOnlyLastRun := len(calls) == 1 && calls[0].Verb == plan.Annotate && strings.HasPrefix(calls[0].PendingStart.LastRun, vmiPrefix)
				if storesOnlyLastRun {
					return []plan.Call{{Verb: plan.RequestStart}}
				}
				return calls
			}),
			scope{bound{racing: 2}, "Manual VM: running an installer; with reb", "powers off"}, oneGuestPerStart,
		},
		"a stop does not save the run strategy": {
			inCalls(func(calls []plan.Call) []plan.Call {
				for i := range calls {
					calls[i].SavedStrategy = ""
				}
				return calls
			}),
			scope{bound{calm: 1}, "Once VM: running; with reb", ""}, strategyReturns,
		},
		"a hold never ends": {
			inCalls(func(calls []plan.Call) []plan.Call {
				return slices.DeleteFunc(calls, func(c plan.Call) bool { return c.RunStrategy == model.Always && c.PendingStart == nil })
			}),
			scope{bound{calm: 1}, "Always VM: running an installer; with reb", ""}, recordsEnd,
		},
		"On does not wait for the import": {
			overlooking("On", func(a *model.Annotations) { a.MediaCd = "" }),
			scope{bound{racing: 1}, "Always VM: off, importing; with reb", "^On"}, imageBoots,
		},
		"ForceOff ignores a hold": {
			overlooking("ForceOff", func(a *model.Annotations) { a.Hold = "" }),
			holdScope, stopHolds,
		},
		"the log follower never restarts an installer": {
			func(original planner) planner {
				return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
					if j.name != "log follower" {
						return original(w, j, m)
					}
					patch, _ := plan.RecordBoot(m, w.replicas[j.replica].follower.history.Current())
					return patchPlan(patch), true
				}
			},
			scope{bound{racing: 1}, "Always VM: running an installer; without reb", "reboots"}, installerRunsOnce,
		},
		"an inserted image is put behind any disk": {
			misreadingPermit(func(p *record.BootPermit) {
				if p.Phase.IsRestricted() {
					p.Phase = record.InstallationRunning
				}
			}),
			scope{bound{calm: 1}, "Always VM: off; with reb", "Insert"}, imageIsWanted,
		},
		"an installation goes on with another disk": {
			misreadingPermit(func(p *record.BootPermit) { p.Claims = nil }),
			scope{bound{calm: 2}, "new; with reb", "Insert|exchanged"}, imageIsWanted,
		},
		"a request ignores its list": {
			func(original planner) planner {
				return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
					if j.action == nil {
						return original(w, j, m)
					}
					return j.action.plan(w, j, m)
				}
			},
			scope{bound{calm: 3}, "Always VM: off; with reb", "^(Insert|boot Once|with a list: On)"}, listHolds,
		},
		"a pending BootImage forgets its list": {
			misreadingBootAction(func(a *model.BootAction) {
				a.Accepted = nil
				a.PVCs = nil
			}),
			scope{bound{calm: 2}, "new; with reb", "with a list: BootImage with On|exchanged"}, listHolds,
		},
		"a pending BootImage forgets its disks": {
			misreadingBootAction(func(a *model.BootAction) { a.PVCs = nil }),
			scope{bound{calm: 2}, "Always VM: off; with reb", "^BootImage with On|exchanged"}, imageIsWanted,
		},
		"a worker's reboot ends its installation": {
			misreadingPermit(func(p *record.BootPermit) { p.FromInsertMedia = false }),
			scope{bound{calm: 1}, "waiting in an agent", "reboots"}, imageStays,
		},
		"the image of a BootImage is always enabled": {
			misreadingPermit(func(p *record.BootPermit) { *p = record.BootPermit{Enabled: true} }),
			imageScope, imageLeaves,
		},
		"a finished installer keeps its volume, with the log": {
			takingForBIOS, scope{uefiScope.bound, "UEFI.*; with reb", uefiScope.actions}, imageIsGone,
		},
		"a finished installer keeps its volume, without the log": {
			takingForBIOS, scope{uefiScope.bound, "UEFI.*neither", uefiScope.actions}, imageIsGone,
		},
		"an installation outlasts its first VMI without the log": {
			misreadingPermit(func(p *record.BootPermit) {
				if p.Phase == record.InstallationUnwatched {
					*p = record.BootPermit{Enabled: true}
				}
			}),
			scope{bound{calm: 2}, "booted an image.*neither", "^(On|Force)"}, imageLeaves,
		},
		"an eviction counts as the installer's reboot": {
			misreading(func(m *model.Machine) *model.Machine {
				if m.VMI == nil || !m.VMI.IsFinal() {
					return m
				}
				m.VMI = new(*m.VMI)
				m.VMI.Conditions = podUp
				m.TrackHistory()
				return m
			}),
			scope{bound{calm: 1}, "Manual VM: booted an image", "evicted"}, imageStays,
		},
		"an eject ignores a pending BootImage": {
			overlooking("EjectMedia", func(a *model.Annotations) { a.BootAction = "" }),
			scope{bound{calm: 2}, "Always VM: running; with reb", "BootImage|Eject"}, ejectCancels,
		},
		"only the guest of a one-time boot is held": {
			func(original planner) planner {
				return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
					if j.action == nil || !j.action.selectsDisk || !m.InstallerBoot().Continued {
						return original(w, j, m)
					}
					patch, err := plan.Configure(m, modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd), w.setup.caps)
					return patchPlan(patch), err == nil
				}
			},
			spareScope, firstBootIsWhole,
		},
		"Terminate is never set": {
			inCalls(func(calls []plan.Call) []plan.Call {
				for i, call := range calls {
					calls[i].Patch.Spec = slices.DeleteFunc(call.Patch.Spec, func(op plan.Operation) bool { return op.Path == plan.PolicyPath })
				}
				return calls
			}),
			scope{bound{racing: 1}, "Always VM: running an installer; with the legacy", "reboots"}, installerRunsOnce,
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := newSearch(t, tc.scope, tc.mutate)
			s.until = tc.want
			s.run()
			require.Contains(t, s.traces, tc.want, s.report())
		})
	}
}
