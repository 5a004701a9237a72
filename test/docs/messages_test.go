package docs

import (
	"go/scanner"
	"go/token"
	"io/fs"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A user who has only the program cannot open such a path.
func TestNoMessageRefersToAPageOfTheManual(t *testing.T) {
	checked := 0
	require.NoError(t, fs.WalkDir(repository, ".", func(name string, _ fs.DirEntry, err error) error {
		if name == "test" || name == "tools" {
			return fs.SkipDir
		}
		if !strings.HasSuffix(name, ".go") || strings.HasSuffix(name, "_test.go") {
			return err
		}
		for _, literal := range stringLiterals(readFile(t, name)) {
			checked++
			if strings.Contains(literal, "docs/") {
				t.Errorf("%s: give the remedy itself in %s", name, literal)
			}
		}
		return err
	}))
	require.NotZero(t, checked)
}

func stringLiterals(source string) (literals []string) {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), []byte(source), nil, 0)
	for {
		_, kind, literal := s.Scan()
		if kind == token.EOF {
			return literals
		}
		if kind == token.STRING {
			literals = append(literals, literal)
		}
	}
}
