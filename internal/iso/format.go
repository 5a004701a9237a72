package iso

import (
	"bytes"
	"encoding/binary"
	"net/http"
	"strings"
)

// The formats by their first bytes.
var (
	// CDI unpacks these during an import.
	compressions = map[string]string{"\x1f\x8b": "gzip", "\xfd7zXZ": "xz", "\x28\xb5\x2f\xfd": "zstd"}
	archives     = map[string]string{"BZh": "bzip2", "PK\x03\x04": "zip", "7z\xbc\xaf": "7-Zip"}
	disks        = map[string]string{"QFI\xfb": "qcow2", "KDMV": "VMDK", "vhdxfile": "VHDX"}
)

func formatOf(head []byte, formats map[string]string) string {
	for magic, name := range formats {
		if bytes.HasPrefix(head, []byte(magic)) {
			return name
		}
	}
	return ""
}

// inspectOtherFormat judges an image that has no volume descriptor.
func inspectOtherFormat(head []byte) (Image, error) {
	if name := formatOf(head, compressions); name != "" {
		return Image{Compression: name}, nil
	}
	if isFAT(head) { // UEFI mounts it from any drive
		return Image{lacksBIOS: true}, nil
	}
	return Image{}, Defect{Reason: describeOtherFormat(head)}
}

func describeOtherFormat(head []byte) string {
	const checkName = "Check its name or address."
	if name := formatOf(head, archives); name != "" {
		return "The image is compressed with " + name + ". Unpack the ISO image first."
	}
	if name := formatOf(head, disks); name != "" {
		return "The image is a " + name + " disk, not an ISO image. Use an ISO image, or import the disk as a DataVolume of the VM."
	}
	contentType := http.DetectContentType(head)
	switch {
	case len(head) == 0:
		return "The image is empty. Download or create it again."
	case strings.HasPrefix(contentType, "text/html"):
		return "The image is a web page, not an ISO image. Check the address that it was downloaded from."
	case strings.HasPrefix(contentType, "text/"):
		return "The image is a text file, not an ISO image. " + checkName
	default:
		return "The image is not an ISO image: it has no ISO 9660 or UDF volume descriptor. " + checkName
	}
}

// isFAT reports whether a sector may begin a FAT file system: a jump, then plausible sizes of sectors and clusters, and
// a number of tables.
func isFAT(sector []byte) bool {
	const parameterBlockEnd = 17
	if len(sector) < parameterBlockEnd {
		return false
	}
	bytesPerSector, sectorsPerCluster, tables := binary.LittleEndian.Uint16(sector[11:]), uint16(sector[13]), sector[16]
	jumps := sector[0] == 0xeb || sector[0] == 0xe9
	hasSizes := bytesPerSector >= 512 && isPowerOfTwo(bytesPerSector) && isPowerOfTwo(sectorsPerCluster)
	return jumps && hasSizes && tables > 0
}

func isPowerOfTwo(n uint16) bool { return n != 0 && n&(n-1) == 0 }
