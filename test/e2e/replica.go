package e2e

import (
	"testing"
	"time"

	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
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
    - {username: ` + string(Admin) + `, password: ` + Password + `, role: Administrator, chassis: ["*"]}
datavolume:
  sources: {networks: [127.0.0.1/32]}
`

// ReplicaNamespace is where replicas keep their sessions and key pair.
const ReplicaNamespace = "default"

// Replica is a server process for a fleet from sim.Generate. It logs only warnings and errors.
type Replica struct {
	*harness.Process
	Client
	// Metrics and Profiles are the base URLs of /metrics and /debug/pprof.
	Metrics, Profiles string
}

// ReplicaFlags writes a replica's files and returns the flags of the serve command that use them.
func ReplicaFlags(t testing.TB, cluster *rest.Config) []string {
	t.Helper()
	return []string{"--config", harness.File(t, replicaConfig), "--kubeconfig", harness.KubeconfigFile(t, cluster), "--namespace", ReplicaNamespace}
}

// StartReplica starts a replica and waits until it is ready.
func StartReplica(t testing.TB, cluster *rest.Config) *Replica {
	t.Helper()
	profiles := harness.FreeAddress(t)
	server := harness.Product(t).Serve(t, []string{"LOG_LEVEL=warn", "KUBEVIRT_REDFISH_METRICS_PPROF=" + profiles}, ReplicaFlags(t, cluster)...)
	client := server.KeepAlive(t).HTTP
	client.Timeout = time.Minute
	return &Replica{
		Process: server.Process, Metrics: server.Metrics.URL, Profiles: "http://" + profiles,
		Client: Client{URL: server.URL, HTTP: client},
	}
}
