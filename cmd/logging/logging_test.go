package logging

import (
	"bytes"
	"errors"
	"log/slog"
	"testing"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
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

func TestLibrariesLogNoSecretAtAnyLevel(t *testing.T) {
	const url = "https://user:PLANTED@host/a.iso?sig=PLANTED"
	secret := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "bmc", Name: "admin"}, StringData: map[string]string{"password": "PLANTED"}}
	for name, tc := range map[string]struct {
		log  func(logr.Logger)
		want string
	}{
		"body":        {func(l logr.Logger) { l.V(4).Info("Watch closed"); l.V(5).Info("PLANTED") }, "Watch closed"},
		"object":      {func(l logr.Logger) { l.WithValues("object", secret).Error(nil, "failed") }, "bmc/admin"},
		"watch event": {func(l logr.Logger) { l.Error(nil, "failed", "event", watch.Event{Type: watch.Added, Object: secret}) }, "ADDED"},
		"error":       {func(l logr.Logger) { l.Error(errors.New(`Get "`+url+`": EOF`), "failed") }, `https://host/a.iso\": EOF`},
		"message":     {func(l logr.Logger) { l.Info("Warning: " + url + " is slow") }, "https://host/a.iso is slow"},
		"nil object":  {func(l logr.Logger) { l.Error(nil, "failed", "object", (*corev1.Secret)(nil)) }, "failed"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, level := range []slog.Level{-100, slog.LevelDebug, slog.LevelInfo, slog.LevelWarn, slog.LevelError} {
				var out bytes.Buffer
				logger, flush := newLogger(&out, config.Logging{Level: level})
				tc.log(logr.FromSlogHandler(DebugHandler(logger.Handler())))
				tc.log(logr.FromSlogHandler(ErrorHandler(logger.Handler(), nil)))
				flush()
				require.NotContains(t, out.String(), "PLANTED", level)
				if level <= slog.LevelDebug {
					require.Equal(t, 2, bytes.Count(out.Bytes(), []byte(tc.want)), out.String())
				}
			}
		})
	}
}
