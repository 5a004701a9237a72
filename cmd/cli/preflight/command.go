package preflight

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// preflightFlags holds the preflight flags and the files they name.
type preflightFlags struct {
	Options
	// Manifest has the control planes. Their namespace defaults to the kubeconfig's.
	Manifest *Manifest
	Output   cmdutil.Format
	// Strict also counts warnings and skipped checks as findings.
	Strict bool

	files             []string
	caFile            string
	serverNamespace   string
	maxSize           resource.QuantityValue
	clientCertificate cmdutil.ClientCertificateFlags
}

const preflightHelp = `Checks that this cluster can run a control plane, so that you find problems
before an installation fails. The command prints a fix for each problem, and
exits with 3 if a check has failed.

For a control plane that runs in VMs, give the manifest of its
VirtualizedControlPlane with -f. The command checks the nodes, storage, networks
and DNS names that it needs, without applying it. If you give several control
planes, it also checks that they fit together. Two further checks create
temporary objects, so you must ask for them: --latency-image measures whether
the storage is fast enough for etcd, and --rehearse boots an ISO in a temporary
VM.

For hosted control planes, which run as pods, give --etcd-storage-class instead.
The command measures the latency of that StorageClass, and looks for
LoadBalancer Services that have no address. This needs neither KubeVirt nor
kubevirt-redfish in the cluster.`

// NewCommand returns the command preflight.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	o := preflightFlags{maxSize: resource.QuantityValue{Quantity: resource.MustParse("100Gi")}}
	cmd := &cobra.Command{
		Use:   "preflight -f FILE | --etcd-storage-class NAME",
		Short: "Check that a cluster can run a control plane before you create it",
		Long:  preflightHelp,
		Example: cmdutil.Example(
			"# Check a manifest before you apply it",
			"preflight -f prod.yaml -n cp1",
			"# Also boot the installer's ISO in a temporary VM",
			"preflight -f prod.yaml --iso http://images.example.com/agent.iso --rehearse -o json",
			"# Check the storage for two hosted control planes with three etcd members each",
			"preflight -n clusters --etcd-storage-class nvme --etcd-members 6 --latency-image registry.example.com/kubevirt-redfish:0.8.0",
		),
		Args: cmdutil.NoArguments,
		PreRunE: func(cmd *cobra.Command, _ []string) error {
			if err := o.complete(cmd, factory); err != nil {
				return cmdutil.UsageError(err)
			}
			return nil
		},
	}
	o.addTo(cmd)
	return factory.WithCluster(cmd, cmdutil.ClusterCommand{
		Changes: func() bool { return o.Latency.Image != "" || o.Rehearsal.Enabled },
		Namespace: func(connection *cmdutil.Connection) string {
			if o.isForManagement() {
				return connection.Namespace
			}
			return "" // the file may name another, which Admit's dry run covers
		},
		Run: func(ctx context.Context, connection *cmdutil.Connection, _ []string) error {
			if o.isForManagement() {
				return o.runManagement(ctx, cmd, connection)
			}
			return o.run(ctx, cmd, connection)
		},
	})
}

func (o *preflightFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringArrayVarP(&o.files, "filename", "f", nil,
		"Read the VirtualizedControlPlanes, and any objects that they need, from this `FILE`. You can repeat the flag. Use - for standard input.")
	cmdutil.AddNamespaceFlag(cmd,
		"Check the control plane as if it were in this `NAMESPACE`. The default comes from the file, or else from the kubeconfig context.")
	cmdutil.AddOutputFlag(cmd, &o.Output)
	flags.BoolVar(&o.Strict, "strict", false, "Also exit with 3 if there is a warning, or if a check could not be made.")
	flags.StringVar(&o.caFile, "ca-file", "",
		"Also trust the CAs in this PEM `FILE` for the kubevirt-redfish server and for the web servers of ISOs and disk images.")
	cmdutil.AddServerNamespaceFlag(cmd, &o.serverNamespace)
	o.clientCertificate.AddTo(cmd)
	flags.StringVar(&o.ISO, "iso", "", "Check that the installer's ISO can be downloaded from this `URL`.")
	flags.Var(&o.maxSize, "iso-max-size",
		"Fail if the ISO is larger than this `SIZE`. Set it to datavolume.max_size of the server's configuration.")
	flags.StringVar(&o.Latency.Image, "latency-image", "",
		"Measure the storage latency with Jobs that run this container `IMAGE` of "+cmdutil.Program+".")
	flags.IntVar(&o.Latency.Parallel, "latency-parallel", 0,
		"Measure the latency on this `NUMBER` of nodes at once. The default is the control plane's spec.replicas.")
	flags.IntVar(&o.Latency.Clusters, "latency-clusters", 1,
		"Measure the latency under the load of this `NUMBER` of clusters. Each adds one writer and one volume on every node.")
	flags.DurationVar(&o.Latency.Timeout, "latency-timeout", 5*time.Minute, "Allow each Job that measures the latency this much `TIME`.")
	flags.BoolVar(&o.Rehearsal.Enabled, "rehearse", false,
		"Create a temporary VM and boot --iso in it through Redfish, as an installer would.")
	flags.DurationVar(&o.Rehearsal.Timeout, "rehearsal-timeout", 5*time.Minute, "Allow each step of --rehearse this much `TIME`.")
	flags.StringVar(&o.Management.StorageClass, "etcd-storage-class", "",
		"Check a cluster for hosted control planes, whose etcd will use the StorageClass with this `NAME`. This needs --latency-image.")
	flags.IntVar(&o.Management.EtcdMembers, "etcd-members", 3,
		"Run this `NUMBER` of writers at once for --etcd-storage-class. Give the number of etcd members in all hosted control planes together.")
}

func (o *preflightFlags) isForManagement() bool { return o.Management.StorageClass != "" }

// planeFlags have no effect without a VirtualizedControlPlane.
var planeFlags = []string{
	"filename", "iso", "iso-max-size", "rehearse", "rehearsal-timeout", "latency-clusters", "latency-parallel",
	"ca-file", "server-namespace", "client-cert", "client-key",
}

func (o *preflightFlags) validateManagement(cmd *cobra.Command) error {
	if i := slices.IndexFunc(planeFlags, cmd.Flags().Changed); i >= 0 {
		return fmt.Errorf("--%s applies to a VirtualizedControlPlane, and cannot be used with --etcd-storage-class", planeFlags[i])
	}
	switch {
	case len(validation.IsDNS1123Subdomain(o.Management.StorageClass)) > 0:
		return fmt.Errorf("--etcd-storage-class: %q must be the name of a StorageClass", o.Management.StorageClass)
	case o.Latency.Image == "":
		return errors.New("--etcd-storage-class needs --latency-image, the image of " + cmdutil.Program + " that the writers run")
	case o.Management.EtcdMembers < 1 || o.Management.EtcdMembers > MaxEtcdMembers:
		return fmt.Errorf("--etcd-members must be 1 to %d", MaxEtcdMembers)
	case o.Latency.Timeout <= 0:
		return errors.New("--latency-timeout must be positive")
	}
	return nil
}

// complete validates the flags and reads the files that they name.
func (o *preflightFlags) complete(cmd *cobra.Command, factory cmdutil.Factory) error {
	if cmd.Flags().Changed("etcd-storage-class") {
		return o.validateManagement(cmd)
	}
	if err := o.validatePlane(cmd); err != nil {
		return err
	}
	o.Rehearsal.Progress = cmdutil.Progress(func(line string) { cmd.PrintErrln("rehearsal: " + line) })
	certificates, err := o.clientCertificate.Load()
	if err != nil {
		return err
	}
	if o.Roots, err = factory.ReadCAs(o.caFile); err != nil {
		return err
	}
	o.BMC = factory.BMCTransport(bmcTLSConfig(o.Roots, certificates))
	o.ISOMaxSize = o.maxSize.Value()
	o.Manifest, err = readManifest(o.files, cmd)
	return err
}

func (o *preflightFlags) validatePlane(cmd *cobra.Command) error {
	switch {
	case cmd.Flags().Changed("etcd-members"):
		return errors.New("--etcd-members needs --etcd-storage-class; with --filename, use --latency-clusters")
	case o.Latency.Clusters < 1 || o.Latency.Clusters > MaxClusters:
		return fmt.Errorf("--latency-clusters must be 1 to %d", MaxClusters)
	case o.Latency.Parallel < 0 || o.Latency.Timeout <= 0:
		return errors.New("--latency-parallel and --latency-timeout must be positive")
	case o.Rehearsal.Timeout <= 0:
		return errors.New("--rehearsal-timeout must be positive")
	case o.Rehearsal.Enabled && !cmdutil.IsHTTPURL(o.ISO):
		return errors.New("--rehearse needs --iso with an http or https URL, without credentials, that the cluster can download")
	}
	return nil
}

func (o *preflightFlags) runManagement(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	prober := Prober{Options: o.Options, Client: c.Client}
	report, err := prober.RunManagement(ctx, c.Namespace)
	if err != nil {
		return err
	}
	return o.writeReport(cmd, report)
}

// writeReport returns [cmdutil.Findings] if a check has failed.
func (o *preflightFlags) writeReport(cmd *cobra.Command, report preflight.Report) error {
	err := o.Output.Write(cmd.OutOrStdout(), report, func(w io.Writer) error { return writeText(w, report, o.Strict) })
	return cmp.Or(err, cmdutil.ReportFindings(report, o.Strict))
}

func (o *preflightFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	o.Manifest.move("", c.Namespace)
	planes, err := o.Manifest.admitAll(ctx, c.Client)
	if err != nil {
		return err
	}
	applied, warnings := withPending(c.Client, o.Manifest.Others, c.Namespace)
	for _, warning := range warnings {
		cmdutil.Warn(cmd, warning)
	}
	// If the certificate is needed but cannot be found, the check bmc says so.
	if certificate, err := bmcaccess.NewFinder(c.Client, c.Cluster, bmcaccess.Options{Namespace: o.serverNamespace}).Certificate(ctx); err == nil {
		o.BMC.TLS.RootCAs.AddCert(certificate)
	} else {
		o.IsCertificateHidden = true
	}
	prober := Prober{Options: o.Options, Client: c.Client, Applied: applied, Resolve: net.DefaultResolver.LookupHost, Dial: new(net.Dialer).DialContext}
	report, err := prober.Run(ctx, planes...)
	// An interrupted rehearsal still says what held it up, and whether it has cleaned up.
	if err != nil && (!o.Rehearsal.Enabled || report == nil) {
		return err
	}
	return cmp.Or(err, o.writeReport(cmd, report))
}

func readManifest(paths []string, cmd *cobra.Command) (*Manifest, error) {
	if len(paths) == 0 || slices.Contains(paths, "") {
		return nil, errors.New("--filename: is required, or --etcd-storage-class for a management cluster")
	}
	manifest, err := readFiles(paths, cmd.InOrStdin())
	if err != nil {
		return nil, fmt.Errorf("--filename: %w", err)
	}
	named, flag := manifest.namespaces(), cmd.Flag("namespace").Value.String()
	if flag != "" && len(named) > 1 {
		return nil, fmt.Errorf("--namespace cannot override the several namespaces of the control planes: %s", strings.Join(named, ", "))
	}
	if flag != "" && len(named) == 1 && named[0] != flag {
		cmdutil.Warn(cmd, fmt.Sprintf("--namespace %s overrides the namespace %q in the file", flag, named[0]))
		manifest.move(named[0], flag)
	}
	return manifest, nil
}
