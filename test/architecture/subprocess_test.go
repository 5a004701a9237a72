package architecture

import (
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const root = "../.."

// opensBrowser starts no other program, and only test/ui lets it do that.
const opensBrowser = commands + "/webui"

// withoutSubprocess has the files that could start a subprocess, each with a check that it starts none in make check.
var withoutSubprocess = map[string]func(t *testing.T, source string){
	"internal/cmd/console_test.go":    requireServerInProcess,
	"internal/cmd/standalone_test.go": requireServerInProcess,
	"internal/cmd/secrets_test.go":    requireServerInProcess,
	"internal/cmd/identity_test.go":   requireServerInProcess,
	"kubevirt/sim/kubectl_test.go": func(t *testing.T, source string) {
		require.Equal(t, strings.Count(source, "\nfunc Test"), strings.Count(source, "tier.Full("), "-short must skip each test")
	},
}

func requireServerInProcess(t *testing.T, source string) {
	inProcess := []string{"e2e.Admin", "e2e.Chassis", "e2e.Client", "e2e.Config", "e2e.Odd", "e2e.Password", "e2e.Product", "e2e.Start", "e2e.User"}
	require.Subset(t, inProcess, regexp.MustCompile(`e2e\.\w+`).FindAllString(source, -1))
}

// make check uses Go's test cache, which does not see what a subprocess reads. A test that starts one could pass there
// after an edit that breaks it.
func TestOnlySuitesUnderTestStartSubprocesses(t *testing.T) {
	var found []string
	for path := range packages(t) {
		if isUnder(path, "test") || path == opensBrowser {
			continue
		}
		files, err := filepath.Glob(filepath.Join(root, path, "*.go"))
		require.NoError(t, err)
		for _, file := range files {
			if slices.ContainsFunc(importsOf(t, file), func(imported string) bool { return canStartSubprocess(t, imported) }) {
				found = append(found, path+"/"+filepath.Base(file))
			}
		}
	}
	require.Len(t, found, len(withoutSubprocess), "move a test that starts a subprocess to a suite under test/")
	for _, file := range found {
		require.Contains(t, withoutSubprocess, file)
		source, err := os.ReadFile(filepath.Join(root, file))
		require.NoError(t, err)
		t.Run(file, func(t *testing.T) { withoutSubprocess[file](t, string(source)) })
	}
}

// importsOf shortens the paths of this module's packages, as the keys of packages are.
func importsOf(t *testing.T, file string) []string {
	t.Helper()
	parsed, err := parser.ParseFile(token.NewFileSet(), file, nil, parser.ImportsOnly)
	require.NoError(t, err)
	var paths []string
	for _, spec := range parsed.Imports {
		path, err := strconv.Unquote(spec.Path.Value)
		require.NoError(t, err)
		paths = append(paths, strings.TrimPrefix(path, module))
	}
	return paths
}

// canStartSubprocess follows imports only within this module.
func canStartSubprocess(t *testing.T, path string) bool {
	t.Helper()
	importsExec := func(path string) bool {
		return path != opensBrowser && slices.Contains(packages(t)[path].Imports, "os/exec")
	}
	return path == "os/exec" || importsExec(path) || slices.ContainsFunc(packages(t)[path].Deps, importsExec)
}
