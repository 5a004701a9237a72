package snippets

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/inputfile"
)

// This file implements --dir for the kinds that print BareMetalHosts. Their file only grows: a GitOps tool would prune a
// host that is missing from it, and Metal3 would then erase its disks.

// hostFileLine begins a new file. It needs no checksum, because adding to a file loses no edit.
const hostFileLine = writtenPrefix + ", which only adds hosts to this file.\n"

// hostFile is the file of BareMetalHosts before this run. text is empty if there is none.
type hostFile struct {
	path, text string
	hosts      []writtenHost
}

// writtenHost has the fields of a BareMetalHost that come from the VM and from flags.
type writtenHost struct {
	Metadata struct {
		Name, Namespace string
		Labels          hostLabels
	}
	Spec bareMetalHostSpec
}

// findWrittenHosts reads the hosts that dir has already. It fails if one of them could be mistaken for a selected VM.
func (s *snippet) findWrittenHosts(dir string) (err error) {
	if dir == "" || !s.PrintsBareMetalHosts() {
		return nil
	}
	if s.hostFile, err = readHostFile(filepath.Join(dir, bareMetalHostsPath)); err != nil {
		return err
	}
	for i := range s.hostFile.hosts {
		written := &s.hostFile.hosts[i]
		if namespace := written.Metadata.Namespace; namespace != "" && namespace != s.TargetNamespace {
			return fmt.Errorf("%s has hosts of the namespace %s; use --target-namespace %[2]s, or another directory", s.hostFile.path, namespace)
		}
		for _, h := range s.Hosts {
			if err := h.matchWritten(written); err != nil {
				return fmt.Errorf("%s %w", s.hostFile.path, err)
			}
		}
	}
	return nil
}

// matchWritten sets h.written if that host is the VM's.
func (h *host) matchWritten(written *writtenHost) error {
	address, err := bmc.ParseAddress(string(written.Spec.BMC.Address))
	hasName := written.Metadata.Name == h.Name
	hasSystem := err == nil && address.SystemID == h.Address.SystemID
	switch {
	case hasName && hasSystem:
		h.written = written
	case hasName && err != nil:
		return fmt.Errorf("has the host %s, but %w", h.Name, err)
	case hasName:
		return fmt.Errorf("has a host %s for another system, %s; choose another directory", h.Name, address.SystemID)
	case hasSystem:
		return fmt.Errorf("has the VM %s as the host %s; select only other VMs with --member", h.Name, written.Metadata.Name)
	}
	return nil
}

func readHostFile(path string) (hostFile, error) {
	file := hostFile{path: path}
	info, err := os.Lstat(path)
	if errors.Is(err, fs.ErrNotExist) {
		return file, nil
	}
	if err != nil {
		return file, err
	}
	if !info.Mode().IsRegular() {
		return file, fmt.Errorf("%s is not a regular file; choose another directory", path)
	}
	content, err := inputfile.ReadFile(path, fileLimits.Bytes)
	if err != nil {
		return file, err
	}
	if !bytes.HasPrefix(bytes.TrimPrefix(content, []byte("\ufeff")), []byte(writtenPrefix)) {
		return file, fmt.Errorf("%s was not written by snippets, or is no longer in UTF-8; choose another directory", path)
	}
	file.text = string(content)
	if file.hosts, err = parseHosts(content); err != nil {
		return file, fmt.Errorf("%s: %w", path, err)
	}
	return file, nil
}

func parseHosts(content []byte) (hosts []writtenHost, err error) {
	objects, err := inputfile.Objects(bytes.NewReader(content), fileLimits)
	if err != nil {
		return nil, err
	}
	for _, object := range objects {
		var header struct{ Kind string }
		if yaml.Unmarshal(object, &header) != nil || header.Kind != bareMetalHostKind {
			continue
		}
		var written writtenHost
		if yaml.Unmarshal(object, &written) != nil { // the error would count the lines of the JSON
			return nil, fmt.Errorf("a field of the BareMetalHost %q has the wrong type", written.Metadata.Name)
		}
		hosts = append(hosts, written)
	}
	return hosts, nil
}

// writtenProblem is for a host that this run would have changed. A user who has corrected a flag must learn that it had
// no effect.
func (s *snippet) writtenProblem(h *host) string {
	if h.written == nil {
		return ""
	}
	have := h.written.Spec
	isSameMachine := have.Boot == h.bootFields() && have.BMC == s.bareMetalHostBMC(h)
	isSamePool := h.written.Metadata.Labels.InfraEnv == s.hostLabels(h).InfraEnv
	blocksReinstall := s.Reinstall && have.ExternallyProvisioned
	if isSameMachine && isSamePool && !blocksReinstall {
		return ""
	}
	return "the BareMetalHost in " + s.hostFile.path + " differs from what would be printed now, and was not changed; " +
		"edit it there, or delete the file if you have never applied it"
}

// addToDirectory appends the new hosts to their file, and updates the BMC Secrets. Call [snippet.findWrittenHosts] first.
func (s *snippet) addToDirectory(dir string, report func(change string)) error {
	secretsFile := filepath.Join(dir, secretsPath)
	oldSecrets, err := readGenerated(secretsFile)
	if err != nil {
		return refuseDirectory(err)
	}
	secrets, err := s.updateSecrets(oldSecrets)
	if err != nil {
		return refuseDirectory(err)
	}
	if err := s.appendHosts(report); err != nil {
		return fmt.Errorf("--dir: %w", err)
	}
	if secrets == oldSecrets {
		return nil
	}
	if err := writePrivate(secretsFile, checksumLine(secrets)+secrets); err != nil {
		return fmt.Errorf("--dir: %w", err)
	}
	report("wrote " + secretsFile)
	return nil
}

func (s *snippet) appendHosts(report func(change string)) error {
	hosts := s.newHosts()
	if len(hosts) == 0 {
		report("no host to add to " + s.hostFile.path)
		return nil
	}
	var names []string
	for _, h := range hosts {
		names = append(names, h.Name)
	}
	before := s.hostFile.text
	change := "added " + strings.Join(names, ", ") + " to " + s.hostFile.path
	first := document{} // each object follows a separator
	if before == "" {
		before = hostFileLine
		change = "wrote " + s.hostFile.path
		first = s.bareMetalHostHeader()
	}
	added, err := encodeDocuments(append([]document{first}, s.hostDocuments(hosts)...))
	if err != nil {
		return err
	}
	if err := writePrivate(s.hostFile.path, strings.TrimSuffix(before, "\n")+"\n"+added); err != nil {
		return err
	}
	report(change)
	return nil
}

var separatorLine = regexp.MustCompile(`(?m)^---\n`)

// updateSecrets returns the generated text with the current login of each selected host in the directory. Otherwise the
// next apply would undo a change of password. The Secrets of hosts that are not selected stay.
func (s *snippet) updateSecrets(text string) (string, error) {
	var secrets []string
	if text != "" {
		secrets = separatorLine.Split(text, -1)
	}
	names := make([]string, len(secrets))
	for i := range secrets {
		var secret struct{ Metadata struct{ Name string } }
		_ = yaml.Unmarshal([]byte(secrets[i]), &secret) // the checksum has shown that snippets wrote it
		names[i] = secret.Metadata.Name
	}
	for _, h := range s.Hosts {
		if s.isLeftOut(h) {
			continue
		}
		secret, err := encode(s.bmcSecret(h))
		if err != nil {
			return "", err
		}
		if i := slices.Index(names, h.credentialsName()); i >= 0 {
			secrets[i] = secret
		} else {
			secrets = append(secrets, secret)
		}
	}
	return strings.Join(secrets, "---\n"), nil
}
