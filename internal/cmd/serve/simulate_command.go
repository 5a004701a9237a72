package serve

import (
	"errors"
	"fmt"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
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
	flags.StringVar(&o.KubeVirt, "kubevirt", "", "KubeVirt `RELEASE` to simulate: 1.9, 1.8 or 1.7 (default: 1.9)")
	flags.StringVar(&o.CDI, "cdi", "", "CDI `RELEASE` to simulate: 1.66, 1.65 or 1.64 (default: 1.66)")
	flags.StringToStringVar(&gates, "gates", nil, "simulated KubeVirt feature `GATES`, such as RebootPolicy=false,DeclarativeHotplugVolumes=true")
	flags.StringArrayVar(&o.Faults, "fault", nil, "`FAULT` to inject into the simulated API; repeatable (see kubevirt-redfish simulate --help)")
	flags.StringVar(&o.KubeconfigOut, "kubeconfig-out", "", "`FILE` to write a kubeconfig of the simulated API to")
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

func newSimulateCommand(run func(*cobra.Command, simulateOptions) error) *cobra.Command {
	var o simulateOptions
	var complete func() error
	cmd := &cobra.Command{
		Use:   "simulate",
		Short: "Run only the KubeVirt simulator, for kubectl and other clients",
		Long: "Runs only the KubeVirt simulator, for kubectl and other clients.\n\n" +
			"Inject API faults with --fault, or at runtime with POST (one fault per line), GET and DELETE on /faults;\n" + sim.FaultHelp,
		Example: cmdutil.Example("simulate --vms 100 --kubeconfig-out kubeconfig"),
		Args:    cmdutil.NoArguments,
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
	flags.StringVar(&o.Listen, "listen", "127.0.0.1:6443", "`ADDRESS` of the API, host:port")
	flags.StringVar(&o.Fleet, "fleet", "", "`FILE` of VM manifests (default: a sample of three)")
	flags.IntVar(&o.VMs, "vms", 0, "generate `N` VMs instead of reading a fleet")
	flags.StringVar(&o.TLSCert, "tls-cert", "", "PEM `FILE` of the serving certificate (default: generated)")
	flags.StringVar(&o.TLSKey, "tls-key", "", "PEM `FILE` of the private key")
	flags.StringVar(&o.TLSCA, "tls-ca", "", "PEM `FILE` of the CA for clients (default: --tls-cert)")
	flags.StringVar(&o.TokenFile, "token-file", "", "`FILE` with the bearer token for clients (default: generated)")
	return cmd
}
