package tlscert

import (
	"context"
	"time"
)

const (
	// Files are polled, which works alike for kubelet symlink swaps, editors and network file systems.
	filesInterval = 2 * time.Second
	// Polling a store may cost an API call, and only backs up its notifications.
	storeInterval = time.Minute
)

// reloader polls TLS material for changes.
type reloader struct {
	interval time.Duration
	// changed triggers an early reload. It may be nil.
	changed <-chan struct{}
	// reload reports whether anything changed. On error nothing does.
	reload   func(context.Context) (bool, error)
	onReload func(error)
}

// Run reloads until ctx is done.
func (r *reloader) Run(ctx context.Context) {
	ticker := time.NewTicker(r.interval)
	defer ticker.Stop()
	lastErr := ""
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		case <-r.changed:
		}
		changed, err := r.reload(ctx)
		switch {
		case ctx.Err() != nil:
			return
		case err == nil:
			lastErr = ""
			if changed {
				r.onReload(nil)
			}
		case err.Error() != lastErr:
			lastErr = err.Error()
			r.onReload(err)
		}
	}
}
