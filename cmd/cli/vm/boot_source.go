package vm

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// sourcePasswordVariable may hold the password of --iso-username.
const sourcePasswordVariable = "KUBEVIRT_REDFISH_ISO_PASSWORD" //nolint:gosec // the name of a variable

// sourceAccess holds the action's parameters for the image server.
type sourceAccess struct {
	UserName          string `json:",omitempty"`
	Password          string `json:",omitempty"`
	VerifyCertificate *bool  `json:",omitempty"`
}

// sourceFlags says how the cluster gets at the server of an image's URL.
type sourceFlags struct {
	sourceAccess
	passwordFile string
	insecure     bool
}

func (f *sourceFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.UserName, "iso-username", "", "Log in to the ISO's web server as the user with this `NAME`.")
	flags.StringVar(&f.passwordFile, "iso-password-file", "",
		"Read the password of --iso-username from this `FILE`. By default, it comes from $"+sourcePasswordVariable+" or a prompt.")
	flags.BoolVar(&f.insecure, "iso-insecure", false,
		"Do not verify the certificate of the ISO's web server. Without a login, the configuration of kubevirt-redfish decides by default.")
}

// load checks the flags and reads the password, unless that must be asked for.
func (f *sourceFlags) load(factory cmdutil.Factory, cmd *cobra.Command) (err error) {
	if cmd.Flags().Changed("iso-insecure") {
		f.VerifyCertificate = new(!f.insecure)
	}
	switch {
	case strings.Contains(f.UserName, ":"):
		return errors.New("--iso-username must not contain a colon or a password")
	case f.UserName == "" && f.passwordFile != "":
		return errors.New("--iso-password-file requires --iso-username")
	case f.UserName == "":
		return nil
	case f.passwordFile != "":
		if f.Password, err = cmdutil.ReadSecretFile(f.passwordFile); err != nil {
			return fmt.Errorf("--iso-password-file: %w", err)
		}
		if f.Password == "" {
			return fmt.Errorf("--iso-password-file: %s is empty", f.passwordFile)
		}
		return nil
	}
	f.Password, _ = factory.Env(sourcePasswordVariable)
	if _, canPrompt := cmdutil.TerminalOf(cmd.InOrStdin()); f.Password == "" && !canPrompt {
		return errors.New("without a terminal, the password of --iso-username must be in --iso-password-file or $" + sourcePasswordVariable)
	}
	return nil
}

// complete asks for the password if it is still unknown.
func (f *sourceFlags) complete(ctx context.Context, cmd *cobra.Command) (err error) {
	if f.UserName == "" || f.Password != "" {
		return nil
	}
	fd, _ := cmdutil.TerminalOf(cmd.InOrStdin()) // load has checked that it is one
	if f.Password, err = cmdutil.PromptPassword(ctx, fd, cmd.ErrOrStderr(), "Password of "+f.UserName+" at the ISO's web server: "); err != nil {
		return fmt.Errorf("failed to read password: %w", err)
	}
	return nil
}
