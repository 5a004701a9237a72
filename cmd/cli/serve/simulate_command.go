package serve

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// simulateOptions holds the simulate flags.
type simulateOptions struct {
	simulatorOptions
	// Listen is host:port.
	Listen string
	// Fleet is a file of VMs, and VMs a number to generate. At most one is set; neither means the sample.
	Fleet string
	VMs   int
	// These are paths. The key pair and token are generated if unset; TLSCA defaults to TLSCert.
	TLSCert, TLSKey, TLSCA, TokenFile string
}

// simulatorOptions holds the flags shared by simulate and serve --simulate.
type simulatorOptions struct {
	// KubeVirt and CDI are releases; empty means the newest.
	KubeVirt, CDI string
	// Gates sets KubeVirt feature gates.
	Gates map[string]bool
	// Faults use the syntax of [sim.FaultHelp].
	Faults []string
	// KubeconfigOut, if set, receives a kubeconfig for the simulated API.
	KubeconfigOut string
}

// addSimulatorFlags registers the flags of o. Call complete after parsing.
func addSimulatorFlags(flags *pflag.FlagSet, o *simulatorOptions) (complete func() error) {
	var gates map[string]string
	flags.StringVar(&o.KubeVirt, "kubevirt", "", "Simulate this `RELEASE` of KubeVirt: 1.7, 1.8, 1.9 or 1.10. The default is 1.9.")
	flags.StringVar(&o.CDI, "cdi", "", "Simulate this `RELEASE` of CDI: 1.66, 1.65 or 1.64. The default is 1.66.")
	flags.StringToStringVar(&gates, "gates", nil,
		"Set these feature `GATES` of the simulated KubeVirt, such as RebootPolicy=false,DeclarativeHotplugVolumes=true.")
	flags.StringArrayVar(&o.Faults, "fault", nil,
		"Inject this `FAULT` into the simulated API. You can repeat the flag. The help of the command simulate explains the syntax.")
	flags.StringVar(&o.KubeconfigOut, "kubeconfig-out", "", "Write a kubeconfig for the simulated cluster to this `FILE`.")
	return func() error {
		for name, value := range gates {
			on, err := strconv.ParseBool(value)
			if err != nil {
				return cmdutil.UsageError(fmt.Errorf("--gates: %s=%s must be true or false", name, value))
			}
			if o.Gates == nil {
				o.Gates = map[string]bool{}
			}
			o.Gates[name] = on
		}
		return nil
	}
}

// NewSimulateCommand returns the command simulate.
func NewSimulateCommand(factory cmdutil.Factory) *cobra.Command {
	return newSimulateCommand(func(cmd *cobra.Command, o simulateOptions) error {
		return newProcess(factory, cmd).simulate(cmd.Context(), o)
	})
}

const simulateHelp = `Runs a simulated Kubernetes API that behaves like a cluster with KubeVirt and
CDI, the Containerized Data Importer. Use it to test kubectl commands, other
clients or a server configuration. To run it together with the Redfish server,
use serve --simulate instead.

To test how a client copes with failures, you can inject faults into the API.
Give them with --fault, or POST them to /faults, one per line, while the
simulator runs. GET lists the faults there, and DELETE removes them.`

func newSimulateCommand(run func(*cobra.Command, simulateOptions) error) *cobra.Command {
	var o simulateOptions
	var complete func() error
	cmd := &cobra.Command{
		Use:   "simulate",
		Short: "Run a simulated KubeVirt cluster, without the Redfish server",
		Long:  simulateHelp + "\n\n" + sim.FaultHelp,
		Example: cmdutil.Example(
			"# Simulate 100 VMs, and write a kubeconfig for kubectl",
			"simulate --vms 100 --kubeconfig-out kubeconfig",
		),
		Args: cmdutil.NoArguments,
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			hasCount := cmd.Flags().Changed("vms")
			switch {
			case hasCount && o.Fleet != "":
				return cmdutil.UsageError(errors.New("--fleet and --vms are mutually exclusive"))
			case hasCount && o.VMs < 1:
				return cmdutil.UsageError(errors.New("--vms must be at least 1"))
			case (o.TLSCert == "") != (o.TLSKey == ""):
				return cmdutil.UsageError(errors.New("--tls-cert and --tls-key must be set together"))
			case o.TLSCA != "" && o.TLSCert == "":
				return cmdutil.UsageError(errors.New("--tls-ca requires --tls-cert and --tls-key"))
			}
			return complete()
		},
		RunE: func(cmd *cobra.Command, _ []string) error { return run(cmd, o) },
	}
	flags := cmd.Flags()
	complete = addSimulatorFlags(flags, &o.simulatorOptions)
	flags.StringVar(&o.Listen, "listen", "127.0.0.1:6443", "Serve the simulated API at this `ADDRESS`, given as host:port.")
	flags.StringVar(&o.Fleet, "fleet", "", "Simulate the VMs in this `FILE` of manifests, instead of the three sample VMs.")
	flags.IntVar(&o.VMs, "vms", 0, "Generate `N` VMs, instead of using the samples or --fleet.")
	flags.StringVar(&o.TLSCert, "tls-cert", "", "Serve the certificate in this PEM `FILE`. By default, one is generated.")
	flags.StringVar(&o.TLSKey, "tls-key", "", "Read the private key of --tls-cert from this PEM `FILE`.")
	flags.StringVar(&o.TLSCA, "tls-ca", "", "Have clients trust the CA in this PEM `FILE`. The default is --tls-cert.")
	flags.StringVar(&o.TokenFile, "token-file", "", "Require the bearer token in this `FILE` from clients. By default, one is generated.")
	return cmd
}
