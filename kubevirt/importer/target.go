package importer

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
)

// Target opens a block device, or makes the file of a disk; what it held before is overwritten. It is closed when all
// of it has reached the storage.
func Target(path string) (io.WriteCloser, error) {
	flags := os.O_WRONLY | os.O_CREATE | os.O_TRUNC
	found, err := os.Stat(path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, fmt.Errorf("target: %w", err)
	case found.Mode()&fs.ModeDevice != 0:
		flags = os.O_WRONLY
	}
	file, err := os.OpenFile(path, flags, 0o664) //nolint:gosec // the pod names the path; QEMU must read the file whichever user wrote it
	if err != nil {
		return nil, fmt.Errorf("target: %w", err)
	}
	return synced{file}, nil
}

// synced is a file that is not closed before it is stored.
type synced struct{ *os.File }

// Close is part of io.Closer.
func (f synced) Close() error { return errors.Join(f.Sync(), f.File.Close()) }
