package docs

import (
	"go/ast"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// constantGroup is a block of string constants. Its comment is on one line.
type constantGroup struct {
	comment   string
	constants []documentedConstant
}

type documentedConstant struct{ name, value, comment string }

// readConstants returns the blocks of string constants in some files of one package, in their order.
func readConstants(t *testing.T, names ...string) (groups []constantGroup) {
	t.Helper()
	positions := token.NewFileSet()
	var files []*ast.File
	for _, name := range names {
		file, err := parser.ParseFile(positions, name, readFile(t, name), parser.ParseComments)
		require.NoError(t, err)
		files = append(files, file)
	}
	config := types.Config{Error: func(error) {}} // imports stay unresolved, because the constants need none
	checked, _ := config.Check("", positions, files, nil)
	for _, file := range files {
		for _, declaration := range file.Decls {
			if block, ok := declaration.(*ast.GenDecl); ok && block.Tok == token.CONST && block.Lparen.IsValid() {
				groups = append(groups, readBlock(block, checked.Scope()))
			}
		}
	}
	return groups
}

func readBlock(block *ast.GenDecl, scope *types.Scope) constantGroup {
	oneLine := func(comment *ast.CommentGroup) string { return strings.Join(strings.Fields(comment.Text()), " ") }
	group := constantGroup{comment: oneLine(block.Doc)}
	for _, spec := range block.Specs {
		declared := spec.(*ast.ValueSpec)
		for _, name := range declared.Names {
			value := constant.StringVal(scope.Lookup(name.Name).(*types.Const).Val())
			group.constants = append(group.constants, documentedConstant{name.Name, value, oneLine(declared.Doc)})
		}
	}
	return group
}

// meaning returns the explanation in the constant's comment as a table cell, and fails the test if there is none.
func (c documentedConstant) meaning(t *testing.T) string {
	t.Helper()
	match := regexp.MustCompile(`^` + c.name + `(?:, [^,]+,)? means that (.+\.)$`).FindStringSubmatch(c.comment)
	require.NotNil(t, match, "explain %[1]s to users, in a comment of the form: %[1]s means that ...", c.name)
	return tableCell(strings.ToUpper(match[1][:1]) + match[1][1:])
}
