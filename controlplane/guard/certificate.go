package guard

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"slices"
	"sync/atomic"
	"time"

	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/cert"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// objectName names both the ValidatingWebhookConfiguration and the key pair's Secret.
const objectName = "kubevirt-redfish-guard"

const (
	// renewBefore is how long before expiry the one-year certificate is renewed.
	renewBefore = 120 * 24 * time.Hour
	// syncInterval also bounds how long the caBundle stays empty after manifests are reapplied.
	syncInterval = 20 * time.Second
	// previousKey holds the old certificate, which replicas serve until their next sync.
	previousKey = "previous.crt"
)

// certificate manages the key pair that all replicas share.
type certificate struct {
	reader    client.Reader
	client    client.Client
	namespace string
	now       func() time.Time
	serving   atomic.Pointer[tls.Certificate]
}

func (c *certificate) current(*tls.ClientHelloInfo) (*tls.Certificate, error) {
	if pair := c.serving.Load(); pair != nil {
		return pair, nil
	}
	return nil, errors.New("eviction guard has no certificate yet")
}

func (c *certificate) run(ctx context.Context, logger *slog.Logger) {
	for retry := time.Second; ; {
		wait := syncInterval
		if err := c.sync(ctx); err != nil && ctx.Err() == nil {
			logger.Warn("failed to sync eviction guard certificate", "err", err)
			wait, retry = retry, min(2*retry, syncInterval)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
	}
}

// sync creates or renews the certificate and publishes it in the caBundle. A renewed certificate is not served until
// the next sync, by which time every API server trusts it. The steady state costs two reads.
func (c *certificate) sync(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	var config admissionv1.ValidatingWebhookConfiguration
	if err := c.reader.Get(ctx, client.ObjectKey{Name: objectName}, &config); err != nil {
		return err
	}
	if len(config.Webhooks) != 1 {
		return fmt.Errorf("ValidatingWebhookConfiguration %s has %d webhooks, expected 1", objectName, len(config.Webhooks))
	}
	data, err := c.ensureSecret(ctx, webhookHost(config.Webhooks[0].ClientConfig))
	if err != nil {
		return err
	}
	if bundle := slices.Concat(data[corev1.TLSCertKey], data[previousKey]); !bytes.Equal(bundle, config.Webhooks[0].ClientConfig.CABundle) {
		err := hosting.Change(ctx, c.client, &config, func(c *admissionv1.ValidatingWebhookConfiguration) { c.Webhooks[0].ClientConfig.CABundle = bundle })
		if err != nil || c.serving.Load() != nil && len(data[previousKey]) > 0 {
			return err
		}
	}
	pair, err := tls.X509KeyPair(data[corev1.TLSCertKey], data[corev1.TLSPrivateKeyKey])
	if err == nil {
		c.serving.Store(&pair)
	}
	return err
}

// ensureSecret returns the Secret's data, regenerated unless it is valid for host. If two replicas race, one fails.
func (c *certificate) ensureSecret(ctx context.Context, host string) (map[string][]byte, error) {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: objectName, Labels: map[string]string{markers.ManagedBy: markers.Product}}, Type: corev1.SecretTypeTLS,
	}
	if err := c.reader.Get(ctx, client.ObjectKeyFromObject(secret), secret); client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	var previous []byte
	if pair, err := tls.X509KeyPair(secret.Data[corev1.TLSCertKey], secret.Data[corev1.TLSPrivateKeyKey]); err == nil && pair.Leaf.VerifyHostname(host) == nil {
		if c.now().Add(renewBefore).Before(pair.Leaf.NotAfter) {
			return secret.Data, nil
		}
		previous = secret.Data[corev1.TLSCertKey]
	}
	chain, key, err := cert.GenerateSelfSignedCertKey(host, nil, nil)
	if err != nil {
		return nil, fmt.Errorf("failed to generate certificate: %w", err)
	}
	secret.Data = map[string][]byte{corev1.TLSCertKey: chain, corev1.TLSPrivateKeyKey: key, previousKey: previous}
	if secret.ResourceVersion == "" {
		err = c.client.Create(ctx, secret)
	} else {
		err = c.client.Update(ctx, secret)
	}
	return secret.Data, err
}

func webhookHost(c admissionv1.WebhookClientConfig) string {
	if c.Service != nil {
		return c.Service.Name + "." + c.Service.Namespace + ".svc"
	}
	u, _ := url.Parse(*c.URL) // validated by the API server
	return u.Hostname()
}
