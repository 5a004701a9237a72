package serve

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/kubeconfig"
)

// serveOptions holds the serve flags. Unset flags are empty.
type serveOptions struct {
	// simulatorOptions applies only with Simulate.
	simulatorOptions
	Config  string
	Cluster kubeconfig.Flags
	// Namespace overrides the pod's namespace.
	Namespace string
	// Listen and MetricsListen override the configuration (host:port).
	Listen, MetricsListen string
	// Simulate runs on the embedded simulator instead of a cluster.
	Simulate bool
	// Fleet is the file of simulated VMs; empty means the sample.
	Fleet string
	// AdminPasswordFile applies without a configuration file. If empty, a password is generated.
	AdminPasswordFile string
	// AdminPasswordSecret is the Secret behind the password file of the user admin.
	AdminPasswordSecret string
}

// sampleFleet is the value of --simulate without a file.
const sampleFleet = "sample"

// NewCommand returns the command serve.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	return newServeCommand(func(cmd *cobra.Command, o serveOptions) error {
		return newProcess(factory, cmd).serve(cmd.Context(), o)
	})
}

func newServeCommand(run func(*cobra.Command, serveOptions) error) *cobra.Command {
	var o serveOptions
	var complete func() error
	cmd := &cobra.Command{
		Use:     "serve",
		Short:   "Serve virtual machines over Redfish (the default)",
		Example: cmdutil.Example("serve --simulate", "serve --config config.yaml --context hosting -n kubevirt-redfish"),
		Args:    rejectArguments,
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			o.Simulate = cmd.Flags().Changed("simulate")
			if o.Fleet == sampleFleet {
				o.Fleet = ""
			}
			if err := o.validate(); err != nil {
				return err
			}
			if err := complete(); err != nil {
				return err
			}
			for _, name := range []string{"kubevirt", "cdi", "gates", "fault", "kubeconfig-out"} {
				if cmd.Flags().Changed(name) && !o.Simulate {
					return cmdutil.UsageError(fmt.Errorf("--%s requires --simulate", name))
				}
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error { return run(cmd, o) },
	}
	flags := cmd.Flags()
	complete = addSimulatorFlags(flags, &o.simulatorOptions)
	flags.StringVar(&o.Config, "config", "", "configuration `FILE` (default: $CONFIG_PATH, config.yaml, config/config.yaml, /etc/kubevirt-redfish/config.yaml)")
	cmdutil.AddKubeconfigFlags(cmd, &o.Cluster)
	flags.StringVarP(&o.Namespace, "namespace", "n", "", "`NAMESPACE` that stores sessions, accounts, the certificate and BMC credentials (default: the pod's, else none)")
	flags.StringVar(&o.Listen, "listen", "", "`ADDRESS` of the Redfish service, host:port (overrides the configuration)")
	flags.StringVar(&o.MetricsListen, "metrics-listen", "", "`ADDRESS` of metrics and health, host:port (overrides the configuration)")
	flags.StringVar(&o.Fleet, "simulate", "", "serve simulated VMs from `FILE`, or the samples")
	flags.Lookup("simulate").NoOptDefVal = sampleFleet
	flags.StringVar(&o.AdminPasswordFile, "admin-password-file", "", "`FILE` with the admin password, for --simulate without a configuration file (default: generated)")
	flags.StringVar(&o.AdminPasswordSecret, "admin-password-secret", "", "`NAME` of the Secret that is mounted as the password file of the user admin; if its key password is empty, one is generated")
	return cmd
}

func (o *serveOptions) validate() error {
	switch {
	case o.AdminPasswordFile != "" && !o.Simulate:
		return cmdutil.UsageError(errors.New("--admin-password-file requires --simulate; define users in the configuration file"))
	case o.AdminPasswordSecret != "" && o.Simulate:
		return cmdutil.UsageError(errors.New("--simulate and --admin-password-secret are mutually exclusive"))
	case o.Namespace != "" && o.Simulate:
		return cmdutil.UsageError(errors.New("--simulate and --namespace are mutually exclusive"))
	case o.Cluster.Path != "" && o.Simulate:
		return cmdutil.UsageError(errors.New("--simulate and --kubeconfig are mutually exclusive"))
	case (o.Cluster.Context != "" || o.Cluster.User != "" || o.Cluster.Groups != nil) && o.Simulate:
		return cmdutil.UsageError(errors.New("--simulate takes no --context, --as or --as-group"))
	}
	return nil
}

// rejectArguments explains the likely mistake: the value of --simulate is optional, so it needs an equals sign.
func rejectArguments(cmd *cobra.Command, args []string) error {
	err := cmdutil.NoArguments(cmd, args)
	if err != nil && cmd.Flags().Changed("simulate") {
		return fmt.Errorf("%w; use --simulate=FILE for a fleet file", err)
	}
	return err
}
