package bootlog

import (
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// entry is a part of the announcement of a boot entry.
type entry struct {
	text   string
	source redfish.BootSource
}

// The first match wins.
var (
	seaBIOSEntries = []entry{
		{"Booting from DVD/CD...", redfish.BootCd},
		{"Booting from ROM...", redfish.BootPxe},
		{"Booting from Hard Disk...", redfish.BootHdd},
	}
	// OVMF prints an entry's description and its device path.
	ovmfEntries = []entry{
		{"Fv(", ""}, // a program of the firmware
		{"/USB(", ""},
		{"DVD-ROM", redfish.BootCd},
		{"CD-ROM", redfish.BootCd},
		{"CDROM(", redfish.BootCd},
		// shim's fallback names only a partition. That of a CD's boot image starts at block 0, unlike a disk's.
		{",MBR,0x00000000,0x0,", redfish.BootCd},
		{"/MAC(", redfish.BootPxe},
		{" from ", redfish.BootHdd},
	}
)

// startedEntry reports whether the line announces the start of a boot entry.
func startedEntry(line string) (redfish.BootSource, bool) {
	known := seaBIOSEntries
	if _, announced, ok := strings.Cut(line, "BdsDxe: starting "); ok {
		known, line = ovmfEntries, announced
	}
	found := find(known, line)
	return found.source, found.text != ""
}

// failedEntry describes the entry in a line with which OVMF reports a failure.
func failedEntry(line string) Failure {
	_, name, _ := strings.Cut(line, "BdsDxe: failed to ")
	return Failure{Exists: true, Source: find(ovmfEntries, name).source, IsLastProtocol: strings.Contains(name, `"UEFI HTTPv6`)}
}

// find returns the zero value if no entry matches.
func find(known []entry, line string) entry {
	for _, e := range known {
		if strings.Contains(line, e.text) {
			return e
		}
	}
	return entry{}
}
