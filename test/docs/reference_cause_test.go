package docs

import (
	"fmt"
	"io/fs"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const causesFile = "controlplane/problem/cause.go"

func TestCauseReferenceIsCurrent(t *testing.T) {
	var out strings.Builder
	for _, group := range readConstants(t, causesFile) {
		fmt.Fprintf(&out, "\n## %s\n\n| Cause | Meaning |\n| --- | --- |\n", strings.TrimSuffix(group.comment, "."))
		for _, cause := range group.constants {
			fmt.Fprintf(&out, "| `%s` | %s |\n", cause.value, cause.meaning(t))
		}
	}
	requireGenerated(t, "docs/reference/causes.md", out.String()+"\n")
}

func TestOneSearchLeadsFromACauseToItsRule(t *testing.T) {
	var set []string
	for _, dir := range []string{"controlplane", "cmd"} {
		require.NoError(t, fs.WalkDir(repository, dir, func(name string, _ fs.DirEntry, err error) error {
			if path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go") {
				set = append(set, findAll(`problem\.New\(problem\.(\w+),`, readFile(t, name))...)
			}
			return err
		}))
	}
	require.NotEmpty(t, set)
	require.ElementsMatch(t, findAll(`\t\w+ Cause = "(\w+)"`, readFile(t, causesFile)), set, "exactly one rule sets each cause")
}
