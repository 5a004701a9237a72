package clients

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) { os.Exit(harness.Main(m.Run)) }

// The test makes the calls to Ironic that Metal3 makes for a pool, and checks each guest's whole boot history. Both kinds
// of snippet print the same spec, so each is tried with one setting of the feature gates.
func TestLabIronicRunsTheExamplePool(t *testing.T) {
	if !harness.LabIsRequested() {
		t.Skip("needs real control planes: make test-lab-pool")
	}
	_, release := harness.Release(t, harness.Baseline)
	for gates, kind := range map[string]string{"on": "capm3", "off": "hosted"} {
		t.Run("gates "+gates, func(t *testing.T) {
			t.Parallel()
			testPoolLife(t, startPool(t, release, gates, kind))
		})
	}
}

// testPoolLife begins with the last release, which starts the first worker. This build starts the others.
func testPoolLife(t *testing.T, p *pool) {
	first, others, _ := strings.Cut(fixture.WorkerPool(), "\n---\n")
	p.create(t, first)
	workers := p.register(t)
	p.upgrade(t)
	p.create(t, others)
	workers = append(workers, p.register(t)...)
	require.Len(t, workers, 3)
	inherited, switchedOff, spare := workers[0], workers[1], workers[2]
	nodes := map[string]bool{}
	for _, w := range workers {
		nodes[w.vmi(t).Status.NodeName] = true
	}
	require.Len(t, nodes, 3, "the workers are spread over the nodes")

	for _, w := range []*worker{inherited, spare} {
		w.reboot(t)
		w.evict(t)
	}
	inherited.deploy(t)
	switchedOff.change(t, "power", "power off")
	switchedOff.expect("cd")
	switchedOff.deploy(t)

	inherited.remediate(t)

	p.create(t, strings.NewReplacer("worker-0", "worker-3", ":01:00", ":01:03").Replace(first))
	added := p.register(t)
	require.Len(t, added, 1)
	added[0].evict(t)
	added[0].deploy(t)

	for _, w := range []*worker{inherited, switchedOff, added[0]} {
		w.release(t)
	}
	inherited.deploy(t)
	spare.deploy(t)
	for _, w := range append(workers, added...) {
		w.waitBoots(t, w.history...)
	}
}

// worker is a host of the pool. history has the devices that it must have booted from so far.
type worker struct {
	*agent
	history []string
}

func (w *worker) expect(devices ...string) { w.history = append(w.history, devices...) }

func (w *worker) provision(t *testing.T, verb, want string) {
	t.Helper()
	w.call(t, "PUT /states/provision", object{"target": verb})
	w.runUntil(t, want)
}

// prepare leaves the worker waiting in Ironic's agent.
func (w *worker) prepare(t *testing.T) {
	t.Helper()
	w.provision(t, "manage", "manageable")
	w.provision(t, "inspect", "manageable")
	require.Equal(t, "16384", w.waitIdle(t).at("properties", "memory_mb"))
	w.provision(t, "provide", "available")
	w.expect("cd")
	require.Equal(t, w.history, w.boots(t), "the first cleaning")
}

// evict deletes a spare's pod, as a node under pressure does. A drain would migrate the VM, which the lab's nodes cannot.
// The next VMI falls through its blank disk to the agent's ISO.
func (w *worker) evict(t *testing.T) {
	t.Helper()
	pod := metav1.ListOptions{LabelSelector: "kubevirt.io/created-by=" + string(w.vmi(t).UID)}
	require.NoError(t, w.kube.CoreV1().Pods(namespace).DeleteCollection(t.Context(), metav1.DeleteOptions{}, pod))
	w.expect("cd")
	w.waitBoots(t, w.history...)
}

// reboot has a spare's guest reboot without having installed anything, which must not end its ISO's installation.
func (w *worker) reboot(t *testing.T) {
	t.Helper()
	require.NoError(t, w.tellGuest(t.Context(), "reboot"))
	w.expect("cd")
	w.waitBoots(t, w.history...)
	// The guest can be back in its ISO before the server has seen the reboot.
	harness.Consistently(t, 3*time.Second, func() bool {
		return slices.ContainsFunc(w.vm(t).Spec.Template.Spec.Domain.Devices.Disks, func(d virtv1.Disk) bool {
			return d.Name == markers.CdDisk && d.BootOrder != nil
		})
	}, "the ISO of %s has left the boot order", w.name)
}

// deploy requires that the new system boots once.
func (w *worker) deploy(t *testing.T) {
	t.Helper()
	w.provision(t, "active", "active")
	w.expect("root")
	w.waitBoots(t, w.history...)
}

func (w *worker) remediate(t *testing.T) {
	t.Helper()
	w.change(t, "power", "power off")
	w.requireOff(t)
	w.change(t, "power", "power on")
	w.expect("root")
	w.waitBoots(t, w.history...)
}

// release requires that the old system is gone, even if the spare is restarted.
func (w *worker) release(t *testing.T) {
	t.Helper()
	w.provision(t, "deleted", "available")
	claim, err := w.kube.CoreV1().PersistentVolumeClaims(namespace).Get(t.Context(), w.rootClaim(), metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, "blank", claim.Annotations[guest.KeyContent], "the disk of %s", w.name)
	w.expect("cd")
	w.waitBoots(t, w.history...)
	w.evict(t)
}
