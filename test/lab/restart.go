package lab

import (
	"context"
	"fmt"
	"syscall"
	"time"
)

// RestartAPIServer kills the first kube-apiserver of a running lab, and waits until its successor is ready.
func RestartAPIServer(ctx context.Context, programs, dir string) error {
	const name = "kube-apiserver"
	l, err := openRunning(programs, dir)
	if err != nil {
		return err
	}
	if l.api, err = l.client(); err != nil {
		return err
	}
	old, err := l.readProgram(name)
	if err != nil {
		return err
	}
	if old.PID == 0 || !l.isRunning(name) {
		return fmt.Errorf("%s is not running in %s", name, l.state)
	}
	// After SIGTERM it would serve its watches for another minute.
	if err := syscall.Kill(old.PID, syscall.SIGKILL); err != nil {
		return fmt.Errorf("kill %s: %w", name, err)
	}
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	// waitFor would take the restarts of a lab that has run for a while for a crash loop.
	for tick := time.Tick(50 * time.Millisecond); ctx.Err() == nil; <-tick {
		current, err := l.readProgram(name)
		if err != nil {
			return err
		}
		if current.Restarts > old.Restarts && l.get(ctx, "/readyz") == nil {
			return nil
		}
	}
	return fmt.Errorf("%s is not ready, see %s: %w", name, l.log(name), ctx.Err())
}
