package upload

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
)

var errChanged = errors.New("the file has changed since the command started; try again when nothing writes to it")

// File is an open ISO image. Several uploads can read it at once.
type File struct {
	iso.Image
	file   *os.File
	opened fs.FileInfo
}

// Open opens a regular file and checks that it is a complete, bootable ISO image. Its errors name the path.
func Open(path string) (*File, error) {
	f, err := open(path)
	if pathError, ok := errors.AsType[*fs.PathError](err); ok {
		err = pathError.Err
	}
	if err != nil {
		return nil, fmt.Errorf("cannot upload %q: %w", path, err)
	}
	return f, nil
}

func open(path string) (*File, error) {
	// Opening a named pipe would block, so look first.
	info, err := os.Stat(path)
	if err != nil {
		return nil, err
	}
	if info.IsDir() {
		return nil, errors.New("it is a directory; name the ISO image in it")
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("it is a pipe or a device; save the ISO to a file first")
	}
	file, err := os.Open(path) //nolint:gosec // the user names the file
	if err != nil {
		return nil, err
	}
	image, err := iso.Inspect(file, info.Size())
	if image.Compression != "" { // CDI could unpack it, but the volume is sized for the file as it is
		err = iso.Defect{Reason: "The image is compressed with " + image.Compression + ". Unpack the ISO image first."}
	}
	if err != nil {
		_ = file.Close()
		return nil, err
	}
	return &File{Image: image, file: file, opened: info}, nil
}

// Name returns the file's name without its directory.
func (f *File) Name() string { return f.opened.Name() }

// Size returns the number of bytes that the file had when it was opened.
func (f *File) Size() int64 { return f.opened.Size() }

// Close closes the file.
func (f *File) Close() error { return f.file.Close() }

func (f *File) checkUnchanged() error {
	now, err := f.file.Stat()
	if err != nil {
		return err
	}
	if now.Size() != f.Size() || !now.ModTime().Equal(f.opened.ModTime()) {
		return errChanged
	}
	return nil
}

// reader hands out bytes only if the file is still unchanged after they were read. A change therefore leaves the
// request shorter than its Content-Length, and CDI discards what it has received.
type reader struct {
	file     *File
	offset   int64
	progress func(sent int64)
}

func (r *reader) Read(p []byte) (int, error) {
	left := r.file.Size() - r.offset
	if left == 0 {
		return 0, io.EOF
	}
	n, err := r.file.file.ReadAt(p[:min(int64(len(p)), left)], r.offset)
	if errors.Is(err, io.EOF) {
		return 0, errChanged
	}
	if err != nil {
		return 0, err
	}
	if err := r.file.checkUnchanged(); err != nil {
		return 0, err
	}
	r.offset += int64(n)
	r.progress(r.offset)
	return n, nil
}
