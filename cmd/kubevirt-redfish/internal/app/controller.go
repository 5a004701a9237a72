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

// Controller runs the controllers and the eviction guard until ctx ends. It returns nil after an orderly end.
func (p Programs) Controller(ctx context.Context, o cli.ControllerOptions) error {
	cluster, here, err := clusterConfig(o.Kubeconfig)
	if err != nil {
		return fmt.Errorf("%w (use --kubeconfig)", err)
	}
	cluster.UserAgent = p.userAgent()
	if here {
		o.Namespace = cmp.Or(o.Namespace, podNamespace())
	}
	o.Namespace = cmp.Or(o.Namespace, markers.Product)
	logging, warnings := config.LoggingFrom(p.Env)
	logger, flush := newLogger(p.Err, logging)
	defer flush()
	(&serving{logger: logger}).warn(warnings)
	libraries := logr.FromSlogHandler(errorsAlone{logger.Handler(), ctx.Done()})
	klog.SetLoggerWithOptions(libraries, klog.ContextualLogger(true))
	ctrllog.SetLogger(libraries)
	o.Logger = logger
	logger.Info("controlling", "namespace", o.Namespace, "address", o.GuardListen, "metrics", o.MetricsListen, "version", p.Version)
	return controlplane.Run(ctx, cluster, o.Options)
}
