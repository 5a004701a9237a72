//go:build linux

package main

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// plainLog outlives the pod, for tests and people to read. The containers of a pod share it, except the one with the serial console.
func (c *container) plainLog() string {
	if c.spec.Name == "guest-console-log" {
		return c.pod.logFile(".serial")
	}
	return c.pod.logFile(".log")
}

// runtimeLog has the format of a container runtime. test/lab/programs/cmd/kubeletapi serves it.
func (c *container) runtimeLog() string {
	return fmt.Sprintf("%s/logs/%s/%d.log", c.pod.dir(), c.spec.Name, c.status.RestartCount)
}

// openLog returns a pipe for the container's output. Both logs are closed once all its writers have closed it.
func (c *container) openLog() (*os.File, error) {
	plain, err := openForAppend(c.plainLog())
	if err != nil {
		return nil, err
	}
	runtime, err := openForAppend(c.runtimeLog())
	if err != nil {
		return nil, errors.Join(err, plain.Close())
	}
	r, w, err := os.Pipe()
	if err != nil {
		return nil, errors.Join(err, plain.Close(), runtime.Close())
	}
	go func() {
		stampLines(runtime, io.TeeReader(r, plain))
		_ = errors.Join(r.Close(), plain.Close(), runtime.Close())
	}()
	return w, nil
}

// stampLines keeps a carriage return at the end of a line, as CRI-O does.
func stampLines(out io.Writer, in io.Reader) {
	lines := bufio.NewReader(in)
	for {
		line, err := lines.ReadString('\n')
		if line != "" {
			_, _ = fmt.Fprintf(out, "%s stdout F %s\n", time.Now().Format(time.RFC3339Nano), strings.TrimSuffix(line, "\n"))
		}
		if err != nil {
			return
		}
	}
}

func openForAppend(name string) (*os.File, error) {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return nil, err
	}
	return os.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
}
