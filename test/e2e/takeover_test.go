package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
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
	"k8s.io/client-go/util/retry"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// earlier is what the earlier product has left of an insertion: an image in its CD, or on its way there.
type earlier struct {
	image string
	// content is what has been imported; empty while a pod imports it.
	content string
	// once is an override for one boot from the CD, power a reset that waits for the import; empty without.
	once  bool
	power string
	// older is left on a KubeVirt without the reboot policy, which has dropped it.
	older bool
}

const earlierNumber = "-bootiso-1700000000-123456"

// leaveOn puts it on a machine, with its claim and its pod, in one call as far as the machine is concerned.
func (e earlier) leaveOn(t testing.TB, virt kubevirtclient.Interface, kube kubernetes.Interface, namespace, name string) {
	t.Helper()
	claim, labels := name+earlierNumber, map[string]string{markers.EarlierOwner: name}
	pvc := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: claim, Labels: labels, Annotations: map[string]string{guest.KeyContent: e.content}},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}
	if e.content == "" {
		pvc.Annotations = nil
		e.startPod(t, kube, namespace, claim, labels)
	}
	_, err := kube.CoreV1().PersistentVolumeClaims(namespace).Create(t.Context(), pvc, metav1.CreateOptions{})
	require.NoError(t, err)
	require.NoError(t, retry.RetryOnConflict(retry.DefaultRetry, func() error {
		vm, err := virt.KubevirtV1().VirtualMachines(namespace).Get(t.Context(), name, metav1.GetOptions{})
		if err == nil {
			e.mark(vm, claim)
			_, err = virt.KubevirtV1().VirtualMachines(namespace).Update(t.Context(), vm, metav1.UpdateOptions{})
		}
		return err //nolint:wrapcheck // told apart by its kind
	}))
}

func (e earlier) startPod(t testing.TB, kube kubernetes.Interface, namespace, claim string, labels map[string]string) {
	t.Helper()
	_, err := kube.CoreV1().Pods(namespace).Create(t.Context(), &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "copy-iso", Labels: labels},
		Spec: corev1.PodSpec{
			SchedulerName: "none", Containers: []corev1.Container{{Name: "copy", Image: "registry.invalid/curl:1"}},
			Volumes: []corev1.Volume{{Name: "iso", VolumeSource: corev1.VolumeSource{
				PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim},
			}}},
		},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}

func (e earlier) mark(vm *virtv1.VirtualMachine, claim string) {
	spec := &vm.Spec.Template.Spec
	notes, labels := map[string]string{markers.EarlierImage: e.image}, map[string]string{}
	cd := virtv1.Disk{Name: markers.EarlierDisk, DiskDevice: virtv1.DiskDevice{CDRom: &virtv1.CDRomTarget{Bus: virtv1.DiskBusSATA}}}
	if e.once {
		labels[markers.EarlierOnce] = "enabled"
		root := &spec.Domain.Devices.Disks[0]
		maps.Copy(notes, map[string]string{
			markers.EarlierEnabled: "Once", markers.EarlierTarget: "Cd", markers.EarlierInstance: "", markers.EarlierPolicy: "",
			markers.EarlierOrders: fmt.Sprintf(`[{"diskName":%q,"bootOrder":%d}]`, root.Name, *root.BootOrder),
		})
		cd.BootOrder, root.BootOrder = new(uint(1)), new(uint(2))
		if !e.older {
			spec.Domain.RebootPolicy = new(virtv1.RebootPolicyTerminate)
		}
	}
	if e.content == "" {
		labels[markers.EarlierImport] = "copy-iso"
	}
	if e.power != "" {
		labels[markers.EarlierPower] = e.power
	}
	spec.Domain.Devices.Disks = append(spec.Domain.Devices.Disks, cd)
	spec.Volumes = append(spec.Volumes, virtv1.Volume{Name: cd.Name, VolumeSource: virtv1.VolumeSource{
		PersistentVolumeClaim: &virtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}},
	}})
	for key, value := range notes {
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, key, value)
	}
	for key, value := range labels {
		metav1.SetMetaDataLabel(&vm.ObjectMeta, key, value)
	}
}

// earlierMarks are the labels and annotations of the earlier product on a machine.
func earlierMarks(vm *virtv1.VirtualMachine) []string {
	var found []string
	for _, name := range []string{
		markers.EarlierOnce, markers.EarlierImport, markers.EarlierPower, markers.EarlierEnabled, markers.EarlierTarget, markers.EarlierMode,
		markers.EarlierOrders, markers.EarlierInstance, markers.EarlierPolicy, markers.EarlierImage,
	} {
		_, label := vm.Labels[name]
		_, annotation := vm.Annotations[name]
		if label || annotation {
			found = append(found, name)
		}
	}
	return found
}

// takenOver waits until nothing says any more that the earlier product was there.
func (c *client) takenOver(t *testing.T) {
	t.Helper()
	eventually(t, "the marks are taken over", func() bool { return len(earlierMarks(c.vm(t))) == 0 })
}

// shows requires what a client reads of a pending override and of the CD.
func (c *client) shows(t *testing.T, boot string, inserted bool) {
	t.Helper()
	require.Contains(t, c.boot(t), boot)
	cd := c.Get(t, Admin, cdOf(c.id()))
	require.Equal(t, inserted, cd["Inserted"])
	if inserted {
		require.Equal(t, c.image(), cd["Image"])
	}
}

// takeovers are flows that the earlier product has begun and ours ends.
var takeovers = map[string]func(t *testing.T, c *client){
	"insert, once; now On; boots the CD of then, installs, reboots; boots the disk; eject removes it": armedBefore,
	"insert, once, On, and its import ends only now":                                                  importingBefore,
	"insert of a running machine; it is ejected at once, and another is inserted":                     ejectedAtOnce,
}

func TestTakeovers(t *testing.T) {
	t.Parallel()
	for name, play := range takeovers {
		for gates, set := range bothGates {
			t.Run(name+"/"+gates, func(t *testing.T) {
				t.Parallel()
				b, cluster := installable(t, sim.Options{Gates: set}, uefi())
				b.Product = Start(t, Config{
					Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
					Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, TakeOverAfter: time.Second,
				})
				b.learned(t)
				play(t, newClient(t, b, set == nil))
			})
		}
	}
}

// had leaves on the machine what the earlier product has.
func (c *client) had(t *testing.T, e earlier) {
	t.Helper()
	e.image, e.older = c.image(), !c.terminates
	e.leaveOn(t, c.virt, c.kube, c.namespace, c.name)
}

func armedBefore(t *testing.T, c *client) {
	c.had(t, earlier{content: "installer after=1s then=reboot", once: true})
	eventually(t, "it is seen", func() bool { return c.Get(t, Admin, cdOf(c.id()))["Inserted"] == true })
	c.shows(t, "Once Cd", true)
	c.takenOver(t)
	c.shows(t, "Once Cd", true)
	require.Equal(t, http.StatusNoContent, c.insert(t, c.id(), c.image()).Status, "the same is in")
	require.Equal(t, http.StatusConflict, c.insert(t, c.id(), c.image()+"2").Status)
	c.reset(t, "On")
	c.booting(t, "new:cdrom0 "+c.rebooting()+"root")
	c.spent(t)
	c.shows(t, "Disabled None", true)
	require.Contains(t, c.orders(t), "root:1 cdrom0:0")
	c.up(t)
	c.cleanUp(t)
	c.shows(t, "Disabled None", false)
	require.Equal(t, c.user, *c.vm(t).Spec.Template)
}

func importingBefore(t *testing.T, c *client) {
	c.publish("installer after=1s then=reboot")
	release := c.hold()
	c.had(t, earlier{once: true, power: "On"})
	eventually(t, "it is seen", func() bool { return c.Power(t, Admin, c.id()) == "PoweringOn" })
	c.shows(t, "Once Cd", true)
	eventually(t, "the image is asked for", c.wanted)
	c.takenOver(t)
	c.shows(t, "Once Cd", true)
	require.Equal(t, "PoweringOn", c.Power(t, Admin, c.id()))
	require.Empty(t, c.boots(t), "nothing is booted without the image")
	eventually(t, "what imported is gone", func() bool {
		_, err := c.kube.CoreV1().Pods(c.namespace).Get(t.Context(), "copy-iso", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	})
	eventually(t, "its claim is gone", func() bool { return len(c.claims(t)) == 1 })
	release()
	c.comes(t, "on:cd", "reboot:root")
	c.spent(t)
	c.up(t)
	c.cleanUp(t)
}

func ejectedAtOnce(t *testing.T, c *client) {
	c.reset(t, "On")
	c.up(t)
	c.publish("live")
	c.had(t, earlier{content: "live", power: "ForceRestart"})
	eventually(t, "it is seen", func() bool { return c.Get(t, Admin, cdOf(c.id()))["Inserted"] == true })
	c.eject(t, c.id())
	require.Empty(t, earlierMarks(c.vm(t)))
	require.Equal(t, c.user, *c.vm(t).Spec.Template)
	require.Equal(t, http.StatusAccepted, c.insert(t, c.id(), c.image()).Status)
	eventually(t, "the old claim is gone, the new one is there", func() bool {
		_, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).Get(t.Context(), c.name+earlierNumber, metav1.GetOptions{})
		return apierrors.IsNotFound(err) && len(c.claims(t)) == 1
	})
	c.arm(t, "Once", "Cd")
	c.reset(t, "ForceRestart")
	eventually(t, "the new one is booted", func() bool { return c.annotation(t, guest.KeyProgram) == string(guest.Live) })
	c.cleanUp(t)
}

// remarking is somebody who marks the machine anew with each change that takes the mark away, so that nobody ever sees it
// without one.
type remarking struct {
	next http.RoundTripper
	n    *atomic.Int64 // how often
}

func (m remarking) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodPatch {
		return m.next.RoundTrip(r)
	}
	var ops []map[string]any
	if err := json.NewDecoder(r.Body).Decode(&ops); err != nil {
		return nil, err
	}
	for _, op := range ops {
		if op["op"] == "remove" && op["path"] == "/metadata/labels/"+markers.EarlierOnce {
			op["op"], op["value"] = "replace", strconv.FormatInt(m.n.Add(1), 10)
		}
	}
	text, err := json.Marshal(ops)
	if err != nil {
		return nil, err
	}
	r = r.Clone(r.Context())
	r.Body, r.ContentLength = io.NopCloser(bytes.NewReader(text)), int64(len(text))
	return m.next.RoundTrip(r)
}

// Where somebody else marks the machine again each time, requests are refused with a reason, and the machine is left alone.
func TestMarksThatComeBackEachTimeAreAConflict(t *testing.T) {
	t.Parallel()
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: sim.DefaultFleet()})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	mark := []byte(`{"metadata":{"labels":{"` + markers.EarlierOnce + `":"x"}}}`)
	_, err = virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType, mark, metav1.PatchOptions{})
	require.NoError(t, err)
	var marked atomic.Int64
	p := Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "rack", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Wrap:          func(next http.RoundTripper) http.RoundTripper { return remarking{next, &marked} },
		TakeOverAfter: time.Hour, // so that no other work is counted
	})
	before := vmOf(t, virt, "cp1", "node-0").Spec
	a := p.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
	require.Equal(t, http.StatusConflict, a.Status, a.Text)
	require.Contains(t, a.Text, "Somebody goes on marking the machine")
	require.EqualValues(t, 5, marked.Load(), "it is tried again, and not for ever")
	require.Equal(t, before, vmOf(t, virt, "cp1", "node-0").Spec)
}
