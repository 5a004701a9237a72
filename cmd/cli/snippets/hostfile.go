package snippets

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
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

	// address is the parsed Spec.BMC.Address. It is zero if addressErr is set.
	address    bmc.Address
	addressErr error
}

// findWrittenHosts reads the hosts that dir has already. It fails if they belong to another pool, as after a forgotten
// flag, or if one of them could be mistaken for a selected VM.
func (s *snippet) findWrittenHosts(dir string) (err error) {
	if !s.PrintsBareMetalHosts() {
		return nil
	}
	if s.hostFile, err = readHostFile(filepath.Join(dir, bareMetalHostsPath)); err != nil {
		return err
	}
	byName := map[string]*host{}
	bySystem := map[string]*host{}
	for _, h := range s.Hosts {
		byName[h.Name] = h
		bySystem[h.Address.SystemID] = h
	}
	for i := range s.hostFile.hosts {
		written := &s.hostFile.hosts[i]
		if err := s.checkSamePool(written); err != nil {
			return fmt.Errorf("%s %w, or delete the file if you have never applied it", s.hostFile.path, err)
		}
		mac := strings.ToLower(string(written.Spec.Boot.BootMACAddress))
		for _, h := range []*host{byName[written.Metadata.Name], bySystem[written.address.SystemID], s.byMAC[mac]} {
			if h == nil {
				continue
			}
			if err := h.matchWritten(written); err != nil {
				return fmt.Errorf("%s %w", s.hostFile.path, err)
			}
		}
	}
	return nil
}

func (s *snippet) checkSamePool(written *writtenHost) error {
	namespace := written.Metadata.Namespace
	infraEnv := written.Metadata.Labels.InfraEnv
	switch {
	case namespace != "" && namespace != s.TargetNamespace:
		return fmt.Errorf("has hosts of the namespace %s; use --target-namespace %[1]s", namespace)
	case infraEnv == s.infraEnvLabel():
		return nil
	case infraEnv == "":
		return errors.New("has hosts without an InfraEnv; use the kind capm3 or baremetalhost")
	default:
		return fmt.Errorf("has hosts of the InfraEnv %s; use the kind hosted with --infraenv %[1]s", infraEnv)
	}
}

// matchWritten sets h.written if that host is the VM's.
func (h *host) matchWritten(written *writtenHost) error {
	hasName := written.Metadata.Name == h.Name
	hasSystem := written.addressErr == nil && written.address.SystemID == h.Address.SystemID
	switch {
	case hasName && hasSystem:
		h.written = written
	case hasName && written.addressErr != nil:
		return fmt.Errorf("has the host %s, but %w", h.Name, written.addressErr)
	case hasName:
		return fmt.Errorf("has a host %s for another system, %s; give the VM another name", h.Name, written.address.SystemID)
	case hasSystem:
		return fmt.Errorf("has the VM %s as the host %q; select only other VMs with --member", h.Name, written.Metadata.Name)
	case strings.EqualFold(string(written.Spec.Boot.BootMACAddress), h.BootMAC):
		return fmt.Errorf("has the MAC address of %s for the host %s; give the VM another", h.Name, written.Metadata.Name)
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
		return file, fmt.Errorf("%s is not a regular file", path)
	}
	content, err := inputfile.ReadFile(path, fileLimits.Bytes)
	if err != nil {
		return file, err
	}
	if !bytes.HasPrefix(bytes.TrimPrefix(content, []byte("\ufeff")), []byte(writtenPrefix)) {
		return file, fmt.Errorf("%s was not written by snippets, or has been damaged; it must be in UTF-8 and begin with %q", path, writtenPrefix)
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
		var header struct {
			Kind string
			Spec struct{ BMC any }
		}
		_ = yaml.Unmarshal(object, &header) // other objects may have any shape
		// A host with a mistyped kind must not be added a second time.
		if header.Kind != bareMetalHostKind && header.Spec.BMC == nil {
			continue
		}
		var written writtenHost
		if yaml.Unmarshal(object, &written) != nil { // the error would count the lines of the JSON
			return nil, fmt.Errorf("a field of the BareMetalHost %q has the wrong type", written.Metadata.Name)
		}
		written.address, written.addressErr = bmc.ParseAddress(string(written.Spec.BMC.Address))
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
	want := s.bareMetalHostBMC(h)
	var fields []string
	for name, differs := range map[string]bool{
		"bootMACAddress":                     !strings.EqualFold(string(have.Boot.BootMACAddress), h.BootMAC),
		"bootMode":                           have.Boot.BootMode != h.BootMode,
		"rootDeviceHints":                    have.Boot.RootDeviceHints != h.RootDeviceHint,
		"bmc.address":                        have.BMC.Address != want.Address,
		"bmc.disableCertificateVerification": have.BMC.Insecure != want.Insecure,
		"externallyProvisioned":              have.ExternallyProvisioned && s.Reinstall,
	} {
		if differs {
			fields = append(fields, name)
		}
	}
	if len(fields) == 0 {
		return ""
	}
	slices.Sort(fields)
	return "kept as it is in " + s.hostFile.path + ", although this run would print another " + strings.Join(fields, ", ") +
		"; to change that, edit the file, or delete it if you have never applied it"
}

// addToDirectory appends the new hosts to their file, and updates the BMC Secrets. Call [snippet.findWrittenHosts] first.
func (s *snippet) addToDirectory(ctx context.Context, c client.Reader, dir string, report func(change string)) error {
	secretsFile := filepath.Join(dir, secretsPath)
	oldSecrets, err := readGenerated(secretsFile)
	if err != nil {
		return refuseDirectory(err, "move it away, and snippets writes it again")
	}
	secrets, lacking, err := s.updateSecrets(ctx, c, oldSecrets)
	if err != nil {
		return err
	}
	if err := s.appendHosts(report); err != nil {
		return fmt.Errorf("--dir: %w", err)
	}
	if len(lacking) > 0 {
		s.Warn(secretsFile + " is incomplete: it has no Secret for " + text.Join(lacking, ", ", 10) +
			". Run snippets for those VMs too, or keep the Secrets that their hosts have now")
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
