package docs

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const causesFile = "internal/problem/cause.go"

func TestCauseReferenceIsCurrent(t *testing.T) {
	file, err := parser.ParseFile(token.NewFileSet(), "", readFile(t, causesFile), parser.ParseComments)
	require.NoError(t, err)
	var out strings.Builder
	for _, declaration := range file.Decls {
		group := declaration.(*ast.GenDecl)
		if !group.Lparen.IsValid() {
			continue
		}
		fmt.Fprintf(&out, "\n## %s\n\n| Cause | Meaning |\n| --- | --- |\n", strings.TrimSuffix(group.Doc.Text(), ".\n"))
		for _, spec := range group.Specs {
			cause := spec.(*ast.ValueSpec)
			name := cause.Names[0].Name
			meaning, found := strings.CutPrefix(strings.TrimSpace(cause.Doc.Text()), name+" means that ")
			require.True(t, found, "the comment of %s", name)
			fmt.Fprintf(&out, "| `%s` | %s |\n", name, tableCell(strings.ToUpper(meaning[:1])+meaning[1:]))
		}
	}
	requireGenerated(t, "docs/reference/causes.md", out.String()+"\n")
}

func TestOneSearchLeadsFromACauseToItsRule(t *testing.T) {
	var set []string
	for _, dir := range []string{"controlplane", "internal"} {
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
