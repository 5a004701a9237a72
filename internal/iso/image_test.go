package iso

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	sample "github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

const (
	fatBootSector = "\xeb\x3c\x90mkfs.fat\x00\x02\x04\x01\x00\x02"
	catalogOffset = sample.CatalogSector * sectorSize
)

// check returns only a Defect.
func check(r io.ReaderAt, size int64, f Firmware) error {
	image, err := Inspect(r, size)
	if errors.As(err, new(Defect)) {
		return err
	}
	return image.Check(f)
}

func patched(image []byte, offset int, content string) []byte {
	image = slices.Clone(image)
	copy(image[offset:], content)
	return image
}

func TestImageIsRefusedOnlyIfItCannotBoot(t *testing.T) {
	const onlyBIOS, onlyUEFI, dataDisc = "boots only with BIOS", "boots only with UEFI", "a data disc"
	both, bios, data := sample.Disc(sample.BIOS, sample.UEFI), sample.Disc(sample.BIOS), sample.Disc()
	always := func(refusal string) [2]string { return [2]string{refusal, refusal} }
	for name, tc := range map[string]struct {
		image []byte
		// refusals are for BIOS and UEFI.
		refusals [2]string
	}{
		"both entries":                  {image: both},
		"BIOS entry":                    {bios, [2]string{"", onlyBIOS}},
		"UEFI entry":                    {sample.Disc(sample.UEFI), [2]string{onlyUEFI, ""}},
		"no boot record":                {data, always(dataDisc)},
		"entry that is not bootable":    {patched(bios, catalogOffset+entrySize, "\x00"), always(dataDisc)},
		"entry for PowerPC":             {sample.Disc(1), always(dataDisc)},
		"FAT in an entry for BIOS":      {image: patched(bios, catalogOffset+sectorSize, fatBootSector)},
		"emulated hard disk":            {image: patched(bios, catalogOffset+entrySize+1, "\x04")},
		"entry beyond the end":          {image: patched(bios, catalogOffset+entrySize+8, "\xff\xff")},
		"UDF beside a BIOS entry":       {image: patched(bios, 19*sectorSize, "\x00BEA01")},
		"only UDF":                      {patched(data, 16*sectorSize, "\x00BEA01"), [2]string{onlyUEFI, ""}},
		"invalid catalog":               {image: patched(bios, catalogOffset, "\x07")},
		"catalog of several sectors":    {image: patched(bios, catalogOffset+sectorSize-entrySize, "\x44")},
		"hybrid, longer than declared":  {image: slices.Concat(both, make([]byte, 5000))},
		"last sector not padded":        {image: both[:len(both)-sectorSize+1]},
		"a sector short":                {both[:len(both)-sectorSize], always("it has 260096 of its 262144 bytes")},
		"cut in the first descriptor":   {both[:16*sectorSize+10], always("incomplete")},
		"empty":                         {nil, always("is empty")},
		"zeroes":                        {make([]byte, 1<<17), always("not an ISO image")},
		"raw disk":                      {patched(make([]byte, 1<<17), 510, "\x55\xaa"), always("not an ISO image")},
		"FAT without a partition table": {[]byte(fatBootSector), [2]string{onlyUEFI, ""}},
		"qcow2":                         {[]byte("QFI\xfb\x00"), always("a qcow2 disk")},
		"zip":                           {[]byte("PK\x03\x04"), always("compressed with zip")},
		"gzip, which CDI unpacks":       {image: []byte("\x1f\x8b\x08")},
		"error page":                    {[]byte("<!DOCTYPE html><title>404</title>"), always("a web page")},
		"configuration":                 {[]byte("kind: AgentConfig\n"), always("a text file")},
		"for the simulator":             {image: []byte("GUEST-CONTENT live\n")},
	} {
		t.Run(name, func(t *testing.T) {
			for i, firmware := range []Firmware{BIOS, UEFI} {
				err := check(bytes.NewReader(tc.image), int64(len(tc.image)), firmware)
				if tc.refusals[i] == "" {
					require.NoError(t, err, firmware)
				} else {
					require.ErrorContains(t, err, tc.refusals[i], firmware)
				}
			}
		})
	}
}

// limitedReader fails after some reads.
type limitedReader struct {
	io.ReaderAt
	reads, bytes, maxReads int
}

func (r *limitedReader) ReadAt(b []byte, offset int64) (int, error) {
	r.reads++
	r.bytes += len(b)
	if r.reads > r.maxReads {
		return 0, errors.New("connection reset")
	}
	return r.ReaderAt.ReadAt(b, offset)
}

func TestImageIsAcceptedInDoubt(t *testing.T) {
	bios := sample.Disc(sample.BIOS)
	for reads := range 3 {
		require.NoError(t, check(&limitedReader{ReaderAt: bytes.NewReader(bios), maxReads: reads}, 0, UEFI), reads)
	}
	require.Error(t, check(&limitedReader{ReaderAt: bytes.NewReader(bios), maxReads: 3}, 0, UEFI))
	require.NoError(t, check(bytes.NewReader(bios), 0, ""), "the firmware is unknown")
}

// FuzzInspect varies the sectors that are interpreted, since whole images are too large to mutate well.
func FuzzInspect(f *testing.F) {
	disc := sample.Disc(sample.BIOS, sample.UEFI)
	f.Add([]byte{}, disc[16*sectorSize:][:132], disc[17*sectorSize:][:75], disc[catalogOffset:][:4*entrySize], uint32(len(disc)))
	f.Add([]byte(fatBootSector), []byte("\x00BEA01"), []byte{}, []byte{}, uint32(17*sectorSize))
	f.Fuzz(func(t *testing.T, start, primary, boot, catalog []byte, size uint32) {
		image := make([]byte, len(disc))
		copy(image, start)
		copy(image[16*sectorSize:], primary)
		copy(image[17*sectorSize:], boot)
		copy(image[catalogOffset:], catalog)
		image = image[:min(int(size), len(image))]
		r := &limitedReader{ReaderAt: bytes.NewReader(image), maxReads: 100}
		found, err := Inspect(r, int64(len(image)))
		require.LessOrEqual(t, r.bytes, HeadSize+3*sectorSize)
		if err != nil {
			require.ErrorAs(t, err, new(Defect))
			return
		}
		require.True(t, found.Check(BIOS) == nil || found.Check(UEFI) == nil, "each would recommend the other firmware")
	})
}
