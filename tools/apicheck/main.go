// Command apicheck fails if the exported Go API is incompatible with that of a release.
//
//	apicheck BASELINE MODULE_DIR...
//	apicheck -write BASELINE MODULE_DIR...
//
// The baseline is a Go file of declarations, so the check needs no git history. -write creates one from the source of a
// release and never overwrites a file.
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
	"log"
	"os"
	"strings"

	"golang.org/x/exp/apidiff"
)

func main() {
	log.SetFlags(0)
	write := flag.Bool("write", false, "create the baseline instead of checking against it")
	flag.Parse()
	if flag.NArg() < 2 {
		log.Fatal("usage: apicheck [-write] BASELINE MODULE_DIR...")
	}
	run := checkBaseline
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

func checkBaseline(ctx context.Context, baseline string, moduleDirs []string) error {
	source, importer, err := loadAPI(ctx, moduleDirs)
	if err != nil {
		return err
	}
	released, err := typeCheck(baseline, nil, importer)
	if err != nil {
		return fmt.Errorf("failed to load the baseline: %w", err)
	}
	current, err := typeCheck("current", source, importer)
	if err != nil {
		return fmt.Errorf("failed to load the current API: %w", err)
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
