package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/maintain"
)

const program = "kubevirt-redfish"

// Exit codes.
const (
	ExitOK = 0
	// ExitFailure is a runtime error.
	ExitFailure = 1
	// ExitUsage is an invalid command line or configuration.
	ExitUsage = 2
	// ExitFindings means that a check found problems.
	ExitFindings = 3
)

// Commands holds the command implementations. Controller, Serve and Simulate run until ctx is done.
type Commands struct {
	// Env reads the environment.
	Env config.LookupEnv

	Controller func(context.Context, ControllerOptions) error
	// Connect makes no request. The connection works until ctx is done.
	Connect func(context.Context, kubeconfig.Flags) (*Connection, error)

	Serve    func(context.Context, ServeOptions) error
	Simulate func(context.Context, SimulateOptions) error
	Import   func(context.Context, ImportOptions) error
	// Lint and Preflight return [Findings] if a check fails.
	Lint      func(context.Context, *Connection, LintOptions) error
	Preflight func(context.Context, *Connection, PreflightOptions) error
}

// Streams holds the standard streams.
type Streams struct {
	In       io.Reader
	Out, Err io.Writer
}

type usageError struct{ error }

func (e usageError) Unwrap() error { return e.error }

// Run executes args, which exclude the program name, and returns the exit code. It writes errors to s.Err, one per
// line.
func Run(ctx context.Context, args []string, s Streams, c Commands) int {
	args, err := normalizeLegacyFlags(args)
	if err == nil {
		err = execute(ctx, args, s, c)
	}
	for _, line := range errorLines(err) {
		_, _ = fmt.Fprintf(s.Err, "%s: %s\n", program, line)
	}
	return exitCode(err)
}

func execute(ctx context.Context, args []string, s Streams, c Commands) error {
	root := newRoot(s, c)
	root.SetArgs(append([]string{}, args...)) // nil would mean os.Args
	// Cobra's usage errors are untyped, so treat any error before the command starts as one.
	started := false
	root.PersistentPreRun = func(*cobra.Command, []string) { started = true }
	command, err := root.ExecuteContextC(ctx)
	if err != nil && !started {
		return usageError{fmt.Errorf("%w (see %s --help)", err, command.CommandPath())}
	}
	if meta.IsNoMatchError(err) {
		return fmt.Errorf("a CRD is missing; install KubeVirt, CDI and kubevirt-redfish: %w", err)
	}
	return err
}

func newRoot(s Streams, c Commands) *cobra.Command {
	root := newServe(c.Serve)
	root.Use = program
	root.Short = "Redfish for KubeVirt virtual machines"
	root.Long = "Serves KubeVirt VMs as Redfish systems, and manages control planes that run in them.\nWithout a command, it runs serve, with the flags below."
	root.Example = example("serve --simulate", "doctor", "status --watch")
	root.Version = CurrentBuild().String()
	root.Args = rejectUnknownCommand
	root.SilenceErrors, root.SilenceUsage = true, true
	root.SuggestionsMinimumDistance = 2
	root.SetVersionTemplate(program + " {{.Version}}\n")
	root.SetIn(s.In)
	root.SetOut(s.Out)
	root.SetErr(s.Err)
	addGroup(root, "Run", newServe(c.Serve), newController(c.Controller), newSimulate(c.Simulate))
	addGroup(root, "Set up and check", newConfig(), newHashPassword(), newDoctor(c), newPreflight(c), newLint(c), newFsyncProbe())
	addGroup(root, "Install a cluster",
		planeType.acceptFrom(1, newSnippets(c)), planeType.accept(newBoot(c)), planeType.acceptFrom(1, newPower(c)), planeType.accept(newEject(c)),
		newConsole(c.Env))
	addGroup(root, "Manage control planes", planeType.accept(newConnect(c)), newRestart(c), vmType.accept(newReplace(c)), vmType.acceptFrom(1, newAdopt(c)))
	addGroup(root, "Maintain nodes", maintenanceCommands(c)...)
	root.AddCommand(newImport(c.Import), newVersion())
	return root
}

func rejectUnknownCommand(root *cobra.Command, args []string) error {
	if len(args) == 0 {
		return nil
	}
	if root.Flags().Changed("simulate") {
		return fmt.Errorf("unexpected argument %q; use --simulate=FILE for a fleet file", args[0])
	}
	for _, suggestion := range root.SuggestionsFor(args[0]) {
		return fmt.Errorf("unknown command %q; did you mean %s?", args[0], suggestion)
	}
	return fmt.Errorf("unknown command %q", args[0])
}

func exitCode(err error) int {
	if err == nil {
		return ExitOK
	}
	_, usage := errors.AsType[usageError](err)
	_, configuration := errors.AsType[config.Problems](err)
	if usage || configuration {
		return ExitUsage
	}
	if _, found := errors.AsType[Findings](err); found || errors.Is(err, maintain.ErrUnsafe) {
		return ExitFindings
	}
	if failed, ok := errors.AsType[importError](err); ok {
		return failed.exitCode()
	}
	return ExitFailure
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
				lines[i] = oneLine(prefix + problems[i].String())
			}
			return lines
		}
	}
	return []string{oneLine(err.Error())}
}

// warn writes a warning to standard error.
func warn(cmd *cobra.Command, text string) {
	cmd.PrintErrf("%s: warning: %s\n", program, oneLine(text))
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }
