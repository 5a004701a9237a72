// Package controller implements the command controller, which runs package controlplane.
package controller

import (
	"cmp"
	"crypto/fips140"
	"crypto/tls"
	"errors"
	"fmt"
	"net"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/logging"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

type options struct {
	controlplane.Options
	cluster         kubeconfig.Flags
	tlsMinVersion   string
	tlsCipherSuites []string
}

const controllerHelp = `Runs the controller. It creates and watches the VMs of each
VirtualizedControlPlane, and carries out each HostMaintenance. It also serves
the eviction guard, a webhook that makes a drain wait while a control plane
cannot spare a VM.

The Helm chart and the manifests run this command in a Deployment, so you rarely
need to run it yourself.`

// NewCommand returns the command controller.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var o options
	cmd := &cobra.Command{
		Use:     "controller",
		Short:   "Run the controller, which manages control planes and node maintenance",
		Long:    controllerHelp,
		Example: cmdutil.Example("controller --context hosting --bmc-url https://redfish.example.com"),
		Args:    cmdutil.NoArguments,
		PreRunE: func(*cobra.Command, []string) error {
			if o.BMCURL != "" {
				service, err := bmc.ParseService(o.BMCURL)
				if err != nil {
					return cmdutil.UsageError(fmt.Errorf("--bmc-url %w", err))
				}
				o.BMCURL = string(service)
			}
			if o.ServerRole != "" && len(validation.IsDNS1123Subdomain(o.ServerRole)) > 0 {
				return cmdutil.UsageError(fmt.Errorf("--server-role %q must consist of lowercase letters, digits, dashes and dots", o.ServerRole))
			}
			for _, address := range []string{o.GuardListen, o.MetricsListen} {
				if _, _, err := net.SplitHostPort(address); err != nil {
					return cmdutil.UsageError(fmt.Errorf("listen address %q must be host:port", address))
				}
			}
			if err := o.parseTLS(); err != nil {
				return cmdutil.UsageError(err)
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error { return o.run(cmd, factory) },
	}
	flags := cmd.Flags()
	cmdutil.AddKubeconfigFlags(cmd, &o.cluster)
	flags.StringVarP(&o.Namespace, "namespace", "n", "",
		"Expect the controller and the server to be installed in this `NAMESPACE`. "+
			"The default is the pod's namespace, or else kubevirt-redfish.")
	flags.Var(namespacesFlag{&o.Namespaces}, "namespaces",
		"Manage only the control planes in these `NAMESPACES`, separated by commas. The default is all namespaces.")
	flags.StringVar(&o.BMCURL, "bmc-url", "",
		"Tell installers to reach the server at this `URL`. The default is the address of the server's Service.")
	flags.StringVar(&o.BMCCertificateFile, "bmc-certificate-file", "/app/bmc-certificate/tls.crt",
		"Publish the server's certificate from this PEM `FILE` in the status of each control plane, if the file exists.")
	flags.StringVar(&o.ServerRole, "server-role", "", "Bind the server to the ClusterRole with this `NAME` in each control plane's namespace.")
	flags.StringVar(&o.GuardListen, "listen", ":9443", "Serve the eviction guard at this `ADDRESS`, given as host:port.")
	flags.StringVar(&o.MetricsListen, "metrics-listen", ":8080", "Serve metrics and health checks at this `ADDRESS`, given as host:port.")
	flags.BoolVar(&o.LeaderElection, "leader-elect", true,
		"Elect a leader among the replicas. Turn this off only if you run a single replica.")
	flags.StringVar(&o.tlsMinVersion, "tls-min-version", "1.2", "Require at least this TLS `VERSION` for the eviction guard: 1.2 or 1.3.")
	flags.StringSliceVar(&o.tlsCipherSuites, "tls-cipher-suites", nil,
		"Allow only the TLS 1.2 cipher suites with these IANA `NAMES` for the eviction guard, separated by commas. The default is Go's list.")
	cmd.MarkFlagsMutuallyExclusive("namespaces", "server-role") // that watches RoleBindings in all namespaces
	return cmd
}

// parseTLS accepts suites that do not fit the webhook's RSA key. The chart passes the BMC server's list, and the API
// server uses TLS 1.3 anyway.
func (o *options) parseTLS() error {
	policy, err := tlscert.ParsePolicy(o.tlsMinVersion, o.tlsCipherSuites)
	if errors.Is(err, tlscert.ErrVersion) {
		return fmt.Errorf("--tls-min-version %w", err)
	}
	if err != nil {
		return fmt.Errorf("--tls-cipher-suites %w", err)
	}
	o.GuardTLS = &tls.Config{}
	policy.Apply(o.GuardTLS)
	return nil
}

// run runs the controllers and the eviction webhook until the command's context is done.
func (o *options) run(cmd *cobra.Command, factory cmdutil.Factory) error {
	ctx := cmd.Context()
	logger, flush := logging.New(cmd.ErrOrStderr(), factory.Env)
	defer flush()
	o.cluster.PreferPod = true
	cluster, err := factory.LoadCluster(o.cluster)
	if err != nil {
		return fmt.Errorf("%w (use --kubeconfig)", err)
	}
	if cluster.InPod {
		o.Namespace = cmp.Or(o.Namespace, kubeconfig.PodNamespace())
	}
	o.Namespace = cmp.Or(o.Namespace, markers.Product)
	libraries := logr.FromSlogHandler(logging.ErrorHandler(logger.Handler(), ctx.Done()))
	klog.SetLoggerWithOptions(libraries, klog.ContextualLogger(true))
	ctrllog.SetLogger(libraries)
	o.Logger = logger
	logger.Info("controlling", "cluster", cluster.String(), "namespace", o.Namespace, "address", o.GuardListen, "metrics", o.MetricsListen,
		"version", factory.Version, "revision", factory.Revision, "fips", fips140.Enabled()) // doctor reads these
	if o.Namespaces != "" {
		logger.Info("managing only the control planes of some namespaces", "namespaces", o.Namespaces.Names())
	}
	return controlplane.Run(ctx, cluster.Config, o.Options)
}
