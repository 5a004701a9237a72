package auth

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
)

// Aliases of the types in [tlscert].
type (
	CertificateError   = tlscert.CertificateError
	CertificateOptions = tlscert.CertificateOptions
	Certificates       = tlscert.Certificates
	ClientCAOptions    = tlscert.ClientCAOptions
	ClientCAs          = tlscert.ClientCAs
	FilePairStore      = tlscert.FilePairStore
	KeyKind            = tlscert.KeyKind
	Material           = tlscert.Material
	Names              = tlscert.Names
	Pair               = tlscert.Pair
	PairStore          = tlscert.PairStore
)

// The key kinds of [tlscert].
const (
	KeyP256    = tlscert.KeyP256
	KeyP384    = tlscert.KeyP384
	KeyRSA2048 = tlscert.KeyRSA2048
	KeyRSA3072 = tlscert.KeyRSA3072
	KeyRSA4096 = tlscert.KeyRSA4096
)

// The errors of [tlscert].
var (
	ErrGivenCertificate = tlscert.ErrGivenCertificate
	ErrNoPair           = tlscert.ErrNoPair
	ErrNoPairStore      = tlscert.ErrNoPairStore
)

// FileCertificates calls [tlscert.FileCertificates].
func FileCertificates(ctx context.Context, certFile, keyFile string, o CertificateOptions) (*Certificates, error) {
	return tlscert.FileCertificates(ctx, certFile, keyFile, o)
}

// GeneratedCertificates calls [tlscert.GeneratedCertificates].
func GeneratedCertificates(ctx context.Context, store PairStore, names Names, o CertificateOptions) (*Certificates, error) {
	return tlscert.GeneratedCertificates(ctx, store, names, o)
}

// NewClientCAs calls [tlscert.NewClientCAs].
func NewClientCAs(ctx context.Context, o ClientCAOptions) (*ClientCAs, error) {
	return tlscert.NewClientCAs(ctx, o)
}

// NewFilePairStore calls [tlscert.NewFilePairStore].
func NewFilePairStore(path string) *FilePairStore { return tlscert.NewFilePairStore(path) }
