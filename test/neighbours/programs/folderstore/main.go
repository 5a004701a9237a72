// Command folderstore is a Velero plugin that keeps backups in a directory, so that the tests need no S3 server.
package main

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/sirupsen/logrus"
	"github.com/vmware-tanzu/velero/pkg/plugin/framework"
)

func main() {
	newStore := func(logrus.FieldLogger) (any, error) { return &store{}, nil }
	framework.NewServer().RegisterObjectStore("kubevirt-redfish.io/folder", newStore).Serve()
}

// store is an object store with one bucket, whose name it ignores.
type store struct{ dir string }

func (s *store) Init(config map[string]string) error {
	s.dir = config["dir"]
	_, err := os.Stat(s.dir)
	return err
}

func (s *store) PutObject(_, key string, body io.Reader) error {
	data, err := io.ReadAll(body)
	if err != nil {
		return err
	}
	path := filepath.Join(s.dir, key)
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, data, 0o600)
}

func (s *store) ObjectExists(_, key string) (bool, error) {
	_, err := os.Stat(filepath.Join(s.dir, key))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

func (s *store) GetObject(_, key string) (io.ReadCloser, error) {
	return os.Open(filepath.Join(s.dir, key))
}

func (s *store) ListObjects(_, prefix string) ([]string, error) {
	var keys []string
	err := fs.WalkDir(os.DirFS(s.dir), ".", func(key string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && strings.HasPrefix(key, prefix) {
			keys = append(keys, key)
		}
		return err
	})
	return keys, err
}

func (s *store) ListCommonPrefixes(bucket, prefix, delimiter string) ([]string, error) {
	keys, err := s.ListObjects(bucket, prefix)
	var prefixes []string
	for _, key := range keys {
		if name, _, found := strings.Cut(key[len(prefix):], delimiter); found {
			prefixes = append(prefixes, prefix+name+delimiter)
		}
	}
	return slices.Compact(prefixes), err
}

func (s *store) DeleteObject(_, key string) error {
	return os.Remove(filepath.Join(s.dir, key))
}

func (*store) CreateSignedURL(string, string, time.Duration) (string, error) {
	return "", errors.ErrUnsupported
}
