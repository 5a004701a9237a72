package e2e

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// installResult is what a VM does after its installer has rebooted or powered off.
type installResult string

const (
	bootsDisk      installResult = "disk"
	bootsInstaller installResult = "installer"
	// bootsDiskAfterRestart is a reboot into the installer, which the server ends.
	bootsDiskAfterRestart installResult = "disk after a restart"
	staysOff              installResult = "off"
)

// platformFlow is an installation made of the steps of TestFlows. play returns what the guest did; want only tells
// it what to wait for.
type platformFlow struct {
	name string
	play func(t *testing.T, c *flowClient, want installResult) installResult
	want func(platformCase) installResult
}

var platformFlows = []platformFlow{
	{"ISO", playISO, wantAfterReboot},
	{"PXE", playPXE, wantAfterReboot},
	{"Ironic", playIronic, func(platformCase) installResult { return staysOff }},
}

// wantAfterReboot takes a restart unless the reboot may end the VMI, or the disk can be first in the boot order.
func wantAfterReboot(pc platformCase) installResult {
	hasRebootPolicy := pc.platform.options.Gates["RebootPolicy"] && pc.strategy.annotated == ""
	neverStarted := pc.history == historyNew && pc.strategy.spec != virtv1.RunStrategyRerunOnFailure
	if hasRebootPolicy || neverStarted || pc.history == historyDiskFirst {
		return bootsDisk
	}
	return bootsDiskAfterRestart
}

// play creates the VM and installs it. Whatever the result, a power cycle must lead to the disk.
func (pc platformCase) play(t *testing.T, b *testVM) {
	vms := b.virt.KubevirtV1().VirtualMachines(b.namespace)
	_, err := vms.Create(t.Context(), vmSpec{strategy: pc.strategy.spec, mutate: pc.customize}.build(b.name), metav1.CreateOptions{})
	require.NoError(t, err)
	harness.Eventually(t, func() bool {
		return b.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+b.id(), nil).Status == http.StatusOK
	}, "the System exists")
	c := &flowClient{testVM: b, isoServer: serveISO(t)}
	pc.playHistory(t, c)
	c.publish(waitingInstaller)
	want := pc.flow.want(pc)
	got := pc.flow.play(t, c, want)
	require.Equal(t, want, got, "boots: %s", c.bootHistory(t))
	c.forceOff(t)
	require.Equal(t, "root", c.nextBoot(t, func() { c.reset(t, "On") }))
	require.NoError(t, vms.Delete(t.Context(), b.name, metav1.DeleteOptions{}))
}

func (pc platformCase) customize(vm *virtv1.VirtualMachine) {
	withInstaller(vm)
	withoutCD(vm)
	vm.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:00:00:01"
	if pc.firmware == "UEFI" {
		uefiVM().mutate(vm)
	}
	if pc.flow.name == "PXE" {
		vm.Spec.Template.ObjectMeta.Annotations[guest.KeyContentOf+"default"] = waitingInstaller
	}
	if pc.strategy.annotated != "" {
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.RunStrategy, string(pc.strategy.annotated))
	}
	if pc.history == historyDiskFirst {
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.BootDiskFirst, "true")
	}
	if pc.history == historyOS {
		vm.Spec.DataVolumeTemplates[0].Spec.Source = &cdiv1.DataVolumeSource{Registry: &cdiv1.DataVolumeSourceRegistry{URL: new("docker://lab.invalid/os:1")}}
	}
}

// playHistory leaves the VM off, with an empty drive.
func (pc platformCase) playHistory(t *testing.T, c *flowClient) {
	if pc.strategy.spec == virtv1.RunStrategyRerunOnFailure { // KubeVirt starts it when it is created
		c.waitRunning(t)
		c.forceOff(t)
	}
	switch pc.history {
	case historyNew:
	case historyPoweredOn:
		require.Equal(t, guest.NothingBooted, c.nextBoot(t, func() { c.reset(t, "On") }))
	case historyOS:
		require.Equal(t, "root", c.nextBoot(t, func() { c.reset(t, "On") }))
	case historyLiveISO, historyDiskFirst:
		c.publish("live")
		require.Equal(t, virtualCD, c.nextBoot(t, func() { c.insertAndBoot(t, "On") }))
		c.waitOverrideConsumed(t)
	}
	c.forceOff(t)
	c.eject(t, c.id())
}

const virtualCD = "kubevirt-redfish-cd"

func playISO(t *testing.T, c *flowClient, want installResult) installResult {
	c.installFrom(t, virtualCD, func() { c.insertAndBoot(t, "On") })
	return c.rebootInstaller(t, want)
}

func playPXE(t *testing.T, c *flowClient, want installResult) installResult {
	c.bootFrom(t, "Pxe", "Once")
	c.installFrom(t, "default", func() { c.reset(t, "On") })
	return c.rebootInstaller(t, want)
}

// playIronic follows Ironic's direct deploy interface, which selects the disk and ejects before its agent powers off.
func playIronic(t *testing.T, c *flowClient, want installResult) installResult {
	selfSigned := serveSelfSigned(t, c.isoServer)
	a := c.insert(t, c.id(), selfSigned.URL+"/boot.iso")
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	c.bootFrom(t, "Cd", "Once")
	c.installFrom(t, virtualCD, func() { c.reset(t, "On") })
	c.bootFrom(t, "Hdd", "Continuous")
	c.eject(t, c.id())
	c.bootFrom(t, "Hdd", "Continuous")
	return c.endInstaller(t, "shutdown", want)
}

func (c *flowClient) forceOff(t *testing.T) {
	t.Helper()
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
}

// nextBoot returns the device that the guest boots from after start.
func (c *flowClient) nextBoot(t *testing.T, start func()) string {
	t.Helper()
	before := c.bootHistory(t)
	start()
	harness.Eventually(t, func() bool { return c.bootHistory(t) != before }, "a boot follows "+before)
	c.waitRunning(t)
	_, device, _ := strings.Cut(strings.TrimPrefix(c.bootHistory(t), before), ":")
	return device
}

// installFrom waits until the installer on the device has written the disk.
func (c *flowClient) installFrom(t *testing.T, device string, start func()) {
	t.Helper()
	require.Equal(t, device, c.nextBoot(t, start))
	c.waitInstalled(t)
}

// rebootInstaller also checks that the System does not warn of a loop.
func (c *flowClient) rebootInstaller(t *testing.T, want installResult) installResult {
	t.Helper()
	harness.Eventually(t, func() bool { return !strings.Contains(c.conditions(t), `"Warning"`) }, "the System has no warning")
	if got := c.endInstaller(t, "reboot", want); got != bootsInstaller {
		return got
	}
	// The server must end that second run at once.
	harness.Eventually(t, func() bool { return strings.HasSuffix(c.bootHistory(t), " new:root") }, "the disk boots in a new VMI")
	c.waitRunning(t)
	return bootsDiskAfterRestart
}

// endInstaller makes the guest reboot or shut down and observes what follows. A VM that is expected to boot gets
// more time before it counts as off, so that a slow host cannot fail the test.
func (c *flowClient) endInstaller(t *testing.T, action string, want installResult) installResult {
	t.Helper()
	limit := harness.Timeout / 2
	if want == staysOff {
		limit = 500 * time.Millisecond
	}
	before, lastOn := c.bootHistory(t), time.Now()
	c.triggerGuest(t, action)
	poll.Until(t, func() bool {
		if c.Power(t, Admin, c.id()) != "Off" {
			lastOn = time.Now()
		}
		return time.Since(lastOn) > limit || c.bootHistory(t) != before
	}, harness.Timeout, 50*time.Millisecond, "the VM boots or stays off")
	_, device, booted := strings.Cut(strings.TrimPrefix(c.bootHistory(t), before), ":")
	if !booted {
		return staysOff
	}
	device, _, _ = strings.Cut(device, " ") // the server may have restarted the VM already
	c.waitRunning(t)
	if device == "root" {
		return bootsDisk
	}
	require.True(t, strings.HasSuffix(before, ":"+device), "boots %s after %s", device, before)
	return bootsInstaller
}
