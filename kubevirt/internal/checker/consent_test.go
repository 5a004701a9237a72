package checker

import (
	"errors"
	"math"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/consent"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// This file has the requests that carry a list of accepted risks, and calls package consent as the server does.

// listedActions accept nothing, unless their name says otherwise.
var listedActions = []*action{
	listed(reset(redfish.ResetOn, wishOn), risk.Accepted{}, checkReset(redfish.ResetOn)),
	listed(forceRestart, risk.Accepted{}, checkReset(redfish.ResetForceRestart)),
	listed(onceCD, risk.Accepted{}, checkConfigure),
	listed(insert, risk.Accepted{}, checkInsert),
	listed(bootImage(redfish.ResetOn, wishOn), risk.Accepted{}, checkBootImage),
	listed(restartWithImage, risk.Accepted{risk.DataOverwritten}, checkBootImage),
}

// riskCheck returns the unaccepted risks of a request that has been planned.
type riskCheck func(w *world, c consent.Check, m *model.Machine, p plan.Plan) []risk.Risk

func listed(standard *action, accepted risk.Accepted, check riskCheck) *action {
	a := *standard
	a.name = "with a list: " + standard.name
	for _, id := range accepted {
		a.name += ", accepting " + string(id)
	}
	a.accepted = accepted
	a.check = check
	return &a
}

func checkReset(resetType redfish.ResetType) riskCheck {
	return func(_ *world, c consent.Check, m *model.Machine, _ plan.Plan) []risk.Risk {
		return c.Reset(m, resetType)
	}
}

func checkInsert(_ *world, c consent.Check, m *model.Machine, _ plan.Plan) []risk.Risk {
	return c.Insert(m, redfish.MediaCd)
}

func checkBootImage(_ *world, c consent.Check, m *model.Machine, _ plan.Plan) []risk.Risk {
	return c.BootImage(m)
}

// checkConfigure makes a dry run on a copy of the cluster.
func checkConfigure(w *world, c consent.Check, m *model.Machine, p plan.Plan) []risk.Risk {
	dryRun := w.cluster
	if len(p.Calls) == 0 || dryRun.patch(p.Calls[0].Operations(m)) != nil {
		return nil
	}
	vm := dryRun.vm.object()
	vm.ResourceVersion = math.MaxUint64
	return c.Configure(m, m.WithVM(vm))
}

func (w *world) consentCheck(accepted risk.Accepted) consent.Check {
	return consent.Check{Accepted: accepted, Now: w.now, Claims: claims, Capabilities: &w.setup.caps}
}

// withConsent returns the planner of a request, which refuses what its list does not cover.
func withConsent(a *action) planner {
	if a.accepted == nil {
		return a.plan
	}
	return func(w *world, j *job, m *model.Machine) (plan.Plan, bool) {
		p, ok := a.plan(w, j, m)
		m = w.replicas[j.replica].Machine // a reset may first have stored that the override is consumed
		return p, ok && len(j.action.check(w, w.consentCheck(j.action.accepted), m, p)) == 0
	}
}

// checkPendingBoot returns the step that applies a BootImage, or the one that replaces it after the second check.
func (w *world) checkPendingBoot(m *model.Machine, step plan.Step) plan.Step {
	err := w.consentCheck(m.BootAction().Accepted).PendingBoot(m)
	if errors.Is(err, redfish.ErrConflict) {
		return step.OnRefusal(remedy.Without("refused"))
	}
	if err != nil {
		return plan.Step{}
	}
	return step
}

// exceedsList reports whether a request that wrote now would have an effect that its list does not cover. It judges by the
// cluster, and not by the risks that the server publishes.
func (w *world) exceedsList(a *action) bool {
	if a == nil || a.accepted == nil {
		return false
	}
	if a.setsCD && a.power != noWish {
		return w.bootImageExceeds(a.accepted)
	}
	m := w.replicas[1].Machine
	override := m.Override()
	selectsCD := override.BootsVirtualCD()
	bootsInstaller := selectsCD && m.Medium(redfish.MediaCd).IsInserted() || override.Target == redfish.BootPxe
	var leadsToInstaller bool
	switch {
	case a.setsBoot:
		leadsToInstaller = !selectsCD
	case a.setsCD:
		leadsToInstaller = selectsCD
	case a.power == wishOn:
		leadsToInstaller = bootsInstaller && m.WillBeOff()
	default:
		leadsToInstaller = bootsInstaller
	}
	return leadsToInstaller && w.holdsData(w.vm.spec) && !a.accepted.Has(risk.DataOverwritten)
}

func (w *world) bootImageExceeds(accepted risk.Accepted) bool {
	overwritesData := w.holdsData(w.vm.spec) && !accepted.Has(risk.DataOverwritten)
	restartsGuest := w.vmi.isRunning() && !accepted.Has(risk.GuestRunning)
	return accepted != nil && (overwritesData || restartsGuest)
}
