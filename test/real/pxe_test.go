package real

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPXEInstallsOnceWithGatesOn(t *testing.T)  { testPXE(t, newCluster(t, gatesOn)) }
func TestPXEInstallsOnceWithGatesOff(t *testing.T) { testPXE(t, newCluster(t, gatesOff)) }

// The disk is bootable and the boot server keeps answering, so only the override decides what boots.
func testPXE(t *testing.T, c *cluster) {
	program, err := os.ReadFile(filepath.Join(labState, "image/isos/netboot/installer.efi"))
	require.NoError(t, err)
	serveTFTP(t, program)
	script := strings.Replace(c.httpISO, "installer.iso", "netboot/installer.ipxe", 1)

	for firmware, bootFile := range map[string]string{bios: script, uefi: "installer.efi"} {
		t.Run(firmware, func(t *testing.T) {
			t.Parallel()
			image := c.iso("system")
			v := c.newVM(t, vmOptions{diskImage: image, diskClass: blockClass, bootFile: bootFile, domain: firmwareYAML(firmware, image)})
			v.override("Once", "Pxe")
			v.reset("On")
			// UEFI downloads the installer twice without rebootPolicy, which is too much for one timeout on a busy machine.
			await(t, "the first boot", v.bootLog, func(log []string) bool { return len(log) > 0 })
			v.requireNewSystem("boot installer "+firmware, "installed", "boot system "+firmware)
			require.Len(t, v.serialLogs(), 2, "one VMI each for the installer and the system")
		})
	}
}
