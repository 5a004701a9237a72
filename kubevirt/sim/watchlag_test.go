package sim

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// timedRecorder records when each watch event is written.
type timedRecorder struct {
	*httptest.ResponseRecorder
	written chan time.Time
}

func (r timedRecorder) Write(b []byte) (int, error) {
	for range strings.Count(string(b), "\n") {
		r.written <- time.Now()
	}
	return len(b), nil
}

func TestWatchLagDoesNotAccumulate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const lag, events = time.Second, 3
		st := store.New(clock.RealClock{})
		a := &api{store: st, users: newUsers(User{Name: DefaultUser, Token: "t"}), faults: newFaults(st), wallClock: clock.RealClock{}, log: slog.New(slog.DiscardHandler)}
		a.faults.Add(Rule{Resource: "configmaps", WatchLag: lag})
		r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/api/v1/configmaps?watch=true", nil)
		r.Header.Set("Authorization", "Bearer t")
		w := timedRecorder{httptest.NewRecorder(), make(chan time.Time, events)}
		go a.ServeHTTP(w, r)

		var created []time.Time
		for i := range events {
			time.Sleep(lag / 10)
			_, err := st.Create(resource.ConfigMaps, &store.Draft{Meta: metav1.ObjectMeta{Namespace: "n", Name: strconv.Itoa(i)}}, store.Options{})
			require.NoError(t, err)
			created = append(created, time.Now())
		}
		for _, at := range created {
			require.Equal(t, lag, (<-w.written).Sub(at))
		}
	})
}
