package targetcluster

import (
	"net"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Member is the control plane of one node.
type Member struct {
	Name string
	// [Cluster.Repair] replaces a process that has exited.
	Etcd, APIServer   *harness.Process
	controllerManager *harness.Process

	cluster          *Cluster
	node             Node
	stopKubelet      func()
	host, apiAddress string
	// The API server and the tests use etcdURL, which needs no certificate. The etcd pod shows only advertisedURL.
	etcdURL, advertisedURL, peerURL string
	dataDir                         string
}

func newMember(c *Cluster, node Node, host string) *Member {
	freeAddress := func() string {
		_, port, _ := strings.Cut(harness.FreeAddress(c.t), ":")
		return net.JoinHostPort(host, port)
	}
	return &Member{
		Name: node.Name, cluster: c, node: node, host: host, dataDir: c.t.TempDir(), apiAddress: freeAddress(),
		etcdURL: "http://" + freeAddress(), advertisedURL: "https://" + freeAddress(), peerURL: "http://" + freeAddress(),
	}
}

// Kubeconfig returns the path of an administrator's kubeconfig that leads to the member's own API server.
func (m *Member) Kubeconfig() string { return m.cluster.kubeconfigFor(m.apiAddress) }

// Others returns the rest of the cluster.
func (m *Member) Others() []*Member {
	return slices.DeleteFunc(slices.Clone(m.cluster.Members), func(other *Member) bool { return other == m })
}

func isRunning(p *harness.Process) bool { return p != nil && !p.HasExited() }

func (m *Member) startProcesses() {
	if !isRunning(m.Etcd) {
		m.startEtcd("new") // ignored if it has data
	}
	if !isRunning(m.APIServer) {
		m.startAPIServer()
	}
	if !isRunning(m.controllerManager) {
		m.startControllerManager()
	}
}

func (m *Member) startEtcd(clusterState string) {
	c := m.cluster
	var peers []string
	for _, peer := range c.Members {
		peers = append(peers, peer.Name+"="+peer.peerURL)
	}
	m.Etcd = m.start("etcd", "--name="+m.Name, "--data-dir="+m.dataDir, "--unsafe-no-fsync", "--log-level=error",
		"--listen-client-urls="+m.etcdURL+","+m.advertisedURL, "--advertise-client-urls="+m.advertisedURL,
		"--client-cert-auth", "--trusted-ca-file="+c.etcdCertificate, "--cert-file="+c.etcdCertificate, "--key-file="+c.etcdKey,
		"--listen-peer-urls="+m.peerURL, "--initial-advertise-peer-urls="+m.peerURL,
		"--initial-cluster="+strings.Join(peers, ","), "--initial-cluster-state="+clusterState)
}

func (m *Member) startAPIServer() {
	c := m.cluster
	host, port, _ := strings.Cut(m.apiAddress, ":")
	certificate := harness.File(c.t, string(c.certificate))
	key := harness.File(c.t, string(c.key))
	m.APIServer = m.start("kube-apiserver", "--etcd-servers="+m.etcdURL,
		"--bind-address="+host, "--advertise-address="+host, "--secure-port="+port,
		"--endpoint-reconciler-type=none", "--service-cluster-ip-range=127.96.0.0/16",
		"--authorization-mode=RBAC", "--token-auth-file="+harness.File(c.t, c.token+",admin,admin,system:masters\n"),
		"--tls-cert-file="+certificate, "--tls-private-key-file="+key,
		"--service-account-issuer=https://kubernetes.default.svc", "--service-account-key-file="+certificate, "--service-account-signing-key-file="+key)
}

func (m *Member) startControllerManager() {
	c := m.cluster
	m.controllerManager = m.start("kube-controller-manager", "--kubeconfig="+m.Kubeconfig(), "--secure-port=0",
		"--controllers=nodelifecycle,serviceaccount-token", "--service-account-private-key-file="+harness.File(c.t, string(c.key)))
}

// start runs one of the lab's programs under the member's host name, which Kubernetes puts into its Leases.
func (m *Member) start(args ...string) *harness.Process {
	t := m.cluster.t
	programs, err := harness.LabPrograms()
	require.NoError(t, err)
	withHostname := []string{"--map-root-user", "--uts", "sh", "-c", `hostname "$0" && exec "$@"`, m.Name, filepath.Join(programs, "controlplane")}
	return harness.Isolated(t).Start(t, "unshare", append(withHostname, args...)...)
}
