package snippets

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type snippetFlags struct {
	memberFlags
	Options
	name, selector, dir, serverNamespace             string
	passwordFile, caFile, pullSecretFile, sshKeyFile string
}

// NewCommand returns the command snippets.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f snippetFlags
	cmd := &cobra.Command{
		Use:   "snippets " + strings.Join(text.Strings(Kinds()), "|") + " [NAME] [--selector LABELS]",
		Short: "Print installer configuration for a control plane's members and for worker VMs",
		Long: "Prints the members of the VirtualizedControlPlane NAME, the worker VMs that match --selector, or both, as installer YAML, " +
			"including BMC passwords. It changes nothing in the cluster.\n\n" +
			"The first argument says who reads the output:\n" +
			"  abi            OpenShift's Agent-based Installer\n" +
			"  ipi            OpenShift's installer for installer-provisioned infrastructure\n" +
			"  ztp            an OpenShift hub cluster, for zero-touch provisioning\n" +
			"  baremetalhost  Metal3\n" +
			"  capm3          Cluster API's Metal3 provider, as with Kamaji or k0smotron\n" +
			"  hosted         HyperShift's Agent provider\n\n" +
			"capm3 and hosted leave out VMs whose disks may contain data, so you can run them again to add workers to a pool.",
		Example: cmdutil.Example("snippets abi prod -n cp1 --dir prod --pull-secret pull-secret.json --ssh-key id_ed25519.pub",
			"snippets ztp prod -n cp1 --secrets-only", "snippets hosted -n workers -l role=worker --bmc-url https://redfish.example.com --infraenv workers --target-namespace agents --dir agents"),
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
			if err := f.validateInputs(cmd); err != nil {
				return err
			}
			return f.readFiles(cmd)
		},
	}
	f.addTo(cmd)
	factory.WithCluster(cmd, cmdutil.ClusterCommand{Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		finder := bmcaccess.NewFinder(c.Client, c.Cluster, bmcaccess.Options{
			Namespace: f.serverNamespace, Transport: factory.BMCTransport(&tls.Config{MinVersion: tls.VersionTLS12}), Quiet: true, Report: func(string) {},
		})
		return f.run(ctx, cmd, c, finder)
	}})
	return cmdutil.ControlPlaneType.AcceptFrom(1, cmd)
}

func (f *snippetFlags) addTo(cmd *cobra.Command) {
	f.memberFlags.addTo(cmd)
	cmdutil.AddServerNamespaceFlag(cmd, &f.serverNamespace)
	flags := cmd.Flags()
	flags.StringVarP(&f.selector, "selector", "l", "", "`LABELS` of exposed VMs to print as workers, such as role=worker")
	flags.StringVar(&f.dir, "dir", "", "write the installer's files to this `DIRECTORY` instead of printing them; edits and BareMetalHosts are never replaced")
	flags.StringVar(&f.pullSecretFile, "pull-secret", "", "`FILE` with the new cluster's pull secret, for abi, ipi and ztp")
	flags.StringVar(&f.sshKeyFile, "ssh-key", "", "`FILE` with SSH public keys for the new cluster's nodes, for abi, ipi and ztp")
	flags.StringVar(&f.ImageSet, "image-set", "", "`NAME` of the hub's ClusterImageSet, for ztp")
	flags.BoolVar(&f.SecretsOnly, "secrets-only", false, "print only the BMC Secrets, to apply them after a password has changed")
	flags.StringVar(&f.username, "username", "", "BMC user `NAME` for workers without their own credentials")
	flags.StringVar(&f.passwordFile, "password-file", "", "`FILE` with the password of --username")
	flags.StringVar(&f.TargetNamespace, "target-namespace", "",
		"`NAMESPACE` of the printed objects (default: the target cluster's name; for workers alone their namespace; "+machineAPINamespace+" for abi and ipi)")
	flags.StringVar(&f.InfraEnv, "infraenv", "", "`NAME` of the InfraEnv, for hosted (default: the target cluster's name; for workers alone their namespace)")
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` of CAs with which the installer verifies the BMC's certificate (default: the server's, if self-signed)")
	flags.BoolVar(&f.Insecure, "insecure", false, "tell the installer not to verify the BMC's certificate")
	flags.BoolVar(&f.Reinstall, "reinstall", false, "let the installer overwrite disks that may contain data, such as those of a used VM or on a separately created PVC")
}

func (f *snippetFlags) run(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, finder *bmcaccess.Finder) error {
	plane, err := f.read(ctx, cmd, c, f.name)
	if err != nil {
		return err
	}
	f.Warn = func(text string) { cmdutil.Warn(cmd, text) }
	f.Command = f.commandLine(cmd)
	s, err := plane.newSnippet(f.Options)
	if err != nil {
		return err
	}
	if err := s.findWrittenHosts(f.dir); err != nil {
		return fmt.Errorf("--dir: %w; nothing was written", err)
	}
	s.askServer(ctx, finder, time.Now().Add(settleTime))
	if err := ctx.Err(); err != nil {
		return err
	}
	s.warn()
	if f.dir == "" {
		return s.write(cmd.OutOrStdout())
	}
	return s.writeDirectory(f.dir, func(change string) { _, _ = fmt.Fprintln(cmd.OutOrStdout(), text.Printable(change)) })
}

// commandLine returns the value of [Options].Command. No flag has a secret as its value.
func (f *snippetFlags) commandLine(cmd *cobra.Command) string {
	words := []string{cmdutil.Program, cmd.Name(), string(f.Kind)}
	if f.name != "" {
		words = append(words, text.ShellWord(f.name))
	}
	cmd.Flags().Visit(func(flag *pflag.Flag) {
		if flag.Name != "member" && flag.Name != "reinstall" {
			words = append(words, flagWords(flag)...)
		}
	})
	return strings.Join(words, " ")
}

func flagWords(flag *pflag.Flag) (words []string) {
	values := []string{flag.Value.String()}
	if list, ok := flag.Value.(pflag.SliceValue); ok {
		values = list.GetSlice()
	}
	for _, value := range values {
		switch flag.NoOptDefVal {
		case "": // it takes a value
			words = append(words, "--"+flag.Name, text.ShellWord(value))
		case value:
			words = append(words, "--"+flag.Name)
		default:
			words = append(words, "--"+flag.Name+"="+text.ShellWord(value))
		}
	}
	return words
}

func (f *snippetFlags) parseSelection(cmd *cobra.Command, args []string) (err error) {
	kinds, hasSelector := text.Strings(Kinds()), cmd.Flags().Changed("selector")
	if len(args) > 0 && args[0] == "agent" { // its released name, which suggests the Agent-based Installer
		cmdutil.Warn(cmd, "agent means hosted, for the workers of a HyperShift cluster; for the Agent-based Installer, use abi")
		args = append([]string{"hosted"}, args[1:]...)
	}
	if len(args) == 2 {
		f.name = args[1]
	}
	if len(args) > 0 && !slices.Contains(kinds, args[0]) {
		return fmt.Errorf("snippets requires one of %s, not %q", strings.Join(kinds, ", "), args[0])
	}
	if len(args) == 1 && !hasSelector {
		return fmt.Errorf("snippets %s requires the name of a control plane, or --selector for workers", args[0])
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

// validateInputs refuses the flags for the installer's files where they would have no effect.
func (f *snippetFlags) validateInputs(cmd *cobra.Command) error {
	for _, name := range []string{"dir", "pull-secret", "ssh-key", "image-set"} {
		if flag := cmd.Flag(name); flag.Changed && flag.Value.String() == "" { // an unset shell variable must not print the passwords
			return fmt.Errorf("--%s is empty", name)
		}
	}
	hasKeys := f.pullSecretFile != "" || f.sshKeyFile != ""
	switch {
	case f.SecretsOnly && (hasKeys || f.ImageSet != "" || f.dir != ""):
		return errors.New("--secrets-only cannot be used with --dir, --pull-secret, --ssh-key or --image-set")
	case hasKeys && !slices.Contains([]Kind{"abi", "ipi", "ztp"}, f.Kind):
		return errors.New("--pull-secret and --ssh-key apply only to abi, ipi and ztp")
	case f.ImageSet != "" && f.Kind != "ztp":
		return errors.New("--image-set applies only to ztp; openshift-install installs its own release")
	case f.ImageSet != "" && len(validation.IsDNS1123Subdomain(f.ImageSet)) > 0:
		return fmt.Errorf("--image-set: %q must be the name of a ClusterImageSet on the hub", f.ImageSet)
	}
	return nil
}

func (f *snippetFlags) readFiles(cmd *cobra.Command) (err error) {
	if f.PullSecret, err = readParsed("--pull-secret", f.pullSecretFile, parsePullSecret); err != nil {
		return err
	}
	if f.SSHKey, err = readParsed("--ssh-key", f.sshKeyFile, parseSSHKeys); err != nil {
		return err
	}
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
