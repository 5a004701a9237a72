package importer

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Target opens a block device or creates a disk image file, overwriting its content. Close flushes it to storage.
func Target(path string) (io.WriteCloser, error) {
	flags := os.O_WRONLY | os.O_CREATE | os.O_TRUNC
	info, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, fmt.Errorf("target: %w", err)
	case info.Mode()&fs.ModeDevice != 0:
		flags = os.O_WRONLY
	}
	file, err := os.OpenFile(path, flags, 0o664) //nolint:gosec // the pod names the path; QEMU must read the file whichever user wrote it
	if err != nil {
		return nil, fmt.Errorf("target: %w", err)
	}
	return syncedFile{file}, nil
}

type syncedFile struct{ *os.File }

// Close syncs the file and closes it.
func (f syncedFile) Close() error { return errors.Join(f.Sync(), f.File.Close()) }
