package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// onLocalStorage is a replica whose volumes wait for their first consumer, with node-0 off.
func onLocalStorage(t *testing.T, run strategy, change ...func(*Options)) (*Backend, *replicas) {
	t.Helper()
	s, media := simulatedWith(t, sim.Options{Delays: &sim.Delays{BackOff: 20 * time.Millisecond}}), fromHere
	media.StorageClass = "local"
	b, _ := s.runWith(t, media, change...)
	b.learned(t)
	s.edit(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"`+string(run)+`"}]`)
	b.becomes(t, func(m *machine) bool { return m.vm.statusStrategy == run })
	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isDown)
	return b, s
}

func isDown(m *machine) bool { return m.vmi == nil && m.goesOff() && !m.hold.waiting() }

func isFilling(m *machine) bool {
	return hasVolume(m) && m.volume(redfish.MediaCd).phase == "ImportInProgress"
}

func hasRun(m *machine) bool { return m.live() && m.vmi.ran() }

// There an import begins with the start, and no hold is there to fail with it (VMED-09, VMED-19).
func TestAStartWhoseImportFailsEndsAndCanBeTriedAgain(t *testing.T) {
	for _, run := range []strategy{always, manual, rerunOnFailure} {
		t.Run(string(run), func(t *testing.T) {
			t.Parallel()
			images := servesImages(t)
			images.seems("/gone.iso", http.NotFound)
			b, _ := onLocalStorage(t, run)
			install := func(image string) {
				b.insert(t, "node-0", images.URL+image)
				b.configure(t, override(redfish.BootOnce, redfish.BootCd))
				b.reset(t, redfish.ResetOn)
			}
			install("/gone.iso")
			b.becomes(t, holds(mediaFailed))
			b.becomes(t, isDown)
			system := b.handleOf(t).Describe()
			require.Equal(t, redfish.HealthWarning, system.Status.Health)
			require.Contains(t, system.Status.Conditions[0].Message, "404")
			install("/a.iso")
			m := b.becomes(t, hasRun)
			require.True(t, m.inGuest(redfish.MediaCd))
			b.becomes(t, func(m *machine) bool { return m.vm.strategy == run })
		})
	}
}

// A forgotten image whose server has gone must not keep a machine down that boots from its disk.
func TestAStartThatDoesNotNeedItsMediumGoesOnWithoutIt(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.seems("/gone.iso", http.NotFound)
	b, _ := onLocalStorage(t, always)
	b.insert(t, "node-0", images.URL+"/gone.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
	require.Contains(t, b.handleOf(t).Describe().Status.Conditions[0].Message, "404", "not silently")
}

func TestAStartGoesOnWhenItsMediumIsEjected(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.holds("/slow.iso")
	b, _ := onLocalStorage(t, always)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, isFilling)
	b.eject(t, "node-0")
	b.becomes(t, hasRun)
}

// What the watch shows as starting may run by now, and is not to be ended by an eject.
func TestAGuestThatRunsUnseenIsNotStartedAnew(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	release := images.holds("/slow.iso")
	b, s := onLocalStorage(t, always)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, func(m *machine) bool { return isFilling(m) && m.live() })
	s.Faults().Add(sim.Rule{Resource: "virtualmachineinstances", WatchLag: time.Hour})
	release()
	b.becomes(t, func(m *machine) bool { return m.vm.printable == "Running" })
	b.eject(t, "node-0")
	require.NoError(t, b.rescue(t.Context(), b.becomes(t, (*machine).stranded)))
	require.Equal(t, always, b.store.get(node0).vm.strategy)
}

func TestARestartIsNotHeldForEverByADiscThatTheRunningMachineBeganToImport(t *testing.T) {
	t.Parallel()
	images, clock := servesImages(t), &aheadClock{}
	images.holds("/slow.iso")
	b, _ := onLocalStorage(t, always, clock.set)
	b.insert(t, "node-0", images.URL+"/a.iso")
	b.becomes(t, holds(mediaReady))
	b.eject(t, "node-0") // which leaves a tray
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.becomes(t, isFilling)
	require.NotEmpty(t, b.reset(t, redfish.ResetForceRestart))
	b.becomes(t, func(m *machine) bool { return m.vmi == nil })
	clock.passes(b)
	require.Equal(t, holdFailed, b.becomes(t, isDown).hold.State)
}
