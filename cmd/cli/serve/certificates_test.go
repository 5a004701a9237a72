package serve

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestGeneratedCertificateHasTheConfiguredHosts(t *testing.T) {
	n := certificateNames(&hostingCluster{namespace: "bmc"}, []string{"bmc.example.test", "192.0.2.7"})
	require.Subset(t, n.DNS, []string{"bmc.example.test", "kubevirt-redfish.bmc.svc"})
	require.Contains(t, n.IPs, netip.MustParseAddr("192.0.2.7"))
}
