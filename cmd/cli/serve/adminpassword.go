package serve

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/client-go/kubernetes"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

const (
	adminPasswordTimeout = 10 * time.Second
	// adminPasswordRetry is the time until a failed write is repeated.
	adminPasswordRetry = 30 * time.Second
)

// adminPassword keeps a password in the Secret that the chart renders without one. It never creates that Secret.
// Each write names the version that it is based on, so the replicas agree on the first one.
type adminPassword struct {
	client          kubernetes.Interface
	namespace, name string
	logger          *slog.Logger
	// stored is the last version of the Secret that had a password.
	stored atomic.Pointer[corev1.Secret]
}

// startAdminPassword stores a password if there is none, and keeps one there until stop is called.
func (s *server) startAdminPassword(ctx context.Context, h *hostingCluster) (stop func(), err error) {
	if s.options.AdminPasswordSecret == "" {
		return func() {}, nil
	}
	if h.namespace == "" {
		return nil, errors.New("--admin-password-secret requires --namespace outside a pod")
	}
	client, err := kubernetes.NewForConfig(h.config)
	if err != nil {
		return nil, fmt.Errorf("failed to create API client: %w", err)
	}
	password := &adminPassword{client: client, namespace: h.namespace, name: s.options.AdminPasswordSecret, logger: s.logger}
	password.logFailure(password.load(ctx)) // the server still starts if the mounted file has the password
	s.storedPassword = password.current

	ctx, cancel := context.WithCancel(ctx)
	done := make(chan struct{})
	go func() {
		defer close(done)
		password.watch(ctx)
	}()
	return func() {
		cancel()
		<-done
	}, nil
}

// current returns nil until a password is stored.
func (p *adminPassword) current() []byte {
	if secret := p.stored.Load(); secret != nil {
		return secret.Data[corev1.BasicAuthPasswordKey]
	}
	return nil
}

func (p *adminPassword) load(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, adminPasswordTimeout)
	defer cancel()
	return apiretry.OnConflict(func() error {
		secret, err := p.client.CoreV1().Secrets(p.namespace).Get(ctx, p.name, metav1.GetOptions{})
		if err != nil {
			return err
		}
		return p.ensure(ctx, secret)
	})
}

func (p *adminPassword) watch(ctx context.Context) {
	handle := func(object any) {
		secret, ok := object.(*corev1.Secret)
		if !ok {
			return
		}
		// After a conflict, the watch delivers the newer version.
		if err := p.ensure(ctx, secret); !apierrors.IsConflict(err) && ctx.Err() == nil {
			p.logFailure(err)
		}
	}
	byName := fields.OneTermEqualSelector(metav1.ObjectNameField, p.name)
	_, informer := clientcache.NewInformerWithOptions(clientcache.InformerOptions{
		ListerWatcher: clientcache.NewListWatchFromClient(p.client.CoreV1().RESTClient(), "secrets", p.namespace, byName),
		ObjectType:    &corev1.Secret{},
		ResyncPeriod:  adminPasswordRetry,
		Handler:       clientcache.ResourceEventHandlerFuncs{AddFunc: handle, UpdateFunc: func(_, object any) { handle(object) }},
	})
	informer.RunWithContext(ctx)
}

// ensure writes a password unless this version of the Secret has one.
func (p *adminPassword) ensure(ctx context.Context, secret *corev1.Secret) error {
	// An unreadable password is somebody's mistake, which the configuration's reload reports.
	if text, err := inputfile.Secret(bytes.NewReader(secret.Data[corev1.BasicAuthPasswordKey])); text != "" || err != nil {
		p.stored.Store(secret)
		return nil
	}
	password, message := []byte(auth.GeneratePassword()), "generated the admin password"
	if p.wasRemovedFrom(secret) {
		password, message = p.current(), "restored the admin password, which was removed from its Secret"
	}
	secret = secret.DeepCopy()
	if secret.Data == nil {
		secret.Data = map[string][]byte{}
	}
	secret.Data[corev1.BasicAuthPasswordKey] = password

	ctx, cancel := context.WithTimeout(ctx, adminPasswordTimeout)
	defer cancel()
	secret, err := p.client.CoreV1().Secrets(p.namespace).Update(ctx, secret, metav1.UpdateOptions{})
	if err != nil {
		return err
	}
	p.stored.Store(secret)
	p.logger.Info(message, "secret", p.name)
	return nil
}

// wasRemovedFrom is true after a tool has replaced the Secret's data with the chart's, as helm upgrade --force does.
// An empty value or a new Secret asks for a new password instead.
func (p *adminPassword) wasRemovedFrom(secret *corev1.Secret) bool {
	_, hasKey := secret.Data[corev1.BasicAuthPasswordKey]
	before := p.stored.Load()
	return !hasKey && before != nil && before.UID == secret.UID
}

func (p *adminPassword) logFailure(err error) {
	if err != nil {
		p.logger.Warn("failed to read or store the admin password; will retry", "secret", p.name, "err", err)
	}
}
