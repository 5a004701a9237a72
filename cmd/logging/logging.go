// Package logging sets up the JSON log of the commands that run as pods.
//
// It imports config, text, and redfish for the name of the access log's entries.
package logging

import (
	"context"
	"io"
	"log/slog"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
)

// New returns the logger that the environment configures, and logs what is wrong with those variables. Call flush
// before exiting; see batchHandler.
func New(w io.Writer, env config.LookupEnv) (logger *slog.Logger, flush func()) {
	settings, warnings := config.LoggingFrom(env)
	logger, flush = newLogger(w, settings)
	WarnOf(logger, warnings)
	return logger, flush
}

// WarnOf logs the warnings about a configuration.
func WarnOf(logger *slog.Logger, problems config.Problems) {
	for _, problem := range problems {
		logger.Warn("configuration", "problem", problem.String())
	}
}

// DebugHandler returns a handler for client-go that demotes all entries to debug.
func DebugHandler(next slog.Handler) slog.Handler { return debugHandler{next} }

// ErrorHandler returns a handler for controller-runtime that passes on only the errors before shutdown is closed.
func ErrorHandler(next slog.Handler, shutdown <-chan struct{}) slog.Handler {
	return errorHandler{next, shutdown}
}

func newLogger(w io.Writer, l config.Logging) (logger *slog.Logger, flush func()) {
	// slog accepts levels such as debug-4. Below debug, client-go logs the bodies of requests and responses.
	level := max(l.Level, slog.LevelDebug)
	if l.Off {
		level = slog.LevelError
	}
	out := &batchWriter{out: w}
	out.timer = time.AfterFunc(maxBatchDelay, out.flush)
	handler := slog.NewJSONHandler(out, &slog.HandlerOptions{Level: level, ReplaceAttr: redactAttr})
	return slog.New(batchHandler{handler, out, false}), out.flush
}

// debugHandler demotes all entries to debug. client-go logs every retry, and the backend already logs the failure once.
type debugHandler struct{ slog.Handler }

// Enabled never raises a level to debug, because the entries below it have secrets.
func (d debugHandler) Enabled(ctx context.Context, level slog.Level) bool {
	return d.Handler.Enabled(ctx, min(level, slog.LevelDebug))
}

// Handle checks the level itself, because klog logs errors without calling Enabled.
func (d debugHandler) Handle(ctx context.Context, r slog.Record) error {
	if !d.Enabled(ctx, r.Level) {
		return nil
	}
	r.Level = slog.LevelDebug
	return d.Handler.Handle(ctx, r)
}

func (d debugHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return debugHandler{d.Handler.WithAttrs(attrs)}
}

func (d debugHandler) WithGroup(name string) slog.Handler {
	return debugHandler{d.Handler.WithGroup(name)}
}

// errorHandler drops all but errors unless debug is on, because controller-runtime logs every watch it starts. Errors
// during shutdown are expected, and demoted to debug.
type errorHandler struct {
	slog.Handler
	shutdown <-chan struct{}
}

func (e errorHandler) Handle(ctx context.Context, r slog.Record) error {
	select {
	case <-e.shutdown:
		return debugHandler{e.Handler}.Handle(ctx, r)
	default:
		return e.Handler.Handle(ctx, r)
	}
}

func (e errorHandler) Enabled(ctx context.Context, level slog.Level) bool {
	return level >= slog.LevelError || e.Handler.Enabled(ctx, min(level, slog.LevelDebug))
}

func (e errorHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return errorHandler{e.Handler.WithAttrs(attrs), e.shutdown}
}
