package main

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"
)

// A tree is a sorted list of the checkout's files as they are on disk, committed or not. It leaves out what Git ignores.
type tree []file

type file struct {
	name string
	// content stands for the file's bytes and kind.
	content  string
	modified time.Time
}

func readTree(ctx context.Context) (files tree, err error) {
	names, err := gitFiles(ctx, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		return nil, err
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		info, err := os.Lstat(name)
		isDeleted := errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR)
		if isDeleted || err == nil && info.IsDir() { // a directory is another repository, or has replaced a file
			continue
		}
		if err != nil {
			return nil, err
		}
		content, err := readContent(name, info.Mode())
		if err != nil {
			return nil, err
		}
		files = append(files, file{name: name, content: content, modified: info.ModTime()})
	}
	return files, nil
}

// readContent uses only the part of the mode that Git stores, so that two clones agree.
func readContent(name string, mode fs.FileMode) (string, error) {
	if mode&fs.ModeSymlink != 0 {
		target, err := os.Readlink(name)
		return "link to " + target, err
	}
	data, err := os.ReadFile(name)
	return fmt.Sprintf("%x, executable: %t", sha256.Sum256(data), mode&0o100 != 0), err
}

// only returns the files that the patterns select.
func (t tree) only(patterns string) tree {
	return slices.DeleteFunc(slices.Clone(t), func(f file) bool { return !selects(patterns, f.name) })
}

// digest identifies the files' content and the Go that compiles it.
func (t tree) digest() string {
	hash := sha256.New()
	_, _ = fmt.Fprintln(hash, runtime.Version(), runtime.GOOS, runtime.GOARCH)
	for _, f := range t {
		_, _ = fmt.Fprintf(hash, "%q %q\n", f.name, f.content)
	}
	return fmt.Sprintf("%x", hash.Sum(nil))
}

// isUntouchedIn also compares the files' times, which reveal an edit that was undone.
func (t tree) isUntouchedIn(later tree) bool {
	return slices.EqualFunc(t, later, func(a, b file) bool {
		return a.name == b.name && a.content == b.content && a.modified.Equal(b.modified)
	})
}

// mergeBase returns the last commit that HEAD shares with since, so that the newer commits of another branch do not count as changes.
func mergeBase(ctx context.Context, since string) (string, error) {
	advice := fmt.Sprintf("SINCE=%s is not a commit that shares its history with HEAD", since)
	if since == "" {
		since = "@{upstream}"
		advice = "found no upstream branch to compare with; name a commit, as in: make test-changed SINCE=main"
	}
	base, err := git(ctx, "merge-base", "--end-of-options", since, "HEAD")
	if err != nil {
		return "", fmt.Errorf("%s\n%w", advice, err)
	}
	return strings.TrimSpace(base), nil
}

// changedFiles lists the files that differ from a commit, also untracked and deleted ones. A renamed file has both its names.
func changedFiles(ctx context.Context, commit string) ([]string, error) {
	tracked, err := gitFiles(ctx, "diff", "-z", "--name-only", "--no-renames", commit, "--")
	if err != nil {
		return nil, err
	}
	untracked, err := gitFiles(ctx, "ls-files", "-z", "--others", "--exclude-standard")
	return append(tracked, untracked...), err
}

func gitFiles(ctx context.Context, args ...string) ([]string, error) {
	out, err := git(ctx, args...)
	return strings.FieldsFunc(out, func(r rune) bool { return r == 0 }), err
}

func git(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, "git", args...).Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		err = fmt.Errorf("git %s: %w: %s", args[0], err, strings.TrimSpace(string(exit.Stderr)))
	}
	return string(out), err
}
