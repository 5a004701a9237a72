package cmdutil

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Program is the name of the binary.
const Program = "kubevirt-redfish"

// Example formats command lines for a command's help. A line that starts with # explains the commands after it.
func Example(lines ...string) string {
	var formatted []string
	for i, line := range lines {
		switch {
		case !strings.HasPrefix(line, "#"):
			formatted = append(formatted, "  "+Program+" "+line)
		case i > 0:
			formatted = append(formatted, "", "  "+line)
		default:
			formatted = append(formatted, "  "+line)
		}
	}
	return strings.Join(formatted, "\n")
}

// NoArguments is the Args of a command that takes only flags.
func NoArguments(_ *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("unexpected argument %q", args[0])
	}
	return nil
}

// Warn writes a warning to standard error.
func Warn(cmd *cobra.Command, warning string) {
	cmd.PrintErrf("%s: warning: %s\n", Program, text.Printable(warning))
}
