// Package configcheck implements the command config check.
package configcheck

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

const checkHelp = `Checks a configuration file of the kubevirt-redfish server, so that you find
mistakes before you deploy it. The command reports every error, including
unknown keys. Warnings and hints do not change the exit code.

Only the file is checked, and not the environment variables or flags that could
override it. Use - as FILE to read standard input.`

// NewCommand returns the command config, with its subcommand check.
func NewCommand() *cobra.Command {
	group := &cobra.Command{
		Use:   "config",
		Short: "Work with the server's configuration file",
		Args:  cmdutil.NoArguments,
		RunE: func(*cobra.Command, []string) error {
			return cmdutil.UsageError(errors.New("missing subcommand: use config check FILE"))
		},
	}
	group.AddCommand(&cobra.Command{
		Use:               "check FILE",
		Short:             "Check the server's configuration file for errors",
		Long:              checkHelp,
		Example:           cmdutil.Example("config check config.yaml", "config check - < config.yaml"),
		ValidArgsFunction: cmdutil.OnlyFirst(cmdutil.Files),
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 {
				return cmdutil.UsageError(errors.New("config check requires one FILE"))
			}
			return checkConfig(cmd, args[0])
		},
	})
	return group
}

func checkConfig(cmd *cobra.Command, path string) error {
	source := config.Source{Path: path, Strict: true}
	if path == "-" {
		source.Reader = cmd.InOrStdin()
	}
	c, warnings, err := config.Load(source)
	for _, warning := range warnings {
		cmdutil.Warn(cmd, path+": "+warning.String())
	}
	if err != nil {
		return err
	}
	for _, hint := range c.Hints() {
		cmd.PrintErrf("%s: hint: %s: %s\n", cmdutil.Program, path, hint)
	}
	_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s: ok\n", path)
	return err
}
