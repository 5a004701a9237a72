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

// Image returns 256 KiB with an ISO 9660 volume descriptor. They start with firstLine, from which a simulated guest
// learns what it boots, as in "GUEST-CONTENT installer".
func Image(firstLine string) []byte {
	const sectors = 128
	image := make([]byte, sectors*sectorSize)
	copy(image, firstLine+"\n")
	descriptor := image[16*sectorSize:]
	copy(descriptor, "\x01CD001\x01")
	binary.LittleEndian.PutUint32(descriptor[80:], sectors)
	binary.LittleEndian.PutUint16(descriptor[128:], sectorSize)
	return image
}

// File writes an Image to a temporary directory and returns its path.
func File(t testing.TB, name, firstLine string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, Image(firstLine), 0o600))
	return path
}
