package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
)

func newConfig() *cobra.Command {
	group := &cobra.Command{
		Use:   "config",
		Short: "Work with the configuration file",
		Args:  noArguments,
		RunE: func(*cobra.Command, []string) error {
			return usageError{errors.New("missing subcommand: use config check FILE")}
		},
	}
	group.AddCommand(&cobra.Command{
		Use:   "check FILE",
		Short: "Validate a configuration file",
		Long: "Reports every error in a configuration file, including unknown keys. Environment variables and flags are " +
			"ignored.",
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return usageError{errors.New("config check requires one FILE")}
			}
			if _, _, err := config.Load(config.Source{Path: args[0], Strict: true}); err != nil {
				return err
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "%s: ok\n", args[0])
			return err
		},
	})
	return group
}
