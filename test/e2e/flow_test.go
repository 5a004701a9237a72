package e2e

import (
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// flow is what a client that installs machines does with one of them, and what must come of it.
type flow struct {
	machine machine
	play    func(t *testing.T, c *client)
}

// flows are played on the simulator, with gates on and off, and on the lab. All machines have a blank disk unless
// it is said, and nothing else to boot from.
var flows = map[string]flow{
	"agent ISO: insert, once, on; boots the CD, installs, reboots; boots the disk, never the ISO again": {uefi(), agentInstalls},
	"agent ISO with BIOS": {machine{change: withoutCD}, agentInstalls},
	"agent ISO again over the installed disk of a running machine":                                     {uefi(), agentInstallsAgain},
	"Ironic: off, eject, insert, mode, Cd once, on; powers itself off; eject, Hdd continuous, on":      {ended(virtv1.RunStrategyRerunOnFailure), ironicDeploys},
	"Ironic, with run strategy Manual":                                                                 {ended(virtv1.RunStrategyManual), ironicDeploys},
	"live ISO: Cd continuous boots the CD at every start, until it is ejected":                         {withSystem(), liveISO},
	"network: Pxe once, on; boots the NIC, installs, reboots; boots the disk, never the network again": {withNetwork(), networkInstalls},
	"BootNext: the last boot option once, on; boots the NIC, installs, reboots; boots the disk":        {withOrderedNetwork(), nextInstalls},
	"rebuilt ISO: the same URL holds something new; insert, once, on or restart; boots what is new":    {uefi(), rebuiltISO},
	"shell script: hard-coded paths below the manager with the system's id; the disk follows the CD":   {uefi(), shellScript},
}

// The flows of installers work on a machine as they do on a physical server.
func TestFlows(t *testing.T) {
	t.Parallel()
	for name, f := range flows {
		for gates, set := range bothGates {
			for _, class := range classes() {
				t.Run(name+"/"+gates+", class "+class, func(t *testing.T) {
					t.Parallel()
					f.play(t, simulatedClient(t, f.machine, set, class))
				})
			}
		}
	}
}

// classes are those of both binding modes. A short run has the first alone.
func classes() []string {
	if testing.Short() {
		return []string{"standard"}
	}
	return []string{"standard", "local"}
}

// simulatedClient has its machine on a cluster of its own; images are imported into volumes of the class.
func simulatedClient(t *testing.T, m machine, gates map[string]bool, class string) *client {
	t.Helper()
	b, cluster := installable(t, sim.Options{Gates: gates}, m)
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Media: kubevirt.MediaOptions{StorageClass: class},
	})
	b.learned(t)
	return newClient(t, b, gates == nil)
}

// agentInstalls is the Agent-based Installer: three calls without a pause, while the image comes slowly.
func agentInstalls(t *testing.T, c *client) {
	c.publish("installer after=1s then=reboot")
	c.threeCalls(t, "On")
	c.comes(t, "on:cd", "reboot:root")
	c.spent(t)
	require.Equal(t, "null", c.conditions(t))
	c.up(t)
	c.reset(t, "ForceRestart")
	c.comes(t, "on:cd", "reboot:root", "on:root")
	c.up(t)
	c.does(t, "reboot")
	c.comes(t, "on:cd", "reboot:root", "on:root", "warm:root")
	c.cleanUp(t)
}

// agentInstallsAgain restarts a machine with a system on its disk into the installer. Without the reboot policy that
// loops, which is said, until the client restarts the machine.
func agentInstallsAgain(t *testing.T, c *client) {
	c.publish("installer after=1s then=reboot")
	c.threeCalls(t, "On")
	c.comes(t, "on:cd", "reboot:root")
	c.spent(t)
	c.up(t)
	c.eject(t, c.id())
	c.publish("installer after=1s then=reboot")
	c.threeCalls(t, "ForceRestart")
	if c.terminates {
		c.comes(t, "on:cd", "reboot:root", "on:cd", "reboot:root")
		c.spent(t)
	} else {
		c.comesSoFar(t, "on:cd", "reboot:root", "on:cd", "warm:cd")
		c.spent(t)
		require.Contains(t, c.conditions(t), "boots from Cd again")
		c.reset(t, "ForceRestart")
		eventually(t, "a power cycle ends it", func() bool { return strings.HasSuffix(c.boots(t), " new:root") })
	}
	c.up(t)
	before := c.boots(t)
	c.reset(t, "ForceRestart")
	c.booting(t, before+" new:root")
	c.cleanUp(t)
}

// ironicDeploys is Ironic with its agent: that inspects and stays on, then installs and ends the machine from inside;
// and installs once more, with the boot device that the first deployment has left.
func ironicDeploys(t *testing.T, c *client) {
	require.Contains(t, c.boot(t), "Legacy")
	c.publish("live")
	c.ramdisk(t, "Once")
	came := []string{"on:cd"}
	c.comes(t, came...)
	c.up(t)
	c.publish("installer after=1s then=poweroff")
	for range 2 {
		c.ramdisk(t, "Once")
		came = append(came, "on:cd")
		c.comes(t, came...)
		c.WaitPower(t, Admin, c.id(), "Off")
		require.Contains(t, c.boot(t), "Disabled", "else the next Once is not sent")
		c.eject(t, c.id())
		c.bootFrom(t, "Hdd", "Continuous")
		for _, how := range []string{"On", "ForceRestart"} {
			c.reset(t, how)
			came = append(came, "on:root")
			c.comes(t, came...)
			c.up(t)
			require.Equal(t, "Continuous Hdd UEFI", c.boot(t))
		}
	}
	c.cleanUp(t)
}

// liveISO is Metal3's live ISO: nothing is installed, the machine always comes from the medium.
func liveISO(t *testing.T, c *client) {
	c.publish("live")
	c.ramdisk(t, "Continuous")
	c.comes(t, "on:cd")
	c.up(t)
	c.reset(t, "ForceRestart")
	c.comes(t, "on:cd", "on:cd")
	c.up(t)
	c.does(t, "reboot")
	c.comes(t, "on:cd", "on:cd", "reboot:cd")
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	c.reset(t, "On")
	c.comes(t, "on:cd", "on:cd", "reboot:cd", "on:cd")
	require.Equal(t, "Continuous Cd UEFI", c.boot(t))
	c.cleanUp(t)
	c.reset(t, "On")
	c.comes(t, "on:cd", "on:cd", "reboot:cd", "on:cd", "on:root")
}

func networkInstalls(t *testing.T, c *client) {
	c.bootFrom(t, "Pxe", "Once")
	c.reset(t, "On")
	c.comes(t, "on:default", "reboot:root")
	c.spent(t)
	c.itsOwn(t)
	c.up(t)
	c.reset(t, "ForceRestart")
	c.comes(t, "on:default", "reboot:root", "on:root")
	c.cleanUp(t)
}

// nextInstalls names the device by its boot option, as Ansible's SetOneTimeBoot does.
func nextInstalls(t *testing.T, c *client) {
	boot := func() map[string]any { return c.system(t)["Boot"].(map[string]any) }
	patch := func(members map[string]any) {
		a := c.Do(t, Admin, http.MethodPatch, "/redfish/v1/Systems/"+c.id(), map[string]any{"Boot": members})
		require.Equal(t, http.StatusOK, a.Status, a.Text)
		require.Equal(t, members["BootNext"], boot()["BootNext"])
	}
	option := boot()["BootOrder"].([]any)[1]
	patch(map[string]any{"BootNext": option})
	patch(map[string]any{"BootNext": nil})
	patch(map[string]any{"BootNext": option, "BootSourceOverrideTarget": "UefiBootNext", "BootSourceOverrideEnabled": "Once"})
	patch(boot())
	c.reset(t, "On")
	c.comes(t, "on:default", "reboot:root")
	c.spent(t)
	require.Nil(t, boot()["BootNext"])
	c.itsOwn(t)
	c.cleanUp(t)
}

// rebuiltISO inserts a URL again without ejecting it. What was imported stays while its source is the same.
func rebuiltISO(t *testing.T, c *client) {
	c.publish("live")
	c.threeCalls(t, "On")
	c.comes(t, "on:cd")
	c.spent(t)
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	claims := c.claims(t)
	require.Len(t, claims, 1)
	require.Equal(t, http.StatusNoContent, c.insert(t, c.id(), c.image()).Status)
	require.Equal(t, claims, c.claims(t))
	c.publish("installer after=1s then=stay")
	c.threeCalls(t, "On")
	c.comes(t, "on:cd", "on:cd")
	eventually(t, "the new image has installed", func() bool { return c.annotation(t, guest.KeyInstalled) == "root" })
	eventually(t, "the old volume is gone", func() bool { now := c.claims(t); return len(now) == 1 && now[0] != claims[0] })
	c.up(t)
	c.publish("live")
	c.threeCalls(t, "ForceRestart")
	c.comes(t, "on:cd", "on:cd", "on:cd")
	eventually(t, "the newest image runs", func() bool { return c.annotation(t, guest.KeyProgram) == string(guest.Live) })
	c.cleanUp(t)
}

// shellScript is what people do with curl: paths put together from the system's id, an eject of whatever is there.
func shellScript(t *testing.T, c *client) {
	c.publish("installer after=1s then=reboot")
	media := "/redfish/v1/Managers/" + c.id() + "/VirtualMedia"
	var device string
	for _, m := range c.Get(t, Admin, media)["Members"].([]any) {
		at := m.(map[string]any)["@odata.id"].(string)
		if slices.Contains(c.Get(t, Admin, at)["MediaTypes"].([]any), any("CD")) {
			device = media + at[strings.LastIndexByte(at, '/'):]
			break
		}
	}
	c.reset(t, "ForceOff")
	a := c.Do(t, Admin, http.MethodPost, device+"/Actions/VirtualMedia.EjectMedia", map[string]any{})
	require.Equal(t, http.StatusNoContent, a.Status, a.Text)
	a = c.Do(t, Admin, http.MethodPost, device+"/Actions/VirtualMedia.InsertMedia", map[string]any{"Image": c.image()})
	require.Equal(t, http.StatusAccepted, a.Status, a.Text)
	c.arm(t, "Once", "Cd")
	c.reset(t, "ForceRestart")
	c.comes(t, "on:cd", "reboot:root")
	c.spent(t)
	c.cleanUp(t)
}

// uefi is a machine as the installers' documentation has it.
func uefi() machine {
	return machine{change: func(vm *virtv1.VirtualMachine) {
		withoutCD(vm)
		vm.Spec.Template.Spec.Domain.Firmware = &virtv1.Firmware{Bootloader: &virtv1.Bootloader{EFI: &virtv1.EFI{SecureBoot: new(bool)}}}
	}}
}

// withoutCD has no CD drive of the user's.
func withoutCD(vm *virtv1.VirtualMachine) {
	spec := &vm.Spec.Template.Spec
	spec.Domain.Devices.Disks, spec.Volumes = spec.Domain.Devices.Disks[:1], spec.Volumes[:1]
	delete(vm.Spec.Template.ObjectMeta.Annotations, guest.KeyContentOf+"iso")
}

// ended is a machine with BIOS that stays off when its guest powers off.
func ended(strategy virtv1.VirtualMachineRunStrategy) machine {
	return machine{change: func(vm *virtv1.VirtualMachine) {
		withoutCD(vm)
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.RunStrategy, string(strategy))
	}}
}

func withSystem() machine {
	m := uefi()
	m.knobs = map[string]string{guest.KeyContentOf + "root": string(guest.OS)}
	return m
}

func withNetwork() machine {
	m := uefi()
	m.knobs = map[string]string{guest.KeyContentOf + "default": "installer after=1s then=reboot"}
	return m
}

func withOrderedNetwork() machine {
	m := withNetwork()
	m.change = func(vm *virtv1.VirtualMachine) {
		uefi().change(vm)
		devices := &vm.Spec.Template.Spec.Domain.Devices
		devices.Disks[0].BootOrder, devices.Interfaces[0].BootOrder = new(uint(1)), new(uint(2))
	}
	return m
}
