// Package generatepassword implements the command generate-password.
package generatepassword

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/randompassword"
)

// NewCommand returns the command generate-password.
func NewCommand() *cobra.Command {
	return &cobra.Command{
		Use:   "generate-password",
		Short: "Generate a password that cannot be locked out",
		Long: "Prints a random password for a configured user, a Redfish account or a VM's credentials. The server recognizes it, " +
			"and accepts it even while wrong logins have locked out its user name. Give one to each fence agent.",
		Example: cmdutil.Example("generate-password"),
		Args:    cmdutil.NoArguments,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprintln(cmd.OutOrStdout(), randompassword.Generate())
			return err
		},
	}
}
