package kubevirt

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// runsImporter is the program of the importer's image.
func runsImporter(ctx context.Context, c sim.Container) (int, string) {
	job, err := importer.FromEnvironment(func(name string) (string, bool) { value, set := c.Env[name]; return value, set })
	if err == nil {
		err = importer.Run(ctx, job, importer.Options{
			Target: func() (io.WriteCloser, error) { return c.Open(c.Args[2]) }, Logger: slog.New(slog.DiscardHandler),
		})
	}
	if err != nil {
		return importer.ExitCode(err), err.Error()
	}
	return 0, ""
}

// needsImporter is a cluster whose CDI verifies every source.
func needsImporter() sim.Options {
	return sim.Options{Delays: quick(), CDI: "1.65", Program: runsImporter}
}

// withImporter are options under which our own importer may be used.
func withImporter() MediaOptions {
	options := fromHere
	options.Importer.Image = "registry.example.test/kubevirt-redfish:v1"
	return options
}

func (b *Backend) insertUnverified(t *testing.T, device redfish.MediaID, what redfish.Medium) redfish.TaskID {
	t.Helper()
	what.Verify = new(false)
	task, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), device, what)
	require.NoError(t, err)
	return task
}

// hasPod reports whether an importer of ours works on the CD.
func hasPod(m *model.Machine) bool {
	return m.Volume(redfish.MediaCd) != nil && m.Volume(redfish.MediaCd).Pod != nil
}

// nothingLeft waits until no object of ours is left in the cluster.
func (b *Backend) nothingLeft(t *testing.T) {
	t.Helper()
	b.noVolumes(t)
	ours := metav1.ListOptions{LabelSelector: "app.kubernetes.io/managed-by=kubevirt-redfish"}
	core := b.core(t).CoreV1()
	poll.Until(t, func() bool {
		pods, err := core.Pods("cp1").List(t.Context(), ours)
		require.NoError(t, err)
		pvcs, err := core.PersistentVolumeClaims("cp1").List(t.Context(), ours)
		require.NoError(t, err)
		secrets, err := core.Secrets("cp1").List(t.Context(), ours)
		require.NoError(t, err)
		return len(pods.Items)+len(pvcs.Items)+len(secrets.Items) == 0
	}, time.Minute, 10*time.Millisecond)
}

func TestUnverifiedSourcesAreImportedByOurselvesWhereCDICannot(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		cdi    string
		media  func(*MediaOptions)
		device redfish.MediaID
		own    bool
	}{
		"CDI 1.66 does it":        {"1.66", func(*MediaOptions) {}, redfish.MediaCd, false},
		"CDI 1.65":                {"1.65", func(*MediaOptions) {}, redfish.MediaCd, true},
		"CDI 1.64":                {"1.64", func(*MediaOptions) {}, redfish.MediaUSB, true},
		"block":                   {"1.65", func(m *MediaOptions) { m.VolumeMode = "Block" }, redfish.MediaCd, true},
		"waits for first machine": {"1.65", func(m *MediaOptions) { m.StorageClass = "local" }, redfish.MediaCd, true},
	} {
		t.Run(name, func(t *testing.T) {
			images, s := servesSecurely(t), simulatedWith(t, sim.Options{Delays: quick(), CDI: tc.cdi, Program: runsImporter})
			options := withImporter()
			tc.media(&options)
			b, _ := s.runWith(t, options)
			task := b.insertUnverified(t, tc.device, redfish.Medium{Image: images.URL + "/a.iso"})
			m := b.reaches(t, "node-1", func(m *model.Machine) bool { return m.Medium(tc.device).Is(model.MediaReady) })
			require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
			v := m.Volume(tc.device)
			require.Equal(t, tc.own, v.BuiltIn)
			require.Equal(t, model.VolumeSucceeded, v.Phase)
			pvc, err := b.core(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, "40979", pvc.Annotations["guest.kubevirt-redfish.io/content-size"], "the bytes are there")
			require.Equal(t, redfish.HealthOK, b.device(t, "node-1", tc.device).Status.Health)
			b.reaches(t, "node-1", func(m *model.Machine) bool { return m.Volume(tc.device).Pod == nil })
			require.NoError(t, b.machineNamed(t, "node-1").EjectMedia(t.Context(), tc.device))
			b.nothingLeft(t)
		})
	}
}

func TestAnImporterOfOursHoldsTheStartAndIsBooted(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	release := images.holds("/held.iso")
	b, _ := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso"})
	b.reaches(t, "node-1", hasPod)
	_, err := b.machineNamed(t, "node-1").Reset(t.Context(), redfish.ResetOn)
	require.NoError(t, err)
	require.True(t, b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).PendingStart.IsWaiting())
	release()
	b.reaches(t, "node-1", func(m *model.Machine) bool { return m.IsActive() && m.IsInGuest(redfish.MediaCd) })
}

func TestCredentialsOfAnImporterOfOursAreInItsSecretAlone(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	started := make(chan struct{})
	begin := sync.OnceFunc(func() { close(started) })
	t.Cleanup(begin)
	images.HandleFunc("/secret.iso", func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		if r.Method == http.MethodGet && r.Header.Get("Range") == "" {
			<-started
		}
		http.ServeContent(w, r, "a.iso", time.Time{}, strings.NewReader(isoText))
	})
	b, _ := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/secret.iso", UserName: "me", Password: "s3cret"})
	m := b.reaches(t, "node-1", hasPod)
	pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), m.Volume(redfish.MediaCd).Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.NotContains(t, pod.String(), "s3cret")
	begin()
	b.reaches(t, "node-1", holds(model.MediaReady))
	b.eject(t, "node-1")
	b.nothingLeft(t)
}

func TestAFailingImporterOfOursIsShownAndGivenUp(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	images.seems("/later404.iso", http.NotFound)
	images.seems("/away.iso", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "http://169.254.169.254/latest", http.StatusFound)
	})
	b, _ := s.runWith(t, withImporter())
	for path, reason := range map[string]string{"/later404.iso": "404", "/away.iso": "not allowed"} {
		task := b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + path + "?token=s3cret"})
		m := b.reaches(t, "node-1", holds(model.MediaFailed))
		require.Contains(t, m.Medium(redfish.MediaCd).Message, reason)
		require.NotContains(t, m.Medium(redfish.MediaCd).Message, "s3cret")
		require.Equal(t, redfish.TaskException, b.taskState(t, task))
		b.nothingLeft(t)
	}
}

func TestWhyAnImporterOfOursDoesNotGetOnIsShown(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	images.seems("/busy.iso", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	b, _ := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/busy.iso"})
	b.reaches(t, "node-1", func(m *model.Machine) bool {
		reason, _ := m.DeviceProblem(redfish.MediaCd, time.Now().Add(model.StallAfter))
		return strings.Contains(reason, "is not progressing: the source answers 503")
	})
	b.eject(t, "node-1") // also while it runs
	b.nothingLeft(t)
}

// A claim without a node is not held by its pod, which must not be left alone.
func TestAnImporterOfOursThatFindsNoNodeLeavesNothing(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	b, _ := s.runWith(t, withImporter())
	nodes := b.core(t).CoreV1().Nodes()
	list, err := nodes.List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	for i := range list.Items {
		_, err := nodes.Patch(t.Context(), list.Items[i].Name, types.MergePatchType, []byte(`{"spec":{"unschedulable":true}}`), metav1.PatchOptions{})
		require.NoError(t, err)
	}
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.reaches(t, "node-1", func(m *model.Machine) bool {
		reason, _ := m.DeviceProblem(redfish.MediaCd, time.Now().Add(model.StallAfter))
		return strings.Contains(reason, "nodes are available")
	})
	s.wrote()
	b.eject(t, "node-1")
	b.nothingLeft(t)
	s.hasWritten(t, "PATCH virtualmachines", "DELETE pods", "DELETE persistentvolumeclaims")
}

// A node may give a pod up, and a person delete it: another one fills the claim.
func TestAnImporterOfOursThatIsLostIsMadeAnew(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	release := images.holds("/held.iso")
	b, stop := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso"})
	first := b.reaches(t, "node-1", hasPod).Volume(redfish.MediaCd)
	pods := b.core(t).CoreV1().Pods("cp1")
	_, err := pods.Patch(t.Context(), first.Name, types.MergePatchType, []byte(`{"status":{"phase":"Failed","reason":"Evicted","message":"The node was low on resource"}}`), metav1.PatchOptions{}, "status")
	require.NoError(t, err)
	other := func(than string) func(m *model.Machine) bool {
		return func(m *model.Machine) bool {
			v := m.Volume(redfish.MediaCd)
			require.NotNil(t, v, "%+v", m.Medium(redfish.MediaCd))
			pod := v.Pod
			return pod != nil && pod.UID != than && pod.Deleted.IsZero()
		}
	}
	second := b.reaches(t, "node-1", other(first.Pod.UID)).Volume(redfish.MediaCd)
	require.Equal(t, first.UID, second.UID)
	stop() // and what happens while nobody looks is found later
	require.NoError(t, pods.Delete(t.Context(), second.Name, metav1.DeleteOptions{}))
	b, _ = s.runWith(t, withImporter())
	third := b.reaches(t, "node-1", other(second.Pod.UID)).Volume(redfish.MediaCd)
	require.Equal(t, first.UID, third.UID)
	release()
	b.reaches(t, "node-1", holds(model.MediaReady))
	b.eject(t, "node-1")
	b.nothingLeft(t)
}

// A replica may have made the pod just when another has taken the claim away. Nothing else would end it.
func TestAPodOfAnImporterWithoutItsClaimGoes(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	images.holds("/held.iso")
	clock := &aheadClock{}
	b, _ := s.runWith(t, withImporter(), clock.set)
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso"})
	filled := b.reaches(t, "node-1", hasPod).Volume(redfish.MediaCd)
	pods := b.core(t).CoreV1().Pods("cp1")
	late, err := pods.Get(t.Context(), filled.Name, metav1.GetOptions{})
	require.NoError(t, err)
	b.eject(t, "node-1")
	b.nothingLeft(t)
	late.ObjectMeta = metav1.ObjectMeta{Name: late.Name, Labels: late.Labels, OwnerReferences: late.OwnerReferences}
	_, err = pods.Create(t.Context(), late, metav1.CreateOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool { return len(b.store.PodKeys("cp1")) == 1 }, time.Minute, 5*time.Millisecond)
	b.reconciler.reconcile(t.Context(), clusterKey)
	require.Len(t, b.store.PodKeys("cp1"), 1, "its claim may not have been read yet")
	clock.ahead.Store(int64(model.OrphanAge))
	b.reconciler.reconcile(t.Context(), clusterKey)
	b.nothingLeft(t)
}

func TestAnImporterOfOursGoesWithItsMachine(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	images.holds("/held.iso")
	b, _ := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso"})
	b.reaches(t, "node-1", hasPod)
	require.NoError(t, b.client.Virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	b.nothingLeft(t)
}

// On storage that is local to a node the image has to come to where the machine's disks are.
func TestAnImporterOfOursRunsWhereItsMachineCan(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	t.Cleanup(images.holds("/held.iso"))
	b, _ := s.runWith(t, withImporter())
	_, err := b.client.Virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType,
		[]byte(`{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/arch":"amd64"},"tolerations":[{"operator":"Exists"}]}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	running := b.becomes(t, func(m *model.Machine) bool { return m.IsActive() && m.VMI.Node != "" })
	podOf := func(name string) *corev1.Pod {
		_, err := b.machineNamed(t, name).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso", Verify: new(false)})
		require.NoError(t, err)
		v := b.reaches(t, name, hasPod).Volume(redfish.MediaCd)
		pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), v.Name, metav1.GetOptions{})
		require.NoError(t, err)
		return pod
	}
	off := podOf("node-1")
	require.Equal(t, map[string]string{"kubernetes.io/arch": "amd64", "kubevirt.io/schedulable": "true"}, off.Spec.NodeSelector)
	require.Equal(t, []corev1.Toleration{{Operator: corev1.TolerationOpExists}}, off.Spec.Tolerations)
	require.Equal(t, "node-1-root", off.Spec.Volumes[1].PersistentVolumeClaim.ClaimName)
	on := podOf("node-0")
	require.Len(t, on.Spec.Volumes, 1)
	terms := on.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
	require.Equal(t, []string{running.VMI.Node}, terms[0].MatchFields[0].Values)
}

func TestTwoReplicasRunOneImporterOfOurs(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	b, _ := s.runWith(t, withImporter())
	s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.reaches(t, "node-1", holds(model.MediaReady))
	b.eject(t, "node-1")
	b.nothingLeft(t)
}

func TestWithoutTheRightsAnImporterOfOursIsRefusedWithTheReason(t *testing.T) {
	t.Parallel()
	all := []string{"get", "list", "watch", "create", "update", "patch", "delete"}
	machines := sim.Right{Groups: []string{"kubevirt.io", "subresources.kubevirt.io", "cdi.kubevirt.io"}, Resources: []string{"*"}, Verbs: all}
	core := func(resource string, verbs ...string) sim.Right {
		return sim.Right{Groups: []string{""}, Resources: []string{resource}, Verbs: verbs}
	}
	for name, rights := range map[string][]sim.Right{
		"no pods":           {machines, core("persistentvolumeclaims", all...)},
		"no claims":         {machines, core("persistentvolumeclaims", "list", "watch"), core("pods", all...)},
		"no making of pods": {machines, core("persistentvolumeclaims", all...), core("pods", "list", "watch")},
	} {
		t.Run(name, func(t *testing.T) {
			images := servesSecurely(t)
			s := simulatedWith(t, sim.Options{Delays: quick(), CDI: "1.65", Program: runsImporter, Users: []sim.User{{Name: "system:serviceaccount:a:b", Token: "t", Rights: rights}}})
			s.user = "system:serviceaccount:a:b"
			b, _ := s.runWith(t, withImporter())
			b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
			m := b.reaches(t, "node-1", holds(model.MediaFailed))
			require.Contains(t, m.Medium(redfish.MediaCd).Message, "create and delete on persistentvolumeclaims; list, watch, create and delete on pods")
		})
	}
}

// A replica that has seen the importer go, but not yet that its claim was attached, would empty the disc of a guest.
func TestNoImporterIsStartedForAMediumThatHasChanged(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	release := images.holds("/held.iso")
	b, _ := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso"})
	behind := b.reaches(t, "node-1", hasPod)
	release()
	b.reaches(t, "node-1", func(m *model.Machine) bool { return holds(model.MediaReady)(m) && !hasPod(m) })
	s.wrote()
	require.NoError(t, b.media.Execute(t.Context(), behind, plan.MediaStep{Verb: plan.MediaStartImporter, Device: redfish.MediaCd}))
	require.NotContains(t, s.wrote(), "POST pods")
}

func TestAClaimThatIsMadeAnewIsFilledAnew(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	release := images.holds("/slow.iso")
	b, _ := s.runWith(t, withImporter())
	b.learned(t)
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	v := b.reaches(t, "node-1", hasPod).Volume(redfish.MediaCd)
	heal := s.Faults().Add(sim.Rule{Verb: "patch", Resource: "virtualmachines", Status: 500})
	release()
	b.reaches(t, "node-1", func(m *model.Machine) bool { return m.Volume(redfish.MediaCd).Phase == model.VolumeSucceeded })
	s.Faults().Add(sim.Rule{Resource: "pods", WatchLag: time.Second})
	pvcs := b.core(t).CoreV1().PersistentVolumeClaims("cp1")
	require.NoError(t, pvcs.Delete(t.Context(), v.Name, metav1.DeleteOptions{}))
	b.reaches(t, "node-1", func(m *model.Machine) bool { return hasVolume(m) && m.Volume(redfish.MediaCd).UID != v.UID })
	heal()
	b.reaches(t, "node-1", holds(model.MediaReady))
	pvc, err := pvcs.Get(t.Context(), v.Name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "40979", pvc.Annotations["guest.kubevirt-redfish.io/content-size"], "an empty claim is attached")
}
