package guest

import (
	"fmt"
	"slices"
	"time"
)

// kernelBanner is the first message of every simulated operating system.
const kernelBanner = "[    0.000000] Linux version 6.14.0\n"

// ReadSerialLog returns the text that SeaBIOS or OVMF, and then the kernel, would have written to the serial port since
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
	number := 0
	for _, d := range m.bootCandidates() {
		entries := m.Firmware.entries(d.Kind, number+1)
		number += len(entries)
		for _, e := range entries {
			lines = append(lines, line{at, e.attempt})
			if d.Name == g.boot.Device.Name {
				return append(lines, line{at, e.success})
			}
			if d.Kind == NIC {
				at = at.Add(m.pxeTimeout(g.behaviour.PXETimeout) / time.Duration(len(entries)))
			}
			lines = append(lines, line{at, e.failure})
		}
	}
	switch {
	case g.boot.Outcome == Booted: // OVMF does not announce what its search has found
		return lines
	case m.Firmware == UEFI:
		return append(lines, line{at, "BdsDxe: No bootable option or device was found.\n"})
	default:
		return append(lines, line{at, "No bootable device.\n"})
	}
}

// bootEntry has what the firmware prints before it tries an entry, and what it prints for each outcome.
type bootEntry struct{ attempt, success, failure string }

var seaBIOSEntries = map[DeviceKind]bootEntry{
	Disk:  {attempt: "Booting from Hard Disk...\n", failure: "Boot failed: not a bootable disk\n"},
	CDROM: {attempt: "Booting from DVD/CD...\n", failure: "Boot failed: Could not read from CDROM (code 0003)\n"},
	NIC:   {attempt: "Booting from ROM...\n", failure: "No more network devices\n"},
}

// entries returns the boot entries of a device. OVMF numbers them from first.
func (f Firmware) entries(kind DeviceKind, first int) []bootEntry {
	const nic = ` (MAC:020000000001)" from PciRoot(0x0)/Pci(0x2,0x0)/Pci(0x0,0x0)/MAC(020000000001,0x1)`
	switch {
	case f != UEFI:
		return []bootEntry{seaBIOSEntries[kind]}
	case kind == Disk:
		return []bootEntry{ovmfEntry(first, `"UEFI Misc Device" from PciRoot(0x0)/Pci(0x2,0x6)/Pci(0x0,0x0)`)}
	case kind == CDROM:
		return []bootEntry{ovmfEntry(first, `"UEFI QEMU DVD-ROM QM00001 " from PciRoot(0x0)/Pci(0x1F,0x2)/Sata(0x0,0xFFFF,0x0)`)}
	default:
		return []bootEntry{
			ovmfEntry(first, `"UEFI PXEv4`+nic).overNetwork("PXE over IPv4"),
			ovmfEntry(first+1, `"UEFI PXEv6`+nic).overNetwork("PXE over IPv6"),
			ovmfEntry(first+2, `"UEFI HTTPv4`+nic).overNetwork("HTTP Boot over IPv4"),
			ovmfEntry(first+3, `"UEFI HTTPv6`+nic).overNetwork("HTTP Boot over IPv6"),
		}
	}
}

func ovmfEntry(number int, description string) bootEntry {
	name := fmt.Sprintf("Boot%04X %s", number, description)
	return bootEntry{success: "BdsDxe: loading " + name + "\nBdsDxe: starting " + name + "\n", failure: "BdsDxe: failed to load " + name + ": Not Found\n"}
}

// overNetwork adds the announcement of a network boot, whose line OVMF ends only when DHCP has finished.
func (e bootEntry) overNetwork(protocol string) bootEntry {
	return bootEntry{attempt: "\n>>Start " + protocol, success: ".\n" + e.success, failure: ".\n" + e.failure}
}
