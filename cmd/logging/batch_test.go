package logging

import (
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

type writeRecorder struct {
	mu    sync.Mutex // a timer writes while the test reads
	texts []string
}

func (w *writeRecorder) all() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.texts
}

func (w *writeRecorder) Write(text []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.texts = append(w.texts, string(text))
	return len(text), nil
}

func TestSuccessfulReadsAreBatched(t *testing.T) {
	tests := map[string]struct {
		do            func(l *slog.Logger)
		wantImmediate int
		wantLines     []int
	}{
		"reads share a write": {func(l *slog.Logger) {
			l.Info(redfish.AccessRecord, "method", "GET", "status", 200)
			l.Info(redfish.AccessRecord, "method", "HEAD", "status", 304)
		}, 0, []int{2}},
		"other entries flush": {func(l *slog.Logger) { l.Info(redfish.AccessRecord, "method", "GET", "status", 200); l.Info("audit") }, 1, []int{2}},
		"derived loggers flush": {func(l *slog.Logger) {
			l.With("a", 1).WithGroup("g").Info(redfish.AccessRecord, "method", "GET", "status", 200)
			l.With("a", 1).WithGroup("g").Warn("trouble")
		}, 1, []int{2}},
		"a full batch is written early": {func(l *slog.Logger) {
			l.Info(redfish.AccessRecord, "method", "GET", "status", 200, "path", strings.Repeat("x", maxBatchBytes))
		}, 1, []int{1}},
		"entries below the level are dropped": {func(l *slog.Logger) { l.Debug("detail") }, 0, nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var out writeRecorder
				logger, flush := newLogger(&out, config.Logging{})
				defer flush()
				test.do(logger)
				require.Len(t, out.all(), test.wantImmediate)
				time.Sleep(maxBatchDelay)
				synctest.Wait()
				var lines []int
				for _, text := range out.all() {
					lines = append(lines, strings.Count(text, "\n"))
				}
				require.Equal(t, test.wantLines, lines)
			})
		})
	}
}

func TestFlushWritesPendingEntries(t *testing.T) {
	var out writeRecorder
	logger, flush := newLogger(&out, config.Logging{})
	logger.Info(redfish.AccessRecord, "method", "GET", "status", 200)
	flush()
	require.Len(t, out.all(), 1)
}

func TestChangesLoginsAndDenialsAreWrittenImmediately(t *testing.T) {
	for name, attrs := range map[string][]any{
		"change":         {"method", "PATCH", "status", 204},
		"login":          {"method", "POST", "status", 201},
		"wrong password": {"method", "GET", "status", 401},
		"denied change":  {"method", "POST", "status", 403},
		"hidden system":  {"method", "GET", "status", 404},
		"aborted read":   {"method", "GET", "status", 0},
		"no attributes":  nil,
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var out writeRecorder
				logger, _ := newLogger(&out, config.Logging{})
				logger.Info(redfish.AccessRecord, "path", "first", "method", "GET", "status", 200)
				logger.With("path", "second").Info(redfish.AccessRecord, attrs...)
				require.Regexp(t, "first.*\n.*second", strings.Join(out.all(), ""))
			})
		})
	}
}

func TestBatchingDoesNotAllocate(t *testing.T) {
	entry := slog.NewRecord(time.Time{}, slog.LevelInfo, redfish.AccessRecord, 0)
	entry.Add("method", "GET", "status", 200)
	h := batchHandler{Handler: slog.DiscardHandler}
	require.Zero(t, testing.AllocsPerRun(10, func() { _ = h.Handle(t.Context(), entry) }))
}
