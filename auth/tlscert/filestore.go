package tlscert

import (
	"bytes"
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"sync"
)

// FilePairStore uses a single file of mode 0600, so that updates are atomic. Its first key is the certificate's; the
// others are pending.
type FilePairStore struct {
	path string
	mu   sync.Mutex // serializes this process's writes
}

// NewFilePairStore returns a store at path. It creates the directory on first write.
func NewFilePairStore(path string) *FilePairStore { return &FilePairStore{path: path} }

var _ PairStore = (*FilePairStore)(nil)

// Changed implements [PairStore].
func (*FilePairStore) Changed() <-chan struct{} { return nil }

// Load reads the file.
func (s *FilePairStore) Load(context.Context) (Material, error) {
	content, err := os.ReadFile(s.path)
	if errors.Is(err, fs.ErrNotExist) {
		return Material{}, ErrNoPair
	}
	if err != nil {
		return Material{}, err
	}
	var m Material
	for block, rest := pem.Decode(content); block != nil; block, rest = pem.Decode(rest) {
		encoded := pem.EncodeToMemory(block)
		switch {
		case block.Type == pemCertificate:
			m.Certificate = append(m.Certificate, encoded...)
		case m.Key == nil:
			m.Key = encoded
		default:
			m.Pending = append(m.Pending, encoded...)
		}
	}
	return m, nil
}

// Change creates the file with a hard link, which fails if another process was first, and updates it with a rename,
// where the last writer wins.
func (s *FilePairStore) Change(ctx context.Context, edit func(*Material) error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	for {
		m, err := s.Load(ctx)
		first := errors.Is(err, ErrNoPair)
		if err != nil && !first {
			return err
		}
		if err := edit(&m); err != nil {
			return err
		}
		temp, err := s.writeTemp(m)
		if err != nil {
			return err
		}
		if !first {
			return os.Rename(temp, s.path)
		}
		err = os.Link(temp, s.path)
		if err = errors.Join(err, os.Remove(temp)); !errors.Is(err, fs.ErrExist) {
			return err
		}
	}
}

func (s *FilePairStore) writeTemp(m Material) (string, error) {
	directory := filepath.Dir(s.path)
	if err := os.MkdirAll(directory, 0o700); err != nil {
		return "", err
	}
	file, err := os.CreateTemp(directory, ".pair-*") // mode 0600
	if err != nil {
		return "", err
	}
	_, err = file.Write(bytes.Join([][]byte{m.Certificate, m.Key, m.Pending}, nil))
	if err = errors.Join(err, file.Close()); err != nil {
		return "", fmt.Errorf("failed to write %s: %w", file.Name(), errors.Join(err, os.Remove(file.Name())))
	}
	return file.Name(), nil
}
