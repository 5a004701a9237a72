package kubevirt

import (
	"log/slog"

	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/media"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/secretstore"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/store"
)

// Options that the internal packages define.
type (
	// Convention selects the form of canonical system IDs.
	Convention = store.Convention
	// MediaOptions configures how virtual media images are imported. The zero value is usable.
	MediaOptions = media.Options
	// ChassisMediaOptions overrides [MediaOptions] for the VMs of a chassis.
	ChassisMediaOptions = media.ChassisOptions
	// ImporterOptions configures the built-in importer.
	ImporterOptions = media.ImporterOptions
)

const (
	// Enhanced IDs are "<namespace>.<name>".
	Enhanced = store.Enhanced
	// Legacy IDs are the VM's name, where that is unambiguous.
	Legacy = store.Legacy
	// SessionLag is how long a session change on one replica may take to reach the others.
	SessionLag = secretstore.SessionLag
)

// Stores that the replicas share through Secrets. Each watches its Secret while its Run method runs.
type (
	Accounts      = secretstore.Accounts
	Sessions      = secretstore.Sessions
	Subscriptions = secretstore.Subscriptions
	PairSecret    = secretstore.PairSecret
)

// NewAccounts returns the store for the accounts that clients create.
func NewAccounts(client kubernetes.Interface, namespace string, logger *slog.Logger) *Accounts {
	return secretstore.NewAccounts(client, namespace, logger)
}

// NewSessions returns the store for sessions.
func NewSessions(client kubernetes.Interface, namespace string, logger *slog.Logger) *Sessions {
	return secretstore.NewSessions(client, namespace, logger)
}

// NewSubscriptions returns the store for event subscriptions.
func NewSubscriptions(client kubernetes.Interface, namespace string, logger *slog.Logger) *Subscriptions {
	return secretstore.NewSubscriptions(client, namespace, logger)
}

// NewPairSecret returns the store for the generated TLS key pair.
func NewPairSecret(client kubernetes.Interface, namespace string, logger *slog.Logger) *PairSecret {
	return secretstore.NewPairSecret(client, namespace, logger)
}
