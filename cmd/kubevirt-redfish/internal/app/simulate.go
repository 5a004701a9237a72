package app

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	kubevirtclient "kubevirt.io/client-go/kubevirt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// Simulate runs the simulated cluster alone until ctx ends.
func (p Programs) Simulate(ctx context.Context, o cli.SimulateOptions) error {
	logging, _ := config.LoggingFrom(p.Env)
	logger, flush := newLogger(p.Err, logging)
	defer flush()
	fleet, err := readFleet(o.Fleet)
	if o.VMs > 0 {
		fleet = sim.Generate(o.VMs)
	}
	if err != nil {
		return err //nolint:wrapcheck // says what it is about
	}
	options := sim.Options{Listen: o.Listen, Fleet: fleet, Logger: logger}
	if err := credentials(o, &options); err != nil {
		return err
	}
	restore := growHeap(p.Env)
	cluster, err := startCluster(ctx, options, o.ClusterOptions)
	restore()
	if err != nil {
		return err
	}
	defer cluster.Close()
	_, _ = fmt.Fprintf(p.Out, "The simulated cluster serves at %s. ", cluster.URL()) // a closed output is no reason to stop
	if o.KubeconfigOut != "" {
		_, _ = fmt.Fprintf(p.Out, "Try:\n\n  kubectl --kubeconfig %s get vm,vmi -A\n", o.KubeconfigOut)
	} else if kubeconfig, err := cluster.Kubeconfig(); err == nil {
		_, _ = fmt.Fprintf(p.Out, "Its kubeconfig:\n\n%s\n", kubeconfig)
	}
	<-ctx.Done()
	return nil
}

// startGCPercent is for the start of a large fleet: most of what it makes stays, so that the search for garbage finds
// little and takes a fifth of the CPU time.
const startGCPercent = 400

// growHeap lets the heap grow until restore is called, unless the environment says how far it may.
func growHeap(env config.LookupEnv) (restore func()) {
	if _, set := env("GOGC"); set {
		return func() {}
	}
	before := debug.SetGCPercent(startGCPercent)
	return func() { debug.SetGCPercent(before) }
}

// startCluster starts the simulated cluster that the flags describe.
func startCluster(ctx context.Context, options sim.Options, o cli.ClusterOptions) (*sim.Server, error) {
	options.KubeVirt, options.CDI, options.Gates = o.KubeVirt, o.CDI, o.Gates
	options.Program = simulatedProgram(options.Logger)
	cluster, err := sim.Start(ctx, options)
	if err != nil {
		return nil, fmt.Errorf("simulator: %w", err)
	}
	if err := prepareCluster(cluster, o); err != nil {
		cluster.Close()
		return nil, err
	}
	return cluster, nil
}

// prepareCluster does with the cluster what the flags ask for before anybody uses it.
func prepareCluster(cluster *sim.Server, o cli.ClusterOptions) error {
	for _, text := range o.Faults {
		if err := cluster.Faults().Inject(text); err != nil {
			return config.Problems{{Text: err.Error()}}
		}
	}
	if o.KubeconfigOut == "" {
		return nil
	}
	kubeconfig, err := cluster.Kubeconfig()
	if err != nil {
		return fmt.Errorf("simulator: %w", err)
	}
	if err := os.WriteFile(o.KubeconfigOut, kubeconfig, 0o600); err != nil {
		return fmt.Errorf("writing the kubeconfig: %w", err)
	}
	return nil
}

// credentials reads the certificate and the token that the simulated API is to have.
func credentials(o cli.SimulateOptions, options *sim.Options) error {
	if o.TLSCert != "" {
		pair, err := tls.LoadX509KeyPair(o.TLSCert, o.TLSKey)
		if err != nil {
			return config.Problems{{Text: "--tls-cert: " + err.Error()}}
		}
		ca := o.TLSCA
		if ca == "" {
			ca = o.TLSCert
		}
		if options.CA, err = os.ReadFile(ca); err != nil { //nolint:gosec // the path is the person's who starts the program
			return config.Problems{{Text: "--tls-ca: " + err.Error()}}
		}
		options.Certificate = &pair
	}
	if o.TokenFile == "" {
		return nil
	}
	token, err := secretFrom("--token-file", o.TokenFile)
	options.Token = token
	return err
}

// secretFrom reads a file that holds one line.
func secretFrom(flag, path string) (string, error) {
	text, err := os.ReadFile(path) //nolint:gosec // the path is the person's who starts the program
	if err != nil {
		return "", config.Problems{{Text: flag + ": " + err.Error()}}
	}
	secret := strings.TrimRight(string(text), "\r\n")
	if secret == "" {
		return "", config.Problems{{Text: flag + ": " + path + " is empty"}}
	}
	return secret, nil
}

// configureSimulation makes the configuration of a simulation without a file.
func (s *serving) configureSimulation(ctx context.Context, t *target, source config.Source) error {
	password, err := s.adminPassword()
	if err != nil {
		return err
	}
	s.password = password
	names, err := machineNames(ctx, t.config)
	if err != nil {
		return err
	}
	if len(names) == 0 {
		return config.Problems{{Text: "fleet " + s.options.Fleet + ": there is no VirtualMachine in it"}}
	}
	var namespaces []string
	for _, name := range names {
		namespace, _, _ := strings.Cut(name, ".")
		namespaces = append(namespaces, namespace)
	}
	s.config = config.ForSimulation(password, slices.Compact(namespaces))
	warnings, err := source.Override(s.config)
	if err != nil {
		return err //nolint:wrapcheck // says what it is about
	}
	s.warn(warnings)
	return nil
}

// adminPassword is the password of the simulation's only user.
func (s *serving) adminPassword() (string, error) {
	if s.options.AdminPasswordFile == "" {
		return rand.Text(), nil
	}
	return secretFrom("--admin-password-file", s.options.AdminPasswordFile)
}

// machineNames are the machines of a cluster as "<namespace>.<name>", sorted.
func machineNames(ctx context.Context, cluster *rest.Config) ([]string, error) {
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
		names[i] = list.Items[i].Namespace + "." + list.Items[i].Name
	}
	slices.Sort(names)
	return names, nil
}
