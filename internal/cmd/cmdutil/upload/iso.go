package upload

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
)

// The layout of ISO 9660 (ECMA-119), which a bootable CD has even if its files are in UDF.
const (
	sectorSize        = 2048
	descriptorOffset  = 16 * sectorSize
	primaryDescriptor = 1
	blockCountOffset  = 80
	blockSizeOffset   = 128
)

// checkISO finds the wrong file or a partial download before a VM is restarted for it.
func checkISO(file io.ReaderAt, size int64) error {
	if size == 0 {
		return errors.New("it is empty")
	}
	head := make([]byte, descriptorOffset+sectorSize)
	n, err := file.ReadAt(head, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return err
	}
	descriptor := head[descriptorOffset:]
	if identifier := string(descriptor[1:6]); identifier != "CD001" && identifier != "BEA01" {
		return errors.New(describeOtherFormat(head[:n]))
	}
	if n < len(head) {
		return fmt.Errorf("it is incomplete: it has only %d bytes; download or create it again", size)
	}
	if descriptor[0] != primaryDescriptor {
		return nil
	}
	blocks := binary.LittleEndian.Uint32(descriptor[blockCountOffset:])
	blockSize := binary.LittleEndian.Uint16(descriptor[blockSizeOffset:])
	// A hybrid image is longer than it declares, and the last sector need not be padded.
	if declared := int64(blocks) * int64(blockSize); declared-size >= sectorSize {
		return fmt.Errorf("it is incomplete: it has %d of the image's %d bytes; download or create it again", size, declared)
	}
	return nil
}

var compressionByMagic = map[string]string{
	"\x1f\x8b":         "gzip",
	"\xfd7zXZ":         "xz",
	"\x28\xb5\x2f\xfd": "zstd",
	"BZh":              "bzip2",
	"PK\x03\x04":       "zip",
	"7z\xbc\xaf":       "7-Zip",
}

func describeOtherFormat(head []byte) string {
	// CDI could unpack some of these, but the volume is sized for the file as it is.
	for magic, name := range compressionByMagic {
		if bytes.HasPrefix(head, []byte(magic)) {
			return "it is compressed with " + name + "; unpack the ISO image first"
		}
	}
	contentType := http.DetectContentType(head)
	switch {
	case bytes.HasPrefix(head, []byte("QFI\xfb")):
		return "it is a qcow2 disk, not an ISO image"
	case strings.HasPrefix(contentType, "text/html"):
		return "it is a web page, not an ISO image; check the address that it was downloaded from"
	case strings.HasPrefix(contentType, "text/"):
		return "it is a text file, not an ISO image"
	}
	return "it is not an ISO image: it has no ISO 9660 or UDF volume descriptor"
}
