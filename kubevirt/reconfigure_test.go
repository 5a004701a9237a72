package kubevirt

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// learned waits until the replica knows what KubeVirt can do.
func (b *Backend) learned(t *testing.T) model.Capabilities {
	t.Helper()
	poll.Until(t, func() bool {
		return testutil.ToFloat64(b.metrics.requests.WithLabelValues(http.MethodPatch, "200")) > 0 // the first dry run
	}, time.Minute, time.Millisecond)
	caps, err := b.client.Capabilities(t.Context(), b.store.Get(modeltest.Node0))
	require.NoError(t, err)
	return caps
}

func (b *Backend) configure(t *testing.T, c redfish.Change) {
	t.Helper()
	m, err := b.Machine(modeltest.Principal("cp1"), "cp1.node-0")
	require.NoError(t, err)
	require.NoError(t, m.Configure(t.Context(), c))
}

// edit is somebody's change of an object by a merge patch.
func (s *replicas) edit(t *testing.T, kind, patch string) {
	t.Helper()
	client, err := kubevirtclient.NewForConfig(s.RESTConfig())
	require.NoError(t, err)
	if kind == "KubeVirt" {
		_, err = client.KubevirtV1().KubeVirts("kubevirt").Patch(t.Context(), "kubevirt", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	} else {
		_, err = client.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.JSONPatchType, []byte(patch), metav1.PatchOptions{})
	}
	require.NoError(t, err)
}

// What KubeVirt can do is known before the first request, from dry runs that leave no trace.
func TestAbilitiesOfReleasesAndGates(t *testing.T) {
	t.Parallel()
	on, off := map[string]bool{"RebootPolicy": true, "DeclarativeHotplugVolumes": true}, map[string]bool{"RebootPolicy": false, "DeclarativeHotplugVolumes": false}
	tests := map[string]struct {
		release string
		gates   map[string]bool
		want    model.Capabilities
	}{
		"newest":            {"", nil, model.Capabilities{RebootPolicy: true, EmptyTray: true}},
		"newest, gates off": {"", off, model.Capabilities{}},
		"1.8":               {"1.8", nil, model.Capabilities{}},
		"1.8, gates on":     {"1.8", on, model.Capabilities{RebootPolicy: true, EmptyTray: true}},
		"1.7 drops the policy without a word": {
			"1.7", map[string]bool{"DeclarativeHotplugVolumes": true}, model.Capabilities{EmptyTray: true},
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := simulatedWith(t, sim.Options{KubeVirt: tc.release, Gates: tc.gates, Delays: quick()})
			b, _ := s.run(t)
			require.Equal(t, tc.want, b.learned(t))
			require.Empty(t, s.wrote())
		})
	}
}

// One call arms, none repeats, one gives back, whichever of two replicas is first (BOOT-01, BOOT-12).
func TestTwoReplicasGiveBackAnOverrideOnce(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	one, _ := s.run(t)
	two, _ := s.run(t)
	one.learned(t)
	two.learned(t)
	before := one.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
	one.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	one.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, []string{"PATCH virtualmachines"}, s.wrote())
	require.Equal(t, "Terminate", one.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	require.Equal(t, before.VMI.UID, one.store.Get(modeltest.Node0).VMI.UID, "the running instance is left alone")
	two.becomes(t, func(m *model.Machine) bool { return render.Boot(m).Enabled == redfish.BootOnce })
	two.reset(t, redfish.ResetForceRestart)
	for _, b := range []*Backend{one, two} {
		b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.UID != before.VMI.UID && m.Boot == nil })
	}
	after := one.store.Get(modeltest.Node0)
	require.Equal(t, before.VM.Template.Disks, after.VM.Template.Disks)
	require.Equal(t, before.VM.Template.NICs, after.VM.Template.NICs)
	require.Empty(t, after.VM.Template.RebootPolicy)
	require.Equal(t, redfish.BootPxe, after.VMI.Hardware.BootSequence()[0].Source)
	require.Equal(t, []string{"PUT virtualmachines", "PATCH virtualmachines"}, s.wrote(), "the restart, and one of the two restores")
}

// The instance is all that proves a boot. A power-off takes it away, so that it writes the end of the override first.
func TestAPowerOffGivesBackAnOverrideThatHasHadItsBoot(t *testing.T) {
	t.Parallel()
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).run(t)
	b.learned(t)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	for range 10 { // so that the worker leaves it for minutes
		b.client.Backoff.Record(restoreWrite(b.store.Get(modeltest.Node0)))
	}
	b.reset(t, redfish.ResetForceRestart)
	b.becomes(t, (*model.Machine).IsOverrideConsumed)
	b.reset(t, redfish.ResetForceOff)
	require.Empty(t, b.store.Get(modeltest.Node0).VM.Annotations.Boot)
}

// Where that cannot be written the machine is powered off all the same, and the boot is remembered.
func TestAnOverrideStaysSpentWhenItsInstanceHasGone(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	mend := s.Faults().Add(sim.Rule{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Status: http.StatusServiceUnavailable})
	b.reset(t, redfish.ResetForceRestart)
	b.becomes(t, (*model.Machine).IsOverrideConsumed)
	b.reset(t, redfish.ResetForceOff)
	require.Equal(t, redfish.BootDisabled, render.Boot(b.becomes(t, func(m *model.Machine) bool { return m.VMI == nil })).Enabled)
	mend()
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, redfish.BootOnce, render.Boot(b.store.Get(modeltest.Node0)).Enabled, "the next one has had no boot")
}

// Two replicas take changes at the same time: one after the other, and none is lost.
func TestTwoReplicasConfigureAtTheSameTime(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	one, _ := s.run(t)
	two, _ := s.run(t)
	one.learned(t)
	two.learned(t)
	efi := false
	var wg sync.WaitGroup
	wg.Go(func() { one.configure(t, modeltest.Override(redfish.BootContinuous, redfish.BootPxe)) })
	wg.Go(func() { two.configure(t, redfish.Change{UEFI: &efi}) })
	wg.Wait()
	one.becomes(t, func(m *model.Machine) bool {
		next, _ := m.Firmware()
		return !next && render.Boot(m).Target == redfish.BootPxe && m.VM.Template.BootSequence()[0].Source == redfish.BootPxe
	})
}

const closedGate = `{"spec":{"configuration":{"developerConfiguration":{"disabledFeatureGates":["RebootPolicy"]}}}}`

// A gate that is closed after it was found open is noticed by the first refusal, which no client sees.
func TestGateThatIsClosedLater(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	require.True(t, b.learned(t).RebootPolicy)
	s.edit(t, "KubeVirt", closedGate)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	require.Empty(t, b.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	require.Equal(t, redfish.BootPxe, b.store.Get(modeltest.Node0).VM.Template.BootSequence()[0].Source)
}

// With Terminate in its template a machine is refused every change once the gate is closed: a held power-on gets
// past that.
func TestGateThatIsClosedWhileArmed(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, "Terminate", b.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	let := s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	require.NotEmpty(t, b.reset(t, redfish.ResetOn))
	s.edit(t, "KubeVirt", closedGate)
	let()
	m := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && !m.IsStopping() && m.Boot == nil })
	require.Equal(t, redfish.BootPxe, m.VMI.Hardware.BootSequence()[0].Source)
	require.Empty(t, m.VMI.Hardware.RebootPolicy)
}

// A power-on that was held finds the override, whatever somebody has made of the template meanwhile.
func TestHeldPowerOnPutsTheTemplateRight(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	first := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	let := s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	require.NotEmpty(t, b.reset(t, redfish.ResetOn))
	s.Faults().Add(sim.Rule{Resource: "virtualmachines", WatchLag: 500 * time.Millisecond}) // even if that is not known yet
	s.edit(t, "VM", `[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder"}]`)
	let()
	m := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.UID != first.VMI.UID && m.Boot == nil })
	require.Equal(t, redfish.BootPxe, m.VMI.Hardware.BootSequence()[0].Source)
}

// What KubeVirt can do is not known: a machine is started with its override all the same, or not at all.
func TestNoStartWithoutTheOverride(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, stop := s.run(t)
	b.learned(t)
	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isOff)
	b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
	stop()
	s.edit(t, "VM", `[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder"}]`)
	mend := s.Faults().Add(sim.Rule{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Status: http.StatusServiceUnavailable})
	b, _ = s.run(t)
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetOn)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.Nil(t, b.store.Get(modeltest.Node0).VMI)
	mend()
	b.reset(t, redfish.ResetOn)
	m := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.HasRun() })
	require.Equal(t, redfish.BootPxe, m.VMI.Hardware.BootSequence()[0].Source)
}

// Terminate goes as soon as somebody gives the machine a run strategy with which it would stay off.
func TestTerminateGoesWithTheRunStrategy(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	b.configure(t, modeltest.Override(redfish.BootContinuous, redfish.BootPxe))
	require.Equal(t, "Terminate", b.store.Get(modeltest.Node0).VM.Template.RebootPolicy)
	s.edit(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"Manual"}]`)
	m := b.becomes(t, func(m *model.Machine) bool { return m.VM.Template.RebootPolicy == "" })
	require.Equal(t, redfish.BootContinuous, render.Boot(m).Enabled, "the override stays")
	require.Equal(t, redfish.BootPxe, m.VM.Template.BootSequence()[0].Source)
}

// What a start lacks in the template and the start itself are one call where that is a change of the VM, so that
// nobody can undo the one before the other.
func TestAStartBringsWhatItNeeds(t *testing.T) {
	for name, tc := range map[string]struct {
		to model.RunStrategy
		by func(*Backend, *model.Machine) error
	}{
		"held": {model.Always, func(b *Backend, m *model.Machine) error { return b.reconcilePendingStart(t.Context(), m) }},
		"held, to a strategy that needs a request too": {model.Manual, func(b *Backend, m *model.Machine) error { return b.reconcilePendingStart(t.Context(), m) }},
		"at once": {model.Always, func(b *Backend, m *model.Machine) error {
			m.VM.Annotations.PowerOn, m.PendingStart = "", nil
			p := plan.Reset(m, redfish.ResetOn, plan.ResetInput{Allowed: allRights, Now: modeltest.Noon, TemplatePatch: b.templatePatch(t.Context(), m)})
			_, err := b.client.ExecuteCalls(t.Context(), m, p.Calls)
			return err
		}},
	} {
		t.Run(name, func(t *testing.T) {
			m := modeltest.Machine(model.Halted, "never")
			m.VM.Template = *diskAndNIC(1, 0)
			m.VM.RunStrategy, m.VM.Annotations.RunStrategy = model.Halted, tc.to
			m.VM.HasAnnotations, m.VM.Annotations.PowerOn = true, modeltest.PendingStart("old").String()
			armed := model.BootState{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootPxe, Since: 1}
			m.VM.Annotations.Boot = armed.String()
			m.PendingStart, m.Boot = model.ParsePendingStart(m.VM.Annotations.PowerOn), model.ParseBootState(m.VM.Annotations.Boot)
			b, patches := scripted(t, m)
			require.NoError(t, tc.by(b, m))
			require.Len(t, *patches, 1)
			require.Contains(t, (*patches)[0], `"path":"/spec/runStrategy","value":"`+string(tc.to)+`"`)
			require.Contains(t, (*patches)[0], `interfaces/0/bootOrder`)
			require.Contains(t, (*patches)[0], `{"op":"test","path":"/metadata/generation"`)
		})
	}
}

// A tray of ours stays for the next medium as long as its annotation says that it is ours.
func TestATrayGoesWithItsAnnotation(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	m := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
	patch := plan.Template(m, nil, []model.DesiredDrive{{Device: redfish.MediaCd}}, model.Capabilities{EmptyTray: true})
	patch.SetAnnotation(m, markers.MediaCd, modeltest.Medium("empty").String())
	require.NoError(t, b.client.PatchVM(t.Context(), m, patch))
	s.edit(t, "VM", `[{"op":"add","path":"/metadata/annotations/any","value":"change"}]`)
	m = b.becomes(t, func(m *model.Machine) bool {
		return m.VM.ResourceVersion > m.VMI.ResourceVersion && m.Drive(redfish.MediaCd) != nil
	})
	require.NoError(t, b.reconciler.reconcileMedia(t.Context(), m))
	require.NotNil(t, b.store.Get(modeltest.Node0).Drive(redfish.MediaCd))
	s.edit(t, "VM", `[{"op":"remove","path":"/metadata/annotations/kubevirt-redfish.io~1media-cd"}]`)
	m = b.becomes(t, func(m *model.Machine) bool { return m.Drive(redfish.MediaCd) == nil })
	require.False(t, m.HasBootOrMedia(), "nothing of ours is left: %+v", m.Boot)
}

// A gate that is closed makes KubeVirt refuse every change of a machine that has what it was for. Nothing happens to
// the machine that would wake us: that is found out by time, and what is ours goes.
func TestTraysAndPoliciesGoWithTheirGates(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		gate string
		add  func(*testing.T, *Backend)
		has  func(*model.Machine) bool
	}{
		"tray": {"DeclarativeHotplugVolumes", func(t *testing.T, b *Backend) {
			t.Helper()
			m := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Phase == model.PhaseRunning })
			patch := plan.Template(m, nil, []model.DesiredDrive{{Device: redfish.MediaCd}}, model.Capabilities{EmptyTray: true})
			patch.SetAnnotation(m, markers.MediaCd, modeltest.Medium("empty").String())
			require.NoError(t, b.client.PatchVM(t.Context(), m, patch))
		}, func(m *model.Machine) bool { return m.Drive(redfish.MediaCd) != nil }},
		"reboot policy": {"RebootPolicy", func(t *testing.T, b *Backend) {
			t.Helper()
			b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootPxe))
		}, func(m *model.Machine) bool { return m.VM.Template.RebootPolicy != "" }},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := simulatedWith(t, sim.Options{Delays: quick()})
			b, _ := s.run(t)
			b.learned(t)
			tc.add(t, b)
			require.True(t, tc.has(b.store.Get(modeltest.Node0)))
			s.edit(t, "KubeVirt", strings.ReplaceAll(closedGate, "RebootPolicy", tc.gate))
			b.reconciler.queue.Add(clusterKey) // as the timer does
			b.becomes(t, func(m *model.Machine) bool { return !tc.has(m) })
			s.edit(t, "VM", `[{"op":"add","path":"/metadata/annotations/any","value":"change"}]`)
		})
	}
}
