package clients

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// One Ironic serves all subtests, because it is slow to start.
func TestIronic(t *testing.T) {
	clientsRoot(t)
	t.Parallel()
	i := startIronic(t)
	t.Run("power", i.testPower)
	t.Run("boot device", i.testBootDevice)
	t.Run("inspection", i.testInspection)
	t.Run("live ISO", i.testLiveISO)
	t.Run("boot mode and secure boot", i.testFirmware)
	t.Run("secure boot with persistent variables", i.testPersistentSecureBoot)
	t.Run("secure boot that the variables lack", i.testUnavailableSecureBoot)
	t.Run("self-signed image server", i.testSelfSignedImage)
	t.Run("self-signed image server with the guide's exception", i.testImageServerException)
	t.Run("failed import", i.testFailedImport)
	t.Run("indicator", i.testIndicator)
	t.Run("BIOS registry", i.testBIOSRegistry)
	t.Run("guest ignores ACPI", i.testIgnoredACPI)
	t.Run("lost node", i.testLostNode)
	t.Run("flood of wrong logins", i.testFlood)
	for _, strategy := range []virtv1.VirtualMachineRunStrategy{virtv1.RunStrategyAlways, virtv1.RunStrategyManual, virtv1.RunStrategyRerunOnFailure} {
		t.Run("agent deployment under "+string(strategy), func(t *testing.T) { i.testAgentDeployment(t, strategy) })
	}
}

func (i *ironic) testPower(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	require.Equal(t, "power off", n.waitIdle(t).at("power_state"))
	n.change(t, "power", "power on")
	n.waitBoots(t, "root")
	n.change(t, "power", "rebooting")
	n.waitBoots(t, "root", "root")
	n.change(t, "power", "soft rebooting")
	n.waitBoots(t, "root", "root", "root")
	n.requireCleanShutdown(t)
	require.Equal(t, "power off", n.change(t, "power", "soft power off").at("power_state"))
	n.requireOff(t)
	n.requireCleanShutdown(t)
}

func (i *ironic) testBootDevice(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	n.call(t, "PUT /management/boot_device", object{"boot_device": "pxe"})
	require.Equal(t, object{"boot_device": "pxe", "persistent": false}, n.call(t, "GET /management/boot_device", nil).value)
	n.change(t, "power", "power on")
	n.waitBoots(t, "nic")
	n.change(t, "power", "rebooting")
	n.waitBoots(t, "nic", "root")
	n.call(t, "PUT /management/boot_device", object{"boot_device": "pxe", "persistent": true})
	n.change(t, "power", "rebooting")
	n.waitBoots(t, "nic", "root", "nic")
	require.Equal(t, object{"boot_device": "pxe", "persistent": true}, n.call(t, "GET /management/boot_device", nil).value)
}

func (i *ironic) testInspection(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	n.provision(t, "inspect", "manageable")
	require.Equal(t, object{
		"vendor": "KubeVirt", "cpu_arch": "x86_64", "cpus": 8.0, "memory_mb": "16384", "local_gb": "119", "capabilities": "boot_mode:uefi",
	}, n.waitIdle(t).at("properties"))
	require.Equal(t, "02:00:00:00:00:01", n.call(t, "GET /ports", nil).at("ports", 0, "address"))
	require.Empty(t, n.boots(t), "the inspection is out of band")
}

// The VM runs at first, so the deployment has to stop it.
func (i *ironic) testLiveISO(t *testing.T) {
	n := i.enroll(t, newMachine(t, running))
	n.provision(t, "provide", "available")
	n.set(t, "/instance_info", object{"boot_iso": serveISO(t, "live"), "capabilities": object{"secure_boot": "true"}})
	n.provision(t, "active", "active")
	n.waitBoots(t, "root", "cd")
	require.True(t, hasSecureBoot(n.vmi(t).Spec))
	n.change(t, "power", "rebooting")
	n.waitBoots(t, "root", "cd", "cd")

	n.provision(t, "deleted", "available")
	n.requireOff(t)
	n.waitEjected(t)
	require.False(t, hasSecureBoot(n.vm(t).Spec.Template.Spec))
}

func hasSecureBoot(spec virtv1.VirtualMachineInstanceSpec) bool {
	bootloader := spec.Domain.Firmware.Bootloader
	return bootloader != nil && bootloader.EFI != nil && (bootloader.EFI.SecureBoot == nil || *bootloader.EFI.SecureBoot)
}

func (i *ironic) testFirmware(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	require.Equal(t, true, n.change(t, "secure_boot", true).at("secure_boot"))
	n.change(t, "power", "power on")
	n.waitBoots(t, "root")
	require.True(t, hasSecureBoot(n.vmi(t).Spec))
	n.change(t, "power", "power off")
	require.Equal(t, false, n.change(t, "secure_boot", false).at("secure_boot"))
	require.Equal(t, "bios", n.change(t, "boot_mode", "bios").at("boot_mode"))
	n.change(t, "power", "power on")
	n.waitBoots(t, "root", "root")
	require.False(t, n.vmi(t).IsBootloaderEFI())
}

func persistentEFI(secureBoot bool) vmOption {
	return func(vm *virtv1.VirtualMachine) {
		domain := &vm.Spec.Template.Spec.Domain
		domain.Firmware.Bootloader.EFI = &virtv1.EFI{SecureBoot: &secureBoot, Persistent: new(true)}
		domain.Features = &virtv1.Features{SMM: &virtv1.FeatureState{}}
	}
}

// Ironic disables Secure Boot at each teardown, which the variables of the first start do not follow.
func (i *ironic) testPersistentSecureBoot(t *testing.T) {
	n := i.enroll(t, newMachine(t, persistentEFI(true)))
	n.provision(t, "provide", "available")
	deploy := func(boots ...string) {
		n.set(t, "/instance_info", object{"boot_iso": serveISO(t, "live"), "capabilities": object{"secure_boot": "true"}})
		n.provision(t, "active", "active")
		n.waitBoots(t, boots...)
		require.True(t, hasSecureBoot(n.vmi(t).Spec))
		require.Equal(t, true, n.get(t, systemPath+"/SecureBoot").at("SecureBootEnable"))
	}
	deploy("cd")
	n.provision(t, "deleted", "available")
	n.requireOff(t)
	require.Equal(t, false, n.get(t, systemPath+"/SecureBoot").at("SecureBootEnable"), "newer releases wait for this value")

	n.change(t, "power", "power on")
	n.waitBoots(t, "cd", "root")
	harness.Eventually(t, func() bool { return n.get(t, systemPath).at("PowerState") == "On" })
	require.Equal(t, "Enabled", n.get(t, systemPath+"/SecureBoot").at("SecureBootCurrentBoot"))
	deploy("cd", "root", "cd")
}

func (i *ironic) testUnavailableSecureBoot(t *testing.T) {
	n := i.enroll(t, newMachine(t, persistentEFI(false), running))
	n.call(t, "PUT /states/secure_boot", object{"target": true})
	require.Contains(t, n.waitIdle(t).at("last_error"), "persistent EFI variables")
	require.Equal(t, false, n.get(t, systemPath+"/SecureBoot").at("SecureBootEnable"))
}

// Ironic reads no task, so only a refused request can tell it why the image will not boot.
func (i *ironic) testSelfSignedImage(t *testing.T) {
	n := i.enroll(t, newMachine(t).withImageSettings(t, examplevalues.Read(t)))
	server := harness.NewServer(t, harness.GuestImage("live"))
	server.StartTLS()
	n.provision(t, "provide", "available")
	n.set(t, "/instance_info", object{"boot_iso": server.URL + "/boot.iso"})
	n.call(t, "PUT /states/provision", object{"target": "active"})
	harness.Eventually(t, func() bool { return n.waitIdle(t).at("provision_state") != "deploying" })
	state := n.waitIdle(t)
	require.Equal(t, "deploy failed", state.at("provision_state"))
	require.Contains(t, state.at("last_error"), "datavolume.insecure_hosts")
	require.Empty(t, n.boots(t))
}

func (i *ironic) testImageServerException(t *testing.T) {
	values := examplevalues.Read(t).On(t, "insecure-iso").WithIronicAt(t, "127.0.0.0/8")
	n := i.enroll(t, newMachine(t).withImageSettings(t, values))
	server := harness.NewServer(t, harness.GuestImage("live"))
	server.StartTLS()
	n.provision(t, "provide", "available")
	n.set(t, "/instance_info", object{"boot_iso": server.URL + "/boot.iso"})
	n.provision(t, "active", "active")
	n.waitBoots(t, "cd")
}

// Ironic does not insert the image again, but it repeats the power-on of a node that should be on.
func (i *ironic) testFailedImport(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	var repaired atomic.Bool
	image, deployed := serveISO(t, "live"), make(chan struct{})
	server := harness.Serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if harness.IsDownload(r) && !repaired.Load() {
			select { // Ironic must first see that the system powers on
			case <-deployed:
			case <-r.Context().Done():
			}
			http.NotFound(w, r)
			return
		}
		http.Redirect(w, r, image, http.StatusFound)
	}))
	n.provision(t, "provide", "available")
	n.set(t, "/instance_info", object{"boot_iso": server.URL + "/boot.iso"})
	n.provision(t, "active", "active")
	close(deployed)
	n.waitOff(t)
	require.Empty(t, n.boots(t))
	repaired.Store(true)
	n.change(t, "power", "power on")
	n.waitBoots(t, "cd")
}

func (i *ironic) testIndicator(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	name := string(n.vm(t).Spec.Template.Spec.Domain.Firmware.UUID) + "@system"
	// Ironic 21.4 cannot list the indicators of any system that has SimpleStorage: it reads an attribute that sushy lacks.
	n.call(t, "PUT /management/indicators/"+name, object{"state": "blinking"})
	require.Equal(t, "blinking", n.call(t, "GET /management/indicators/"+name, nil).at("state"))
	n.requireStored(t, "IndicatorLED", "Blinking")
}

func (i *ironic) testBIOSRegistry(t *testing.T) {
	n := i.enroll(t, newMachine(t))
	setting := n.call(t, "GET /bios/BootMode", nil)
	require.Equal(t, "UEFI", setting.at("BootMode", "value"))
	require.Equal(t, "Enumeration", setting.at("BootMode", "attribute_type"))
	require.ElementsMatch(t, []any{"UEFI", "Legacy"}, setting.at("BootMode", "allowable_values"))
	require.Equal(t, false, setting.at("BootMode", "read_only"))
}

// Metal3 asks for a soft power-off first, and for a hard one only if that fails.
func (i *ironic) testIgnoredACPI(t *testing.T) {
	n := i.enroll(t, newMachine(t, running, ignoringACPI))
	n.requirePowerFailure(t, "soft power off")
	n.requireRunning(t)
	require.Equal(t, "power off", n.change(t, "power", "power off").at("power_state"))
	n.requireOff(t)
}

func (i *ironic) testLostNode(t *testing.T) {
	n := i.enroll(t, newMachine(t, running))
	restore := n.loseNode(t)
	n.requirePowerFailure(t, "power off")
	n.requireRunning(t)
	restore()
	require.Equal(t, "power off", n.change(t, "power", "power off").at("power_state"))
	n.requireOff(t)
}
