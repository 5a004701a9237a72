package snippets

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	// lockInterval separates the attempts to lock. A call that blocks could not be interrupted.
	lockInterval = 20 * time.Millisecond
	// quietLockAttempts take about three seconds.
	quietLockAttempts = 150
)

var errLocked = errors.New("another process has the lock")

// lockDirectory creates dir, and waits until no other run uses it. The lock is on the directory itself, so that no file
// is left to be committed or applied, and it ends with the process. Where there are no locks, it only warns.
func lockDirectory(ctx context.Context, dir string, warn func(string)) (unlock func(), err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	directory, err := os.Open(dir) //nolint:gosec // the user names it
	if err != nil {
		return nil, err
	}
	unlock = func() { _ = directory.Close() }
	attempts := 0
	err = wait.PollUntilContextCancel(ctx, lockInterval, true, func(context.Context) (bool, error) {
		err := tryLock(directory)
		if errors.Is(err, errLocked) {
			if attempts++; attempts == quietLockAttempts {
				warn("waiting for another run that writes to " + dir)
			}
			return false, nil
		}
		if err != nil {
			warn(fmt.Sprintf("failed to lock %s, so do not write to it with two runs at once: %v", dir, err))
		}
		return true, nil
	})
	if err != nil {
		unlock()
		return nil, fmt.Errorf("another run still writes to %s: %w", dir, err)
	}
	return unlock, nil
}
