package preflight

import (
	"os"
	"syscall"
)

func fdatasync(f *os.File) error {
	return os.NewSyscallError("fdatasync", syscall.Fdatasync(int(f.Fd())))
}

func preallocate(f *os.File, size int64) error {
	if syscall.Fallocate(int(f.Fd()), 0, 0, size) != nil { // unsupported on some file systems
		return f.Truncate(size)
	}
	return nil
}
