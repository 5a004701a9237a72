package e2e

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"slices"
	"strconv"
	"strings"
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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
)

// legacyState is what the legacy implementation leaves on a VM after an insert.
type legacyState struct {
	image string
	// content is the imported image; empty while the import pod runs.
	content string
	// once sets a one-time CD override. power, if set, is a reset that waits for the import.
	once  bool
	power string
	// failed marks the import as failed. The PVC stays attached.
	failed bool
	// isAccepted marks another import, which has no pod yet.
	isAccepted bool
	// noRebootPolicy imitates a KubeVirt that dropped the field.
	noRebootPolicy bool
}

const legacyPVCSuffix = "-bootiso-1700000000-123456"

// apply creates the PVC and pod, then changes the VM in a single update.
func (e legacyState) apply(t testing.TB, virt kubevirtclient.Interface, kube kubernetes.Interface, namespace, name string) {
	t.Helper()
	pvcName, labels := name+legacyPVCSuffix, map[string]string{markers.LegacyOwner: name}
	pvc := &corev1.PersistentVolumeClaim{
		ObjectMeta: metav1.ObjectMeta{Name: pvcName, Labels: labels, Annotations: map[string]string{guest.KeyContent: e.content}},
		Spec: corev1.PersistentVolumeClaimSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Resources:   corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Gi")}},
		},
	}
	if e.content == "" {
		pvc.Annotations = nil
		e.startPod(t, kube, namespace, pvcName, labels)
	}
	_, err := kube.CoreV1().PersistentVolumeClaims(namespace).Create(t.Context(), pvc, metav1.CreateOptions{})
	require.NoError(t, err)
	require.NoError(t, retry.RetryOnConflict(retry.DefaultRetry, func() error {
		vm, err := virt.KubevirtV1().VirtualMachines(namespace).Get(t.Context(), name, metav1.GetOptions{})
		if err == nil {
			e.mutateVM(vm, pvcName)
			_, err = virt.KubevirtV1().VirtualMachines(namespace).Update(t.Context(), vm, metav1.UpdateOptions{})
		}
		return err
	}))
}

func (e legacyState) startPod(t testing.TB, kube kubernetes.Interface, namespace, pvcName string, labels map[string]string) {
	t.Helper()
	_, err := kube.CoreV1().Pods(namespace).Create(t.Context(), &corev1.Pod{
		ObjectMeta: metav1.ObjectMeta{Name: "copy-iso", Labels: labels},
		Spec: corev1.PodSpec{
			SchedulerName: "none", Containers: []corev1.Container{{Name: "copy", Image: "registry.invalid/curl:1"}},
			Volumes: []corev1.Volume{{Name: "iso", VolumeSource: corev1.VolumeSource{
				PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvcName},
			}}},
		},
	}, metav1.CreateOptions{})
	require.NoError(t, err)
}

func (e legacyState) mutateVM(vm *virtv1.VirtualMachine, pvcName string) {
	spec := &vm.Spec.Template.Spec
	annotations, labels := map[string]string{markers.LegacyImage: e.image}, map[string]string{}
	cd := virtv1.Disk{Name: markers.LegacyDisk, DiskDevice: virtv1.DiskDevice{CDRom: &virtv1.CDRomTarget{Bus: virtv1.DiskBusSATA}}}
	if e.once {
		labels[markers.LegacyOnce] = "enabled"
		root := &spec.Domain.Devices.Disks[0]
		maps.Copy(annotations, map[string]string{
			markers.LegacyEnabled: "Once", markers.LegacyTarget: "Cd", markers.LegacyVMI: "", markers.LegacyPolicy: "",
			markers.LegacyOrders: fmt.Sprintf(`[{"diskName":%q,"bootOrder":%d}]`, root.Name, *root.BootOrder),
		})
		cd.BootOrder, root.BootOrder = new(uint(1)), new(uint(2))
		if !e.noRebootPolicy {
			spec.Domain.RebootPolicy = new(virtv1.RebootPolicyTerminate)
		}
	}
	if e.failed {
		annotations["import-failed.redfish/cdrom0"] = "copy-iso"
	} else if e.content == "" {
		labels[markers.LegacyImport] = "copy-iso"
	}
	if e.isAccepted {
		labels[markers.LegacyImport] = "pending-1700000000"
	}
	if e.power != "" {
		labels[markers.LegacyPower] = e.power
	}
	spec.Domain.Devices.Disks = append(spec.Domain.Devices.Disks, cd)
	spec.Volumes = append(spec.Volumes, virtv1.Volume{Name: cd.Name, VolumeSource: virtv1.VolumeSource{
		PersistentVolumeClaim: &virtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: corev1.PersistentVolumeClaimVolumeSource{ClaimName: pvcName}},
	}})
	for key, value := range annotations {
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, key, value)
	}
	for key, value := range labels {
		metav1.SetMetaDataLabel(&vm.ObjectMeta, key, value)
	}
}

// legacyMarkers returns the legacy labels and annotations on vm.
func legacyMarkers(vm *virtv1.VirtualMachine) []string {
	var found []string
	for _, name := range []string{
		markers.LegacyOnce, markers.LegacyImport, markers.LegacyPower, markers.LegacyEnabled, markers.LegacyTarget, markers.LegacyMode,
		markers.LegacyOrders, markers.LegacyVMI, markers.LegacyPolicy, markers.LegacyImage, "import-failed.redfish/cdrom0",
	} {
		_, label := vm.Labels[name]
		_, annotation := vm.Annotations[name]
		if label || annotation {
			found = append(found, name)
		}
	}
	return found
}

func (c *flowClient) waitAdopted(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return len(legacyMarkers(c.vm(t))) == 0 }, "the legacy markers are removed")
}

// requireState checks the reported override and CD drive.
func (c *flowClient) requireState(t *testing.T, boot string, inserted bool) {
	t.Helper()
	require.Contains(t, c.overrideState(t), boot)
	cd := c.Get(t, Admin, cdURI(c.id()))
	require.Equal(t, inserted, cd["Inserted"])
	if inserted {
		require.Equal(t, c.image(), cd["Image"])
	}
}

// adoptionFlows are begun by the legacy implementation and finished by this server.
var adoptionFlows = map[string]func(t *testing.T, c *flowClient){
	"imported image with a one-time override":        adoptOverride,
	"running import with a pending start":            adoptRunningImport,
	"failed import":                                  adoptFailedImport,
	"next import, accepted after a failed one":       adoptAcceptedImport,
	"eject and replace the image of a running VM":    ejectLegacyMedia,
	"insert while the guest still has the old image": insertBesideLegacyMedia,
	"boot another image":                             bootImageOverLegacyMedia,
}

func TestLegacyStateIsAdopted(t *testing.T) {
	t.Parallel()
	for name, run := range adoptionFlows {
		for gates, set := range bothGates {
			t.Run(name+"/"+gates, func(t *testing.T) {
				t.Parallel()
				b, cluster := newTestVM(t, sim.Options{Gates: set}, uefiVM())
				b.Product = Start(t, Config{
					Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
					Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)}, TakeOverAfter: time.Second,
				})
				b.waitCapabilities(t)
				run(t, newFlowClient(t, b, set == nil))
			})
		}
	}
}

func (c *flowClient) applyLegacyState(t *testing.T, e legacyState) {
	t.Helper()
	e.image, e.noRebootPolicy = c.image(), !c.hasRebootPolicy
	e.apply(t, c.virt, c.kube, c.namespace, c.name)
}

func adoptOverride(t *testing.T, c *flowClient) {
	c.applyLegacyState(t, legacyState{content: waitingInstaller, once: true})
	harness.Eventually(t, func() bool { return c.Get(t, Admin, cdURI(c.id()))["Inserted"] == true }, "the server sees the legacy state")
	c.requireState(t, "Once Cd", true)
	c.waitAdopted(t)
	c.requireState(t, "Once Cd", true)
	require.Equal(t, http.StatusNoContent, c.insert(t, c.id(), c.image()).Status, "the image is already inserted")
	require.Equal(t, http.StatusConflict, c.insert(t, c.id(), c.image()+"2").Status)
	c.reset(t, "On")
	c.finishInstall(t, "reboot")
	c.waitBootHistory(t, "new:cdrom0 "+c.rebootPrefix()+"root")
	c.waitOverrideConsumed(t)
	c.requireState(t, "Disabled None", true)
	harness.Eventually(t, func() bool { return strings.Contains(c.bootOrders(t), "root:1 cdrom0:0") }, "the CD has no boot order")
	c.waitRunning(t)
	c.cleanUp(t)
	c.requireState(t, "Disabled None", false)
	require.Equal(t, c.original, *c.vm(t).Spec.Template)
}

func adoptRunningImport(t *testing.T, c *flowClient) {
	c.publish(waitingInstaller)
	release := c.block()
	c.applyLegacyState(t, legacyState{once: true, power: "On"})
	harness.Eventually(t, func() bool { return c.Power(t, Admin, c.id()) == "PoweringOn" }, "the server sees the legacy state")
	c.requireState(t, "Once Cd", true)
	harness.Eventually(t, c.hasWaiters, "the download starts")
	c.waitAdopted(t)
	c.requireState(t, "Once Cd", true)
	require.Equal(t, "PoweringOn", c.Power(t, Admin, c.id()))
	require.Empty(t, c.bootHistory(t), "nothing is booted without the image")
	harness.Eventually(t, func() bool {
		_, err := c.kube.CoreV1().Pods(c.namespace).Get(t.Context(), "copy-iso", metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	}, "the legacy import pod is deleted")
	harness.Eventually(t, func() bool { return len(c.mediaPVCs(t)) == 1 }, "the legacy PVC is deleted")
	release()
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
	c.waitOverrideConsumed(t)
	c.waitRunning(t)
	c.cleanUp(t)
}

func adoptFailedImport(t *testing.T, c *flowClient) {
	c.publish(waitingInstaller)
	c.applyLegacyState(t, legacyState{failed: true})
	harness.Eventually(t, func() bool { return !slices.Contains(legacyMarkers(c.vm(t)), markers.LegacyImage) }, "the state is adopted")
	c.requireState(t, "Disabled None", false)
	require.Empty(t, legacyMarkers(c.vm(t)))
	require.Equal(t, http.StatusAccepted, c.insert(t, c.id(), c.image()).Status, "the image is imported again")
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "On")
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
	harness.Eventually(t, func() bool {
		_, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).Get(t.Context(), c.name+legacyPVCSuffix, metav1.GetOptions{})
		return apierrors.IsNotFound(err)
	}, "the legacy PVC is deleted")
}

// The legacy implementation has answered an InsertMedia, but its worker has not begun.
func adoptAcceptedImport(t *testing.T, c *flowClient) {
	c.publish(waitingInstaller)
	c.applyLegacyState(t, legacyState{failed: true, isAccepted: true, once: true, power: "On"})
	c.waitAdopted(t)
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
}

func ejectLegacyMedia(t *testing.T, c *flowClient) {
	c.reset(t, "On")
	c.waitRunning(t)
	c.publish("live")
	c.applyLegacyState(t, legacyState{content: "live", power: "ForceRestart"})
	harness.Eventually(t, func() bool { return c.Get(t, Admin, cdURI(c.id()))["Inserted"] == true }, "the server sees the legacy state")
	c.eject(t, c.id())
	require.Empty(t, legacyMarkers(c.vm(t)))
	require.Equal(t, c.original, *c.vm(t).Spec.Template)
	require.Equal(t, http.StatusAccepted, c.insert(t, c.id(), c.image()).Status)
	harness.Eventually(t, func() bool {
		_, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).Get(t.Context(), c.name+legacyPVCSuffix, metav1.GetOptions{})
		return apierrors.IsNotFound(err) && len(c.mediaPVCs(t)) == 1
	}, "a new PVC replaces the legacy one")
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "ForceRestart")
	harness.Eventually(t, func() bool { return c.vmiAnnotation(t, guest.KeyProgram) == string(guest.Live) }, "the new one is booted")
	c.cleanUp(t)
}

// startWithLegacyMedia leaves a guest that keeps the legacy PVC from being deleted, and publishes another image.
func (c *flowClient) startWithLegacyMedia(t *testing.T) {
	t.Helper()
	c.applyLegacyState(t, legacyState{content: "data", power: "On"})
	c.waitAdopted(t)
	c.waitRunning(t)
	c.publish("live")
}

func (c *flowClient) requireLegacyMediaReplaced(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return c.vmiAnnotation(t, guest.KeyProgram) == string(guest.Live) }, "the new image is booted")
	harness.Eventually(t, func() bool { return len(c.mediaPVCs(t)) == 1 }, "the legacy PVC is deleted")
	c.cleanUp(t)
}

func insertBesideLegacyMedia(t *testing.T, c *flowClient) {
	c.startWithLegacyMedia(t)
	c.eject(t, c.id())
	require.Equal(t, http.StatusAccepted, c.insert(t, c.id(), c.image()).Status)
	harness.Eventually(t, func() bool { return strings.Contains(c.vm(t).Annotations[markers.MediaCd], `"ready"`) }, "the image is imported")
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "ForceRestart")
	c.requireLegacyMediaReplaced(t)
}

func bootImageOverLegacyMedia(t *testing.T, c *flowClient) {
	c.startWithLegacyMedia(t)
	body := map[string]any{"Image": c.image(), "ResetType": "ForceRestart", "OverwriteData": true}
	response := c.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/"+c.id()+"/Actions/Oem/KubeVirt.BootImage", body)
	require.Equal(t, http.StatusAccepted, response.Status, response.Text)
	c.requireLegacyMediaReplaced(t)
}

// relabelingTransport turns each removal of a legacy label into a new value, as if the legacy implementation were still
// running.
type relabelingTransport struct {
	next http.RoundTripper
	n    *atomic.Int64
}

func (m relabelingTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodPatch {
		return m.next.RoundTrip(r)
	}
	var ops []map[string]any
	if err := json.NewDecoder(r.Body).Decode(&ops); err != nil {
		return nil, err
	}
	for _, op := range ops {
		if op["op"] == "remove" && op["path"] == "/metadata/labels/"+markers.LegacyOnce {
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

// The request is rejected with a reason, and the VM is unchanged.
func TestReappearingLegacyMarkersAreAConflict(t *testing.T) {
	t.Parallel()
	cluster := simcluster.Start(t, sim.Options{Fleet: sim.DefaultFleet()})
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	mark := []byte(`{"metadata":{"labels":{"` + markers.LegacyOnce + `":"x"}}}`)
	_, err = virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-0", types.MergePatchType, mark, metav1.PatchOptions{})
	require.NoError(t, err)
	var marked atomic.Int64
	p := Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "rack", Namespace: "cp1"}}, Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Wrap:          func(next http.RoundTripper) http.RoundTripper { return relabelingTransport{next, &marked} },
		TakeOverAfter: time.Hour, // so that no other work is counted
	})
	before := readVM(t, virt, "cp1", "node-0").Spec
	a := p.Do(t, Admin, http.MethodPost, "/redfish/v1/Systems/cp1.node-0/Actions/ComputerSystem.Reset", map[string]string{"ResetType": "On"})
	require.Equal(t, http.StatusConflict, a.Status, a.Text)
	require.Contains(t, a.Text, "legacy labels and annotations keep changing")
	require.EqualValues(t, 5, marked.Load(), "retries must be bounded")
	require.Equal(t, before, readVM(t, virt, "cp1", "node-0").Spec)
}
