package kubevirt

import (
	"context"
	"net"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// freezableConn discards all traffic while frozen is set, but stays open.
type freezableConn struct {
	net.Conn
	frozen *atomic.Bool
}

func (c freezableConn) Read(b []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(b); err != nil || !c.frozen.Load() {
			return n, err
		}
	}
}

func (c freezableConn) Write(b []byte) (int, error) {
	if c.frozen.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

// waitForPower gives up before client-go's own health check, of 45 seconds, would end a silent connection.
func (b *Backend) waitForPower(t *testing.T, name string, want redfish.PowerState) {
	t.Helper()
	poll.Until(t, func() bool { return b.systemNamed(t, name).Describe().Power == want }, 40*time.Second, 20*time.Millisecond, "%s is not %q", name, want)
}

func TestOffIsNotReportedOverASilentConnection(t *testing.T) {
	t.Parallel()
	s := startCluster(t)
	var frozen atomic.Bool
	b, _ := s.startReplicaWith(t, MediaOptions{}, func(o *Options) {
		o.Config.Dial = func(ctx context.Context, network, address string) (net.Conn, error) {
			conn, err := new(net.Dialer).DialContext(ctx, network, address)
			if err != nil {
				return nil, err
			}
			return freezableConn{conn, &frozen}, nil
		}
	})
	other, _ := s.startReplica(t)
	b.waitForPower(t, "node-1", redfish.PowerOff)
	frozen.Store(true)
	other.resetVM(t, "node-1", redfish.ResetOn)
	b.waitForPower(t, "node-1", redfish.PowerUnknown)
	poll.Until(t, func() bool { return testutil.ToFloat64(b.metrics.apiUp) == 0 }, poll.Timeout, 20*time.Millisecond)
}

func TestOffIsNotReportedWithoutBothWatches(t *testing.T) {
	t.Parallel()
	for name, fault := range map[string]sim.Rule{
		"expired credentials": {Resource: "virtualmachineinstances", Status: http.StatusUnauthorized},
		"revoked permission":  {Resource: "virtualmachines", Deny: true},
		"hanging watch":       {Resource: "virtualmachineinstances", Verb: "watch", Latency: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := startCluster(t)
			b, _ := s.startReplica(t)
			b.waitForPower(t, "node-1", redfish.PowerOff)
			remove := s.Faults().Add(fault)
			poll.Until(t, func() bool {
				s.Faults().DropWatches(fault.Resource) // repeatedly, since the watch opens after the replica is ready
				return b.systemNamed(t, "node-1").Describe().Power == redfish.PowerUnknown
			}, poll.Timeout, 20*time.Millisecond)
			require.True(t, b.waitForNode0(t, (*model.Machine).IsActive).HasVM(), "reads go on")
			remove()
			b.waitForPower(t, "node-1", redfish.PowerOff)
		})
	}
}
