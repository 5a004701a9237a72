package cli

import (
	"cmp"
	"context"
	"crypto/fips140"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/adopt"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/configcheck"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/connect"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/controller"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/doctor"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/lint"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/list"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/maintain"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/password"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/serve"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/snippets"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/webui"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
)

// Streams holds the standard streams.
type Streams struct {
	In       io.Reader
	Out, Err io.Writer
}

// Run executes args, which exclude the program name, and returns the exit code. It writes errors to s.Err, one per
// line.
func Run(ctx context.Context, args []string, s Streams, f cmdutil.Factory) int {
	args, err := normalizeLegacyFlags(moveVerboseFlag(args))
	if err == nil {
		err = execute(ctx, args, s, f)
	}
	for _, line := range errorLines(err) {
		_, _ = fmt.Fprintf(s.Err, "%s: %s\n", cmdutil.Program, line)
	}
	return cmdutil.ExitCode(err)
}

func execute(ctx context.Context, args []string, s Streams, f cmdutil.Factory) error {
	if fips140.Enforced() { // Go would panic at the first use of SHA-1
		return errors.New("GODEBUG=fips140=only is not supported, because UUIDs and WebSocket handshakes need SHA-1; use fips140=on")
	}
	if len(args) == 0 && isFirstContact(s, f) {
		args = []string{"--help"}
	}
	root := newRoot(s, f)
	root.SetArgs(append([]string{}, args...)) // nil would mean os.Args
	root.SetOut(versionWriter{out: s.Out, build: root.Version})
	// Cobra's usage errors are untyped, so treat any error before the command starts as one.
	started := false
	root.PersistentPreRun = func(command *cobra.Command, _ []string) {
		started = true
		root.SetOut(s.Out) // commands check whether it is a terminal
		cmdutil.StartTrace(command)
	}
	command, err := root.ExecuteContextC(ctx)
	if err != nil && !started {
		return cmdutil.UsageError(fmt.Errorf("%w (see %s --help)", err, command.CommandPath()))
	}
	if meta.IsNoMatchError(err) {
		return fmt.Errorf("a CRD is missing; install KubeVirt, CDI and kubevirt-redfish: %w", err)
	}
	return err
}

// isFirstContact reports whether a person has started the program, and there is no configuration to serve.
func isFirstContact(s Streams, f cmdutil.Factory) bool {
	_, isTerminal := cmdutil.TerminalOf(s.Out)
	if !isTerminal {
		return false
	}
	_, err := config.FindFile("", f.Env)
	return err != nil
}

const rootHelp = `kubevirt-redfish lets tools that install and manage physical machines work with
KubeVirt VMs. Such tools talk to a machine's BMC (baseboard management
controller) through Redfish, a REST API. The kubevirt-redfish server acts as the
BMC of each VM, so that they can power it and boot it from an ISO.

It can also run the control plane of another Kubernetes cluster in VMs. You
describe those VMs, which are called members, in a VirtualizedControlPlane. The
controller creates them, and keeps enough of them running while you drain nodes.

Without a command, the program runs serve, and accepts the flags of serve.`

func newRoot(s Streams, f cmdutil.Factory) *cobra.Command {
	root := serve.NewCommand(f)
	root.Use = cmdutil.Program
	root.Short = "Redfish for KubeVirt virtual machines"
	root.Long = rootHelp
	root.Example = cmdutil.Example(
		"# Try it on simulated VMs, without a cluster",
		"serve --simulate",
		"# Check the installation in your cluster",
		"doctor",
		"# Follow the health of the control planes",
		"status --watch",
	)
	root.Version = describeBuild(version.Current())
	root.Args = rejectUnknownCommand(root.Args)
	root.SilenceErrors = true
	root.SilenceUsage = true
	root.SuggestionsMinimumDistance = 2
	root.SetIn(s.In)
	root.SetOut(s.Out)
	root.SetErr(s.Err)
	root.SetFlagErrorFunc(explainFlagError)
	addGroup(root, "Use VMs",
		list.NewCommand(f), vm.NewPowerCommand(f), vm.NewBootCommand(f), vm.NewEjectCommand(f),
		console.NewCommand(f), webui.NewCommand(f))
	addGroup(root, "Install a cluster",
		preflight.NewCommand(f), hidden(preflight.NewFsyncProbeCommand()), lint.NewCommand(f), snippets.NewCommand(f), connect.NewCommand(f))
	addGroup(root, "Manage control planes",
		maintain.NewStatusCommand(f), maintain.NewRestartCommand(f), replace.NewCommand(f), adopt.NewCommand(f))
	addGroup(root, "Maintain nodes",
		maintain.NewDrainCommand(f), maintain.NewMaintainCommand(f), maintain.NewReleaseCommand(f), maintain.NewAbortCommand(f),
		maintain.NewOverrideCommand(f))
	addGroup(root, "Set up and check the service",
		configcheck.NewCommand(), password.NewGenerateCommand(), password.NewHashCommand(), doctor.NewCommand(f))
	addGroup(root, "Run the service", serve.NewCommand(f), hidden(controller.NewCommand(f)), serve.NewSimulateCommand(f))
	root.AddCommand(serve.NewImportCommand(f), newVersion())
	f.AddCompletions(root)
	cmdutil.SetUsage(root, s.Out)
	return root
}

// hidden keeps a command that only pods run out of the help. The command reference still has it.
func hidden(command *cobra.Command) *cobra.Command {
	command.Hidden = true
	return command
}

// addGroup lists the commands under a heading of the root's help.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, command := range commands {
		command.GroupID = title
		root.AddCommand(command)
	}
}

// rejectUnknownCommand takes an argument for the name of a command, unless serve has a better explanation.
func rejectUnknownCommand(serveArgs cobra.PositionalArgs) cobra.PositionalArgs {
	return func(root *cobra.Command, args []string) error {
		if len(args) == 0 || root.Flags().Changed("simulate") {
			return serveArgs(root, args)
		}
		if suggestions := root.SuggestionsFor(args[0]); len(suggestions) > 0 {
			return fmt.Errorf("unknown command %q; did you mean %s?", args[0], strings.Join(suggestions, " or "))
		}
		return fmt.Errorf("unknown command %q", args[0])
	}
}

// explainFlagError blames an unknown command rather than the flags after it, which the root has failed to parse.
func explainFlagError(command *cobra.Command, err error) error {
	err = cmdutil.SuggestFlag(command, err)
	if command.HasParent() {
		return err
	}
	return cmp.Or(command.ValidateArgs(command.Flags().Args()), err)
}

// errorLines formats err as one line, or one line per configuration problem.
func errorLines(err error) []string {
	if err == nil {
		return nil
	}
	if problems, ok := errors.AsType[config.Problems](err); ok {
		if prefix, found := strings.CutSuffix(err.Error(), problems.Error()); found {
			lines := make([]string, len(problems))
			for i := range problems {
				lines[i] = text.Printable(prefix + problems[i].String())
			}
			return lines
		}
	}
	return []string{text.Printable(err.Error())}
}
