package importer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"syscall"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
)

// Options configures Run.
type Options struct {
	// Target opens the destination. It is called only after the source has responded with an image.
	Target func() (io.WriteCloser, error)
	// Proxy is like http.Transport.Proxy.
	Proxy  func(*http.Request) (*url.URL, error)
	Logger *slog.Logger
	// Stall is the idle timeout of the download. The default is one minute.
	Stall time.Duration
}

const (
	defaultStall     = time.Minute
	progressInterval = 10 * time.Second
	bufferSize       = 1 << 20
)

// Exit codes of the importer.
const (
	ExitFailure = 1
	// ExitDefinite marks a permanent failure.
	ExitDefinite = 3
)

// ExitCode returns the exit code for an error of Run.
func ExitCode(err error) int {
	switch permanent := (*imagesource.Unusable)(nil); {
	case err == nil:
		return 0
	case errors.As(err, &permanent):
		return ExitDefinite
	default:
		return ExitFailure
	}
}

// Run makes one import attempt. Errors are safe to show to clients; permanent ones are an [imagesource.Unusable].
func Run(ctx context.Context, j *Job, o Options) error {
	if o.Stall == 0 {
		o.Stall = defaultStall
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	stalled := fmt.Errorf("the source sent no data for %s", o.Stall)
	watchdog := time.AfterFunc(o.Stall, func() { cancel(stalled) })
	defer watchdog.Stop()
	err := copyImage(ctx, j, &o, func() { watchdog.Reset(o.Stall) })
	if err != nil && context.Cause(ctx) == stalled { //nolint:errorlint // compares identity
		return stalled
	}
	return err
}

func copyImage(ctx context.Context, j *Job, o *Options, onProgress func()) error {
	prober := imagesource.NewProber(imagesource.Options{Policy: j.Sources, Proxy: o.Proxy})
	image, err := prober.Open(ctx, imagesource.Source{URL: j.URL, UserName: j.UserName, Password: j.Password, Unverified: true})
	if err != nil {
		return err
	}
	defer func() { _ = image.Close() }()
	if image.Size > j.Limit {
		return errTooLarge
	}
	if image.Size > 0 {
		if err := j.checkSize(image.Size); err != nil {
			return err
		}
	}
	target, err := o.Target()
	if err != nil {
		return fmt.Errorf("failed to open the volume: %w", err)
	}
	w := &progressWriter{target: target, size: image.Size, limit: j.Limit, onProgress: onProgress, log: o.Logger, lastLog: time.Now()}
	if err := writeAll(ctx, w, image); err != nil {
		return err
	}
	if err := j.checkComplete(w.head, w.written); err != nil {
		return err
	}
	o.Logger.Info("imported", "bytes", w.written)
	return nil
}

// writeAll copies the image, and closes the target.
func writeAll(ctx context.Context, w *progressWriter, image io.Reader) error {
	_, err := io.CopyBuffer(w, image, make([]byte, bufferSize))
	if err == nil {
		err = context.Cause(ctx) // cancellation can look like a clean end of the response
	}
	if closeErr := w.target.Close(); err == nil && closeErr != nil {
		err = fmt.Errorf("failed to write to the volume: %w", closeErr)
	}
	if errors.Is(err, syscall.ENOSPC) {
		return errTooLarge
	}
	return err
}

var errTooLarge = &imagesource.Unusable{Reason: "The image does not fit into its volume."}

// progressWriter enforces the size limit, keeps the start of the image and logs progress.
type progressWriter struct {
	target               io.WriteCloser
	head                 []byte
	written, size, limit int64 // size is -1 when unknown
	onProgress           func()
	log                  *slog.Logger
	lastLog              time.Time
}

// Write implements io.Writer.
func (w *progressWriter) Write(b []byte) (int, error) {
	w.onProgress()
	if w.written+int64(len(b)) > w.limit {
		return 0, errTooLarge
	}
	n, err := w.target.Write(b)
	w.head = append(w.head, b[:min(n, iso.HeadSize-len(w.head))]...)
	w.written += int64(n)
	if now := time.Now(); now.Sub(w.lastLog) >= progressInterval {
		w.lastLog = now
		w.log.Info("importing", "bytes", w.written, "of", w.size)
	}
	if err != nil {
		err = fmt.Errorf("failed to write to the volume: %w", err)
	}
	return n, err
}
