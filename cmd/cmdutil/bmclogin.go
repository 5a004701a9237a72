package cmdutil

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// PasswordVariable may hold the password of --username.
const PasswordVariable = "KUBEVIRT_REDFISH_PASSWORD" //nolint:gosec // the name of a variable

// LoginFlags names a BMC user or a Kubernetes token.
type LoginFlags struct {
	passwordFile, tokenFile string
	// login has no password if it must be asked for.
	login bmc.Login
	token string
	// usesVariable is true if the password is that of [PasswordVariable].
	usesVariable bool
}

func (f *LoginFlags) addTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVarP(&f.login.Username, "username", "u", "", "Log in to the server as the user with this `NAME`.")
	flags.StringVar(&f.passwordFile, "password-file", "",
		"Read the password of --username from this `FILE`. By default, it comes from $"+PasswordVariable+" or a prompt.")
	flags.StringVar(&f.tokenFile, "token-file", "", "Log in with the Kubernetes token in this `FILE`, instead of --username.")
}

// IsSet reports whether one of the flags was given.
func (f *LoginFlags) IsSet() bool { return *f != LoginFlags{} }

func (f *LoginFlags) mustPrompt() bool { return f.token == "" && f.login.Password == "" }

// Complete asks for the password if it is still unknown. Without flags it returns the zero value.
func (f *LoginFlags) Complete(ctx context.Context, cmd *cobra.Command) (_ bmcaccess.Login, err error) {
	if !f.IsSet() {
		return bmcaccess.Login{}, nil
	}
	if f.token != "" {
		return bmcaccess.Login{Authorization: "Bearer " + f.token, Description: "the token in " + f.tokenFile}, nil
	}
	if f.mustPrompt() {
		fd, _ := TerminalOf(cmd.InOrStdin()) // load has checked that it is one
		if f.login.Password, err = PromptPassword(ctx, fd, cmd.ErrOrStderr(), "BMC password of "+f.login.Username+": "); err != nil {
			return bmcaccess.Login{}, fmt.Errorf("failed to read password: %w", err)
		}
	}
	if warning := auth.PasswordWarning(f.login.Password); warning != "" && f.passwordFile != "" {
		Warn(cmd, "the password in --password-file "+warning)
	}
	return bmcaccess.Login{Authorization: f.login.Authorization(), Description: "the user " + f.login.Username}, nil
}

func (f *LoginFlags) load(factory Factory, in io.Reader) error {
	switch {
	case f.login.Username != "" && f.tokenFile != "":
		return errors.New("--username and --token-file are mutually exclusive")
	case strings.Contains(f.login.Username, ":"):
		return errors.New("--username must not contain a colon or a password")
	case f.login.Username != "":
		return f.loadPassword(factory, in)
	case f.passwordFile != "":
		return errors.New("--password-file requires --username")
	case f.tokenFile != "":
		return f.loadToken()
	}
	return nil
}

func (f *LoginFlags) loadPassword(factory Factory, in io.Reader) (err error) {
	if f.passwordFile != "" {
		if f.login.Password, err = ReadPasswordFile(f.passwordFile); err != nil {
			return fmt.Errorf("--password-file: %w", err)
		}
		return nil
	}
	f.login.Password, _ = factory.Env(PasswordVariable)
	f.usesVariable = f.login.Password != ""
	if _, canPrompt := TerminalOf(in); f.login.Password == "" && !canPrompt {
		return errors.New("without a terminal, the password must be in --password-file or $" + PasswordVariable)
	}
	return nil
}

var bearerToken = regexp.MustCompile(`^[!-~]+$`)

func (f *LoginFlags) loadToken() error {
	token, err := ReadSecretFile(f.tokenFile)
	if err != nil {
		return fmt.Errorf("--token-file: %w", err)
	}
	if token = strings.TrimSpace(token); !bearerToken.MatchString(token) {
		return fmt.Errorf("--token-file: %s must contain one token and nothing else", f.tokenFile)
	}
	f.token = token
	return nil
}
