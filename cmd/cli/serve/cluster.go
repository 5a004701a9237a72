package serve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// hostingCluster is the cluster that is served.
type hostingCluster struct {
	config    *rest.Config
	simulator *sim.Server // nil for a real cluster
	sampleISO string      // its URL, with the simulator
	// namespace stores the server's state. It may be empty outside a cluster.
	namespace string
	// pod is the server's pod; zero outside a cluster.
	pod      types.NamespacedName
	uuid     string
	proxyEnv map[string]string
	close    func()
}

func (h *hostingCluster) simulated() bool { return h.simulator != nil }

// inCluster reports whether this process has a namespace in the real cluster that it serves.
func (h *hostingCluster) inCluster() bool { return h.namespace != "" && !h.simulated() }

// media returns the import options. The simulator may import from loopback.
func (h *hostingCluster) media(c *config.Config) kubevirt.MediaOptions {
	opts := mediaOptions(c)
	opts.Sources.Policy.Loopback = h.simulated()
	opts.Sources.Proxy = http.ProxyFromEnvironment
	opts.Importer.Proxy, opts.Importer.ServerPod = h.proxyEnv, h.pod
	if h.simulated() && opts.Importer.Image == "" {
		opts.Importer.Image = simulatedImage
	}
	return opts
}

func (s *server) newHostingCluster(ctx context.Context) (*hostingCluster, error) {
	if s.options.Simulate {
		return s.newSimulatedCluster(ctx)
	}
	h := &hostingCluster{proxyEnv: importerProxyEnv(s.Env), close: func() {}}
	flags := s.options.Cluster
	flags.PreferPod = true
	cluster, err := s.LoadCluster(flags)
	if errors.Is(err, kubeconfig.ErrNotFound) {
		return nil, fmt.Errorf("%w (use --kubeconfig, or --simulate to try without one)", err)
	} else if err != nil {
		return nil, err
	}
	s.logger.Info("using cluster", "cluster", cluster.String())
	h.config = cluster.Config
	if h.namespace = s.options.Namespace; cluster.InPod {
		h.pod.Namespace = kubeconfig.PodNamespace()
		h.pod.Name, _ = os.Hostname() // without it there is no default importer image
		h.namespace = cmp.Or(h.namespace, h.pod.Namespace)
	}
	h.uuid = serviceUUID(ctx, h.config)
	return h, nil
}

func (s *server) newSimulatedCluster(ctx context.Context) (*hostingCluster, error) {
	fleet, err := readFleet(s.options.Fleet)
	if err != nil {
		return nil, err
	}
	iso, err := serveSampleISO(ctx)
	if err != nil {
		return nil, err
	}
	cluster, err := startCluster(ctx, sim.Options{Fleet: fleet, Logger: s.logger}, s.options.simulatorOptions)
	if err != nil {
		return nil, err
	}
	config := cluster.RESTConfig()
	if err := ensureNamespace(ctx, config); err != nil {
		cluster.Close()
		return nil, err
	}
	return &hostingCluster{config: config, simulator: cluster, sampleISO: iso, namespace: simulatedNamespace, uuid: serviceUUID(ctx, config), close: cluster.Close}, nil
}

// readFleet returns the sample fleet if path is empty.
func readFleet(path string) (sim.Fleet, error) {
	if path == "" {
		return newSampleFleet()
	}
	file, err := os.Open(path) //nolint:gosec // the path comes from a flag
	if err != nil {
		return sim.Fleet{}, fmt.Errorf("fleet: %w", err)
	}
	defer func() { _ = file.Close() }()
	fleet, err := sim.ParseFleet(file)
	if err != nil {
		return sim.Fleet{}, fmt.Errorf("fleet %s: %w", path, err)
	}
	return fleet.From(path), nil
}

// uuidTimeout keeps a slow API server from blocking startup.
const uuidTimeout = 3 * time.Second

// serviceUUID returns a UUID that is stable across replicas and restarts. It derives from the UID of kube-system or, if
// that cannot be read, the API server address.
func serviceUUID(ctx context.Context, config *rest.Config) string {
	ctx, cancel := context.WithTimeout(ctx, uuidTimeout)
	defer cancel()
	name := config.Host
	if client, err := kubernetes.NewForConfig(config); err == nil {
		if ns, err := client.CoreV1().Namespaces().Get(ctx, metav1.NamespaceSystem, metav1.GetOptions{}); err == nil {
			name = string(ns.UID)
		}
	}
	return bmc.ServiceUUID(name)
}
