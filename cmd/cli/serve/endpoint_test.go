package serve

import (
	"net"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestListenErrorNamesTheSetting(t *testing.T) {
	var config net.ListenConfig
	first, err := config.Listen(t.Context(), "tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = first.Close() })
	taken := first.Addr().String()
	_, err = listen(t.Context(), taken, redfishSetting)
	require.ErrorContains(t, err, "failed to listen on "+taken+" (--listen, or server.host and server.port): ")
	require.ErrorContains(t, err, "address already in use")
	_, err = listen(t.Context(), taken, metricsSetting)
	require.ErrorContains(t, err, "(--metrics-listen, or metrics.listen): ")
}
