package iso

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
)

// Firmware is what a VM starts with. The zero value is unknown.
type Firmware string

// The firmware of amd64.
const (
	BIOS Firmware = "BIOS"
	UEFI Firmware = "UEFI"
)

// Defect says why an image cannot boot, and what to do about it.
type Defect remedy.Failure

func (d Defect) Error() string { return remedy.Failure(d).String() }

// Image is the result of an inspection. The zero value may boot with any firmware.
type Image struct {
	// Compression names a format that CDI unpacks, or is "". Nothing is known about what it holds.
	Compression string

	lacksBIOS, lacksUEFI bool
	lacksSize            bool
}

// The layout of ISO 9660 (ECMA-119), which a bootable CD has even if its files are in UDF.
const (
	sectorSize       = 2048
	firstDescriptor  = 16
	blockCountOffset = 80
	blockSizeOffset  = 128
	// HeadSize covers the volume descriptors of any image that a common tool writes.
	HeadSize = 32 * sectorSize
)

// Inspect returns a [Defect] if no firmware can boot the image, and any other error if its start cannot be read. size is
// in bytes, or 0 if unknown.
func Inspect(r io.ReaderAt, size int64) (Image, error) {
	head := make([]byte, HeadSize)
	n, err := r.ReadAt(head, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return Image{}, err
	}
	head = head[:n]
	if IsSimulated(head) {
		return Image{}, nil
	}
	if !hasVolumeDescriptor(head) {
		return inspectOtherFormat(head)
	}
	if err := CheckComplete(head, size); err != nil {
		return Image{}, err
	}
	image := inspectBootEntries(r, readDescriptors(head))
	if image.lacksBIOS && image.lacksUEFI {
		return Image{}, Defect{Reason: "The image is a data disc without a boot entry. Use a bootable ISO image."}
	}
	image.lacksSize = size <= 0
	return image, nil
}

// Doubt returns why the inspection could not rule out every defect, or nil.
func (i Image) Doubt() error {
	switch {
	case i.Compression != "":
		return errors.New("it is compressed with " + i.Compression)
	case i.lacksSize:
		return errors.New("its size is unknown, so it may be incomplete")
	default:
		return nil
	}
}

// Check returns a [Defect] if the image is certain not to boot with the firmware.
func (i Image) Check(f Firmware) error {
	switch {
	case f == UEFI && i.lacksUEFI:
		return Defect{Reason: "The image boots only with BIOS, but the VM has UEFI.", Remedy: remedy.UseBIOS}
	case f == BIOS && i.lacksBIOS:
		return Defect{Reason: "The image boots only with UEFI, but the VM has BIOS.", Remedy: remedy.UseUEFI}
	default:
		return nil
	}
}

// IsSimulated reports whether the image has the line from which a guest of the simulator learns what it boots.
func IsSimulated(head []byte) bool {
	const searched = 1024
	return bytes.Contains(head[:min(len(head), searched)], []byte("GUEST-CONTENT "))
}

func hasVolumeDescriptor(head []byte) bool {
	id := identifierOf(head[min(len(head), firstDescriptor*sectorSize):])
	return id == isoIdentifier || id == udfBeginning
}

// CheckComplete returns a [Defect] if an ISO is shorter than it declares, as after an interrupted download. head is its
// first [HeadSize] bytes, and size is as for [Inspect]. Images of other formats pass.
func CheckComplete(head []byte, size int64) error {
	if !hasVolumeDescriptor(head) {
		return nil
	}
	const again = "Download or create it again."
	primary := head[firstDescriptor*sectorSize:]
	if len(primary) < sectorSize {
		return Defect{Reason: fmt.Sprintf("The image is incomplete: it has only %d bytes. %s", len(head), again)}
	}
	if size <= 0 || primary[0] != primaryDescriptor {
		return nil
	}
	blocks := binary.LittleEndian.Uint32(primary[blockCountOffset:])
	blockSize := binary.LittleEndian.Uint16(primary[blockSizeOffset:])
	// A hybrid image is longer than it declares, and the last sector need not be padded.
	if declared := int64(blocks) * int64(blockSize); declared-size >= sectorSize {
		return Defect{Reason: fmt.Sprintf("The image is incomplete: it has %d of its %d bytes. %s", size, declared, again)}
	}
	return nil
}
