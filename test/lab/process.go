package lab

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// process identifies a program's supervisor and is stored in the state directory. The start time protects against
// signalling an unrelated process after PID reuse.
type process struct {
	Name    string `json:"name"`
	PID     int    `json:"pid"`
	Started string `json:"started"` // in clock ticks since boot, field 22 of /proc/PID/stat
}

// program is the status that a supervisor writes.
type program struct {
	PID      int `json:"pid"`
	Restarts int `json:"restarts"`
}

// start runs a program under a supervisor in a new session, so that it outlives this process. Output goes to
// logs/NAME.log.
func (l *lab) start(name string, argv ...string) error {
	log, err := os.OpenFile(l.log(name), os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer func() { _ = log.Close() }()
	if err := os.Remove(l.programRecord(name)); err != nil && !errors.Is(err, os.ErrNotExist) {
		return err
	}
	cmd := exec.Command(l.bin.program("supervise"), append([]string{l.programRecord(name)}, argv...)...) //nolint:noctx // must outlive the caller
	cmd.Stdout, cmd.Stderr = log, log
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start %s: %w", name, err)
	}
	p := process{Name: name, PID: cmd.Process.Pid}
	go func() { _ = cmd.Wait() }() // reap it: a zombie would appear alive
	stat, err := procStat(p.PID)
	if err != nil {
		return fmt.Errorf("%s exited immediately, see %s", name, log.Name())
	}
	p.Started = stat.started
	raw, err := json.Marshal(p)
	if err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(l.processes(), name+".json"), raw, 0o600)
}

// readProgram returns the zero value if the supervisor has not written a status yet.
func (s state) readProgram(name string) (program, error) {
	var p program
	raw, err := os.ReadFile(s.programRecord(name))
	if errors.Is(err, os.ErrNotExist) {
		return p, nil
	}
	if err == nil {
		err = json.Unmarshal(raw, &p)
	}
	return p, err
}

// readProcesses returns all recorded supervisors, running or not.
func (s state) readProcesses() ([]process, error) {
	files, err := filepath.Glob(filepath.Join(s.processes(), "*.json"))
	if err != nil {
		return nil, err
	}
	var out []process
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			return nil, err
		}
		var p process
		if err := json.Unmarshal(raw, &p); err != nil {
			return nil, fmt.Errorf("%s: %w", file, err)
		}
		out = append(out, p)
	}
	return out, nil
}

// failingPrograms returns the programs that are crash-looping or whose supervisor has exited.
func (s state) failingPrograms() ([]string, error) {
	all, err := s.readProcesses()
	if err != nil {
		return nil, err
	}
	var names []string
	for _, p := range all {
		program, err := s.readProgram(p.Name)
		if err != nil {
			return nil, err
		}
		if !p.isAlive() || program.Restarts > maxStartupRestarts {
			names = append(names, p.Name)
		}
	}
	return names, nil
}

// maxStartupRestarts is the number of restarts per program that is tolerated while a lab starts.
const maxStartupRestarts = 2

func (p process) isAlive() bool {
	stat, err := procStat(p.PID)
	return err == nil && stat.started == p.Started && stat.state != "Z"
}

// stop sends SIGTERM, and SIGKILL after timeout.
func (p process) stop(timeout time.Duration) error {
	if !p.isAlive() {
		return nil
	}
	if err := syscall.Kill(p.PID, syscall.SIGTERM); err != nil && !errors.Is(err, syscall.ESRCH) {
		return fmt.Errorf("stop %s: %w", p.Name, err)
	}
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(timeout); p.isAlive(); <-tick.C {
		if time.Now().After(deadline) {
			return syscall.Kill(p.PID, syscall.SIGKILL)
		}
	}
	return nil
}

type stat struct {
	state   string // R, S, Z …
	started string
}

func procStat(pid int) (stat, error) {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", pid))
	if err != nil {
		return stat{}, err
	}
	_, after, _ := strings.Cut(string(raw), ") ") // the preceding command name may contain spaces
	fields := strings.Fields(after)
	if len(fields) < 20 {
		return stat{}, fmt.Errorf("/proc/%d/stat: %d fields", pid, len(fields))
	}
	return stat{state: fields[0], started: fields[19]}, nil
}

// residentBytes returns the resident set size, or 0 if the process has exited.
func residentBytes(pid int) int64 {
	raw, err := os.ReadFile(fmt.Sprintf("/proc/%d/statm", pid))
	if err != nil {
		return 0
	}
	var size, resident int64
	if _, err := fmt.Sscan(string(raw), &size, &resident); err != nil {
		return 0
	}
	return resident * int64(os.Getpagesize())
}
