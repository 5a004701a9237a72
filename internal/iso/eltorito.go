package iso

import (
	"bytes"
	"encoding/binary"
	"io"
	"slices"
)

// Volume descriptors (ECMA-119, ECMA-167) begin with a type and an identifier.
const (
	bootRecord        = 0
	primaryDescriptor = 1

	isoIdentifier = "CD001"
	udfBeginning  = "BEA01"
)

func identifierOf(descriptor []byte) string {
	if len(descriptor) < 6 {
		return ""
	}
	return string(descriptor[1:6])
}

// descriptors is what the volume descriptors say about booting.
type descriptors struct {
	// catalog is the sector of the El Torito boot catalog, or 0 if there is none.
	catalog uint32
	hasUDF  bool
	// isComplete is false if more may follow those that were read.
	isComplete bool
}

func readDescriptors(head []byte) (d descriptors) {
	const systemOffset, catalogOffset = 7, 71
	for sector := range slices.Chunk(head[firstDescriptor*sectorSize:], sectorSize) {
		if len(sector) < sectorSize {
			break
		}
		switch id := identifierOf(sector); {
		case id == udfBeginning:
			d.hasUDF = true
		case id != isoIdentifier:
			d.isComplete = true
			return d
		case sector[0] == bootRecord && bytes.HasPrefix(sector[systemOffset:], []byte("EL TORITO SPECIFICATION")):
			d.catalog = binary.LittleEndian.Uint32(sector[catalogOffset:])
		}
	}
	return d
}

// The entries of a boot catalog ("El Torito" Bootable CD-ROM Format Specification 1.0, and UEFI 2.10, section 13.3.2.1).
const (
	entrySize = 32

	validationEntry = 0x01
	sectionHeader   = 0x90
	lastHeader      = 0x91
	bootableEntry   = 0x88

	platformX86 = 0x00
	platformEFI = 0xef

	emulatesHardDisk = 4
)

type bootEntry struct {
	platform, media byte
	sector          uint32
}

// inspectBootEntries finds the firmware for which the image has nothing to boot.
func inspectBootEntries(r io.ReaderAt, d descriptors) Image {
	var entries []bootEntry
	isKnown := d.isComplete
	if d.catalog != 0 {
		entries, isKnown = parseCatalog(readSector(r, d.catalog))
	}
	if !isKnown {
		return Image{}
	}
	hasBIOS := slices.ContainsFunc(entries, func(e bootEntry) bool { return e.platform == platformX86 })
	hasUEFI := slices.ContainsFunc(entries, func(e bootEntry) bool { return e.platform == platformEFI })
	// OVMF needs no entry for a loader in UDF.
	return Image{lacksBIOS: !hasBIOS, lacksUEFI: !hasUEFI && !d.hasUDF && !mayHoldFAT(r, entries)}
}

// parseCatalog returns the bootable entries. isKnown is false if the catalog is invalid, or goes on in the next sector.
func parseCatalog(catalog []byte) (entries []bootEntry, isKnown bool) {
	if len(catalog) < sectorSize || catalog[0] != validationEntry {
		return nil, false
	}
	var platform byte
	for entry := range slices.Chunk(catalog, entrySize) {
		switch entry[0] {
		case validationEntry, sectionHeader, lastHeader:
			platform = entry[1]
		case bootableEntry:
			entries = append(entries, bootEntry{platform: platform, media: entry[1] & 0x0f, sector: binary.LittleEndian.Uint32(entry[8:])})
		}
	}
	return entries, catalog[sectorSize-entrySize] == 0
}

// mayHoldFAT reports whether OVMF may find a loader in one of the entries. It ignores their platform, and some tools label
// an EFI system partition as one for BIOS.
func mayHoldFAT(r io.ReaderAt, entries []bootEntry) bool {
	const maxRead = 2
	return len(entries) > maxRead || slices.ContainsFunc(entries, func(e bootEntry) bool {
		if e.media == emulatesHardDisk { // it has partitions
			return true
		}
		first := readSector(r, e.sector)
		return first == nil || isFAT(first)
	})
}

// readSector returns nil if the sector cannot be read.
func readSector(r io.ReaderAt, number uint32) []byte {
	sector := make([]byte, sectorSize)
	if n, _ := r.ReadAt(sector, int64(number)*sectorSize); n < sectorSize {
		return nil
	}
	return sector
}
