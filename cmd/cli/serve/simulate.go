package serve

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/logging"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// simulate runs only the simulator, until ctx is done.
func (p process) simulate(ctx context.Context, o simulateOptions) error {
	logger, flush := logging.New(p.Err, p.Env)
	defer flush()
	fleet, err := readFleet(o.Fleet)
	if o.VMs > 0 {
		fleet = sim.Generate(o.VMs)
	}
	if err != nil {
		return err
	}
	options := sim.Options{Listen: o.Listen, Fleet: fleet, Logger: logger}
	if err := loadCredentials(o, &options); err != nil {
		return err
	}
	restore := growHeap(p.Env)
	cluster, err := startCluster(ctx, options, o.simulatorOptions)
	restore()
	if err != nil {
		return err
	}
	defer cluster.Close()
	if err := o.writeKubeconfig(cluster); err != nil {
		return err
	}
	_, _ = fmt.Fprintf(p.Out, "The simulated cluster serves at %s. ", cluster.URL())
	if o.KubeconfigOut != "" {
		_, _ = fmt.Fprintf(p.Out, "Try:\n\n  kubectl --kubeconfig %s get vm,vmi -A\n", text.ShellWord(o.KubeconfigOut))
	} else if kubeconfig, err := cluster.Kubeconfig(); err == nil {
		_, _ = fmt.Fprintf(p.Out, "Its kubeconfig:\n\n%s\n", kubeconfig)
	}
	<-ctx.Done()
	return nil
}

// startGCPercent applies while loading a fleet, when GC frees little and would take a fifth of the CPU.
const startGCPercent = 400

// growHeap raises the GC target until restore is called, unless GOGC is set.
func growHeap(env config.LookupEnv) (restore func()) {
	if _, set := env("GOGC"); set {
		return func() {}
	}
	before := debug.SetGCPercent(startGCPercent)
	return func() { debug.SetGCPercent(before) }
}

func startCluster(ctx context.Context, options sim.Options, o simulatorOptions) (*sim.Server, error) {
	options.KubeVirt, options.CDI, options.Gates = o.KubeVirt, o.CDI, o.Gates
	options.Program = simulatedProgram(options.Logger)
	cluster, err := sim.Start(ctx, options)
	if err != nil {
		return nil, fmt.Errorf("simulator: %w", err)
	}
	for _, text := range o.Faults {
		if err := cluster.Faults().Inject(text); err != nil {
			cluster.Close()
			return nil, config.Problems{{Text: err.Error()}}
		}
	}
	return cluster, nil
}

// loadCredentials reads the simulated API server's key pair and token.
func loadCredentials(o simulateOptions, options *sim.Options) error {
	if o.TLSCert != "" {
		certificate, err := inputfile.ReadPEM(o.TLSCert)
		if err != nil {
			return flagProblem("--tls-cert", err)
		}
		key, err := inputfile.ReadPEM(o.TLSKey)
		if err != nil {
			return flagProblem("--tls-key", err)
		}
		pair, err := tls.X509KeyPair(certificate, key)
		if err != nil {
			return flagProblem("--tls-cert", err)
		}
		if options.CA, err = inputfile.ReadPEM(cmp.Or(o.TLSCA, o.TLSCert)); err != nil {
			return flagProblem("--tls-ca", err)
		}
		options.Certificate = &pair
	}
	if o.TokenFile == "" {
		return nil
	}
	token, err := readSecretFile("--token-file", o.TokenFile, options.Logger)
	options.Token = token.text
	return err
}

func flagProblem(flag string, err error) error {
	return config.Problems{{Text: flag + ": " + err.Error()}}
}

// secretFile is a password or token.
type secretFile struct {
	text string
	// verbatim is set if a shell's $(cat FILE) gives the same text: the file has no byte-order mark or final CR.
	verbatim bool
}

func readSecretFile(flag, path string, logger *slog.Logger) (secretFile, error) {
	content, err := inputfile.ReadSecretFile(path)
	if err != nil {
		return secretFile{}, flagProblem(flag, err)
	}
	text, err := inputfile.Secret(bytes.NewReader(content))
	if err != nil {
		return secretFile{}, flagProblem(flag, err)
	}
	if text == "" {
		return secretFile{}, flagProblem(flag, errors.New(path+" is empty"))
	}
	if warning := auth.PasswordWarning(text); warning != "" {
		logger.Warn("suspicious password or token", "file", path, "problem", warning)
	}
	return secretFile{text, text == strings.TrimRight(string(content), "\n")}, nil
}

func (s *server) configureSimulation(ctx context.Context, h *hostingCluster, source config.Source) error {
	password, err := s.adminPassword()
	if err != nil {
		return err
	}
	s.password = password
	names, err := listVMNames(ctx, h.config)
	if err != nil {
		return err
	}
	if len(names) == 0 {
		return config.Problems{{Text: "fleet " + s.options.Fleet + ": contains no VirtualMachine"}}
	}
	var namespaces []string
	for _, name := range names {
		namespace, _, _ := bmc.SplitSystemID(name)
		namespaces = append(namespaces, namespace)
	}
	s.config = config.ForSimulation(password.text, slices.Compact(namespaces))
	warnings, err := source.Override(s.config)
	if err != nil {
		return err
	}
	logging.WarnOf(s.logger, warnings)
	return nil
}

func (s *server) adminPassword() (secretFile, error) {
	if s.options.AdminPasswordFile == "" {
		return secretFile{text: auth.GeneratePassword()}, nil
	}
	return readSecretFile("--admin-password-file", s.options.AdminPasswordFile, s.logger)
}

// listVMNames returns all VMs as sorted "<namespace>.<name>" strings.
func listVMNames(ctx context.Context, cluster *rest.Config) ([]string, error) {
	client, err := kubevirtclient.NewForConfig(cluster)
	if err != nil {
		return nil, fmt.Errorf("simulator: %w", err)
	}
	list, err := client.KubevirtV1().VirtualMachines(metav1.NamespaceAll).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, fmt.Errorf("simulator: %w", err)
	}
	names := make([]string, len(list.Items))
	for i := range list.Items {
		names[i] = bmc.SystemID(list.Items[i].Namespace, list.Items[i].Name)
	}
	slices.Sort(names)
	return names, nil
}
