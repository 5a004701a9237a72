package snippets

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/members"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/prefetch"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// This file keeps one Secret in the directory of --dir for each of its BareMetalHosts.

var separatorLine = regexp.MustCompile(`(?m)^---\n`)

// checkSecretsOwner refuses a directory whose file of Secrets belongs to another kind, because this run would replace it.
func (s *snippet) checkSecretsOwner(dir string) error {
	var other string
	switch {
	case s.PrintsBareMetalHosts():
		other = filepath.Join(dir, clusterInstancePath)
	case s.For("ztp"):
		other = filepath.Join(dir, bareMetalHostsPath)
	default:
		return nil
	}
	if _, err := os.Lstat(other); err == nil {
		return fmt.Errorf("--dir: %s needs a %s of its own; move it away, or choose another directory; nothing was written", other, secretsPath)
	}
	return nil
}

// updateSecrets returns the generated text with one Secret for each host in the directory. The selected hosts get their
// current login, or the next apply would undo a change of password. The others keep theirs, or get their VM's if they have
// none, as in a new clone of a repository. lacking names the hosts for which that has failed, each with the reason.
func (s *snippet) updateSecrets(ctx context.Context, c client.Reader, generated string) (updated string, lacking []string, err error) {
	secrets := map[string]string{}
	for _, text := range separatorLine.Split(generated, -1) {
		var secret struct{ Metadata struct{ Name string } }
		_ = yaml.Unmarshal([]byte(text), &secret) // the checksum has shown that snippets wrote it
		secrets[secret.Metadata.Name] = text
	}
	for _, h := range s.Hosts {
		if secrets[h.credentialsName()], err = encode(s.bmcSecret(h)); err != nil {
			return "", nil, err
		}
	}
	if lacking, err = s.addMissingSecrets(ctx, c, secrets); err != nil {
		return "", nil, err
	}
	var names, texts []string
	for _, written := range s.hostFile.hosts {
		names = append(names, string(written.Spec.BMC.CredentialsName))
	}
	for _, h := range s.newHosts() {
		names = append(names, h.credentialsName())
	}
	for _, name := range names {
		if text := secrets[name]; text != "" {
			texts = append(texts, text)
			delete(secrets, name) // hosts may share it
		}
	}
	return strings.Join(texts, "---\n"), lacking, nil
}

// addMissingSecrets completes secrets, which has the text of each Secret by its name.
func (s *snippet) addMissingSecrets(ctx context.Context, c client.Reader, secrets map[string]string) (lacking []string, err error) {
	var missing []*writtenHost
	var names []string
	for i := range s.hostFile.hosts {
		written := &s.hostFile.hosts[i]
		name := string(written.Spec.BMC.CredentialsName)
		isOurs := name == written.Metadata.Name+credentialsSuffix // otherwise the user provides it
		if isOurs && secrets[name] == "" {
			missing, names = append(missing, written), append(names, written.Metadata.Name)
		}
	}
	logins := make([]bmc.Login, len(missing))
	failures := make([]error, len(missing))
	vms := prefetch.New(c)
	vms.Load(ctx, prefetch.VMs, prefetch.Keys(s.Namespace, names...))
	err = parallel.Each(missing, func(i int, written *writtenHost) error {
		logins[i], failures[i] = s.readWrittenLogin(ctx, vms, written)
		return ctx.Err()
	})
	if err != nil {
		return nil, err
	}
	for i, written := range missing {
		if failures[i] != nil {
			lacking = append(lacking, fmt.Sprintf("%s (%v)", written.Metadata.Name, failures[i]))
			continue
		}
		name := string(written.Spec.BMC.CredentialsName)
		login := credentials{Username: quoted(logins[i].Username), Password: quoted(logins[i].Password)}
		if secrets[name], err = encode(newSecret(s.metadata(name), login)); err != nil {
			return nil, err
		}
	}
	return lacking, nil
}

// readWrittenLogin returns the login of a host's VM. Others may edit the file, so it must not be able to fetch the password
// of another namespace, or have one sent to another server.
func (s *snippet) readWrittenLogin(ctx context.Context, c client.Reader, written *writtenHost) (bmc.Login, error) {
	key := client.ObjectKey{Namespace: s.Namespace, Name: written.Metadata.Name}
	if written.address != bmc.AddressOf(s.Hosts[0].Address.Service, key.Namespace, key.Name) {
		return bmc.Login{}, errors.New("its BMC address is of another namespace or server")
	}
	var vm kubevirtv1.VirtualMachine
	if err := c.Get(ctx, key, &vm); err != nil {
		return bmc.Login{}, err
	}
	if plane := vm.Labels[markers.Cluster]; plane != "" {
		p, err := Read(ctx, c, Selection{Selection: members.Selection{Namespace: vm.Namespace, Name: plane, Members: []string{vm.Name}}})
		if err != nil {
			return bmc.Login{}, err
		}
		return p.Members[0].Login, nil
	}
	return readWorkerLogin(ctx, c, &vm)
}

func readWorkerLogin(ctx context.Context, c client.Reader, vm *kubevirtv1.VirtualMachine) (bmc.Login, error) {
	named := record.LoginOf(vm.Namespace, vm.Name, vm.Annotations)
	if named.Secret == "" {
		return bmc.Login{}, errors.New("its VM has no login of its own")
	}
	if err := named.Check(); err != nil {
		return bmc.Login{}, err
	}
	var secret corev1.Secret
	if err := c.Get(ctx, client.ObjectKey{Namespace: vm.Namespace, Name: named.Secret}, &secret); err != nil {
		return bmc.Login{}, err
	}
	login, err := vmpolicy.VMLogin(&secret)
	if err != nil {
		return bmc.Login{}, fmt.Errorf("the Secret %s %w", secret.Name, err)
	}
	return login, nil
}
