package kubevirt

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strconv"
	"sync"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	clientcache "k8s.io/client-go/tools/cache"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// errMayNot is the answer of an ownSecret that the service may not write.
var errMayNot = errors.New("the Secret may not be written")

// ownSecret is a Secret of our namespace that all replicas write. Each watches it, so that reads come from memory;
// nothing but the one object is watched, which keeps the right narrow.
type ownSecret struct {
	client  kubernetes.Interface
	secrets corev1client.SecretInterface
	// namespace and name are those of the Secret.
	namespace, name string
	kind            corev1.SecretType // of the Secret that is made
	logger          *slog.Logger
	writing         chan struct{} // holds a value while this replica writes
	// answered is called when the watch has reported what there is, or is forbidden. It is set before run.
	answered func()

	mu      sync.Mutex
	current *corev1.Secret // as far as it is known; nil for none
	report  func(data map[string][]byte)
	told    bool // that it may not be read
}

func newOwnSecret(client kubernetes.Interface, namespace, name string, logger *slog.Logger) *ownSecret {
	return &ownSecret{
		client: client, secrets: client.CoreV1().Secrets(namespace), namespace: namespace, name: name, logger: logger,
		kind: corev1.SecretTypeOpaque, writing: make(chan struct{}, 1), report: func(map[string][]byte) {}, answered: func() {},
	}
}

// onChange sets who is told of the data, now and after each change, one after the other.
func (s *ownSecret) onChange(report func(data map[string][]byte)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.report = report
	report(dataOf(s.current))
}

func dataOf(secret *corev1.Secret) map[string][]byte {
	if secret == nil {
		return nil
	}
	return secret.Data
}

// run watches the Secret until ctx ends.
func (s *ownSecret) run(ctx context.Context) {
	only := fields.OneTermEqualSelector(metav1.ObjectNameField, s.name)
	source := clientcache.NewListWatchFromClient(s.client.CoreV1().RESTClient(), "secrets", s.namespace, only)
	clientcache.NewReflectorWithOptions(complaining{source, s.complain}, &corev1.Secret{}, secretFeed{s}, clientcache.ReflectorOptions{Name: s.name}).RunWithContext(ctx)
}

// complaining tells of each failure of a source.
type complaining struct {
	*clientcache.ListWatch
	complain func(error)
}

func (c complaining) ListWithContext(ctx context.Context, opts metav1.ListOptions) (runtime.Object, error) {
	list, err := c.ListWatch.ListWithContext(ctx, opts)
	c.complain(err)
	return list, err //nolint:wrapcheck // the reflector looks at its kind
}

func (c complaining) WatchWithContext(ctx context.Context, opts metav1.ListOptions) (watch.Interface, error) {
	events, err := c.ListWatch.WatchWithContext(ctx, opts)
	c.complain(err)
	return events, err //nolint:wrapcheck // likewise
}

// secretFeed is what the watch brings to an ownSecret.
type secretFeed struct{ *ownSecret }

// Add is part of [clientcache.ReflectorStore], as are the others.
func (f secretFeed) Add(object any) error    { f.accept(object); return nil }
func (f secretFeed) Update(object any) error { f.accept(object); return nil }
func (f secretFeed) Delete(object any) error { f.gone(object); return nil }
func (f secretFeed) Resync() error           { return nil }

// Replace is told what there is at a version. What we wrote ourselves may be gone before the watch has seen it.
func (f secretFeed) Replace(list []any, resourceVersion string) error {
	for _, object := range list {
		f.accept(object)
	}
	if len(list) == 0 {
		f.goneAt(resourceVersion)
	}
	f.answered()
	return nil
}

// complain says once that the Secret may not be read. Other failures pass, and are those of the whole cluster.
func (s *ownSecret) complain(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if apierrors.IsForbidden(err) && !s.told {
		s.told = true
		s.answered()
		s.logger.Warn("a Secret may not be watched: what other replicas write to it is not seen", "secret", s.name, "err", err)
	}
}

// accept takes over a state that is newer than the known one. Our own writes arrive here twice.
func (s *ownSecret) accept(object any) {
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
	s.report(secret.Data)
}

// gone takes over that the Secret was deleted, unless there is another one since.
func (s *ownSecret) gone(object any) {
	secret, ok := object.(*corev1.Secret)
	if !ok {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.current != nil && s.current.UID == secret.UID {
		s.current = nil
		s.report(nil)
	}
}

// goneAt takes over that there was no Secret at a version, unless there is one since.
func (s *ownSecret) goneAt(resourceVersion string) {
	at, err := strconv.ParseUint(resourceVersion, 10, 64)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil && s.current != nil && versionOf(s.current) <= at {
		s.current = nil
		s.report(nil)
	}
}

// versionOf orders the states of one resource.
func versionOf(secret *corev1.Secret) uint64 {
	version, _ := strconv.ParseUint(secret.ResourceVersion, 10, 64) // the API server's own, always a number
	return version
}

// editTries bounds how often an edit is tried again. Each time another one has succeeded, so that with a few replicas
// none ever gets near it.
const editTries = 30

// edit replaces the data by edited ones: one call, and two more each time that another replica was faster. It returns
// when the data have been reported. An error of change is wrapped; errMayNot means that the right is missing.
func (s *ownSecret) edit(ctx context.Context, change func(data map[string][]byte) error) error {
	select {
	case s.writing <- struct{}{}:
		defer func() { <-s.writing }()
	case <-ctx.Done():
		return fmt.Errorf("secret %s: %w", s.name, ctx.Err())
	}
	s.mu.Lock()
	base := s.current
	s.mu.Unlock()
	var last error
	for range editTries {
		next, err := s.changed(base, change)
		if err != nil {
			return err
		}
		saved, err := s.save(ctx, next)
		if err == nil {
			s.accept(saved)
			return nil
		}
		if !apierrors.IsConflict(err) && !apierrors.IsAlreadyExists(err) && !apierrors.IsNotFound(err) {
			return s.judge(err)
		}
		last = err
		if base, err = s.read(ctx); err != nil {
			return s.judge(err)
		}
	}
	return s.judge(last)
}

// changed is the Secret to be written; its version is that of the one that it is based on.
func (s *ownSecret) changed(base *corev1.Secret, change func(data map[string][]byte) error) (*corev1.Secret, error) {
	next := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Name: s.name, Labels: map[string]string{markers.ManagedBy: markers.Product}}, Type: s.kind,
	}
	if base != nil {
		next = base.DeepCopy()
	}
	if next.Data == nil {
		next.Data = map[string][]byte{}
	}
	if err := change(next.Data); err != nil {
		return nil, fmt.Errorf("secret %s: %w", s.name, err)
	}
	return next, nil
}

// save makes the Secret, or changes it when it still is what it is based on.
func (s *ownSecret) save(ctx context.Context, next *corev1.Secret) (*corev1.Secret, error) {
	if next.ResourceVersion == "" {
		return s.secrets.Create(ctx, next, metav1.CreateOptions{}) //nolint:wrapcheck // the caller looks at its kind
	}
	return s.secrets.Update(ctx, next, metav1.UpdateOptions{}) //nolint:wrapcheck // likewise
}

// read is the Secret as it is now; nil without one.
func (s *ownSecret) read(ctx context.Context) (*corev1.Secret, error) {
	secret, err := s.secrets.Get(ctx, s.name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil //nolint:nilnil // there is none
	}
	return secret, err //nolint:wrapcheck // the caller looks at its kind
}

// judge says what a failed write means.
func (s *ownSecret) judge(err error) error {
	if refusedByRBAC(err) { // and not by a quota, say
		return fmt.Errorf("secret %s: %w: %w", s.name, errMayNot, err)
	}
	return &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: outcomeOf(err, "The cluster's API did not keep it."), Err: fmt.Errorf("secret %s: %w", s.name, err)}
}
