// Package iso makes files that pass for ISO images. It imports nothing from this project, so any test can use it.
package iso

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

const sectorSize = 2048

// Platform is that of an El Torito boot entry.
type Platform byte

// The platforms of amd64.
const (
	BIOS Platform = 0x00
	UEFI Platform = 0xef
)

// Disc returns 256 KiB in the layout of ISO 9660, with a boot entry for each platform. Its catalog is in sector
// [CatalogSector], and the entries' programs follow that.
func Disc(platforms ...Platform) []byte {
	const sectors = 128
	image := make([]byte, sectors*sectorSize)
	primary, next := image[16*sectorSize:], image[17*sectorSize:]
	copy(primary, "\x01CD001\x01")
	binary.LittleEndian.PutUint32(primary[80:], sectors)
	binary.LittleEndian.PutUint16(primary[128:], sectorSize)
	if len(platforms) > 0 {
		copy(next, "\x00CD001\x01EL TORITO SPECIFICATION")
		binary.LittleEndian.PutUint32(next[71:], CatalogSector)
		next = next[sectorSize:]
	}
	copy(next, "\xffCD001\x01")
	sector := uint32(CatalogSector)
	for i, platform := range platforms {
		header := image[CatalogSector*sectorSize+64*i:]
		header[0], header[1] = 0x90, byte(platform)
		if i == 0 {
			header[0] = 0x01
		}
		sector++
		header[32] = 0x88
		binary.LittleEndian.PutUint32(header[40:], sector)
	}
	return image
}

// CatalogSector is beyond the volume descriptors, as in a large image.
const CatalogSector = 100

// Image returns a Disc for any firmware that starts with firstLine, from which a simulated guest learns what it boots, as in
// "GUEST-CONTENT installer".
func Image(firstLine string) []byte {
	image := Disc(BIOS, UEFI)
	copy(image, firstLine+"\n")
	return image
}

// File writes an Image to a temporary directory and returns its path.
func File(t testing.TB, name, firstLine string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, Image(firstLine), 0o600))
	return path
}
