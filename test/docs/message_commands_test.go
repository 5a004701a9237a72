package docs

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	commandStart = regexp.MustCompile("(kubectl|kubevirt-redfish) ")
	// kubectlCommand has the forms that the controller prints. The lab's tests run them.
	kubectlCommand = regexp.MustCompile(`^kubectl (` +
		`annotate (vcp|vm) -n [\w-]+( [\w-]+)+ (--overwrite [\w./-]+=[\w.-]+|[\w./-]+-)|` +
		`taint node [\w-]+ [\w./-]+(=\w+:NoExecute)?|uncordon [\w-]+|delete (vcp|hm)( --[\w=-]+)+)$`)
)

// requirePastes takes all of a message from the start of its command.
func requirePastes(t *testing.T, command, source string) {
	t.Helper()
	command = strings.TrimSuffix(command, "`")
	if args, isOurs := strings.CutPrefix(command, "kubevirt-redfish "); isOurs {
		require.NoError(t, validateArguments(strings.Fields(args)), "%s: %s", source, command)
		require.Regexp(t, `^[\w ./,-]+$`, args, source)
	} else {
		require.Regexp(t, kubectlCommand, command, source)
	}
}

// enterDirectoryWithFILE provides the one placeholder for a file that messages have.
func enterDirectoryWithFILE(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("FILE", []byte(exampleKubeconfig), 0o600))
}

func TestEveryCommandInTheGoldenMessagesStandsLastAndParses(t *testing.T) {
	golden := readFile(t, "controlplane/vcp/testdata/messages.golden")
	enterDirectoryWithFILE(t)
	var count int
	for line := range strings.Lines(golden) {
		if at := commandStart.FindStringIndex(line); at != nil {
			count++
			requirePastes(t, strings.TrimSpace(line[at[0]:]), line)
		}
	}
	require.Greater(t, count, 25)
}

// This covers the messages that no golden scenario has. It fills each value in with a name.
func TestEveryCommandInTheControllersSourceStandsLastAndParses(t *testing.T) {
	messages := map[string]string{}
	files := token.NewFileSet()
	require.NoError(t, filepath.WalkDir(filepath.Join(root, "controlplane"), func(path string, _ fs.DirEntry, err error) error {
		// The fixes of preflight are a list for the command line.
		if err != nil || !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") || strings.Contains(path, "preflight") {
			return err
		}
		file, err := parser.ParseFile(files, path, nil, parser.SkipObjectResolution)
		ast.Inspect(file, func(node ast.Node) bool {
			message, isText := textOf(node)
			if isText {
				messages[files.Position(node.Pos()).String()] = message
			}
			return !isText
		})
		return err
	}))
	enterDirectoryWithFILE(t)
	var count int
	for source, message := range messages {
		_, command, found := strings.Cut(message, "`kubevirt-redfish ")
		if found {
			count++
			requirePastes(t, "kubevirt-redfish "+strings.NewReplacer("%s", "name").Replace(command), source)
		}
		hasTextAfterCommand := strings.Contains(message, "`") && !strings.HasSuffix(message, "`")
		require.False(t, hasTextAfterCommand || strings.Count(message, "`") > 2, "%s: %s", source, message)
	}
	require.Greater(t, count, 10)
}

// textOf returns a string literal, or a sum with one.
func textOf(node ast.Node) (text string, isText bool) {
	switch n := node.(type) {
	case *ast.BasicLit:
		text, err := strconv.Unquote(n.Value)
		return text, err == nil
	case *ast.BinaryExpr:
		left, isLeftText := textOf(n.X)
		right, isRightText := textOf(n.Y)
		return left + right, n.Op == token.ADD && (isLeftText || isRightText)
	default:
		return "name", false
	}
}
