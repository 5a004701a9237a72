package dist

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestTwoBuildsNeverShareAVersion(t *testing.T) {
	s := harness.Host("GIT_CONFIG_GLOBAL="+os.DevNull, "EMAIL=test@example.com", "GIT_AUTHOR_NAME=test", "GIT_COMMITTER_NAME=test").In(t.TempDir())
	for path, content := range map[string]string{versionFile: version + "\n", "tools/version.sh": string(readFile(t, root, "tools/version.sh"))} {
		require.NoError(t, os.MkdirAll(filepath.Join(s.Dir, filepath.Dir(path)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(s.Dir, path), []byte(content), 0o600))
	}
	const (
		commit = `-dev\.g[0-9a-f]{12}`
		dirty  = commit + `\.dirty-[0-9a-f]{8}`
	)
	var seen []string
	for _, step := range []struct{ command, suffix string }{
		{"true", "-dev"},
		{"git init && echo 1 >file && git add . && git commit -m first && git tag v0.98.0", commit},
		{"git tag v" + version + "-rc.1", `-rc\.1`},
		{"git tag v" + version + "-rc.2", `-rc\.2`},
		{"git tag v" + version, ""},
		{"echo 2 >file", dirty},
		{"echo 3 >file && git add file", dirty},
		{"echo 1 >'new file'", dirty},
		{"echo 2 >'new file'", dirty},
		{"rm file", dirty},
		{"git add . && git commit -m second", commit},
	} {
		s.Run(t, "sh", "-c", step.command)
		got := s.Run(t, "sh", "tools/version.sh")
		require.Regexp(t, "^"+regexp.QuoteMeta(version)+step.suffix+"$", got, step.command)
		require.NotContains(t, seen, got, step.command)
		require.Equal(t, got, s.Run(t, "sh", "tools/version.sh"), "the image and the command of one checkout must agree")
		seen = append(seen, got)
	}
}

func TestReleaseTakesOnlyItsOwnNotesAndTag(t *testing.T) {
	const source = "https://example.com/source"
	number := strings.TrimSpace(string(readFile(t, root, versionFile)))
	s := harness.Host().In(root)
	for _, tag := range []string{"v" + number, "v" + number + "-rc.1"} {
		notes := s.Run(t, "sh", "tools/release-notes.sh", tag, source)
		require.NotEmpty(t, notes)
		require.NotRegexp(t, `(?m)^## `, notes, "the notes of another version")
		for _, link := range regexp.MustCompile(`\]\(([^)#]*)`).FindAllStringSubmatch(notes, -1) {
			require.FileExists(t, strings.Replace(link[1], source, root, 1))
		}
	}
	for _, tag := range []string{number, "v" + number + "0", "v0.7.0"} {
		out, err := s.Command(t.Context(), "sh", "tools/release-notes.sh", tag, source).CombinedOutput()
		require.Error(t, err, tag)
		require.Contains(t, string(out), versionFile)
	}
}
