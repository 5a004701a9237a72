package kubevirt

import (
	"cmp"
	"context"
	"io"
	"net/http"
	"net/netip"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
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
	return newInMemoryBackend(t, a, modeltest.Machine(model.Halted, "ended")).node0(t)
}

func TestResetWithoutAResponseEndsAtTheDeadline(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
		defer cancel()
		start := time.Now()
		_, _, err := stalledAPI{}.newSystem(t).Reset(ctx, redfish.ResetOn, nil)
		require.ErrorIs(t, err, redfish.ErrUnavailable)
		require.Equal(t, 100*time.Millisecond, time.Since(start))
	})
}

func TestAcceptedResetWaitsTwoSecondsForTheCache(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		_, _, err := stalledAPI{acceptsWrites: true}.newSystem(t).Reset(t.Context(), redfish.ResetOn, nil)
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
		require.Equal(t, 960*time.Millisecond, time.Since(start), "the probe and the dry run have timed out")
	})
}

func TestResetWarnsAfterWaitingForTheOtherMembers(t *testing.T) {
	const byDefault = 0
	for showTimeout, want := range map[time.Duration]time.Duration{byDefault: 2 * time.Second, time.Millisecond: 2 * time.Second, 3 * time.Second: 3 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			member := modeltest.Machine(model.Always, "running")
			member.VM.Labels = map[string]string{markers.Cluster: "prod"}
			b := newInMemoryBackend(t, stalledAPI{}, member)
			b.ShowTimeout = cmp.Or(showTimeout, b.ShowTimeout)
			start := time.Now()
			require.Contains(t, b.forceOffWarning(t, member), "other members is unknown")
			require.Equal(t, want, time.Since(start))
		})
	}
}
