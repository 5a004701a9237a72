package snippets

import (
	"context"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type snippetFlags struct {
	memberFlags
	Options
	name, selector, passwordFile, caFile string
}

// NewCommand returns the command snippets.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f snippetFlags
	cmd := &cobra.Command{
		Use:   "snippets " + strings.Join(text.Strings(Kinds()), "|") + " [NAME] [--selector LABELS]",
		Short: "Print installer configuration for a control plane's members and for worker VMs",
		Long: "Prints the members of the VirtualizedControlPlane NAME, the worker VMs that match --selector, or both, as installer YAML, " +
			"including BMC passwords. Read-only.",
		Example: cmdutil.Example("snippets abi prod -n cp1 --ca-file bmc.crt", "snippets hosted -n workers -l role=worker --bmc-url https://redfish.example.com"),
		ValidArgsFunction: cmdutil.ByPosition(cmdutil.Words(text.Strings(Kinds())...),
			factory.CompleteNames(cmdutil.ControlPlaneType, cmdutil.ControlPlanes), cobra.NoFileCompletions),
		Args: func(cmd *cobra.Command, args []string) error {
			if err := f.parseSelection(cmd, args); err != nil {
				return err
			}
			if err := f.memberFlags.validate(cmd); err != nil {
				return err
			}
			if err := f.validate(); err != nil {
				return err
			}
			return f.readFiles(cmd)
		},
	}
	f.addTo(cmd)
	flags := cmd.Flags()
	flags.StringVarP(&f.selector, "selector", "l", "", "`LABELS` of exposed VMs to print as workers, such as role=worker")
	flags.StringVar(&f.username, "username", "", "BMC user `NAME` for workers without their own credentials")
	flags.StringVar(&f.passwordFile, "password-file", "", "`FILE` with the password of --username")
	flags.StringVar(&f.TargetNamespace, "target-namespace", "", "`NAMESPACE` of the printed objects (default: the target cluster's name)")
	flags.StringVar(&f.InfraEnv, "infraenv", "", "`NAME` of the InfraEnv, for hosted (default: the target cluster's name)")
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` of CAs with which the installer verifies the BMC's certificate")
	flags.BoolVar(&f.Insecure, "insecure", false, "tell the installer not to verify the BMC's certificate")
	flags.BoolVar(&f.Reinstall, "reinstall", false, "let the installer overwrite the disks of VMs that have already run")
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		plane, err := f.read(ctx, cmd, c, f.name)
		if err != nil {
			return err
		}
		f.Warn = func(text string) { cmdutil.Warn(cmd, text) }
		return plane.WriteSnippet(cmd.OutOrStdout(), f.Options)
	}})
	return cmdutil.ControlPlaneType.AcceptFrom(1, cmd)
}

func (f *snippetFlags) parseSelection(cmd *cobra.Command, args []string) (err error) {
	kinds, hasSelector := text.Strings(Kinds()), cmd.Flags().Changed("selector")
	if len(args) > 0 && args[0] == "agent" { // its released name, which suggests the Agent-based Installer
		args = append([]string{"hosted"}, args[1:]...)
	}
	if len(args) == 2 {
		f.name = args[1]
	}
	if len(args) > 0 && !slices.Contains(kinds, args[0]) {
		return fmt.Errorf("snippets requires one of %s, not %q", strings.Join(kinds, ", "), args[0])
	}
	if len(args) == 0 || len(args) > 2 || f.name == "" && !hasSelector {
		return fmt.Errorf("snippets requires one of %s, and the name of a control plane or --selector", strings.Join(kinds, ", "))
	}
	if f.Kind = Kind(args[0]); !hasSelector {
		return nil
	}
	if f.workers, err = labels.Parse(f.selector); err != nil {
		return fmt.Errorf("--selector: %w", err)
	}
	if f.workers.Empty() {
		return errors.New("--selector is empty; give the workers' labels, such as role=worker")
	}
	return nil
}

func (f *snippetFlags) validate() error {
	switch {
	case f.TargetNamespace != "" && len(validation.IsDNS1123Label(f.TargetNamespace)) > 0:
		return fmt.Errorf("--target-namespace: %q must be up to 63 lowercase letters, digits and hyphens", f.TargetNamespace)
	case f.InfraEnv != "" && len(validation.IsDNS1123Subdomain(f.InfraEnv)) > 0:
		return fmt.Errorf("--infraenv: %q must be the name of a Kubernetes object", f.InfraEnv)
	case f.Insecure && f.caFile != "":
		return errors.New("--ca-file and --insecure are mutually exclusive")
	case (f.username == "") != (f.passwordFile == ""):
		return errors.New("--username and --password-file must be used together")
	case f.username != "" && f.workers == nil:
		return errors.New("--username requires --selector; members have their own credentials")
	case f.username != "" && !auth.ValidName(f.username):
		return errors.New("--username must be up to 63 letters, digits, underscores, hyphens and dots")
	}
	return nil
}

func (f *snippetFlags) readFiles(cmd *cobra.Command) (err error) {
	if f.passwordFile != "" {
		if f.password, err = cmdutil.ReadPasswordFile(f.passwordFile); err != nil {
			return fmt.Errorf("--password-file: %w", err)
		}
		if warning := auth.PasswordWarning(f.password); warning != "" {
			cmdutil.Warn(cmd, "the password in --password-file "+warning)
		}
	}
	if f.caFile != "" {
		f.CAs, err = readCertificates(f.caFile)
	}
	return err
}

// readCertificates skips all other PEM blocks, so that a private key in the same file is never printed.
func readCertificates(path string) (certificates []*x509.Certificate, err error) {
	text, err := cmdutil.ReadCAFile(path)
	if err != nil {
		return nil, err
	}
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != "CERTIFICATE" {
			continue
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("--ca-file: certificate %d in %s: %w", len(certificates)+1, path, err)
		}
		certificates = append(certificates, certificate)
	}
	return certificates, nil
}
