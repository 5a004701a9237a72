package clients

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// bmclib is the path of the program in the directory bmclib.
type bmclib string

func (b bmclib) start(t *testing.T, r replica, system string, args ...string) *harness.Process {
	t.Helper()
	return harness.Isolated(t).Start(t, string(b), append([]string{"https://" + username + ":" + password + "@" + r.address(), system}, args...)...)
}

func (b bmclib) call(t *testing.T, m *machine, args ...string) document {
	t.Helper()
	return parse(t, stdout(t, b.start(t, m.replica, systemID, args...)))
}

func TestBmclib(t *testing.T) {
	clientsRoot(t)
	t.Parallel()
	b := bmclib(filepath.Join(t.TempDir(), "bmclib"))
	harness.Host().Run(t, "go", "build", "-C", "bmclib", "-buildvcs=false", "-o", string(b), ".")
	t.Run("power", b.testPower)
	t.Run("default boot mode", b.testDefaultBootMode)
	t.Run("virtual media", b.testVirtualMedia)
	t.Run("inventory", b.testInventory)
}

func (b bmclib) testPower(t *testing.T) {
	m := newMachine(t)
	require.Equal(t, "Off", b.call(t, m, "state").value)
	b.call(t, m, "boot", "pxe")
	require.Equal(t, object{"Device": "pxe", "IsEFIBoot": true, "IsPersistent": false}, b.call(t, m, "override").value)
	b.call(t, m, "power", "on")
	m.waitBoots(t, "nic")
	b.call(t, m, "power", "cycle")
	m.waitBoots(t, "nic", "root")
	b.call(t, m, "power", "reset")
	m.waitBoots(t, "nic", "root", "root")
	b.call(t, m, "power", "off")
	m.waitOff(t)

	b.call(t, m, "power", "on")
	m.waitBoots(t, "nic", "root", "root", "root")
	b.call(t, m, "power", "soft")
	m.waitOff(t)
	m.requireCleanShutdown(t)
	require.Empty(t, m.get(t, "/SessionService/Sessions").at("Members"))
}

// bmclib sends the mode Legacy with every target, unless its caller asks for EFI.
func (b bmclib) testDefaultBootMode(t *testing.T) {
	m := newMachine(t)
	b.call(t, m, "legacy-boot", "pxe")
	b.call(t, m, "power", "on")
	m.waitBoots(t, "nic")
	require.True(t, m.vmi(t).IsBootloaderEFI())
}

func (b bmclib) testVirtualMedia(t *testing.T) {
	m := newMachine(t)
	b.call(t, m, "media", serveISO(t, "data"))
	b.call(t, m, "media", serveISO(t, "installer after=2s then=reboot"))
	b.call(t, m, "boot", "cdrom")
	b.call(t, m, "power", "on")
	m.waitBoots(t, "cd", "root")
	require.Contains(t, m.guestLog(t), "installed=root")
	b.call(t, m, "media", "")
	m.waitEjected(t)
}

func (b bmclib) testInventory(t *testing.T) {
	// bmclib reads the inventory only at a few vendors' URIs, such as /redfish/v1/Systems/system.
	m := newMachine(t, func(vm *virtv1.VirtualMachine) { vm.Name = "system" })
	legacyIDs := m.serve(t, m.cluster.URL(), "KUBEVIRT_REDFISH_SYSTEM_ID_CONVENTION=legacy")
	output := stdout(t, b.start(t, legacyIDs, legacyIDs.get(t, "/Systems/system").at("Name").(string), "inventory"))
	inventory := parse(t, output)
	require.Equal(t, "SN-0001", inventory.at("serial"), output)
	require.Len(t, inventory.at("cpus"), 2, output)
	require.EqualValues(t, 4, inventory.at("cpus", 0, "cores"), output)
	require.EqualValues(t, 120<<30, inventory.at("drives", 0, "capacity_bytes"), output)
	require.EqualValues(t, 16<<30, inventory.at("memory", 0, "size_bytes"), "bmclib reads VolatileSizeMiB: %s", output)
}
