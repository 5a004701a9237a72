package secretstore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

var errDenied = errors.New("permission to write the Secret denied")

// Secret is a Secret in the service's namespace that all replicas write. Each replica watches it and reads from memory.
// The watch selects it by name, so RBAC can be limited to that name.
type Secret struct {
	client          kubernetes.Interface
	secrets         corev1client.SecretInterface
	namespace, name string
	secretType      corev1.SecretType
	logger          *slog.Logger
	writing         chan struct{} // held while this replica writes
	// OnSynced is called when the first list has succeeded or was denied. Set it before Run.
	OnSynced func()
	synced   atomic.Bool

	mu           sync.Mutex
	current      *corev1.Secret // nil if the Secret does not exist
	notify       func(data map[string][]byte)
	denialLogged bool
}

func NewSecret(client kubernetes.Interface, namespace, name string, logger *slog.Logger) *Secret {
	return &Secret{
		client: client, secrets: client.CoreV1().Secrets(namespace), namespace: namespace, name: name, logger: logger,
		secretType: corev1.SecretTypeOpaque, writing: make(chan struct{}, 1), notify: func(map[string][]byte) {}, OnSynced: func() {},
	}
}

// OnChange calls notify with the data now and after each change. The calls do not overlap.
func (s *Secret) OnChange(notify func(data map[string][]byte)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.notify = notify
	notify(dataOf(s.current))
}

func dataOf(secret *corev1.Secret) map[string][]byte {
	if secret == nil {
		return nil
	}
	return secret.Data
}

// Run watches the Secret until ctx ends.
func (s *Secret) Run(ctx context.Context) {
	byName := fields.OneTermEqualSelector(metav1.ObjectNameField, s.name)
	source := clientcache.NewListWatchFromClient(s.client.CoreV1().RESTClient(), "secrets", s.namespace, byName)
	options := clientcache.ReflectorOptions{Name: s.name}
	clientcache.NewReflectorWithOptions(reportingListWatch{source, s.handleWatchError}, &corev1.Secret{}, secretSink{s}, options).RunWithContext(ctx)
}

// reportingListWatch passes the error of each list and watch to onError.
type reportingListWatch struct {
	*clientcache.ListWatch
	onError func(error)
}

func (c reportingListWatch) ListWithContext(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
	list, err := c.ListWatch.ListWithContext(ctx, opts)
	c.onError(err)
	return list, err
}

func (c reportingListWatch) WatchWithContext(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
	events, err := c.ListWatch.WatchWithContext(ctx, opts)
	c.onError(err)
	return events, err
}

// secretSink adapts a Secret to [clientcache.ReflectorStore].
type secretSink struct{ *Secret }

func (f secretSink) Add(object any) error    { f.observe(object); return nil }
func (f secretSink) Update(object any) error { f.observe(object); return nil }
func (f secretSink) Delete(object any) error { f.observeDeletion(object); return nil }
func (f secretSink) Resync() error           { return nil }

// Replace handles a list. A Secret that this replica wrote may have been deleted before the watch delivered it.
func (f secretSink) Replace(list []any, resourceVersion string) error {
	for _, object := range list {
		f.observe(object)
	}
	if len(list) == 0 {
		f.observeAbsence(resourceVersion)
	}
	f.markSynced()
	return nil
}

func (s *Secret) markSynced() {
	s.synced.Store(true)
	s.OnSynced()
}

// handleWatchError logs the first denial. Other errors are transient and not specific to this Secret.
func (s *Secret) handleWatchError(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if apierrors.IsForbidden(err) && !s.denialLogged {
		s.denialLogged = true
		s.markSynced()
		s.logger.Warn("permission to watch Secret denied; updates from other replicas will be missed", "secret", s.name, "err", err)
	}
}

// observe caches a newer version of the Secret. This replica's writes arrive twice: as a response and from the watch.
func (s *Secret) observe(object any) {
	secret, ok := object.(*corev1.Secret)
	if !ok {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil && versionOf(secret) <= versionOf(s.current) {
		return
	}
	s.current = secret
	s.notify(secret.Data)
}

// observeDeletion clears the cache, unless the Secret has been recreated.
func (s *Secret) observeDeletion(object any) {
	secret, ok := object.(*corev1.Secret)
	if !ok {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil && s.current.UID == secret.UID {
		s.current = nil
		s.notify(nil)
	}
}

// observeAbsence clears the cache, unless it is newer than the list that did not contain the Secret.
func (s *Secret) observeAbsence(resourceVersion string) {
	version, err := strconv.ParseUint(resourceVersion, 10, 64)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil && s.current != nil && versionOf(s.current) <= version {
		s.current = nil
		s.notify(nil)
	}
}

func versionOf(secret *corev1.Secret) uint64 {
	version, _ := strconv.ParseUint(secret.ResourceVersion, 10, 64) // always a number
	return version
}

// conflictRetry is generous: each conflict means that another replica's write has succeeded.
var conflictRetry = wait.Backoff{Steps: 30, Duration: time.Millisecond, Jitter: 4}

func isStale(err error) bool {
	return apierrors.IsConflict(err) || apierrors.IsAlreadyExists(err) || apierrors.IsNotFound(err) && !isNamespaceMissing(err)
}

func isNamespaceMissing(err error) bool {
	status, ok := errors.AsType[*apierrors.StatusError](err)
	return ok && apierrors.IsNotFound(err) && status.ErrStatus.Details != nil && status.ErrStatus.Details.Kind == "namespaces"
}

// Update applies change to the data. It makes one request, plus two for each conflict with another replica, and returns
// after notify has run. It returns errDenied if RBAC denies the write, and wraps an error that change returns for a live read.
func (s *Secret) Update(ctx context.Context, change func(data map[string][]byte) error) error {
	select {
	case s.writing <- struct{}{}:
		defer func() { <-s.writing }()
	case <-ctx.Done():
		return fmt.Errorf("failed to update Secret %s: %w", s.name, ctx.Err())
	}
	var err error
	return apiretry.OnError(conflictRetry, isStale, func() error {
		err = s.tryUpdate(ctx, err != nil, change)
		return err
	})
}

// tryUpdate writes once, based on the cached Secret or on a live read.
func (s *Secret) tryUpdate(ctx context.Context, live bool, change func(data map[string][]byte) error) (err error) {
	s.mu.Lock()
	secret := s.current
	s.mu.Unlock()
	if live {
		if secret, err = s.read(ctx); err != nil {
			return s.writeError(err)
		}
	}
	secret, err = s.withChange(secret, change)
	switch {
	case err != nil && !live: // the cache may lack what another replica has just written
		return s.tryUpdate(ctx, true, change)
	case err != nil:
		return err
	}
	if secret, err = s.save(ctx, secret); err != nil {
		return s.writeError(err)
	}
	s.observe(secret)
	return nil
}

// withChange returns a changed copy of base, with the same resourceVersion.
func (s *Secret) withChange(base *corev1.Secret, change func(data map[string][]byte) error) (*corev1.Secret, error) {
	next := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: s.name, Labels: map[string]string{markers.ManagedBy: markers.Product}}, Type: s.secretType,
	}
	if base != nil {
		next = base.DeepCopy()
	}
	if next.Data == nil {
		next.Data = map[string][]byte{}
	}
	if err := change(next.Data); err != nil {
		return nil, fmt.Errorf("failed to update Secret %s: %w", s.name, err)
	}
	return next, nil
}

// save creates or updates the Secret.
func (s *Secret) save(ctx context.Context, next *corev1.Secret) (*corev1.Secret, error) {
	if next.ResourceVersion == "" {
		return s.secrets.Create(ctx, next, metav1.CreateOptions{})
	}
	return s.secrets.Update(ctx, next, metav1.UpdateOptions{})
}

// read gets the Secret from the API server. It returns nil if the Secret does not exist.
func (s *Secret) read(ctx context.Context) (*corev1.Secret, error) {
	secret, err := s.secrets.Get(ctx, s.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return secret, err
}

// refresh caches the Secret as it is now, if it exists and RBAC allows reading it.
func (s *Secret) refresh(ctx context.Context) error {
	secret, err := s.read(ctx)
	switch {
	case kubeapi.IsRBACDenied(err):
	case err != nil:
		return kubeapi.Unavailable("The Kubernetes API server cannot be reached. Retry the request.", fmt.Errorf("failed to read Secret %s: %w", s.name, err))
	case secret != nil:
		s.observe(secret)
	}
	return nil
}

func (s *Secret) writeError(err error) error {
	if kubeapi.IsRBACDenied(err) {
		return fmt.Errorf("failed to update Secret %s: %w: %w", s.name, errDenied, err)
	}
	reason := kubeapi.WriteFailureReason(err, "The Kubernetes API server did not store the change.")
	if isNamespaceMissing(err) {
		reason = "The service's namespace does not exist. Create it, or correct --namespace."
	}
	return kubeapi.Unavailable(reason, fmt.Errorf("failed to update Secret %s: %w", s.name, err))
}
