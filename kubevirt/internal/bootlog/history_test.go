package bootlog

import (
	"fmt"
	"strings"
	"testing"
	"testing/iotest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// What SeaBIOS 1.16, OVMF, shim and Linux print in KubeVirt's guest-console-log.
const (
	seaBIOS  = "\x1bc\x1b[?7l\x1b[2J\x1b[0mSeaBIOS (version 1.16.3-debian-1.16.3-2)"
	biosCD   = "Booting from DVD/CD..."
	biosDisk = "Booting from Hard Disk..."
	biosNet  = "Booting from ROM..."
	noDisc   = "Boot failed: Could not read from CDROM (code 0003)"
	noSystem = "Boot failed: not a bootable disk"
	reboot   = "[   34.502981] reboot: Restarting system"

	dvd      = `Boot0001 "UEFI QEMU DVD-ROM QM00001 " from PciRoot(0x0)/Pci(0x1F,0x2)/Sata(0x0,0xFFFF,0x0)`
	disk     = `Boot0002 "UEFI Misc Device" from PciRoot(0x0)/Pci(0x2,0x6)/Pci(0x0,0x0)`
	restored = `Boot0003 "Lab installer" from HD(1,MBR,0x00000000,0x0,0x4000)/\EFI\debian\shimx64.efi`
	pxe      = `Boot0004 "UEFI PXEv4 (MAC:020000000001)" from PciRoot(0x0)/Pci(0x2,0x0)/MAC(020000000001,0x1)`
	setup    = `Boot0000 "UiApp" from Fv(7CB8BDC9-F8EB-4F34-AAEA-3EE4AF6516A1)/FvFile(462CAA21-7614-4503-836E-8AB6F4662331)`
	blank    = "BdsDxe: failed to load " + disk + ": Not Found"
	fallback = "Boot Option Restoration Press any key to stop system reset Booting in 1 second Reset System"

	// pause stands for five minutes without output.
	pause = "PAUSE"
)

func ovmf(entry string) string {
	return "\x1b[2J\x1b[01;01HBdsDxe: loading " + entry + "\nBdsDxe: starting " + entry
}

// logOf gives the lines timestamps that are one second apart.
func logOf(lines ...string) string {
	var log strings.Builder
	at := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	for line := range strings.SplitSeq(strings.Join(lines, "\n"), "\n") {
		at = at.Add(time.Second)
		if line == pause {
			at = at.Add(5 * time.Minute)
			continue
		}
		fmt.Fprintf(&log, "%s %s\r\n", at.Format(time.RFC3339Nano), line)
	}
	return log.String()
}

func TestRebootOfAnInstallerIsToldFromOtherBoots(t *testing.T) {
	first, unsure := Boot{Source: redfish.BootCd}, Boot{Source: redfish.BootCd, AfterAttempt: true}
	after := func(source redfish.BootSource) Boot {
		return Boot{Source: source, AfterAttempt: true, AfterInstaller: true}
	}
	third := func(boot Boot) Boot {
		boot.AfterRepeat = true
		return boot
	}
	for name, tc := range map[string]struct {
		lines []string
		want  Boot
	}{
		"nothing yet":                 {[]string{seaBIOS}, Boot{}},
		"live ISO":                    {[]string{ovmf(dvd), pause, "login:"}, first},
		"kernel":                      {[]string{ovmf(dvd), "EFI stub: Loaded initrd"}, Boot{Source: redfish.BootCd, Kernel: true}},
		"BIOS reboot":                 {[]string{seaBIOS, biosCD, reboot, seaBIOS, biosCD}, after(redfish.BootCd)},
		"UEFI reboot":                 {[]string{ovmf(dvd), reboot, ovmf(dvd)}, after(redfish.BootCd)},
		"silent installer":            {[]string{ovmf(dvd), pause, ovmf(dvd)}, after(redfish.BootCd)},
		"BIOS network reboot":         {[]string{seaBIOS, biosNet, pause, seaBIOS, biosNet}, after(redfish.BootPxe)},
		"UEFI network reboot":         {[]string{ovmf(pxe), pause, ovmf(pxe)}, after(redfish.BootPxe)},
		"BIOS boot loader resets":     {[]string{seaBIOS, biosCD, "Welcome to GRUB!", seaBIOS, biosCD}, unsure},
		"UEFI boot loader resets":     {[]string{ovmf(dvd), ovmf(dvd)}, unsure},
		"shim restores an entry":      {[]string{ovmf(dvd), pause, fallback, ovmf(restored)}, unsure},
		"reboot after shim's reset":   {[]string{ovmf(dvd), fallback, ovmf(restored), reboot, ovmf(restored)}, third(after(redfish.BootCd))},
		"fast, silent installer":      {[]string{ovmf(dvd), ovmf(dvd), ovmf(dvd)}, third(unsure)},
		"third boot from the menu":    {[]string{ovmf(dvd), ovmf(dvd), ovmf(setup), ovmf(dvd)}, unsure},
		"shim does not reset":         {[]string{ovmf(dvd), reboot, ovmf(restored)}, after(redfish.BootCd)},
		"entry of an earlier VMI":     {[]string{ovmf(restored)}, first},
		"disk after shim's reset":     {[]string{ovmf(dvd), fallback, ovmf(restored), reboot, ovmf(disk)}, third(after(redfish.BootHdd))},
		"key is enrolled slowly":      {[]string{ovmf(dvd), pause, "Perform MOK management Reboot" + ovmf(dvd)}, unsure},
		"key management is skipped":   {[]string{ovmf(dvd), "Shim UEFI key management", pause, ovmf(dvd)}, after(redfish.BootCd)},
		"CD is chosen in the menu":    {[]string{ovmf(dvd), pause, ovmf(setup), ovmf(dvd)}, unsure},
		"boot loader gives up":        {[]string{ovmf(dvd), pause, "BdsDxe: failed to start " + dvd + ": Aborted", ovmf(dvd)}, first},
		"second NIC":                  {[]string{seaBIOS, biosNet, pause, biosNet}, Boot{Source: redfish.BootPxe}},
		"disc ejected":                {[]string{seaBIOS, biosCD, reboot, seaBIOS, biosCD, noDisc}, Boot{}},
		"disk after an ejected disc":  {[]string{seaBIOS, biosCD, reboot, seaBIOS, biosCD, noDisc, biosDisk}, after(redfish.BootHdd)},
		"disc arrives after a system": {[]string{seaBIOS, biosCD, noDisc, biosDisk, reboot, seaBIOS, biosCD}, first},
		"BIOS blank disk":             {[]string{seaBIOS, biosDisk, noSystem, biosCD}, first},
		"UEFI blank disk":             {[]string{blank, ovmf(dvd)}, first},
		"installed disk":              {[]string{blank, ovmf(dvd), reboot, ovmf(disk)}, after(redfish.BootHdd)},
		"installer wrote nothing":     {[]string{blank, ovmf(dvd), reboot, blank, ovmf(dvd)}, after(redfish.BootCd)},
		"disk once, then the CD":      {[]string{ovmf(dvd), reboot, ovmf(disk), reboot, ovmf(dvd)}, after(redfish.BootCd)},
		"log without the first boot":  {[]string{reboot, ovmf(dvd)}, first},
		"very long line":              {[]string{ovmf(dvd), reboot, strings.Repeat("x", 3*maxLine) + ovmf(dvd)}, after(redfish.BootCd)},
	} {
		t.Run(name, func(t *testing.T) {
			var h History
			require.NoError(t, Scan(strings.NewReader(logOf(tc.lines...)), h.Add))
			got := h.Current()
			require.Equal(t, got.Source == "", got.At.IsZero())
			got.At = time.Time{}
			require.Equal(t, tc.want, got)
		})
	}
}

func TestScanSkipsLinesWithoutATimestampAndReportsErrors(t *testing.T) {
	var texts []string
	collect := func(line Line) { texts = append(texts, line.Text) }
	require.NoError(t, Scan(strings.NewReader("unable to retrieve container logs\n"+logOf("a b")), collect))
	require.Equal(t, []string{"a b"}, texts)
	require.ErrorIs(t, Scan(iotest.ErrReader(iotest.ErrTimeout), collect), iotest.ErrTimeout)
}

func FuzzOnlyASecondStartFollowsAnInstaller(f *testing.F) {
	f.Add(logOf(ovmf(dvd), fallback, ovmf(restored), reboot, ovmf(restored)))
	f.Add(logOf(seaBIOS, biosCD, pause, seaBIOS, biosCD))
	f.Fuzz(func(t *testing.T, log string) {
		var h History
		require.NoError(t, Scan(strings.NewReader(log), h.Add))
		if h.Current().AfterInstaller {
			require.True(t, h.Current().AfterAttempt)
			require.GreaterOrEqual(t, strings.Count(log, "BdsDxe: starting ")+strings.Count(log, "Booting from "), 2)
		}
	})
}

func TestSearchOfAllDrivesFollowsAFailureUntilOVMFSaysAnythingElse(t *testing.T) {
	const failure = `BdsDxe: failed to load Boot0002 "UEFI Misc Device" from PciRoot(0x0)/Pci(0x2,0x6)/Pci(0x0,0x0): Not Found`
	for next, want := range map[string]bool{
		"":                       true,
		"Linux version 6.12":     true,
		failure:                  true,
		">>Start PXE over IPv4.": false,
		"BdsDxe: No bootable option or device was found.":                 false,
		`BdsDxe: loading Boot0003 "UEFI Misc Device 2" from PciRoot(0x0)`: false,
	} {
		var h History
		at := time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)
		h.Add(Line{At: at, Text: failure})
		h.Add(Line{At: at.Add(time.Second), Text: next})
		require.Equal(t, want, h.Current().Failed.Exists, next)
	}
}
