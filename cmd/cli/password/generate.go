package password

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

const generateHelp = `Prints a random password, which you can give to a user in the configuration
file, to a Redfish account or to a single VM.

After too many failed logins, the server locks a user name out for a while, so
that nobody can guess the password. A password from this command cannot be
guessed. The server recognizes it, and accepts it even during a lockout. Use one
for each client that must always get through, such as a fence agent that powers
off failed machines.`

// NewGenerateCommand returns the command generate-password.
func NewGenerateCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "generate-password",
		Short:   "Generate a password that failed logins cannot lock out",
		Long:    generateHelp,
		Example: cmdutil.Example("generate-password"),
		Args:    cmdutil.NoArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintln(cmd.OutOrStdout(), auth.GeneratePassword())
			return err
		},
	}
}
