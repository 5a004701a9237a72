package snippets

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// fileLimits are far above the size of any snippet.
var fileLimits = inputfile.Limits{Bytes: 16 << 20, Nodes: 500_000}

// writtenPrefix begins every file.
const writtenPrefix = "# Written by kubevirt-redfish snippets"

// file is all documents of one name.
type file struct {
	name      string
	documents []document
}

// files groups the documents, in the order in which each name first appears.
func (s *snippet) files() (files []file, err error) {
	for _, d := range s.documents() {
		if d.file == "" {
			return nil, fmt.Errorf("--dir: for these VMs, %s prints only entries to add to the cluster's configuration; leave out --dir", s.Options.Kind)
		}
		i := slices.IndexFunc(files, func(f file) bool { return f.name == d.file })
		if i < 0 {
			i = len(files)
			files = append(files, file{name: d.file})
		}
		files[i].documents = append(files[i].documents, d)
	}
	return files, nil
}

// updateDirectory warns and writes. It holds the lock from its first read to its last write, or it could drop what another
// run has added meanwhile.
func (s *snippet) updateDirectory(ctx context.Context, c client.Reader, dir string, report func(change string)) error {
	unlock, err := lockDirectory(ctx, dir, s.Warn)
	if err != nil {
		return fmt.Errorf("--dir: %w; nothing was written", err)
	}
	defer unlock()
	if err := s.findWrittenHosts(dir); err != nil {
		return fmt.Errorf("--dir: %w; nothing was written", err)
	}
	s.warn()
	return s.writeDirectory(ctx, c, dir, report)
}

// writeDirectory writes the snippet as files that only the user can read, and reports each change. It changes nothing if
// it would have to replace a file that it did not write, or that has been edited since.
func (s *snippet) writeDirectory(ctx context.Context, c client.Reader, dir string, report func(change string)) error {
	if err := s.checkSecretsOwner(dir); err != nil {
		return err
	}
	if s.PrintsBareMetalHosts() {
		return s.addToDirectory(ctx, c, dir, report)
	}
	files, err := s.files()
	if err != nil {
		return err
	}
	contents := map[string]string{}
	for _, f := range files {
		path := filepath.Join(dir, f.name)
		if _, err := readGenerated(path); err != nil {
			return refuseDirectory(err, "move it away, or choose another directory")
		}
		if contents[f.name], err = encodeDocuments(f.documents); err != nil {
			return err
		}
	}
	for _, f := range files {
		path := filepath.Join(dir, f.name)
		if err := writePrivate(path, checksumLine(contents[f.name])+contents[f.name]); err != nil {
			return fmt.Errorf("--dir: %w", err)
		}
		report("wrote " + path)
		if missing := missingFields(f.documents); len(missing) > 0 {
			s.Warn(path + " is incomplete: " + strings.Join(missing, " "))
		}
	}
	if !s.For("abi", "ipi") || !s.NewCluster() {
		return nil
	}
	return s.checkInstallationDirectory(dir, contents, report)
}

// checkInstallationDirectory deals with what openshift-install would read besides the files just written.
func (s *snippet) checkInstallationDirectory(dir string, written map[string]string, report func(string)) error {
	if _, err := os.Stat(filepath.Join(dir, ".openshift_install_state.json")); err == nil {
		s.Warn("openshift-install has already run in " + dir + ", and would use that run's certificates again; install from a new directory")
	}
	for _, name := range []string{etcdMachineConfigPath, bmcCAPath} {
		path := filepath.Join(dir, name)
		if _, isCurrent := written[name]; isCurrent {
			continue
		}
		if body, _ := readGenerated(path); body == "" { // it is absent, or the user's
			continue
		}
		if err := os.Remove(path); err != nil {
			return fmt.Errorf("--dir: %w", err)
		}
		report("removed " + path + ", which is no longer needed")
	}
	return nil
}

var errEdited = errors.New("has been edited, or was not written by snippets")

// refuseDirectory adds the advice if a file has been edited.
func refuseDirectory(cause error, advice string) error {
	if errors.Is(cause, errEdited) {
		cause = fmt.Errorf("%w; %s", cause, advice)
	}
	return fmt.Errorf("--dir: %w; nothing was written", cause)
}

// readGenerated returns what follows the checksum, or "" if there is no such file. It fails unless path is a regular file
// that is exactly as [snippet.writeDirectory] has left it.
func readGenerated(path string) (body string, err error) {
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	if info.Mode().IsRegular() {
		content, err := inputfile.ReadFile(path, fileLimits.Bytes)
		_, body, _ = strings.Cut(string(content), "\n")
		if err == nil && string(content) == checksumLine(body)+body {
			return body, nil
		}
	}
	return "", fmt.Errorf("%s %w", path, errEdited)
}

// checksumLine begins each file that may be replaced. Later releases must recognize it, or they would refuse to update the file.
func checksumLine(body string) string {
	return fmt.Sprintf("%s, which replaces this file only if it is unedited: %x\n", writtenPrefix, sha256.Sum256([]byte(body)))
}

// writePrivate renames a complete file into place, so that the passwords are never in one that others can read.
func writePrivate(path, content string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	temporary, err := os.CreateTemp(filepath.Dir(path), ".snippets-*") // mode 0600
	if err != nil {
		return err
	}
	defer func() { _ = os.Remove(temporary.Name()) }() // it is gone after the rename
	_, err = temporary.WriteString(content)
	if err := errors.Join(err, temporary.Sync(), temporary.Close()); err != nil {
		return err
	}
	return os.Rename(temporary.Name(), path)
}
