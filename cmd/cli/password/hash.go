package password

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

const hashHelp = `Prints the hash of a password, so that the server's configuration file does not
have to contain the password itself. Put the result into a user's entry as
password: {hash: ...}. It is a bcrypt hash, unless the password comes from
generate-password.

On a terminal, the command asks for the password. Otherwise it reads the first
line of standard input. You cannot give the password as an argument, because
other users of your machine could see it.`

// NewHashCommand returns the command hash-password.
func NewHashCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "hash-password",
		Short:   "Hash a password for the server's configuration file",
		Long:    hashHelp,
		Example: cmdutil.Example("hash-password", "hash-password < password.txt"),
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) > 0 {
				return errors.New("the password is read from standard input, not from the arguments")
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, _ []string) error {
			password, err := readPassword(cmd)
			if err != nil {
				return fmt.Errorf("failed to read password: %w", err)
			}
			if warning := auth.PasswordWarning(password); warning != "" {
				cmdutil.Warn(cmd, "the password "+warning)
			}
			hash, err := hashOf(password)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), hash)
			return err
		},
	}
}

// hashOf avoids bcrypt for a generated password, because the server could not recognize it.
func hashOf(password string) (string, error) {
	if auth.IsGeneratedPassword(password) {
		return auth.HashGeneratedPassword(password), nil
	}
	if auth.ParseGeneratedHash(password) != nil {
		return "", errors.New("the input is already a hash")
	}
	return auth.HashPassword(password)
}

// readPassword prompts twice without echo on a terminal, and otherwise reads the first line.
func readPassword(cmd *cobra.Command) (_ string, err error) {
	fd, ok := cmdutil.TerminalOf(cmd.InOrStdin())
	if !ok {
		return inputfile.SecretLine(cmd.InOrStdin())
	}
	var typed [2]string
	for i, question := range []string{"Password to hash: ", "Repeat the password: "} {
		if typed[i], err = cmdutil.PromptPassword(cmd.Context(), fd, cmd.ErrOrStderr(), question); err != nil {
			return "", err
		}
	}
	if typed[0] != typed[1] {
		return "", errors.New("passwords do not match")
	}
	return typed[0], nil
}
