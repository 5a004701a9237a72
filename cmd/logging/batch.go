package logging

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	maxBatchDelay = 100 * time.Millisecond
	maxBatchBytes = 128 << 10
)

// batchHandler batches the access log entries of successful reads, because a write for each would cost a tenth of the
// request's CPU. Any other entry flushes the batch, so order is kept and a crash loses no change, login or denial.
type batchHandler struct {
	slog.Handler
	out *batchWriter
	// derived is true if Handler adds attributes or a group.
	derived bool
}

func (h batchHandler) Handle(ctx context.Context, r slog.Record) error {
	read := isSuccessfulRead(&r)
	if read && !h.derived {
		var buffer [512]byte
		if line, ok := appendPlainRecord(buffer[:0], &r); ok {
			_, err := h.out.Write(line)
			return err
		}
	}
	err := h.Handler.Handle(ctx, r)
	if !read {
		h.out.flush()
	}
	return err
}

func isSuccessfulRead(r *slog.Record) bool {
	var method string
	var status int64
	r.Attrs(func(a slog.Attr) bool {
		switch {
		case a.Key == "method":
			method = a.Value.String()
		case a.Key == "status" && a.Value.Kind() == slog.KindInt64:
			status = a.Value.Int64()
		}
		return status == 0
	})
	return r.Message == redfish.AccessRecord && (method == http.MethodGet || method == http.MethodHead) && status >= 200 && status < 400
}

func (h batchHandler) WithAttrs(attrs []slog.Attr) slog.Handler {
	return batchHandler{h.Handler.WithAttrs(attrs), h.out, true}
}

func (h batchHandler) WithGroup(name string) slog.Handler {
	return batchHandler{h.Handler.WithGroup(name), h.out, true}
}

type batchWriter struct {
	out   io.Writer
	timer *time.Timer // calls flush

	mu      sync.Mutex
	pending []byte
}

func (b *batchWriter) Write(record []byte) (int, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if len(b.pending) == 0 {
		b.timer.Reset(maxBatchDelay)
	}
	b.pending = append(b.pending, record...)
	if len(b.pending) >= maxBatchBytes {
		b.flushLocked()
	}
	return len(record), nil
}

func (b *batchWriter) flush() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.flushLocked()
}

// flushLocked ignores write errors, because there is nowhere to log them.
func (b *batchWriter) flushLocked() {
	if len(b.pending) > 0 {
		_, _ = b.out.Write(b.pending)
		b.pending = b.pending[:0]
	}
}
