package targetcluster

import (
	"fmt"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// balancerConfig has the health check and the timeouts that kubeadm's notes on high availability recommend.
const balancerConfig = `global
  maxconn 200
listen apiservers
  bind %s
  mode tcp
  balance roundrobin
  retries 1
  option redispatch
  option httpchk GET /healthz
  timeout connect 5s
  timeout client 35s
  timeout server 35s
  timeout check 10s
`

// StartBalancer runs the program haproxy at address, in front of API servers, until the test ends.
func StartBalancer(t testing.TB, haproxy, address string, apiServers []string) *harness.Process {
	t.Helper()
	config := fmt.Appendf(nil, balancerConfig, address)
	for i, server := range apiServers {
		config = fmt.Appendf(config, "  server member-%d %s check check-ssl verify none\n", i, server)
	}
	return harness.Host().Start(t, haproxy, "-db", "-f", harness.File(t, string(config)))
}
