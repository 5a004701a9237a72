// Command supervise keeps one of the lab's programs running:
//
//	supervise RECORD PROGRAM [ARGUMENT...]
//
// It restarts the program when it exits and stops it on SIGINT or SIGTERM. Killing supervise also kills the program.
// The file RECORD holds the program's PID and restart count.
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"os/exec"
	"os/signal"
	"runtime"
	"syscall"
	"time"
)

// backoff doubles the restart delay from initial to max. A run longer than resetAfter resets it.
type backoff struct{ initial, max, resetAfter time.Duration }

func main() {
	if len(os.Args) < 3 {
		fmt.Fprintln(os.Stderr, "usage: supervise RECORD PROGRAM [ARGUMENT...]")
		os.Exit(2)
	}
	stop := make(chan os.Signal, 1)
	signal.Notify(stop, os.Interrupt, syscall.SIGTERM)
	b := backoff{initial: 200 * time.Millisecond, max: 10 * time.Second, resetAfter: 30 * time.Second}
	if err := supervise(stop, b, os.Args[1], os.Args[2:]); err != nil {
		slog.Error("supervisor failed", "err", err)
		os.Exit(1)
	}
}

// supervise runs the program until stop receives a signal.
func supervise(stop <-chan os.Signal, b backoff, record string, argv []string) error {
	runtime.LockOSThread() // Pdeathsig fires when the parent thread exits
	defer runtime.UnlockOSThread()
	file, err := os.Open(argv[0]) // kept open, because the build may be pruned before a restart
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	delay := b.initial
	for restarts := 0; ; restarts++ {
		started := time.Now()
		cmd := exec.Command(argv[0], argv[1:]...) //nolint:noctx // stopped by signal
		cmd.Path = fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), file.Fd())
		exited, terminate, err := start(cmd, record, restarts)
		if err != nil {
			return err
		}
		select {
		case <-stop:
			terminate()
			slog.Info("program stopped", "program", argv[0], "err", <-exited)
			return nil
		case err := <-exited:
			if time.Since(started) > b.resetAfter {
				delay = b.initial
			}
			slog.Error("program exited, restarting", "program", argv[0], "err", err, "after", delay, "restarts", restarts)
		}
		select {
		case <-stop:
			return nil
		case <-time.After(delay):
		}
		delay = min(2*delay, b.max)
	}
}

// start runs cmd. It returns a channel for the exit status and a function that sends SIGTERM.
func start(cmd *exec.Cmd, record string, restarts int) (exited <-chan error, terminate func(), err error) {
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	cmd.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	done := make(chan error, 1)
	go func() { done <- cmd.Wait() }()
	terminate = func() { _ = cmd.Process.Signal(syscall.SIGTERM) } // fails only if it has exited
	if err := writeRecord(record, cmd.Process.Pid, restarts); err != nil {
		terminate()
		return nil, nil, errors.Join(err, <-done)
	}
	return done, terminate, nil
}

// writeRecord replaces the record atomically.
func writeRecord(record string, pid, restarts int) error {
	raw, err := json.Marshal(map[string]int{"pid": pid, "restarts": restarts})
	if err != nil {
		return err
	}
	if err := os.WriteFile(record+".new", raw, 0o600); err != nil {
		return err
	}
	return os.Rename(record+".new", record)
}
