package guest

import (
	"fmt"
	"slices"
	"time"
)

// kernelBanner is the first message of every simulated operating system.
const kernelBanner = "[    0.000000] Linux version 6.14.0\n"

// ReadSerialLog returns the lines that SeaBIOS or OVMF, and then the kernel, would have written to the serial port since
// the last call. Unlike [Guest.ReadConsole], it has their exact words, because programs read it.
func (g *Guest) ReadSerialLog(now time.Time) string {
	g.advance(now)
	g.printDue(now)
	text := g.output.unlogged
	g.output.unlogged = ""
	return text
}

// logDue adds the lines of the current boot whose time has come. now is guest time.
func (g *Guest) logDue(now time.Time) {
	o := &g.output
	for _, l := range slices.Concat(o.serial, []line{{g.upAt(), kernelBanner}})[o.logged:] {
		if !reached(l.at, now) {
			return
		}
		o.unlogged += l.text
		o.logged++
	}
}

// firmwareLog schedules the firmware's serial output for the current boot.
func (g *Guest) firmwareLog() []line {
	m, at := g.machine, g.bootedAt
	if m.Firmware != UEFI && !m.BIOSSerial {
		return nil
	}
	var lines []line
	if m.Firmware != UEFI {
		lines = append(lines, line{at, "SeaBIOS (version 1.16.3)\n"})
	}
	for i, d := range m.bootCandidates() {
		attempt, success, failure := m.Firmware.bootMessages(i+1, d.Kind)
		lines = append(lines, line{at, attempt})
		if d.Name == g.boot.Device.Name {
			return append(lines, line{at, success})
		}
		if d.Kind == NIC {
			at = at.Add(m.pxeTimeout(g.behaviour.PXETimeout))
		}
		lines = append(lines, line{at, failure})
	}
	if m.Firmware == UEFI {
		return append(lines, line{at, "BdsDxe: No bootable option or device was found.\n"})
	}
	return append(lines, line{at, "No bootable device.\n"})
}

var (
	ovmfEntries = map[DeviceKind]string{
		Disk:  `"UEFI Misc Device" from PciRoot(0x0)/Pci(0x2,0x6)/Pci(0x0,0x0)`,
		CDROM: `"UEFI QEMU DVD-ROM QM00001 " from PciRoot(0x0)/Pci(0x1F,0x2)/Sata(0x0,0xFFFF,0x0)`,
		NIC:   `"UEFI PXEv4 (MAC:020000000001)" from PciRoot(0x0)/Pci(0x2,0x0)/Pci(0x0,0x0)/MAC(020000000001,0x1)`,
	}
	seaBIOSEntries  = map[DeviceKind]string{Disk: "Hard Disk", CDROM: "DVD/CD", NIC: "ROM"}
	seaBIOSFailures = map[DeviceKind]string{
		Disk:  "Boot failed: not a bootable disk",
		CDROM: "Boot failed: Could not read from CDROM (code 0003)",
		NIC:   "No more network devices",
	}
)

// bootMessages returns what the firmware prints before it tries its nth entry, and what it prints for each outcome.
func (f Firmware) bootMessages(n int, kind DeviceKind) (attempt, success, failure string) {
	if f != UEFI {
		return "Booting from " + seaBIOSEntries[kind] + "...\n", "", seaBIOSFailures[kind] + "\n"
	}
	entry := fmt.Sprintf("Boot%04X %s", n, ovmfEntries[kind])
	if kind == NIC {
		attempt = ">>Start PXE over IPv4.\n"
	}
	return attempt, "BdsDxe: loading " + entry + "\nBdsDxe: starting " + entry + "\n", "BdsDxe: failed to load " + entry + ": Not Found\n"
}
