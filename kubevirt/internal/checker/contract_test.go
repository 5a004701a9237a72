package checker

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/powercontract"
)

// contractStates bring a VM whose guest runs into the states of the contract that the model has.
var contractStates = map[string]func(*cluster){
	"no VMI":            func(c *cluster) { *c = newCluster(c.strategy()) },
	"scheduling":        func(c *cluster) { c.vmi.phase = "Scheduling" },
	"running":           func(*cluster) {},
	"stopping":          func(c *cluster) { _ = c.stop(false) },
	"guest powered off": func(c *cluster) { c.endGuest(model.PhaseSucceeded) },
	"crashed":           func(c *cluster) { c.endGuest(model.PhaseFailed) },
}

var contractVerbs = map[string]func(*cluster) error{
	"start":           (*cluster).start,
	"stop":            func(c *cluster) error { return c.stop(false) },
	"stop grace 0":    func(c *cluster) error { return c.stop(true) },
	"restart":         func(c *cluster) error { return c.restart(false) },
	"restart grace 0": func(c *cluster) error { return c.restart(true) },
}

func TestModelAgreesWithTheContract(t *testing.T) {
	var checked int
	for _, row := range powercontract.Rows {
		if contractStates[row.State] == nil || contractVerbs[row.Verb] == nil {
			continue
		}
		for strategy := range strings.FieldsSeq(row.Strategies) {
			checked++
			t.Run(row.State+"/"+strategy+"/"+row.Verb, func(t *testing.T) { checkRow(t, row, model.RunStrategy(strategy)) })
		}
	}
	require.Greater(t, checked, 80)
}

func checkRow(t *testing.T, row powercontract.Row, strategy model.RunStrategy) {
	c := newCluster(strategy)
	if row.State != "no VMI" {
		_ = c.start() // refused where the run strategy starts the VM
		settleCluster(&c, "running")
	}
	contractStates[row.State](&c)
	settleCluster(&c, row.State)
	before := c
	response := "202"
	if err := contractVerbs[row.Verb](&c); err != nil {
		response = err.Error()
	}
	require.Equal(t, row.WantResponse[:3], response)
	settleCluster(&c, row.State)
	if row.WantState == powercontract.Nondeterministic {
		return
	}
	want := cmp.Or(row.WantState, "same, ; "+describeVMI(&before, &before))
	wantStrategy, _, _ := strings.Cut(want, ",")
	_, wantVMI, _ := strings.Cut(want, "; ")
	require.Equal(t, strings.Replace(wantStrategy, "same", string(before.strategy()), 1), string(c.strategy()))
	require.Equal(t, wantVMI, describeVMI(&c, &before))
}

// settleCluster lets KubeVirt finish. As in the contract, a VMI of the state "scheduling" finds no node, and a guest of
// the state "stopping" ignores the shutdown.
func settleCluster(c *cluster, state string) {
	for {
		isUnschedulable := state == "scheduling" && !c.vmi.deleted
		switch {
		case c.reconcile() != "":
		case !isUnschedulable && c.advanceVMI() != "":
		case state != "stopping" && c.isShuttingDown():
			c.endGuest(model.PhaseSucceeded)
		default:
			return
		}
	}
}

func describeVMI(c, before *cluster) string {
	switch {
	case !c.vmi.exists():
		return "no VMI"
	case c.vmi.number != before.vmi.number:
		return "new VMI"
	case c.vmi.deleted:
		return "same VMI, terminating"
	default:
		return "same VMI"
	}
}
