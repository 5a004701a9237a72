package kubevirt

import (
	"fmt"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/clock"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const toBIOS = `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":null}}}}}}`

func startOldCluster(t *testing.T) *testCluster {
	t.Helper()
	return startClusterWith(t, sim.Options{KubeVirt: "1.7", Delays: noDelays()})
}

var bootEvent = regexp.MustCompile(`boot=\d+ from=(\S+)`)

// boots returns the devices that the guests of node-0 have booted, oldest first.
func (b *Backend) boots(t *testing.T) string {
	t.Helper()
	log, err := b.client.Kube.CoreV1().ConfigMaps("cp1").Get(t.Context(), guest.Log("node-0"), metav1.GetOptions{})
	require.NoError(t, err)
	var devices []string
	for _, match := range bootEvent.FindAllStringSubmatch(log.Data[guest.LogField], -1) {
		devices = append(devices, strings.TrimPrefix(match[1], "kubevirt-redfish-"))
	}
	return strings.Join(devices, " ")
}

func (b *Backend) waitForBoots(t *testing.T, suffix string) {
	t.Helper()
	poll.Until(t, func() bool { return strings.HasSuffix(b.boots(t), suffix) }, poll.Timeout, 5*time.Millisecond, "boots end with "+suffix)
}

func (b *Backend) conditions(t *testing.T) string {
	t.Helper()
	return fmt.Sprint(b.node0(t).Describe().Status.Conditions)
}

func (b *Backend) waitForCondition(t *testing.T, text string) {
	t.Helper()
	poll.Until(t, func() bool { return strings.Contains(b.conditions(t), text) }, poll.Timeout, 5*time.Millisecond, text)
}

func (b *Backend) liveVM(t *testing.T) *virtv1.VirtualMachine {
	t.Helper()
	vm, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "node-0", metav1.GetOptions{})
	require.NoError(t, err)
	return vm
}

func TestRebootEndsOnDiskWithoutRebootPolicy(t *testing.T) {
	t.Parallel()
	for name, patch := range map[string]string{
		"UEFI":           `{}`,
		"BIOS":           toBIOS,
		"explicit BIOS":  `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":{"efi":null,"bios":{}}}}}}}}`,
		"Manual":         `{"spec":{"runStrategy":"Manual"}}`,
		"RerunOnFailure": `{"spec":{"runStrategy":"RerunOnFailure"}}`,
		"Once":           `{"spec":{"runStrategy":"Once"}}`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := startOldCluster(t)
			b, _ := s.startReplicaWith(t, loopbackMedia)
			s.startReplicaWith(t, loopbackMedia)
			b.patchVM(t, patch)
			firmware := b.liveVM(t).Spec.Template.Spec.Domain.Firmware
			installer := b.bootFromCD(t, redfish.BootOnce)
			b.waitForFirstBoot(t)

			s.takeWrites()
			b.triggerGuestAction(t, "reboot")
			b.requireBootFromDiskAfter(t, installer)
			b.waitForBoots(t, "cd cd root")
			b.waitForNode0(t, hasCDLeftBootOrder)
			require.Equal(t, firmware, b.liveVM(t).Spec.Template.Spec.Domain.Firmware)
			require.LessOrEqual(t, strings.Count(fmt.Sprint(s.takeWrites()), "/stop"), 1, "one of the two replicas restarts the VM")
		})
	}
}

// Another replica can record the installer's boot while this one's watch still shows a VMI without a launcher pod.
func TestLogIsNotFollowedBeforeTheVMIHasRun(t *testing.T) {
	t.Parallel()
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia)
	m := *b.bootFromCD(t, redfish.BootOnce)
	require.True(t, m.ShouldFollowLog())

	pending := *m.VMI
	pending.Phase, pending.Node, pending.RunningSince = model.PhasePending, "", time.Time{}
	m.VMI = &pending
	require.False(t, m.ShouldFollowLog())
}

func TestRebootEndsOnDiskWithoutPermissionToRestart(t *testing.T) {
	t.Parallel()
	s := startOldCluster(t)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	s.Faults().Add(sim.Rule{Group: "subresources.kubevirt.io", Deny: true})
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

func TestAnotherReplicaFinishesTheRestartOfAnInstaller(t *testing.T) {
	t.Parallel()
	s := startOldCluster(t)
	var hasRecorded atomic.Bool
	b, stop := s.startReplicaWith(t, loopbackMedia, interceptWrites(func(body string) (fail bool) {
		fail = hasRecorded.Load()
		if strings.Contains(body, "repeated") {
			hasRecorded.Store(true)
		}
		return fail
	}))
	installer := b.bootFromCD(t, redfish.BootOnce)
	b.waitForFirstBoot(t)
	b.triggerGuestAction(t, "reboot")
	poll.Until(t, hasRecorded.Load, poll.Timeout, time.Millisecond)
	stop()
	b, _ = s.startReplicaWith(t, loopbackMedia)
	b.requireBootFromDiskAfter(t, installer)
}

func TestFailedRestartIsRepeated(t *testing.T) {
	t.Parallel()
	s := startOldCluster(t)
	var cannotHalt atomic.Bool
	b, _ := s.startReplicaWith(t, loopbackMedia, interceptWrites(func(body string) bool {
		return cannotHalt.Load() && strings.Contains(body, "/spec/runStrategy")
	}))
	installer := b.bootFromCD(t, redfish.BootOnce)
	cannotHalt.Store(true)
	s.Faults().Add(sim.Rule{Resource: "virtualmachines/restart", Status: 503, Times: 1})
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

// nodeClock is the real time plus an offset.
type nodeClock struct {
	clock.RealClock
	offset atomic.Int64
}

func (c *nodeClock) Now() time.Time { return time.Now().Add(time.Duration(c.offset.Load())) }

func TestNewReplicaContinuesWhateverTheNodesClock(t *testing.T) {
	t.Parallel()
	node := new(nodeClock)
	node.offset.Store(int64(-5 * time.Minute))
	s := startClusterWith(t, sim.Options{KubeVirt: "1.7", Delays: noDelays(), Clock: node})
	b, stop := s.startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	stop()
	b, _ = s.startReplicaWith(t, loopbackMedia)
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

func TestRebootThatIsFoundLateInterruptsNothing(t *testing.T) {
	t.Parallel()
	node := new(nodeClock)
	s := startClusterWith(t, sim.Options{KubeVirt: "1.7", Delays: noDelays(), Clock: node})
	b, stop := s.startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	stop()
	b.triggerGuestAction(t, "reboot")
	b.waitForBoots(t, "cd cd")
	node.offset.Store(int64(11 * time.Second))

	b, _ = s.startReplicaWith(t, loopbackMedia)
	b.waitForCondition(t, "was left running")
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
	b.waitForBoots(t, "cd cd cd root")
}

func TestResetBeforeTheInstallerDoesNotSkipIt(t *testing.T) {
	t.Parallel()
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia)
	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isStopped)
	b.patchVM(t, fmt.Sprintf(`{"spec":{"template":{"metadata":{"annotations":{%q:"1h",%q:null}}}}}`, guest.KeyBootDelay, guest.KeyShutdownDelay))
	b.insert(t, "node-0", startImageServer(t).URL+"/a.iso")
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	b.reset(t, redfish.ResetOn)
	installer := b.waitForNode0(t, (*model.Machine).ShouldFollowLog)
	b.triggerGuestAction(t, "reboot")
	b.waitForCondition(t, "was left running")

	loaded := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:"0s",%q:"reboot"}}}`, guest.KeyBootDelay, guest.KeyDo)
	vmi, err := b.client.Virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, loaded, metav1.PatchOptions{})
	require.NoError(t, err)
	require.EqualValues(t, installer.VMI.UID, vmi.UID)
	b.waitForBoots(t, "cd cd cd root")
}

func TestContinuousOverrideIsNotEndedByTheLog(t *testing.T) {
	t.Parallel()
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	b.waitForFirstBoot(t)
	b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootCd))
	for _, want := range []string{"cd cd", "cd cd cd"} {
		before := b.store.Get(modeltest.Node0).InstallerBoot()
		b.triggerGuestAction(t, "reboot")
		m := b.waitForNode0(t, func(m *model.Machine) bool { return m.InstallerBoot() != before })
		require.Equal(t, installer.VMI.UID, m.InstallerBoot().VMI)
		b.waitForBoots(t, want)
	}
}

func TestSystemWarnsWhereTheLogCannotBeUsed(t *testing.T) {
	t.Parallel()
	patchDomain := func(t *testing.T, s *testCluster, domain string) {
		b, stop := s.startReplica(t)
		defer stop()
		b.patchVM(t, `{"spec":{"template":{"spec":{"domain":`+domain+`}}}}`)
	}
	for setting, prepare := range map[string]func(*testing.T, *testCluster){
		"pods/log":                func(_ *testing.T, s *testCluster) { s.Faults().Add(sim.Rule{Resource: "pods/log", Deny: true}) },
		"logSerialConsole":        func(t *testing.T, s *testCluster) { patchDomain(t, s, `{"devices":{"logSerialConsole":false}}`) },
		"autoattachSerialConsole": func(t *testing.T, s *testCluster) { patchDomain(t, s, `{"devices":{"autoattachSerialConsole":false}}`) },
		"bios.useSerial": func(t *testing.T, s *testCluster) {
			patchDomain(t, s, `{"firmware":{"bootloader":{"efi":null,"bios":{"useSerial":false}}}}`)
		},
		"disableSerialConsoleLog": func(t *testing.T, s *testCluster) {
			b, stop := s.startReplica(t)
			defer stop()
			patch := []byte(`{"spec":{"configuration":{"virtualMachineOptions":{"disableSerialConsoleLog":{}}}}}`)
			_, err := b.client.Virt.KubevirtV1().KubeVirts("kubevirt").Patch(t.Context(), "kubevirt", types.MergePatchType, patch, metav1.PatchOptions{})
			require.NoError(t, err)
		},
	} {
		t.Run(setting, func(t *testing.T) {
			t.Parallel()
			s := startOldCluster(t)
			prepare(t, s)
			b, _ := s.startReplicaWith(t, loopbackMedia)
			poll.Until(t, func() bool { return b.node0(t).Describe().KubeVirt.RebootRepeatsInstaller }, poll.Timeout, time.Millisecond)
			require.Contains(t, fmt.Sprint(b.node0(t).Describe().KubeVirt.Report.Risks), setting)
			b.bootFromCD(t, redfish.BootOnce)
			warnings := b.conditions(t)
			require.Contains(t, warnings, "boots from Cd again")
			require.Contains(t, warnings, setting)
			for _, cause := range []string{"pods/log", "bios.useSerial", "disableSerialConsoleLog"} {
				require.Equal(t, cause == setting, strings.Contains(warnings, cause), cause)
			}
			require.NotContains(t, s.patchBodies(), "/logSerialConsole", "the log may hold secrets")
		})
	}
}

func TestSystemWarnsWhileTheLogIsUnreadable(t *testing.T) {
	t.Parallel()
	s := startOldCluster(t)
	repair := s.Faults().Add(sim.Rule{Resource: "pods/log", Status: 500})
	b, _ := s.startReplicaWith(t, loopbackMedia)
	installer := b.bootFromCD(t, redfish.BootOnce)
	b.waitForCondition(t, "boots from Cd again")
	repair()
	b.waitForFirstBoot(t)
	b.triggerGuestAction(t, "reboot")
	b.requireBootFromDiskAfter(t, installer)
}

func TestBootModeAndOverrideCanChangeTogether(t *testing.T) {
	t.Parallel()
	b, _ := startOldCluster(t).startReplica(t)
	b.configure(t, legacyMode) // beside a target, Legacy does not switch a VM that has run
	for _, efi := range []bool{false, true} {
		change := modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe)
		change.UEFI, change.SecureBoot = &efi, new(false)
		b.configure(t, change)
		want := &virtv1.Bootloader{BIOS: &virtv1.BIOS{UseSerial: new(true)}}
		if efi {
			want = &virtv1.Bootloader{EFI: &virtv1.EFI{SecureBoot: new(false)}}
		}
		require.Equal(t, want, b.liveVM(t).Spec.Template.Spec.Domain.Firmware.Bootloader)
	}
	b.configure(t, legacyMode)
	require.Equal(t, &virtv1.Bootloader{BIOS: &virtv1.BIOS{UseSerial: new(true)}}, b.liveVM(t).Spec.Template.Spec.Domain.Firmware.Bootloader)
	b.configure(t, modeltest.BootOverride(redfish.BootDisabled, redfish.BootNone))
	require.Equal(t, &virtv1.Bootloader{BIOS: &virtv1.BIOS{}}, b.liveVM(t).Spec.Template.Spec.Domain.Firmware.Bootloader)
}

// A disk that is declared blank can be retained, restored or written by other means.
func TestCDComesFirstOnceTheVMHasRun(t *testing.T) {
	t.Parallel()
	for _, hasLog := range []bool{true, false} {
		s := startOldCluster(t)
		if !hasLog {
			s.Faults().Add(sim.Rule{Resource: "pods/log", Deny: true})
		}
		b, _ := s.startReplicaWith(t, loopbackMedia)
		system := fmt.Sprintf(`"template":{"metadata":{"annotations":{%q:"os",%q:"false"}},`, guest.KeyContentOf+"root", guest.KeyAgent)
		b.createObject(t, kubeapi.VMPath("cp1"), strings.Replace(blankVM, `"template":{`, system, 1))
		b.waitFor(t, "new", isStopped)
		b.resetVM(t, "new", redfish.ResetOn)
		b.waitFor(t, "new", func(m *model.Machine) bool { return hasRun(m) && m.VM.HasVMI })
		b.resetVM(t, "new", redfish.ResetForceOff)
		b.waitFor(t, "new", func(m *model.Machine) bool { return isStopped(m) && !m.VM.HasVMI })

		b.insert(t, "new", startImageServer(t).URL+"/a.iso")
		require.NoError(t, b.systemNamed(t, "new").Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)))
		b.resetVM(t, "new", redfish.ResetOn)
		require.Equal(t, redfish.BootCd, b.waitFor(t, "new", hasRun).VMI.Hardware.BootSequence()[0].Source, "with the log: %t", hasLog)
	}
}

func TestSecondAttemptOfABIOSVMWithAPreferenceIsLogged(t *testing.T) {
	t.Parallel()
	b, _ := startOldCluster(t).startReplicaWith(t, loopbackMedia)
	b.createObject(t, "/apis/instancetype.kubevirt.io/v1beta1/namespaces/cp1/virtualmachinepreferences",
		`{"apiVersion":"instancetype.kubevirt.io/v1beta1","kind":"VirtualMachinePreference","metadata":{"name":"linux"},"spec":{}}`)
	b.patchVM(t, toBIOS)
	b.patchVM(t, `{"spec":{"preference":{"kind":"VirtualMachinePreference","name":"linux"},"template":{"metadata":{"annotations":null}}}}`)
	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isStopped)
	b.insert(t, "node-0", startImageServer(t).URL+"/a.iso")
	b.waitForNode0(t, hasCDState(model.MediaReady))
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	b.waitForNode0(t, func(m *model.Machine) bool { return !m.NeedsExpansion() })
	b.reset(t, redfish.ResetOn)
	first := b.waitForNode0(t, func(m *model.Machine) bool {
		return hasRun(m) && m.Installation().Target != model.NoInstaller && !m.IsOverrideConsumed()
	})
	require.True(t, first.VMI.Hardware.BIOSSerial)

	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	require.NotContains(t, b.conditions(t), "The installer runs again")
	b.reset(t, redfish.ResetForceRestart)
	second := b.waitForNode0(t, func(m *model.Machine) bool { return hasRun(m) && m.VMI.UID != first.VMI.UID })
	require.Equal(t, redfish.BootCd, second.VMI.Hardware.BootSequence()[0].Source)
	require.True(t, second.VMI.Hardware.BIOSSerial, "without useSerial the installer loops")
}

// A System can warn about its reboot only once the capabilities are known.
func TestFailedDetectionAtStartupIsRepeated(t *testing.T) {
	t.Parallel()
	s := startOldCluster(t)
	s.Faults().Add(sim.Rule{Resource: "pods/log", Deny: true})
	s.Faults().Add(sim.Rule{Verb: "patch", Resource: "virtualmachines", Status: 500, Times: 3})
	b, _ := s.startReplica(t)
	poll.Until(t, func() bool { return b.node0(t).Describe().KubeVirt.RebootRepeatsInstaller }, poll.Timeout, time.Millisecond)
}
