package cmdutil

import (
	"io"
	"slices"
	"strings"
	"unicode"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"golang.org/x/term"
)

// connectionFlags say how to reach the cluster or the server. Most users need none of them.
var connectionFlags = []string{"kubeconfig", "context", "as", "as-group", "verbose", "server-namespace", "client-cert", "client-key"}

// bmcConnectionFlags count as connection flags only beside --token-file, because snippets has flags of the same names
// that go into its output.
var bmcConnectionFlags = []string{
	"bmc-url", "ca-file", "insecure", "username", "password-file", "token-file", "uploadproxy-url", "uploadproxy-ca-file",
}

// SetUsage makes the help of root's commands list their connection flags apart. The root's own help omits its flags,
// which are those of serve. If out is a terminal, the flags' descriptions are wrapped to its width.
func SetUsage(root *cobra.Command, out io.Writer) {
	width := widthOf(out)
	printUsage := wrapFlags(root.UsageFunc(), width)
	root.SetUsageFunc(func(cmd *cobra.Command) error {
		apart := pflag.NewFlagSet("", pflag.ContinueOnError)
		cmd.Flags().VisitAll(func(flag *pflag.Flag) {
			if flag.Value.Type() == "bool" {
				flag.Value = plainBool{flag.Value}
			}
			isServeFlag := cmd == root && flag.Name != "help" && flag.Name != "version"
			if !flag.Hidden && (isServeFlag || isConnectionFlag(cmd, flag.Name)) {
				apart.AddFlag(flag)
			}
		})
		setHidden(apart, true)
		err := printUsage(cmd)
		setHidden(apart, false)
		if cmd != root && apart.HasFlags() {
			cmd.Print("\nConnection flags:\n", apart.FlagUsagesWrapped(width))
		}
		return err
	})
}

// plainBool hides the method IsBoolFlag, for which pflag would print [=true|false] after the flag's name. The flag still
// needs no value, because pflag has noted that when it was added.
type plainBool struct{ pflag.Value }

// wrapFlags makes Cobra's usage function wrap the flags' descriptions. SetUsageTemplate could do that, but it would link
// text/template, which keeps the linker from dropping unused methods and makes the program 40% larger.
func wrapFlags(printUsage func(*cobra.Command) error, width int) func(*cobra.Command) error {
	return func(cmd *cobra.Command) error {
		var unwrapped strings.Builder
		out := cmd.OutOrStderr()
		cmd.SetOut(&unwrapped)
		err := printUsage(cmd)
		cmd.SetOut(out)
		usage := unwrapped.String()
		for _, flags := range []*pflag.FlagSet{cmd.LocalFlags(), cmd.InheritedFlags()} {
			usage = strings.Replace(usage, flagUsages(flags, 0), flagUsages(flags, width), 1)
		}
		cmd.Print(usage)
		return err
	}
}

// flagUsages lists the flags as Cobra does, without the final line break.
func flagUsages(flags *pflag.FlagSet, width int) string {
	return strings.TrimRightFunc(flags.FlagUsagesWrapped(width), unicode.IsSpace)
}

// widthOf returns 0, which turns wrapping off, unless out is a terminal.
func widthOf(out io.Writer) int {
	fd, isTerminal := TerminalOf(out)
	if !isTerminal {
		return 0
	}
	width, _, err := term.GetSize(fd)
	if err != nil {
		return 0
	}
	return width
}

func isConnectionFlag(cmd *cobra.Command, name string) bool {
	usesBMC := cmd.Flags().Lookup("token-file") != nil
	return slices.Contains(connectionFlags, name) || usesBMC && slices.Contains(bmcConnectionFlags, name)
}

func setHidden(flags *pflag.FlagSet, hidden bool) {
	flags.VisitAll(func(flag *pflag.Flag) { flag.Hidden = hidden })
}
