package app

import (
	"net/netip"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"
)

func TestMissingAndInvalidKubeconfigErrorsDiffer(t *testing.T) {
	original := clientcmd.RecommendedHomeFile // set at startup, so changing HOME has no effect
	clientcmd.RecommendedHomeFile = filepath.Join(t.TempDir(), "config")
	t.Cleanup(func() { clientcmd.RecommendedHomeFile = original })
	t.Setenv("KUBECONFIG", "")
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	_, _, err := clusterConfig("")
	require.EqualError(t, err, "no cluster to connect to: not running in a pod, and no kubeconfig found")
	absent := filepath.Join(t.TempDir(), "absent")
	_, _, err = clusterConfig(absent)
	require.ErrorContains(t, err, "kubeconfig "+absent+": ")
}

func TestGeneratedCertificateHasTheConfiguredHosts(t *testing.T) {
	n := certificateNames(&target{namespace: "bmc"}, []string{"bmc.example.test", "192.0.2.7"})
	require.Subset(t, n.DNS, []string{"bmc.example.test", "kubevirt-redfish.bmc.svc"})
	require.Contains(t, n.IPs, netip.MustParseAddr("192.0.2.7"))
}
