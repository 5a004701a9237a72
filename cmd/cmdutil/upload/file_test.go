package upload

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

func TestOnlyACompleteISOImageIsOpened(t *testing.T) {
	image := iso.Disc(iso.BIOS)
	for name, c := range map[string]struct {
		content []byte
		refusal string
	}{
		"bootable":   {image, ""},
		"incomplete": {image[:len(image)/2], "it has 131072 of its 262144 bytes"},
		"xz":         {[]byte("\xfd7zXZ\x00"), "compressed with xz"},
		"qcow2":      {[]byte("QFI\xfb\x00"), "a qcow2 disk"},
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
