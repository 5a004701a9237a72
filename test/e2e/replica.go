package e2e

import (
	"crypto/tls"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
)

// replicaConfig exposes a fleet from sim.Generate to [Admin], and allows images on loopback.
const replicaConfig = `
system_id_convention: enhanced
chassis:
  - {name: fleet-0, namespace: fleet-0}
  - {name: fleet-1, namespace: fleet-1}
  - {name: fleet-2, namespace: fleet-2}
  - {name: fleet-3, namespace: fleet-3}
authentication:
  users:
    - {username: ` + string(Admin) + `, password: ` + Password + `, chassis: ["*"]}
datavolume:
  sources: {networks: [127.0.0.1/32]}
`

// ReplicaNamespace is where replicas keep their sessions and key pair.
const ReplicaNamespace = "default"

// Replica is a server process for a fleet from sim.Generate. It logs only warnings and errors.
type Replica struct {
	*Process
	Client
	// Metrics and Profiles are the base URLs of /metrics and /debug/pprof.
	Metrics, Profiles string
}

// ReplicaFlags writes a replica's files and returns the flags of the serve command that use them.
func ReplicaFlags(t testing.TB, cluster *rest.Config) []string {
	t.Helper()
	dir := t.TempDir()
	config, kubeconfig := filepath.Join(dir, "config.yaml"), filepath.Join(dir, "kubeconfig")
	require.NoError(t, os.WriteFile(config, []byte(replicaConfig), 0o600))
	require.NoError(t, clientcmd.WriteToFile(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"test": {Server: cluster.Host, CertificateAuthorityData: cluster.CAData}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"test": {Token: cluster.BearerToken}},
		Contexts:       map[string]*clientcmdapi.Context{"test": {Cluster: "test", AuthInfo: "test"}},
		CurrentContext: "test",
	}, kubeconfig))
	return []string{"--config", config, "--kubeconfig", kubeconfig, "--namespace", ReplicaNamespace}
}

// StartReplica starts a replica and waits until it is ready.
func StartReplica(t testing.TB, cluster *rest.Config) *Replica {
	t.Helper()
	profiles := FreeAddress(t)
	process, endpoint := Serving(t, []string{"LOG_LEVEL=warn", "KUBEVIRT_REDFISH_METRICS_PPROF=" + profiles}, ReplicaFlags(t, cluster)...)
	transport := &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, MaxIdleConnsPerHost: 100}
	t.Cleanup(transport.CloseIdleConnections)
	return &Replica{
		Process: process, Metrics: endpoint.Metrics, Profiles: "http://" + profiles,
		Client: Client{URL: endpoint.URL, HTTP: &http.Client{Transport: transport, Timeout: time.Minute}},
	}
}
