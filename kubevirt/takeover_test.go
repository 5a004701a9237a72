package kubevirt

import (
	"fmt"
	"net/http"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// predecessor is the earlier product, or somebody else who changes node-1, and a replica of ours, of which the clock
// goes on when the test lets it.
type predecessor struct {
	*replicas
	b     *Backend
	ahead atomic.Int64
	virt  kubevirtclient.Interface
	kube  kubernetes.Interface
}

func succeed(t *testing.T) *predecessor {
	t.Helper()
	p := &predecessor{replicas: simulatedWith(t, sim.Options{Delays: quick()})}
	p.b, _ = p.runWith(t, fromHere, func(o *Options) {
		o.Now = func() time.Time { return time.Now().Add(time.Duration(p.ahead.Load())) }
	})
	p.virt, p.kube = kubevirtclient.NewForConfigOrDie(p.RESTConfig()), kubernetes.NewForConfigOrDie(p.RESTConfig())
	return p
}

// writes changes node-1, and waits until our replica has seen it and done what follows at once.
func (p *predecessor) writes(t *testing.T, patch string) {
	t.Helper()
	vm, err := p.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(t, err)
	version, err := strconv.ParseUint(vm.ResourceVersion, 10, 64)
	require.NoError(t, err)
	p.b.reaches(t, "node-1", func(m *model.Machine) bool { return m.VM.ResourceVersion >= version })
	p.b.reconciler.reconcile(t.Context(), model.Key{Namespace: "cp1", Name: "node-1"}) // as its worker does some time
}

// passes lets time pass, and something happen that has nothing to do with the marks.
func (p *predecessor) passes(t *testing.T, d time.Duration) {
	t.Helper()
	p.ahead.Add(int64(d))
	p.writes(t, fmt.Sprintf(`{"metadata":{"annotations":{"touched":"%d"}}}`, p.ahead.Load()))
}

const continuousHdd = `{"metadata":{"annotations":{"redfish.boot.source.override.enabled":"Continuous","redfish.boot.source.override.target":"Hdd"}}}`

// Marks are taken over when they have not changed for a minute, in one call; as often as an earlier product that is
// still there writes them, it has a minute.
func TestMarksAreTakenOverAfterAMinute(t *testing.T) {
	p := succeed(t)
	for range 3 {
		p.writes(t, continuousHdd)
		p.passes(t, 30*time.Second) // and what it takes the test to come here
		require.Empty(t, p.wrote())
		p.passes(t, 31*time.Second)
		p.b.reaches(t, "node-1", func(m *model.Machine) bool {
			return m.LegacySince.IsZero() && m.Boot != nil && m.Boot.Target == redfish.BootHdd
		})
		p.hasWritten(t, "PATCH virtualmachines")
		p.passes(t, time.Minute)
		require.Empty(t, p.wrote(), "once")
		p.writes(t, `{"metadata":{"annotations":{"`+markers.Boot+`":null}}}`)
	}
}

// Replicas that take over at the same time do it once.
func TestReplicasTakeOverOnce(t *testing.T) {
	t.Parallel()
	p := &predecessor{replicas: simulatedWith(t, sim.Options{Delays: quick()})}
	soon := func(o *Options) { o.TakeOverAfter = time.Millisecond }
	p.b, _ = p.runWith(t, fromHere, soon)
	other, _ := p.runWith(t, fromHere, soon)
	p.virt = kubevirtclient.NewForConfigOrDie(p.RESTConfig())
	p.writes(t, continuousHdd)
	for _, b := range []*Backend{p.b, other} {
		b.reaches(t, "node-1", func(m *model.Machine) bool { return m.LegacySince.IsZero() && m.Boot != nil })
		b.reconciler.reconcile(t.Context(), model.Key{Namespace: "cp1", Name: "node-1"})
	}
	p.hasWritten(t, "PATCH virtualmachines")
}

// What a client asks of us wins at once, whatever it is about, and the marks go with it.
func TestRequestsTakeOverAtOnce(t *testing.T) {
	requests := map[string]func(m redfish.Machine) error{
		"boot": func(m redfish.Machine) error {
			return m.Configure(t.Context(), redfish.Change{Enabled: new(redfish.BootDisabled)})
		},
		"off":    func(m redfish.Machine) error { _, err := m.Reset(t.Context(), redfish.ResetForceOff); return err },
		"eject":  func(m redfish.Machine) error { return m.EjectMedia(t.Context(), redfish.MediaCd) },
		"verify": func(m redfish.Machine) error { return m.VerifyMedia(t.Context(), redfish.MediaCd, false) },
		"insert": func(m redfish.Machine) error {
			_, err := m.InsertMedia(t.Context(), redfish.MediaUSB, redfish.Medium{Image: modeltest.ImageURL})
			return err
		},
	}
	for name, request := range requests {
		t.Run(name, func(t *testing.T) {
			p := succeed(t)
			p.writes(t, continuousHdd)
			p.writes(t, `{"metadata":{"labels":{"`+markers.EarlierPower+`":"On"}}}`)
			m, err := p.b.Machine(modeltest.Principal("cp1"), "cp1.node-1")
			require.NoError(t, err)
			require.Equal(t, redfish.PowerPoweringOn, m.Describe().Power)
			require.Equal(t, redfish.BootContinuous, m.Describe().Boot.Enabled)
			require.NoError(t, request(m))
			vm, err := p.virt.KubevirtV1().VirtualMachines("cp1").Get(t.Context(), "node-1", metav1.GetOptions{})
			require.NoError(t, err)
			require.NotContains(t, vm.Labels, markers.EarlierPower)
			require.NotContains(t, vm.Annotations, markers.EarlierEnabled)
			if name == "off" {
				require.NotContains(t, vm.Annotations, markers.PowerOn)
				require.Equal(t, []string{"PATCH virtualmachines"}, p.wrote(), "it is off, and is not started")
			}
			if name == "boot" {
				require.Contains(t, vm.Annotations[markers.Boot], `"Disabled"`)
			}
		})
	}
}

// ejects is an eject of the earlier product's image, and waits until that has been done with.
func (p *predecessor) ejects(t *testing.T, pvc string) {
	t.Helper()
	ejected := fmt.Sprintf("%q", `{"v":1,"id":"a","insert":1,"state":"empty","since":"2026-01-01T00:00:00Z","earlier":"`+pvc+`"}`)
	p.writes(t, `{"metadata":{"annotations":{"`+markers.MediaCd+`":`+ejected+`}}}`)
	p.b.reaches(t, "node-1", func(m *model.Machine) bool { return m.Medium(redfish.MediaCd).LegacyPVCName() == "" })
}

// Of the pods that use the claim of an ejected image only those go that the earlier product has made for the machine.
func TestPodsOfOthersStayWhenAClaimOfTheEarlierProductGoes(t *testing.T) {
	const pvc = "node-1-bootiso-1700000000-123456"
	p := succeed(t)
	_, err := p.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: pvc},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
	pods := p.kube.CoreV1().Pods("cp1")
	for name, of := range map[string]string{"copies": "node-1", "reads": "node-0", "looks": ""} {
		_, err := pods.Create(t.Context(), &corev1.Pod{
			ObjectMeta: metav1.ObjectMeta{Name: name, Labels: map[string]string{markers.EarlierOwner: of}},
			Spec: corev1.PodSpec{
				SchedulerName: "none", Containers: []corev1.Container{{Name: "c", Image: "registry.invalid/c:1"}},
				Volumes: []corev1.Volume{{Name: "iso", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvc}}}},
			},
		}, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	p.ejects(t, pvc)
	for name, stays := range map[string]bool{"copies": false, "reads": true, "looks": true} {
		pod, err := pods.Get(t.Context(), name, metav1.GetOptions{})
		require.True(t, err == nil || apierrors.IsNotFound(err), err)
		require.Equal(t, stays, err == nil && pod.DeletionTimestamp == nil, name)
	}
}

// An ejected image of the earlier product goes with its claim; a claim of somebody else, or one that the service may
// not remove, stays.
func TestEjectedClaimOfTheEarlierProductGoes(t *testing.T) {
	const named = "node-1-bootiso-1700000000-123456"
	owner := func(name string) map[string]string { return map[string]string{markers.EarlierOwner: name} }
	tests := map[string]struct {
		claim   string
		labels  map[string]string
		deny    string
		refuses bool
		stays   bool
	}{
		"by its name":             {claim: named},
		"by its label":            {claim: "copy", labels: owner("node-1")},
		"of another machine":      {claim: "copy", labels: owner("node-0"), stays: true},
		"named so, but another's": {claim: named, labels: owner("node-0"), stays: true},
		"of a longer name":        {claim: "node-1-bootiso-a-bootiso-1700000000-123456", stays: true},
		"named nearly so":         {claim: "node-1-bootiso-of-mine", stays: true},
		"protected by somebody":   {claim: named, refuses: true, stays: true},
		"of the user":             {claim: "copy", stays: true},
		"no right to remove it":   {claim: named, deny: "persistentvolumeclaims", stays: true},
		"no right to see the pod": {claim: named, deny: "pods", stays: true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			p := succeed(t)
			pvcs := p.kube.CoreV1().PersistentVolumeClaims("cp1")
			_, err := pvcs.Create(t.Context(), &corev1.PersistentVolumeClaim{
				ObjectMeta: metav1.ObjectMeta{Name: tc.claim, Labels: tc.labels},
				Spec: corev1.PersistentVolumeClaimSpec{
					AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
					Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
				},
			}, metav1.CreateOptions{})
			require.NoError(t, err)
			if tc.deny != "" {
				p.Faults().Add(sim.Rule{Resource: tc.deny, Verb: "delete", Deny: true})
				p.Faults().Add(sim.Rule{Resource: tc.deny, Verb: "get", Deny: true})
				p.Faults().Add(sim.Rule{Resource: tc.deny, Verb: "list", Deny: true})
			}
			if tc.refuses {
				p.Faults().Add(sim.Rule{Resource: "persistentvolumeclaims", Verb: "delete", Status: http.StatusUnprocessableEntity})
			}
			p.ejects(t, tc.claim)
			if tc.deny != "" {
				p.Faults().Clear()
			}
			goes := func() bool {
				pvc, err := pvcs.Get(t.Context(), tc.claim, metav1.GetOptions{})
				return apierrors.IsNotFound(err) || err == nil && pvc.DeletionTimestamp != nil
			}
			require.Equal(t, !tc.stays, goes())
			require.Equal(t, tc.deny == "", p.b.permissions.ShouldTry(kubeapi.DeleteLegacyMedia, "cp1"))
		})
	}
}
