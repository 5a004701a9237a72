package tutorial

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestOutputMatchesOnlyWhatThePageShows(t *testing.T) {
	for name, c := range map[string]struct {
		page, output string
		want         bool
	}{
		"wider columns":       {"a b\n", "a    b\r\n\n", true},
		"another duration":    {"Healthy 5s\n", "Healthy 1m2s\n", true},
		"omitted lines":       {"a\n...\nd\n", "a\nb\nc\nd\n", true},
		"nothing omitted":     {"a\n...\n", "a\n", true},
		"another count":       {"3/3\n", "2/3\n", false},
		"another line":        {"a\n", "a\nwarning\n", false},
		"a missing line":      {"a\n...\nd\n", "a\nb\n", false},
		"another order":       {"a\nb\n", "b\na\n", false},
		"part of a line":      {"...\nsafe\n", "not safe\n", false},
		"unexpected output":   {"", "a\n", false},
		"text is not pattern": {"a.c\n", "abc\n", false},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, c.want, Step{Output: c.page}.Matches(c.output)) })
	}
}

func TestStepsShareFilesAndNeedNotEnd(t *testing.T) {
	shell := Shell{Dir: t.TempDir(), Env: harness.Isolated(t).Env}
	page := filepath.Join(shell.Dir, "page.md")
	const text = "```sh\necho a > file\nsleep 3600 &\n```\n\n```sh\ncat file >&2; sleep 3600\n```\n\n```text\na\n```\n"
	require.NoError(t, os.WriteFile(page, []byte(text), 0o600))
	steps := Read(t, page)
	require.Len(t, steps, 2)
	require.Equal(t, "a\n", steps[1].Output)
	shell.Run(t, steps[0])
	shell.Watch(t, steps[1])
}

func TestGuideIsPreparedAdaptedAndPartlySkipped(t *testing.T) {
	shell := Shell{Dir: t.TempDir(), Env: harness.Isolated(t).Env}
	page := filepath.Join(shell.Dir, "page.md")
	const text = "```sh\nreboot-node\n```\n\n```sh\ncp given NAME; exit 3 # exits with 3\n```\n"
	require.NoError(t, os.WriteFile(page, []byte(text), 0o600))
	shell.Follow(t, Guide{
		Path:    page,
		Skip:    map[string]string{"reboot-node": "there is no such program"},
		Before:  map[string]func(){"cp given": func() { shell.Run(t, Step{Script: "touch given"}) }},
		Replace: strings.NewReplacer("NAME", "copy"),
	})
	require.FileExists(t, filepath.Join(shell.Dir, "copy"))
}
