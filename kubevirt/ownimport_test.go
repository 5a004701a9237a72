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
	media := fromHere
	media.Importer.Image = "registry.example.test/kubevirt-redfish:v1"
	return media
}

func (b *Backend) insertUnverified(t *testing.T, device redfish.MediaID, what redfish.Medium) redfish.TaskID {
	t.Helper()
	what.Verify = new(false)
	task, err := b.machineNamed(t, "node-1").InsertMedia(t.Context(), device, what)
	require.NoError(t, err)
	return task
}

// hasPod reports whether an importer of ours works on the CD.
func hasPod(m *machine) bool {
	return m.volume(redfish.MediaCd) != nil && m.volume(redfish.MediaCd).pod != nil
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
		claims, err := core.PersistentVolumeClaims("cp1").List(t.Context(), ours)
		require.NoError(t, err)
		secrets, err := core.Secrets("cp1").List(t.Context(), ours)
		require.NoError(t, err)
		return len(pods.Items)+len(claims.Items)+len(secrets.Items) == 0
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
			media := withImporter()
			tc.media(&media)
			b, _ := s.runWith(t, media)
			task := b.insertUnverified(t, tc.device, redfish.Medium{Image: images.URL + "/a.iso"})
			m := b.reaches(t, "node-1", func(m *machine) bool { return m.medium(tc.device).is(mediaReady) })
			require.Equal(t, redfish.TaskCompleted, b.taskState(t, task))
			v := m.volume(tc.device)
			require.Equal(t, tc.own, v.ours)
			require.Equal(t, volumeSucceeded, v.phase)
			claim, err := b.core(t).CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), v.name, metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, "40979", claim.Annotations["guest.kubevirt-redfish.io/content-size"], "the bytes are there")
			require.Equal(t, redfish.HealthOK, b.device(t, "node-1", tc.device).Status.Health)
			b.reaches(t, "node-1", func(m *machine) bool { return m.volume(tc.device).pod == nil })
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
	require.True(t, b.store.get(key{"cp1", "node-1"}).hold.waiting())
	release()
	b.reaches(t, "node-1", func(m *machine) bool { return m.live() && m.inGuest(redfish.MediaCd) })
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
	pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), m.volume(redfish.MediaCd).name, metav1.GetOptions{})
	require.NoError(t, err)
	require.NotContains(t, pod.String(), "s3cret")
	begin()
	b.reaches(t, "node-1", holds(mediaReady))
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
		m := b.reaches(t, "node-1", holds(mediaFailed))
		require.Contains(t, m.medium(redfish.MediaCd).Message, reason)
		require.NotContains(t, m.medium(redfish.MediaCd).Message, "s3cret")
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
	b.reaches(t, "node-1", func(m *machine) bool {
		why, _ := m.hindered(redfish.MediaCd, time.Now().Add(stallAfter))
		return strings.Contains(why, "does not get on: the source answers 503")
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
	b.reaches(t, "node-1", func(m *machine) bool {
		why, _ := m.hindered(redfish.MediaCd, time.Now().Add(stallAfter))
		return strings.Contains(why, "nodes are available")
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
	first := b.reaches(t, "node-1", hasPod).volume(redfish.MediaCd)
	pods := b.core(t).CoreV1().Pods("cp1")
	_, err := pods.Patch(t.Context(), first.name, types.MergePatchType, []byte(`{"status":{"phase":"Failed","reason":"Evicted","message":"The node was low on resource"}}`), metav1.PatchOptions{}, "status")
	require.NoError(t, err)
	other := func(than string) func(m *machine) bool {
		return func(m *machine) bool {
			v := m.volume(redfish.MediaCd)
			require.NotNil(t, v, "%+v", m.medium(redfish.MediaCd))
			pod := v.pod
			return pod != nil && pod.uid != than && pod.deleted.IsZero()
		}
	}
	second := b.reaches(t, "node-1", other(first.pod.uid)).volume(redfish.MediaCd)
	require.Equal(t, first.uid, second.uid)
	stop() // and what happens while nobody looks is found later
	require.NoError(t, pods.Delete(t.Context(), second.name, metav1.DeleteOptions{}))
	b, _ = s.runWith(t, withImporter())
	third := b.reaches(t, "node-1", other(second.pod.uid)).volume(redfish.MediaCd)
	require.Equal(t, first.uid, third.uid)
	release()
	b.reaches(t, "node-1", holds(mediaReady))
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
	filled := b.reaches(t, "node-1", hasPod).volume(redfish.MediaCd)
	pods := b.core(t).CoreV1().Pods("cp1")
	late, err := pods.Get(t.Context(), filled.name, metav1.GetOptions{})
	require.NoError(t, err)
	b.eject(t, "node-1")
	b.nothingLeft(t)
	late.ObjectMeta = metav1.ObjectMeta{Name: late.Name, Labels: late.Labels, OwnerReferences: late.OwnerReferences}
	_, err = pods.Create(t.Context(), late, metav1.CreateOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool { return len(b.store.podsOf("cp1")) == 1 }, time.Minute, 5*time.Millisecond)
	b.worker.handle(t.Context(), everywhere)
	require.Len(t, b.store.podsOf("cp1"), 1, "its claim may not have been read yet")
	clock.ahead.Store(int64(orphanAge))
	b.worker.handle(t.Context(), everywhere)
	b.nothingLeft(t)
}

func TestAnImporterOfOursGoesWithItsMachine(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	images.holds("/held.iso")
	b, _ := s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso"})
	b.reaches(t, "node-1", hasPod)
	require.NoError(t, b.actor.virt.KubevirtV1().VirtualMachines("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	b.nothingLeft(t)
}

// On storage that is local to a node the image has to come to where the machine's disks are.
func TestAnImporterOfOursRunsWhereItsMachineCan(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	t.Cleanup(images.holds("/held.iso"))
	b, _ := s.runWith(t, withImporter())
	_, err := b.actor.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType,
		[]byte(`{"spec":{"template":{"spec":{"nodeSelector":{"kubernetes.io/arch":"amd64"},"tolerations":[{"operator":"Exists"}]}}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	running := b.becomes(t, func(m *machine) bool { return m.live() && m.vmi.node != "" })
	podOf := func(name string) *corev1.Pod {
		_, err := b.machineNamed(t, name).InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: images.URL + "/held.iso", Verify: new(false)})
		require.NoError(t, err)
		v := b.reaches(t, name, hasPod).volume(redfish.MediaCd)
		pod, err := b.core(t).CoreV1().Pods("cp1").Get(t.Context(), v.name, metav1.GetOptions{})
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
	require.Equal(t, []string{running.vmi.node}, terms[0].MatchFields[0].Values)
}

func TestTwoReplicasRunOneImporterOfOurs(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	b, _ := s.runWith(t, withImporter())
	s.runWith(t, withImporter())
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/a.iso"})
	b.reaches(t, "node-1", holds(mediaReady))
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
			m := b.reaches(t, "node-1", holds(mediaFailed))
			require.Contains(t, m.medium(redfish.MediaCd).Message, "create, delete of persistentvolumeclaims; list, watch, create, delete of pods")
		})
	}
}

// What runs beside machines of others may do nothing but fill its volume, near the machine.
func TestThePodOfAnImporterIsConfined(t *testing.T) {
	media := withImporter()
	media.Importer.Proxy = map[string]string{"HTTPS_PROXY": "http://proxy.example.test"}
	b := backendOn(t, "http://127.0.0.1:0", machineFor("off"))
	b.SetMedia(media)
	v := &volumeRecord{identity: identity{key: key{"cp1", "kubevirt-redfish-x"}}, owner: key{"cp1", "node-0"}, ownerUID: "vm-1", bytes: 110 << 20}
	where := &placement{NodeSelector: map[string]string{"zone": "a"}, claims: []string{"root"}}
	pod, err := b.media.Load().importerPod(v, &medium{Image: "https://img.example.test/a.iso", UserName: "me"}, where)
	require.NoError(t, err)
	spec, c := &pod.Spec, &pod.Spec.Containers[0]
	require.True(t, *spec.SecurityContext.RunAsNonRoot)
	require.Equal(t, corev1.SeccompProfileTypeRuntimeDefault, spec.SecurityContext.SeccompProfile.Type)
	require.NotNil(t, spec.SecurityContext.FSGroup)
	require.False(t, *spec.AutomountServiceAccountToken)
	require.False(t, *c.SecurityContext.AllowPrivilegeEscalation)
	require.True(t, *c.SecurityContext.ReadOnlyRootFilesystem)
	require.Equal(t, []corev1.Capability{"ALL"}, c.SecurityContext.Capabilities.Drop)
	require.NotEmpty(t, c.Resources.Requests)
	require.NotEmpty(t, c.Resources.Limits)
	require.Equal(t, media.Importer.Image, c.Image)
	require.Equal(t, []string{"import", "--to", "/disk/disk.img", "--message-to", "/dev/termination-log"}, c.Args)
	require.Equal(t, map[string]string{"zone": "a"}, spec.NodeSelector)
	require.Len(t, spec.Volumes, 2, "the machine's disk, for the scheduler")
	require.Equal(t, []corev1.VolumeMount{{Name: "image", MountPath: "/disk"}}, c.VolumeMounts, "which the importer does not get")
	require.Equal(t, "VirtualMachine", pod.OwnerReferences[0].Kind)
	values := map[string]string{}
	for _, e := range c.Env {
		if e.ValueFrom != nil {
			values[e.Name] = e.ValueFrom.SecretKeyRef.Name + "/" + e.ValueFrom.SecretKeyRef.Key
			continue
		}
		values[e.Name] = e.Value
	}
	require.Equal(t, "kubevirt-redfish-x/secretKey", values[importer.EnvPassword])
	require.Equal(t, "http://proxy.example.test", values["HTTPS_PROXY"])
	require.Equal(t, "104857600", values[importer.EnvLimit], "the file system needs a part of the volume")
	v.block = true
	pod, err = b.media.Load().importerPod(v, &medium{Image: "https://img.example.test/a.iso"}, where)
	require.NoError(t, err)
	require.Equal(t, []corev1.VolumeDevice{{Name: "image", DevicePath: "/dev/import"}}, pod.Spec.Containers[0].VolumeDevices)
	require.Equal(t, "/dev/import", pod.Spec.Containers[0].Args[2])
	require.Empty(t, pod.Spec.Containers[0].VolumeMounts)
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
	b.reaches(t, "node-1", func(m *machine) bool { return holds(mediaReady)(m) && !hasPod(m) })
	s.wrote()
	require.NoError(t, b.beginFilling(t.Context(), behind, redfish.MediaCd))
	require.NotContains(t, s.wrote(), "POST pods")
}

func TestAClaimThatIsMadeAnewIsFilledAnew(t *testing.T) {
	t.Parallel()
	images, s := servesSecurely(t), simulatedWith(t, needsImporter())
	release := images.holds("/slow.iso")
	b, _ := s.runWith(t, withImporter())
	b.learned(t)
	b.insertUnverified(t, redfish.MediaCd, redfish.Medium{Image: images.URL + "/slow.iso"})
	v := b.reaches(t, "node-1", hasPod).volume(redfish.MediaCd)
	heal := s.Faults().Add(sim.Rule{Verb: "patch", Resource: "virtualmachines", Status: 500})
	release()
	b.reaches(t, "node-1", func(m *machine) bool { return m.volume(redfish.MediaCd).phase == volumeSucceeded })
	s.Faults().Add(sim.Rule{Resource: "pods", WatchLag: time.Second})
	claims := b.core(t).CoreV1().PersistentVolumeClaims("cp1")
	require.NoError(t, claims.Delete(t.Context(), v.name, metav1.DeleteOptions{}))
	b.reaches(t, "node-1", func(m *machine) bool { return hasVolume(m) && m.volume(redfish.MediaCd).uid != v.uid })
	heal()
	b.reaches(t, "node-1", holds(mediaReady))
	claim, err := claims.Get(t.Context(), v.name, metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "40979", claim.Annotations["guest.kubevirt-redfish.io/content-size"], "an empty claim is attached")
}
