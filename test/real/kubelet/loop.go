//go:build linux

package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"golang.org/x/sys/unix"
)

// loopDevice is a Block volume in memory.
//
// Loop devices belong to the machine, not to the lab's namespaces. The lab therefore never detaches one by its number. It keeps its
// own open, and has the kernel detach each when its last user closes it, which also happens if the lab is killed.
type loopDevice struct{ file *os.File }

// attachLoopDevice creates a device node at path. It fails with EBUSY if another program takes the free device first.
func attachLoopDevice(path string, size int64) (*loopDevice, error) {
	memory, err := unix.MemfdCreate(filepath.Base(path), unix.MFD_CLOEXEC)
	if err != nil {
		return nil, err
	}
	defer func() { _ = unix.Close(memory) }()
	const mebibyte = 1 << 20 // drivers round up too; the kernel would drop a partial sector
	if err := unix.Ftruncate(memory, (size+mebibyte-1)/mebibyte*mebibyte); err != nil {
		return nil, err
	}
	if err := createFreeLoopNode(path); err != nil {
		return nil, fmt.Errorf("find a free loop device: %w", err)
	}
	file, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return nil, errors.Join(err, os.Remove(path))
	}
	device := &loopDevice{file}
	config := unix.LoopConfig{Fd: uint32(memory), Info: unix.LoopInfo64{Flags: unix.LO_FLAGS_AUTOCLEAR}}
	if err := unix.IoctlLoopConfigure(int(file.Fd()), &config); err != nil {
		return nil, errors.Join(fmt.Errorf("attach %s: %w", path, err), device.release())
	}
	return device, nil
}

func createFreeLoopNode(path string) error {
	control, err := os.Open("/dev/loop-control")
	if err != nil {
		return err
	}
	defer func() { _ = control.Close() }()
	index, err := unix.IoctlRetInt(int(control.Fd()), unix.LOOP_CTL_GET_FREE)
	if err != nil {
		return err
	}
	// The minor number differs from the index where the kernel reserves numbers for partitions.
	numbers, err := os.ReadFile(fmt.Sprintf("/sys/block/loop%d/dev", index))
	if err != nil {
		return err
	}
	var major, minor uint32
	if _, err := fmt.Sscanf(string(numbers), "%d:%d", &major, &minor); err != nil {
		return err
	}
	return unix.Mknod(path, unix.S_IFBLK|0o600, int(unix.Mkdev(major, minor)))
}

// release removes the node first, because its number may then go to someone else.
func (d *loopDevice) release() error {
	return errors.Join(os.Remove(d.file.Name()), d.file.Close())
}
