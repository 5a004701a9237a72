package kubevirt

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// stalledAPI is an API server that never responds, except to writes if acceptsWrites is set.
type stalledAPI struct{ acceptsWrites bool }

func (a stalledAPI) RoundTrip(r *http.Request) (*http.Response, error) {
	if a.acceptsWrites && r.Method != http.MethodGet {
		return &http.Response{StatusCode: http.StatusAccepted, Body: io.NopCloser(strings.NewReader(`{"metadata":{"resourceVersion":"1"}}`))}, nil
	}
	<-r.Context().Done()
	return nil, r.Context().Err()
}

func stalledResolver(ctx context.Context, _ string) ([]netip.Addr, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

// newSystem returns a stopped VM on a backend with the default timeouts. It uses no sockets, so it works under
// synctest.
func (a stalledAPI) newSystem(t *testing.T) *system {
	t.Helper()
	b, err := New(Options{
		Config: &rest.Config{Host: "http://api.invalid", Transport: confirmCache(a)}, Exposure: auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}),
		Logger: slog.New(slog.DiscardHandler), Metrics: prometheus.NewRegistry(), Media: MediaOptions{Sources: imagesource.Options{Resolve: stalledResolver}},
	})
	require.NoError(t, err)
	t.Cleanup(func() { b.reconciler.run(t.Context()) }) // the context has ended by then: this shuts the queues down
	m := modeltest.Machine(model.Halted, "ended")
	b.store.SetVM(m.Key, m.VM)
	return b.node0(t)
}

func TestResetWithoutAResponseEndsAtTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		start := time.Now()
		_, err := stalledAPI{}.newSystem(t).Reset(ctx, redfish.ResetOn)
		require.ErrorIs(t, err, redfish.ErrUnavailable)
		require.Equal(t, 100*time.Millisecond, time.Since(start))
	})
}

func TestAcceptedResetWaitsTwoSecondsForTheCache(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		_, err := stalledAPI{acceptsWrites: true}.newSystem(t).Reset(t.Context(), redfish.ResetOn)
		require.NoError(t, err)
		require.Equal(t, 2*time.Second, time.Since(start))
	})
}

func TestInsertWaitsLessThanASecondForTheImageSource(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := stalledAPI{acceptsWrites: true}.newSystem(t)
		s.backend.store.SetVolumesSynced("cp1", true)
		start := time.Now()
		_, err := s.InsertMedia(t.Context(), redfish.MediaCd, redfish.Medium{Image: "http://images.invalid/a.iso"})
		require.NoError(t, err)
		require.Equal(t, 800*time.Millisecond, time.Since(start))
	})
}
