package console

import (
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
	"sync/atomic"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/inputfile"
)

const passwordVariable = "KUBEVIRT_REDFISH_PASSWORD" //nolint:gosec // the name of a variable

// resetAttributes undoes a guest's colours and hidden cursor.
const resetAttributes = "\x1b[0m\x1b[?25h"

type consoleFlags struct {
	cmdutil.TLSFlags
	env                                    config.LookupEnv
	url, username, passwordFile, tokenFile string
	certFile, keyFile                      string

	client   Client
	password string // empty if it must be asked for
}

// NewCommand returns the command console.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	f := consoleFlags{env: factory.Env}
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
	flags.StringVarP(&f.username, "username", "u", "", "`NAME` of the BMC user")
	flags.StringVar(&f.passwordFile, "password-file", "", "`FILE` with the user's password")
	flags.StringVar(&f.tokenFile, "token-file", "", "`FILE` with a Kubernetes token, instead of --username")
	flags.StringVar(&f.certFile, "client-cert", "", "PEM `FILE` with a client certificate, if the server requires one")
	flags.StringVar(&f.keyFile, "client-key", "", "PEM `FILE` with the client certificate's key")
	f.TLSFlags.AddTo(cmd)
	return cmd
}

func (f *consoleFlags) validate(cmd *cobra.Command, args []string) (err error) {
	if len(args) != 1 {
		return errors.New("console requires one system")
	}
	if f.client.System, err = ParseSystem(args[0], f.url); err != nil {
		return err
	}
	if f.client.TLS, err = f.Config(); err != nil {
		return err
	}
	if err := f.loadClientCertificate(); err != nil {
		return err
	}
	switch {
	case f.username != "" && f.tokenFile != "":
		return errors.New("--username and --token-file are mutually exclusive")
	case strings.Contains(f.username, ":"):
		return errors.New("--username must not contain a colon or a password")
	case f.username != "":
		return f.loadPassword(cmd.InOrStdin())
	case f.passwordFile != "":
		return errors.New("--password-file requires --username")
	case f.tokenFile != "":
		return f.loadToken()
	}
	return errors.New("console requires --username or --token-file")
}

func (f *consoleFlags) loadClientCertificate() error {
	if (f.certFile == "") != (f.keyFile == "") {
		return errors.New("--client-cert and --client-key must be set together")
	}
	if f.certFile == "" {
		return nil
	}
	certificate, err := inputfile.ReadPEM(f.certFile)
	if err != nil {
		return fmt.Errorf("--client-cert: %w", err)
	}
	key, err := inputfile.ReadPEM(f.keyFile)
	if err != nil {
		return fmt.Errorf("--client-key: %w", err)
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return fmt.Errorf("--client-cert and --client-key: %w", err)
	}
	f.client.TLS.Certificates = []tls.Certificate{pair}
	return nil
}

func (f *consoleFlags) loadPassword(in io.Reader) (err error) {
	if f.passwordFile != "" {
		if f.password, err = cmdutil.ReadPasswordFile(f.passwordFile); err != nil {
			return fmt.Errorf("--password-file: %w", err)
		}
		return nil
	}
	f.password, _ = f.env(passwordVariable)
	if _, canPrompt := cmdutil.TerminalOf(in); f.password == "" && !canPrompt {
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
	f.client.Authorization = "Bearer " + token
	return nil
}

func (f *consoleFlags) run(cmd *cobra.Command) (err error) {
	fd, interactive := cmdutil.TerminalOf(cmd.InOrStdin())
	if f.username != "" && f.password == "" {
		if f.password, err = cmdutil.PromptPassword(cmd.Context(), fd, cmd.ErrOrStderr(), "Password: "); err != nil {
			return fmt.Errorf("failed to read password: %w", err)
		}
	}
	if f.username != "" {
		f.client.Authorization = "Basic " + base64.StdEncoding.EncodeToString([]byte(f.username+":"+f.password))
	}
	screen := &consoleScreen{out: cmd.OutOrStdout(), err: cmd.ErrOrStderr()}
	attach := func(ctx context.Context) error {
		defer screen.finish()
		return Attach(ctx, f.client, Options{In: cmd.InOrStdin(), Out: screen, Notify: screen.notify, Interactive: interactive})
	}
	if interactive {
		err = cmdutil.WithRawMode(cmd.Context(), fd, attach)
	} else {
		err = attach(cmd.Context())
	}
	if errors.As(err, new(*tls.CertificateVerificationError)) {
		return fmt.Errorf("%w (the server's certificate is self-signed by default: trust it with --ca-file, or skip the check with --insecure)", err)
	}
	return err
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
