package sim_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// Outcomes for the VMI.
const (
	vmiNone        = "none"
	vmiSame        = "same"
	vmiNew         = "new"
	vmiTerminating = "same, terminating"
	vmiRebooted    = "same, booted again"
)

// powerRow is one observed behaviour of the real virt-api and virt-controller.
type powerRow struct {
	strategies  string // comma separated; each is a case
	code        int
	message     string
	newStrategy string // empty if unchanged
	status      string
	vmi         string
}

const (
	notRunning      = "VM is not running"
	alreadyRunning  = "VM is already running"
	vmiNotFound     = `virtualmachineinstance.kubevirt.io "NAME" not found`
	graceNotShorter = "Halted only supports manual stop requests with a shorter graceperiod"
	noRestart       = "RunStategy %s does not support manual restart requests"
	underway        = "Internal error occurred: unable to complete request: stop/start already underway"
	allButHalted    = "Always,Manual,Once,RerunOnFailure"
	restartable     = "Always,Manual,RerunOnFailure"
)

// powerTable is keyed by state, verb and an optional label for the strategies.
var powerTable = map[string]powerRow{
	"no VMI/start/halted":         {"Halted", 202, "", "Always", "Running", vmiNew},
	"no VMI/start":                {"Manual,RerunOnFailure", 202, "", "", "Running", vmiNew},
	"no VMI/stop":                 {"Halted,Manual,RerunOnFailure", 409, notRunning, "", "Stopped", vmiNone},
	"no VMI/restart/halted":       {"Halted", 409, fmt.Sprintf(noRestart, "Halted"), "", "Stopped", vmiNone},
	"no VMI/restart":              {"Manual,RerunOnFailure", 409, "VM is not running: Halted", "", "Stopped", vmiNone},
	"no VMI/pause":                {"Halted,Manual,RerunOnFailure", 404, vmiNotFound, "", "Stopped", vmiNone},
	"no VMI/unpause":              {"Halted,Manual,RerunOnFailure", 404, vmiNotFound, "", "Stopped", vmiNone},
	"no VMI/softreboot":           {"Halted,Manual,RerunOnFailure", 404, vmiNotFound, "", "Stopped", vmiNone},
	"no VMI/reset":                {"Halted,Manual,RerunOnFailure", 404, vmiNotFound, "", "Stopped", vmiNone},
	"running/start":               {allButHalted, 409, alreadyRunning, "", "Running", vmiSame},
	"running/stop/declared":       {"Always,Once", 202, "", "Halted", "Stopped", vmiNone},
	"running/stop/requested":      {"Manual,RerunOnFailure", 202, "", "", "Stopped", vmiNone},
	"running/stop 0/declared":     {"Always,Once", 202, "", "Halted", "Stopped", vmiNone},
	"running/stop 0/requested":    {"Manual,RerunOnFailure", 202, "", "", "Stopped", vmiNone},
	"running/restart":             {restartable, 202, "", "", "Running", vmiNew},
	"running/restart/once":        {"Once", 409, fmt.Sprintf(noRestart, "Once"), "", "Running", vmiSame},
	"running/restart 0":           {restartable, 202, "", "", "Running", vmiNew},
	"running/restart 0/once":      {"Once", 409, fmt.Sprintf(noRestart, "Once"), "", "Running", vmiSame},
	"running/restart 5":           {allButHalted, 400, "For force restart, only gracePeriod=0 is supported for now", "", "Running", vmiSame},
	"running/pause":               {"Always", 200, "", "", "Paused", vmiSame},
	"running/unpause":             {"Always", 409, "VMI is not paused", "", "Running", vmiSame},
	"running/softreboot":          {"Always", 200, "", "", "Running", vmiRebooted},
	"running/reset":               {"Always", 200, "", "", "Running", vmiRebooted},
	"paused/start":                {"Always", 409, alreadyRunning, "", "Paused", vmiSame},
	"paused/stop":                 {"Always", 202, "", "Halted", "Stopping", vmiTerminating},
	"paused/restart":              {"Always", 202, "", "", "Stopping", vmiTerminating},
	"paused/pause":                {"Always", 409, "VMI is already paused", "", "Paused", vmiSame},
	"paused/unpause":              {"Always", 200, "", "", "Running", vmiSame},
	"paused/softreboot":           {"Always", 409, "VMI is paused", "", "Paused", vmiSame},
	"paused/reset":                {"Always", 200, "", "", "Paused", vmiSame},
	"stopping/start/declared":     {"Always,Once", 409, alreadyRunning, "Halted", "Stopping", vmiTerminating},
	"stopping/start/requested":    {"Manual,RerunOnFailure", 409, alreadyRunning, "", "Stopping", vmiTerminating},
	"stopping/stop/declared":      {"Always,Once", 409, graceNotShorter, "Halted", "Stopping", vmiTerminating},
	"stopping/stop/requested":     {"Manual,RerunOnFailure", 202, "", "", "Stopping", vmiTerminating},
	"stopping/stop 0/declared":    {"Always,Once", 202, "", "Halted", "Stopped", vmiNone},
	"stopping/stop 0/requested":   {"Manual,RerunOnFailure", 202, "", "", "Stopped", vmiNone},
	"stopping/restart/declared":   {"Always,Once", 409, fmt.Sprintf(noRestart, "Halted"), "Halted", "Stopping", vmiTerminating},
	"stopping/restart/requested":  {"Manual,RerunOnFailure", 500, underway, "", "Stopping", vmiTerminating},
	"powered off/start/always":    {"Always", 409, alreadyRunning, "", "Running", vmiSame},
	"powered off/start/requested": {"Manual,RerunOnFailure", 202, "", "", "Running", vmiNew},
	"powered off/start/once":      {"Once", 409, "Once does not support manual start requests", "", "Stopped", vmiSame},
	"powered off/stop/declared":   {"Always,Once", 202, "", "Halted", "Stopped", vmiNone},
	"powered off/stop/manual":     {"Manual", 409, notRunning, "", "Stopped", vmiSame},
	"powered off/stop/rerun":      {"RerunOnFailure", 409, notRunning, "", "Stopped", vmiNone},
	"powered off/restart/always":  {"Always,Manual", 202, "", "", "Running", vmiNew},
	"powered off/restart/once":    {"Once", 409, fmt.Sprintf(noRestart, "Once"), "", "Stopped", vmiSame},
}

// The table has every case observed on KubeVirt 1.9.0 except one: restarting a RerunOnFailure VM after its guest
// powered off, which races with the removal of the VMI.
func TestPowerSubresourcesMatchKubeVirt(t *testing.T) {
	c := startCluster(t, sim.Options{Delays: noDelays()})
	createNamespace(t, c, "cp1")
	for name, row := range powerTable {
		for strategy := range strings.SplitSeq(row.strategies, ",") {
			t.Run(name+"/"+strategy, func(t *testing.T) {
				t.Parallel()
				parts := strings.Split(name, "/")
				p := &vmFixture{cluster: c, name: vmName(t)}
				p.prepare(t, parts[0], kubevirtv1.VirtualMachineRunStrategy(strategy))
				row.check(t, p, parts[1], strategy)
			})
		}
	}
}

func vmName(t *testing.T) string {
	t.Helper()
	return strings.ToLower(regexp.MustCompile(`[^A-Za-z0-9]+`).ReplaceAllString(t.Name()[len("TestPowerSubresourcesMatchKubeVirt/"):], "-"))
}

type vmFixture struct {
	cluster
	name  string
	uid   types.UID
	boots string
}

func (p *vmFixture) vmi(t *testing.T) *kubevirtv1.VirtualMachineInstance {
	t.Helper()
	vmi, err := p.virt.KubevirtV1().VirtualMachineInstances("cp1").Get(t.Context(), p.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil
	}
	require.NoError(t, err)
	return vmi
}

// callSubresource sends "verb [grace]" and returns the status code and the message without its conflict prefix.
func (p *vmFixture) callSubresource(t *testing.T, verb string) (int, string) {
	t.Helper()
	verb, grace, _ := strings.Cut(verb, " ")
	body, plural := "{}", "virtualmachineinstances"
	switch verb {
	case "stop":
		plural = "virtualmachines"
		if grace != "" {
			body = `{"gracePeriod":` + grace + `}`
		}
	case "start", "restart":
		plural = "virtualmachines"
		if grace != "" {
			body = `{"gracePeriodSeconds":` + grace + `}`
		}
	}
	var code int
	err := p.virt.KubevirtV1().RESTClient().Put().AbsPath("/apis/subresources.kubevirt.io/v1/namespaces/cp1", plural, p.name, verb).
		Body([]byte(body)).Do(t.Context()).StatusCode(&code).Error()
	if err == nil {
		return code, ""
	}
	text := regexp.MustCompile(`^Operation cannot be fulfilled on [^:]*: `).ReplaceAllString(err.Error(), "")
	return code, strings.ReplaceAll(text, p.name, "NAME")
}

func (p *vmFixture) prepare(t *testing.T, state string, strategy kubevirtv1.VirtualMachineRunStrategy) {
	t.Helper()
	createVM(t, p.cluster, newVM(p.name, strategy))
	running := func() bool { v := p.vmi(t); return v != nil && v.IsRunning() && v.Annotations[guest.KeyBoots] != "" }
	if strategy == kubevirtv1.RunStrategyManual && state != "no VMI" {
		waitFor(t, func() bool { code, _ := p.callSubresource(t, "start"); return code == http.StatusAccepted })
	}
	if state != "no VMI" || strategy == kubevirtv1.RunStrategyRerunOnFailure { // a new RerunOnFailure VM starts automatically
		waitFor(t, running)
	}
	p.rememberVMI(t)
	p.enterState(t, state, strategy)
	waitFor(t, func() bool { return len(p.currentVM(t).Status.StateChangeRequests) == 0 || state == "stopping" })
	p.rememberVMI(t)
}

func (p *vmFixture) enterState(t *testing.T, state string, strategy kubevirtv1.VirtualMachineRunStrategy) {
	t.Helper()
	switch state {
	case "no VMI":
		if strategy == kubevirtv1.RunStrategyRerunOnFailure {
			p.callSubresource(t, "stop 0")
		}
		waitFor(t, func() bool { return p.vmi(t) == nil && p.currentVM(t).Status.PrintableStatus == "Stopped" })
	case "paused":
		p.callSubresource(t, "pause")
		waitFor(t, func() bool { return p.currentVM(t).Status.PrintableStatus == "Paused" })
	case "stopping":
		p.annotate(t, guest.KeyIgnoreACPI, "true")
		p.callSubresource(t, "stop")
		waitFor(t, func() bool { return p.currentVM(t).Status.PrintableStatus == "Stopping" })
	case "powered off":
		p.annotate(t, guest.KeyDo, "shutdown")
		waitFor(t, func() bool { return p.hasHandledPowerOff(t, strategy) })
	}
}

// hasHandledPowerOff reports whether the run strategy has reacted to the guest's shutdown.
func (p *vmFixture) hasHandledPowerOff(t *testing.T, strategy kubevirtv1.VirtualMachineRunStrategy) bool {
	t.Helper()
	vmi := p.vmi(t)
	switch strategy {
	case kubevirtv1.RunStrategyAlways:
		return vmi != nil && vmi.UID != p.uid && vmi.IsRunning() && vmi.Annotations[guest.KeyBoots] != ""
	case kubevirtv1.RunStrategyRerunOnFailure:
		return vmi == nil
	}
	return vmi != nil && vmi.IsFinal()
}

func (p *vmFixture) currentVM(t *testing.T) *kubevirtv1.VirtualMachine {
	t.Helper()
	return p.vm(t, p.name)
}

func (p *vmFixture) annotate(t *testing.T, key, value string) {
	t.Helper()
	_, err := p.virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), p.name, types.MergePatchType,
		fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, key, value), metav1.PatchOptions{})
	require.NoError(t, err)
}

func (p *vmFixture) rememberVMI(t *testing.T) {
	t.Helper()
	p.uid, p.boots = "", ""
	if vmi := p.vmi(t); vmi != nil {
		p.uid, p.boots = vmi.UID, vmi.Annotations[guest.KeyBoots]
	}
}

func (r powerRow) check(t *testing.T, p *vmFixture, verb, strategy string) {
	t.Helper()
	code, message := p.callSubresource(t, verb)
	require.Equal(t, r.code, code, message)
	require.Equal(t, r.message, message)
	want := strategy
	if r.newStrategy != "" {
		want = r.newStrategy
	}
	want = fmt.Sprintf("%s, %s; %s", want, r.status, r.vmi)
	waitFor(t, func() bool {
		vm := p.currentVM(t)
		return want == fmt.Sprintf("%s, %s; %s", *vm.Spec.RunStrategy, vm.Status.PrintableStatus, p.outcome(t))
	}, "never became "+want)
}

func (p *vmFixture) outcome(t *testing.T) string {
	t.Helper()
	vmi := p.vmi(t)
	switch {
	case vmi == nil:
		return vmiNone
	case vmi.UID != p.uid:
		return vmiNew
	case vmi.DeletionTimestamp != nil:
		return vmiTerminating
	case vmi.Annotations[guest.KeyBoots] != p.boots:
		return vmiRebooted
	}
	return vmiSame
}
