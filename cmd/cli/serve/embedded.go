package serve

import (
	"context"
	"log/slog"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Embedded replaces the flags and environment of a server inside a test process. It is zero in production.
type Embedded struct {
	Cluster   *rest.Config
	Namespace string
	Logger    *slog.Logger
	Accounts  []auth.Account   // added to the configured users
	ConfigDir string           // replaces os.UserConfigDir
	Now       func() time.Time // the clock for authentication
	// These hooks see the wired options just before use.
	EditBackend func(*kubevirt.Options)
	EditService func(*redfish.Options)
}

// RunEmbedded runs the same server as the command serve until ctx is done or a client resets the manager.
func RunEmbedded(ctx context.Context, factory cmdutil.Factory, c *config.Config, e Embedded) error {
	s := process{Factory: factory}.newServer(e.Logger)
	s.config = c
	s.embedded = e
	_, err := s.run(ctx, &hostingCluster{config: e.Cluster, namespace: e.Namespace})
	return err
}
