package cmdutil

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/inputfile"
)

// TLSFlags selects how the BMC's certificate is verified.
type TLSFlags struct {
	caFile   string
	insecure bool
}

func (f *TLSFlags) AddTo(cmd *cobra.Command) {
	flags := cmd.Flags()
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` of CAs for the BMC's certificate (default: system CAs)")
	flags.BoolVar(&f.insecure, "insecure", false, "do not verify the BMC's certificate")
}

func (f *TLSFlags) Config() (*tls.Config, error) {
	switch {
	case f.insecure && f.caFile != "":
		return nil, errors.New("--ca-file and --insecure are mutually exclusive")
	case f.caFile == "":
		return &tls.Config{InsecureSkipVerify: f.insecure, MinVersion: tls.VersionTLS12}, nil //nolint:gosec // --insecure
	}
	text, err := ReadCAFile(f.caFile)
	if err != nil {
		return nil, err
	}
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM(text)
	return &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}, nil
}

// ReadCAFile returns PEM with at least one certificate.
func ReadCAFile(path string) ([]byte, error) {
	text, err := inputfile.ReadPEM(path)
	if err != nil {
		return nil, fmt.Errorf("--ca-file: %w", err)
	}
	if !x509.NewCertPool().AppendCertsFromPEM(text) {
		return nil, fmt.Errorf("--ca-file: %s contains no PEM certificate", path)
	}
	return text, nil
}

// IsSet reports whether one of the flags was given.
func (f *TLSFlags) IsSet() bool { return *f != TLSFlags{} }
