package compat

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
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

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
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

// serveFunc starts a replica of one build.
type serveFunc func(t *testing.T, args ...string) (*e2e.Process, e2e.Endpoint)

func newServer(t *testing.T, args ...string) (*e2e.Process, e2e.Endpoint) {
	return e2e.Serving(t, nil, args...)
}

func releasedServer(program string) serveFunc {
	return func(t *testing.T, args ...string) (*e2e.Process, e2e.Endpoint) {
		return e2e.ServingProgram(t, program, nil, args...)
	}
}

// handover is a simulated cluster with the VM cp1/node-0, and one replica at a time.
type handover struct {
	*testing.T
	cluster *sim.Server
	vms     virtclient.VirtualMachineInterface
	vmis    virtclient.VirtualMachineInstanceInterface
	guests  guestHistory

	process *e2e.Process
	replica e2e.Endpoint
	gate    *writeGate // of the current replica
	second  serveFunc
	// monitors has the paths of the tasks that requests have returned.
	monitors []string

	// image is a URL whose import lasts until finishDownload.
	image          string
	finishDownload func()
}

func startHandover(t *testing.T, strategy virtv1.VirtualMachineRunStrategy, first, second serveFunc) *handover {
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
	h := &handover{
		T: t, cluster: cluster, second: second,
		vms: virt.KubevirtV1().VirtualMachines("cp1"), vmis: virt.KubevirtV1().VirtualMachineInstances("cp1"),
	}
	h.guests.watch(t, h.vmis)
	h.serveImage()
	h.startReplica(first)
	return h
}

func (h *handover) serveImage() {
	finished := make(chan struct{})
	h.finishDownload = sync.OnceFunc(func() { close(finished) })
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		isProbe := r.Method == http.MethodHead || r.Header.Get("Range") != ""
		if !isProbe {
			select {
			case <-finished:
			case <-r.Context().Done():
			}
		}
		_, _ = io.WriteString(w, "GUEST-CONTENT live\n")
	}))
	h.Cleanup(server.Close)
	h.image = server.URL + "/a.iso"
}

func (h *handover) startReplica(serve serveFunc) {
	target, err := url.Parse(h.cluster.URL())
	require.NoError(h.T, err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(h.cluster.RESTConfig())
	require.NoError(h.T, err)
	proxy.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError) // a kill cancels the watches
	h.gate = &writeGate{next: proxy, vms: h.vms}
	server := httptest.NewServer(h.gate)
	h.Cleanup(server.Close)

	config := filepath.Join(h.TempDir(), "config.yaml")
	require.NoError(h.T, os.WriteFile(config, []byte(rollingUpdateConfig), 0o600))
	h.process, h.replica = serve(h.T, "--config", config, "--kubeconfig", writeKubeconfig(h.T, server.URL))
}

// replaceReplica kills the first replica, unless that has happened, and starts the second.
func (h *handover) replaceReplica() {
	h.process.Kill()
	h.startReplica(h.second)
}

func (h *handover) request(method, path string, body any) {
	h.Helper()
	response := send(h.T, method, h.replica.URL+handoverSystem+path, admin, body)
	require.Contains(h.T, []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}, response.status, response.body)
	if response.status == http.StatusAccepted {
		h.monitors = append(h.monitors, response.header.Get("Location"))
	}
}

func (h *handover) reset(resetType string) {
	h.request(http.MethodPost, "/Actions/ComputerSystem.Reset", map[string]string{"ResetType": resetType})
}

func (h *handover) override(enabled, target string) {
	h.request(http.MethodPatch, "", map[string]any{"Boot": map[string]string{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}})
}

func (h *handover) powerState() any {
	return decode[map[string]any](h.T, send(h.T, http.MethodGet, h.replica.URL+handoverSystem, admin, nil).body)["PowerState"]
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
	poll.Until(h.T, condition, timeout, pollInterval, what)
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
