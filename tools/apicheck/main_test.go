package main

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

const (
	releasedSource = `
const Limit = 3
type Meta struct{ ID int }
type Store struct{ Meta; Name string; size int }
func (*Store) Close() {}
func New() *Store { return nil }
type Backend interface{ Open() *Store }`

	aliasSource = `
import "` + modulePrefix + `internal/store"
const Limit = store.Limit
type Meta = store.Meta
type Store = store.Store
type Backend = store.Backend
func New() *Store { return store.New() }`
)

func writeModule(t *testing.T, public, internal string) []string {
	t.Helper()
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"go.mod":                  {Data: []byte("module " + strings.TrimSuffix(modulePrefix, "/") + "\ngo 1.26\n")},
		"auth/auth.go":            {Data: []byte("package auth" + public)},
		"internal/store/store.go": {Data: []byte("package store" + internal)},
	}))
	return []string{dir}
}

func TestMovedTypesAreComparedThroughTheirAliases(t *testing.T) {
	baseline := filepath.Join(t.TempDir(), "api.txt")
	released := writeModule(t, releasedSource, "")
	require.ErrorIs(t, checkBaselines(t.Context(), baseline, released), fs.ErrNotExist)
	require.NoError(t, writeBaseline(t.Context(), baseline, released))
	require.ErrorIs(t, writeBaseline(t.Context(), baseline, released), fs.ErrExist)

	for name, tc := range map[string]struct{ from, to, wantError string }{
		"move only":              {},
		"added field":            {"size int", "Size int", ""},
		"removed method":         {"Close()", "close()", "Close: removed"},
		"changed method":         {"Close()", "Close(int)", "Close: changed"},
		"removed field":          {"Name", "name", "Name: removed"},
		"no longer embedded":     {"Meta;", "Meta Meta;", "ID: removed"},
		"changed constant":       {"3", "4", "Auth_Limit: value changed"},
		"added interface method": {"Open()", "Sync(); Open()", "Sync: added"},
		"no longer comparable":   {"size int", "size []int", "comparable"},
	} {
		t.Run(name, func(t *testing.T) {
			moved := writeModule(t, aliasSource, strings.Replace(releasedSource, tc.from, tc.to, 1))
			err := checkBaselines(t.Context(), baseline, moved)
			if tc.wantError == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, tc.wantError)
			}
		})
	}
}

func TestEveryBaselineIsChecked(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, writeBaseline(t.Context(), filepath.Join(dir, "first.txt"), writeModule(t, "\nconst A = 1", "")))
	both := writeModule(t, "\nconst A, B = 1, 2", "")
	require.NoError(t, writeBaseline(t.Context(), filepath.Join(dir, "second.txt"), both))
	pattern := filepath.Join(dir, "*.txt")
	require.NoError(t, checkBaselines(t.Context(), pattern, both))

	err := checkBaselines(t.Context(), pattern, writeModule(t, "\nconst A = 1", ""))
	require.ErrorContains(t, err, "second.txt")
	require.NotContains(t, err.Error(), "first.txt")

	err = checkBaselines(t.Context(), pattern, writeModule(t, "\nconst B = 2", ""))
	require.ErrorContains(t, err, "first.txt")
	require.ErrorContains(t, err, "second.txt")
}

func TestRootInternalPackagesAreIgnored(t *testing.T) {
	baseline := filepath.Join(t.TempDir(), "api.txt")
	require.NoError(t, writeBaseline(t.Context(), baseline, writeModule(t, releasedSource, "\nfunc Open() {}")))
	require.NoError(t, checkBaselines(t.Context(), baseline, writeModule(t, releasedSource, "")))
}
