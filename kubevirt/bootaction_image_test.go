package kubevirt

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/promhttp"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func (s *imageServer) serveBytes(path string, image []byte) {
	s.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, bytes.NewReader(image))
	})
}

func hasRisk(s *redfish.System, id risk.ID) bool {
	return slices.ContainsFunc(s.KubeVirt.Report.Risks, func(r risk.Risk) bool { return r.ID == id })
}

func TestImageThatCannotBootIsRefusedButCanBeInserted(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.powerOn(t)
	before := f.cluster.liveNode0(t)
	for want, image := range map[string][]byte{
		"qcow2": []byte("QFI\xfb\x00\x00\x00\x03"), "incomplete": iso.Disc(iso.UEFI)[:100_000], "data": iso.Disc(), "BIOS": iso.Disc(iso.BIOS),
	} {
		f.images.serveBytes("/"+want, image)
		_, err := f.tryBoot(t, "/"+want, redfish.ResetForceRestart)
		require.ErrorIs(t, err, redfish.ErrInvalid)
		require.ErrorContains(t, err, want)
	}
	require.Equal(t, before, f.cluster.liveNode0(t))

	f.insert(t, "node-1", f.images.URL+"/data")
	f.configure(t, redfish.Change{UEFI: new(false)})
	f.requireOutcome(t, f.boot(t, "/BIOS", redfish.ResetForceRestart), redfish.TaskCompleted, "")
}

func TestDryRunOfARunningVMListsTheStorageClassesOnce(t *testing.T) {
	t.Parallel()
	type marker struct{} // tells the request's calls from background work
	var lists atomic.Int64
	f := startBootFixture(t, sim.Options{}, func(o *Options) {
		o.Config.Wrap(func(next http.RoundTripper) http.RoundTripper {
			return promhttp.RoundTripperFunc(func(r *http.Request) (*http.Response, error) {
				if r.Context().Value(marker{}) != nil && strings.HasSuffix(r.URL.Path, "/storageclasses") {
					lists.Add(1)
				}
				return next.RoundTrip(r)
			})
		})
	})
	f.powerOn(t)
	ctx := context.WithValue(t.Context(), marker{}, true)
	_, _, err := f.node0(t).BootImage(ctx, redfish.Medium{Image: f.images.URL + "/b.iso"}, redfish.ResetForceRestart, oem.BootImageOptions{OverwriteData: true, DryRun: true})
	require.NoError(t, err)
	require.EqualValues(t, 1, lists.Load())
}

func TestSystemReportsWhatTheFirmwareHasDoneWithTheImage(t *testing.T) {
	t.Parallel()
	for name, release := range map[string]string{"with rebootPolicy": "", "without": "1.7"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := startBootFixture(t, sim.Options{KubeVirt: release})
			f.images.serveBytes("/data.iso", iso.Image("GUEST-CONTENT data"))
			bootUntil := func(path string, state risk.ImageBootState) (s *redfish.System) {
				f.requireOutcome(t, f.boot(t, path, redfish.ResetForceRestart), redfish.TaskCompleted, "")
				poll.Until(t, func() bool {
					s = f.node0(t).Describe()
					return s.KubeVirt.Report.ImageBoot.State != risk.ImagePending
				}, poll.Timeout, 10*time.Millisecond)
				require.Equal(t, state, s.KubeVirt.Report.ImageBoot.State)
				return s
			}
			s := bootUntil("/data.iso", risk.ImagePassedOver)
			require.Equal(t, redfish.HealthWarning, s.Status.Health)
			require.Contains(t, f.conditions(t), `The firmware did not boot the image, and reported "Not Found".`)
			require.True(t, hasRisk(s, risk.DataOverwritten), "the old system has booted")
			require.False(t, s.KubeVirt.Report.InstallationEnded, "no installation has begun")
			require.False(t, hasRisk(s, risk.GuestRunning) || hasRisk(s, risk.InstallerNeedsImage))

			f.eject(t, "node-0")
			f.waitForNode0(t, func(m *model.Machine) bool {
				return m.Installation().Target != model.InstallerImage || !m.VMI.Hardware.Drive(redfish.MediaCd).Hotpluggable
			})
			require.False(t, hasRisk(f.node0(t).Describe(), risk.InstallerInterrupted))

			version := f.node0(t).Version()
			f.clock.offset.Store(int64(2 * time.Hour))
			require.True(t, hasRisk(f.node0(t).Describe(), risk.GuestRunning), "by now somebody may rely on that system")
			require.NotEqual(t, version, f.node0(t).Version())
			f.clock.offset.Store(0)

			s = bootUntil("/b.iso", risk.ImageStarted)
			require.Equal(t, redfish.HealthOK, s.Status.Health)
			require.True(t, hasRisk(s, risk.GuestRunning) && hasRisk(s, risk.InstallerNeedsImage))
		})
	}
}

func TestDeletedClaimOfARunningGuestIsCritical(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplica(t)
	b.waitForNode0(t, hasRun)
	var announced atomic.Bool
	defer b.Follow(func(e redfish.VMEvent) { announced.CompareAndSwap(false, e.Health == redfish.HealthCritical) })()
	require.NoError(t, b.kubeClient(t).CoreV1().PersistentVolumeClaims("cp1").Delete(t.Context(), "node-0-root", metav1.DeleteOptions{}))
	poll.Until(t, announced.Load, poll.Timeout, 5*time.Millisecond)
	require.Contains(t, b.conditions(t), "PersistentVolumeClaim node-0-root is being deleted")
	require.True(t, hasRisk(b.node0(t).Describe(), risk.DiskDeleted))

	b.reset(t, redfish.ResetForceOff) // a fence agent is asked for no consent
	b.waitForNode0(t, func(m *model.Machine) bool { return !m.IsActive() })
	require.False(t, hasRisk(b.node0(t).Describe(), risk.DiskDeleted))
}

// Object storage refuses a request that has both a signature and a login.
func TestLoginIsNotPassedOnInARedirect(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		cluster sim.Options
		start   func(*testing.T) *imageServer
	}{
		"CDI":               {sim.Options{Delays: noDelays()}, startImageServer},
		"built-in importer": {oldCDIOptions(), startTLSImageServer},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			repository, storage := tc.start(t), tc.start(t)
			var leaks atomic.Int64
			storage.HandleFunc("/signed", func(w http.ResponseWriter, r *http.Request) {
				if r.Header.Get("Authorization") != "" {
					leaks.Add(1)
					w.WriteHeader(http.StatusBadRequest)
					return
				}
				serveISO(w, r)
			})
			repository.HandleFunc("/private.iso", func(w http.ResponseWriter, r *http.Request) {
				if _, password, _ := r.BasicAuth(); password != "s3cret" {
					w.WriteHeader(http.StatusUnauthorized)
					return
				}
				http.Redirect(w, r, storage.URL+"/signed?signature=1", http.StatusFound)
			})
			b, _ := startClusterWith(t, tc.cluster).startReplicaWith(t, importerMedia())
			medium := redfish.Medium{Image: repository.URL + "/private.iso", UserName: "me", Password: "s3cret", Verify: new(false)}
			b.requireOutcome(t, b.insertUnverified(t, redfish.MediaUSB, medium), redfish.TaskCompleted, "")
			task, _, err := b.systemNamed(t, "node-2").BootImage(t.Context(), medium, redfish.ResetOn, oem.BootImageOptions{OverwriteData: true})
			require.NoError(t, err)
			b.requireOutcome(t, task, redfish.TaskCompleted, "")
			require.Zero(t, leaks.Load())
			require.Equal(t, medium.Image, b.virtualMedia(t, "node-2", redfish.MediaCd).Image)
		})
	}
}

func TestImportThatTheSourceRefusesFailsSoon(t *testing.T) {
	t.Parallel()
	f := startBootFixture(t, sim.Options{})
	f.images.handleDownload("/refused.iso", func(w http.ResponseWriter, _ *http.Request) {
		w.WriteHeader(http.StatusBadRequest)
		_, _ = io.WriteString(w, "Only one auth mechanism allowed")
	})
	f.images.handleDownload("/loop.iso", http.RedirectHandler("/loop.iso", http.StatusFound).ServeHTTP)
	f.requireOutcome(t, f.boot(t, "/refused.iso", redfish.ResetOn), redfish.TaskException, "400")
	f.requireOutcome(t, f.boot(t, "/loop.iso", redfish.ResetOn), redfish.TaskException, "redirects")
}
