package apply

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/validation"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

// fixture is a running Recorder and the API server that it writes to.
type fixture struct {
	corev1client.EventInterface
	*Recorder
	respond func(ctx context.Context, attempt int) error
	stop    func()
	log     strings.Builder

	namesMu sync.Mutex
	names   []string // of all attempts
}

func start(t *testing.T, respond func(ctx context.Context, attempt int) error) *fixture {
	t.Helper()
	f := &fixture{respond: respond}
	logger := slog.New(slog.NewTextHandler(&f.log, nil))
	f.Recorder = NewRecorder(f, kubeapi.NewPermissions(logger, prometheus.NewRegistry(), time.Now), logger)
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { f.Run(ctx) })
	f.stop = func() { cancel(); wg.Wait() }
	t.Cleanup(f.stop)
	return f
}

func (f *fixture) Events(string) corev1client.EventInterface { return f }

func (f *fixture) Create(ctx context.Context, e *corev1.Event, _ metav1.CreateOptions) (*corev1.Event, error) {
	f.namesMu.Lock()
	f.names = append(f.names, e.Name)
	attempt := len(f.names)
	f.namesMu.Unlock()
	return e, f.respond(ctx, attempt)
}

func (f *fixture) record(count int) {
	for range count {
		f.Record(Event{Namespace: "cp1", Name: "node-0", At: time.Now(), Audit: &audit.Entry{}})
	}
}

func distinct(names []string) int { return sets.New(names...).Len() }

func TestShutdownFlushesABurstOfEqualEvents(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := start(t, func(context.Context, int) error { time.Sleep(5 * time.Millisecond); return nil })
		f.record(3000)
		f.stop()
		require.Equal(t, 3000, distinct(f.names))
		require.Empty(t, f.log.String())
	})
}

func TestHangingAPIServerBlocksNeitherRecordNorShutdown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := start(t, func(ctx context.Context, _ int) error { <-ctx.Done(); return ctx.Err() })
		begin := time.Now()
		f.record(2 * queueSize)
		require.Zero(t, time.Since(begin))
		f.stop()
		require.Equal(t, flushTimeout, time.Since(begin))
		require.Equal(t, 2*queueSize, f.dropped)
		require.Equal(t, 1, strings.Count(f.log.String(), "\n"))
		require.Contains(t, f.log.String(), "the queue is full")
	})
}

func TestConsolesCannotCrowdOutChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := start(t, func(context.Context, int) error { time.Sleep(time.Millisecond); return nil })
		for range 2 * queueSize {
			f.Record(Event{Namespace: "cp1", Name: "console", At: time.Now(), Audit: &audit.Entry{Console: "Screenshot"}})
		}
		f.record(3000)
		f.stop()
		require.Equal(t, 3000, strings.Count(strings.Join(f.names, " "), "node-0."))
	})
}

func TestOnlyTransientFailuresAreRetried(t *testing.T) {
	events, lost := corev1.Resource("events"), errors.New("connection reset")
	for name, test := range map[string]struct {
		responses []error
		dropped   int
	}{
		"overload":      {[]error{apierrors.NewTooManyRequests("", 0), apierrors.NewServiceUnavailable(""), nil}, 0},
		"lost response": {[]error{lost, apierrors.NewAlreadyExists(events, "")}, 0},
		"outage":        {[]error{lost, lost, lost, lost, lost}, 1},
		"quota":         {[]error{apierrors.NewForbidden(events, "", errors.New("exceeded quota"))}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := start(t, func(_ context.Context, attempt int) error { return test.responses[attempt-1] })
				f.record(1)
				time.Sleep(time.Hour)
				f.stop()
				require.Len(t, f.names, len(test.responses))
				require.Equal(t, 1, distinct(f.names))
				require.Equal(t, test.dropped, f.dropped)
			})
		})
	}
}

func TestDeniedPermissionIsTriedAgainAfterAMinute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := start(t, func(context.Context, int) error {
			return apierrors.NewForbidden(corev1.Resource("events"), "", errors.New(`User "x" cannot create resource "events"`))
		})
		for range 4 {
			f.record(1)
			time.Sleep(kubeapi.DenialRetry / 2)
		}
		f.stop()
		require.Len(t, f.names, 2)
		require.Equal(t, 1, strings.Count(f.log.String(), "\n"))
		require.Contains(t, f.log.String(), `right="create events"`)
	})
}

func TestNameIsValidForTheLongestVMName(t *testing.T) {
	for _, name := range []string{strings.Repeat("a-", 126) + "a", strings.Repeat("a.", 126) + "a"} {
		require.Empty(t, validation.IsDNS1123Subdomain(queuedEvent{Event{Name: name}, time.Now().UnixNano()}.object().Name))
	}
}
