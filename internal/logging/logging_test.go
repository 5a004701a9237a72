package logging

import (
	"bytes"
	"log/slog"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/config"
)

func TestClientLibrariesLogAtDebugOnly(t *testing.T) {
	tests := map[string]struct {
		level slog.Level
		shown bool
	}{
		"debug":       {slog.LevelDebug, true},
		"the default": {slog.LevelInfo, false},
		"warn":        {slog.LevelWarn, false},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			var out bytes.Buffer
			logger, flush := newLogger(&out, config.Logging{Level: tc.level})
			library := debugHandler{logger.Handler()}
			// klog logs errors without calling Enabled.
			require.NoError(t, library.Handle(t.Context(), slog.Record{Level: slog.LevelError, Message: "Failed to watch"}))
			flush()
			require.Equal(t, tc.shown, out.Len() > 0, out.String())
		})
	}
}
