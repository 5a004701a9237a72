package console

import (
	"context"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

const passwordVariable = "KUBEVIRT_REDFISH_PASSWORD" //nolint:gosec // the name of a variable

// resetAttributes undoes a guest's colours and hidden cursor.
const resetAttributes = "\x1b[0m\x1b[?25h"

type consoleFlags struct {
	factory                      cmdutil.Factory
	tls                          cmdutil.TLSFlags
	url, passwordFile, tokenFile string

	address   bmc.Address
	transport bmc.Transport
	// login has no password if it must be asked for.
	login bmc.Login
	token string
}

// NewCommand returns the command console.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	f := consoleFlags{factory: factory}
	cmd := &cobra.Command{
		Use:   "console SYSTEM",
		Short: "Attach to a system's serial console",
		Long: "Attaches the terminal to a serial console through the Redfish service. It needs no kubeconfig. Ctrl-] detaches.\n" +
			"SYSTEM is a BMC address, or a system ID together with --url.\n" +
			"The password comes from --password-file, $" + passwordVariable + " or a prompt.",
		Example: cmdutil.Example("console cp1.node-0 --url https://bmc.example.com --username admin --ca-file bmc.crt",
			"console redfish-virtualmedia://bmc.example.com/redfish/v1/Systems/cp1.node-0 --token-file token"),
		Args: f.validate,
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	flags := cmd.Flags()
	flags.StringVar(&f.url, "url", "", "`URL` of the Redfish service, https://HOST:PORT, if SYSTEM is an ID")
	flags.StringVarP(&f.login.Username, "username", "u", "", "`NAME` of the BMC user")
	flags.StringVar(&f.passwordFile, "password-file", "", "`FILE` with the user's password")
	flags.StringVar(&f.tokenFile, "token-file", "", "`FILE` with a Kubernetes token, instead of --username")
	f.tls.AddTo(cmd)
	return cmd
}

func (f *consoleFlags) validate(cmd *cobra.Command, args []string) (err error) {
	if len(args) != 1 {
		return errors.New("console requires one system")
	}
	if f.address, err = parseSystem(args[0], f.url); err != nil {
		return err
	}
	config, err := f.tls.Config()
	if err != nil {
		return err
	}
	f.transport = f.factory.BMCTransport(config)
	switch {
	case f.login.Username != "" && f.tokenFile != "":
		return errors.New("--username and --token-file are mutually exclusive")
	case strings.Contains(f.login.Username, ":"):
		return errors.New("--username must not contain a colon or a password")
	case f.login.Username != "":
		return f.loadPassword(cmd.InOrStdin())
	case f.passwordFile != "":
		return errors.New("--password-file requires --username")
	case f.tokenFile != "":
		return f.loadToken()
	}
	return errors.New("console requires --username or --token-file")
}

// parseSystem takes either a BMC address, or a system's ID and the value of --url.
func parseSystem(system, service string) (bmc.Address, error) {
	isAddress := strings.Contains(system, "://")
	switch {
	case isAddress && service != "":
		return bmc.Address{}, errors.New("a BMC address and --url are mutually exclusive")
	case isAddress:
		return bmc.ParseAddress(system)
	case service == "" || !bmc.IsSystemID(system):
		return bmc.Address{}, errors.New("SYSTEM must be a BMC address such as https://HOST/redfish/v1/Systems/ID, or an ID such as NAMESPACE.NAME together with --url")
	}
	parsed, err := bmc.ParseService(service)
	if err != nil {
		return bmc.Address{}, fmt.Errorf("--url %w", err)
	}
	return bmc.Address{Service: parsed, SystemID: system}, nil
}

func (f *consoleFlags) loadPassword(in io.Reader) (err error) {
	if f.passwordFile != "" {
		if f.login.Password, err = cmdutil.ReadPasswordFile(f.passwordFile); err != nil {
			return fmt.Errorf("--password-file: %w", err)
		}
		return nil
	}
	f.login.Password, _ = f.factory.Env(passwordVariable)
	if _, canPrompt := cmdutil.TerminalOf(in); f.login.Password == "" && !canPrompt {
		return errors.New("without a terminal, the password must be in --password-file or $" + passwordVariable)
	}
	return nil
}

var bearerToken = regexp.MustCompile(`^[!-~]+$`)

func (f *consoleFlags) loadToken() error {
	token, err := cmdutil.ReadSecretFile(f.tokenFile)
	if err != nil {
		return fmt.Errorf("--token-file: %w", err)
	}
	if token = strings.TrimSpace(token); !bearerToken.MatchString(token) {
		return fmt.Errorf("--token-file: %s must contain one token and nothing else", f.tokenFile)
	}
	f.token = token
	return nil
}

func (f *consoleFlags) run(cmd *cobra.Command) (err error) {
	fd, interactive := cmdutil.TerminalOf(cmd.InOrStdin())
	if f.login.Username != "" && f.login.Password == "" {
		if f.login.Password, err = cmdutil.PromptPassword(cmd.Context(), fd, cmd.ErrOrStderr(), "Password: "); err != nil {
			return fmt.Errorf("failed to read password: %w", err)
		}
	}
	client := bmc.NewClient(f.address.Service, f.authorization(), f.transport)
	screen := &consoleScreen{out: cmd.OutOrStdout(), err: cmd.ErrOrStderr()}
	attach := func(ctx context.Context) error {
		defer screen.finish()
		return Attach(ctx, client, f.address, Options{In: cmd.InOrStdin(), Out: screen, Notify: screen.notify, Interactive: interactive})
	}
	if interactive {
		err = cmdutil.WithRawMode(cmd.Context(), fd, attach)
	} else {
		err = attach(cmd.Context())
	}
	return cmdutil.ExplainTLSError(err)
}

func (f *consoleFlags) authorization() string {
	if f.token != "" {
		return "Bearer " + f.token
	}
	return f.login.Authorization()
}

// consoleScreen keeps notices apart from the guest's output when both go to a terminal.
type consoleScreen struct {
	out, err io.Writer
	printed  atomic.Bool // the guest has printed since the last notice
}

func (s *consoleScreen) Write(output []byte) (int, error) {
	s.printed.Store(true)
	return s.out.Write(output)
}

// finish moves to a new line after the guest's output.
func (s *consoleScreen) finish() {
	if _, ok := cmdutil.TerminalOf(s.err); ok && s.printed.Swap(false) {
		_, _ = io.WriteString(s.err, resetAttributes+"\r\n")
	}
}

func (s *consoleScreen) notify(text string) {
	s.finish()
	lineEnd := "\n"
	if _, ok := cmdutil.TerminalOf(s.err); ok {
		lineEnd = "\r\n" // it may be in raw mode
	}
	_, _ = io.WriteString(s.err, cmdutil.Program+": "+text+lineEnd)
}
