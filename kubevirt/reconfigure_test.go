package kubevirt

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// learned waits until the replica knows what KubeVirt can do.
func (b *Backend) learned(t *testing.T) abilities {
	t.Helper()
	poll.Until(t, func() bool {
		b.known.mu.Lock()
		defer b.known.mu.Unlock()
		return !b.known.until.IsZero()
	}, time.Minute, time.Millisecond)
	can, err := b.abilities(t.Context(), b.store.get(node0))
	require.NoError(t, err)
	return can
}

func (b *Backend) configure(t *testing.T, c redfish.Change) {
	t.Helper()
	m, err := b.Machine(callerOf("cp1"), "cp1.node-0")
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
		want    abilities
	}{
		"newest":            {"", nil, abilities{rebootPolicy: true, emptyTray: true}},
		"newest, gates off": {"", off, abilities{}},
		"1.8":               {"1.8", nil, abilities{}},
		"1.8, gates on":     {"1.8", on, abilities{rebootPolicy: true, emptyTray: true}},
		"1.7 drops the policy without a word": {
			"1.7", map[string]bool{"DeclarativeHotplugVolumes": true}, abilities{emptyTray: true},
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
	before := one.becomes(t, func(m *machine) bool { return m.live() && m.vmi.phase == phaseRunning })
	one.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	one.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, []string{"PATCH virtualmachines"}, s.wrote())
	require.Equal(t, "Terminate", one.store.get(node0).vm.template.rebootPolicy)
	require.Equal(t, before.vmi.uid, one.store.get(node0).vmi.uid, "the running instance is left alone")
	two.becomes(t, func(m *machine) bool { return bootOf(m).Enabled == redfish.BootOnce })
	two.reset(t, redfish.ResetForceRestart)
	for _, b := range []*Backend{one, two} {
		b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.uid != before.vmi.uid && m.boot == nil })
	}
	after := one.store.get(node0)
	require.Equal(t, before.vm.template.disks, after.vm.template.disks)
	require.Equal(t, before.vm.template.nics, after.vm.template.nics)
	require.Empty(t, after.vm.template.rebootPolicy)
	require.Equal(t, redfish.BootPxe, after.vmi.hardware.tries()[0].Source)
	require.Equal(t, []string{"PUT virtualmachines", "PATCH virtualmachines"}, s.wrote(), "the restart, and one of the two restores")
}

// The instance is all that proves a boot. A power-off takes it away, so that it writes the end of the override first.
func TestAPowerOffGivesBackAnOverrideThatHasHadItsBoot(t *testing.T) {
	t.Parallel()
	b, _ := simulatedWith(t, sim.Options{Delays: quick()}).run(t)
	b.learned(t)
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	for range 10 { // so that the worker leaves it for minutes
		b.patience.took(restoring(b.store.get(node0)))
	}
	b.reset(t, redfish.ResetForceRestart)
	b.becomes(t, (*machine).spent)
	b.reset(t, redfish.ResetForceOff)
	require.Empty(t, b.store.get(node0).vm.annotations.Boot)
}

// Where that cannot be written the machine is powered off all the same, and the boot is remembered.
func TestAnOverrideStaysSpentWhenItsInstanceHasGone(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	mend := s.Faults().Add(sim.Rule{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Status: http.StatusServiceUnavailable})
	b.reset(t, redfish.ResetForceRestart)
	b.becomes(t, (*machine).spent)
	b.reset(t, redfish.ResetForceOff)
	require.Equal(t, redfish.BootDisabled, bootOf(b.becomes(t, func(m *machine) bool { return m.vmi == nil })).Enabled)
	mend()
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, redfish.BootOnce, bootOf(b.store.get(node0)).Enabled, "the next one has had no boot")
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
	var working sync.WaitGroup
	working.Go(func() { one.configure(t, override(redfish.BootContinuous, redfish.BootPxe)) })
	working.Go(func() { two.configure(t, redfish.Change{UEFI: &efi}) })
	working.Wait()
	one.becomes(t, func(m *machine) bool {
		is, _ := m.firmware()
		return !is && bootOf(m).Target == redfish.BootPxe && m.vm.template.tries()[0].Source == redfish.BootPxe
	})
}

const closedGate = `{"spec":{"configuration":{"developerConfiguration":{"disabledFeatureGates":["RebootPolicy"]}}}}`

// A gate that is closed after it was found open is noticed by the first refusal, which no client sees.
func TestGateThatIsClosedLater(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	require.True(t, b.learned(t).rebootPolicy)
	s.edit(t, "KubeVirt", closedGate)
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	require.Empty(t, b.store.get(node0).vm.template.rebootPolicy)
	require.Equal(t, redfish.BootPxe, b.store.get(node0).vm.template.tries()[0].Source)
}

// With Terminate in its template a machine is refused every change once the gate is closed: a held power-on gets
// past that.
func TestGateThatIsClosedWhileArmed(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	require.Equal(t, "Terminate", b.store.get(node0).vm.template.rebootPolicy)
	let := s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	require.NotEmpty(t, b.reset(t, redfish.ResetOn))
	s.edit(t, "KubeVirt", closedGate)
	let()
	m := b.becomes(t, func(m *machine) bool { return m.live() && !m.ending() && m.boot == nil })
	require.Equal(t, redfish.BootPxe, m.vmi.hardware.tries()[0].Source)
	require.Empty(t, m.vmi.hardware.rebootPolicy)
}

// A power-on that was held finds the override, whatever somebody has made of the template meanwhile.
func TestHeldPowerOnPutsTheTemplateRight(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	first := b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.phase == phaseRunning })
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	let := s.holdsOut(t)
	b.reset(t, redfish.ResetGracefulShutdown)
	require.NotEmpty(t, b.reset(t, redfish.ResetOn))
	s.Faults().Add(sim.Rule{Resource: "virtualmachines", WatchLag: 500 * time.Millisecond}) // even if that is not known yet
	s.edit(t, "VM", `[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder"}]`)
	let()
	m := b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.uid != first.vmi.uid && m.boot == nil })
	require.Equal(t, redfish.BootPxe, m.vmi.hardware.tries()[0].Source)
}

// What KubeVirt can do is not known: a machine is started with its override all the same, or not at all.
func TestNoStartWithoutTheOverride(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, stop := s.run(t)
	b.learned(t)
	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isOff)
	b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
	stop()
	s.edit(t, "VM", `[{"op":"remove","path":"/spec/template/spec/domain/devices/interfaces/0/bootOrder"}]`)
	mend := s.Faults().Add(sim.Rule{Verb: "patch", Group: "kubevirt.io", Resource: "virtualmachines", Status: http.StatusServiceUnavailable})
	b, _ = s.run(t)
	_, err := b.handleOf(t).Reset(t.Context(), redfish.ResetOn)
	require.ErrorIs(t, err, redfish.ErrUnavailable)
	require.Nil(t, b.store.get(node0).vmi)
	mend()
	b.reset(t, redfish.ResetOn)
	m := b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.ran() })
	require.Equal(t, redfish.BootPxe, m.vmi.hardware.tries()[0].Source)
}

// Terminate goes as soon as somebody gives the machine a run strategy with which it would stay off.
func TestTerminateGoesWithTheRunStrategy(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	b.configure(t, override(redfish.BootContinuous, redfish.BootPxe))
	require.Equal(t, "Terminate", b.store.get(node0).vm.template.rebootPolicy)
	s.edit(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"Manual"}]`)
	m := b.becomes(t, func(m *machine) bool { return m.vm.template.rebootPolicy == "" })
	require.Equal(t, redfish.BootContinuous, bootOf(m).Enabled, "the override stays")
	require.Equal(t, redfish.BootPxe, m.vm.template.tries()[0].Source)
}

// A plan that makes a new instance puts the template right, at the latest with the call before; others leave it.
func TestOnlyStartsPutTheTemplateRight(t *testing.T) {
	missing := edit{spec: []operation{{Op: "add", Path: policyPath, Value: rebootPolicyTerminate}}}
	for _, run := range strategies {
		for state := range states {
			for _, how := range allResets {
				at := moment{may: allRights, now: noon, id: "new"}
				bare := decide(machineIn(run, state), how, at)
				at.arranging = missing
				p := decide(machineIn(run, state), how, at)
				starts := strings.Contains(brief(bare), "start") || strings.Contains(brief(bare), "request") && !strings.Contains(brief(bare), "unrequest")
				if starts {
					require.True(t, p.calls[0].do == arrange || p.calls[0].do == setStrategy, "%s %s %s: %s", run, state, how, brief(bare))
					require.Equal(t, missing, p.calls[0].edit)
				}
				if starts && p.calls[0].do == arrange {
					require.NotEqual(t, halted, run, "a machine that its strategy starts is started by the call that puts it right: %s %s", state, how)
					p.calls = p.calls[1:]
				}
				if !strings.Contains(brief(bare), string(run)) && !starts {
					require.Equal(t, brief(bare), brief(p), "%s %s %s", run, state, how)
				}
			}
		}
	}
}

// What a start lacks in the template and the start itself are one call where that is a change of the VM, so that
// nobody can undo the one before the other.
func TestAStartBringsWhatItNeeds(t *testing.T) {
	for name, tc := range map[string]struct {
		to strategy
		by func(*Backend, *machine) error
	}{
		"held": {always, func(b *Backend, m *machine) error { return b.finish(t.Context(), m) }},
		"held, to a strategy that needs a request too": {manual, func(b *Backend, m *machine) error { return b.finish(t.Context(), m) }},
		"at once": {always, func(b *Backend, m *machine) error {
			m.vm.annotations.PowerOn, m.hold = "", nil
			p := decide(m, redfish.ResetOn, moment{may: allRights, now: noon, arranging: b.arranging(t.Context(), m)})
			_, err := b.carryOut(t.Context(), m, p.calls)
			return err
		}},
	} {
		t.Run(name, func(t *testing.T) {
			d := defined(t, strings.Fields("d0=disk:1 d2=nic"))
			m := d.machine()
			m.vm.strategy, m.vm.annotations.RunStrategy = halted, tc.to
			m.vm.annotated, m.vm.annotations.PowerOn = true, waiting("old").String()
			armed := bootIntent{Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootPxe, Since: 1}
			m.vm.annotations.Boot = armed.String()
			m.hold, m.boot = parsePowerOn(m.vm.annotations.PowerOn), parseBootIntent(m.vm.annotations.Boot)
			b, patches := scripted(t, m, nil)
			require.NoError(t, tc.by(b, m))
			require.Len(t, *patches, 1)
			require.Contains(t, (*patches)[0], `"path":"/spec/runStrategy","value":"`+string(tc.to)+`"`)
			require.Contains(t, (*patches)[0], `interfaces/0/bootOrder`)
			require.Contains(t, (*patches)[0], `{"op":"test","path":"/metadata/generation"`)
		})
	}
}

// FuzzBootAnnotation looks for values, which everybody who may change a VM can write, that make us panic or write
// what KubeVirt must refuse.
func FuzzBootAnnotation(f *testing.F) {
	f.Add(`{"v":1,"enabled":"Once","target":"Cd","disks":{"d0":{"was":1,"is":2,"added":true}},"nics":{"d2":{"is":1}},"rank":3,"policy":"Reboot"}`)
	f.Add(`{"v":2}`)
	f.Fuzz(func(t *testing.T, text string) {
		d := defined(t, strings.Fields("d0=disk:1 d1=implicit d2=nic iso=cd:4"))
		m := d.machine()
		m.vm.annotations.Boot, m.vm.annotated, m.boot = text, true, parseBootIntent(text)
		e := layout(m, nil, []drive{{device: redfish.MediaCd, volume: "x"}}, d.can)
		for _, op := range e.spec {
			if order, is := op.Value.(int64); is {
				require.Positive(t, order)
			}
		}
		_ = described(m, nil)
	})
}

// A tray of ours stays for the next medium as long as its annotation says that it is ours.
func TestATrayGoesWithItsAnnotation(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	b.learned(t)
	m := b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.phase == phaseRunning })
	e := layout(m, nil, []drive{{device: redfish.MediaCd}}, abilities{emptyTray: true})
	e.note(m, markers.MediaCd, mediumIn("empty").String())
	require.NoError(t, b.actor.edit(t.Context(), m, e))
	s.edit(t, "VM", `[{"op":"add","path":"/metadata/annotations/any","value":"change"}]`)
	m = b.becomes(t, func(m *machine) bool { return m.vm.version > m.vmi.version && m.slot(redfish.MediaCd) != nil })
	require.NoError(t, b.worker.media(t.Context(), m))
	require.NotNil(t, b.store.get(node0).slot(redfish.MediaCd))
	s.edit(t, "VM", `[{"op":"remove","path":"/metadata/annotations/kubevirt-redfish.io~1media-cd"}]`)
	m = b.becomes(t, func(m *machine) bool { return m.slot(redfish.MediaCd) == nil })
	require.False(t, m.configured(), "nothing of ours is left: %+v", m.boot)
}

// A gate that is closed makes KubeVirt refuse every change of a machine that has what it was for. Nothing happens to
// the machine that would wake us: that is found out by time, and what is ours goes.
func TestTraysAndPoliciesGoWithTheirGates(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		gate string
		add  func(*testing.T, *Backend)
		has  func(*machine) bool
	}{
		"tray": {"DeclarativeHotplugVolumes", func(t *testing.T, b *Backend) {
			t.Helper()
			m := b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.phase == phaseRunning })
			e := layout(m, nil, []drive{{device: redfish.MediaCd}}, abilities{emptyTray: true})
			e.note(m, markers.MediaCd, mediumIn("empty").String())
			require.NoError(t, b.actor.edit(t.Context(), m, e))
		}, func(m *machine) bool { return m.slot(redfish.MediaCd) != nil }},
		"reboot policy": {"RebootPolicy", func(t *testing.T, b *Backend) {
			t.Helper()
			b.configure(t, override(redfish.BootOnce, redfish.BootPxe))
		}, func(m *machine) bool { return m.vm.template.rebootPolicy != "" }},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			s := simulatedWith(t, sim.Options{Delays: quick()})
			b, _ := s.run(t)
			b.learned(t)
			tc.add(t, b)
			require.True(t, tc.has(b.store.get(node0)))
			s.edit(t, "KubeVirt", strings.ReplaceAll(closedGate, "RebootPolicy", tc.gate))
			b.worker.queue.Add(everywhere) // as the timer does
			b.becomes(t, func(m *machine) bool { return !tc.has(m) })
			s.edit(t, "VM", `[{"op":"add","path":"/metadata/annotations/any","value":"change"}]`)
		})
	}
}
