package main

import (
	"errors"
	"os"
	"path/filepath"
)

// A scope says which files a pass stands for.
type scope string

const (
	// ownFiles are those of the suite's row.
	ownFiles scope = "own"
	// allFiles is for releases, because a suite also depends on files that its row does not name.
	allFiles scope = "all"
)

func (s scope) files(row suite, files tree) tree {
	if s == ownFiles {
		return files.only(row.paths)
	}
	return files
}

// records is a directory with an empty file for each pass. All checkouts of a user share it.
type records string

func (r records) path(row suite, s scope, files tree) string {
	return filepath.Join(string(r), row.target+"."+string(s)+"."+s.files(row, files).digest())
}

func (r records) hasPassed(row suite, s scope, files tree) bool {
	_, err := os.Stat(r.path(row, s, files))
	return err == nil
}

// add records a pass for each scope whose files were left alone while the suite ran.
func (r records) add(row suite, before, after tree) error {
	err := os.MkdirAll(string(r), 0o700)
	for _, s := range []scope{ownFiles, allFiles} {
		if err == nil && s.files(row, before).isUntouchedIn(s.files(row, after)) {
			err = os.WriteFile(r.path(row, s, before), nil, 0o600)
		}
	}
	return err
}

// remove keeps an earlier pass from hiding a failure.
func (r records) remove(row suite, files tree) error {
	return errors.Join(os.RemoveAll(r.path(row, ownFiles, files)), os.RemoveAll(r.path(row, allFiles, files)))
}
