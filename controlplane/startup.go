package controlplane

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
)

// permissionRetry is short, because an upgrade may start the new pods a moment before it changes the roles.
const permissionRetry = 3 * time.Second

var healthz = http.HandlerFunc(func(http.ResponseWriter, *http.Request) {})

// awaitPermissions returns once the controller has its required permissions, or ctx has ended. Until then the replica
// is alive but not ready, so that an upgrade without the new roles leaves the old pods in service.
func awaitPermissions(ctx context.Context, checker *permission.Checker, listen string) error {
	isComplete := func(ctx context.Context) (bool, error) {
		err := checker.Check(ctx)
		if err != nil && ctx.Err() == nil {
			checker.Logger.Warn("permissions are unknown", "err", err)
		}
		return err == nil && len(checker.Missing()) == 0, nil
	}
	if complete, _ := isComplete(ctx); complete {
		return nil
	}
	ctx, stop := context.WithCancel(ctx)
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return serveUnready(ctx, checker, listen) })
	_ = wait.PollUntilContextCancel(ctx, permissionRetry, false, isComplete) // fails only when ctx ends
	stop()
	return group.Wait()
}

// serveUnready answers the probes in place of the manager, which cannot serve them without starting everything else.
func serveUnready(ctx context.Context, checker *permission.Checker, listen string) error {
	if listen == "0" { // turns the manager's server off
		return nil
	}
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", cmp.Or(listen, metricsserver.DefaultBindAddress))
	if err != nil {
		return fmt.Errorf("failed to serve health checks: %w", err)
	}
	mux := http.NewServeMux()
	mux.Handle("/healthz", healthz)
	mux.HandleFunc("/readyz", func(w http.ResponseWriter, _ *http.Request) {
		http.Error(w, cmp.Or(checker.Problem(), "the controller is checking its permissions"), http.StatusServiceUnavailable)
	})
	server := manager.Server{
		Name: "health", Listener: listener, ShutdownTimeout: new(10 * time.Second),
		Server: &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second},
	}
	return server.Start(ctx)
}
