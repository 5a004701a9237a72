package sim_test

import (
	"io"
	"net"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	kvcorev1 "kubevirt.io/client-go/kubevirt/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// console connects to node-0 with KubeVirt's client.
func (c cluster) console(t *testing.T, subresource string) (net.Conn, error) {
	t.Helper()
	stream, err := kvcorev1.AsyncSubresourceHelper(c.RESTConfig(), "virtualmachineinstances", "cp1", "node-0", subresource, nil)
	if err != nil {
		return nil, err
	}
	conn := stream.AsConn()
	t.Cleanup(func() { _ = conn.Close() })
	return conn, nil
}

func TestCloseEndsConsoles(t *testing.T) {
	for subresource, greeting := range map[string]string{"console": "Simulated", "vnc": "RFB"} {
		t.Run(subresource, func(t *testing.T) {
			c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
			conn, err := c.console(t, subresource)
			require.NoError(t, err)
			got := make([]byte, len(greeting))
			_, err = io.ReadFull(conn, got)
			require.NoError(t, err)
			require.Equal(t, greeting, string(got))
			c.Close()
			_, err = io.ReadAll(conn)
			require.ErrorContains(t, err, "unexpected EOF")
		})
	}
}

func TestFaultsApplyToConsoles(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
	c.Faults().Add(sim.Rule{Resource: "virtualmachineinstances/console", Status: http.StatusServiceUnavailable, Times: 1})
	_, err := c.console(t, "console")
	var refused *kvcorev1.AsyncSubresourceError
	require.ErrorAs(t, err, &refused)
	require.Equal(t, http.StatusServiceUnavailable, refused.StatusCode)
	_, err = c.console(t, "console")
	require.NoError(t, err)
}
