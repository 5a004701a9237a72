package kubevirt

import (
	"errors"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

var (
	acceptNothing   = risk.Accepted{}
	acceptOverwrite = risk.Accepted{risk.DataOverwritten}
)

// requireUnaccepted checks the refusal of a request that lacks consent for exactly these risks.
func requireUnaccepted(t *testing.T, err error, want ...risk.ID) {
	t.Helper()
	require.ErrorIs(t, err, redfish.ErrConsent)
	refusal, _ := errors.AsType[*redfish.Refusal](err)
	var ids []risk.ID
	for _, r := range refusal.Risks {
		ids = append(ids, r.ID)
		require.Contains(t, refusal.Reason, r.Message)
	}
	require.ElementsMatch(t, want, ids)
	require.Equal(t, remedy.AcceptRisks, refusal.Remedy)
}

func (b *Backend) resetAccepting(t *testing.T, name string, resetType redfish.ResetType, accepted risk.Accepted) error {
	t.Helper()
	_, _, err := b.systemNamed(t, name).Reset(t.Context(), resetType, accepted)
	return err
}

func (b *Backend) configureAccepting(t *testing.T, name string, change redfish.Change, accepted risk.Accepted) error {
	t.Helper()
	change.Accepted = accepted
	return b.systemNamed(t, name).Configure(t.Context(), change)
}

// patchNamed changes a VM as another client would, and does not wait for any cache.
func (s *testCluster) patchNamed(t *testing.T, name, patch string) {
	t.Helper()
	_, err := s.vmClient("cp1").Patch(t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
}

// useOtherDisk points the VM "new" at the disk of node-0.
const useOtherDisk = `{"spec":{"dataVolumeTemplates":null,"template":{"spec":{"volumes":[{"name":"root","persistentVolumeClaim":{"claimName":"node-0-root"}}]}}}}`

func (f *bootFixture) createBlankVM(t *testing.T) {
	t.Helper()
	f.createObject(t, kubeapi.VMPath("cp1"), blankVM)
	f.waitFor(t, "new", isStopped)
}

func TestStartOfAnArmedInstallerNeedsConsentOnlyFromAClientWithAList(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.configure(t, modeltest.BootOverride(redfish.BootContinuous, redfish.BootCd))
	f.cluster.takeWrites()
	for _, resetType := range []redfish.ResetType{"On", "ForceOn", "PushPowerButton", "ForceRestart", "GracefulRestart", "PowerCycle"} {
		requireUnaccepted(t, f.resetAccepting(t, "node-0", resetType, risk.Accepted{risk.QuorumLoss}), risk.DataOverwritten)
	}
	require.NoError(t, f.resetAccepting(t, "node-0", redfish.ResetForceOff, acceptNothing))
	require.Empty(t, f.cluster.takeWrites())

	require.NoError(t, f.resetAccepting(t, "node-0", redfish.ResetOn, acceptOverwrite))
	require.NoError(t, f.resetAccepting(t, "node-0", redfish.ResetOn, acceptNothing), "a repetition changes nothing")
	f.waitForNode0(t, isSettledOn)
	requireUnaccepted(t, f.resetAccepting(t, "node-0", redfish.ResetForceRestart, acceptNothing), risk.DataOverwritten)
	require.NoError(t, f.resetAccepting(t, "node-0", redfish.ResetForceRestart, nil))
}

func TestRefusedStartDoesNotImportAFailedInstallerAgain(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.eject(t, "node-0")
	f.images.handleDownload("/gone.iso", http.NotFound)
	f.insert(t, "node-0", f.images.URL+"/gone.iso")
	failed := f.waitForNode0(t, hasCDState(model.MediaFailed)).Medium(redfish.MediaCd)
	f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	requireUnaccepted(t, f.resetAccepting(t, "node-0", redfish.ResetOn, acceptNothing), risk.DataOverwritten)
	require.Equal(t, failed, f.node0(t).Medium(redfish.MediaCd))
}

func TestStopNeedsConsentForADeletedDiskThatTheCacheLacks(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	f.cluster.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", WatchLag: time.Hour})
	require.NoError(t, f.client.Kube.CoreV1().PersistentVolumeClaims("cp1").Delete(t.Context(), "node-0-root", metav1.DeleteOptions{}))
	require.False(t, hasRisk(f.node0(t).Describe(), risk.DiskDeleted))
	requireUnaccepted(t, f.resetAccepting(t, "node-0", redfish.ResetGracefulShutdown, acceptNothing), risk.DiskDeleted)

	f.cluster.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "list", Status: http.StatusInternalServerError})
	require.ErrorIs(t, f.resetAccepting(t, "node-0", redfish.ResetForceOff, acceptNothing), redfish.ErrUnavailable)
	require.NoError(t, f.resetAccepting(t, "node-0", redfish.ResetForceOff, nil), "a fence agent's reset reads no PVC")
}

func TestInsertionNeedsConsentForAnOverrideThatIsSetDuringItsProbe(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.eject(t, "node-0")
	other, _ := f.cluster.startReplicaWith(t, loopbackMedia)
	node0 := other.node0(t)
	f.images.HandleFunc("/racing.iso", func(w http.ResponseWriter, r *http.Request) {
		_ = node0.Configure(t.Context(), modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)) // the refusal proves it
		serveISO(w, r)
	})
	f.media.ProbeTimeout = time.Minute
	medium := redfish.Medium{Image: f.images.URL + "/racing.iso", Accepted: acceptNothing}
	_, err := f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, medium)
	requireUnaccepted(t, err, risk.DataOverwritten)
	require.False(t, f.node0(t).Medium(redfish.MediaCd).IsInserted())

	medium.Accepted = acceptOverwrite
	_, err = f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.NoError(t, err)
	medium.Accepted = acceptNothing
	_, err = f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, medium)
	require.NoError(t, err, "a repetition changes nothing")
}

func TestEjectOrReplacementOfAnImageThatAStartAwaitsNeedsConsent(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.preventScheduling(t)
	f.configure(t, modeltest.BootOverride(redfish.BootOnce, redfish.BootCd))
	f.reset(t, redfish.ResetOn)
	requireUnaccepted(t, f.node0(t).EjectMedia(t.Context(), redfish.MediaCd, acceptNothing), risk.InstallerNeedsImage)
	f.images.serveBytes("/other.iso", iso.Image("GUEST-CONTENT live"))
	_, err := f.node0(t).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: f.images.URL + "/other.iso", Replace: true, Accepted: acceptOverwrite})
	requireUnaccepted(t, err, risk.InstallerNeedsImage)
	require.True(t, f.node0(t).Medium(redfish.MediaCd).IsInserted())
	require.NoError(t, f.node0(t).EjectMedia(t.Context(), redfish.MediaUSB, acceptNothing))
	require.NoError(t, f.node0(t).EjectMedia(t.Context(), redfish.MediaCd, risk.Accepted{risk.InstallerNeedsImage}))
	require.False(t, f.node0(t).Medium(redfish.MediaCd).IsInserted())
}

// cdFirst returns the change that moves node-0's virtual CD to the front of its boot order.
func (f *bootFixture) cdFirst(t *testing.T) redfish.Change {
	t.Helper()
	order := []string{model.VirtualCD.ID}
	for _, d := range f.node0(t).Describe().Boot.Devices {
		if !slices.Contains(order, d.ID) {
			order = append(order, d.ID)
		}
	}
	return redfish.Change{Order: order}
}

func TestChangeNeedsConsentIfItNewlySelectsAnInstaller(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	onceCD := modeltest.BootOverride(redfish.BootOnce, redfish.BootCd)
	refuses := func(change redfish.Change) {
		t.Helper()
		before := f.settings(t)
		requireUnaccepted(t, f.configureAccepting(t, "node-0", change, acceptNothing), risk.DataOverwritten)
		require.Equal(t, before, f.settings(t))
	}
	allows := func(change redfish.Change) {
		t.Helper()
		require.NoError(t, f.configureAccepting(t, "node-0", change, acceptNothing))
	}
	refuses(onceCD)
	refuses(redfish.Change{Target: new(redfish.BootPxe)})
	refuses(redfish.Change{Target: new(redfish.BootNext), Enabled: new(redfish.BootOnce), Next: &model.VirtualCD})

	allows(modeltest.BootOverride(redfish.BootDisabled, redfish.BootCd))
	refuses(redfish.Change{Enabled: new(redfish.BootOnce)})
	refuses(f.cdFirst(t))

	require.NoError(t, f.configureAccepting(t, "node-0", onceCD, acceptOverwrite))
	onceCD.AssetTag = new("rack-1")
	allows(onceCD)
	refuses(redfish.Change{Enabled: new(redfish.BootContinuous)})

	allows(modeltest.BootOverride(redfish.BootContinuous, redfish.BootHdd))
	refuses(f.cdFirst(t)) // the ISO would follow the disk
	require.NoError(t, f.configureAccepting(t, "node-0", f.cdFirst(t), acceptOverwrite))
	refuses(redfish.Change{Enabled: new(redfish.BootDisabled)}) // the ISO would then come first
}

func TestOverrideNeedsConsentOnARunningVMWithAnEmptyDrive(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.eject(t, "node-0")
	f.powerOn(t)
	requireUnaccepted(t, f.configureAccepting(t, "node-0", modeltest.BootOverride(redfish.BootOnce, redfish.BootCd), acceptNothing), risk.DataOverwritten)

	httpBoot := modeltest.BootOverride(redfish.BootOnce, redfish.BootHTTP)
	httpBoot.UEFI = new(true)
	httpBoot.HTTPBootURI = new(f.images.URL + "/b.iso")
	requireUnaccepted(t, f.configureAccepting(t, "node-0", httpBoot, acceptNothing), risk.DataOverwritten)
	require.False(t, f.node0(t).Medium(redfish.MediaCd).IsInserted())
}

func TestOverrideNeedsConsentForADiskThatTheCacheLacks(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.createBlankVM(t)
	require.NoError(t, f.configureAccepting(t, "new", modeltest.BootOverride(redfish.BootOnce, redfish.BootCd), acceptNothing))
	f.cluster.Faults().Add(sim.Rule{WatchLag: time.Hour})
	f.cluster.patchNamed(t, "new", useOtherDisk)
	err := f.configureAccepting(t, "new", modeltest.BootOverride(redfish.BootContinuous, redfish.BootCd), acceptNothing)
	requireUnaccepted(t, err, risk.DataOverwritten)
}

func (b *Backend) bootWith(t *testing.T, name, image string, options oem.BootImageOptions) (redfish.TaskID, error) {
	t.Helper()
	task, _, err := b.systemNamed(t, name).BootImage(t.Context(), redfish.Medium{Image: image}, redfish.ResetForceRestart, options)
	return task, err
}

func TestBootImageNamesAllUnacceptedRisksAtOnce(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	image := f.images.URL + "/slow.iso"
	release := f.images.blockDownload("/slow.iso")
	for _, isDryRun := range []bool{true, false} {
		_, err := f.bootWith(t, "node-0", image, oem.BootImageOptions{Accepted: acceptNothing, DryRun: isDryRun})
		requireUnaccepted(t, err, risk.DataOverwritten, risk.GuestRunning)
	}
	_, err := f.bootWith(t, "node-0", image, oem.BootImageOptions{Accepted: acceptNothing, OverwriteData: true})
	requireUnaccepted(t, err, risk.GuestRunning)
	require.Nil(t, f.node0(t).BootAction())

	unchecked, err := f.bootWith(t, "node-0", image, oem.BootImageOptions{OverwriteData: true})
	require.NoError(t, err)
	task, err := f.bootWith(t, "node-0", image, oem.BootImageOptions{Accepted: risk.Accepted{risk.GuestRunning}, OverwriteData: true})
	require.NoError(t, err)
	require.NotEqual(t, unchecked, task)
	release()
	f.requireOutcome(t, task, redfish.TaskCompleted, "")
}

func TestPendingBootImageDoesNotOverwriteADiskThatWasAttachedMeanwhile(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		options oem.BootImageOptions
		message string
		remedy  remedy.ID
	}{
		"empty list":              {oem.BootImageOptions{Accepted: acceptNothing}, "has not accepted DataOverwritten", remedy.AcceptRisks},
		"no list":                 {oem.BootImageOptions{}, "node-0-root was added", ""},
		"consent for other disks": {oem.BootImageOptions{Accepted: acceptOverwrite}, "node-0-root was added", ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{})
			f.createBlankVM(t)
			release := f.images.blockDownload("/slow.iso")
			task, err := f.bootWith(t, "new", f.images.URL+"/slow.iso", tc.options)
			require.NoError(t, err)
			f.cluster.patchNamed(t, "new", useOtherDisk)
			release()
			f.requireOutcome(t, task, redfish.TaskException, tc.message)
			require.Equal(t, tc.remedy, f.waitForTask(t, task, (*redfish.Task).Over).Remedy)
			m := f.systemNamed(t, "new")
			require.False(t, m.HasStarted())
			require.False(t, m.Override().IsArmed())
		})
	}
}

func TestPendingBootImageOfABlankVMIsNoRiskToItself(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.createBlankVM(t)
	task, err := f.bootWith(t, "new", f.images.URL+"/b.iso", oem.BootImageOptions{Accepted: acceptNothing})
	require.NoError(t, err)
	f.requireOutcome(t, task, redfish.TaskCompleted, "")
}
