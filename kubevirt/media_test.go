package kubevirt

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"kubevirt.io/client-go/containerizeddataimporter"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// isoText is an installer's image, as the guest model reads it.
var isoText = "GUEST-CONTENT live\n" + strings.Repeat("\x00", 40<<10)

// imageServer serves /a.iso and /b.iso; other paths are served by what is registered.
type imageServer struct {
	*httptest.Server
	*http.ServeMux
}

func servesImages(t *testing.T) *imageServer {
	t.Helper()
	return newImageServer(t, (*httptest.Server).Start)
}

// servesSecurely is a source whose certificate nobody trusts.
func servesSecurely(t *testing.T) *imageServer {
	t.Helper()
	return newImageServer(t, (*httptest.Server).StartTLS)
}

func newImageServer(t *testing.T, start func(*httptest.Server)) *imageServer {
	t.Helper()
	s := &imageServer{ServeMux: http.NewServeMux()}
	s.HandleFunc("/a.iso", servesISO)
	s.HandleFunc("/b.iso", servesISO)
	s.Server = httptest.NewUnstartedServer(s.ServeMux)
	s.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	start(s.Server)
	t.Cleanup(s.Close)
	return s
}

func servesISO(w http.ResponseWriter, r *http.Request) {
	http.ServeContent(w, r, "a.iso", time.Unix(1_700_000_000, 0), strings.NewReader(isoText))
}

// seems is an image when it is looked at, and something else when it is imported.
func (s *imageServer) seems(path string, imported http.HandlerFunc) {
	s.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodHead || r.Header.Get("Range") != "" {
			w.Header().Set("Content-Length", "40960")
			return
		}
		imported(w, r)
	})
}

// holds serves an image at the path once release is called.
func (s *imageServer) holds(path string) (release func()) {
	open := make(chan struct{})
	s.seems(path, func(w http.ResponseWriter, r *http.Request) {
		select {
		case <-open:
			servesISO(w, r)
		case <-r.Context().Done():
		}
	})
	return func() { close(open) }
}

// guards serves an image to the user me with the password s3cret.
func (s *imageServer) guards(path string) {
	s.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		servesISO(w, r)
	})
}

// aheadClock can be set forward.
type aheadClock struct{ ahead atomic.Int64 }

func (c *aheadClock) set(o *Options) {
	o.Now = func() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }
}

// passes lets an import's time run out.
func (c *aheadClock) passes(b *Backend) {
	c.ahead.Store(int64(time.Hour))
	b.worker.reviewAll()
}

// fromHere are options under which images come from this machine.
var fromHere = MediaOptions{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}

// quick makes all delays of the simulator small.
func quick() *sim.Delays { return &sim.Delays{} }

func (b *Backend) machineNamed(t *testing.T, name string) *handle {
	t.Helper()
	m, err := b.Machine(callerOf("cp1"), redfish.SystemID("cp1."+name))
	require.NoError(t, err)
	return m.(*handle)
}

func (b *Backend) device(t *testing.T, name string, device redfish.MediaID) redfish.VirtualMedia {
	t.Helper()
	for _, d := range b.machineNamed(t, name).Describe().Media {
		if d.ID == device {
			return d
		}
	}
	return redfish.VirtualMedia{}
}

func (b *Backend) insert(t *testing.T, name, image string) redfish.TaskID {
	t.Helper()
	task, err := b.machineNamed(t, name).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: image})
	require.NoError(t, err)
	return task
}

func (b *Backend) eject(t *testing.T, name string) {
	t.Helper()
	require.NoError(t, b.machineNamed(t, name).EjectMedia(t.Context(), redfish.MediaCd))
}

// reaches waits until the machine is as asked.
func (b *Backend) reaches(t *testing.T, name string, as func(m *machine) bool) *machine {
	t.Helper()
	k := key{"cp1", name}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	reached := b.store.await(ctx, k, func(m *machine) bool { return m != nil && m.vm != nil && as(m) })
	m := b.store.get(k)
	require.True(t, reached, "left as %+v, media %+v, hold %+v", m, m.medium(redfish.MediaCd), m.hold)
	return m
}

func holds(state mediaState) func(m *machine) bool {
	return func(m *machine) bool { return m.medium(redfish.MediaCd).is(state) }
}

// hasVolume reports whether there is a volume for the CD.
func hasVolume(m *machine) bool { return m.volume(redfish.MediaCd) != nil }

// noVolumes waits until no volume of ours is left.
func (b *Backend) noVolumes(t *testing.T) {
	t.Helper()
	poll.Until(t, func() bool { return len(b.store.volumesOf("cp1")) == 0 }, time.Minute, time.Millisecond)
}

// wrote are the writes since it was asked last, with those that are on their way.
func (s *replicas) wrote() []string {
	s.writing.Lock()
	defer s.writing.Unlock()
	var short []string
	for _, w := range s.writes {
		method, path, _ := strings.Cut(w, " ")
		_, path, _ = strings.Cut(path, "/cp1/")
		kind, _, _ := strings.Cut(path, "/")
		short = append(short, method+" "+kind)
	}
	s.writes = nil
	return short
}

// hasWritten waits until these writes, and no others, have been made.
func (s *replicas) hasWritten(t *testing.T, want ...string) {
	t.Helper()
	var got []string
	poll.Until(t, func() bool { got = append(got, s.wrote()...); return len(got) >= len(want) }, time.Minute, time.Millisecond)
	require.ElementsMatch(t, want, got, "in any order: the next may be noted before the one that led to it")
}

func TestInsertTakesThreeWritesAndEjectTwo(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	task := b.insert(t, "node-1", images.URL+"/a.iso")
	require.NotEmpty(t, task)
	b.reaches(t, "node-1", holds(mediaReady))
	s.hasWritten(t, "PATCH virtualmachines", "POST datavolumes", "PATCH virtualmachines")
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
	b.eject(t, "node-1")
	require.Equal(t, redfish.VirtualMedia{ID: redfish.MediaCd, Verify: true, Status: redfish.Status{State: redfish.StateDisabled, Health: redfish.HealthOK}}, b.device(t, "node-1", redfish.MediaCd))
	b.noVolumes(t)
	s.hasWritten(t, "PATCH virtualmachines", "DELETE datavolumes")
	require.Equal(t, redfish.TaskCompleted, b.taskState(t, task), "how the import ended stays known")
}

// The table of decisions.md 5: what a device shows and answers in each state.
func TestStatesOfADevice(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	release := images.holds("/slow.iso")
	b, _ := s.runWith(t, fromHere)
	m := func() *handle { return b.machineNamed(t, "node-1") }
	insert := func(image string) (redfish.TaskID, error) {
		return m().InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: image})
	}
	shows := func(image string, inserted bool, state redfish.State, health redfish.Health) {
		t.Helper()
		d := b.device(t, "node-1", redfish.MediaCd)
		require.Equal(t, []any{image, inserted, state, health}, []any{d.Image, d.Inserted, d.Status.State, d.Status.Health})
	}
	slow, a := images.URL+"/slow.iso?token=s3cret&type=minimal-iso", images.URL+"/a.iso"

	shows("", false, redfish.StateDisabled, redfish.HealthOK)
	b.eject(t, "node-1") // an empty device: nothing to do
	require.Empty(t, s.wrote())

	first, err := insert(slow)
	require.NoError(t, err)
	shows(slow, true, redfish.StateStarting, redfish.HealthOK)
	again, err := insert(slow)
	require.NoError(t, err)
	require.Equal(t, first, again, "the running task")
	_, err = insert(a)
	require.ErrorIs(t, err, redfish.ErrConflict)
	require.Equal(t, redfish.TaskRunning, b.taskState(t, first))

	release()
	b.reaches(t, "node-1", holds(mediaReady))
	shows(slow, true, redfish.StateEnabled, redfish.HealthOK)
	again, err = insert(slow)
	require.NoError(t, err)
	require.Empty(t, again, "it is in: 204")
	_, err = insert(a)
	require.ErrorIs(t, err, redfish.ErrConflict)
	b.eject(t, "node-1")
	shows("", false, redfish.StateDisabled, redfish.HealthOK)
}

func TestAnEjectCancelsAnImport(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	images.holds("/slow.iso")
	b, _ := s.runWith(t, fromHere)
	task := b.insert(t, "node-1", images.URL+"/slow.iso")
	b.reaches(t, "node-1", hasVolume)
	b.eject(t, "node-1")
	require.Equal(t, redfish.TaskCancelled, b.taskState(t, task))
	b.noVolumes(t)
}

func TestTheSameURLWithAnotherImageIsImportedAgain(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	var stamp atomic.Int64
	stamp.Store(1_700_000_000)
	images.HandleFunc("/daily.iso", func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Unix(stamp.Load(), 0), strings.NewReader(isoText))
	})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/daily.iso")
	first := b.reaches(t, "node-1", holds(mediaReady)).volume(redfish.MediaCd)
	require.Empty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	stamp.Add(3600)
	require.NotEmpty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	b.reaches(t, "node-1", func(m *machine) bool {
		v := m.volume(redfish.MediaCd)
		return holds(mediaReady)(m) && v != nil && v.uid != first.uid && len(m.media.volumes) == 1
	})
}

func TestEjectAndInsertInTheSameSecond(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	began := time.Now()
	for range 10 {
		b.eject(t, "node-1")
		require.False(t, b.device(t, "node-1", redfish.MediaCd).Inserted)
		b.insert(t, "node-1", images.URL+"/a.iso")
		require.True(t, b.device(t, "node-1", redfish.MediaCd).Inserted)
	}
	t.Log("ten times in", time.Since(began))
	b.reaches(t, "node-1", func(m *machine) bool { return holds(mediaReady)(m) && len(m.media.volumes) == 1 })
}

func (b *Backend) cdi(t *testing.T) containerizeddataimporter.Interface {
	t.Helper()
	client, err := containerizeddataimporter.NewForConfig(b.Config)
	require.NoError(t, err)
	return client
}

func (b *Backend) core(t *testing.T) kubernetes.Interface {
	t.Helper()
	client, err := kubernetes.NewForConfig(b.Config)
	require.NoError(t, err)
	return client
}

func TestVolumesAreMadeAsConfigured(t *testing.T) {
	s := mediaSettings{MediaOptions: MediaOptions{StorageClass: "fast", AccessMode: "ReadWriteMany", VolumeMode: "Block", CertConfigMap: "ca", DefaultSize: 5}}
	m := machineFor("off")
	secret, unverified := *mediumIn("secret"), *mediumIn("importing")
	unverified.Image, unverified.Unverified, unverified.Source = "HTTPS://img.example.test/a.iso", true, "f00"

	dv := s.dataVolume(m, redfish.MediaCd, &secret, 700<<20)
	name := volumeName("vm-1", redfish.MediaCd, &secret)
	require.Equal(t, name, dv.Name)
	require.Equal(t, map[string]string{"app.kubernetes.io/managed-by": "kubevirt-redfish"}, dv.Labels)
	require.Equal(t, "Cd/5", dv.Annotations["kubevirt-redfish.io/medium"])
	require.Equal(t, []metav1.OwnerReference{{APIVersion: "kubevirt.io/v1", Kind: "VirtualMachine", Name: "node-0", UID: "vm-1"}}, dv.OwnerReferences, "not a controller: the VM has not made it")
	require.Equal(t, &cdiv1beta1.DataVolumeSourceHTTP{URL: imageURL, SecretRef: name, CertConfigMap: "ca"}, dv.Spec.Source.HTTP)
	require.Equal(t, "fast", *dv.Spec.Storage.StorageClassName)
	require.Equal(t, []corev1.PersistentVolumeAccessMode{corev1.ReadWriteMany}, dv.Spec.Storage.AccessModes)
	require.Equal(t, corev1.PersistentVolumeBlock, *dv.Spec.Storage.VolumeMode)
	require.Equal(t, int64(1026<<20), dv.Spec.Storage.Resources.Requests.Storage().Value())

	dv = s.dataVolume(m, redfish.MediaUSB, &unverified, 0)
	require.Equal(t, &cdiv1beta1.DataVolumeSourceHTTP{URL: unverified.Image, InsecureSkipVerify: new(true)}, dv.Spec.Source.HTTP)
	require.Equal(t, "f00", dv.Annotations["kubevirt-redfish.io/source"])
	require.Equal(t, int64(5), dv.Spec.Storage.Resources.Requests.Storage().Value())

	capped := mediaSettings{MediaOptions: MediaOptions{DefaultSize: 10 << 30, MaxSize: 1 << 30}}
	dv = capped.dataVolume(m, redfish.MediaCd, mediumIn("importing?"), 0)
	require.Equal(t, int64(1383<<20), dv.Spec.Storage.Resources.Requests.Storage().Value(), "an image of unknown size")

	plain := (&mediaSettings{}).dataVolume(m, redfish.MediaCd, mediumIn("importing"), 1)
	require.Nil(t, plain.Spec.Storage.StorageClassName)
	require.Empty(t, plain.Spec.Storage.AccessModes)
	require.Nil(t, plain.Spec.Storage.VolumeMode)
	require.Equal(t, int64(1<<30), plain.Spec.Storage.Resources.Requests.Storage().Value())
}

func TestSizesOfVolumes(t *testing.T) {
	const mib = 1 << 20
	for name, tc := range map[string]struct{ image, want int64 }{
		"a small one":    {mib, 1024 * mib},
		"700 MiB":        {700 * mib, 1026 * mib},
		"one byte more":  {700*mib + 1, 1027 * mib},
		"8000 MiB":       {8000 * mib, 9056 * mib},
		"an unknown one": {0, 3 << 30},
	} {
		t.Run(name, func(t *testing.T) {
			got := (&mediaSettings{MediaOptions: MediaOptions{DefaultSize: 3 << 30}}).request(tc.image)
			require.Equal(t, tc.want, got)
			require.Zero(t, got%mib)
		})
	}
}

// waitsForRoom waits until an import may not begin since there are as many as may.
func (b *Backend) waitsForRoom(t *testing.T, name string) {
	t.Helper()
	m := b.reaches(t, name, holds(mediaImporting))
	a, err := b.nextMediaStep(t.Context(), m)
	require.NoError(t, err)
	require.Equal(t, mediaWait, a.do)
	require.ErrorIs(t, b.beginImport(t.Context(), m, redfish.MediaCd, 1), errFull)
}

func TestImportsOfANamespaceAreLimited(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	release := images.holds("/slow.iso")
	media := fromHere
	media.Limit = 1
	b, _ := s.runWith(t, media)
	b.insert(t, "node-1", images.URL+"/slow.iso")
	b.reaches(t, "node-1", hasVolume)
	b.insert(t, "node-2", images.URL+"/a.iso")
	b.waitsForRoom(t, "node-2")
	release()
	b.reaches(t, "node-2", holds(mediaReady))
}

// An import counts whichever replica has begun it, also one that is gone.
func TestTheLimitOfImportsIsOneForAllReplicas(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	release := images.holds("/slow.iso")
	media := fromHere
	media.Limit = 1
	one, stop := s.runWith(t, media)
	one.insert(t, "node-1", images.URL+"/slow.iso")
	one.reaches(t, "node-1", hasVolume)
	two, _ := s.runWith(t, media)
	stop()
	two.reaches(t, "node-1", hasVolume)
	two.insert(t, "node-2", images.URL+"/a.iso")
	two.waitsForRoom(t, "node-2")
	release()
	two.reaches(t, "node-2", holds(mediaReady))
}

// The limit holds for machines that are worked on at the same time, and for what an annotation says.
func TestParallelImportsKeepTheLimits(t *testing.T) {
	m := withDrive(machineFor("off"), mediumIn("importing"))
	ask, answer := make(chan struct{}), make(chan struct{})
	b, patches := scripted(t, m, func() (int, any) {
		close(ask)
		<-answer
		return http.StatusConflict, statusText(409, metav1.StatusReasonAlreadyExists, "exists")
	})
	options := MediaOptions{Limit: 1, MaxSize: 1 << 30}
	b.SetMedia(options)
	var first sync.WaitGroup
	first.Go(func() { b.beginImport(t.Context(), m, redfish.MediaCd, 1) }) //nolint:errcheck // it is on its way that counts
	<-ask
	require.ErrorIs(t, b.beginImport(t.Context(), m, redfish.MediaUSB, 1), errFull)
	close(answer)
	first.Wait()
	require.Zero(t, b.store.imports("cp1"))
	require.NoError(t, b.beginImport(t.Context(), m, redfish.MediaCd, 1<<50))
	require.Len(t, *patches, 1)
	require.Contains(t, (*patches)[0], tooLargeReason)
}

func TestTwoReplicasImportOnce(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	one, _ := s.runWith(t, fromHere)
	two, _ := s.runWith(t, fromHere)
	for range 5 {
		one.insert(t, "node-1", images.URL+"/a.iso")
		two.reaches(t, "node-1", holds(mediaReady))
		two.reaches(t, "node-1", func(m *machine) bool { return len(m.media.volumes) == 1 })
		two.eject(t, "node-1")
		one.reaches(t, "node-1", holds(mediaEmpty))
		one.noVolumes(t)
		two.noVolumes(t)
	}
	made := strings.Count(strings.Join(s.wrote(), ","), "POST datavolumes")
	require.GreaterOrEqual(t, made, 5)
	// A replica that has not seen the ejection yet may make the volume once more, of the same name; it goes again.
	require.LessOrEqual(t, made, 10, "at most once for each insertion")
}

func TestNothingIsLeftAfterTheVMHasGone(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.insert(t, "node-2", images.URL+"/a.iso")
	b.reaches(t, "node-1", holds(mediaReady))
	b.reaches(t, "node-2", holds(mediaReady))
	require.NoError(t, b.actor.virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	poll.Until(t, func() bool { return len(b.store.volumesOf("cp1")) == 1 }, time.Minute, time.Millisecond)
	require.True(t, b.device(t, "node-2", redfish.MediaCd).Inserted, "that of the other machine is untouched")
}

func TestTheUSBStickIsADeviceOfItsOwn(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: images.URL + "/b.iso"})
	require.NoError(t, err)
	m := b.reaches(t, "node-1", func(m *machine) bool {
		return holds(mediaReady)(m) && m.medium(redfish.MediaUSB).is(mediaReady) && len(m.vm.template.slots) == 2
	})
	require.NotEqual(t, m.slot(redfish.MediaCd).claim, m.slot(redfish.MediaUSB).claim)
	b.eject(t, "node-1")
	require.Equal(t, images.URL+"/b.iso", b.device(t, "node-1", redfish.MediaUSB).Image)
	require.NoError(t, b.machineNamed(t, "node-1").EjectMedia(t.Context(), redfish.MediaUSB))
	b.noVolumes(t)
}

// Somebody who changes the VM all the time makes nothing fail, and loses nothing.
func TestMediaDoNotMindThatOthersChangeTheVM(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	owner := b.actor.virt.KubevirtV1().VirtualMachines("cp1")
	ctx, cancel := context.WithCancel(t.Context())
	var changing sync.WaitGroup
	var changes int
	changing.Go(func() {
		for ctx.Err() == nil {
			patch := fmt.Sprintf(`{"metadata":{"labels":{"changed":"%d"}}}`, changes)
			if _, err := owner.Patch(t.Context(), "node-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err == nil {
				changes++
			}
		}
	})
	for range 20 {
		b.insert(t, "node-1", images.URL+"/a.iso")
		b.reaches(t, "node-1", holds(mediaReady))
		b.eject(t, "node-1")
	}
	cancel()
	changing.Wait()
	vm, err := owner.Get(t.Context(), "node-1", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, strconv.Itoa(changes-1), vm.Labels["changed"])
	b.noVolumes(t)
}
