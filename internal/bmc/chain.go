package bmc

import (
	"crypto/x509"
	"encoding/pem"
)

// FirstCertificate returns the server's own certificate from a chain in PEM, or nil if the text has none.
func FirstCertificate(chain []byte) *x509.Certificate {
	for block, more := pem.Decode(chain); block != nil; block, more = pem.Decode(more) {
		if certificate, err := x509.ParseCertificate(block.Bytes); err == nil {
			return certificate
		}
	}
	return nil
}
