package app

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"time"

	"github.com/google/uuid"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// target is the cluster that is served.
type target struct {
	config    *rest.Config
	simulated bool
	// namespace is our own when we run in the cluster, or simulate it; empty elsewhere.
	namespace string
	// pod is the one that this process runs in; zero outside of the cluster.
	pod types.NamespacedName
	// uuid names the cluster, and with it this service.
	uuid string
	// proxies are for importers, as environment.
	proxies map[string]string
	close   func()
}

// inCluster reports whether this process has a namespace in the real cluster that it serves.
func (t *target) inCluster() bool { return t.namespace != "" && !t.simulated }

// media is how images are imported into the cluster. The simulator imports from this machine.
func (t *target) media(c *config.Config) kubevirt.MediaOptions {
	opts := c.Media()
	opts.Sources.Policy.Loopback = t.simulated
	opts.Sources.Proxy = http.ProxyFromEnvironment
	opts.Importer.Proxy, opts.Importer.ServerPod = t.proxies, t.pod
	if t.simulated && opts.Importer.Image == "" {
		opts.Importer.Image = simulatedImage
	}
	return opts
}

// podNamespace is the one that this pod runs in; empty when it is not told.
func podNamespace() string {
	text, _ := os.ReadFile("/var/run/secrets/kubernetes.io/serviceaccount/namespace")
	return strings.TrimSpace(string(text))
}

// target is the cluster that the flags name: the simulator, a kubeconfig, the cluster that we run in, else the
// default kubeconfig.
func (s *serving) target(ctx context.Context) (*target, error) {
	if s.options.Simulate {
		return s.simulator(ctx)
	}
	t := &target{proxies: proxies(s.Env), close: func() {}}
	config, here, err := clusterConfig(s.options.Kubeconfig)
	switch {
	case err != nil && s.options.Kubeconfig == "":
		return nil, fmt.Errorf("%w (use --kubeconfig, or --simulate to try without one)", err)
	case err != nil:
		return nil, err
	}
	t.config = config
	if t.namespace = s.options.Namespace; here {
		t.pod.Namespace = podNamespace()
		t.pod.Name, _ = os.Hostname() // without it there is no default importer image
		t.namespace = cmp.Or(t.namespace, t.pod.Namespace)
	}
	t.config.UserAgent = s.userAgent()
	t.uuid = identify(ctx, t.config)
	return t, nil
}

// clusterConfig is how to reach the cluster of a kubeconfig; without one the cluster that this process runs in, else that of
// the default kubeconfig.
func clusterConfig(kubeconfig string) (config *rest.Config, here bool, err error) {
	if kubeconfig == "" {
		if config, err := rest.InClusterConfig(); err == nil {
			return config, true, nil
		}
	}
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = kubeconfig
	config, err = clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, nil).ClientConfig()
	switch {
	case err != nil && kubeconfig != "":
		return nil, false, fmt.Errorf("kubeconfig %s: %w", kubeconfig, err)
	case clientcmd.IsEmptyConfig(err):
		return nil, false, errors.New("no cluster to connect to: this is no pod of one, and there is no kubeconfig")
	case err != nil:
		return nil, false, fmt.Errorf("no cluster to connect to: %w", err)
	}
	return config, false, nil
}

// userAgent is how the program names itself to clusters.
func (p Programs) userAgent() string { return "kubevirt-redfish/" + p.Version }

func (s *serving) simulator(ctx context.Context) (*target, error) {
	fleet, err := readFleet(s.options.Fleet)
	if err != nil {
		return nil, err
	}
	cluster, err := startCluster(ctx, sim.Options{Fleet: fleet, Logger: s.logger}, s.options.ClusterOptions)
	if err != nil {
		return nil, err
	}
	config := cluster.RESTConfig()
	if err := makeNamespace(ctx, config); err != nil {
		cluster.Close()
		return nil, err
	}
	return &target{config: config, simulated: true, namespace: simulatedNamespace, uuid: identify(ctx, config), close: cluster.Close}, nil
}

// readFleet reads a fleet file; the sample when there is none.
func readFleet(path string) (sim.Fleet, error) {
	if path == "" {
		return sim.DefaultFleet(), nil
	}
	file, err := os.Open(path) //nolint:gosec // the path is the person's who starts the program
	if err != nil {
		return sim.Fleet{}, fmt.Errorf("fleet: %w", err)
	}
	defer func() { _ = file.Close() }() // only read
	fleet, err := sim.ParseFleet(file)
	if err != nil {
		return sim.Fleet{}, fmt.Errorf("fleet %s: %w", path, err)
	}
	return fleet.From(path), nil
}

// identifyTimeout bounds the look at the cluster's identity at the start, which must not keep it from starting.
const identifyTimeout = 3 * time.Second

// identify is a UUID that all replicas and restarts on one cluster agree on: made from that of the cluster's
// own namespace, or from its address where that may not be read.
func identify(ctx context.Context, config *rest.Config) string {
	ctx, cancel := context.WithTimeout(ctx, identifyTimeout)
	defer cancel()
	name := config.Host
	if client, err := kubernetes.NewForConfig(config); err == nil {
		if ns, err := client.CoreV1().Namespaces().Get(ctx, metav1.NamespaceSystem, metav1.GetOptions{}); err == nil {
			name = string(ns.UID)
		}
	}
	return uuid.NewSHA1(uuid.NameSpaceURL, []byte("kubevirt-redfish/"+name)).String()
}
