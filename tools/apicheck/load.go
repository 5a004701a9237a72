package main

import (
	"context"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// loadAPI returns the flattened API of all importable packages of the modules, and an importer for their dependencies.
// It reads the compiler's export data, so it shares the build cache with the tests.
func loadAPI(ctx context.Context, moduleDirs []string) ([]byte, types.Importer, error) {
	var paths []string
	exportFiles := map[string]string{}
	for _, dir := range moduleDirs {
		importable, err := goList(ctx, dir, `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}}{{end}}`, "./...")
		if err != nil {
			return nil, nil, err
		}
		importable = slices.DeleteFunc(importable, isInternal)
		paths = append(paths, importable...)
		lines, err := goList(ctx, dir, "{{.ImportPath}} {{.Export}}", append([]string{"-export", "-deps"}, importable...)...)
		if err != nil {
			return nil, nil, err
		}
		for _, line := range lines {
			path, file, _ := strings.Cut(line, " ")
			exportFiles[path] = file
		}
	}
	compiled := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		if exportFiles[path] == "" {
			return nil, fmt.Errorf("no importable package depends on %s", path)
		}
		return os.Open(exportFiles[path])
	})
	var packages []*types.Package
	for _, path := range paths {
		pkg, err := compiled.Import(path)
		if err != nil {
			return nil, nil, err
		}
		packages = append(packages, pkg)
	}
	source, err := flatten(packages)
	return source, compiled, err
}

// goList runs go list in dir and returns the lines of its output.
func goList(ctx context.Context, dir, format string, args ...string) ([]string, error) {
	cmd := exec.CommandContext(ctx, "go", append([]string{"list", "-f", format}, args...)...) //nolint:gosec // flags and import paths
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("failed to list the packages in %s: %w", dir, err)
	}
	return strings.Split(strings.TrimSpace(string(output)), "\n"), nil
}

func isInternal(path string) bool {
	return strings.Contains(path+"/", "/internal/")
}
