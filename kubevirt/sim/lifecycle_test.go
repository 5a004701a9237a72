package sim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	testingclock "k8s.io/utils/clock/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// startWithVM starts a cluster that contains the single VM cp1/m.
func startWithVM(t *testing.T, delays *sim.Delays, strategy kubevirtv1.VirtualMachineRunStrategy, edits ...func(*kubevirtv1.VirtualMachine)) *vmFixture {
	t.Helper()
	c := startCluster(t, sim.Options{Delays: delays})
	createNamespace(t, c, "cp1")
	createVM(t, c, newVM("m", strategy, edits...))
	return &vmFixture{cluster: c, name: "m"}
}

// waitRunning waits for the guest to boot and remembers its VMI.
func (p *vmFixture) waitRunning(t *testing.T) {
	t.Helper()
	waitFor(t, func() bool { v := p.vmi(t); return v != nil && v.IsRunning() && v.Annotations[guest.KeyBoots] != "" })
	p.rememberVMI(t)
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

func (p *vmFixture) launchers(t *testing.T) []corev1.Pod {
	t.Helper()
	pods, err := p.kube.CoreV1().Pods("cp1").List(t.Context(), metav1.ListOptions{LabelSelector: "kubevirt.io=virt-launcher,vm.kubevirt.io/name=" + p.name})
	require.NoError(t, err)
	return pods.Items
}

func TestRunStrategyAfterGuestExit(t *testing.T) {
	for name, tc := range map[string]struct {
		strategy kubevirtv1.VirtualMachineRunStrategy
		action   string
		policy   kubevirtv1.RebootPolicy
		want     string
		phase    kubevirtv1.VirtualMachineInstancePhase
	}{
		"Always, poweroff":           {"Always", "shutdown", "", vmiNew, "Running"},
		"Always, crash":              {"Always", "crash", "", vmiNew, "Running"},
		"Always, reboot":             {"Always", "reboot", "", vmiRebooted, "Running"},
		"Always, terminating reboot": {"Always", "reboot", kubevirtv1.RebootPolicyTerminate, vmiNew, "Running"},
		"Rerun, poweroff":            {"RerunOnFailure", "shutdown", "", vmiNone, ""},
		"Rerun, crash":               {"RerunOnFailure", "crash", "", vmiNew, "Running"},
		"Rerun, terminating reboot":  {"RerunOnFailure", "reboot", kubevirtv1.RebootPolicyTerminate, vmiNone, ""},
		"Once, poweroff":             {"Once", "shutdown", "", vmiSame, "Succeeded"},
		"Once, crash":                {"Once", "crash", "", vmiSame, "Failed"},
		"Manual, poweroff":           {"Manual", "shutdown", "", vmiSame, "Succeeded"},
		"Manual, crash":              {"Manual", "crash", "", vmiSame, "Failed"},
		"Manual, terminating reboot": {"Manual", "reboot", kubevirtv1.RebootPolicyTerminate, vmiSame, "Succeeded"},
		"Manual, in-place reboot":    {"Manual", "reboot", kubevirtv1.RebootPolicyReboot, vmiRebooted, "Running"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startWithVM(t, noDelays(), tc.strategy, withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
				if tc.policy != "" {
					s.Domain.RebootPolicy = &tc.policy
				}
			}))
			if tc.strategy == "Manual" {
				waitFor(t, func() bool { code, _ := p.callSubresource(t, "start"); return code == 202 })
			}
			p.waitRunning(t)
			p.annotate(t, guest.KeyDo, tc.action)
			waitFor(t, func() bool {
				vmi := p.vmi(t)
				return p.outcome(t) == tc.want && (vmi == nil || vmi.Status.Phase == tc.phase)
			})
		})
	}
}

func TestFinalPhaseAfterStop(t *testing.T) {
	ignoreACPI := withAnnotation(guest.KeyIgnoreACPI, "true")
	for name, tc := range map[string]struct {
		verb  string
		grace int64
		edits []func(*kubevirtv1.VirtualMachine)
		want  kubevirtv1.VirtualMachineInstancePhase
	}{
		"graceful shutdown":             {"stop", 60, nil, kubevirtv1.Succeeded},
		"killed at once":                {"stop 0", 60, []func(*kubevirtv1.VirtualMachine){ignoreACPI}, kubevirtv1.Succeeded},
		"killed after the grace period": {"stop", 1, []func(*kubevirtv1.VirtualMachine){ignoreACPI}, kubevirtv1.Failed},
		"firmware ignores the shutdown": {"stop", 1, []func(*kubevirtv1.VirtualMachine){withAnnotation(guest.KeyContentOf+"root", "blank")}, kubevirtv1.Failed},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startWithVM(t, noDelays(), "Always", append(tc.edits, withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.TerminationGracePeriodSeconds = &tc.grace }))...)
			p.waitRunning(t)
			w, err := p.virt.KubevirtV1().VirtualMachineInstances("cp1").Watch(t.Context(), metav1.ListOptions{ResourceVersion: p.vmi(t).ResourceVersion})
			require.NoError(t, err)
			defer w.Stop()
			code, text := p.callSubresource(t, tc.verb)
			require.Equal(t, 202, code, text)
			for e := range w.ResultChan() {
				if vmi := e.Object.(*kubevirtv1.VirtualMachineInstance); vmi.IsFinal() {
					require.Equal(t, tc.want, vmi.Status.Phase)
					break
				}
			}
			waitFor(t, func() bool { return p.vmi(t) == nil && len(p.launchers(t)) == 0 })
		})
	}
}

func TestUnschedulableVMWaitsForANode(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always", withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) { s.NodeSelector = map[string]string{"gpu": "yes"} }))
	waitFor(t, func() bool { return p.status(t) == kubevirtv1.VirtualMachineStatusUnschedulable })
	status, reason := p.condition(t, "PodScheduled")
	require.Equal(t, corev1.ConditionFalse, status)
	require.Equal(t, corev1.PodReasonUnschedulable, reason)
	require.Equal(t, kubevirtv1.Scheduling, p.vmi(t).Status.Phase)
	require.Equal(t, corev1.PodPending, p.launchers(t)[0].Status.Phase)

	_, err := p.kube.CoreV1().Nodes().Patch(t.Context(), "host-1", types.MergePatchType, []byte(`{"metadata":{"labels":{"gpu":"yes"}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	p.waitRunning(t)
	require.Equal(t, "host-1", p.vmi(t).Status.NodeName)
	status, _ = p.condition(t, "PodScheduled")
	require.Empty(t, status)
}

func TestFailingStartsBackOff(t *testing.T) {
	clock := testingclock.NewFakeClock(time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC))
	c := startCluster(t, sim.Options{Delays: &sim.Delays{BackOff: time.Minute}, Clock: clock})
	createNamespace(t, c, "cp1")
	createVM(t, c, newVM("m", "Always", withAnnotation(guest.KeyStartFail, "true")))
	p := &vmFixture{cluster: c, name: "m"}
	failed := func(times int) bool {
		f := p.currentVM(t).Status.StartFailure
		return f != nil && f.ConsecutiveFailCount >= times
	}
	waitFor(t, func() bool {
		if !failed(2) {
			clock.Step(time.Second)
		}
		return failed(2) && p.status(t) == kubevirtv1.VirtualMachineStatusCrashLoopBackOff
	})
	require.Greater(t, p.currentVM(t).Status.StartFailure.RetryAfterTimestamp.Sub(clock.Now()), 2*time.Minute, "the second backoff is about four times the base")
	code, _ := p.callSubresource(t, "stop")
	require.Equal(t, 202, code)
	waitFor(t, func() bool {
		clock.Step(time.Second)
		vm := p.currentVM(t)
		return vm.Status.StartFailure == nil && vm.Status.PrintableStatus == kubevirtv1.VirtualMachineStatusStopped
	})
}

func TestDeletingLauncherPodStopsGuest(t *testing.T) {
	for name, tc := range map[string]struct {
		grace int64
		edit  func(*kubevirtv1.VirtualMachine)
		want  kubevirtv1.VirtualMachineInstancePhase
	}{
		"shuts down within the grace period": {30, withAnnotation(guest.KeyIgnoreACPI, "false"), kubevirtv1.Succeeded},
		"killed after the grace period":      {1, withAnnotation(guest.KeyIgnoreACPI, "true"), kubevirtv1.Failed},
		"no grace period":                    {0, withAnnotation(guest.KeyIgnoreACPI, "true"), kubevirtv1.Failed},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startWithVM(t, noDelays(), "Once", tc.edit)
			p.waitRunning(t)
			pod := p.launchers(t)[0]
			require.Equal(t, string(p.uid), pod.Labels["kubevirt.io/created-by"])
			wrongUID := metav1.NewUIDPreconditions("00000000-0000-0000-0000-000000000000")
			err := p.kube.CoreV1().Pods("cp1").Delete(t.Context(), pod.Name, metav1.DeleteOptions{Preconditions: wrongUID})
			require.True(t, apierrors.IsConflict(err), err)
			require.NoError(t, p.kube.CoreV1().Pods("cp1").Delete(t.Context(), pod.Name, metav1.DeleteOptions{
				Preconditions: metav1.NewUIDPreconditions(string(pod.UID)), GracePeriodSeconds: &tc.grace}))
			waitFor(t, func() bool { return p.vmi(t).Status.Phase == tc.want && len(p.launchers(t)) == 0 })
		})
	}
}

func TestNodeFailureLeavesVMIRunningAndNotReady(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always")
	p.waitRunning(t)
	node := p.vmi(t).Status.NodeName
	down := func(value string) {
		_, err := p.kube.CoreV1().Nodes().Patch(t.Context(), node, types.MergePatchType,
			[]byte(`{"metadata":{"annotations":{"`+guest.KeyNodeDown+`":`+value+`}}}`), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	down(`"true"`)
	waitFor(t, func() bool { s, _ := p.condition(t, "Ready"); return s == corev1.ConditionFalse })
	require.Equal(t, kubevirtv1.Running, p.vmi(t).Status.Phase)
	code, _ := p.callSubresource(t, "stop 0")
	require.Equal(t, 202, code)
	waitFor(t, func() bool { return p.status(t) == kubevirtv1.VirtualMachineStatusStopping })
	require.Equal(t, vmiTerminating, p.outcome(t), "a failed node cannot stop the VMI")
	down("null")
	waitFor(t, func() bool { return p.outcome(t) == vmiNone })
}

func TestDeletingVMDeletesVMIAndDisks(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
	p := &vmFixture{cluster: c, name: "node-0"}
	p.annotate(t, guest.KeyIgnoreACPI, "true") // the VM stays Terminating until the test has seen it
	require.NoError(t, c.virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-0", metav1.DeleteOptions{}))
	waitFor(t, func() bool { return p.status(t) == kubevirtv1.VirtualMachineStatusTerminating })
	p.annotate(t, guest.KeyDo, "shutdown")
	waitFor(t, func() bool {
		_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	})
	require.Nil(t, p.vmi(t))
	waitFor(t, func() bool {
		_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "node-0-root", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	})
	_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "node-1-root", metav1.GetOptions{})
	require.NoError(t, err, "other VMs keep their PVCs")
}

func TestGuestAgentProbeDecidesReadiness(t *testing.T) {
	probe := withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.ReadinessProbe = &kubevirtv1.Probe{Handler: kubevirtv1.Handler{GuestAgentPing: &kubevirtv1.GuestAgentPing{}}}
	})
	with := startWithVM(t, noDelays(), "Always", probe)
	waitFor(t, func() bool { return with.currentVM(t).Status.Ready })
	agent, _ := with.condition(t, kubevirtv1.VirtualMachineInstanceAgentConnected)
	require.Equal(t, corev1.ConditionTrue, agent)
	info, err := with.virt.KubevirtV1().VirtualMachineInstances("cp1").GuestOsInfo(t.Context(), "m")
	require.NoError(t, err)
	require.Equal(t, "m", info.Hostname)
	require.NotEmpty(t, with.vmi(t).Status.GuestOSInfo.PrettyName)

	without := startWithVM(t, noDelays(), "Always", probe, withAnnotation(guest.KeyAgent, "false"))
	without.waitRunning(t)
	status, reason := without.condition(t, "Ready")
	require.Equal(t, corev1.ConditionFalse, status)
	require.Equal(t, "ContainersNotReady", reason)
	_, err = without.virt.KubevirtV1().VirtualMachineInstances("cp1").GuestOsInfo(t.Context(), "m")
	require.True(t, apierrors.IsInternalError(err), err)
	require.ErrorContains(t, err, "VMI does not have guest agent connected")
}

func TestPausedVMIsNotReadyAndDefersReset(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always")
	p.waitRunning(t)
	p.callSubresource(t, "pause")
	waitFor(t, func() bool {
		s, r := p.condition(t, "Ready")
		return s == corev1.ConditionFalse && r == "ReadinessGatesNotReady"
	})
	p.callSubresource(t, "softreboot")
	p.callSubresource(t, "reset")
	require.Equal(t, vmiSame, p.outcome(t))
	p.callSubresource(t, "unpause")
	waitFor(t, func() bool { return p.outcome(t) == vmiRebooted })
	waitFor(t, func() bool { return p.currentVM(t).Status.Ready })
}

func TestStartPausedComesUpPaused(t *testing.T) {
	p := startWithVM(t, noDelays(), "Halted")
	require.NoError(t, p.virt.KubevirtV1().VirtualMachines("cp1").Start(t.Context(), "m", &kubevirtv1.StartOptions{Paused: true}))
	waitFor(t, func() bool { return p.status(t) == kubevirtv1.VirtualMachineStatusPaused })
	require.Equal(t, kubevirtv1.RunStrategyAlways, *p.currentVM(t).Spec.RunStrategy)
}

func TestRestartRequiredTracksTemplate(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always")
	p.waitRunning(t)
	patch := func(body string) {
		_, err := p.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "m", types.JSONPatchType, []byte(body), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	required := func() bool {
		for _, c := range p.currentVM(t).Status.Conditions {
			if c.Type == kubevirtv1.VirtualMachineRestartRequired {
				return c.Status == corev1.ConditionTrue
			}
		}
		return false
	}
	patch(`[{"op":"add","path":"/spec/template/spec/domain/devices/disks/0/bootOrder","value":3}]`)
	waitFor(t, required)
	patch(`[{"op":"remove","path":"/spec/template/spec/domain/devices/disks/0/bootOrder"}]`)
	waitFor(t, func() bool { return !required() })
	patch(`[{"op":"add","path":"/spec/template/spec/domain/devices/disks/0/bootOrder","value":2}]`)
	waitFor(t, required)
	code, _ := p.callSubresource(t, "restart")
	require.Equal(t, 202, code)
	waitFor(t, func() bool { return p.outcome(t) == vmiNew && !required() })
	require.Equal(t, uint(2), *p.vmi(t).Spec.Domain.Devices.Disks[0].BootOrder)
}

func TestVMIStatusReportsGuestHardware(t *testing.T) {
	p := startWithVM(t, noDelays(), "Always", withTemplate(func(s *kubevirtv1.VirtualMachineInstanceSpec) {
		s.Domain.CPU = &kubevirtv1.CPU{Sockets: 2, Cores: 4}
	}))
	p.waitRunning(t)
	vmi := p.vmi(t)
	require.Equal(t, &kubevirtv1.CPUTopology{Sockets: 2, Cores: 4, Threads: 1}, vmi.Status.CurrentCPUTopology)
	require.Equal(t, "64Mi", vmi.Status.Memory.GuestCurrent.String())
	require.NotEmpty(t, vmi.Status.Machine.Type)
	require.Equal(t, "vda", vmi.Status.VolumeStatus[0].Target)
	require.NotEmpty(t, vmi.Status.Interfaces[0].IP)
	require.Equal(t, p.currentVM(t).Spec.Template.Spec.Domain.Firmware.UUID, vmi.Spec.Domain.Firmware.UUID)
	mac := vmi.Status.Interfaces[0].MAC
	var phases []kubevirtv1.VirtualMachineInstancePhase
	for _, ts := range vmi.Status.PhaseTransitionTimestamps {
		phases = append(phases, ts.Phase)
	}
	require.Equal(t, []kubevirtv1.VirtualMachineInstancePhase{"Pending", "Scheduling", "Scheduled", "Running"}, phases)
	p.callSubresource(t, "restart 0")
	waitFor(t, func() bool { return p.outcome(t) == vmiNew && len(p.vmi(t).Status.Interfaces) > 0 })
	require.NotEqual(t, mac, p.vmi(t).Status.Interfaces[0].MAC, "a MAC that is not set changes with each start")
}
