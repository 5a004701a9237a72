package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/mod/semver"
)

func TestEveryVersionGivesASemanticChartVersion(t *testing.T) {
	for version, want := range map[string]string{
		"v1.2.3":                  "1.2.3",
		"1.2.3":                   "1.2.3",
		"v1.2.3-rc.1":             "1.2.3-rc.1",
		"v1.2.3-4-g0123abc-dirty": "1.2.3-4-g0123abc-dirty",
		"v1.2":                    "0.0.0-dev-v1-2",
		"1234567":                 "0.0.0-dev-1234567",
		"0123456":                 "0.0.0-dev-0123456",
		"my_build.01":             "0.0.0-dev-my-build-01",
	} {
		require.Equal(t, want, chartVersion(version))
		require.True(t, semver.IsValid("v"+want), want)
	}
}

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
