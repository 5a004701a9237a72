package cmdutil

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/net/http/httpproxy"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// BMCTransport returns how every command reaches a BMC: with these TLS settings, through the environment's proxy.
func (f Factory) BMCTransport(config *tls.Config) bmcclient.Transport {
	proxies := httpproxy.Config{
		HTTPProxy:  f.proxyVariable("HTTP_PROXY"),
		HTTPSProxy: f.proxyVariable("HTTPS_PROXY"),
		NoProxy:    f.proxyVariable("NO_PROXY"),
	}
	proxyFor := proxies.ProxyFunc()
	return bmcclient.Transport{TLS: config, Proxy: func(r *http.Request) (*url.URL, error) { return proxyFor(r.URL) }}
}

// proxyVariable prefers the upper-case name, as net/http does.
func (f Factory) proxyVariable(name string) string {
	upper, _ := f.Env(name)
	lower, _ := f.Env(strings.ToLower(name))
	return cmp.Or(upper, lower)
}

// TLSFlags selects how the BMC's certificate is verified, and which one the client presents.
type TLSFlags struct {
	caFile   string
	insecure bool
	client   ClientCertificateFlags
	// usesVariable is true if caFile is that of [CAFileVariable].
	usesVariable bool
}

// AddTo registers --ca-file, --insecure, --client-cert and --client-key.
func (f *TLSFlags) AddTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.caFile, "ca-file", "",
		"Verify the server's certificate with the CAs in this PEM `FILE`. The default is the system's CAs.")
	flags.BoolVar(&f.insecure, "insecure", false, "Do not verify the server's certificate.")
	f.client.AddTo(cmd)
}

// defaultTo takes the value of [CAFileVariable] unless the user has already said whom to trust.
func (f *TLSFlags) defaultTo(variable string) {
	if f.caFile == "" && !f.insecure {
		f.caFile = variable
		f.usesVariable = variable != ""
	}
}

// readCAs returns nil if no file is named.
func (f *TLSFlags) readCAs() ([]byte, error) {
	switch {
	case f.caFile == "":
		return nil, nil
	case f.usesVariable:
		return readCertificates("$"+CAFileVariable, f.caFile)
	default:
		return ReadCAFile(f.caFile)
	}
}

// Config reads the files that the flags name.
func (f *TLSFlags) Config() (*tls.Config, error) {
	if f.insecure && f.caFile != "" {
		return nil, errors.New("--ca-file and --insecure are mutually exclusive")
	}
	certificates, err := f.client.Load()
	if err != nil {
		return nil, err
	}
	config := &tls.Config{Certificates: certificates, InsecureSkipVerify: f.insecure, MinVersion: tls.VersionTLS12} //nolint:gosec // --insecure
	if f.caFile == "" {
		return config, nil
	}
	roots, err := f.readCAs()
	if err != nil {
		return nil, err
	}
	config.RootCAs = x509.NewCertPool()
	config.RootCAs.AppendCertsFromPEM(roots)
	return config, nil
}

// explain adds the remedy for a failed handshake. It returns other errors as they are.
func (f *TLSFlags) explain(err error) error {
	var hint string
	switch {
	case bmcclient.IsForAnotherName(err):
		hint = bmcclient.FixCertificateName
	case bmcclient.IsUntrusted(err) && f.usesVariable:
		hint = "the CAs came from $" + CAFileVariable
	case bmcclient.IsUntrusted(err) && f.caFile != "":
		hint = "the CAs came from --ca-file " + f.caFile
	case bmcclient.IsUntrusted(err):
		hint = "the server's certificate is self-signed by default: trust it with --ca-file, or skip the check with --insecure"
	case bmcclient.IsHandshakeRefused(err):
		hint = "if the server requires a client certificate, see --client-cert and --client-key"
	default:
		return err
	}
	return fmt.Errorf("%w (%s)", err, hint)
}

// ClientCertificateFlags names the key pair for a BMC with server.tls.client_ca_file.
type ClientCertificateFlags struct{ certFile, keyFile string }

// AddTo registers --client-cert and --client-key.
func (f *ClientCertificateFlags) AddTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.certFile, "client-cert", "", "Present the client certificate in this PEM `FILE`, if the server requires one.")
	flags.StringVar(&f.keyFile, "client-key", "", "Read the private key of --client-cert from this PEM `FILE`.")
}

// Load returns no certificate if the flags are not set.
func (f *ClientCertificateFlags) Load() ([]tls.Certificate, error) {
	if (f.certFile == "") != (f.keyFile == "") {
		return nil, errors.New("--client-cert and --client-key must be set together")
	}
	if f.certFile == "" {
		return nil, nil
	}
	certificate, err := inputfile.ReadPEM(f.certFile)
	if err != nil {
		return nil, fmt.Errorf("--client-cert: %w", err)
	}
	key, err := inputfile.ReadPEM(f.keyFile)
	if err != nil {
		return nil, fmt.Errorf("--client-key: %w", err)
	}
	pair, err := tls.X509KeyPair(certificate, key)
	if err != nil {
		return nil, fmt.Errorf("--client-cert and --client-key: %w", err)
	}
	return []tls.Certificate{pair}, nil
}

// ReadCAFile returns PEM with at least one certificate.
func ReadCAFile(path string) ([]byte, error) { return readCertificates("--ca-file", path) }

// readCertificates blames its errors on origin, which is a flag or a variable.
func readCertificates(origin, path string) ([]byte, error) {
	text, err := inputfile.ReadPEM(path)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", origin, err)
	}
	if !x509.NewCertPool().AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("%s: %s contains no PEM certificate", origin, path)
	}
	return text, nil
}
