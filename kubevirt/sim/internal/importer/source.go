package importer

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"
	"time"
)

const (
	dialTimeout  = 30 * time.Second
	maxRedirects = 10 // the net/http default
)

// Source describes how to fetch an image.
type Source struct {
	URL string
	// Headers are extra request headers in the form "Name: value".
	Headers []string
	// User and Password are for basic authentication; both empty means none.
	User, Password string
	// CAs are PEM bundles that replace the system's roots; nil means the system's.
	CAs [][]byte
	// Insecure accepts any certificate.
	Insecure bool
	// Checksum is "algorithm:hexadecimal" with md5, sha1, sha256 or sha512; empty means unchecked.
	Checksum string
}

// open sends the request. Its error messages match CDI's.
func (s Source) open(ctx context.Context) (*http.Response, *http.Client, error) {
	client, err := s.newClient()
	if err != nil {
		return nil, nil, err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, s.URL, nil)
	if err != nil {
		return nil, nil, fmt.Errorf("Unable to connect to http data source: %w", err) //nolint:staticcheck // CDI's text
	}
	s.authenticate(r)
	for _, h := range s.Headers {
		if name, value, ok := strings.Cut(h, ":"); ok {
			r.Header.Add(strings.TrimSpace(name), strings.TrimSpace(value))
		}
	}
	resp, err := client.Do(r)
	if err != nil {
		client.CloseIdleConnections()
		return nil, nil, fmt.Errorf("Unable to connect to http data source: HTTP request errored: %w", err) //nolint:staticcheck // CDI's text
	}
	if resp.StatusCode == http.StatusOK {
		return resp, client, nil
	}
	err = fmt.Errorf("Unable to connect to http data source: expected status code 200, got %d. Status: %s", resp.StatusCode, resp.Status) //nolint:staticcheck // CDI's text
	err = errors.Join(err, resp.Body.Close())
	client.CloseIdleConnections()
	return nil, nil, err
}

func (s Source) authenticate(r *http.Request) {
	if s.User != "" || s.Password != "" {
		r.SetBasicAuth(s.User, s.Password)
	}
}

func (s Source) newClient() (*http.Client, error) {
	config := &tls.Config{InsecureSkipVerify: s.Insecure, MinVersion: tls.VersionTLS12} //nolint:gosec // requested by the DataVolume
	if s.CAs != nil {
		config.RootCAs = x509.NewCertPool()
		for _, pem := range s.CAs {
			config.RootCAs.AppendCertsFromPEM(pem) // like CDI, ignore invalid PEM
		}
	}
	return &http.Client{
		Transport: &http.Transport{DialContext: (&net.Dialer{Timeout: dialTimeout}).DialContext, TLSClientConfig: config, DisableCompression: true},
		CheckRedirect: func(r *http.Request, via []*http.Request) error {
			if len(via) >= maxRedirects {
				return errors.New("stopped after 10 redirects")
			}
			s.authenticate(r)
			return nil
		},
	}, nil
}
