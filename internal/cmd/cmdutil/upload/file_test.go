package upload

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

func TestOnlyACompleteISOImageIsOpened(t *testing.T) {
	image := iso.Image("")
	for name, c := range map[string]struct {
		content []byte
		refusal string
	}{
		"plain":                 {image, ""},
		"hybrid":                {slices.Concat(image, make([]byte, 5000)), ""},
		"unpadded":              {image[:len(image)-sectorSize+1], ""},
		"UDF":                   {bytes.Replace(image, []byte("\x01CD001"), []byte("\x00BEA01"), 1), ""},
		"empty":                 {nil, "it is empty"},
		"a sector short":        {image[:len(image)-sectorSize], "it has 260096 of the image's 262144 bytes"},
		"cut in the descriptor": {image[:descriptorOffset+10], "it is incomplete"},
		"zeroes":                {make([]byte, 1<<16), "it is not an ISO image"},
		"xz":                    {[]byte("\xfd7zXZ\x00"), "compressed with xz"},
		"qcow2":                 {[]byte("QFI\xfb\x00"), "a qcow2 disk"},
		"an error page":         {[]byte("<!DOCTYPE html><title>404</title>"), "a web page"},
		"a configuration":       {[]byte("kind: AgentConfig\n"), "a text file"},
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "my ägent (1).ISO")
			require.NoError(t, os.WriteFile(path, c.content, 0o600))
			file, err := Open(path)
			if c.refusal != "" {
				require.ErrorContains(t, err, c.refusal)
				require.ErrorContains(t, err, path)
				return
			}
			require.NoError(t, err)
			require.Equal(t, "my ägent (1).ISO", file.Name())
			require.EqualValues(t, len(c.content), file.Size())
			require.NoError(t, file.Close())
		})
	}
}

func TestPathMustLeadToARegularFile(t *testing.T) {
	_, err := Open(t.TempDir())
	require.ErrorContains(t, err, "it is a directory")
	_, err = Open(os.DevNull)
	require.ErrorContains(t, err, "a pipe or a device")

	link := filepath.Join(t.TempDir(), "latest.iso")
	_, err = Open(link)
	require.ErrorIs(t, err, os.ErrNotExist)
	require.NoError(t, os.Symlink(iso.File(t, "agent.iso", ""), link))
	file, err := Open(link)
	require.NoError(t, err)
	require.Equal(t, "latest.iso", file.Name())
	require.NoError(t, file.Close())
}

func FuzzVolumeDescriptor(f *testing.F) {
	f.Add(iso.Image("")[descriptorOffset:][:sectorSize])
	f.Fuzz(func(t *testing.T, descriptor []byte) {
		image := slices.Concat(make([]byte, descriptorOffset), descriptor)
		if checkISO(bytes.NewReader(image), int64(len(image))) == nil {
			require.GreaterOrEqual(t, len(descriptor), sectorSize)
		}
	})
}
