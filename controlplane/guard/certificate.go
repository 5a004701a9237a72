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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// name is that of the ValidatingWebhookConfiguration, and of the Secret of our namespace with the serving certificate.
const name = "kubevirt-redfish-guard"

const (
	// renewBefore is how long before its end, after a year, a certificate is replaced.
	renewBefore = 120 * 24 * time.Hour
	// lookEvery is also how long a caBundle that somebody has wiped, as by applying manifests anew, may stay so.
	lookEvery = 20 * time.Second
	// previousKey holds the certificate before the present one, which replicas serve until they have looked again.
	previousKey = "previous.crt"
)

// certificate is the one that all replicas serve.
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
	return nil, errors.New("the eviction guard does not answer yet")
}

func (c *certificate) run(ctx context.Context, logger *slog.Logger) {
	for retry := time.Second; ; {
		wait := lookEvery
		if err := c.keep(ctx); err != nil && ctx.Err() == nil {
			logger.Warn("the certificate of the eviction guard could not be kept", "err", err)
			wait, retry = retry, min(2*retry, lookEvery)
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
	}
}

// keep makes or renews the certificate for the address at which the API server calls the webhook, and has it trusted. A
// renewed one is served from the look after that on, when all API servers know it. It takes two reads when all is well.
func (c *certificate) keep(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	var config admissionv1.ValidatingWebhookConfiguration
	if err := c.reader.Get(ctx, client.ObjectKey{Name: name}, &config); err != nil {
		return err
	}
	if len(config.Webhooks) != 1 {
		return fmt.Errorf("ValidatingWebhookConfiguration %s has %d webhooks, not one", name, len(config.Webhooks))
	}
	data, err := c.stored(ctx, hostOf(config.Webhooks[0].ClientConfig))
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

// stored is the data of the Secret, written anew unless it is good for the host. Of two replicas that write, one fails.
func (c *certificate) stored(ctx context.Context, host string) (map[string][]byte, error) {
	secret := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: name, Labels: map[string]string{markers.ManagedBy: markers.Product}}, Type: corev1.SecretTypeTLS,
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
		return nil, fmt.Errorf("make a certificate: %w", err)
	}
	secret.Data = map[string][]byte{corev1.TLSCertKey: chain, corev1.TLSPrivateKeyKey: key, previousKey: previous}
	if secret.ResourceVersion == "" {
		err = c.client.Create(ctx, secret)
	} else {
		err = c.client.Update(ctx, secret)
	}
	return secret.Data, err
}

func hostOf(c admissionv1.WebhookClientConfig) string {
	if c.Service != nil {
		return c.Service.Name + "." + c.Service.Namespace + ".svc"
	}
	at, _ := url.Parse(*c.URL) // the API server has checked that there is one
	return at.Hostname()
}
