package main

import (
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

const hostPlatform = runtime.GOOS + "/" + runtime.GOARCH

// enterSmallProgram changes to a module that stands in for the product. It calls strconv.Itoa, and imports container/list
// only in a release for macOS.
func enterSmallProgram(t *testing.T) {
	t.Helper()
	t.Chdir(writeFiles(t, map[string]string{
		"go.mod":                        "module example.com/small\ngo 1.27.0",
		mainPackage + "/main.go":        `package main; import "strconv"; func main() { println(strconv.Itoa(1)) }`,
		mainPackage + "/list_darwin.go": "//go:build consolelibs\n\npackage main\nimport _ \"container/list\"",
	}))
}

// writeFiles returns a new directory that has the files.
func writeFiles(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		path := filepath.Join(dir, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, []byte(content), 0o755))
	}
	return dir
}
