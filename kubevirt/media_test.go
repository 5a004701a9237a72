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
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"kubevirt.io/client-go/containerizeddataimporter"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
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
	b.reconciler.enqueueAll()
}

// fromHere are options under which images come from this machine.
var fromHere = MediaOptions{Sources: imagesource.Options{Policy: imagesource.Policy{Loopback: true}}}

// quick makes all delays of the simulator small.
func quick() *sim.Delays { return &sim.Delays{} }

func (b *Backend) machineNamed(t *testing.T, name string) *system {
	t.Helper()
	m, err := b.Machine(modeltest.Principal("cp1"), redfish.SystemID("cp1."+name))
	require.NoError(t, err)
	return m.(*system)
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
func (b *Backend) reaches(t *testing.T, name string, condition func(m *model.Machine) bool) *model.Machine {
	t.Helper()
	k := model.Key{Namespace: "cp1", Name: name}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	reached := b.store.Await(ctx, k, func(m *model.Machine) bool { return m != nil && m.VM != nil && condition(m) })
	m := b.store.Get(k)
	require.True(t, reached, "left as %+v, media %+v, hold %+v", m, m.Medium(redfish.MediaCd), m.PendingStart)
	return m
}

func holds(state model.MediaState) func(m *model.Machine) bool {
	return func(m *model.Machine) bool { return m.Medium(redfish.MediaCd).Is(state) }
}

// hasVolume reports whether there is a volume for the CD.
func hasVolume(m *model.Machine) bool { return m.Volume(redfish.MediaCd) != nil }

// noVolumes waits until no volume of ours is left.
func (b *Backend) noVolumes(t *testing.T) {
	t.Helper()
	poll.Until(t, func() bool { return len(b.store.VolumeKeys("cp1")) == 0 }, time.Minute, time.Millisecond)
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
	b.reaches(t, "node-1", holds(model.MediaReady))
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
	m := func() *system { return b.machineNamed(t, "node-1") }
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
	b.reaches(t, "node-1", holds(model.MediaReady))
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
	first := b.reaches(t, "node-1", holds(model.MediaReady)).Volume(redfish.MediaCd)
	require.Empty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	stamp.Add(3600)
	require.NotEmpty(t, b.insert(t, "node-1", images.URL+"/daily.iso"))
	b.reaches(t, "node-1", func(m *model.Machine) bool {
		v := m.Volume(redfish.MediaCd)
		return holds(model.MediaReady)(m) && v != nil && v.UID != first.UID && len(m.Media.Volumes) == 1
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
	b.reaches(t, "node-1", func(m *model.Machine) bool { return holds(model.MediaReady)(m) && len(m.Media.Volumes) == 1 })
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

// waitsForRoom waits until an import may not begin since there are as many as may.
func (b *Backend) waitsForRoom(t *testing.T, name string) {
	t.Helper()
	m := b.reaches(t, name, holds(model.MediaImporting))
	step, err := b.media.NextStep(t.Context(), m)
	require.NoError(t, err)
	require.Equal(t, plan.MediaWait, step.Verb)
	_, reserved := b.store.ReserveImport("cp1", 1)
	require.False(t, reserved)
}

func TestImportsOfANamespaceAreLimited(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	release := images.holds("/slow.iso")
	options := fromHere
	options.Limit = 1
	b, _ := s.runWith(t, options)
	b.insert(t, "node-1", images.URL+"/slow.iso")
	b.reaches(t, "node-1", hasVolume)
	b.insert(t, "node-2", images.URL+"/a.iso")
	b.waitsForRoom(t, "node-2")
	release()
	b.reaches(t, "node-2", holds(model.MediaReady))
}

// An import counts whichever replica has begun it, also one that is gone.
func TestTheLimitOfImportsIsOneForAllReplicas(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	release := images.holds("/slow.iso")
	options := fromHere
	options.Limit = 1
	one, stop := s.runWith(t, options)
	one.insert(t, "node-1", images.URL+"/slow.iso")
	one.reaches(t, "node-1", hasVolume)
	two, _ := s.runWith(t, options)
	stop()
	two.reaches(t, "node-1", hasVolume)
	two.insert(t, "node-2", images.URL+"/a.iso")
	two.waitsForRoom(t, "node-2")
	release()
	two.reaches(t, "node-2", holds(model.MediaReady))
}

func TestTwoReplicasImportOnce(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	one, _ := s.runWith(t, fromHere)
	two, _ := s.runWith(t, fromHere)
	for range 5 {
		one.insert(t, "node-1", images.URL+"/a.iso")
		two.reaches(t, "node-1", holds(model.MediaReady))
		two.reaches(t, "node-1", func(m *model.Machine) bool { return len(m.Media.Volumes) == 1 })
		two.eject(t, "node-1")
		one.reaches(t, "node-1", holds(model.MediaEmpty))
		one.noVolumes(t)
		two.noVolumes(t)
	}
	created := strings.Count(strings.Join(s.wrote(), ","), "POST datavolumes")
	require.GreaterOrEqual(t, created, 5)
	// A replica that has not seen the ejection yet may make the volume once more, of the same name; it goes again.
	require.LessOrEqual(t, created, 10, "at most once for each insertion")
}

func TestNothingIsLeftAfterTheVMHasGone(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	b.insert(t, "node-2", images.URL+"/a.iso")
	b.reaches(t, "node-1", holds(model.MediaReady))
	b.reaches(t, "node-2", holds(model.MediaReady))
	require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	poll.Until(t, func() bool { return len(b.store.VolumeKeys("cp1")) == 1 }, time.Minute, time.Millisecond)
	require.True(t, b.device(t, "node-2", redfish.MediaCd).Inserted, "that of the other machine is untouched")
}

func TestTheUSBStickIsADeviceOfItsOwn(t *testing.T) {
	t.Parallel()
	images, s := servesImages(t), simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.runWith(t, fromHere)
	b.insert(t, "node-1", images.URL+"/a.iso")
	_, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: images.URL + "/b.iso"})
	require.NoError(t, err)
	m := b.reaches(t, "node-1", func(m *model.Machine) bool {
		return holds(model.MediaReady)(m) && m.Medium(redfish.MediaUSB).Is(model.MediaReady) && len(m.VM.Template.Drives) == 2
	})
	require.NotEqual(t, m.Drive(redfish.MediaCd).PVC, m.Drive(redfish.MediaUSB).PVC)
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
	owner := b.client.Virt.KubevirtV1().VirtualMachines("cp1")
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
		b.reaches(t, "node-1", holds(model.MediaReady))
		b.eject(t, "node-1")
	}
	cancel()
	changing.Wait()
	vm, err := owner.Get(t.Context(), "node-1", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, strconv.Itoa(changes-1), vm.Labels["changed"])
	b.noVolumes(t)
}
