package harness

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// Baseline is the last release. Its interfaces must keep working, and its replicas must do no harm beside new ones.
const Baseline = "0.7.0"

// OldestRelease upgrades directly to this build, like every later one.
const OldestRelease = "0.1.0"

// releaseNotes has the only table of versions and commits. A checkout need not have tags.
const releaseNotes = "docs/reference/release-notes.md"

// Release extracts a version, such as "0.7.0", from the Git history and builds its program.
func Release(t testing.TB, version string) (source string, program Program) {
	t.Helper()
	root, err := checkout()
	require.NoError(t, err)
	source = t.TempDir()
	archive := filepath.Join(source, "source.tar")
	path := filepath.Join(source, "program")
	Host().In(root).Run(t, "git", "archive", "--output", archive, releaseCommit(t, root, version))
	Host().In(source).Run(t, "tar", "-xf", archive)
	Host().In(source).Run(t, "go", buildArgs(path, "-trimpath")...)
	return source, Program(path)
}

// releaseCommit finds the row "| VERSION | COMMIT |" in the release notes of a checkout.
func releaseCommit(t testing.TB, root, version string) string {
	t.Helper()
	notes, err := os.ReadFile(filepath.Join(root, releaseNotes))
	require.NoError(t, err)
	row := regexp.MustCompile(`(?m)^\| ` + regexp.QuoteMeta(version) + ` \| ([0-9a-f]{7,40}) \|`).FindSubmatch(notes)
	require.NotNil(t, row, "%s has no commit for the version %s", releaseNotes, version)
	return string(row[1])
}
