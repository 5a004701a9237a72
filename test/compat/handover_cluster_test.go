package compat

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	virtv1 "kubevirt.io/api/core/v1"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	virtclient "kubevirt.io/client-go/kubevirt/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	handoverSystem = "/redfish/v1/Systems/cp1.node-0"
	holdAnnotation = markers.Prefix + "hold-off"
)

// handoverVM is off. Its guest ignores ACPI, so a shutdown lasts until the test ends it.
const handoverVM = `
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata: {name: node-0, namespace: cp1}
spec:
  runStrategy: %s
  template:
    metadata: {annotations: {guest.kubevirt-redfish.io/ignore-acpi: "true"}}
    spec:
      terminationGracePeriodSeconds: 3600
      domain:
        memory: {guest: 1Gi}
        devices: {disks: [{name: root, bootOrder: 1, disk: {bus: virtio}}]}
      volumes: [{name: root, containerDisk: {image: "os:test"}}]`

// handover is a simulated cluster with the VM cp1/node-0, and one replica at a time.
type handover struct {
	*testing.T
	cluster *sim.Server
	vms     virtclient.VirtualMachineInterface
	vmis    virtclient.VirtualMachineInstanceInterface
	guests  guestHistory

	replica harness.Server
	gate    *writeGate // of the current replica
	// monitors has the paths of the tasks that requests have returned.
	monitors []string

	// image is a URL whose import lasts until finishDownload.
	image          string
	finishDownload func()
}

func startHandover(t *testing.T, strategy virtv1.VirtualMachineRunStrategy, released harness.Program) *handover {
	t.Helper()
	if strategy == virtv1.RunStrategyAlways {
		strategy = virtv1.RunStrategyHalted // becomes Always at the first start
	}
	fleet, err := sim.ParseFleet(strings.NewReader(fmt.Sprintf(handoverVM, strategy)))
	require.NoError(t, err)
	cluster, err := sim.Start(t.Context(), sim.Options{Fleet: fleet})
	require.NoError(t, err)
	t.Cleanup(cluster.Close)
	virt, err := kubevirtclient.NewForConfig(cluster.RESTConfig())
	require.NoError(t, err)
	image, finishDownload := harness.HoldDownloads(harness.GuestImage("live").Unshared())
	h := &handover{
		T: t, cluster: cluster,
		image: harness.Serve(t, image).URL + "/a.iso", finishDownload: finishDownload,
		vms: virt.KubevirtV1().VirtualMachines("cp1"), vmis: virt.KubevirtV1().VirtualMachineInstances("cp1"),
	}
	h.guests.watch(t, h.vmis)
	h.startReplica(released)
	return h
}

func (h *handover) startReplica(program harness.Program) {
	h.gate = &writeGate{next: harness.APIProxy(h.T, h.cluster.RESTConfig()), vms: h.vms}
	kubeconfig := harness.KubeconfigFile(h.T, &rest.Config{Host: harness.Serve(h.T, h.gate).URL})
	h.replica = program.Serve(h.T, nil, "--config", harness.File(h.T, rollingUpdateConfig), "--kubeconfig", kubeconfig)
}

// replaceReplica kills the released replica, unless that has happened, and starts a new one.
func (h *handover) replaceReplica() {
	h.replica.Kill()
	h.startReplica(harness.Product(h.T))
}

func (h *handover) request(method, path string, body any) {
	h.Helper()
	response := h.replica.With(admin).Do(h.T, method+" "+handoverSystem+path, body)
	require.Contains(h.T, []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}, response.Status, response.Text)
	if response.Status == http.StatusAccepted {
		h.monitors = append(h.monitors, response.Header.Get("Location"))
	}
}

func (h *handover) reset(resetType string) {
	h.request(http.MethodPost, "/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
}

func (h *handover) override(enabled, target string) {
	h.request(http.MethodPatch, "", map[string]any{"Boot": map[string]string{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}})
}

func (h *handover) powerState() any {
	return h.replica.With(admin).Do(h.T, "GET "+handoverSystem, nil).Body["PowerState"]
}

func (h *handover) vm() *virtv1.VirtualMachine {
	vm, err := h.vms.Get(h.Context(), "node-0", metav1.GetOptions{})
	require.NoError(h.T, err)
	return vm
}

func (h *handover) vmi() *virtv1.VirtualMachineInstance {
	vmi, err := h.vmis.Get(h.Context(), "node-0", metav1.GetOptions{})
	require.NoError(h.T, err)
	return vmi
}

func (h *handover) patchVM(patch string) {
	_, err := h.vms.Patch(h.Context(), "node-0", types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	require.NoError(h.T, err)
}

// tellGuest takes a value of [guest.KeyDo].
func (h *handover) tellGuest(action string) {
	patch := fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q}}}`, guest.KeyDo, action)
	_, err := h.vmis.Patch(h.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(h.T, err)
}

func (h *handover) waitForGuest(device string) {
	h.Helper()
	h.until("a guest boots from "+device, func() bool { return slices.Contains(h.guests.bootDevices(), device) })
}

func (h *handover) until(what string, condition func() bool) {
	h.Helper()
	harness.Eventually(h.T, condition, what)
}

// writeGate passes a replica's requests to the API server. Unlike a signal, it can end the writes at an exact point.
type writeGate struct {
	next http.Handler
	vms  virtclient.VirtualMachineInterface

	mutex  sync.Mutex // held during a write
	isLast func(*virtv1.VirtualMachine) bool
	closed bool
}

// closeAfter refuses all writes after the one that leaves the VM in such a state.
func (g *writeGate) closeAfter(isLast func(*virtv1.VirtualMachine) bool) {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	g.isLast = isLast
}

func (g *writeGate) isClosed() bool {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	return g.closed
}

func (g *writeGate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodGet {
		g.next.ServeHTTP(w, r)
		return
	}
	g.mutex.Lock()
	defer g.mutex.Unlock()
	if g.closed {
		http.Error(w, "the replica is about to be killed", http.StatusServiceUnavailable)
		return
	}
	g.next.ServeHTTP(w, r)
	if g.isLast != nil {
		vm, err := g.vms.Get(context.WithoutCancel(r.Context()), "node-0", metav1.GetOptions{})
		g.closed = err == nil && g.isLast(vm)
	}
}

// guestHistory records every VMI, however briefly it exists.
type guestHistory struct {
	mutex   sync.Mutex
	uids    []types.UID
	devices []string // for each of uids; "" until its guest has booted
}

func (g *guestHistory) watch(t *testing.T, vmis virtclient.VirtualMachineInstanceInterface) {
	t.Helper()
	watcher, err := vmis.Watch(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	var reader sync.WaitGroup
	t.Cleanup(reader.Wait) // the watch ends with the test's context
	reader.Go(func() {
		for event := range watcher.ResultChan() {
			if vmi, ok := event.Object.(*virtv1.VirtualMachineInstance); ok {
				g.record(vmi)
			}
		}
	})
}

func (g *guestHistory) record(vmi *virtv1.VirtualMachineInstance) {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	if !slices.Contains(g.uids, vmi.UID) {
		g.uids = append(g.uids, vmi.UID)
		g.devices = append(g.devices, "")
	}
	if device := vmi.Annotations[guest.KeyBootedFrom]; device != "" {
		g.devices[slices.Index(g.uids, vmi.UID)] = device
	}
}

func (g *guestHistory) has(uid types.UID) bool {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	return slices.Contains(g.uids, uid)
}

func (g *guestHistory) bootDevices() []string {
	g.mutex.Lock()
	defer g.mutex.Unlock()
	return slices.Clone(g.devices)
}
