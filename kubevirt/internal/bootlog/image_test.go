package bootlog

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLogShowsWhatBecameOfTheFirstCD(t *testing.T) {
	type outcome struct {
		started, other bool
		failure        string
	}
	const (
		kernel   = "[    0.000000] Linux version 6.12.0"
		secondCD = `Boot0005 "UEFI QEMU DVD-ROM QM00003 " from PciRoot(0x0)/Pci(0x1F,0x2)/Sata(0x1,0xFFFF,0x0)`
		unsigned = "BdsDxe: loading " + dvd + "\nBdsDxe: failed to load " + dvd + ": Access Denied"
		noKey    = "Press any key to boot from CD or DVD.....BdsDxe: failed to start " + dvd + ": Time out"
		emptyCD  = "BdsDxe: failed to load " + dvd + ": Not Found"
	)
	for name, tc := range map[string]struct {
		lines []string
		want  outcome
	}{
		"nothing yet":                    {[]string{seaBIOS}, outcome{}},
		"UEFI starts it":                 {[]string{ovmf(dvd)}, outcome{started: true}},
		"after a blank disk":             {[]string{blank, ovmf(dvd)}, outcome{started: true}},
		"unsigned":                       {[]string{unsigned, blank, ovmf(setup)}, outcome{failure: "Access Denied"}},
		"unsigned, then the old system":  {[]string{unsigned, ovmf(disk), kernel}, outcome{other: true, failure: "Access Denied"}},
		"unsigned, then another CD":      {[]string{unsigned, ovmf(secondCD), kernel}, outcome{other: true, failure: "Access Denied"}},
		"Windows without a key":          {[]string{ovmf(dvd), noKey, blank}, outcome{failure: "Time out"}},
		"Windows at the second attempt":  {[]string{ovmf(dvd), noKey, ovmf(setup), ovmf(dvd)}, outcome{started: true}},
		"the installer ejects its disc":  {[]string{ovmf(dvd), kernel, reboot, emptyCD, ovmf(disk)}, outcome{started: true}},
		"a silent one does":              {[]string{ovmf(dvd), pause, emptyCD, ovmf(disk)}, outcome{started: true}},
		"iPXE finds no server with UEFI": {[]string{ovmf(dvd), "BdsDxe: failed to start " + dvd + ": Not Found", blank}, outcome{started: true}},
		"iPXE finds no server with BIOS": {[]string{seaBIOS, biosCD, "No more network devices", "No bootable device."}, outcome{started: true}},
		"the disk comes first":           {[]string{ovmf(disk), kernel}, outcome{other: true}},
		"BIOS starts it":                 {[]string{seaBIOS, biosDisk, noSystem, biosCD}, outcome{started: true}},
		"BIOS finds no entry":            {[]string{seaBIOS, biosCD, noDisc, biosDisk, noSystem}, outcome{failure: "Could not read from CDROM (code 0003)"}},
		"BIOS takes another CD":          {[]string{seaBIOS, biosCD, noDisc, biosCD}, outcome{other: true, failure: "Could not read from CDROM (code 0003)"}},
		"BIOS after a reset":             {[]string{seaBIOS, biosCD, noDisc, seaBIOS, biosCD}, outcome{started: true}},
		"text for a terminal":            {[]string{"BdsDxe: failed to load " + dvd + ": Unsupported\x1b[2J<b>"}, outcome{failure: "Unsupported"}},
	} {
		t.Run(name, func(t *testing.T) {
			var h History
			require.NoError(t, Scan(strings.NewReader(logOf(tc.lines...)), h.Add))
			image := h.Image()
			require.Equal(t, tc.want, outcome{image.IsStarted(), image.HasBootedOther(), image.Failure})
		})
	}
}
