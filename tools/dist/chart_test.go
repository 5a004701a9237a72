package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSetRepositoryChangesNothingElse(t *testing.T) {
	const before, after = "other:\n  repository: a\n\n# The image.\nimage:\n  repository: ", " # where\n  tag: ''\n"
	path := filepath.Join(t.TempDir(), "values.yaml")
	require.NoError(t, os.WriteFile(path, []byte(before+"a"+after), 0o600))
	require.NoError(t, setRepository(path, "[::1]:5000/bmc"))
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, before+`"[::1]:5000/bmc"`+after, string(text))

	require.NoError(t, os.WriteFile(path, []byte("image: {}\n"), 0o600))
	require.ErrorContains(t, setRepository(path, "registry.example.com/bmc"), "no image.repository")
}
