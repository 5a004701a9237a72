package e2e

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// flowClient installs one VM from an image that it serves.
type flowClient struct {
	*testVM
	*isoServer
	// hasRebootPolicy is set if a guest reboot can terminate the VMI.
	hasRebootPolicy bool
}

func newFlowClient(t *testing.T, b *testVM, hasRebootPolicy bool) *flowClient {
	t.Helper()
	return &flowClient{b, serveISO(t), hasRebootPolicy}
}

func (c *flowClient) image() string { return c.isoServer.URL + "/agent.x86_64.iso" }

// insertAndBoot sends insert, one-time override and reset while the download is blocked. It requires that the VM does
// not boot, then unblocks the download.
func (c *flowClient) insertAndBoot(t *testing.T, resetType string) {
	t.Helper()
	boots, release := c.bootHistory(t), c.block()
	start := time.Now()
	// Retry, because a slow image server is treated as unchanged.
	harness.Eventually(t, func() bool { return c.insert(t, c.id(), c.image()).Status == http.StatusAccepted }, "the import is accepted")
	c.setOverride(t, "Once", "Cd")
	c.reset(t, resetType)
	t.Logf("three calls took %s", time.Since(start))
	require.Contains(t, []string{"PoweringOn", ShuttingDown}, c.Power(t, Admin, c.id()))
	c.WaitPower(t, Admin, c.id(), "PoweringOn")
	require.Contains(t, c.overrideState(t), "Once Cd")
	require.Equal(t, true, c.Get(t, Admin, cdURI(c.id()))["Inserted"])
	harness.Eventually(t, c.hasWaiters, "the download starts")
	require.Equal(t, boots, c.bootHistory(t), "nothing is booted without the image")
	release()
}

// bootRamdisk boots an image as Ironic does: Once for its agent, Continuous for a live ISO.
func (c *flowClient) bootRamdisk(t *testing.T, enabled string) {
	t.Helper()
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	if c.Get(t, Admin, cdURI(c.id()))["Inserted"] == true {
		c.eject(t, c.id())
	}
	a := c.insert(t, c.id(), c.image())
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	if !strings.HasSuffix(c.overrideState(t), " UEFI") {
		a := c.patchBoot(t, "Mode", "UEFI")
		require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
		require.Contains(t, c.overrideState(t), " UEFI", "otherwise Ironic restarts the machine and waits for it")
	}
	c.bootFrom(t, "Cd", enabled)
	c.reset(t, "On")
}

// bootFrom sets the boot device as Ironic does, omitting Enabled if it is unchanged.
func (c *flowClient) bootFrom(t *testing.T, target, enabled string) {
	t.Helper()
	parts := []string{"Target", target}
	if !strings.HasPrefix(c.overrideState(t), enabled+" ") {
		parts = append(parts, "Enabled", enabled)
	}
	a := c.patchBoot(t, parts...)
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	require.Contains(t, c.overrideState(t), enabled+" "+target)
}

// waitBoots waits for exactly these boots, each written cause:device. The cause is "on" for a start, "reboot" for a
// guest reboot under an override, and "warm" for any other guest reboot.
func (c *flowClient) waitBoots(t *testing.T, parts ...string) {
	t.Helper()
	c.waitBootHistory(t, c.expandBoots(parts))
}

func (c *flowClient) expandBoots(parts []string) string {
	full := strings.ReplaceAll(strings.Join(parts, " "), ":cd", ":kubevirt-redfish-cd")
	return strings.NewReplacer("on:", "new:", "reboot:", c.rebootPrefix(), "warm:", "same:").Replace(full)
}

// rebootPrefix returns the bootHistory prefix of a guest reboot under an override.
func (c *flowClient) rebootPrefix() string {
	if c.hasRebootPolicy {
		return "new:"
	}
	return "same:"
}

// waitOverrideConsumed checks both the system and the VM template.
func (b *testVM) waitOverrideConsumed(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return strings.HasPrefix(b.overrideState(t), "Disabled None") }, "the override is consumed: "+b.overrideState(t))
	harness.Eventually(t, func() bool { return b.vm(t).Spec.Template.Spec.Domain.RebootPolicy == nil }, "the reboot policy is removed: "+b.bootOrders(t))
}

// waitInstalled waits until a [waitingInstaller] has written the disk, and the server and KubeVirt have handled its start.
// A real installation takes minutes, so they always have.
func (b *testVM) waitInstalled(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return b.vmiAnnotation(t, guest.KeyInstalled) == "root" }, "the disk is written")
	b.waitOverrideConsumed(t)
	// Until the server has recorded the start, it would start a guest that shuts down again.
	harness.Eventually(t, func() bool { return !strings.Contains(b.vm(t).Annotations[markers.PowerOn], `"waiting"`) }, "the start is recorded")
	b.waitNoStateChanges(t)
}

// finishInstall makes a [waitingInstaller] reboot or shut down once it is done.
func (b *testVM) finishInstall(t *testing.T, action string) {
	t.Helper()
	b.waitInstalled(t)
	b.triggerGuest(t, action)
}

// waitNoStateChanges waits until KubeVirt has removed the last start or stop request from the VM.
func (b *testVM) waitNoStateChanges(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool { return len(b.vm(t).Status.StateChangeRequests) == 0 }, "no request is pending")
}

// waitRunning waits until the system reflects the current VMI, not a previous one.
func (b *testVM) waitRunning(t *testing.T) {
	t.Helper()
	harness.Eventually(t, func() bool {
		vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(t.Context(), b.name, metav1.GetOptions{})
		if err != nil || vmi.Status.Phase != virtv1.Running {
			return false
		}
		system := b.system(t)
		return system["PowerState"] == "On" && slices.ContainsFunc(vmi.Status.PhaseTransitionTimestamps, func(at virtv1.VirtualMachineInstancePhaseTransitionTimestamp) bool {
			return at.Phase == virtv1.Running && at.PhaseTransitionTimestamp.UTC().Format(time.RFC3339) == system["LastResetTime"]
		})
	}, "it is on")
}

func (b *testVM) triggerGuest(t *testing.T, action string) {
	t.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, guest.KeyDo, action)
	_, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Patch(t.Context(), b.name, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

// vmiAnnotation returns "" if there is no VMI.
func (b *testVM) vmiAnnotation(t *testing.T, key string) string {
	t.Helper()
	vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(t.Context(), b.name, metav1.GetOptions{})
	if err != nil {
		return ""
	}
	return vmi.Annotations[key]
}

// cleanUp powers off, ejects and requires that no PVC or Secret is leaked.
func (c *flowClient) cleanUp(t *testing.T) {
	t.Helper()
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	c.eject(t, c.id())
	harness.Eventually(t, func() bool { return len(c.mediaPVCs(t)) == 0 }, "no objects are leaked")
	secrets, err := c.kube.CoreV1().Secrets(c.namespace).List(t.Context(), metav1.ListOptions{LabelSelector: markers.ManagedBy + "=" + markers.Product})
	require.NoError(t, err)
	require.Empty(t, secrets.Items)
}

// mediaPVCs returns all PVCs in the namespace except the root disk.
func (c *flowClient) mediaPVCs(t *testing.T) []types.UID {
	t.Helper()
	found, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	var uids []types.UID
	for i := range found.Items {
		if pvc := &found.Items[i]; pvc.Name != c.name+"-root" {
			uids = append(uids, pvc.UID)
		}
	}
	slices.Sort(uids)
	return uids
}

// isoServer serves one replaceable image. It can block downloads while still serving probes.
type isoServer struct {
	*httptest.Server

	mu       sync.Mutex
	content  string
	version  int
	released chan struct{} // closed unless blocking
	waiting  int           // blocked requests
}

func serveISO(t testing.TB) *isoServer {
	t.Helper()
	s := &isoServer{}
	s.block()()
	s.Server = harness.Serve(t, s)
	return s
}

// publish replaces the image: its ETag and its size change, its time does not.
func (s *isoServer) publish(content string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.content, s.version = content, s.version+1
}

func (s *isoServer) block() (release func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	released := make(chan struct{})
	s.released = released
	return func() { close(released) }
}

func (s *isoServer) hasWaiters() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.waiting > 0
}

func (s *isoServer) waitReleased(r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	released := s.released
	s.waiting++
	s.mu.Unlock()
	select {
	case <-released:
	case <-r.Context().Done():
	}
	s.mu.Lock()
	s.waiting--
}

func (s *isoServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodGet && r.Header.Get("Range") == "" {
		s.waitReleased(r)
	}
	s.mu.Lock()
	content, version := s.content, s.version
	s.mu.Unlock()
	w.Header().Set("ETag", fmt.Sprintf(`"%d"`, version))
	guestImage(content).Padded(512*version).ServeHTTP(w, r)
}
