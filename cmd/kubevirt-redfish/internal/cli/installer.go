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

type bootFlags struct {
	memberFlags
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
		Long: "Uses Redfish to insert the image, set a one-time CD boot and power on each member of a VirtualizedControlPlane, then waits until all run.\n" +
			"Changes nothing if a member is on (see --restart) or installed (see --reinstall).",
		Args: f.validate,
	}
	f.addTo(cmd)
	flags := cmd.Flags()
	flags.StringVar(&f.ISO, "iso", "", "`URL` of the image, reachable from the hosting cluster")
	flags.BoolVar(&f.Restart, "restart", false, "force-restart running members, all at once")
	flags.BoolVar(&f.Reinstall, "reinstall", false, "also boot installed members; the image may overwrite their disks")
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` of CAs for the BMC's certificate (default: system CAs)")
	flags.BoolVar(&f.insecure, "insecure", false, "do not verify the BMC's certificate")
	flags.DurationVar(&f.timeout, "timeout", 30*time.Minute, "how long to wait for all members to start")
	return c.withCluster(cmd, clusterCommand{changes: always, run: func(ctx context.Context, c *Connection, args []string) error {
		ctx, cancel := context.WithTimeoutCause(ctx, f.timeout, errTimeout)
		defer cancel()
		plane, err := f.read(ctx, cmd, c, args[0])
		if err != nil {
			return err
		}
		return plane.Boot(ctx, cmd.OutOrStdout(), f.BootOptions)
	}})
}

func (f *bootFlags) validate(cmd *cobra.Command, args []string) (err error) {
	if err := f.memberFlags.validate(cmd); err != nil {
		return err
	}
	switch {
	case len(args) != 1:
		return errors.New("boot requires the name of one control plane")
	case f.ISO == "":
		return errors.New("--iso is required")
	case parseHTTPURL(f.ISO) == nil:
		return errors.New("--iso must be an http or https URL without credentials; serve a local file over HTTP so that the cluster can download it")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	case f.insecure && f.caFile != "":
		return errors.New("--ca-file and --insecure are mutually exclusive")
	case f.insecure:
		f.TLS = &tls.Config{InsecureSkipVerify: true} //nolint:gosec // --insecure
	case f.caFile != "":
		f.TLS, err = f.loadCAFile()
	}
	return err
}

func (f *bootFlags) loadCAFile() (*tls.Config, error) {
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
