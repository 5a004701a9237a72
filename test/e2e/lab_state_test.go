package e2e

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// systemStatus returns PowerState, Status.State and Status.Health, and the condition messages.
func systemStatus(t *testing.T, p *Product, id string) (text, messages string) {
	t.Helper()
	body := p.Get(t, Admin, "/redfish/v1/Systems/"+id)
	state, _ := body["Status"].(map[string]any)
	text = strings.Join([]string{fmt.Sprint(body["PowerState"]), state["State"].(string), state["Health"].(string)}, " ")
	conditions, _ := state["Conditions"].([]any)
	for _, c := range conditions {
		messages += c.(map[string]any)["Message"].(string) + "\n"
	}
	return text, messages
}

// waitStatus waits until the system exists and systemStatus returns want.
func (s *Space) waitStatus(t *testing.T, p *Product, id, want string) (messages string) {
	t.Helper()
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+id, nil).Status == http.StatusOK
	}, id+" exists")
	var text string
	defer func() {
		if t.Failed() {
			t.Logf("%s shows %s: %s", id, text, messages)
		}
	}()
	harness.Eventually(t, func() bool {
		text, messages = systemStatus(t, p, id)
		return text == want
	}, id+" shows "+want)
	return messages
}

// acpiIgnoringVM ignores shutdown requests until its short grace period ends.
func acpiIgnoringVM(strategy virtv1.VirtualMachineRunStrategy) vmSpec {
	return vmSpec{strategy: strategy, grace: 8, annotations: map[string]string{guest.KeyIgnoreACPI: "true"}}
}

// stateCase is a VM state and how the system must report it.
type stateCase struct {
	vmSpec
	setUp   func(t *testing.T, s *Space, p *Product, name string)
	want    string
	message string // substring of the conditions; empty means none
}

const (
	runAlways = virtv1.RunStrategyAlways
	runManual = virtv1.RunStrategyManual
	runOnce   = virtv1.RunStrategyOnce
)

// stateCases is in order of precedence. Node failure has its own test.
var stateCases = map[string]stateCase{
	"deleted": {vmSpec: acpiIgnoringVM(runAlways), want: "On Disabled OK", message: "shutting down", setUp: func(t *testing.T, s *Space, p *Product, name string) {
		s.waitRunning(t, name)
		require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Delete(t.Context(), name, metav1.DeleteOptions{}))
	}},
	"pending-start": {vmSpec: acpiIgnoringVM(runAlways), want: "On Enabled OK", message: "The power-on waits", setUp: func(t *testing.T, s *Space, p *Product, name string) {
		s.waitRunning(t, name)
		s.stop(t, name, nil)
		p.WaitPower(t, Admin, s.Name+"."+name, ShuttingDown)
		require.Equal(t, http.StatusAccepted, s.reset(t, p, s.Name+"."+name, "On").Status)
	}},
	"vmi-deleted": {vmSpec: acpiIgnoringVM(runAlways), want: "On Enabled OK", message: "shutting down", setUp: func(t *testing.T, s *Space, _ *Product, name string) {
		s.waitRunning(t, name)
		require.NoError(t, s.virt.KubevirtV1().VirtualMachineInstances(s.Name).Delete(t.Context(), name, metav1.DeleteOptions{}))
	}},
	"halting": {vmSpec: acpiIgnoringVM(runAlways), want: "On Enabled OK", message: "shutting down", setUp: func(t *testing.T, s *Space, _ *Product, name string) {
		s.waitRunning(t, name)
		s.stop(t, name, nil)
	}},
	"stop-request": {vmSpec: acpiIgnoringVM(virtv1.RunStrategyRerunOnFailure), want: "On Enabled OK", message: "shutting down", setUp: func(t *testing.T, s *Space, _ *Product, name string) {
		s.waitRunning(t, name)
		s.stop(t, name, nil)
	}},
	"paused": {vmSpec: vmSpec{strategy: runAlways}, want: "Paused Enabled OK", setUp: func(t *testing.T, s *Space, _ *Product, name string) {
		s.waitRunning(t, name)
		require.NoError(t, s.virt.KubevirtV1().VirtualMachineInstances(s.Name).Pause(t.Context(), name, &virtv1.PauseOptions{}))
	}},
	"probe-fails": {vmSpec: vmSpec{strategy: runAlways, mutate: withProbe}, want: "On Enabled Warning", message: "no longer ready", setUp: func(t *testing.T, s *Space, p *Product, name string) {
		harness.Eventually(t, func() bool { return s.vm(name).Status.Ready }, "the guest is ready")
		s.waitStatus(t, p, s.Name+"."+name, "On Enabled OK")
		s.triggerGuest(t, name, "hang")
	}},
	"probe-has-not-passed-yet": {vmSpec: vmSpec{strategy: runAlways, mutate: withProbe, annotations: map[string]string{guest.KeyAgent: "false"}}, want: "On Enabled OK", setUp: noSetUp},
	"running":                  {vmSpec: vmSpec{strategy: runAlways}, want: "On Enabled OK", setUp: noSetUp},
	"unschedulable":            {vmSpec: vmSpec{strategy: runAlways, mutate: unschedulable}, want: "PoweringOn Starting Warning", message: "The VM cannot be scheduled: 0/", setUp: noSetUp},
	"missing-pvc":              {vmSpec: vmSpec{strategy: runAlways, mutate: withMissingPVC}, want: "PoweringOn Starting Warning", message: "missing does not exist", setUp: noSetUp},
	"crash-loop":               {vmSpec: vmSpec{strategy: runAlways, annotations: map[string]string{guest.KeyStartFail: "true"}}, want: "PoweringOn Starting Warning", message: "The start failed", setUp: noSetUp},
	"guest-powered-off": {vmSpec: vmSpec{strategy: runOnce}, want: "Off Enabled OK", setUp: func(t *testing.T, s *Space, _ *Product, name string) {
		s.waitRunning(t, name)
		s.triggerGuest(t, name, "shutdown")
	}},
	"guest-crashed": {vmSpec: vmSpec{strategy: runOnce}, want: "Off Enabled OK", setUp: func(t *testing.T, s *Space, _ *Product, name string) {
		s.waitRunning(t, name)
		s.triggerGuest(t, name, "crash")
	}},
	"halted": {vmSpec: vmSpec{}, want: "Off Enabled OK", setUp: noSetUp},
	"manual": {vmSpec: vmSpec{strategy: runManual}, want: "Off Enabled OK", setUp: noSetUp},
}

func noSetUp(*testing.T, *Space, *Product, string) {}

func withProbe(vm *virtv1.VirtualMachine) {
	vm.Spec.Template.Spec.ReadinessProbe = &virtv1.Probe{Handler: virtv1.Handler{GuestAgentPing: &virtv1.GuestAgentPing{}}, PeriodSeconds: 1, FailureThreshold: 1}
}

func unschedulable(vm *virtv1.VirtualMachine) {
	vm.Spec.Template.Spec.NodeSelector = map[string]string{corev1.LabelHostname: "nowhere"}
}

func withMissingPVC(vm *virtv1.VirtualMachine) {
	pvc := &virtv1.PersistentVolumeClaimVolumeSource{}
	pvc.ClaimName = "missing"
	vm.Spec.Template.Spec.Volumes[0].VolumeSource = virtv1.VolumeSource{PersistentVolumeClaim: pvc}
}

func TestLabStatesAreReported(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	p := s.Serve(t)
	for name, tc := range stateCases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			id := s.createVM(t, name, tc.vmSpec)
			tc.setUp(t, s, p, name)
			var messages string
			harness.Eventually(t, func() bool {
				messages = s.waitStatus(t, p, id, tc.want)
				return strings.Contains(messages, tc.message)
			}, id+" reports "+tc.message)
			require.Equal(t, tc.message == "", messages == "", messages)
		})
	}
}

func TestLabTerminatingVMAcceptsOnlyForceOff(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{strategy: runAlways, grace: 3600, annotations: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.waitRunning(t, "node-0")
	require.NoError(t, s.virt.KubevirtV1().VirtualMachines(s.Name).Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	s.waitStatus(t, p, id, "On Disabled OK")
	for _, resetType := range []string{"On", "GracefulShutdown", "ForceRestart"} {
		require.Equal(t, http.StatusConflict, s.reset(t, p, id, resetType).Status, resetType)
	}
	s.mustReset(t, p, id, "ForceOff")
	harness.Eventually(t, func() bool {
		return p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+id, nil).Status == http.StatusNotFound
	}, "the VM is absent")
	require.Equal(t, http.StatusNotFound, s.reset(t, p, id, "On").Status)
}

// A VM on a failed node is reported as on but unavailable. A reset completes when the node returns.
func TestLabNodeFailureIsReported(t *testing.T) {
	t.Parallel()
	s := NewSpace(t, ShippedRole)
	_, err := s.kube.CoreV1().Nodes().Get(t.Context(), harness.SpareNode, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		t.Skip("needs a lab with four nodes: lab up --nodes 4")
	}
	require.NoError(t, err)
	p := s.Serve(t)
	id := s.createVM(t, "node-0", vmSpec{strategy: runAlways, mutate: onSpare})
	s.waitRunning(t, "node-0")
	s.waitStatus(t, p, id, "On Enabled OK")
	require.NoError(t, s.patchNode(t.Context(), harness.SpareNode, `{"metadata": {"annotations": {"`+guest.KeyNodeDown+`": "true"}}}`))
	t.Cleanup(func() { s.restoreSpare(t) })
	require.Contains(t, s.waitStatus(t, p, id, "On UnavailableOffline Critical"), harness.SpareNode)
	require.Equal(t, http.StatusNoContent, s.reset(t, p, id, "ForceOff").Status)
	s.waitTerminating(t, "node-0")
	require.Contains(t, s.waitStatus(t, p, id, "On UnavailableOffline Critical"), "may still run")
	p.Quiet(t)
	s.waitStatus(t, p, id, "On UnavailableOffline Critical")
	s.restoreSpare(t)
	s.waitStatus(t, p, id, "Off Enabled OK")
}
