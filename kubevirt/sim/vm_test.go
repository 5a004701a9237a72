package sim_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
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

// vmFixture is a VM in cp1, and the VMI and boot count that the test last remembered.
type vmFixture struct {
	cluster
	name  string
	uid   types.UID
	boots string
}

// startWithVM starts a cluster that contains the single VM cp1/m.
func startWithVM(t *testing.T, delays *sim.Delays, strategy kubevirtv1.VirtualMachineRunStrategy, edits ...func(*kubevirtv1.VirtualMachine)) *vmFixture {
	t.Helper()
	c := startCluster(t, sim.Options{Delays: delays})
	createNamespace(t, c, "cp1")
	createVM(t, c, newVM("m", strategy, edits...))
	return &vmFixture{cluster: c, name: "m"}
}

func (p *vmFixture) currentVM(t *testing.T) *kubevirtv1.VirtualMachine {
	t.Helper()
	return p.vm(t, p.name)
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

func (p *vmFixture) status(t *testing.T) kubevirtv1.VirtualMachinePrintableStatus {
	t.Helper()
	return p.currentVM(t).Status.PrintableStatus
}

func (p *vmFixture) condition(t *testing.T, want kubevirtv1.VirtualMachineInstanceConditionType) (corev1.ConditionStatus, string) {
	t.Helper()
	if vmi := p.vmi(t); vmi != nil {
		for _, c := range vmi.Status.Conditions {
			if c.Type == want {
				return c.Status, c.Reason
			}
		}
	}
	return "", ""
}

// waitRunning waits for the guest to boot and remembers its VMI.
func (p *vmFixture) waitRunning(t *testing.T) {
	t.Helper()
	waitFor(t, func() bool { v := p.vmi(t); return v != nil && v.IsRunning() && v.Annotations[guest.KeyBoots] != "" })
	p.rememberVMI(t)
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
