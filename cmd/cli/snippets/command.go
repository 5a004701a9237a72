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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/prefetch"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type snippetFlags struct {
	memberFlags
	Options
	name, selector, dir, serverNamespace             string
	passwordFile, caFile, pullSecretFile, sshKeyFile string
}

const snippetsHelp = `Prints the YAML that tells an installer about your VMs, such as their MAC
addresses, BMC addresses and boot mode. The output includes BMC passwords, so
keep it secret. The command changes nothing in the cluster.

Give the NAME of a VirtualizedControlPlane to include its VMs, which are called
members. Give --selector to include worker VMs. You can give both.

The first argument names the installer that will read the output:
  abi            OpenShift's Agent-based Installer
  ipi            OpenShift's installer for installer-provisioned infrastructure
  ztp            an OpenShift hub cluster, for zero-touch provisioning
  baremetalhost  Metal3
  capm3          Cluster API's Metal3 provider, as with Kamaji or k0smotron
  hosted         HyperShift's Agent provider

Without --reinstall, the command hands no VM to an installer that would
overwrite disks that may contain data. With ipi and ztp, it fails if a whole
cluster has such a VM. Where it prints entries to add, and with capm3 and
hosted, it leaves the VM out, so you can run it again to add new workers.`

// NewCommand returns the command snippets.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	var f snippetFlags
	cmd := &cobra.Command{
		Use:   "snippets " + strings.Join(text.Strings(Kinds()), "|") + " [NAME] [--selector LABELS]",
		Short: "Print the configuration that an installer needs for your VMs",
		Long:  snippetsHelp,
		Example: cmdutil.Example(
			"# Write the files for the Agent-based Installer to the directory prod",
			"snippets abi prod -n cp1 --dir prod --pull-secret pull-secret.json --ssh-key id_ed25519.pub",
			"# Print only the BMC Secrets, after a password has changed",
			"snippets ztp prod -n cp1 --secrets-only",
			"# Write the files that offer worker VMs to HyperShift",
			"snippets hosted -n workers -l role=worker --bmc-url https://redfish.example.com --infraenv workers --target-namespace agents --dir agents",
		),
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
		reader := prefetch.New(c.Client) // the finder needs the same Secrets
		finder := bmcaccess.NewFinder(reader, c.Cluster, bmcaccess.Options{
			Namespace: f.serverNamespace, Transport: factory.BMCTransport(&tls.Config{MinVersion: tls.VersionTLS12}), Quiet: true, Report: func(string) {},
		})
		defer finder.Close()
		return f.run(ctx, cmd, c.Namespace, reader, finder)
	}})
	return cmdutil.ControlPlaneType.AcceptFrom(1, cmd)
}

func (f *snippetFlags) addTo(cmd *cobra.Command) {
	f.memberFlags.addTo(cmd)
	cmdutil.AddServerNamespaceFlag(cmd, &f.serverNamespace)
	flags := cmd.Flags()
	flags.StringVarP(&f.selector, "selector", "l", "",
		"Include the VMs that have these `LABELS`, such as role=worker, as workers. The server must expose them.")
	flags.StringVar(&f.dir, "dir", "",
		"Write the installer's files to this `DIRECTORY` instead of printing them. "+
			"Files that you have edited, and BareMetalHosts written earlier, are never replaced.")
	flags.StringVar(&f.pullSecretFile, "pull-secret", "",
		"Read the new cluster's pull secret from this `FILE`. This applies to abi, ipi and ztp.")
	flags.StringVar(&f.sshKeyFile, "ssh-key", "",
		"Read the SSH public keys for the new cluster's nodes from this `FILE`. This applies to abi, ipi and ztp.")
	flags.StringVar(&f.ImageSet, "image-set", "", "Install the release in the hub's ClusterImageSet with this `NAME`. This applies to ztp.")
	flags.BoolVar(&f.SecretsOnly, "secrets-only", false,
		"Print only the Secrets with the BMC passwords, so that you can apply them after a password has changed.")
	flags.StringVar(&f.username, "username", "",
		"Have the installer log in as the user with this `NAME` for workers that have no BMC password of their own.")
	flags.StringVar(&f.passwordFile, "password-file", "", "Read the password of --username from this `FILE`.")
	flags.StringVar(&f.TargetNamespace, "target-namespace", "",
		"Put the printed objects into this `NAMESPACE`. For abi and ipi, the default is "+machineAPINamespace+". "+
			"Otherwise it is the new cluster's name, or the workers' namespace if you name no control plane.")
	flags.StringVar(&f.InfraEnv, "infraenv", "",
		"Register the VMs with the InfraEnv of this `NAME`. This applies to hosted. "+
			"The default is the new cluster's name, or the workers' namespace if you name no control plane.")
	flags.StringVar(&f.caFile, "ca-file", "",
		"Have the installer verify the server's certificate with the CAs in this PEM `FILE`. "+
			"The default is the certificate itself, if it is self-signed.")
	flags.BoolVar(&f.Insecure, "insecure", false, "Tell the installer not to verify the server's certificate.")
	flags.BoolVar(&f.Reinstall, "reinstall", false,
		"Let the installer overwrite disks that may contain data, such as those of a VM that has run before, or a PVC that was "+
			"created separately.")
}

func (f *snippetFlags) run(ctx context.Context, cmd *cobra.Command, namespace string, c client.Reader, finder *bmcaccess.Finder) error {
	var plane *ControlPlane
	err := parallel.Do(
		func() (err error) { plane, err = f.read(ctx, cmd, c, namespace, f.name); return err },
		func() error { _ = finder.FindServer(ctx); return nil }, // the finder keeps the result for askServer
	)
	if err != nil {
		return err
	}
	f.Warn = func(text string) { cmdutil.Warn(cmd, text) }
	f.Command = f.commandLine(cmd)
	s, err := plane.newSnippet(f.Options)
	if err != nil {
		return err
	}
	err = parallel.Do(
		func() error { return s.findSharedMACs(ctx, c) },
		func() error { s.askServer(ctx, finder, time.Now().Add(settleTime)); return ctx.Err() },
	)
	if err != nil {
		return err
	}
	if f.dir == "" {
		s.warn()
		return s.write(cmd.OutOrStdout())
	}
	return s.updateDirectory(ctx, c, f.dir, func(change string) { _, _ = fmt.Fprintln(cmd.OutOrStdout(), text.Printable(change)) })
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
