package config

import (
	"context"
	"crypto/sha256"
	"os"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// pollInterval makes a change take effect within 2 s, after two equal reads.
const pollInterval = time.Second

// Change holds a reloaded configuration, or the error that prevented the reload.
type Change struct {
	Config   *Config
	Warnings Problems
	Err      error
}

// Watch calls report serially for each change to the file or its password files since current was loaded, until ctx
// is done.
//
// It polls because notifications differ between editors, the kubelet's ..data symlink swap and network file systems.
// Content must be read twice in a row, so that a partly written file is ignored.
func Watch(ctx context.Context, s Source, current *Config, report func(Change)) {
	ticker := time.NewTicker(pollInterval)
	defer ticker.Stop()
	reported := fileState{sum: current.fileHash, passwords: current.passwordFilesHash}
	previous := reported
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticker.C:
		}
		if info, err := os.Stat(s.Path); err == nil && info.Mode()&os.ModeNamedPipe != 0 {
			continue // reading a drained pipe may block forever
		}
		content, err := inputfile.ReadFile(s.Path, limits.Bytes)
		state := newFileState(content, err)
		state.passwords = current.hashPasswordFiles()
		stable := state == previous
		previous = state
		if !stable || state == reported {
			continue
		}
		change := s.newChange(content, err)
		if change.Err == nil {
			current = change.Config // it may name other password files
			state.passwords = current.hashPasswordFiles()
		}
		reported = state
		report(change)
	}
}

type fileState struct {
	sum       [sha256.Size]byte
	passwords string
	error     string
}

func newFileState(content []byte, err error) fileState {
	if err != nil {
		return fileState{error: err.Error()}
	}
	return fileState{sum: sha256.Sum256(content)}
}
