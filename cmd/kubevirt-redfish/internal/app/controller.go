package app

import (
	"cmp"
	"context"
	"fmt"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Controller runs the controllers and the eviction webhook until ctx is done.
func (a App) Controller(ctx context.Context, o cli.ControllerOptions) error {
	logging, warnings := config.LoggingFrom(a.Env)
	logger, flush := newLogger(a.Err, logging)
	defer flush()
	(&server{logger: logger}).logWarnings(warnings)
	cluster, err := a.loadCluster(o.Cluster, func(text string) { logger.Warn(text) })
	if err != nil {
		return fmt.Errorf("%w (use --kubeconfig)", err)
	}
	if cluster.InPod {
		o.Namespace = cmp.Or(o.Namespace, podNamespace())
	}
	o.Namespace = cmp.Or(o.Namespace, markers.Product)
	libraries := logr.FromSlogHandler(errorHandler{logger.Handler(), ctx.Done()})
	klog.SetLoggerWithOptions(libraries, klog.ContextualLogger(true))
	ctrllog.SetLogger(libraries)
	o.Logger = logger
	logger.Info("controlling", "cluster", cluster.String(), "namespace", o.Namespace, "address", o.GuardListen, "metrics", o.MetricsListen, "version", a.Version)
	return controlplane.Run(ctx, cluster.Config, o.Options)
}
