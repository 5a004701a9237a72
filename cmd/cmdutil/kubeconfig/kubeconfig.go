// Package kubeconfig finds the cluster that a command works on, through kubectl's flags.
package kubeconfig

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"os"
	"strings"
	"time"

	"github.com/spf13/pflag"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// ErrNotFound means that there is neither a kubeconfig nor a pod's service account.
var ErrNotFound = errors.New("no cluster to connect to: not running in a pod, and no kubeconfig found")

var inClusterConfig = rest.InClusterConfig // tests replace it

// Flags selects a cluster and an identity. All fields are optional.
type Flags struct {
	Path, Context string
	// User and Groups are impersonated.
	User   string
	Groups []string
	// Timeout is the command's --timeout, or 0. [Flags.AddTo] does not register it.
	Timeout time.Duration
	// PreferPod puts the pod's service account before $KUBECONFIG and ~/.kube/config. It is for the server and the
	// controller, which belong to the cluster that runs them.
	PreferPod bool
}

// AddTo registers --kubeconfig, --context, --as and --as-group.
func (f *Flags) AddTo(flags *pflag.FlagSet) {
	flags.StringVar(&f.Path, "kubeconfig", "",
		"Use this kubeconfig `FILE`. The default is $KUBECONFIG or ~/.kube/config, or else the pod's service account."+
			" serve and controller prefer the service account.")
	flags.StringVar(&f.Context, "context", "", "Use the kubeconfig context with this `NAME` instead of the current one.")
	flags.StringVar(&f.User, "as", "", "Impersonate this Kubernetes `USER`.")
	flags.StringArrayVar(&f.Groups, "as-group", nil, "Impersonate this Kubernetes `GROUP`. You can repeat the flag.")
}

// loader reads the kubeconfig by kubectl's rules.
func (f *Flags) loader() clientcmd.ClientConfig {
	rules := clientcmd.NewDefaultClientConfigLoadingRules()
	rules.ExplicitPath = f.Path
	return clientcmd.NewNonInteractiveDeferredLoadingClientConfig(rules, &clientcmd.ConfigOverrides{
		// Without a default server, the loader ignores the namespace of a context that has no cluster.
		ClusterDefaults: clientcmd.ClusterDefaults,
		CurrentContext:  f.Context,
		AuthInfo:        clientcmdapi.AuthInfo{Impersonate: f.User, ImpersonateGroups: f.Groups},
	})
}

// Contexts returns the names of the kubeconfig's contexts, or none if it cannot be read.
func (f *Flags) Contexts() (names []string) {
	file, _ := f.loader().RawConfig()
	for name := range file.Contexts {
		names = append(names, name)
	}
	return names
}

// Cluster is the result of [Flags.Load].
type Cluster struct {
	Config *rest.Config
	// Context is the name of the kubeconfig context. It is empty if InPod.
	Context string
	// Namespace is the one that kubectl would use by default.
	Namespace string
	// InPod reports that Config is the pod's service account.
	InPod bool
}

// Load chooses the cluster as kubectl does: the pod's service account is used only if the kubeconfig selects no server.
// Unlike kubectl, it never falls back on localhost:8080, nor on the pod's cluster if Path or Context is set.
func (f *Flags) Load(env func(string) (string, bool)) (*Cluster, error) {
	if f.User == "" && len(f.Groups) > 0 {
		return nil, errors.New("--as-group requires --as")
	}
	if f.PreferPod {
		if pod := f.fromPod(); pod != nil {
			return pod, nil
		}
	}
	c, err := f.fromKubeconfig()
	if _, hasNoServer := errors.AsType[noServerError](err); hasNoServer {
		if pod := f.fromPod(); pod != nil {
			return pod, nil
		}
	}
	path, _ := env(clientcmd.RecommendedConfigPathEnvVar)
	switch {
	case err == nil:
		return c, nil
	case f.Path != "":
		return nil, fmt.Errorf("kubeconfig %s: %w", f.Path, err)
	case path != "":
		return nil, fmt.Errorf("no cluster to connect to: $KUBECONFIG is %s: %w", path, err)
	case errors.Is(err, errEmpty) && f.Context == "":
		return nil, ErrNotFound
	default:
		return nil, fmt.Errorf("no cluster to connect to: %w", err)
	}
}

// fromPod returns nil outside a pod, or if the flags ask for a kubeconfig. It replaces client-go's own fallback, which
// drops --as and does not tell that it was taken.
func (f *Flags) fromPod() *Cluster {
	config, err := inClusterConfig()
	if err != nil || f.Path != "" || f.Context != "" {
		return nil
	}
	config.Impersonate = rest.ImpersonationConfig{UserName: f.User, Groups: f.Groups}
	namespace, _, _ := f.loader().Namespace() // a pod needs no valid kubeconfig
	return &Cluster{Config: config, Namespace: cmp.Or(namespace, metav1.NamespaceDefault), InPod: true}
}

// noServerError means that the kubeconfig is valid, but selects no server.
type noServerError string

func (e noServerError) Error() string { return string(e) }

const errEmpty = noServerError("the kubeconfig is missing or empty")

// fromKubeconfig requires a context with a server. Without one, the loader would fall back on localhost:8080 or the pod's cluster.
func (f *Flags) fromKubeconfig() (*Cluster, error) {
	loader := f.loader()
	file, err := loader.RawConfig()
	if err != nil {
		return nil, err
	}
	c := &Cluster{Context: cmp.Or(f.Context, file.CurrentContext)}
	switch selected := file.Contexts[c.Context]; {
	case len(file.Contexts) == 0 && len(file.Clusters) == 0 && file.CurrentContext == "":
		return nil, errEmpty
	case c.Context == "":
		return nil, noServerError("no current context is set; use --context")
	case selected == nil:
		return nil, fmt.Errorf("context %q does not exist", c.Context)
	case file.Clusters[selected.Cluster] == nil:
		return nil, noServerError(fmt.Sprintf("context %q has no server", c.Context))
	case file.Clusters[selected.Cluster].Server == "":
		return nil, fmt.Errorf("cluster %q has no server", selected.Cluster)
	}
	if c.Config, err = loader.ClientConfig(); err != nil {
		return nil, err
	}
	c.Namespace, _, err = loader.Namespace()
	return c, err
}

// String names the API server, without credentials, and how it was chosen.
func (c *Cluster) String() string {
	server := c.Config.Host
	if u, err := url.Parse(server); err == nil && u.User != nil {
		u.User = nil
		server = u.String()
	}
	if c.InPod {
		return server + " (the pod's service account)"
	}
	return fmt.Sprintf("%s (context %q)", server, c.Context)
}

// PodNamespace returns the namespace of this process, or "" outside a pod.
func PodNamespace() string {
	text, _ := os.ReadFile("/var/run/secrets/kubernetes.io/serviceaccount/namespace")
	return strings.TrimSpace(string(text))
}
