package cmdutil

import (
	"errors"
	"strconv"

	"github.com/spf13/cobra"
)

// dryRunFlag is a boolean that also takes kubectl's values. Every dry run asks the API server.
type dryRunFlag bool

func (d *dryRunFlag) String() string { return strconv.FormatBool(bool(*d)) }
func (*dryRunFlag) Type() string     { return "bool" }

func (d *dryRunFlag) Set(text string) error {
	on, err := strconv.ParseBool(text)
	if err != nil && text != "server" && text != "client" && text != "none" {
		return errors.New("must be server, client or none")
	}
	*d = dryRunFlag(on || text == "server" || text == "client")
	return nil
}

// AddDryRunFlag adds --dry-run.
func AddDryRunFlag(cmd *cobra.Command, on *bool, usage string) {
	cmd.Flags().VarPF((*dryRunFlag)(on), "dry-run", "", usage).NoOptDefVal = "true"
}
