package snippets

import (
	"cmp"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy/network"
)

// Kind is an installation method.
type Kind string

// Kinds returns all installation methods.
func Kinds() []Kind { return []Kind{"abi", "ipi", "ztp", "baremetalhost", "capm3", "hosted"} }

// Options configures a snippet.
type Options struct {
	Kind Kind
	// TargetNamespace holds the printed objects, and agents register with InfraEnv. Both default to the target
	// cluster's name.
	TargetNamespace, InfraEnv string
	// CAs verify the certificate of the BMC. Insecure tells installers not to verify it.
	CAs      []*x509.Certificate
	Insecure bool
	// Reinstall prints VMs whose disks may contain data as if they were new.
	Reinstall bool
	// PullSecret, SSHKey and ImageSet complete the configuration of a new cluster.
	PullSecret, SSHKey, ImageSet string
	// SecretsOnly prints only the BMC Secrets, which can be applied again without changing a host.
	SecretsOnly bool
	// Command repeats this run in a shell, without --member and --reinstall.
	Command string
	// Warn is told why the printed configuration may not install.
	Warn func(string)
}

// snippet holds what the documents and the warnings are built from.
type snippet struct {
	*ControlPlane
	Options
	ClusterName, BaseDomain string
	Network                 *network.Plan
	// Hosts lists the members, then the workers.
	Hosts []*host

	// byMAC has Hosts by their BootMAC.
	byMAC map[string]*host
	// hostFile is what --dir has from earlier runs.
	hostFile hostFile
	// sharedMACs is the result of [vmpolicy.SharedMACs].
	sharedMACs map[string][]string
	// caErr is why the server's certificate was not added to CAs, and bmcErr why not all BMCs were checked.
	caErr, bmcErr error
}

// newSnippet fails if the YAML would be wrong or unsafe.
func (p *ControlPlane) newSnippet(o Options) (s *snippet, err error) {
	name, base, _ := strings.Cut(cmp.Or(p.Spec.Cluster.Domain, p.Name), ".")
	s = &snippet{ControlPlane: p, Options: o, ClusterName: name, BaseDomain: base, byMAC: map[string]*host{}}
	if s.For("abi", "ipi") {
		s.TargetNamespace = cmp.Or(s.TargetNamespace, machineAPINamespace)
	}
	s.TargetNamespace = cmp.Or(s.TargetNamespace, name)
	s.InfraEnv = cmp.Or(s.InfraEnv, name)
	if s.Network, err = network.Parse(p.Spec.Cluster); err != nil {
		return nil, fmt.Errorf("spec.cluster: %w", err)
	}
	for _, m := range slices.Concat(p.Members, p.Workers) {
		if err := s.addHost(m); err != nil {
			return nil, fmt.Errorf("VM %s: %w", m.Name, err)
		}
	}
	return s, s.check()
}

// write prints the installer's YAML, including passwords. It writes nothing unless it can encode all of it.
func (s *snippet) write(out io.Writer) error {
	if !s.PrintsBareMetalHosts() && len(s.newHosts()) == 0 { // an empty list of entries could replace the cluster's
		return nil
	}
	text, err := encodeDocuments(s.documents())
	if err != nil {
		return err
	}
	_, err = io.WriteString(out, text)
	return err
}

func (s *snippet) addHost(m *machine) error {
	if s.HasBMC() && m.Username == "" {
		if m.loginErr != nil {
			return m.loginErr
		}
		return fmt.Errorf("it has no annotation %s; add one, or use --username and --password-file", markers.Credentials)
	}
	if s.SecretsOnly { // nothing else about the VM matters
		s.Hosts = append(s.Hosts, &host{machine: m})
		return nil
	}
	r := worker
	if slices.Contains(s.Members, m) {
		r = master
	}
	h, err := newHost(m, r)
	if err != nil {
		return err
	}
	switch twin := s.byMAC[h.BootMAC]; {
	case twin != nil:
		return fmt.Errorf("its MAC address %s is also that of %s", h.BootMAC, twin.Name)
	case s.HasBMC() && h.BMCAddress == "":
		return errors.New("its BMC address is unknown; use --bmc-url")
	}
	h.Used = h.Used && !s.Reinstall
	h.Static, err = s.staticConfigOf(h)
	s.Hosts = append(s.Hosts, h)
	s.byMAC[h.BootMAC] = h
	return err
}

// check refuses what the installer would reject, and what would make it destroy data.
func (s *snippet) check() error {
	hasClusterInputs := s.PullSecret != "" || s.SSHKey != "" || s.ImageSet != ""
	switch {
	case s.SecretsOnly:
		return nil
	case hasClusterInputs && !s.NewCluster():
		return errors.New("--pull-secret, --ssh-key and --image-set apply only to a new cluster, with all its members")
	case s.For("abi", "ipi") && len(s.Members) > 0 && !s.NewCluster():
		return fmt.Errorf("%s installs a new cluster and needs all %d members; to add a member to a running cluster, "+
			"use the kind baremetalhost with --target-namespace openshift-machine-api, and create a Machine for it",
			s.Options.Kind, s.Spec.Replicas)
	case s.For("abi", "ipi") && slices.ContainsFunc(s.Hosts[len(s.Members):], func(h *host) bool { return h.Architecture != s.WorkerArchitecture() }):
		return errors.New("the workers have different architectures; select those of one")
	}
	return s.checkUsedHosts()
}

func (s *snippet) documents() []document {
	if s.SecretsOnly {
		return s.bmcSecrets(s.Hosts)
	}
	switch s.Options.Kind {
	case "abi":
		return s.abiDocuments()
	case "ipi":
		return s.ipiDocuments()
	case "ztp":
		return s.ztpDocuments()
	default:
		return s.bareMetalHostDocuments()
	}
}

// For reports whether one of the kinds is being rendered.
func (s *snippet) For(kinds ...Kind) bool { return slices.Contains(kinds, s.Options.Kind) }

// PrintsBareMetalHosts reports whether the kind registers the hosts with a Metal3 that runs already.
func (s *snippet) PrintsBareMetalHosts() bool { return s.For("baremetalhost", "capm3", "hosted") }

// NewCluster reports whether all members are selected. Otherwise the hosts are added to a cluster.
func (s *snippet) NewCluster() bool {
	return s.Spec.Replicas > 0 && len(s.Members) == int(s.Spec.Replicas)
}

// HasBMC reports whether the snippet lists BMCs. The agent's own files do not.
func (s *snippet) HasBMC() bool {
	hasPlatformHosts := s.NewCluster() && s.Spec.Replicas > 1
	return !s.For("abi") || hasPlatformHosts || s.SecretsOnly
}

// UserManaged reports whether an external load balancer serves the VIPs.
func (s *snippet) UserManaged() bool { return s.Spec.Cluster.LoadBalancer == v1alpha1.UserManaged }

// WorkerArchitecture returns that of the last worker, or of the members if there is none.
func (s *snippet) WorkerArchitecture() string { return s.Hosts[len(s.Hosts)-1].Architecture }

// EtcdDevice returns the path of the etcd disk if all selected members have the same one, because one manifest
// configures them all.
func (s *snippet) EtcdDevice() (device string) {
	for i, h := range s.Hosts[:len(s.Members)] {
		path, _ := h.etcdDevice()
		if i > 0 && path != device {
			return ""
		}
		device = path
	}
	return device
}
