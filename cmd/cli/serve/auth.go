package serve

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// authStack holds the components that authenticate clients.
type authStack struct {
	authenticator *auth.Authenticator
	sessions      *auth.Sessions
	accounts      *auth.Accounts
	credentials   *kubevirt.Credentials
	identities    *kubevirt.Identities // nil unless Kubernetes login is enabled
	runners       []func(context.Context)
	synced        []func() bool // each reports whether a store has been loaded
}

// newAuthStack stores sessions and created accounts in the server's namespace. Without one, sessions stay in memory and
// only configured accounts exist.
func (s *server) newAuthStack(h *hostingCluster) (*authStack, error) {
	options := auth.SessionOptions{Store: s.sessions, OnError: func(err error) {
		s.logger.Warn("failed to update stored sessions; will retry", "err", err)
	}}
	var accountStore auth.AccountStore
	a := &authStack{}
	client, err := kubernetes.NewForConfig(withAuthRateLimit(h.config))
	if err != nil {
		return nil, fmt.Errorf("failed to create API client: %w", err)
	}
	if h.namespace != "" {
		sessions := kubevirt.NewSessions(client, h.namespace, s.logger)
		accounts := kubevirt.NewAccounts(client, h.namespace, s.logger)
		options.Store, options.Lag, accountStore = sessions, kubevirt.SessionLag, accounts
		a.runners = append(a.runners, sessions.Run, accounts.Run)
		a.synced = append(a.synced, sessions.HasSynced, accounts.HasSynced)
	}
	a.sessions = auth.NewSessions(options)
	a.runners = append(a.runners, a.sessions.Run)
	a.credentials = kubevirt.NewCredentials(client, h.namespace, s.logger, s.embedded.Now)
	a.runners = append(a.runners, a.credentials.Run)
	a.synced = append(a.synced, a.credentials.HasSynced)
	authOptions := auth.Options{Sessions: a.sessions, Machines: a.credentials, Addressed: redfish.Addressed, Now: s.embedded.Now}
	if identities := s.config.Authentication.Kubernetes; identities.Enabled {
		a.identities = kubevirt.NewIdentities(client, identities.Audiences, s.embedded.Now)
		authOptions.Identities = a.identities
	}
	a.authenticator, err = auth.NewAuthenticator(authOptions)
	if err != nil {
		return nil, fmt.Errorf("accounts: %w", err)
	}
	a.accounts = auth.NewAccounts(a.authenticator, accountStore, func(err error) {
		s.logger.Error("failed to load a stored account", "err", err)
	})
	return a, nil
}

// The client-go default of 5 QPS would delay logins.
const (
	authQPS   = 100
	authBurst = 200
)

func withAuthRateLimit(config *rest.Config) *rest.Config {
	limited := rest.CopyConfig(config)
	limited.QPS, limited.Burst = authQPS, authBurst
	return limited
}

// simulatedNamespace is the server's namespace in the simulator.
const simulatedNamespace = "kubevirt-redfish"

func ensureNamespace(ctx context.Context, config *rest.Config) error {
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("simulator: %w", err)
	}
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: simulatedNamespace}}
	_, err = client.CoreV1().Namespaces().Create(ctx, namespace, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("simulator: %w", err)
	}
	return nil
}
