package cmdutil

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
)

// completionTimeout is how long a press of Tab may block the shell.
const completionTimeout = 2 * time.Second

// Source lists the candidates of a completion. args are the arguments before the word.
type Source func(ctx context.Context, c *Connection, args []string) []string

// Complete completes an argument from the cluster that the command's flags select. It leaves out the arguments that
// are already there, and offers nothing if the cluster does not answer.
func (f Factory) Complete(sources ...Source) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		return matching(f.candidates(cmd, args, sources), word, args), cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteNames is Complete for an argument that may be NAME or TYPE/NAME.
func (f Factory) CompleteNames(r ResourceType, source Source) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		if prefix, _, typed := strings.Cut(word, "/"); typed && slices.Contains(r, prefix) {
			return f.Complete(source.WithPrefix(prefix+"/"))(cmd, args, word)
		}
		return f.Complete(source)(cmd, args, word)
	}
}

// CompleteFlag completes the value of a flag from the cluster. In a list, that is the part after the last comma.
func (f Factory) CompleteFlag(cmd *cobra.Command, name string, source Source) {
	registerCompletion(cmd, name, func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		start := strings.LastIndexByte(word, ',') + 1
		names := matching(f.candidates(cmd, args, []Source{source}), word[start:], strings.Split(word[:start], ","))
		return prefixed(word[:start], names), cobra.ShellCompDirectiveNoFileComp
	})
}

// CompleteValues completes a flag that has fixed values.
func CompleteValues(cmd *cobra.Command, name string, values ...string) {
	registerCompletion(cmd, name, Words(values...))
}

// Words completes an argument that has fixed values.
func Words(values ...string) cobra.CompletionFunc {
	return func(_ *cobra.Command, _ []string, word string) ([]string, cobra.ShellCompDirective) {
		return matching(values, word, nil), cobra.ShellCompDirectiveNoFileComp
	}
}

// ByPosition completes each argument with its own function. The last one also completes all further arguments.
func ByPosition(functions ...cobra.CompletionFunc) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		return functions[min(len(args), len(functions)-1)](cmd, args, word)
	}
}

// OnlyFirst completes the argument of a command that takes one.
func OnlyFirst(complete cobra.CompletionFunc) cobra.CompletionFunc {
	return ByPosition(complete, cobra.NoFileCompletions)
}

// AddCompletions gives cmd and the commands below it the completions that follow from their help. Namespaces and members
// come from the cluster, and the shell offers file names only where the placeholder says FILE.
func (f Factory) AddCompletions(cmd *cobra.Command) {
	cmd.CompletionOptions.SetDefaultShellCompDirective(cobra.ShellCompDirectiveNoFileComp)
	cmd.Flags().VisitAll(func(flag *pflag.Flag) {
		placeholder, _ := pflag.UnquoteUsage(flag)
		switch {
		case flag.Name == "namespace", flag.Name == "namespaces":
			f.CompleteFlag(cmd, flag.Name, Namespaces)
		case flag.Name == "member":
			f.CompleteFlag(cmd, flag.Name, membersOfArgument)
		case strings.Contains(placeholder, "FILE"):
			registerCompletion(cmd, flag.Name, Files)
		case placeholder == "DIRECTORY":
			registerCompletion(cmd, flag.Name, cobra.FixedCompletions(nil, cobra.ShellCompDirectiveFilterDirs))
		}
	})
	for _, child := range cmd.Commands() {
		f.AddCompletions(child)
	}
}

// Files lets the shell complete a file name.
func Files(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return nil, cobra.ShellCompDirectiveDefault
}

// registerCompletion keeps a completion that the flag already has.
func registerCompletion(cmd *cobra.Command, name string, complete cobra.CompletionFunc) {
	_ = cmd.RegisterFlagCompletionFunc(name, complete)
}

// candidates drops errors, because a shell has no place to show them.
func (f Factory) candidates(cmd *cobra.Command, args []string, sources []Source) (names []string) {
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	selected := kubeconfig.Flags{Timeout: completionTimeout}
	selected.Path, _ = cmd.Flags().GetString("kubeconfig")
	selected.Context, _ = cmd.Flags().GetString("context")
	selected.User, _ = cmd.Flags().GetString("as")
	selected.Groups, _ = cmd.Flags().GetStringArray("as-group")
	connection, err := f.connection(ctx, cmd, selected)
	if err != nil {
		return nil
	}
	for _, source := range sources {
		names = append(names, source(ctx, connection, args)...)
	}
	return names
}

// matching returns, sorted, the distinct names that start with word and are not taken.
func matching(names []string, word string, taken []string) []string {
	names = slices.Compact(slices.Sorted(slices.Values(names)))
	return slices.DeleteFunc(names, func(name string) bool { return !strings.HasPrefix(name, word) || slices.Contains(taken, name) })
}

func prefixed(prefix string, names []string) (all []string) {
	for _, name := range names {
		all = append(all, prefix+name)
	}
	return all
}
