package webui

import (
	"context"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// sessionTimeout limits a login through the proxy, and the logout at the end.
const sessionTimeout = 30 * time.Second

// sessions are the open ones that the command has started, or that a browser has started through the proxy.
type sessions struct {
	client *bmcclient.Client

	mu   sync.Mutex
	open []bmcclient.Session

	// logins is read-locked during each login, so that endAll waits for its result.
	logins   sync.RWMutex
	hasEnded bool
}

func (s *sessions) add(session bmcclient.Session) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open = append(s.open, session)
}

func (s *sessions) remove(path string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open = slices.DeleteFunc(s.open, func(session bmcclient.Session) bool { return session.Path == path })
}

func isSessionRequest(r *http.Request) bool {
	return strings.HasPrefix(path.Clean(r.URL.Path), bmcclient.SessionsPath)
}

// finishLogins keeps Ctrl-C from cancelling a login, which the server might complete without telling anyone the token.
func (s *sessions) finishLogins(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost || !isSessionRequest(r) {
			next.ServeHTTP(w, r)
			return
		}
		s.logins.RLock()
		defer s.logins.RUnlock()
		if s.hasEnded {
			writeError(w, http.StatusServiceUnavailable, "The command has ended.")
			return
		}
		ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), sessionTimeout)
		defer cancel()
		next.ServeHTTP(w, r.WithContext(ctx))
	})
}

// observe records a login or a logout before the browser learns of it.
func (s *sessions) observe(response *http.Response) error {
	if token := response.Header.Get(bmcclient.TokenHeader); token != "" {
		s.add(bmcclient.Session{Path: response.Header.Get("Location"), Token: token})
	}
	if response.Request.Method == http.MethodDelete && response.StatusCode == http.StatusNoContent {
		s.remove(response.Request.URL.Path)
	}
	return nil
}

// endAll logs out even if ctx is done. Its error names each session that may still be open.
func (s *sessions) endAll(ctx context.Context) error {
	s.logins.Lock()
	defer s.logins.Unlock()
	s.hasEnded = true
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), sessionTimeout)
	defer cancel()
	s.mu.Lock()
	defer s.mu.Unlock()
	var remaining []string
	var cause error
	for _, session := range s.open {
		if err := s.client.CloseSession(ctx, session); err != nil {
			remaining, cause = append(remaining, path.Base(session.Path)), err
		}
	}
	if cause != nil {
		return fmt.Errorf("failed to log out, so these sessions may last until they time out: %s: %w", strings.Join(remaining, ", "), cause)
	}
	return nil
}
