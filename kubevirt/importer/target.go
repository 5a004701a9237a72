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
	return &syncWriter{file: file}, nil
}

// syncInterval bounds the dirty page cache, in bytes. It counts against the pod's memory limit, and the kernel cannot
// reclaim it, so a source that is faster than the storage would get the importer OOM-killed.
const syncInterval = 32 << 20

// syncer is a file or block device.
type syncer interface {
	io.WriteCloser
	Sync() error
}

// syncWriter syncs a file after every syncInterval bytes.
type syncWriter struct {
	file  syncer
	dirty int
}

// Write implements io.Writer.
func (w *syncWriter) Write(b []byte) (int, error) {
	n, err := w.file.Write(b)
	w.dirty += n
	if err != nil || w.dirty < syncInterval {
		return n, err
	}
	w.dirty = 0
	return n, w.file.Sync()
}

// Close syncs the file and closes it.
func (w *syncWriter) Close() error { return errors.Join(w.file.Sync(), w.file.Close()) }
