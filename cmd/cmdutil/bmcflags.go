package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// BMCFlags overrides what a command would find out about the server through the kubeconfig.
type BMCFlags struct {
	// URL is --bmc-url.
	URL       string
	Login     LoginFlags
	tls       TLSFlags
	namespace string
	// isFromEnvironment is true if URL is that of [URLVariable].
	isFromEnvironment bool

	// Transport is set by Validate.
	Transport bmcclient.Transport
	service   bmc.Service
	// finder is the last result of NewFinder.
	finder *bmcaccess.Finder
}

// AddTo registers --bmc-url, --server-namespace, and the flags for TLS and the login.
func (f *BMCFlags) AddTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.URL, "bmc-url", "",
		"Reach the server at this `URL`, such as https://redfish.example.com. By default, the address is looked up in the cluster.")
	AddServerNamespaceFlag(cmd, &f.namespace)
	f.tls.AddTo(cmd)
	flags.Lookup("ca-file").Usage = "Verify the server's certificate with the CAs in this PEM `FILE`. " +
		"By default, the system's CAs and the certificate that is stored in the cluster are trusted."
	f.Login.addTo(cmd)
}

// Validate also reads the files that the flags name.
func (f *BMCFlags) Validate(factory Factory, cmd *cobra.Command) (err error) {
	if f.URL != "" {
		if f.service, err = bmc.ParseService(f.URL); err != nil {
			return fmt.Errorf("--bmc-url %w", err)
		}
	}
	f.tls.defaultTo(factory.generalCAFile())
	config, err := f.tls.Config()
	if err != nil {
		return err
	}
	f.Transport = factory.BMCTransport(config)
	f.Transport.Explain = f.tls.explain
	return f.Login.load(factory, cmd.InOrStdin())
}

// NewFinder may ask for a password. The finder names the server and the login on standard error, unless the
// command has already named the cluster.
func (f *BMCFlags) NewFinder(ctx context.Context, cmd *cobra.Command, c *Connection) (*bmcaccess.Finder, error) {
	login, err := f.Login.Complete(ctx, cmd)
	if err != nil {
		return nil, err
	}
	f.finder.Close()
	f.finder = bmcaccess.NewFinder(c.Client, c.Cluster, bmcaccess.Options{
		Service: f.service, Namespace: f.namespace, Transport: f.Transport, Login: login, Quiet: c.isNamed,
		Report: func(line string) { cmd.PrintErrf("%s: %s\n", Program, text.Printable(line)) },
	})
	return f.finder, nil
}

// namesServerAndLogin reports whether the flags would do without a kubeconfig.
func (f *BMCFlags) namesServerAndLogin() bool { return f.URL != "" && f.Login.IsSet() }

// WarnOfOtherCluster is for a command that has failed or found nothing, perhaps because the user forgot the kubeconfig.
func (f *BMCFlags) WarnOfOtherCluster(cmd *cobra.Command, c *Connection) {
	if f.namesServerAndLogin() && c.Client != nil && f.finder.MayBeOtherCluster() {
		Warn(cmd, fmt.Sprintf("the command has looked for the VMs in your kubeconfig's cluster %s; to ask only the server, set $%s instead of --bmc-url",
			&c.Cluster, URLVariable))
	}
}

// Explain traces a command's error back to its flags and variables, where they are the cause.
func (f *BMCFlags) Explain(err error) error {
	if errors.Is(err, bmcaccess.ErrNoNamespace) {
		return UsageError(err)
	}
	if f.Login.usesVariable && bmcclient.HasStatus(err, http.StatusUnauthorized) {
		return fmt.Errorf("%w (the password came from $%s)", err, PasswordVariable)
	}
	return err
}
