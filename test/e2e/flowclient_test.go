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

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// client installs one machine, on the simulator or on the lab, from one image that it serves.
type client struct {
	*booted
	*isoServer
	// terminates is true where a reboot of the guest can end the instance, so that the next boot is a new one.
	terminates bool
}

func newClient(t *testing.T, b *booted, terminates bool) *client {
	t.Helper()
	return &client{b, serveISO(t), terminates}
}

// image is the URL of the one image.
func (c *client) image() string { return c.isoServer.URL + "/agent.x86_64.iso" }

// threeCalls are insert, once and a reset, with no pause between them, while the image does not come. The machine
// does not start without it, and does when it has come.
func (c *client) threeCalls(t *testing.T, how string) {
	t.Helper()
	came, release := c.boots(t), c.hold()
	began := time.Now()
	// A source that does not answer at once counts as unchanged.
	eventually(t, "the import is accepted", func() bool { return c.insert(t, c.id(), c.image()).Status == http.StatusAccepted })
	c.arm(t, "Once", "Cd")
	c.reset(t, how)
	t.Logf("three calls took %s", time.Since(began))
	require.Contains(t, []string{"PoweringOn", "PoweringOff"}, c.Power(t, Admin, c.id()))
	c.WaitPower(t, Admin, c.id(), "PoweringOn")
	require.Contains(t, c.boot(t), "Once Cd")
	require.Equal(t, true, c.Get(t, Admin, cdOf(c.id()))["Inserted"])
	eventually(t, "the image is asked for", c.wanted)
	require.Equal(t, came, c.boots(t), "nothing is booted without the image")
	release()
}

// ramdisk is how Ironic boots an image: enabled is Once for its own agent and Continuous for a live ISO.
func (c *client) ramdisk(t *testing.T, enabled string) {
	t.Helper()
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	if c.Get(t, Admin, cdOf(c.id()))["Inserted"] == true {
		c.eject(t, c.id())
	}
	a := c.insert(t, c.id(), c.image())
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	if !strings.HasSuffix(c.boot(t), " UEFI") {
		a := c.override(t, "Mode", "UEFI")
		require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
		require.Contains(t, c.boot(t), " UEFI", "else Ironic restarts the machine and waits for it")
	}
	c.bootFrom(t, "Cd", enabled)
	c.reset(t, "On")
}

// bootFrom sets the boot device as Ironic does, which leaves Enabled out when that is what it has read.
func (c *client) bootFrom(t *testing.T, target, enabled string) {
	t.Helper()
	words := []string{"Target", target}
	if !strings.HasPrefix(c.boot(t), enabled+" ") {
		words = append(words, "Enabled", enabled)
	}
	a := c.override(t, words...)
	require.Less(t, a.Status, http.StatusMultipleChoices, a.Text)
	require.Contains(t, c.boot(t), enabled+" "+target)
}

// comes waits until the machine has booted from these devices, and no others. Each has how it came to it before a
// colon: "on" is a start, "reboot" one by the guest under an override, "warm" one by the guest at other times.
func (c *client) comes(t *testing.T, words ...string) {
	t.Helper()
	c.booting(t, c.came(words))
}

// comesSoFar is comes, with more to follow.
func (c *client) comesSoFar(t *testing.T, words ...string) {
	t.Helper()
	want := c.came(words)
	eventually(t, want+" begins "+c.boots(t), func() bool { return strings.HasPrefix(c.boots(t), want) })
}

func (c *client) came(words []string) string {
	full := strings.ReplaceAll(strings.Join(words, " "), ":cd", ":kubevirt-redfish-cd")
	return strings.NewReplacer("on:", "new:", "reboot:", c.rebooting(), "warm:", "same:").Replace(full)
}

// rebooting is how a machine comes that its guest has rebooted under an override.
func (c *client) rebooting() string {
	if c.terminates {
		return "new:"
	}
	return "same:"
}

// spent waits until the override is shown as over, and is.
func (c *client) spent(t *testing.T) {
	t.Helper()
	eventually(t, "the override is spent: "+c.boot(t), func() bool { return strings.HasPrefix(c.boot(t), "Disabled None") })
	eventually(t, "no reboot ends the instance any more: "+c.orders(t), func() bool { return c.vm(t).Spec.Template.Spec.Domain.RebootPolicy == nil })
}

// up waits until the running instance is shown, not one before it.
func (b *booted) up(t *testing.T) {
	t.Helper()
	eventually(t, "it is on", func() bool {
		vmi, err := b.virt.KubevirtV1().VirtualMachineInstances(b.namespace).Get(t.Context(), b.name, metav1.GetOptions{})
		if err != nil || vmi.Status.Phase != virtv1.Running {
			return false
		}
		system := b.system(t)
		return system["PowerState"] == "On" && slices.ContainsFunc(vmi.Status.PhaseTransitionTimestamps, func(at virtv1.VirtualMachineInstancePhaseTransitionTimestamp) bool {
			return at.Phase == virtv1.Running && at.PhaseTransitionTimestamp.UTC().Format(time.RFC3339) == system["LastResetTime"]
		})
	})
}

// does makes the guest do something by itself.
func (c *client) does(t *testing.T, what string) {
	t.Helper()
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, guest.KeyDo, what)
	_, err := c.virt.KubevirtV1().VirtualMachineInstances(c.namespace).Patch(t.Context(), c.name, types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
}

// annotation is one of the running instance, empty without either.
func (c *client) annotation(t *testing.T, key string) string {
	t.Helper()
	vmi, err := c.virt.KubevirtV1().VirtualMachineInstances(c.namespace).Get(t.Context(), c.name, metav1.GetOptions{})
	if err != nil {
		return ""
	}
	return vmi.Annotations[key]
}

// cleanUp is off and eject, after which nothing is left of the image.
func (c *client) cleanUp(t *testing.T) {
	t.Helper()
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	c.eject(t, c.id())
	eventually(t, "nothing is left", func() bool { return len(c.claims(t)) == 0 })
	secrets, err := c.kube.CoreV1().Secrets(c.namespace).List(t.Context(), metav1.ListOptions{LabelSelector: markers.ManagedBy + "=" + markers.Product})
	require.NoError(t, err)
	require.Empty(t, secrets.Items)
}

// claims are the volumes of the namespace that are not the user's.
func (c *client) claims(t *testing.T) []types.UID {
	t.Helper()
	found, err := c.kube.CoreV1().PersistentVolumeClaims(c.namespace).List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	var ours []types.UID
	for i := range found.Items {
		if claim := &found.Items[i]; claim.Name != c.name+"-root" {
			ours = append(ours, claim.UID)
		}
	}
	slices.Sort(ours)
	return ours
}

// isoServer serves one image, which can be replaced, and kept back from those who want more than its size.
type isoServer struct {
	*httptest.Server

	mu       sync.Mutex
	content  string
	releases int
	free     chan struct{} // closed while nothing is kept back
	waiting  int           // for that
}

func serveISO(t testing.TB) *isoServer {
	t.Helper()
	s := &isoServer{}
	s.hold()()
	s.Server = httptest.NewServer(s)
	t.Cleanup(s.Close)
	return s
}

// publish replaces the image: its ETag and its size change, its time does not.
func (s *isoServer) publish(content string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.content, s.releases = content, s.releases+1
}

// hold keeps the image back until it is released.
func (s *isoServer) hold() (release func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	held := make(chan struct{})
	s.free = held
	return func() { close(held) }
}

// wanted reports whether somebody waits for the image.
func (s *isoServer) wanted() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.waiting > 0
}

// await returns when nothing is kept back, or the one who waits has gone.
func (s *isoServer) await(r *http.Request) {
	s.mu.Lock()
	defer s.mu.Unlock()
	free := s.free
	s.waiting++
	s.mu.Unlock()
	select {
	case <-free:
	case <-r.Context().Done():
	}
	s.mu.Lock()
	s.waiting--
}

func (s *isoServer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.Method == http.MethodGet {
		s.await(r)
	}
	s.mu.Lock()
	content, releases := s.content, s.releases
	s.mu.Unlock()
	w.Header().Set("ETag", fmt.Sprintf(`"%d"`, releases))
	text := "GUEST-CONTENT " + content + "\n" + strings.Repeat("\x00", 64<<10+512*releases)
	http.ServeContent(w, r, "agent.iso", time.Unix(1_700_000_000, 0), strings.NewReader(text))
}
