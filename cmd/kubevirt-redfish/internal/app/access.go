package app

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

// access is who may log in and who has.
type access struct {
	authenticator *auth.Authenticator
	sessions      *auth.Sessions
	accounts      *auth.Accounts
	credentials   *kubevirt.Credentials
	identities    *kubevirt.Identities    // nil when those of the cluster may not log in
	run           []func(context.Context) // in the background
}

// newAccess keeps sessions and created accounts in our namespace of the cluster. Outside of a cluster sessions are those
// of this process, and there are no accounts but the configured ones.
func (s *serving) newAccess(t *target) (*access, error) {
	options := auth.SessionOptions{Store: s.sessions, OnError: func(err error) {
		s.logger.Warn("the last use of sessions could not be written; it is tried again", "err", err)
	}}
	var made auth.AccountStore
	a := &access{}
	client, err := kubernetes.NewForConfig(ofAccess(t.config))
	if err != nil {
		return nil, fmt.Errorf("cluster: %w", err)
	}
	if t.namespace != "" {
		sessions := kubevirt.NewSessions(client, t.namespace, s.logger)
		accounts := kubevirt.NewAccounts(client, t.namespace, s.logger)
		options.Store, options.Lag, made = sessions, kubevirt.SessionLag, accounts
		a.run = append(a.run, sessions.Run, accounts.Run)
	}
	a.sessions = auth.NewSessions(options)
	a.run = append(a.run, a.sessions.Run)
	a.credentials = kubevirt.NewCredentials(client, t.namespace, s.logger, nil)
	a.run = append(a.run, a.credentials.Run)
	callers := auth.Options{Sessions: a.sessions, Machines: a.credentials, Addressed: redfish.Addressed}
	if identities := s.config.Authentication.Kubernetes; identities.Enabled {
		a.identities = kubevirt.NewIdentities(client, identities.Audiences, nil)
		callers.Identities = a.identities
	}
	a.authenticator, err = auth.NewAuthenticator(callers)
	if err != nil {
		return nil, fmt.Errorf("accounts: %w", err)
	}
	a.accounts = auth.NewAccounts(a.authenticator, made, func(err error) {
		s.logger.Error("an account that a client made cannot be used", "err", err)
	})
	return a, nil
}

// Rate limit of calls for what callers may do, per second. The client library's default of 5 would make log-ins wait.
const (
	accessCalls = 100
	accessBurst = 200
)

// ofAccess gives the calls for what callers may do a rate limit of their own.
func ofAccess(config *rest.Config) *rest.Config {
	own := rest.CopyConfig(config)
	own.QPS, own.Burst = accessCalls, accessBurst
	return own
}

// simulatedNamespace is our own in a simulated cluster.
const simulatedNamespace = "kubevirt-redfish"

// makeNamespace makes our namespace in a simulated cluster, which the fleet may have already.
func makeNamespace(ctx context.Context, config *rest.Config) error {
	client, err := kubernetes.NewForConfig(config)
	if err != nil {
		return fmt.Errorf("simulator: %w", err)
	}
	space := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: simulatedNamespace}}
	_, err = client.CoreV1().Namespaces().Create(ctx, space, metav1.CreateOptions{})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return fmt.Errorf("simulator: %w", err)
	}
	return nil
}
