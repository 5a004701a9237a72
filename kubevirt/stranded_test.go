package kubevirt

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// onLocalStorage is a replica whose volumes wait for their first consumer, with node-0 off.
func onLocalStorage(t *testing.T, run model.RunStrategy, change ...func(*Options)) (*Backend, *replicas) {
	t.Helper()
	s, options := simulatedWith(t, sim.Options{Delays: &sim.Delays{BackOff: 20 * time.Millisecond}}), fromHere
	options.StorageClass = "local"
	b, _ := s.runWith(t, options, change...)
	b.learned(t)
	s.edit(t, "VM", `[{"op":"replace","path":"/spec/runStrategy","value":"`+string(run)+`"}]`)
	b.becomes(t, func(m *model.Machine) bool { return m.VM.StatusStrategy == run })
	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isDown)
	return b, s
}

func isDown(m *model.Machine) bool {
	return m.VMI == nil && m.WillBeOff() && !m.PendingStart.IsWaiting()
}

func isFilling(m *model.Machine) bool {
	return hasVolume(m) && m.Volume(redfish.MediaCd).Phase == "ImportInProgress"
}

func hasRun(m *model.Machine) bool { return m.IsActive() && m.VMI.HasRun() }

// There an import begins with the start, and no hold is there to fail with it (VMED-09, VMED-19).
func TestAStartWhoseImportFailsEndsAndCanBeTriedAgain(t *testing.T) {
	for _, run := range []model.RunStrategy{model.Always, model.Manual, model.RerunOnFailure} {
		t.Run(string(run), func(t *testing.T) {
			t.Parallel()
			images := servesImages(t)
			images.seems("/gone.iso", http.NotFound)
			b, _ := onLocalStorage(t, run)
			install := func(image string) {
				b.insert(t, "node-0", images.URL+image)
				b.configure(t, modeltest.Override(redfish.BootOnce, redfish.BootCd))
				b.reset(t, redfish.ResetOn)
			}
			install("/gone.iso")
			b.becomes(t, holds(model.MediaFailed))
			b.becomes(t, isDown)
			description := b.handleOf(t).Describe()
			require.Equal(t, redfish.HealthWarning, description.Status.Health)
			require.Contains(t, description.Status.Conditions[0].Message, "404")
			install("/a.iso")
			m := b.becomes(t, hasRun)
			require.True(t, m.IsInGuest(redfish.MediaCd))
			b.becomes(t, func(m *model.Machine) bool { return m.VM.RunStrategy == run })
		})
	}
}

// A forgotten image whose server has gone must not keep a machine down that boots from its disk.
func TestAStartThatDoesNotNeedItsMediumGoesOnWithoutIt(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.seems("/gone.iso", http.NotFound)
	b, _ := onLocalStorage(t, model.Always)
	b.insert(t, "node-0", images.URL+"/gone.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
	require.Contains(t, b.handleOf(t).Describe().Status.Conditions[0].Message, "404", "not silently")
}

func TestAStartGoesOnWhenItsMediumIsEjected(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.holds("/slow.iso")
	b, _ := onLocalStorage(t, model.Always)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.reset(t, redfish.ResetOn)
	first := b.becomes(t, func(m *model.Machine) bool { return isFilling(m) && m.IsActive() })
	b.eject(t, "node-0")
	require.NotEqual(t, first.VMI.UID, b.becomes(t, hasRun).VMI.UID)
}

// What the watch shows as starting may run by now, and is not to be ended by an eject.
func TestAGuestThatRunsUnseenIsNotStartedAnew(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	release := images.holds("/slow.iso")
	b, s := onLocalStorage(t, model.Always)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, func(m *model.Machine) bool { return isFilling(m) && m.IsActive() })
	s.Faults().Add(sim.Rule{Resource: "virtualmachineinstances", WatchLag: time.Hour})
	release()
	b.becomes(t, func(m *model.Machine) bool { return m.VM.PrintableStatus == "Running" })
	b.eject(t, "node-0")
	require.NoError(t, b.abortStuckStart(t.Context(), b.becomes(t, (*model.Machine).IsStuckOnVolume)))
	require.Equal(t, model.Always, b.store.Get(modeltest.Node0).VM.RunStrategy)
}

func TestARestartIsNotHeldForEverByADiscThatTheRunningMachineBeganToImport(t *testing.T) {
	t.Parallel()
	images, clock := servesImages(t), &aheadClock{}
	images.holds("/slow.iso")
	b, _ := onLocalStorage(t, model.Always, clock.set)
	b.insert(t, "node-0", images.URL+"/a.iso")
	b.becomes(t, holds(model.MediaReady))
	b.eject(t, "node-0") // which leaves a tray
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
	b.insert(t, "node-0", images.URL+"/slow.iso")
	b.becomes(t, isFilling)
	require.NotEmpty(t, b.reset(t, redfish.ResetForceRestart))
	b.becomes(t, func(m *model.Machine) bool { return m.VMI == nil })
	clock.passes(b)
	require.Equal(t, model.StartFailed, b.becomes(t, isDown).PendingStart.State)
}

func TestADiskIsStillBlankAfterAStartThatNeverRan(t *testing.T) {
	t.Parallel()
	images, options := servesImages(t), fromHere
	images.seems("/gone.iso", http.NotFound)
	options.StorageClass = "local"
	s := simulatedWith(t, sim.Options{KubeVirt: "1.8", Delays: &sim.Delays{BackOff: 20 * time.Millisecond}})
	b, _ := s.runWith(t, options)
	require.NoError(t, b.client.Raw.Post().AbsPath(kubeapi.VMPath("cp1")).SetHeader("Content-Type", "application/json").Body([]byte(`{"apiVersion":"kubevirt.io/v1","kind":"VirtualMachine",
"metadata":{"name":"new"},"spec":{"runStrategy":"Halted","template":{"spec":{"domain":{"memory":{"guest":"1Gi"},"devices":{"disks":[{"name":"root","disk":{"bus":"virtio"}}]}},
"volumes":[{"name":"root","emptyDisk":{"capacity":"1Gi"}}]}}}}`)).Do(t.Context()).Error())
	b.reaches(t, "new", isDown)
	prepare := func(image string) redfish.BootSource {
		b.insert(t, "new", images.URL+image)
		require.NoError(t, b.machineNamed(t, "new").Configure(t.Context(), modeltest.Override(redfish.BootOnce, redfish.BootCd)))
		return b.reaches(t, "new", holds(model.MediaReady)).VM.Template.BootSequence()[0].Source
	}
	require.Equal(t, redfish.BootHdd, prepare("/gone.iso"))
	b.resets(t, "new", redfish.ResetOn)
	b.reaches(t, "new", holds(model.MediaFailed))
	b.reaches(t, "new", isDown)
	require.Equal(t, redfish.BootHdd, prepare("/a.iso"), "no guest has ever run: the disk is still blank")
}

func TestAStartGoesOnAlthoughItsFailedVolumeMayNotBeDeleted(t *testing.T) {
	t.Parallel()
	images := servesImages(t)
	images.seems("/gone.iso", http.NotFound)
	b, s := onLocalStorage(t, model.Always)
	s.Faults().Add(sim.Rule{Verb: "delete", Resource: "datavolumes", Deny: true})
	b.insert(t, "node-0", images.URL+"/gone.iso")
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
}
