package serve

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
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

const serveHelp = `Runs the server. It answers Redfish requests as the BMC (baseboard management
controller) of a physical machine would, and carries them out on KubeVirt VMs. It
also serves the web UI. A configuration file says which VMs it exposes and who
may log in.

To try it without a cluster, add --simulate. The server then uses a built-in
simulation of KubeVirt with sample VMs, and prints a password and commands to
try. On a terminal, it then logs only warnings and errors, unless you set
$LOG_LEVEL.`

func newServeCommand(run func(*cobra.Command, serveOptions) error) *cobra.Command {
	var o serveOptions
	var complete func() error
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Run the server, which gives VMs a Redfish BMC (the default)",
		Long:  serveHelp,
		Example: cmdutil.Example(
			"# Try the server on simulated VMs",
			"serve --simulate",
			"# Serve the VMs of a real cluster from your own machine",
			"serve --config config.yaml --context hosting -n kubevirt-redfish",
		),
		Args: rejectArguments,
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
	flags.StringVar(&o.Config, "config", "",
		"Read the configuration from this `FILE`. "+
			"By default, the server tries $CONFIG_PATH, config.yaml, config/config.yaml and /etc/kubevirt-redfish/config.yaml.")
	cmdutil.AddKubeconfigFlags(cmd, &o.Cluster)
	flags.StringVarP(&o.Namespace, "namespace", "n", "",
		"Store sessions, accounts, the certificate and BMC credentials in this `NAMESPACE`. The default is the pod's namespace. "+
			"Outside a pod, there is no default.")
	flags.StringVar(&o.Listen, "listen", "", "Serve Redfish at this `ADDRESS`, given as host:port. This overrides the configuration file.")
	flags.StringVar(&o.MetricsListen, "metrics-listen", "",
		"Serve metrics and health checks at this `ADDRESS`, given as host:port. This overrides the configuration file.")
	flags.StringVar(&o.Fleet, "simulate", "",
		"Serve simulated VMs instead of those of a cluster. To replace the sample VMs, give a `FILE` of manifests after an equals sign.")
	flags.Lookup("simulate").NoOptDefVal = sampleFleet
	flags.StringVar(&o.AdminPasswordFile, "admin-password-file", "",
		"Read the password of the user admin from this `FILE`, instead of generating one. "+
			"This applies to --simulate without a configuration file.")
	flags.StringVar(&o.AdminPasswordSecret, "admin-password-secret", "",
		"Generate a password for the user admin in the Secret with this `NAME`, if its key password is empty. "+
			"The Secret must be mounted as the password file of that user.")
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
