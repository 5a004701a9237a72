// Command apicheck fails if the exported Go API is incompatible with that of any release.
//
//	apicheck BASELINE_PATTERN MODULE_DIR...
//	apicheck -write BASELINE MODULE_DIR...
//
// A baseline is a Go file of one release's declarations, so the check needs no git history. The pattern is a glob that
// matches one for each release. -write creates one from the source of a release and never overwrites a file.
//
// Commands and packages below any directory named internal are not part of the API.
//
// apidiff does the comparison, but it rejects a type that moved to another package and left an alias behind. Both APIs
// are therefore flattened into one package first, where such a move is a rename that apidiff follows. See flatten.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"log"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/exp/apidiff"
)

func main() {
	log.SetFlags(0)
	write := flag.Bool("write", false, "create the baseline instead of checking against it")
	flag.Parse()
	if flag.NArg() < 2 {
		log.Fatal("usage: apicheck BASELINE_PATTERN MODULE_DIR...\n       apicheck -write BASELINE MODULE_DIR...")
	}
	run := checkBaselines
	if *write {
		run = writeBaseline
	}
	if err := run(context.Background(), flag.Arg(0), flag.Args()[1:]); err != nil {
		log.Fatal(err)
	}
}

func writeBaseline(ctx context.Context, baseline string, moduleDirs []string) error {
	source, _, err := loadAPI(ctx, moduleDirs)
	if err != nil {
		return err
	}
	file, err := os.OpenFile(baseline, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644) //nolint:gosec // a source file that the user names
	if err != nil {
		return err
	}
	_, err = file.Write(source)
	return errors.Join(err, file.Close())
}

// checkBaselines compares the modules with each file that matches pattern, and reports the breaks of all.
func checkBaselines(ctx context.Context, pattern string, moduleDirs []string) error {
	baselines, err := filepath.Glob(pattern)
	if err != nil {
		return fmt.Errorf("invalid pattern %s: %w", pattern, err)
	}
	if len(baselines) == 0 {
		return fmt.Errorf("no baseline matches %s: %w", pattern, fs.ErrNotExist)
	}
	source, importer, err := loadAPI(ctx, moduleDirs)
	if err != nil {
		return err
	}
	current, err := typeCheck("current", source, importer)
	if err != nil {
		return fmt.Errorf("failed to load the current API: %w", err)
	}
	var failures []error
	for _, baseline := range baselines {
		failures = append(failures, compare(baseline, current, importer))
	}
	return errors.Join(failures...)
}

func compare(baseline string, current *types.Package, importer types.Importer) error {
	released, err := typeCheck(baseline, nil, importer)
	if err != nil {
		return fmt.Errorf("failed to load the baseline: %w", err)
	}
	var breaks []string
	for _, change := range apidiff.Changes(released, current).Changes {
		if !change.Compatible {
			breaks = append(breaks, change.Message)
		}
	}
	if len(breaks) > 0 {
		return fmt.Errorf("the exported API is incompatible with %s (Auth_User stands for auth.User):\n  %s", baseline, strings.Join(breaks, "\n  "))
	}
	return nil
}

// typeCheck loads a flattened API from source, or from the named file if source is nil.
func typeCheck(filename string, source any, importer types.Importer) (*types.Package, error) {
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, filename, source, parser.SkipObjectResolution)
	if err != nil {
		return nil, err
	}
	config := types.Config{Importer: importer, IgnoreFuncBodies: true}
	return config.Check("api", fset, []*ast.File{file}, nil)
}
