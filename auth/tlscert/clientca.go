package tlscert

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"sync/atomic"
)

// ClientCAOptions configures [ClientCAs].
type ClientCAOptions struct {
	// File is the path of a PEM CA bundle.
	File string
	// Optional admits clients without a certificate.
	Optional bool
	// OnReload is as in [CertificateOptions].
	OnReload func(error)
	// ReadFile reads File; default os.ReadFile.
	ReadFile func(path string) ([]byte, error)
}

// ClientCAs is a reloading CA bundle for mutual TLS. A client certificate only admits the connection; the caller must
// still log in.
type ClientCAs struct {
	reloader
	file     string
	readFile func(string) ([]byte, error)
	optional bool
	pool     atomic.Pointer[x509.CertPool]
	content  []byte // only Run uses it after construction
}

// NewClientCAs reads the bundle. It fails if that has no usable certificate.
func NewClientCAs(ctx context.Context, o ClientCAOptions) (*ClientCAs, error) {
	if o.OnReload == nil {
		o.OnReload = func(error) {}
	}
	if o.ReadFile == nil {
		o.ReadFile = os.ReadFile
	}
	c := &ClientCAs{file: o.File, readFile: o.ReadFile, optional: o.Optional}
	c.reloader = reloader{interval: filesInterval, reload: c.read, onReload: o.OnReload}
	_, err := c.read(ctx)
	return c, err
}

func (c *ClientCAs) read(context.Context) (bool, error) {
	content, err := c.readFile(c.file)
	if err != nil {
		return false, fmt.Errorf("failed to read client CA file: %w", err)
	}
	if c.content != nil && bytes.Equal(content, c.content) {
		return false, nil
	}
	pool := x509.NewCertPool()
	if !pool.AppendCertsFromPEM(content) {
		return false, fmt.Errorf("client CA file %s has no PEM certificate", c.file)
	}
	c.pool.Store(pool)
	c.content = content
	return true, nil
}

// configure makes config verify clients against the current bundle.
func (c *ClientCAs) configure(config *tls.Config) {
	config.ClientAuth = tls.RequireAndVerifyClientCert
	if c.optional {
		config.ClientAuth = tls.VerifyClientCertIfGiven
	}
	// Resumption would admit a client whose CA has been removed.
	config.SessionTicketsDisabled = true
	config.GetConfigForClient = func(*tls.ClientHelloInfo) (*tls.Config, error) {
		clone := config.Clone()
		clone.GetConfigForClient, clone.ClientCAs = nil, c.pool.Load()
		return clone, nil
	}
}
