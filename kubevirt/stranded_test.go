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
	first := b.becomes(t, func(m *machine) bool { return isFilling(m) && m.live() })
	b.eject(t, "node-0")
	require.NotEqual(t, first.vmi.uid, b.becomes(t, hasRun).vmi.uid)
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

func TestADiskIsStillBlankAfterAStartThatNeverRan(t *testing.T) {
	t.Parallel()
	images, media := servesImages(t), fromHere
	images.seems("/gone.iso", http.NotFound)
	media.StorageClass = "local"
	s := simulatedWith(t, sim.Options{KubeVirt: "1.8", Delays: &sim.Delays{BackOff: 20 * time.Millisecond}})
	b, _ := s.runWith(t, media)
	require.NoError(t, b.actor.raw.Post().AbsPath(vmPath("cp1")).SetHeader("Content-Type", "application/json").Body([]byte(`{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine",
"metadata":{"name":"new"},"spec":{"runStrategy":"Halted","template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}]}},
"volumes":[{"name":"root","emptyDisk":{"capacity":"1Gi"}}]}}}}`)).Do(t.Context()).Error())
	b.reaches(t, "new", isDown)
	prepare := func(image string) redfish.BootSource {
		b.insert(t, "new", images.URL+image)
		require.NoError(t, b.machineNamed(t, "new").Configure(t.Context(), override(redfish.BootOnce, redfish.BootCd)))
		return b.reaches(t, "new", holds(mediaReady)).vm.template.tries()[0].Source
	}
	require.Equal(t, redfish.BootHdd, prepare("/gone.iso"))
	b.resets(t, "new", redfish.ResetOn)
	b.reaches(t, "new", holds(mediaFailed))
	b.reaches(t, "new", isDown)
	require.Equal(t, redfish.BootHdd, prepare("/a.iso"), "no guest has ever run: the disk is still blank")
}

func TestAStartGoesOnAlthoughItsFailedVolumeMayNotBeDeleted(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.seems("/gone.iso", http.NotFound)
	b, s := onLocalStorage(t, always)
	s.Faults().Add(sim.Rule{Verb: "delete", Resource: "datavolumes", Deny: true})
	b.insert(t, "node-0", images.URL+"/gone.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
}

// The stop subresource has no precondition: the power-on that a rescue has just begun to hold would outlive it.
func TestAPowerOffOfAnInstanceThatWaitsForItsMediumTestsTheRunStrategy(t *testing.T) {
	for run, want := range map[strategy]string{always: "Halted+stop0", manual: "unrequest+Halted(Manual)+stop0"} {
		m := machineIn(run, "running")
		m.vmi.phase, m.vmi.running, m.vmi.node = phasePending, time.Time{}, ""
		m.vmi.hardware.slots = []slot{{device: redfish.MediaCd, claim: "image"}}
		if run == manual {
			m.vm.requests = []changeRequest{{action: actionStart}}
		}
		require.Equal(t, want, brief(decide(m, redfish.ResetForceOff, moment{may: allRights, now: noon, id: "new"})))
	}
}

// An instance may have waited for a host, or run without the volume that another machine now begins to fill.
func TestTheTimeOfAnImportCountsFromWhenItHasStorage(t *testing.T) {
	v := volumeIn("done")
	v.phase, v.created, v.bound = "ImportInProgress", noon.Add(-24*time.Hour), &condition{status: "True", since: noon}
	m := withDrive(machineIn(always, "running"), mediumIn("ready"), v)
	m.vmi.created = v.created
	require.Equal(t, mediaAction{do: mediaWait, again: noon.Add(atNoon.timeout)}, readyStep(m, redfish.MediaCd, atNoon))
}
