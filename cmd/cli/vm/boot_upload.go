package vm

import (
	"context"
	"io"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/upload"
)

// uploads sends a file once to each volume that the VMs' tasks name. It is safe for concurrent use.
type uploads struct {
	image *image
	// bar shows the mean of all VMs.
	bar     *upload.Progress
	vms     int64
	running sync.WaitGroup

	mu             sync.Mutex
	byVolume, byVM map[string]*transfer
}

type transfer struct {
	sent     int64
	complete bool
	err      error
}

func newUploads(i *image, vms int, out io.Writer) *uploads {
	return &uploads{
		image: i, vms: int64(vms), bar: upload.NewProgress(out, "uploading "+i.file.Name(), i.file.Size()),
		byVolume: map[string]*transfer{}, byVM: map[string]*transfer{},
	}
}

// ensure starts the upload to a volume unless that is empty or known, and returns the error of the VM's upload. It does
// not block. ctx must be the same for all VMs, because they may share the upload.
func (u *uploads) ensure(ctx context.Context, vm, volume string) error {
	u.mu.Lock()
	defer u.mu.Unlock()
	if volume == "" {
		return nil
	}
	t, started := u.byVolume[volume]
	if !started {
		t = &transfer{}
		u.byVolume[volume] = t
		u.running.Go(func() { u.send(ctx, volume, t) })
	}
	u.byVM[vm] = t
	u.draw()
	return t.err
}

func (u *uploads) send(ctx context.Context, volume string, t *transfer) {
	err := u.image.client.Send(ctx, volume, u.image.file, func(sent int64) {
		u.mu.Lock()
		defer u.mu.Unlock()
		t.sent = sent
		u.draw()
	})
	u.mu.Lock()
	defer u.mu.Unlock()
	t.err = err
	t.complete = err == nil
}

// finish counts a VM that runs from the image. It may never have seen its volume wait, if it shares that.
func (u *uploads) finish(vm string) {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.byVM[vm] = &transfer{sent: u.image.file.Size(), complete: true}
	u.draw()
}

// draw needs the lock.
func (u *uploads) draw() {
	var sum int64
	for _, t := range u.byVM {
		sum += t.sent
	}
	u.bar.Set(sum / u.vms)
}

// isComplete reports whether the VM's task can do without this process.
func (u *uploads) isComplete(vm string) bool {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.byVM[vm] != nil && u.byVM[vm].complete
}

// close must follow the end of the uploads' context.
func (u *uploads) close() {
	u.running.Wait()
	u.bar.Close()
}
