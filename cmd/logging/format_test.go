package logging

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func FuzzAccessRecordsMatchSlog(f *testing.F) {
	for _, text := range []string{"", "/redfish/v1/Systems/cp1.a", `a"b`, `a\b`, "a\nb", "<é>\u2028", "\xff\x7f"} {
		f.Add("path", text, int64(1_700_000_000_123_456_000))
		f.Add(text, "value", int64(-1))
	}
	f.Fuzz(func(t *testing.T, key, text string, n int64) {
		r := slog.NewRecord(time.Unix(0, n), slog.LevelInfo, redfish.AccessRecord, 0)
		r.AddAttrs(slog.String("method", "GET"), slog.Int("status", 200), slog.String(key, text), slog.Int64("micros", n))
		var got, want strings.Builder
		logger, flush := newLogger(&got, config.Logging{})
		for _, root := range []slog.Handler{logger.Handler(), slog.NewJSONHandler(&want, nil)} {
			for _, h := range []slog.Handler{root, root.WithAttrs([]slog.Attr{slog.Int("a", 1)}), root.WithGroup("g")} {
				require.NoError(t, h.Handle(t.Context(), r))
			}
		}
		flush()
		require.Equal(t, want.String(), got.String())
	})
}
