package importer

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// pageCache measures the data that has been written but not synced.
type pageCache struct {
	dirty, peak, syncs int
	syncErr            error
}

func (c *pageCache) Write(b []byte) (int, error) {
	c.dirty += len(b)
	c.peak = max(c.peak, c.dirty)
	return len(b), nil
}

func (c *pageCache) Sync() error {
	c.dirty = 0
	c.syncs++
	return c.syncErr
}

func (c *pageCache) Close() error { return nil }

func TestDirtyPagesStayBelowTheMemoryRequest(t *testing.T) {
	for name, path := range map[string]string{"file": filepath.Join(t.TempDir(), "disk.img"), "device": os.DevNull} {
		t.Run(name, func(t *testing.T) {
			target, err := Target(path)
			require.NoError(t, err)
			w, ok := target.(*syncWriter)
			require.True(t, ok)
			require.NoError(t, w.file.Close())
			cache := &pageCache{}
			w.file = cache

			buffer := make([]byte, bufferSize)
			for range 1000 {
				_, err := w.Write(buffer)
				require.NoError(t, err)
			}
			require.NoError(t, w.Close())
			require.Equal(t, &pageCache{peak: 32 << 20, syncs: 32}, cache)
		})
	}
}

// Network file systems report a full volume only at the sync.
func TestFailedSyncFailsTheWrite(t *testing.T) {
	w := &syncWriter{file: &pageCache{syncErr: syscall.ENOSPC}, dirty: syncInterval - 1}
	_, err := w.Write([]byte{0})
	require.ErrorIs(t, err, syscall.ENOSPC)
}
