package cli

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/installer"
)

// planeFlags choose members of a control plane.
type planeFlags struct {
	kubeconfig, namespace, bmc string
	members                    []string
}

func (f *planeFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	kubeconfigFlag(flags, &f.kubeconfig)
	flags.StringVarP(&f.namespace, "namespace", "n", "", "`NAMESPACE` of the control plane (default: that of the kubeconfig's context)")
	flags.StringSliceVar(&f.members, "member", nil, "`NAMES` of the VMs that are meant (default: all members)")
	flags.StringVar(&f.bmc, "bmc-url", "", "`URL` of the Redfish service, as https://HOST:PORT (default: that in the control plane's status)")
}

func (f *planeFlags) read(ctx context.Context, c Commands, name string) (*installer.Plane, error) {
	bmc := webURL(f.bmc)
	if f.bmc != "" && (bmc == nil || strings.Trim(bmc.Path, "/") != "") {
		return nil, usageError{errors.New("--bmc-url takes an http or https URL without a path")}
	}
	cluster, err := c.Connect(f.kubeconfig)
	if err != nil {
		return nil, err
	}
	return installer.Read(ctx, cluster, installer.Selection{Namespace: cmp.Or(f.namespace, c.Namespace(f.kubeconfig)), Name: name, Members: f.members, BMC: bmc})
}

// webURL is nil unless the text is an http or https URL without credentials.
func webURL(text string) *url.URL {
	if u, err := url.Parse(text); err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && u.User == nil {
		return u
	}
	return nil
}

func newSnippets(c Commands) *cobra.Command {
	var from planeFlags
	var o installer.SnippetOptions
	kinds := texts(installer.Kinds())
	cmd := &cobra.Command{
		Use:   "snippets " + strings.Join(kinds, "|") + " NAME",
		Short: "Print what an installer has to know of a control plane's members",
		Long:  "Prints the members of a VirtualizedControlPlane as YAML for an installer, with the passwords of their BMCs. It changes nothing.",
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) != 2 || !slices.Contains(kinds, args[0]) {
				return fmt.Errorf("snippets takes one of %s, and the name of a control plane", strings.Join(kinds, ", "))
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			plane, err := from.read(cmd.Context(), c, args[1])
			if err != nil {
				return err
			}
			o.Kind = installer.Kind(args[0])
			return plane.Snippet(cmd.OutOrStdout(), o)
		},
	}
	from.addTo(cmd)
	flags := cmd.Flags()
	flags.StringVar(&o.TargetNamespace, "target-namespace", "", "`NAMESPACE` of the printed objects (default: the target cluster's name)")
	flags.StringVar(&o.InfraEnv, "infraenv", "", "`NAME` of the InfraEnv, for agent (default: the target cluster's name)")
	flags.BoolVar(&o.Insecure, "insecure", false, "tell the installer not to verify the BMC's certificate")
	return cmd
}

// bootFlags are those of boot.
type bootFlags struct {
	planeFlags
	installer.BootOptions
	caFile   string
	insecure bool
	timeout  time.Duration
}

func newBoot(c Commands) *cobra.Command {
	var f bootFlags
	cmd := &cobra.Command{
		Use:   "boot NAME --iso URL",
		Short: "Boot the members of a control plane from an image, once",
		Long: "Inserts the image, sets a one-time boot from CD and powers on, for each member of a VirtualizedControlPlane, through Redfish with\n" +
			"its own credentials, and shows the progress until all run. It changes nothing if one of them is on or installed, unless flags allow that.",
		Args: f.validate,
		RunE: func(cmd *cobra.Command, args []string) error {
			ctx, cancel := context.WithTimeoutCause(cmd.Context(), f.timeout, errors.New("--timeout has passed"))
			defer cancel()
			plane, err := f.read(ctx, c, args[0])
			if err != nil {
				return err
			}
			return plane.Boot(ctx, cmd.OutOrStdout(), f.BootOptions)
		},
	}
	f.addTo(cmd)
	flags := cmd.Flags()
	flags.StringVar(&f.ISO, "iso", "", "`URL` of the image, as the hosting cluster reaches it")
	flags.BoolVar(&f.Restart, "restart", false, "restart members that are not off, by force and all at once")
	flags.BoolVar(&f.Reinstall, "reinstall", false, "boot installed members too, whose disks the image may overwrite")
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` to verify the BMC's certificate with (default: the system's authorities)")
	flags.BoolVar(&f.insecure, "insecure", false, "do not verify the BMC's certificate")
	flags.DurationVar(&f.timeout, "timeout", 30*time.Minute, "how long to wait until all run")
	return cmd
}

func (f *bootFlags) validate(_ *cobra.Command, args []string) (err error) {
	switch {
	case len(args) != 1 || webURL(f.ISO) == nil:
		return errors.New("boot takes the name of a control plane, and --iso with an http or https URL without credentials")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	case f.insecure && f.caFile != "":
		return errors.New("boot takes either --ca-file or --insecure")
	case f.insecure:
		f.TLS = &tls.Config{InsecureSkipVerify: true} //nolint:gosec // asked for
	case f.caFile != "":
		f.TLS, err = f.trusted()
	}
	return err
}

func (f *bootFlags) trusted() (*tls.Config, error) {
	text, err := os.ReadFile(f.caFile)
	if err != nil {
		return nil, fmt.Errorf("--ca-file: %w", err)
	}
	authorities := x509.NewCertPool()
	if !authorities.AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("--ca-file: %s holds no certificate in PEM", f.caFile)
	}
	return &tls.Config{RootCAs: authorities, MinVersion: tls.VersionTLS12}, nil
}
