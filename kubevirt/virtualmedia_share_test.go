package kubevirt

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// sharedMedia returns options that enable shared imports.
func sharedMedia() MediaOptions {
	options := loopbackMedia
	options.Share, options.AccessMode = true, "ReadWriteMany"
	return options
}

var fleetVMs = []string{"node-0", "node-1", "node-2"}

// volumeUserCounts returns the number of VMs that use each volume.
func (b *Backend) volumeUserCounts() map[string]int {
	count := map[string]int{}
	for _, k := range b.store.VolumeKeys("cp1") {
		v, _ := b.store.Volume(k)
		count[k.Name] = len(v.OwnerVMs())
	}
	return count
}

// waitForUserCounts waits until the sorted user counts of all volumes equal want.
func (b *Backend) waitForUserCounts(t *testing.T, want ...int) {
	t.Helper()
	poll.Until(t, func() bool {
		var got []int
		for _, n := range b.volumeUserCounts() {
			got = append(got, n)
		}
		slices.Sort(got)
		return slices.Equal(got, want)
	}, poll.Timeout, time.Millisecond, "user counts: %v", b.volumeUserCounts())
}

func TestVMsShareOneImport(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, sharedMedia())
	b.insert(t, "node-0", images.URL+"/a.iso")
	b.waitFor(t, "node-0", hasCDState(model.MediaReady))
	s.requireWrites(t, "PATCH virtualmachines", "POST datavolumes", "PATCH virtualmachines")
	for _, name := range fleetVMs[1:] {
		task := b.insert(t, name, images.URL+"/a.iso")
		b.waitFor(t, name, hasCDState(model.MediaReady))
		s.requireWrites(t, "PATCH virtualmachines", "PATCH datavolumes", "PATCH virtualmachines")
		require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
		require.Empty(t, b.insert(t, name, images.URL+"/a.iso"), "already inserted")
	}
	b.waitForUserCounts(t, 3)
	for n, name := range fleetVMs[:2] {
		b.eject(t, name)
		b.waitForUserCounts(t, 2-n)
		s.requireWrites(t, "PATCH virtualmachines", "PATCH datavolumes")
		require.Equal(t, redfish.StateDisabled, b.virtualMedia(t, name, redfish.MediaCd).Status.State)
	}
	last := b.virtualMedia(t, "node-2", redfish.MediaCd)
	require.Equal(t, []any{true, redfish.StateEnabled, redfish.HealthOK, images.URL + "/a.iso"},
		[]any{last.Inserted, last.Status.State, last.Status.Health, last.Image})
	b.eject(t, "node-2")
	b.waitForNoVolumes(t)
	s.requireWrites(t, "PATCH virtualmachines", "DELETE datavolumes")
}

// An installer inserts the image into all its hosts at once.
func TestConcurrentInsertsShareOneImport(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	release := make(chan struct{})
	images.HandleFunc("/agent.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Range") == "" {
			select {
			case <-release:
			case <-r.Context().Done():
			}
		}
		http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoContent))
	})
	one, _ := s.startReplicaWith(t, sharedMedia())
	two, _ := s.startReplicaWith(t, sharedMedia())
	for n, name := range fleetVMs {
		[]*Backend{one, two}[n%2].insert(t, name, images.URL+"/agent.iso")
	}
	one.waitForUserCounts(t, 3)
	for _, name := range fleetVMs {
		require.True(t, one.systemNamed(t, name).IsImporting())
	}
	close(release)
	for _, name := range fleetVMs {
		two.waitFor(t, name, hasCDState(model.MediaReady))
		two.waitFor(t, name, func(m *model.Machine) bool { return len(m.MediaVolumes()) == 1 })
	}
	require.Equal(t, 1, strings.Count(strings.Join(s.takeWrites(), ","), "POST datavolumes"), "the image is imported once")
	for n, name := range fleetVMs {
		[]*Backend{two, one}[n%2].eject(t, name)
	}
	one.waitForNoVolumes(t)
}

func TestIneligibleImportsAreNotShared(t *testing.T) {
	t.Parallel()
	tests := map[string]struct {
		editOptions      func(o *MediaOptions)
		editSecondInsert func(medium *redfish.Medium)
		editResponse     func(h http.Header, n *int)
	}{
		"different URL":                 {editSecondInsert: func(medium *redfish.Medium) { medium.Image += "?type=full" }},
		"credentials":                   {editSecondInsert: func(medium *redfish.Medium) { medium.UserName, medium.Password = "me", "s3cret" }},
		"sharing disabled":              {editOptions: func(o *MediaOptions) { o.Share = false }},
		"ReadWriteOnce":                 {editOptions: func(o *MediaOptions) { o.AccessMode = "ReadWriteOnce" }},
		"ReadWriteOnce storage profile": {editOptions: func(o *MediaOptions) { o.AccessMode = "" }},
		"no ETag or Last-Modified": {editResponse: func(h http.Header, _ *int) {
			h.Del("Last-Modified")
		}},
		"changed image": {editResponse: func(h http.Header, n *int) {
			*n++
			h.Set("ETag", fmt.Sprintf(`"%d"`, *n))
		}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			images, s := startImageServer(t), startCluster(t)
			requests := 0
			var mu sync.Mutex
			images.HandleFunc("/agent.iso", func(w http.ResponseWriter, r *http.Request) {
				mu.Lock()
				defer mu.Unlock()
				modTime := time.Unix(1_700_000_000, 0)
				if tc.editResponse != nil {
					modTime = time.Time{}
					tc.editResponse(w.Header(), &requests)
				}
				http.ServeContent(w, r, "a.iso", modTime, strings.NewReader(isoContent))
			})
			options := sharedMedia()
			if tc.editOptions != nil {
				tc.editOptions(&options)
			}
			b, _ := s.startReplicaWith(t, options)
			medium := redfish.Medium{Image: images.URL + "/agent.iso"}
			b.insert(t, "node-1", medium.Image)
			if tc.editSecondInsert != nil {
				tc.editSecondInsert(&medium)
			}
			_, err := b.systemNamed(t, "node-2").InsertMedia(t.Context(), redfish.MediaCd, medium)
			require.NoError(t, err)
			b.waitFor(t, "node-1", hasCDState(model.MediaReady))
			b.waitFor(t, "node-2", hasCDState(model.MediaReady))
			b.waitForUserCounts(t, 1, 1)
			writes := s.takeWrites()
			require.LessOrEqual(t, len(writes), 7, "three writes per VM and one Secret: %v", writes)
			require.NotContains(t, writes, "PATCH datavolumes")
			b.eject(t, "node-1")
			b.eject(t, "node-2")
			b.waitForNoVolumes(t)
		})
	}
}

func TestReadWriteManyStorageProfileEnablesSharing(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	options := sharedMedia()
	options.AccessMode = ""
	b, _ := s.startReplicaWith(t, options)
	profiles := b.cdiClient(t).CdiV1beta1().StorageProfiles()
	profile, err := profiles.Get(t.Context(), "standard", metav1.GetOptions{})
	require.NoError(t, err)
	profile.Status.ClaimPropertySets[0].AccessModes[0] = "ReadWriteMany"
	_, err = profiles.UpdateStatus(t.Context(), profile, metav1.UpdateOptions{})
	require.NoError(t, err)
	for _, name := range fleetVMs {
		b.insert(t, name, images.URL+"/a.iso")
	}
	b.waitForUserCounts(t, 3)
}

// The PVC is bound when the first VM starts.
func TestSharedImportWithWaitForFirstConsumer(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	options := sharedMedia()
	options.StorageClass = "local"
	b, _ := s.startReplicaWith(t, options)
	names := fleetVMs[:2]
	for _, name := range names {
		b.resetVM(t, name, redfish.ResetForceOff)
		b.waitFor(t, name, func(m *model.Machine) bool { return m.VMI == nil })
		b.insert(t, name, images.URL+"/a.iso")
	}
	b.waitForUserCounts(t, 2)
	for _, name := range names {
		b.waitFor(t, name, hasCDState(model.MediaReady))
		b.resetVM(t, name, redfish.ResetOn)
	}
	for _, name := range names {
		b.waitFor(t, name, func(m *model.Machine) bool {
			return m.IsActive() && m.VMI.Phase == model.PhaseRunning && m.Volume(redfish.MediaCd).Phase == model.VolumeSucceeded
		})
	}
}

func TestChangedImageGetsASecondSharedVolume(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	var mu sync.Mutex
	modTime := time.Unix(1_700_000_000, 0)
	images.HandleFunc("/daily.iso", func(w http.ResponseWriter, r *http.Request) {
		mu.Lock()
		defer mu.Unlock()
		http.ServeContent(w, r, "a.iso", modTime, strings.NewReader(isoContent))
	})
	b, _ := s.startReplicaWith(t, sharedMedia())
	for _, name := range fleetVMs {
		b.insert(t, name, images.URL+"/daily.iso")
	}
	for _, name := range fleetVMs {
		b.waitFor(t, name, hasCDState(model.MediaReady))
	}
	b.waitForUserCounts(t, 3)
	mu.Lock()
	modTime = modTime.Add(time.Hour)
	mu.Unlock()
	require.NotEmpty(t, b.insert(t, "node-0", images.URL+"/daily.iso"))
	b.waitForUserCounts(t, 1, 2)
	require.NotEmpty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	b.waitForUserCounts(t, 1, 2)
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	require.True(t, b.virtualMedia(t, "node-2", redfish.MediaCd).Inserted, "the old image is still inserted")
	for _, name := range fleetVMs {
		b.eject(t, name)
	}
	b.waitForNoVolumes(t)
}

func TestFailedSharedImportIsReportedOnEachVM(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	images.HandleFunc("/later404.iso", func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Range") != "" {
			w.Header().Set("Content-Length", "40960")
			w.Header().Set("ETag", `"a"`)
			return
		}
		http.NotFound(w, r)
	})
	b, _ := s.startReplicaWith(t, sharedMedia())
	tasks := map[string]redfish.TaskID{}
	for _, name := range fleetVMs {
		tasks[name] = b.insert(t, name, images.URL+"/later404.iso?token=s3cret")
	}
	for _, name := range fleetVMs {
		m := b.waitFor(t, name, hasCDState(model.MediaFailed))
		d := b.virtualMedia(t, name, redfish.MediaCd)
		require.False(t, d.Inserted)
		require.Equal(t, redfish.HealthCritical, d.Status.Health)
		require.Contains(t, d.Status.Conditions[0].Message, "404")
		require.Equal(t, redfish.TaskException, b.taskState(t, tasks[name]))
		for _, other := range fleetVMs {
			if other != name {
				require.NotContains(t, m.Medium(redfish.MediaCd).String(), other)
			}
		}
	}
	b.waitForNoVolumes(t)
	b.insert(t, "node-0", images.URL+"/a.iso")
	b.waitFor(t, "node-0", hasCDState(model.MediaReady))
}

func TestSharedVolumeStaysUntilItsLastUserLeaves(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, sharedMedia())
	for _, name := range fleetVMs {
		b.insert(t, name, images.URL+"/a.iso")
		b.waitFor(t, name, hasCDState(model.MediaReady))
	}
	for n, name := range fleetVMs[:2] {
		require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), name, metav1.DeleteOptions{}))
		b.waitForUserCounts(t, 2-n)
	}
	require.True(t, b.virtualMedia(t, "node-2", redfish.MediaCd).Inserted)
	b.eject(t, "node-2")
	b.waitForNoVolumes(t)
}

// Ejecting one device must not release the volume that the other still uses.
func TestCDAndUSBStickShareAnImport(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, sharedMedia())
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	_, err := b.systemNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: images.URL + "/a.iso"})
	require.NoError(t, err)
	m := b.waitFor(t, "node-1", func(m *model.Machine) bool { return m.Medium(redfish.MediaUSB).Is(model.MediaReady) })
	require.Equal(t, m.Drive(redfish.MediaCd).PVC, m.Drive(redfish.MediaUSB).PVC)
	b.eject(t, "node-1")
	require.True(t, b.virtualMedia(t, "node-1", redfish.MediaUSB).Inserted)
	require.Equal(t, redfish.HealthOK, b.virtualMedia(t, "node-1", redfish.MediaUSB).Status.Health)
	require.NoError(t, b.systemNamed(t, "node-1").EjectMedia(t.Context(), redfish.MediaUSB, nil))
	b.waitForNoVolumes(t)
}

func TestSharingNeedsPermissionToPatchDataVolumes(t *testing.T) {
	t.Parallel()
	all := []string{"list", "watch", "create", "delete"}
	s := startClusterWith(t, sim.Options{Delays: noDelays(), Users: []sim.User{{Name: "system:serviceaccount:a:b", Token: "t", Permissions: []sim.Permission{
		{Groups: []string{"kubevirt.io", "subresources.kubevirt.io"}, Resources: []string{"*"}, Verbs: []string{"*"}},
		{Groups: []string{"cdi.kubevirt.io"}, Resources: []string{"datavolumes"}, Verbs: all},
		{Groups: []string{""}, Resources: []string{"persistentvolumeclaims"}, Verbs: all},
	}}}})
	s.user = "system:serviceaccount:a:b"
	images := startImageServer(t)
	b, _ := s.startReplicaWith(t, sharedMedia())
	for _, name := range fleetVMs {
		b.insert(t, name, images.URL+"/a.iso")
	}
	for _, name := range fleetVMs {
		b.waitFor(t, name, hasCDState(model.MediaReady))
	}
	b.waitForUserCounts(t, 1, 1, 1)
	require.False(t, b.permissions.ShouldTry(kubeapi.PatchDataVolumes, "cp1"))
	for _, name := range fleetVMs {
		b.eject(t, name)
	}
	b.waitForNoVolumes(t)
}

// Joining creates nothing, so no dry run may refuse it.
func TestImportIsJoinedWhileCreateIsDenied(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	b, _ := s.startReplicaWith(t, sharedMedia())
	b.insert(t, "node-0", images.URL+"/a.iso")
	b.waitFor(t, "node-0", hasCDState(model.MediaReady))
	s.Faults().Add(sim.Rule{Verb: "create", Resource: "datavolumes", Deny: true})
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.waitFor(t, "node-1", hasCDState(model.MediaReady))
	b.waitForUserCounts(t, 2)
	b.eject(t, "node-0")
	b.eject(t, "node-1")
	b.waitForNoVolumes(t)
}

// In any interleaving of two replicas, an inserted medium keeps its volume, and no volume is left at the end.
func TestConcurrentInsertsAndEjectsKeepVolumesConsistent(t *testing.T) {
	t.Parallel()
	images, s := startImageServer(t), startCluster(t)
	one, _ := s.startReplicaWith(t, sharedMedia())
	two, _ := s.startReplicaWith(t, sharedMedia())
	replicas := []*Backend{one, two}
	random := rand.New(rand.NewPCG(1, 1))
	for range 15 {
		var clients sync.WaitGroup
		for _, name := range fleetVMs {
			inserter, ejecter := replicas[random.IntN(2)].systemNamed(t, name), replicas[random.IntN(2)].systemNamed(t, name)
			clients.Go(func() {
				_, _ = inserter.InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"}) // may be rejected
			})
			if random.IntN(2) == 0 {
				clients.Go(func() { _ = ejecter.EjectMedia(t.Context(), redfish.MediaCd, nil) })
			}
		}
		clients.Wait()
		for _, name := range fleetVMs {
			version := one.liveResourceVersion(t, name) // the other replica's write may not be cached yet
			one.waitFor(t, name, func(m *model.Machine) bool {
				return m.VM.ResourceVersion >= version && (m.Medium(redfish.MediaCd) == nil || !m.IsImporting())
			})
			m := one.systemNamed(t, name)
			if medium := m.Medium(redfish.MediaCd); medium.Is(model.MediaReady) {
				created, err := one.cdiClient(t).CdiV1beta1().DataVolumes("cp1").Get(t.Context(),
					m.AttachedVolumeName(redfish.MediaCd, medium), metav1.GetOptions{})
				require.NoError(t, err)
				require.Nil(t, created.DeletionTimestamp)
			}
		}
		for _, name := range fleetVMs {
			if random.IntN(3) == 0 {
				replicas[random.IntN(2)].eject(t, name)
			}
		}
	}
	for _, name := range fleetVMs {
		poll.Until(t, func() bool { return two.systemNamed(t, name).EjectMedia(t.Context(), redfish.MediaCd, nil) == nil }, poll.Timeout, time.Millisecond)
	}
	one.waitForNoVolumes(t)
	two.waitForNoVolumes(t)
}

// liveResourceVersion reads the VM's resourceVersion from the API server.
func (b *Backend) liveResourceVersion(t *testing.T, name string) uint64 {
	t.Helper()
	vm, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	version, err := strconv.ParseUint(vm.ResourceVersion, 10, 64)
	require.NoError(t, err)
	return version
}
