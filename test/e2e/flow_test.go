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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// flow is one installer's sequence of requests, with assertions.
type flow struct {
	vm  vmSpec
	run func(t *testing.T, c *flowClient)
}

// flows run on the simulator, with feature gates on and off, and on the lab. By default, a VM has only a blank disk.
var flows = map[string]flow{
	"agent ISO: insert, once, on; boots the CD, installs, reboots; boots the disk, never the ISO again": {uefiVM().withMACAddress(), runAgentInstall},
	"agent ISO with BIOS": {vmSpec{mutate: withoutCD}.withMACAddress(), runAgentInstall},
	"agent ISO again over the installed disk of a running VM":                                          {uefiVM(), runAgentReinstall},
	"Ironic: off, eject, insert, mode, Cd once, on; powers itself off; eject, Hdd continuous, on":      {vmWithRunStrategy(virtv1.RunStrategyRerunOnFailure), runIronicDeploy},
	"Ironic, with run strategy Manual":                                                                 {vmWithRunStrategy(virtv1.RunStrategyManual), runIronicDeploy},
	"live ISO: Cd continuous boots the CD at every start, until it is ejected":                         {vmWithOS(), runLiveISO},
	"network: Pxe once, on; boots the NIC, installs, reboots; boots the disk, never the network again": {pxeVM(), runPXEInstall},
	"BootNext: the last boot option once, on; boots the NIC, installs, reboots; boots the disk":        {orderedPXEVM(), runBootNextInstall},
	"rebuilt ISO: the same URL holds something new; insert, once, on or restart; boots what is new":    {uefiVM(), runRebuiltISO},
	"shell script: hard-coded paths below the manager with the system's id; the disk follows the CD":   {uefiVM(), runShellScript},
}

// Installers work on a VM as they do on a physical server.
func TestFlows(t *testing.T) {
	t.Parallel()
	for name, f := range flows {
		for gates, set := range bothGates {
			for _, class := range storageClasses() {
				t.Run(name+"/"+gates+", class "+class, func(t *testing.T) {
					t.Parallel()
					f.run(t, simulatedClient(t, f.vm, set, class))
				})
			}
		}
	}
}

// storageClasses returns one class per binding mode, or only Immediate with -short.
func storageClasses() []string {
	if testing.Short() {
		return []string{"standard"}
	}
	return []string{"standard", "local"}
}

// simulatedClient starts a simulator with the VM and a server that imports into the storage class.
func simulatedClient(t *testing.T, m vmSpec, gates map[string]bool, class string) *flowClient {
	t.Helper()
	b, cluster := newTestVM(t, sim.Options{Gates: gates}, m)
	b.Product = Start(t, Config{
		Cluster: cluster.RESTConfig(), Chassis: []auth.Chassis{{Name: "cp1", Namespace: "cp1"}},
		Users: []auth.Account{User(t, Admin, auth.Administrator, auth.AllChassis)},
		Media: kubevirt.MediaOptions{StorageClass: class},
	})
	b.waitCapabilities(t)
	return newFlowClient(t, b, gates == nil)
}

// runAgentInstall acts as the Agent-based Installer: three back-to-back requests during a slow import.
func runAgentInstall(t *testing.T, c *flowClient) {
	c.publish(waitingInstaller)
	c.insertAndBoot(t, "On")
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
	c.waitOverrideConsumed(t)
	harness.Eventually(t, func() bool { return c.conditions(t) == "null" }, "no condition is left")
	c.waitRunning(t)
	c.reset(t, "ForceRestart")
	c.waitBoots(t, "on:cd", "reboot:root", "on:root")
	c.waitRunning(t)
	c.triggerGuest(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root", "on:root", "warm:root")
	c.cleanUp(t)
}

// runAgentReinstall restarts an installed VM into the installer. Without RebootPolicy and the permission to read
// logs, it loops with a warning until the client restarts it.
func runAgentReinstall(t *testing.T, c *flowClient) {
	c.publish(waitingInstaller)
	c.insertAndBoot(t, "On")
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
	c.waitOverrideConsumed(t)
	c.waitRunning(t)
	c.eject(t, c.id())
	c.publish(waitingInstaller)
	loops := c.system(t)["Oem"].(map[string]any)["KubeVirt"].(map[string]any)["RebootRepeatsInstaller"] == true
	c.insertAndBoot(t, "ForceRestart")
	c.finishInstall(t, "reboot")
	switch {
	case c.hasRebootPolicy:
		c.waitBoots(t, "on:cd", "reboot:root", "on:cd", "reboot:root")
		c.waitOverrideConsumed(t)
	case !loops:
		c.waitBoots(t, "on:cd", "reboot:root", "on:cd", "warm:cd", "on:root")
	default:
		c.waitBoots(t, "on:cd", "reboot:root", "on:cd", "warm:cd")
		c.waitOverrideConsumed(t)
		harness.Eventually(t, func() bool { return strings.Contains(c.conditions(t), "boots from Cd again") }, "a condition warns about the loop")
		c.reset(t, "ForceRestart")
		harness.Eventually(t, func() bool { return strings.HasSuffix(c.bootHistory(t), " new:root") }, "a power cycle ends it")
	}
	c.waitRunning(t)
	before := c.bootHistory(t)
	c.reset(t, "ForceRestart")
	c.waitBootHistory(t, before+" new:root")
	c.cleanUp(t)
}

// runIronicDeploy inspects the VM, then deploys twice. Ironic's agent powers off from inside the guest, and the second
// deployment starts from the first one's override.
func runIronicDeploy(t *testing.T, c *flowClient) {
	require.Contains(t, c.overrideState(t), "Legacy")
	c.publish("live")
	c.bootRamdisk(t, "Once")
	boots := []string{"on:cd"}
	c.waitBoots(t, boots...)
	c.waitRunning(t)
	c.publish(waitingInstaller)
	for range 2 {
		c.bootRamdisk(t, "Once")
		boots = append(boots, "on:cd")
		c.waitBoots(t, boots...)
		c.finishInstall(t, "shutdown")
		c.WaitPower(t, Admin, c.id(), "Off")
		require.Contains(t, c.overrideState(t), "Disabled", "otherwise the next Once is not sent")
		c.eject(t, c.id())
		c.bootFrom(t, "Hdd", "Continuous")
		for _, resetType := range []string{"On", "ForceRestart"} {
			c.reset(t, resetType)
			boots = append(boots, "on:root")
			c.waitBoots(t, boots...)
			c.waitRunning(t)
			require.Equal(t, "Continuous Hdd UEFI", c.overrideState(t))
		}
	}
	c.cleanUp(t)
}

// runLiveISO acts as Metal3 with a live ISO, which the VM boots every time.
func runLiveISO(t *testing.T, c *flowClient) {
	c.publish("live")
	c.bootRamdisk(t, "Continuous")
	c.waitBoots(t, "on:cd")
	c.waitRunning(t)
	c.reset(t, "ForceRestart")
	c.waitBoots(t, "on:cd", "on:cd")
	c.waitRunning(t)
	c.triggerGuest(t, "reboot")
	c.waitBoots(t, "on:cd", "on:cd", "reboot:cd")
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	c.reset(t, "On")
	c.waitBoots(t, "on:cd", "on:cd", "reboot:cd", "on:cd")
	require.Equal(t, "Continuous Cd UEFI", c.overrideState(t))
	c.cleanUp(t)
	c.reset(t, "On")
	c.waitBoots(t, "on:cd", "on:cd", "reboot:cd", "on:cd", "on:root")
}

func runPXEInstall(t *testing.T, c *flowClient) {
	c.bootFrom(t, "Pxe", "Once")
	c.reset(t, "On")
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:default", "reboot:root")
	c.waitOverrideConsumed(t)
	c.waitTemplateRestored(t)
	c.waitRunning(t)
	c.reset(t, "ForceRestart")
	c.waitBoots(t, "on:default", "reboot:root", "on:root")
	c.cleanUp(t)
}

// runBootNextInstall selects the device by boot option, as Ansible's SetOneTimeBoot does.
func runBootNextInstall(t *testing.T, c *flowClient) {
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
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:default", "reboot:root")
	c.waitOverrideConsumed(t)
	require.Nil(t, boot()["BootNext"])
	c.waitTemplateRestored(t)
	c.cleanUp(t)
}

// runRebuiltISO inserts the same URL without ejecting. It is imported again only if the image has changed.
func runRebuiltISO(t *testing.T, c *flowClient) {
	c.publish("live")
	c.insertAndBoot(t, "On")
	c.waitBoots(t, "on:cd")
	c.waitOverrideConsumed(t)
	c.reset(t, "ForceOff")
	c.WaitPower(t, Admin, c.id(), "Off")
	pvcs := c.mediaPVCs(t)
	require.Len(t, pvcs, 1)
	require.Equal(t, http.StatusNoContent, c.insert(t, c.id(), c.image()).Status)
	require.Equal(t, pvcs, c.mediaPVCs(t))
	c.publish("installer after=1s then=stay")
	c.insertAndBoot(t, "On")
	c.waitBoots(t, "on:cd", "on:cd")
	harness.Eventually(t, func() bool { return c.vmiAnnotation(t, guest.KeyInstalled) == "root" }, "the new image has installed")
	harness.Eventually(t, func() bool { now := c.mediaPVCs(t); return len(now) == 1 && now[0] != pvcs[0] }, "the old volume is gone")
	c.waitRunning(t)
	c.publish("live")
	c.insertAndBoot(t, "ForceRestart")
	c.waitBoots(t, "on:cd", "on:cd", "on:cd")
	harness.Eventually(t, func() bool { return c.vmiAnnotation(t, guest.KeyProgram) == string(guest.Live) }, "the newest image runs")
	c.cleanUp(t)
}

// runShellScript acts as a curl script, which builds paths from the system ID and ejects unconditionally.
func runShellScript(t *testing.T, c *flowClient) {
	c.publish(waitingInstaller)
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
	c.setOverride(t, "Once", "Cd")
	c.reset(t, "ForceRestart")
	c.finishInstall(t, "reboot")
	c.waitBoots(t, "on:cd", "reboot:root")
	c.waitOverrideConsumed(t)
	c.cleanUp(t)
}

// uefiVM returns a VM like those in the installers' documentation.
func uefiVM() vmSpec {
	return vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		withoutCD(vm)
		vm.Spec.Template.Spec.Domain.Firmware = &virtv1.Firmware{Bootloader: &virtv1.Bootloader{EFI: &virtv1.EFI{SecureBoot: new(bool)}}}
	}}
}

// withMACAddress avoids the warning of a changing address, which outlasts the installer if the server cannot read the log.
func (m vmSpec) withMACAddress() vmSpec {
	mutate := m.mutate
	m.mutate = func(vm *virtv1.VirtualMachine) {
		mutate(vm)
		vm.Spec.Template.Spec.Domain.Devices.Interfaces[0].MacAddress = "02:00:00:00:00:01"
	}
	return m
}

// withoutCD removes the CD that withInstaller added.
func withoutCD(vm *virtv1.VirtualMachine) {
	spec := &vm.Spec.Template.Spec
	spec.Domain.Devices.Disks, spec.Volumes = spec.Domain.Devices.Disks[:1], spec.Volumes[:1]
	delete(vm.Spec.Template.ObjectMeta.Annotations, guest.KeyContentOf+"iso")
}

// vmWithRunStrategy returns a BIOS VM whose annotation requests the strategy.
func vmWithRunStrategy(strategy virtv1.VirtualMachineRunStrategy) vmSpec {
	return vmSpec{mutate: func(vm *virtv1.VirtualMachine) {
		withoutCD(vm)
		metav1.SetMetaDataAnnotation(&vm.ObjectMeta, markers.RunStrategy, string(strategy))
	}}
}

func vmWithOS() vmSpec {
	m := uefiVM()
	m.annotations = map[string]string{guest.KeyContentOf + "root": string(guest.OS)}
	return m
}

func pxeVM() vmSpec {
	m := uefiVM()
	m.annotations = map[string]string{guest.KeyContentOf + "default": waitingInstaller}
	return m
}

func orderedPXEVM() vmSpec {
	m := pxeVM()
	m.mutate = func(vm *virtv1.VirtualMachine) {
		uefiVM().mutate(vm)
		devices := &vm.Spec.Template.Spec.Domain.Devices
		devices.Disks[0].BootOrder, devices.Interfaces[0].BootOrder = new(uint(1)), new(uint(2))
	}
	return m
}
