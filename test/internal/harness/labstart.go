package harness

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
)

// startedLabs holds the labs that [Main] must stop.
var startedLabs struct {
	sync.Mutex
	watchdogs []*watchdog
}

// StartLab starts a temporary lab with flags of `lab up`. [Main] stops it, even after an error.
func StartLab(flags ...string) (*Lab, error) {
	state, err := os.MkdirTemp("", "kubevirt-redfish-lab-")
	if err != nil {
		return nil, fmt.Errorf("failed to create the lab's directory: %w", err)
	}
	w, err := startWatchdog(state)
	if err != nil {
		return nil, err
	}
	startedLabs.Lock()
	startedLabs.watchdogs = append(startedLabs.watchdogs, w)
	startedLabs.Unlock()
	kubeconfig, err := LabCommand(append([]string{"up", "--state", state}, flags...)...)
	if err != nil {
		return nil, err
	}
	lab, err := ConnectLab(kubeconfig)
	if err != nil {
		return nil, err
	}
	lab.Temporary = true
	return lab, nil
}

// Main calls run, which is usually [testing.M.Run], and returns the exit code. Then it stops the labs that were started. It
// keeps their logs unless the tests have passed.
func Main(run func() int) int {
	code := run()
	errs := make([]error, len(startedLabs.watchdogs))
	var stopping sync.WaitGroup
	for i, w := range startedLabs.watchdogs {
		stopping.Go(func() { errs[i] = w.stopLab(code == 0) })
	}
	stopping.Wait()
	if err := errors.Join(append(errs, os.RemoveAll(binaryDir))...); err != nil {
		fmt.Fprintln(os.Stderr, "failed to clean up:", err)
		return 1
	}
	return code
}

// watchdog is a process that stops a lab when its input ends. That also happens if the tests panic, time out or are interrupted.
type watchdog struct {
	state   string
	command *exec.Cmd
	input   io.Closer
	log     Log
}

func startWatchdog(state string) (*watchdog, error) {
	const script = `trap '' HUP INT TERM; read -r _; go run -C test/lab ./cmd/lab down --state "$0" --clean`
	root, err := checkout()
	if err != nil {
		return nil, err
	}
	w := &watchdog{state: state, command: Host().In(root).Command(context.Background(), "sh", "-c", script, state)}
	w.command.Stderr = &w.log
	if w.input, err = w.command.StdinPipe(); err != nil {
		return nil, err
	}
	return w, w.command.Start()
}

func (w *watchdog) stopLab(passed bool) error {
	if err := errors.Join(w.input.Close(), w.command.Wait()); err != nil {
		return fmt.Errorf("failed to stop the lab in %s: %w\n%s", w.state, err, &w.log)
	}
	if passed {
		return os.RemoveAll(w.state)
	}
	fmt.Fprintln(os.Stderr, "the lab's logs are in", w.state)
	return nil
}
