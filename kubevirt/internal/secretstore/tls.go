package secretstore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth/tlscert"
)

const (
	tlsSecret = "kubevirt-redfish-tls" //nolint:gosec // a name, not a secret
	// pendingKeys is the entry for the private keys of certificate signing requests.
	pendingKeys = "pending.key"
)

// PairSecret stores the generated TLS key pair in a kubernetes.io/tls Secret. It implements [tlscert.PairStore].
type PairSecret struct {
	secret    *Secret
	changed   chan struct{}
	logDenial sync.Once
}

var _ tlscert.PairStore = (*PairSecret)(nil)

func NewPairSecret(client kubernetes.Interface, namespace string, logger *slog.Logger) *PairSecret {
	s := &PairSecret{secret: NewSecret(client, namespace, tlsSecret, logger), changed: make(chan struct{}, 1)}
	s.secret.secretType, s.secret.notify = corev1.SecretTypeTLS, s.signalChange
	return s
}

// Run watches the Secret until ctx ends. Changed reports other replicas' writes only while the watch runs.
func (s *PairSecret) Run(ctx context.Context) { s.secret.Run(ctx) }

func (s *PairSecret) signalChange(map[string][]byte) {
	select {
	case s.changed <- struct{}{}:
	default: // a signal is already pending
	}
}

// Changed implements [tlscert.PairStore].
func (s *PairSecret) Changed() <-chan struct{} { return s.changed }

// Load implements [tlscert.PairStore] with one request.
func (s *PairSecret) Load(ctx context.Context) (tlscert.Material, error) {
	secret, err := s.secret.read(ctx)
	switch {
	case apierrors.IsForbidden(err):
		return tlscert.Material{}, s.deniedError(err)
	case err != nil:
		return tlscert.Material{}, fmt.Errorf("failed to get Secret %s: %w", s.secret.name, err)
	case secret == nil:
		return tlscert.Material{}, tlscert.ErrNoPair
	}
	s.secret.observe(secret)
	return decodeMaterial(secret.Data), nil
}

// Change implements [tlscert.PairStore] with one request, plus two for each conflict with another replica.
func (s *PairSecret) Change(ctx context.Context, edit func(*tlscert.Material) error) error {
	err := s.secret.Update(ctx, func(data map[string][]byte) error {
		m := decodeMaterial(data)
		if err := edit(&m); err != nil {
			return err
		}
		data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey] = m.Certificate, m.Key
		if delete(data, pendingKeys); len(m.Pending) > 0 {
			data[pendingKeys] = m.Pending
		}
		return nil
	})
	if errors.Is(err, errDenied) {
		return s.deniedError(err)
	}
	return err
}

func (s *PairSecret) deniedError(err error) error {
	s.logDenial.Do(func() {
		s.secret.logger.Warn("access to Secret denied; the generated TLS key pair is kept in memory", "err", err)
	})
	return fmt.Errorf("%w: %w", tlscert.ErrNoPairStore, err)
}

func decodeMaterial(data map[string][]byte) tlscert.Material {
	return tlscert.Material{
		Pair:    tlscert.Pair{Certificate: data[corev1.TLSCertKey], Key: data[corev1.TLSPrivateKeyKey]},
		Pending: data[pendingKeys],
	}
}
