package targetcluster

import (
	"crypto/rand"
	"crypto/x509"
	"net"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

// Programs are the paths of what the lab does not build.
type Programs struct{ HAProxy, Etcdctl string }

// Cluster is a running target cluster. Its processes belong to the test that started it, also those that a subtest restarts.
type Cluster struct {
	Members []*Member
	// Kubeconfig is the path of the administrator's kubeconfig, which leads to the balancer.
	Kubeconfig string

	t        testing.TB
	programs Programs
	address  string
	execHook atomic.Pointer[ExecHook]
	balancer *harness.Process
	token    string
	// The API servers share a self-signed certificate, whose key also signs the tokens of service accounts.
	certificate, key []byte
	// etcd has another one for the URLs that it advertises, and requires it of their clients. These are paths.
	etcdCertificate, etcdKey string
}

// Start runs a member for each node until the test ends.
func Start(t testing.TB, programs Programs, nodes ...Node) *Cluster {
	t.Helper()
	c := &Cluster{t: t, programs: programs, address: harness.FreeAddress(t), token: rand.Text()}
	c.InterceptExec(func(_ []string, run func() error) error { return run() })
	hosts := []net.IP{net.IPv4(127, 0, 0, 1)}
	for i, node := range nodes {
		host := net.IPv4(127, 0, 0, byte(2+i))
		hosts = append(hosts, host)
		c.Members = append(c.Members, newMember(c, node, host.String()))
	}
	c.createCertificates(hosts)
	c.Kubeconfig = c.kubeconfigFor(c.address)
	c.Repair(t)
	for _, m := range c.Members {
		m.startKubelet(t)
	}
	return c
}

func (c *Cluster) createCertificates(hosts []net.IP) {
	template := &x509.Certificate{IPAddresses: hosts, NotBefore: time.Now().Add(-time.Hour), NotAfter: time.Now().AddDate(0, 0, 1)}
	c.certificate, c.key = pki.SelfSigned(c.t, template)
	certificate, key := pki.SelfSigned(c.t, template)
	c.etcdCertificate = harness.File(c.t, string(certificate))
	c.etcdKey = harness.File(c.t, string(key))
}

// Repair starts every process that does not run, and waits until all API servers are ready.
func (c *Cluster) Repair(t testing.TB) {
	t.Helper()
	harness.Eventually(t, func() bool {
		for _, m := range c.Members {
			m.startProcesses()
		}
		return !slices.ContainsFunc(c.Members, func(m *Member) bool { return !c.isReady(t, m.apiAddress) })
	}, "the API servers do not become ready")
	if !isRunning(c.balancer) {
		c.startBalancer()
	}
	harness.Eventually(t, func() bool { return c.isReady(t, c.address) }, "the balancer does not become ready")
}

func (c *Cluster) startBalancer() {
	var apiServers []string
	for _, m := range c.Members {
		apiServers = append(apiServers, m.apiAddress)
	}
	c.balancer = StartBalancer(c.t, c.programs.HAProxy, c.address, apiServers)
}

// StopBalancer kills HAProxy.
func (c *Cluster) StopBalancer() { c.balancer.Kill() }

// ControllerManagerLeader returns the member whose controller manager would mark a node as not ready.
func (c *Cluster) ControllerManagerLeader(t testing.TB) *Member {
	t.Helper()
	lease := c.client(c.address).Get(t, "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-controller-manager")
	holder := lease.Body["spec"].(map[string]any)["holderIdentity"].(string)
	i := slices.IndexFunc(c.Members, func(m *Member) bool { return strings.HasPrefix(holder, m.Name+"_") })
	require.GreaterOrEqual(t, i, 0, "the holder %q is no member", holder)
	return c.Members[i]
}

// API returns the administrator's client, which uses the balancer.
func (c *Cluster) API() harness.Client { return c.client(c.address) }

func (c *Cluster) isReady(t testing.TB, address string) bool {
	return c.client(address).Try(t, "GET /readyz", nil).Status == http.StatusOK
}

func (c *Cluster) client(address string) harness.Client {
	return harness.Client{URL: "https://" + address, Header: http.Header{"Authorization": {"Bearer " + c.token}}}
}

func (c *Cluster) kubeconfigFor(address string) string {
	config := &rest.Config{Host: "https://" + address, BearerToken: c.token}
	config.CAData = c.certificate
	return harness.KubeconfigFile(c.t, config)
}
