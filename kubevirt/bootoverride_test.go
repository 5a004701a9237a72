package kubevirt

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// Arming takes one write, repeating it none, and restoring one, whichever replica is first.
func TestTwoReplicasRestoreTheTemplateOnce(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	one, _ := s.startReplica(t)
	two, _ := s.startReplica(t)
	one.waitForCapabilities(t)
	two.waitForCapabilities(t)
	before := one.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
	one.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	one.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, []string{"PATCH virtualmachines"}, s.takeWrites())
	require.Equal(t, "Terminate", one.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	require.Equal(t, before.VMI.UID, one.store.Get(modeltest.Node0).VMI.UID, "the running VMI is not replaced")
	two.waitForNode0(t, func(m *model.Machine) bool { return render.Boot(m).Enabled == redfish.BootOnce })
	two.reset(t, redfish.ResetForceRestart)
	for _, b := range []*Backend{one, two} {
		b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.UID != before.VMI.UID && m.Boot == nil })
	}
	after := one.store.Get(modeltest.Node0)
	require.Equal(t, before.VM.Template.Disks, after.VM.Template.Disks)
	require.Equal(t, before.VM.Template.NICs, after.VM.Template.NICs)
	require.Empty(t, after.VM.Template.RebootPolicy)
	require.Equal(t, redfish.BootPxe, after.VMI.Hardware.BootSequence()[0].Source)
	require.Equal(t, []string{"PUT virtualmachines", "PATCH virtualmachines"}, s.takeWrites(), "the restart, and one of the two restores")
}

// The VMI is the only evidence that the override was consumed, so a power-off clears the override before it deletes the
// VMI.
func TestPowerOffClearsAConsumedOverride(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplica(t)
	b.waitForCapabilities(t)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	restore := plan.Step{Rule: plan.OverrideRule, Calls: []plan.Call{{Verb: plan.PatchTemplate}}, Log: plan.Log{Message: "boot override has ended"}}
	for range 10 { // makes the reconciler back off for minutes
		b.client.Backoff.Record(writeOf(b.store.Get(modeltest.Node0), restore))
	}
	b.reset(t, redfish.ResetForceRestart)
	b.waitForNode0(t, (*model.Machine).IsOverrideConsumed)
	b.reset(t, redfish.ResetForceOff)
	require.Empty(t, b.store.Get(modeltest.Node0).VM.Annotations.Boot)
}

// If the override cannot be cleared, the VM is still powered off and the cache remembers the boot.
func TestOverrideStaysConsumedAfterItsVMIIsDeleted(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.waitForCapabilities(t)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	removeFault := s.Faults().Add(sim.Rule{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Status: http.StatusServiceUnavailable})
	b.reset(t, redfish.ResetForceRestart)
	// A stop that has to withdraw the restart's requests begins with a dry run of a patch, which the fault would fail.
	b.waitForNode0(t, func(m *model.Machine) bool { return m.IsOverrideConsumed() && len(m.VM.Requests) == 0 })
	b.reset(t, redfish.ResetForceOff)
	require.Equal(t, redfish.BootDisabled, render.Boot(b.waitForNode0(t, func(m *model.Machine) bool { return m.VMI == nil })).Enabled)
	removeFault()
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, redfish.BootOnce, render.Boot(b.store.Get(modeltest.Node0)).Enabled, "the new override is not consumed")
}

func TestConcurrentChangesOnTwoReplicasBothApply(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	one, _ := s.startReplica(t)
	two, _ := s.startReplica(t)
	one.waitForCapabilities(t)
	two.waitForCapabilities(t)
	efi := false
	var wg sync.WaitGroup
	wg.Go(func() { one.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootPxe)) })
	wg.Go(func() { two.configure(t, redfish.Change{UEFI: &efi}) })
	wg.Wait()
	one.waitForNode0(t, func(m *model.Machine) bool {
		next, _ := m.Firmware()
		return !next && render.Boot(m).Target == redfish.BootPxe && m.VM.Template.BootSequence()[0].Source == redfish.BootPxe
	})
}

func TestPendingStartReappliesARevertedOverride(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.waitForCapabilities(t)
	first := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	finishShutdown := s.blockShutdown(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	require.NotEmpty(t, b.reset(t, redfish.ResetOn))
	s.Faults().Add(sim.Rule{Resource: "virtualmachines", WatchLag: 500 * time.Millisecond}) // hides the revert from the cache
	s.patchExternally(t, "VM", `[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder"}]`)
	finishShutdown()
	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.UID != first.VMI.UID && m.Boot == nil })
	require.Equal(t, redfish.BootPxe, m.VMI.Hardware.BootSequence()[0].Source)
}

// Even with unknown capabilities, a VM starts with its override or not at all.
func TestStartFailsIfTheOverrideCannotBeApplied(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, stop := s.startReplica(t)
	b.waitForCapabilities(t)
	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isStopped)
	b.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootPxe))
	stop()
	s.patchExternally(t, "VM", `[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder"}]`)
	removeFault := s.Faults().Add(sim.Rule{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Status: http.StatusServiceUnavailable})
	b, _ = s.startReplica(t)
	_, _, err := b.node0(t).Reset(t.Context(), redfish.ResetOn, nil)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.Nil(t, b.store.Get(modeltest.Node0).VMI)
	removeFault()
	b.reset(t, redfish.ResetOn)
	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.HasRun() })
	require.Equal(t, redfish.BootPxe, m.VMI.Hardware.BootSequence()[0].Source)
}

// With Terminate and the run strategy Manual, a guest reboot would leave the VM off.
func TestTerminateIsRemovedWhenTheRunStrategyChanges(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	b.waitForCapabilities(t)
	b.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootPxe))
	require.Equal(t, "Terminate", b.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	s.patchExternally(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"Manual"}]`)
	m := b.waitForNode0(t, func(m *model.Machine) bool { return m.VM.Template.RebootPolicy == "" })
	require.Equal(t, redfish.BootContinuous, render.Boot(m).Enabled, "the override stays")
	require.Equal(t, redfish.BootPxe, m.VM.Template.BootSequence()[0].Source)
}

// With two patches, another writer could revert the template before the start.
func TestStartAndTemplateUpdateAreOnePatch(t *testing.T) {
	for name, tc := range map[string]struct {
		strategy model.RunStrategy
		start    func(*Backend, *model.Machine) error
	}{
		"pending": {model.Always, func(b *Backend, m *model.Machine) error { return b.applyRule(t, plan.PendingStartRule, m) }},
		"pending, strategy needs a start request": {model.Manual, func(b *Backend, m *model.Machine) error { return b.applyRule(t, plan.PendingStartRule, m) }},
		"immediate": {model.Always, func(b *Backend, m *model.Machine) error {
			m.VM.Annotations.PowerOn, m.PendingStart = "", nil
			p := plan.Reset(m, redfish.ResetOn, plan.ResetInput{Allowed: allPermissions, Now: modeltest.Noon, TemplatePatch: b.templatePatch(t.Context(), m)})
			_, err := b.client.Execute(t.Context(), m, p.Calls)
			return err
		}},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, "never")
			m.VM.Template = *diskAndNIC(1, 0)
			m.VM.RunStrategy, m.VM.Annotations.RunStrategy = model.Halted, tc.strategy
			m.VM.HasAnnotations, m.VM.Annotations.PowerOn = true, modeltest.PendingStart("old").String()
			armed := model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootPxe, Since: 1}
			m.VM.Annotations.Boot = armed.String()
			m.PendingStart, m.Boot = modeltest.PendingStart("old"), model.ParseBootState(m.VM.Annotations.Boot)
			b, patches := newRecordingBackend(t, m)
			require.NoError(t, tc.start(b, m))
			require.Len(t, *patches, 1)
			require.Contains(t, (*patches)[0], `"path":"/spec/runStrategy","value":"`+string(tc.strategy)+`"`)
			require.Contains(t, (*patches)[0], `interfaces/0/bootOrder`)
			require.Contains(t, (*patches)[0], `{"op":"test","path":"/metadata/generation"`)
		})
	}
}

func TestSecureBootFollowsThePersistentEFIStore(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	b, _ := s.startReplica(t)
	restartWith := func(efi string) {
		b.reset(t, redfish.ResetForceOff)
		b.waitForNode0(t, isStopped)
		b.patchVM(t, `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":{"efi":`+efi+`}}}}}}}`)
		b.reset(t, redfish.ResetOn)
		b.waitForNode0(t, hasRun)
	}
	enable := func() error { return b.node0(t).Configure(t.Context(), redfish.Change{SecureBoot: new(true)}) }

	restartWith(`{"persistent":true,"secureBoot":false}`)
	require.ErrorIs(t, enable(), redfish.ErrConflict)
	require.ErrorContains(t, enable(), "persistent-state-for=node-0")
	poll.Until(t, func() bool { return strings.Contains(s.patchBodies(), "efi-store") }, poll.Timeout, time.Millisecond)

	restartWith(`{"secureBoot":true}`) // as with kubectl
	description := b.node0(t).Describe()
	require.Equal(t, redfish.Firmware{UEFI: true, Version: "edk2"}, description.Firmware)
	require.Contains(t, fmt.Sprint(description.Status.Conditions), "persistent-state-for=node-0")

	b.reset(t, redfish.ResetForceOff)
	b.waitForNode0(t, isStopped)
	require.ErrorIs(t, enable(), redfish.ErrConflict)
	pvcs := b.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1")
	stores, err := pvcs.List(t.Context(), metav1.ListOptions{LabelSelector: "persistent-state-for=node-0"})
	require.NoError(t, err)
	require.NoError(t, pvcs.Delete(t.Context(), stores.Items[0].Name, metav1.DeleteOptions{}))
	b.waitForNode0(t, func(*model.Machine) bool { return b.node0(t).Describe().Firmware.SecureBoot })
	require.NoError(t, enable())
	b.reset(t, redfish.ResetOn)
	b.waitForNode0(t, hasRun)
	require.True(t, b.node0(t).Describe().Firmware.SecureNow)
}

// An override to an absent CD does not change the spec, so the generation cannot reveal it. A drive added from the
// stale state would not boot.
func TestDrivePatchConflictsWithAConcurrentOverride(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	s.createMember(t, newControlPlane("cp1"), 0)
	b, _ := s.startReplicaWith(t, loopbackMedia)
	created, caps := b.systemNamed(t, "prod-0").Machine, model.Capabilities{RebootPolicy: true, EmptyTray: true}
	require.NoError(t, b.client.PatchVM(t.Context(), created, plan.Template(created, nil, nil, caps)))
	before := b.systemNamed(t, "prod-0")
	require.NoError(t, before.Configure(t.Context(), modeltest.BootOverride("Once", "Cd")))
	require.Equal(t, before.VM.Generation, b.systemNamed(t, "prod-0").VM.Generation)
	err := b.client.PatchVM(t.Context(), before.Machine, plan.Template(before.Machine, nil, []model.DesiredDrive{{Device: redfish.MediaCd}}, caps))
	require.Error(t, err)
	require.True(t, kubeapi.IsConflict(err), err)
}

func TestBootOrderFromBeforeAnImportIsAccepted(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, loopbackMedia)
	var order []string
	for _, d := range b.node0(t).Describe().Boot.Devices {
		order = append(order, d.ID)
	}
	b.insert(t, "node-0", startImageServer(t).URL+"/a.iso")
	b.waitForNode0(t, hasCDState(model.MediaReady))
	withCD := b.node0(t).Describe().Boot.Devices
	require.Len(t, withCD, len(order)+1)
	b.configure(t, redfish.Change{Order: order})
	require.Equal(t, withCD, b.node0(t).Describe().Boot.Devices)
}
