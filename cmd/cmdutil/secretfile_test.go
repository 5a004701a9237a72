package cmdutil

import (
	"io/fs"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSecretInPlaceOfItsFileIsNotPrinted(t *testing.T) {
	_, err := ReadSecretFile(filepath.Join(t.TempDir(), "the-password"))
	require.ErrorIs(t, err, fs.ErrNotExist)
	require.NotContains(t, err.Error(), "the-password")
}
