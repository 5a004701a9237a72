package cli

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/installer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/inputfile"
)

// memberFlags selects members of a control plane.
type memberFlags struct {
	bmc     string
	members []string
	// Only snippets selects workers.
	workers            labels.Selector
	username, password string
}

func (f *memberFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	addNamespaceFlag(cmd, planeNamespaceUsage)
	flags.StringSliceVar(&f.members, "member", nil, "`NAMES` of the member VMs (default: all)")
	flags.StringVar(&f.bmc, "bmc-url", "", "`URL` of the Redfish service, https://HOST:PORT (default: from the control plane's status)")
}

func (f *memberFlags) validate(cmd *cobra.Command) error {
	if cmd.Flags().Changed("member") && len(f.members) == 0 {
		return errors.New("--member is empty; omit it to select all members")
	}
	if bmc := parseHTTPURL(f.bmc); f.bmc != "" && (bmc == nil || strings.Trim(bmc.Path, "/") != "") {
		return errors.New("--bmc-url must be an http or https URL without a path")
	}
	return nil
}

func (f *memberFlags) read(ctx context.Context, cmd *cobra.Command, c *Connection, name string) (*installer.Plane, error) {
	plane, err := installer.Read(ctx, c.Client, installer.Selection{
		Namespace: c.Namespace, Name: name, Members: f.members, BMC: parseHTTPURL(f.bmc),
		Workers: f.workers, Username: f.username, Password: f.password,
	})
	if err != nil {
		return nil, err
	}
	for _, m := range slices.Concat(plane.Members, plane.Workers) {
		if warning := auth.PasswordWarning(m.Password); warning != "" && m.BMCSecretName != "" {
			warn(cmd, "the password of "+m.Name+" in Secret "+m.BMCSecretName+" "+warning)
		}
	}
	return plane, nil
}

// parseHTTPURL returns nil unless text is an http or https URL without credentials.
func parseHTTPURL(text string) *url.URL {
	if u, err := url.Parse(text); err == nil && (u.Scheme == "http" || u.Scheme == "https") && u.Host != "" && u.User == nil {
		return u
	}
	return nil
}

// bmcFlags holds the flags of the commands that send Redfish requests to members.
type bmcFlags struct {
	memberFlags
	trustFlags
	name    string
	timeout time.Duration
	options installer.BMCOptions
}

func (f *bmcFlags) addTo(cmd *cobra.Command, timeout time.Duration) {
	f.memberFlags.addTo(cmd)
	f.trustFlags.addTo(cmd)
	cmd.Flags().DurationVar(&f.timeout, "timeout", timeout, "how long to wait for all members")
}

// withPlane is [Commands.withCluster] for a command that works on the selected members.
func (f *bmcFlags) withPlane(c Commands, cmd *cobra.Command, changes func() bool, run func(context.Context, *installer.Plane) error) *cobra.Command {
	return c.withCluster(cmd, clusterCommand{changes: changes, run: func(ctx context.Context, c *Connection, _ []string) error {
		return withTimeout(ctx, f.timeout, func(ctx context.Context) error {
			plane, err := f.read(ctx, cmd, c, f.name)
			if err != nil {
				return err
			}
			return run(ctx, plane)
		})
	}})
}

func (f *bmcFlags) validate(cmd *cobra.Command, args []string) (err error) {
	if err := f.memberFlags.validate(cmd); err != nil {
		return err
	}
	switch {
	case len(args) != 1 || args[0] == "":
		return errors.New(cmd.Name() + " requires the name of one control plane")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	}
	f.name = args[0]
	f.options.TLS, err = f.tlsConfig()
	return err
}

// trustFlags selects how the BMC's certificate is verified.
type trustFlags struct {
	caFile   string
	insecure bool
}

func (f *trustFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` of CAs for the BMC's certificate (default: system CAs)")
	flags.BoolVar(&f.insecure, "insecure", false, "do not verify the BMC's certificate")
}

func (f *trustFlags) tlsConfig() (*tls.Config, error) {
	switch {
	case f.insecure && f.caFile != "":
		return nil, errors.New("--ca-file and --insecure are mutually exclusive")
	case f.caFile == "":
		return &tls.Config{InsecureSkipVerify: f.insecure, MinVersion: tls.VersionTLS12}, nil //nolint:gosec // --insecure
	}
	text, err := readCAFile(f.caFile)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(text)
	return &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}, nil
}

// readCAFile returns PEM with at least one certificate.
func readCAFile(path string) ([]byte, error) {
	text, err := inputfile.ReadPEM(path)
	if err != nil {
		return nil, fmt.Errorf("--ca-file: %w", err)
	}
	if !x509.NewCertPool().AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("--ca-file: %s contains no PEM certificate", path)
	}
	return text, nil
}
