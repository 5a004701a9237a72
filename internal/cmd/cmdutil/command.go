package cmdutil

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Program is the name of the binary.
const Program = "kubevirt-redfish"

// Example formats command lines for a command's help.
func Example(lines ...string) string {
	return "  " + Program + " " + strings.Join(lines, "\n  "+Program+" ")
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
