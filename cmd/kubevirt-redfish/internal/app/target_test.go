package app

import (
	"net/netip"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
)

// Who gives no cluster, or a wrong file for one, is told which of the two it is.
func TestWhyThereIsNoClusterIsSaid(t *testing.T) {
	mine := clientcmd.RecommendedHomeFile // as the process began, whatever HOME is now
	clientcmd.RecommendedHomeFile = filepath.Join(t.TempDir(), "config")
	t.Cleanup(func() { clientcmd.RecommendedHomeFile = mine })
	t.Setenv("KUBECONFIG", "")
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	_, _, err := clusterConfig("")
	require.EqualError(t, err, "no cluster to connect to: this is no pod of one, and there is no kubeconfig")
	absent := filepath.Join(t.TempDir(), "absent")
	_, _, err = clusterConfig(absent)
	require.ErrorContains(t, err, "kubeconfig "+absent+": ")
}

func TestGeneratedCertificateHasTheConfiguredHosts(t *testing.T) {
	n := names(&target{namespace: "bmc"}, []string{"bmc.example.test", "192.0.2.7"})
	require.Subset(t, n.DNS, []string{"bmc.example.test", "kubevirt-redfish.bmc.svc"})
	require.Contains(t, n.IPs, netip.MustParseAddr("192.0.2.7"))
}
