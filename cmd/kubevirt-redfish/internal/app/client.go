package app

import (
	"cmp"
	"fmt"
	"time"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// Connect returns a client for interactive commands. Requests, including watches, time out after a minute.
func (a App) Connect(kubeconfig string) (client.WithWatch, error) {
	config, _, err := clusterConfig(kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("%w (use --kubeconfig)", err)
	}
	config.UserAgent, config.Timeout, config.QPS, config.WarningHandler = a.userAgent(), time.Minute, -1, rest.NoWarnings{}
	ctrllog.SetLogger(logr.Discard())
	c, err := client.NewWithWatch(config, client.Options{Scheme: hosting.Scheme()})
	if err != nil {
		return nil, fmt.Errorf("failed to connect to the cluster: %w", err)
	}
	return c, nil
}

// Namespace returns the namespace that kubectl would use by default.
func (App) Namespace(kubeconfig string) string {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = kubeconfig
	namespace, _, _ := clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{}).Namespace() // Connect reports errors
	return cmp.Or(namespace, metav1.NamespaceDefault)
}
