package kubevirt

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	pollTick = time.Second
	// A Secret is read every pollInterval, and before use if it is older than maxSecretAge.
	pollInterval = 15 * time.Second
	maxSecretAge = 30 * time.Second
	// suspectPollInterval applies after a failed login.
	suspectPollInterval = 2 * time.Second
	// idleAfter is how long after its last use a Secret loses priority.
	idleAfter = 5 * time.Minute
	// The first two limits are per tick.
	maxActiveReads, maxIdleReads, maxConcurrentReads = 50, 10, 8
	readTimeout                                      = 5 * time.Second
	// maxSecretSize limits the JSON of a user's Secret, in bytes.
	maxSecretSize = 64 << 10
)

// login is a user name and password. The zero value means none.
type login struct {
	user     auth.UserName
	password auth.Password
	// warning is from [auth.PasswordWarning].
	warning string
}

// credentialSecret is a Secret that VMs refer to. It is polled, because permission to watch Secrets would expose all of
// a namespace's. It implements [auth.Freshness].
type credentialSecret struct {
	model.Key
	owner          *Credentials
	readAt, usedAt atomic.Int64 // Unix nanoseconds; 0 for never
	suspected      atomic.Bool

	// Guarded by Credentials.mu.
	login       login
	loggedError string
}

// Use implements [auth.Freshness].
func (s *credentialSecret) Use() bool {
	now := s.owner.now()
	s.usedAt.Store(now.UnixNano())
	return now.UnixNano()-s.readAt.Load() <= int64(maxSecretAge)
}

// Renew implements [auth.Freshness].
func (s *credentialSecret) Renew(ctx context.Context) error {
	defer s.owner.flush()
	return s.reread(ctx)
}

// reread is Renew without publishing.
func (s *credentialSecret) reread(ctx context.Context) error {
	read := s.owner.reads.DoChan(s.Namespace+"/"+s.Name, func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), readTimeout)
		defer cancel()
		s.refresh(ctx)
		return nil, nil
	})
	select {
	case <-read:
		return nil
	case <-ctx.Done():
		return fmt.Errorf("failed to read Secret %s/%s: %w", s.Namespace, s.Name, ctx.Err())
	}
}

// refresh reads the Secret. During an API server outage the previous login stays valid, since it cannot be changed.
func (s *credentialSecret) refresh(ctx context.Context) {
	found, err := s.owner.readLogin(ctx, s.Key)
	if kubeapi.IsRBACDenied(err) {
		s.owner.recordDenied(kubeapi.GetSecrets, s.Namespace)
	}
	s.suspected.Store(false)
	s.owner.mu.Lock()
	if found != s.login && (err == nil || s.isRevoked(err)) {
		s.login, s.owner.dirty = found, true
		if found.warning != "" {
			s.owner.logger.Warn("suspicious password in BMC credentials Secret", "namespace", s.Namespace, "secret", s.Name, "problem", found.warning)
		}
	}
	s.logError(err)
	s.owner.mu.Unlock()
	s.readAt.Store(s.owner.now().UnixNano())
}

// isRevoked distinguishes a missing, denied or invalid Secret from a failed request.
func (*credentialSecret) isRevoked(err error) bool {
	return apierrors.IsNotFound(err) || apierrors.IsForbidden(err) || errors.As(err, new(invalidSecretError))
}

// logError logs an error unless it repeats the previous one.
func (s *credentialSecret) logError(err error) {
	text := ""
	if err != nil {
		text = err.Error()
	}
	if text != "" && text != s.loggedError {
		s.owner.logger.Warn("cannot use BMC credentials Secret", "namespace", s.Namespace, "secret", s.Name, "err", err)
	}
	s.loggedError = text
}

// invalidSecretError says why a Secret does not hold usable BMC credentials.
type invalidSecretError string

func (e invalidSecretError) Error() string { return string(e) }

func (c *Credentials) readLogin(ctx context.Context, k model.Key) (login, error) {
	if problems := validation.IsDNS1123Subdomain(k.Name); problems != nil {
		return login{}, invalidSecretError("invalid Secret name: " + strings.Join(problems, "; "))
	}
	body, err := c.client.CoreV1().RESTClient().Get().Namespace(k.Namespace).Resource("secrets").Name(k.Name).
		SetHeader("Accept", "application/json").Stream(ctx)
	if err != nil {
		return login{}, err
	}
	defer func() { _ = body.Close() }()
	text, err := io.ReadAll(io.LimitReader(body, maxSecretSize+1))
	if err != nil {
		return login{}, err
	}
	if len(text) > maxSecretSize {
		return login{}, invalidSecretError(fmt.Sprintf("the Secret is larger than %d bytes", maxSecretSize))
	}
	var secret corev1.Secret
	if err := json.Unmarshal(text, &secret); err != nil {
		return login{}, invalidSecretError("the response is not valid JSON")
	}
	return parseLogin(&secret)
}

func parseLogin(secret *corev1.Secret) (login, error) {
	found, err := vmpolicy.VMLogin(secret)
	if err != nil {
		return login{}, invalidSecretError("the Secret " + err.Error())
	}
	password, err := auth.PlainPassword(found.Password)
	if err != nil {
		return login{}, invalidSecretError(err.Error())
	}
	return login{auth.UserName(found.Username), password, auth.PasswordWarning(found.Password)}, nil
}

func (c *Credentials) markSuspected(keys []model.Key) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, k := range keys {
		if s := c.secrets[k]; s != nil {
			s.suspected.Store(true)
		}
	}
}

// pollSecrets reads the Secrets that are due.
func (c *Credentials) pollSecrets(ctx context.Context) {
	due := make(chan *credentialSecret)
	var wg sync.WaitGroup
	for range maxConcurrentReads {
		wg.Go(func() {
			for s := range due {
				_ = s.reread(ctx) // fails only when ctx ends
			}
		})
	}
	for _, s := range c.dueSecrets() {
		due <- s
	}
	close(due)
	wg.Wait()
	c.flush()
}

// dueSecrets returns the Secrets to read in this tick, active ones first.
func (c *Credentials) dueSecrets() []*credentialSecret {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.now().UnixNano()
	var active, idle []*credentialSecret
	for _, s := range c.secrets {
		read := s.readAt.Load()
		age := time.Duration(now - read)
		switch {
		case read == 0, s.suspected.Load() && age >= suspectPollInterval, age >= pollInterval && now-s.usedAt.Load() < int64(idleAfter):
			active = append(active, s)
		case age >= pollInterval:
			idle = append(idle, s)
		}
	}
	return append(leastRecentlyRead(active, maxActiveReads), leastRecentlyRead(idle, maxIdleReads)...)
}

func leastRecentlyRead(secrets []*credentialSecret, limit int) []*credentialSecret {
	slices.SortFunc(secrets, func(a, b *credentialSecret) int { return cmp.Compare(a.readAt.Load(), b.readAt.Load()) })
	return secrets[:min(len(secrets), limit)]
}
